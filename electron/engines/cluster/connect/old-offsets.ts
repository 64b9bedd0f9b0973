/** Finds out whether a new connector would continue at the offsets of a deleted connector. */
import { z } from 'zod'
import type { KafkaClient } from '#broker/client'
import { hasGroupOffsets } from '#broker/ecosystem/connect/index'
import { KafkaError } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { ConnectorConfig } from '#contract/kafka/connect'
import type { ConnectClient } from './connect-client.ts'

/** Returns null if that is unknown: a Java worker reports only the offsets of a connector that exists. */
export async function readHasOldOffsets(
  { rest, client }: { readonly rest: ConnectClient; readonly client: KafkaClient },
  config: ConnectorConfig,
): Promise<boolean | null> {
  // The other settings can contain passwords.
  const settings = Object.entries(config).filter(([name]) =>
    ['name', 'topics', 'topics.regex', 'consumer.override.group.id'].includes(name),
  )
  const reply = await askLoupeWorker(rest, z.object({ hasOffsets: z.boolean() }), {
    path: 'loupe/old-offsets',
    body: { config: Object.fromEntries(settings) },
  })
  if (reply !== null) return reply.hasOffsets
  if (!config['topics'] && !config['topics.regex']) return null
  return hasGroupOffsets(client, config).catch((error: unknown) => {
    if (error instanceof KafkaError) return null // the login may manage Connect without access to its groups
    throw error
  })
}

/** Sends a request that changes nothing. Returns null for a Java worker, and for a release of Loupe that lacks the route. */
export async function askLoupeWorker<Reply extends z.ZodType>(
  rest: ConnectClient,
  schema: Reply,
  request: { readonly path: string; readonly body: object },
): Promise<z.output<Reply> | null> {
  if (!(await rest.describeWorker()).isLoupe) return null
  return rest.request(schema, { ...request, method: 'POST', isRepeatable: true }).catch((error: unknown) => {
    if (error instanceof AppError && error.code === 'not-found') return null
    throw error
  })
}
