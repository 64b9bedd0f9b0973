/** Finds the subject of a topic as Confluent's newer serializers do: by its association, or else by its name. */
import { z } from 'zod'
import { findServiceError, ServiceError } from '../../system/index.ts'
import type { RegistryClient } from './registry-client.ts'

const Associations = z.array(z.object({ subject: z.string(), resourceNamespace: z.string().nullish() }))
const NOT_IMPLEMENTED = 501

interface TopicPart {
  readonly topic: string
  readonly part: 'key' | 'value'
  /** Called only if the topic has associations. Without it, those of every cluster count. */
  readonly findClusterId?: () => Promise<string | null | undefined>
}

/** Returns the subject. @throws ServiceError if the topic has several, and the client's error if the registry is away. */
export async function findSubject(
  registry: RegistryClient,
  { topic, part, findClusterId }: TopicPart,
): Promise<string> {
  const path = `associations/resources/-/${encodeURIComponent(topic)}?resourceType=topic&associationType=${part}`
  const associations = await registry
    .request(Associations, { path, expectedStatuses: [NOT_IMPLEMENTED] })
    .catch((error: unknown) => {
      // Registries without associations, and their gateways, refuse the path in many ways.
      if (findServiceError(error)?.isTemporary === false) return []
      throw error
    })
  const clusterId = associations.length === 0 ? null : await findClusterId?.()
  const subjects = [
    ...new Set(
      associations
        .filter(({ resourceNamespace }) => !clusterId || [clusterId, '-'].includes(resourceNamespace ?? '-'))
        .map(({ subject }) => subject),
    ),
  ]
  if (subjects.length <= 1) return subjects[0] ?? `${topic}-${part}`
  throw new ServiceError(
    'refused',
    `The ${part}s of ${topic} are associated with several subjects: ${subjects.join(', ')}. Choose one of them.`,
    { status: 422 },
  )
}
