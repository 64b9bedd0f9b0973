/** A fake Kafka client for scan tests. It serves real record batches from simulated partitions. */
import { KafkaError } from '#broker'
import { encodeBatch } from '#broker/wire/record-batch-records'
import type { ScanInput } from '#contract/messages'
import type { ScanOptions } from '../services/messages/scan.ts'

export interface FakePartition {
  readonly timestamps: readonly number[]
  leaderId?: number
  /** If set, every fetch of this partition fails with this error. */
  error?: KafkaError
  isSilent?: boolean
  /** Changes a batch before it is returned. */
  corrupt?: (batch: Buffer, baseOffset: number) => Buffer
}

/** Number of records in each batch. */
const BATCH_RECORDS = 7

export function clientOn(partitions: FakePartition[], fetchPartitions = { count: 0 }): ScanOptions['client'] {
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
      }) as never, // safe: a scan uses only these members
    admin: {
      listGroupOffsets: async () => [],
      listOffsets: async (wanted) =>
        wanted.map(({ topic, partition, timestampMs }) => {
          const { timestamps } = partitions[partition] ?? { timestamps: [] }
          const found = timestamps.findIndex((one) => one >= timestampMs)
          const offset = timestampMs === -2 ? 0 : timestampMs === -1 ? timestamps.length : found
          return { topic, partition, offset, timestampMs, leaderEpoch: 0, error: null }
        }),
    },
    fetchBatches: async ({ broker, partitions: asked, signal }) => {
      if (asked.some(({ partition }) => partitions[partition]?.isSilent && leaderOf(partition) === broker)) {
        await new Promise((_, reject) => {
          signal?.addEventListener('abort', () => reject(signal.reason))
          timeouts.push(() => reject(new KafkaError('REQUEST_TIMED_OUT', 'The broker is silent')))
        })
      }
      fetchPartitions.count += asked.length
      return asked.map(({ topic, partition, fetchOffset }) => {
        const { timestamps, error = null, corrupt } = partitions[partition] ?? { timestamps: [] }
        const base = Math.floor(fetchOffset / BATCH_RECORDS) * BATCH_RECORDS
        const part = timestamps.slice(base, base + BATCH_RECORDS)
        const records = part.map((timestampMs, index) => ({
          key: null,
          value: Buffer.from(`${partition}@${base + index}`),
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
              : (corrupt ?? unchanged)(encodeBatch({ records, baseOffset: base }), base),
        }
      })
    },
  }
}

const unchanged = (batch: Buffer) => batch

/** One function for each fetch that hangs on an unresponsive broker. Call it to make the fetch time out. */
export const timeouts: (() => void)[] = []

/** Reads all partitions, oldest records first. */
export const INPUT: ScanInput = {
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
