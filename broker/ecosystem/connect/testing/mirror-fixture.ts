/** Short calls for tests that mirror between clusters. */
import type { BatchRecord, KafkaClient, TopicPartition } from '../../../client/index.ts'

/** Creates a topic with the default number of replicas. */
export async function createTopic(
  client: KafkaClient,
  name: string,
  { partitionCount = 1, configs = {} }: { partitionCount?: number; configs?: Record<string, string> } = {},
): Promise<void> {
  const topic = { name, partitionCount, replicationFactor: -1, configs: new Map(Object.entries(configs)) }
  const [result] = await client.admin.createTopics([topic])
  if (result?.error) throw result.error
}

/** Returns records for one partition, whose keys and values are the numbers from `first`. */
export function numberedRecords(first: number, count: number, partition = 0): BatchRecord[] {
  return Array.from({ length: count }, (_, index) => {
    const bytes = Buffer.from(String(first + index))
    return { partition, key: bytes, value: bytes }
  })
}

/** Returns the committed records of a topic, by partition and offset, or none if it does not exist. */
export async function readRecords(client: KafkaClient, topic: string) {
  const records: (TopicPartition & { offset: number; value: string | null; content: string })[] = []
  const reader = client.compactedTopicReader({
    topic,
    isFollowing: false,
    onRecord: ({ partition, offset, timestampMs, key, value, headers }) => {
      const toText = (bytes: Buffer | null) => bytes?.toString('latin1') ?? null
      const headerTexts = headers.map((header) => [header.key, toText(header.value)])
      const content = JSON.stringify([partition, timestampMs, toText(key), toText(value), headerTexts])
      records.push({ topic, partition, offset, value: toText(value), content })
    },
  })
  await reader.catchUp().finally(() => reader.close())
  return records.sort((a, b) => a.partition - b.partition || a.offset - b.offset)
}

/** Returns what a copy must have in common with its source: partitions, times, keys, values and headers, in order. */
export async function readContents(client: KafkaClient, topic: string): Promise<string[]> {
  return (await readRecords(client, topic)).map(({ content }) => content)
}

/** Returns the committed offset of a group, or null. */
export async function readGroupOffset(
  client: KafkaClient,
  groupId: string,
  { topic, partition }: TopicPartition,
): Promise<number | null> {
  const [group] = await client.admin.listGroupOffsets([groupId])
  const row = group?.partitions.find((other) => other.topic === topic && other.partition === partition)
  return row === undefined ? null : Number(row.offset)
}
