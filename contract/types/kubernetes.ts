/** Kafka inside Kubernetes, which Loupe reads and reaches with the user's `kubectl`. */
import { z } from 'zod'

/** It cannot start with a dash, so it is never an option of `kubectl`. Empty if it is not set. */
const Name = z
  .string()
  .max(253)
  .regex(
    /^([a-z\d][a-z\d.-]*)?$/,
    'A Kubernetes name can contain only lowercase letters, digits, dots and dashes.',
  )
  .default('')

/** Where to look. Empty fields mean the user's kubeconfig, no context yet, and all namespaces. */
export const KubernetesScope = z.object({
  kubeconfig: z.string().max(4_096).default(''),
  context: z.string().max(1_000).default(''),
  namespace: Name,
})
export type KubernetesScope = z.infer<typeof KubernetesScope>

/** How a connection uses Kubernetes. */
export const KubernetesSettings = KubernetesScope.extend({
  /** Never the current context, because that changes. */
  context: z.string().min(1, 'Choose a context.').max(1_000),
  /** Strimzi's Kafka, its listener and a KafkaUser, from which the certificates and the login come. */
  cluster: Name,
  listener: Name,
  user: Name,
  /** True for an external listener, whose brokers need no forwarding. */
  isDirect: z.boolean().default(false),
})
export type KubernetesSettings = z.infer<typeof KubernetesSettings>

/** A Strimzi cluster, or another service that looks like Kafka. `authentication` is `none`, `tls`, `custom`, `unknown` or a key of `MECHANISM_BY_LOGIN`. */
export const KubernetesCluster = z.object({
  name: z.string(),
  namespace: z.string(),
  isStrimzi: z.boolean(),
  listeners: z.array(
    z.object({
      name: z.string(),
      bootstrapServers: z.string(),
      hasTls: z.boolean(),
      authentication: z.string(),
      isDirect: z.boolean(),
    }),
  ),
  users: z.array(z.object({ name: z.string(), authentication: z.string() })),
  connectUrls: z.array(z.string()),
})
export type KubernetesCluster = z.infer<typeof KubernetesCluster>

/** What a scope contains. `problems` says what could not be listed. */
export const KubernetesListing = z.object({
  contexts: z.array(z.string()),
  clusters: z.array(KubernetesCluster),
  problems: z.array(z.string()),
})
export type KubernetesListing = z.infer<typeof KubernetesListing>
