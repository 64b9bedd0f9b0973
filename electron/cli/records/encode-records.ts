/** Chooses how the text of commands and assistants becomes the bytes of a topic. */
import type { AppClient } from '#contract'
import type { PartEncoding, PayloadInput } from '#contract/kafka/producing'
import type { PayloadFormat } from '#contract/payload-formats'
import { PartitionerChoice } from '#contract/types/write-plan'
import { choiceFlag } from '../flags.ts'
import type { ClusterContext } from '../read-cluster.ts'
import { chooseFormats, withTopicSuggestion } from './read-records.ts'

export const PARTITIONER_FLAG = choiceFlag(
  "how keys are assigned to partitions; auto follows the topic's existing records",
  PartitionerChoice.options,
  'auto',
)

type TargetInput = Parameters<AppClient['producing']['target']>[0]

export type TopicEncoding = Awaited<ReturnType<AppClient['producing']['target']>>

/** Returns the plan for a write. It uses the chosen format, or else the subject of the topic, or else the format of its newest record. */
export async function findTopicEncoding(
  { client, connectionId, options }: ClusterContext,
  topic: string,
  {
    formats: chosenFormats,
    ...choices
  }: Omit<TargetInput, 'connectionId' | 'topic' | 'formats'> & {
    readonly formats?: Readonly<Record<'key' | 'value', PayloadFormat | undefined>>
  } = {},
): Promise<TopicEncoding> {
  const context = { client, connectionId, topic, ...options }
  const formats = await chooseFormats(context, chosenFormats)
  return withTopicSuggestion(context, () =>
    client.producing.target({ ...choices, connectionId, topic, formats }, options),
  )
}

export function toPayloadInput(text: string | null, { format, schema }: PartEncoding): PayloadInput {
  return text === null
    ? { type: 'null' }
    : { type: 'text', text, format, ...(schema === null ? {} : { schema }) }
}
