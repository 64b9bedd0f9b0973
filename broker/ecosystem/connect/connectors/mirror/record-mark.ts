/**
 * Notices a source that has gone back in time. Kafka's consumer compares leader epochs (KIP-320). Loupe also compares
 * the last copied record, because a cluster that is restored from a backup uses the same epochs a second time.
 */

import { FetchedBatches, murmur2 } from '../../../../client/index.ts'
import { KafkaError, type RecordView, splitLogEntries } from '../../../../protocol/index.ts'
import type { Mirror } from './mirror-sides.ts'

const PROBE_TIMEOUT_MS = 5_000
const MAX_HASHED_BYTES = 4_096

/** Returns `OFFSET:LEADER_EPOCH:TIMESTAMP:HASH`. Compaction changes none of them. */
export function toRecordMark(
  {
    offset,
    timestampMs,
    value,
  }: Pick<RecordView, 'offset' | 'timestampMs'> & { readonly value: Buffer | null },
  leaderEpoch: number,
): string {
  return [
    offset,
    leaderEpoch,
    timestampMs,
    value === null ? '' : murmur2(value.subarray(0, MAX_HASHED_BYTES)) >>> 0,
  ].join(':')
}

/** True if the source has something else in the place of the marked record. Null if the leader does not answer. */
export async function hasDiverged(
  { source: { client }, context: { signal } }: Mirror,
  {
    topic,
    topicId,
    partition,
  }: { readonly topic: string; readonly topicId: string | null; readonly partition: number },
  mark: string,
): Promise<boolean | null> {
  const [offset = 0, leaderEpoch = -1] = mark.split(':').map(Number)
  const options = { signal, timeoutMs: PROBE_TIMEOUT_MS, isolation: 'readUncommitted' } as const
  try {
    const { topics } = await client.metadata({ ...options, topics: [topic] })
    const [response] = await client.fetchBatches({
      ...options,
      broker: topics.get(topic)?.partitions[partition]?.leaderId ?? -1,
      maxWaitMs: 0,
      minBytes: 1,
      maxBytes: 1, // a broker returns the first batch whatever its size
      partitions: [{ topic, topicId, partition, fetchOffset: offset, maxBytes: 1, leaderEpoch: -1 }],
    })
    // The copying itself reports a lasting error.
    if (response?.error !== null) return response?.error.isRetriable === false ? false : null
    const [batch] = splitLogEntries(response.records)
    if (batch === undefined || 'isLegacy' in batch) return false
    if (batch.baseOffset > offset) return batch.partitionLeaderEpoch < leaderEpoch
    let isDifferent = batch.isControl || batch.partitionLeaderEpoch !== leaderEpoch
    new FetchedBatches(response, { ...options, offset }).read(offset + 1, (view) => {
      isDifferent ||=
        toRecordMark({ offset, timestampMs: view.timestampMs, value: view.value() }, leaderEpoch) !== mark
      return false
    })
    return isDifferent
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return error.errorName === 'CORRUPT_MESSAGE' ? false : null
  }
}
