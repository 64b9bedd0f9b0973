/** The fields that Loupe reads of the resources of Kubernetes and Strimzi. */
import { z } from 'zod'
import { MECHANISM_BY_LOGIN } from '#logic/connections/listener-settings'

export const metadata = z.object({
  name: z.string(),
  namespace: z.string(),
  labels: z.record(z.string(), z.string()).default({}),
})
const authentication = z
  .object({
    type: z.string(),
    sasl: z.boolean().optional(),
    enableOauthBearer: z.boolean().optional(),
    listenerConfig: z.record(z.string(), z.coerce.string()).optional(),
  })
  .default({ type: 'none' })
const text = z.string().default('')

export const Kafka = z.object({
  metadata,
  spec: z.object({
    kafka: z.object({
      listeners: z.array(
        z.object({
          name: z.string(),
          type: z.string(),
          tls: z.boolean(),
          authentication,
          configuration: z.object({ brokerCertChainAndKey: z.unknown().optional() }).optional(),
        }),
      ),
    }),
    entityOperator: z.object({ userOperator: z.object({ watchedNamespace: text }).nullish() }).optional(),
  }),
  status: z
    .object({
      listeners: z
        .array(
          z.object({ name: text, bootstrapServers: text, certificates: z.array(z.string()).default([]) }),
        )
        .default([]),
    })
    .prefault({}),
})

export const KafkaUser = z.object({
  metadata,
  spec: z.object({ authentication }).prefault({}),
  status: z.object({ username: text, secret: text }).prefault({}),
})

export const KafkaConnect = z.object({
  metadata,
  spec: z.object({ bootstrapServers: text }).prefault({}),
  status: z.object({ url: text }).prefault({}),
})

export const Service = z.object({
  metadata,
  spec: z.object({ ports: z.array(z.object({ name: text, port: z.number() })).default([]) }),
})

export const Secret = z.object({
  data: z
    .record(
      z.string(),
      z.string().transform((value) => Buffer.from(value, 'base64').toString()),
    )
    .default({}),
})

export const Kubeconfig = z.object({
  contexts: z.array(z.object({ name: z.string(), context: z.object({ namespace: text }) })).nullable(),
})

/** Returns the namespace of the KafkaUsers of a cluster, and of their secrets. */
export function findUserNamespace({ metadata: { namespace }, spec }: z.infer<typeof Kafka>): string {
  return spec.entityOperator?.userOperator?.watchedNamespace || namespace
}

/** Returns the `authentication` of a listener. `mechanisms` is null without SASL. SCRAM-SHA-512 comes first, for KafkaUsers. */
export function toLogin({
  mechanisms,
  needsCertificate,
}: {
  readonly mechanisms: string | null
  readonly needsCertificate: boolean
}): string {
  if (mechanisms === null) return needsCertificate ? 'tls' : 'none'
  const names = mechanisms.toUpperCase().split(/[\s,]+/)
  return Object.entries(MECHANISM_BY_LOGIN).find(([, name]) => names.includes(name))?.[0] ?? 'custom'
}
