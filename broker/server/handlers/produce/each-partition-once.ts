import type { ProduceRequest } from '../../../protocol/generated/produce.ts'

type TopicData = ProduceRequest['topicData'][number]

/**
 * Returns the request as Kafka reads it: the entries of one topic are joined, a topic without partitions is left out,
 * and of several batches for one partition only the last is appended and answered.
 */
export function withEachPartitionOnce(request: ProduceRequest): ProduceRequest {
  const [first, second] = request.topicData
  if (second === undefined && first?.partitionData.length === 1) return request
  const topics = new Map<
    string,
    { topic: TopicData; partitions: Map<number, TopicData['partitionData'][number]> }
  >()
  for (const topic of request.topicData) {
    const key = topic.name || topic.topicId
    for (const data of topic.partitionData) {
      const entry = topics.get(key) ?? { topic, partitions: new Map() }
      topics.set(key, entry)
      entry.partitions.set(data.index, data)
    }
  }
  const topicData = Array.from(topics.values(), ({ topic, partitions }) => ({
    ...topic,
    partitionData: [...partitions.values()],
  }))
  return { ...request, topicData }
}
