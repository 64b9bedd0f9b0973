/** A scan reads a list of topics. These functions convert between that list and its single topics. */
import type { ScanInput, ScannedLog, ScanRange, TopicsScan } from '#contract/kafka/messages'

/** Returns the scan of one topic as a list of one, and a list as it is. */
export function toTopicsScan(input: ScanInput | TopicsScan): TopicsScan {
  if ('topics' in input) return input
  const { topic, topicId, ...options } = input
  return { ...options, topics: [{ topic, topicId }] }
}

/** Returns the scan of the only topic of a list, or null if there are several. */
export function toOnlyTopic(input: TopicsScan): ScanInput | null {
  const { topics, namesTopics: _, ...options } = input
  const [only] = topics
  if (only === undefined || topics.length > 1) return null
  const { topic, topicId, formats = options.formats, filters = options.filters } = only
  return { ...options, topic, topicId, formats, filters, partitions: only.partitions ?? options.partitions }
}

/** True if the rows, ranges and caveats of the scan name their topic. */
export function namesTopics(input: Pick<TopicsScan, 'topics' | 'namesTopics'> | null): boolean {
  return input !== null && (input.topics.length > 1 || input.namesTopics === true)
}

/** Returns the scan that reads `ranges` of the logs that an earlier scan has reported. */
export function continueScan<Input extends TopicsScan>(
  input: Input,
  {
    ranges,
    logs = [],
  }: { readonly ranges: readonly ScanRange[]; readonly logs?: readonly ScannedLog[] | undefined },
): Input {
  const logByTopic = new Map(logs.map((log) => [log.topic, log]))
  const topics = input.topics.map((entry) => ({ ...entry, ...logByTopic.get(entry.topic) }))
  return { ...input, topics, ranges: [...ranges] }
}
