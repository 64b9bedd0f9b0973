/** Samples the topics of a sink. */
import type { Clock } from '../../../base/index.ts'
import type { KafkaClient, TopicMetadata } from '../../../client/index.ts'
import type { RawRecord } from './pipeline.ts'

const READ_TIMEOUT_MS = 5_000

/** Returns at most `limit` committed records from the ends of the partitions, in the order of their times. @throws KafkaError. */
export async function readNewestRecords(
  client: KafkaClient,
  topics: readonly TopicMetadata[],
  { clock, limit }: { readonly clock: Clock; readonly limit: number },
): Promise<RawRecord[]> {
  const partitions = topics.flatMap(({ name, partitions: list }) =>
    list.map(({ partition }) => ({ topic: name, partition })),
  )
  const offsetsAt = (timestampMs: number) =>
    client.admin.listOffsets(
      partitions.map((row) => ({ ...row, timestampMs })),
      { isolation: 'readCommitted', timeoutMs: READ_TIMEOUT_MS },
    )
  const [starts, ends] = await Promise.all([offsetsAt(-2), offsetsAt(-1)])
  const ranges = ends
    .map(({ topic, partition, offset }, index) => ({
      topic,
      partition,
      end: offset,
      offset: Math.max(starts[index]?.offset ?? 0, offset - limit),
    }))
    .filter(({ offset, end }) => offset < end)
    .slice(0, limit)
  const consumer = client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
  const records: RawRecord[] = []
  const deadlineMs = clock.monotonicMs() + READ_TIMEOUT_MS
  try {
    consumer.assign(ranges)
    while (
      clock.monotonicMs() < deadlineMs &&
      ranges.some(({ topic, partition, end }) => (consumer.position(topic, partition) ?? 0) < end)
    )
      records.push(...(await consumer.poll({ maxWaitMs: READ_TIMEOUT_MS / 10 })))
  } finally {
    await consumer.close()
  }
  return records.sort((a, b) => Number(a.timestampMs) - Number(b.timestampMs)).slice(-limit)
}
