/** Reads a topic without a stream, to find its columns and its format. */
import { type ConsumerRecord, type KafkaClient, planRanges } from '../../../client/index.ts'
import { suggestName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { HEARTBEAT_MS } from './row-source.ts'

const SAMPLE_RECORDS = 200
const SAMPLE_PARTITIONS = 16

interface WithClient {
  readonly parts: { readonly client: KafkaClient }
}

/** Returns some of the newest records of a topic. @throws KsqlError */
export async function sampleTopic(
  server: WithClient,
  topic: string,
  {
    signal,
    recordCount = SAMPLE_RECORDS,
  }: { readonly signal: AbortSignal; readonly recordCount?: number | undefined },
): Promise<ConsumerRecord[]> {
  const ranges = (await findRanges(server, topic))
    .filter(({ from, to }) => to > from)
    .slice(0, SAMPLE_PARTITIONS)
  const count = Math.ceil(recordCount / ranges.length)
  const consumer = server.parts.client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
  const records: ConsumerRecord[] = []
  try {
    consumer.assign(
      ranges.map(({ partition, from, to }) => ({ topic, partition, offset: Math.max(from, to - count) })),
    )
    const hasMore = () => ranges.some(({ partition, to }) => (consumer.position(topic, partition) ?? 0) < to)
    while (records.length < recordCount && hasMore()) {
      const polled = await consumer.poll({ maxWaitMs: HEARTBEAT_MS, signal })
      if (polled.length === 0 && records.length > 0) break
      records.push(
        ...polled.map((record) => ({
          ...record,
          key: record.key && Buffer.from(record.key),
          value: record.value && Buffer.from(record.value),
          headers: record.headers.map(({ key, value }) => ({ key, value: value && Buffer.from(value) })),
        })),
      )
    }
    return records
  } finally {
    await consumer.close()
  }
}

/** True if a partition no longer starts at its first offset. @throws KsqlError */
export async function hasDeletedRecords(server: WithClient, topic: string): Promise<boolean> {
  return (await findRanges(server, topic)).some(({ from }) => from > 0)
}

/** Returns the committed range of each partition. @throws KsqlError */
export async function findRanges({ parts: { client } }: WithClient, topic: string) {
  const { topics } = await client.metadata({ fresh: true })
  const partitions = topics.get(topic)?.partitions
  if (partitions === undefined)
    throw new KsqlError(`The topic ${topic} does not exist.${suggestName(topic, topics.keys())}`)
  const query = {
    topic,
    partitions,
    start: { type: 'earliest' },
    end: { type: 'latest' },
    isolation: 'readCommitted',
  } as const
  const {
    ranges,
    unreadable: [problem],
  } = await planRanges(client, query, {})
  if (problem !== undefined)
    throw new KsqlError(`Partition ${problem.partition} of ${topic} cannot be read: ${problem.reason}`)
  return ranges
}
