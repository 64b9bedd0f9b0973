/** Helpers that create the topics and records for UI tests. */
import { expect } from '@playwright/test'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'

/** Runs `use` with a client, and closes the client. */
export async function withKafkaClient(
  bootstrapServers: string,
  use: (client: KafkaClient) => Promise<void>,
): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: bootstrapServers.split(','),
    clientId: 'e2e',
    runtime: systemRuntime,
  })
  try {
    await use(client)
  } finally {
    await client.close()
  }
}

export interface NewTopic {
  readonly name: string
  readonly partitionCount?: number
  readonly replicationFactor?: number
  readonly configs?: ReadonlyMap<string, string>
  /** Values of the records, distributed over the partitions round-robin. */
  readonly values: readonly Buffer[]
}

/** The producer's buffer size. It must be large enough for the largest record that a test sends. */
const MAX_BUFFERED_BYTES = 128 * 1024 * 1024

/** Creates a topic with records. */
export async function createTopic(client: KafkaClient, topic: NewTopic): Promise<void> {
  const { name, partitionCount = 1, replicationFactor = 1, configs = new Map(), values } = topic
  const [createResult] = await client.admin.createTopics([
    { name, partitionCount, replicationFactor, configs },
  ])
  if (createResult?.error) throw createResult.error
  const producer = client.producer({ maxBufferedBytes: MAX_BUFFERED_BYTES })
  await Promise.all(
    values.map((value, index) =>
      producer.send({ topic: name, partition: index % partitionCount, key: null, value }),
    ),
  )
  await producer.close()
}

/** Waits until the partitions of a topic without transactions contain at least this many records. */
export function waitForRecords(bootstrapServers: string, topic: string, count: number): Promise<void> {
  return withKafkaClient(bootstrapServers, async (client) => {
    const countRecords = async () => {
      const { partitions = [] } =
        (await client.metadata({ topics: [topic], fresh: true })).topics.get(topic) ?? {}
      const ends = await client.admin.listOffsets(
        partitions.map(({ partition }) => ({ topic, partition, timestampMs: -1 })),
      )
      return ends.reduce((sum, { offset }) => sum + offset, 0)
    }
    await expect.poll(countRecords, `the records of ${topic}`).toBeGreaterThanOrEqual(count)
  })
}
