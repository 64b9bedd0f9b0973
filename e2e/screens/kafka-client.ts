/** A Kafka client to prepare topics and records. */
import { KafkaClient, systemRuntime } from '#broker'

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

/** Enough for the largest record of the tests. */
const MAX_BUFFERED_BYTES = 128 * 1024 * 1024

/** Creates a topic with records. */
export async function createTopic(client: KafkaClient, topic: NewTopic): Promise<void> {
  const { name, partitionCount = 1, replicationFactor = 3, configs = new Map(), values } = topic
  const [created] = await client.admin.createTopics([{ name, partitionCount, replicationFactor, configs }])
  if (created?.error) throw created.error
  const producer = client.producer({ maxBufferedBytes: MAX_BUFFERED_BYTES })
  await Promise.all(
    values.map((value, index) =>
      producer.send({ topic: name, partition: index % partitionCount, key: null, value }),
    ),
  )
  await producer.close()
}
