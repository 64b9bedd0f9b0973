/** A fake Kafka client for scan tests. It serves real record batches from simulated partitions. */
import { KafkaError } from '#broker/protocol'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import type { ScanInput } from '#contract/kafka/messages'
import type { ScanOptions } from '../engines/read/scan/scan.ts'

export interface FakePartition {
  readonly timestamps: readonly number[]
  leaderId?: number
  /** If set, every fetch of this partition fails with this error. */
  error?: KafkaError
  isUnresponsive?: boolean
  /** If set, a fetch returns the result of this function instead of the valid batch. */
  corrupt?: (batch: Buffer, baseOffset: number) => Buffer
}

const RECORDS_PER_BATCH = 7

export function createFakeClient(
  partitions: FakePartition[],
  fetchCounter = { count: 0 },
): ScanOptions['client'] {
  const leaderOf = (partition: number) => partitions[partition]?.leaderId ?? 1
  return {
    metadata: async () =>
      ({
        topics: new Map([
          [
            't',
            {
              name: 't',
              error: null,
              partitions: partitions.map((_, partition) => ({ partition, leaderId: leaderOf(partition) })),
            },
          ],
        ]),
      }) as never, // The cast is safe, because a scan reads only these fields.
    admin: {
      describeConfigs: async () => [],
      describeProducers: async () => [],
      listTransactions: async () => ({ transactions: [], failedBrokers: [], failed: [] }),
      listGroupOffsets: async () => [],
      listOffsets: async (queries) =>
        queries.map(({ topic, partition, timestampMs }) => {
          const { timestamps } = partitions[partition] ?? { timestamps: [] }
          const matchingOffset = timestamps.findIndex((recordTimestampMs) => recordTimestampMs >= timestampMs)
          const offset = timestampMs === -2 ? 0 : timestampMs === -1 ? timestamps.length : matchingOffset
          return { topic, partition, offset, timestampMs, leaderEpoch: 0, error: null }
        }),
    },
    fetchBatches: async ({ broker, partitions: requestedPartitions, signal }) => {
      if (
        requestedPartitions.some(
          ({ partition }) => partitions[partition]?.isUnresponsive && leaderOf(partition) === broker,
        )
      ) {
        await new Promise((_, reject) => {
          signal?.addEventListener('abort', () => reject(signal.reason))
          fetchTimeoutTriggers.push(() => reject(new KafkaError('REQUEST_TIMED_OUT', 'The broker is silent')))
        })
      }
      fetchCounter.count += requestedPartitions.length
      return requestedPartitions.map(({ topic, partition, fetchOffset }) => {
        const { timestamps, error = null, corrupt } = partitions[partition] ?? { timestamps: [] }
        const baseOffset = Math.floor(fetchOffset / RECORDS_PER_BATCH) * RECORDS_PER_BATCH
        const batchTimestamps = timestamps.slice(baseOffset, baseOffset + RECORDS_PER_BATCH)
        const records = batchTimestamps.map((timestampMs, index) => ({
          key: null,
          value: Buffer.from(`${partition}@${baseOffset + index}`),
          timestampMs,
        }))
        return {
          topic,
          partition,
          error,
          highWatermark: timestamps.length,
          lastStableOffset: timestamps.length,
          logStartOffset: 0,
          abortedTransactions: [],
          records:
            error !== null || records.length === 0
              ? Buffer.alloc(0)
              : (corrupt ?? identity)(encodeBatch({ records, baseOffset }), baseOffset),
        }
      })
    },
  }
}

const identity = (batch: Buffer) => batch

/**
 * Contains one callback for each fetch that hangs on an unresponsive broker. Calling the callback makes that fetch time
 * out.
 */
export const fetchTimeoutTriggers: (() => void)[] = []

/** The default scan input: all partitions, oldest records first. */
export const DEFAULT_SCAN_INPUT: ScanInput = {
  connectionId: 'c' as ScanInput['connectionId'], // any string is a valid id
  topic: 't',
  from: { type: 'earliest' },
  partitions: [],
  limit: 100,
  readLimit: null,
  to: { type: 'latest' },
  order: 'oldest',
  filters: [],
  predicate: '',
  isolation: 'readCommitted',
}
