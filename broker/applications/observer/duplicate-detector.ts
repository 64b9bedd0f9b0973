/**
 * Finds records that a producer writes again after it has missed an answer. It compares single records, because a
 * retry can have other timestamps, batch bounds and partitions. It reads records only while it expects a retry.
 */
import { BoundedCache } from '../../base/bounded-cache.ts'
import { MINUTE_MS } from '../../base/units.ts'
import type { UnansweredBatch } from '../model/messages.ts'
import type { Exchange } from './observed-client.ts'
import { listDigests, type WrittenBatch } from './written-batch.ts'

const MAX_EXPECTED_BATCHES = 64
const MAX_RECORDS_PER_BATCH = 20_000
/** A retry is no longer expected after this time, or after this many other records. */
const MAX_WAIT_MS = 2 * MINUTE_MS
const MAX_COMPARED_RECORDS = 200_000

interface ExpectedRetry {
  readonly batch: UnansweredBatch
  readonly countByDigest: Map<number, number>
  comparedCount: number
}

/** The retries that one broker expects. The supervisor passes on those of the other brokers. */
export class DuplicateDetector {
  readonly #expected = new BoundedCache<string, ExpectedRetry>(MAX_EXPECTED_BATCHES)
  #batchCount = 0

  noteUnanswered({ connection, tallies, reporter }: Exchange, written: WrittenBatch): void {
    const { topic, partition, offset, header, leaderEpoch } = written
    this.#batchCount += 1
    const batch = {
      id: `${connection.id} ${this.#batchCount}`,
      clientId: connection.client.identity.clientId,
      atMs: tallies.nowMs,
      topic,
      partition,
      offset,
      leaderEpoch,
      digests: listDigests(written, MAX_RECORDS_PER_BATCH),
    }
    if (this.#expected.size === MAX_EXPECTED_BATCHES || header.recordCount > MAX_RECORDS_PER_BATCH)
      reporter.observe({
        type: 'gap',
        text: 'Too many records missed their answer at once, so some duplicates may not be counted.',
      })
    tallies.count('unanswered', topic).amount += leaderEpoch === undefined ? header.recordCount : 0
    this.expect(batch)
    reporter.observe({ type: 'unanswered', batch }, { isUrgent: true })
  }

  expect(batch: UnansweredBatch): void {
    const countByDigest = new Map<number, number>()
    for (const digest of batch.digests) countByDigest.set(digest, (countByDigest.get(digest) ?? 0) + 1)
    this.#expected.set(batch.id, { batch, countByDigest, comparedCount: 0 })
  }

  /** Stops expecting a batch whose retry has reached any broker. */
  settle(batchId: string): void {
    this.#expected.delete(batchId)
  }

  clear(): void {
    this.#expected.clear()
  }

  check(exchange: Exchange, written: WrittenBatch): void {
    if (this.#expected.size === 0) return
    const { identity } = exchange.connection.client
    let digests: number[] | null = null
    for (const [batchId, expected] of this.#expected) {
      const { batch, countByDigest } = expected
      if (
        exchange.tallies.nowMs - batch.atMs > MAX_WAIT_MS ||
        expected.comparedCount > MAX_COMPARED_RECORDS
      ) {
        this.settle(batchId)
        continue
      }
      if (batch.clientId !== identity.clientId || batch.topic !== written.topic) continue
      // Batches that miss their answers together are no retries of each other.
      if (!exchange.isAnswered && batchId.startsWith(`${exchange.connection.id} `)) continue
      digests ??= listDigests(written, MAX_RECORDS_PER_BATCH)
      expected.comparedCount += digests.length
      const firstIndex = digests.findIndex((digest) => countByDigest.has(digest))
      if (firstIndex < 0) continue
      if (!isInLog(batch, exchange)) {
        this.settle(batchId)
        continue
      }
      const records = [
        placeOf(batch, batch.digests.indexOf(digests[firstIndex] ?? 0)),
        placeOf(written, firstIndex),
      ]
      exchange.reporter.observe(
        {
          type: 'duplicate',
          identity,
          topic: batch.topic,
          batchId,
          count: takeMatches(countByDigest, digests),
          records,
        },
        { isUrgent: true },
      )
      exchange.problem = 'Written twice'
      if (countByDigest.size === 0) this.settle(batchId)
    }
  }
}

/** False if a change of the leader has dropped the first copy. */
function isInLog(
  { topic, partition, offset, leaderEpoch }: UnansweredBatch,
  { context, reporter }: Exchange,
): boolean {
  if (leaderEpoch === undefined) return true
  const end = context.services.replicas.find(topic, partition)?.log.endOffsetForEpoch(leaderEpoch)
  if (end === undefined)
    reporter.observe({
      type: 'gap',
      text: `A retry to ${topic} went to another partition, and may be a duplicate that is not counted.`,
    })
  return end?.leaderEpoch === leaderEpoch && end.endOffset > offset
}

/** Removes the common records from both sides, and returns their number. */
function takeMatches(countByDigest: Map<number, number>, digests: number[]): number {
  let matchCount = 0
  digests.forEach((digest, index) => {
    const count = countByDigest.get(digest)
    if (count === undefined) return
    if (count === 1) countByDigest.delete(digest)
    else countByDigest.set(digest, count - 1)
    digests[index] = -1
    matchCount += 1
  })
  return matchCount
}

function placeOf({ topic, partition, offset }: UnansweredBatch | WrittenBatch, index: number) {
  return { topic, partition, offset: offset + index }
}
