/** Chooses how the text of commands and assistants becomes the bytes of a topic. */
import type { PayloadFormat } from '#contract/messages'
import type { PayloadInput } from '#contract/producing'
import type { PartEncoding, ProduceTarget } from '../services/shared/payloads/produce-target.ts'
import type { ClusterContext } from './read-cluster.ts'
import { chooseFormats, withTopicSuggestion } from './read-records.ts'

export type TopicEncoding = Omit<ProduceTarget, 'topic'>

/** Uses the chosen format, or else the subject of the topic, or else the format of its newest record. */
export async function findTopicEncoding(
  { client, connectionId, options }: ClusterContext,
  topic: string,
  choices?: Readonly<Record<'key' | 'value', PayloadFormat | undefined>> & { readonly ignoreRules: string[] },
): Promise<TopicEncoding> {
  const context = { client, connectionId, topic, ...options }
  // Imported here, because it loads all codecs.
  const { findProduceTarget } = await import('../services/shared/payloads/produce-target.ts')
  const formats = await chooseFormats(context, choices)
  return withTopicSuggestion(context, () =>
    findProduceTarget({ ...context, services: client, formats, ignoreRules: choices?.ignoreRules }),
  )
}

export function toPayloadInput(text: string | null, { format, schema }: PartEncoding): PayloadInput {
  return text === null
    ? { type: 'null' }
    : { type: 'text', text, format, ...(schema === null ? {} : { schema }) }
}
