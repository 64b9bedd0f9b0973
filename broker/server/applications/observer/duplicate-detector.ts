/**
 * Finds records that a producer writes again after it has missed an answer. It compares single records, because a
 * retry can have other timestamps, batch bounds and partitions. It reads records only while it expects a retry.
 */
import { BoundedCache, isSameList, MINUTE_MS } from '../../../base/index.ts'
import type { RetryDoubt, UnansweredBatch } from '../../../model/index.ts'
import type { Exchange } from './observed-client.ts'
import { findRetry, listRepeats } from './retry-evidence.ts'
import { listDigests, listTimestamps, type WrittenBatch } from './written-batch.ts'

const MAX_EXPECTED_BATCHES = 64
const MAX_RECORDS_PER_BATCH = 20_000
/** A retry is no longer expected after this time, or after this many other records. */
const MAX_WAIT_MS = 2 * MINUTE_MS
const MAX_COMPARED_RECORDS = 200_000

interface ExpectedRetry {
  readonly batch: UnansweredBatch
  readonly countByDigest: Map<number, number>
  comparedCount: number
  /** Identifies the client's first request to the topic since the batch. */
  nextRequest?: string
}

/** The retries that one broker expects. The supervisor passes on those of the other brokers. */
export class DuplicateDetector {
  readonly #expected = new BoundedCache<string, ExpectedRetry>(MAX_EXPECTED_BATCHES)
  /** Batches whose retry had new timestamps, while a third copy can still disprove it. */
  readonly #doubted = new BoundedCache<
    string,
    { readonly batch: UnansweredBatch; readonly digests: Set<number>; doubt: RetryDoubt }
  >(MAX_EXPECTED_BATCHES)
  readonly #retries = new WeakSet<WrittenBatch>()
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
      isRetry: this.#retries.has(written),
      digests: listDigests(written, MAX_RECORDS_PER_BATCH),
      timestampsMs: listTimestamps(written, MAX_RECORDS_PER_BATCH),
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
  settle(batchId: string, doubt?: RetryDoubt): void {
    const batch = this.#expected.get(batchId)?.batch
    if (batch !== undefined && doubt !== undefined)
      this.#doubted.set(batchId, { batch, digests: new Set(batch.digests), doubt })
    this.#expected.delete(batchId)
  }

  clear(): void {
    this.#expected.clear()
    this.#doubted.clear()
  }

  check(exchange: Exchange, written: WrittenBatch): void {
    if (this.#expected.size + this.#doubted.size === 0) return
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
      const request = `${exchange.connection.id} ${exchange.connection.writeRequestCount}`
      expected.nextRequest ??= request
      if (!digests.some((digest) => countByDigest.has(digest))) continue
      const retry = findRetry(
        { batch, written, digests, isNextWrite: expected.nextRequest === request },
        exchange,
      )
      const firstIndex = digests.findIndex((digest, index) => countByDigest.has(digest) && retry.isAt(index))
      if (firstIndex < 0) continue
      if (!isInLog(batch, exchange)) {
        this.settle(batchId)
        continue
      }
      const records = [
        placeOf(batch, batch.digests.indexOf(digests[firstIndex] ?? 0)),
        placeOf(written, firstIndex),
      ]
      const doubt = retry.doubtAt(firstIndex)
      this.#retries.add(written)
      exchange.reporter.observe(
        {
          type: 'duplicate',
          identity,
          topic: batch.topic,
          batchId,
          count: takeMatches(countByDigest, digests, retry.isAt),
          records,
          doubt,
        },
        { isUrgent: true },
      )
      exchange.problem = 'Written twice'
      if (countByDigest.size === 0) this.settle(batchId, doubt)
    }
    if (!this.#retries.has(written)) this.#checkDoubts(exchange, written)
  }

  #checkDoubts({ connection, tallies, reporter }: Exchange, written: WrittenBatch): void {
    let digests: number[] | null = null
    for (const [batchId, doubted] of this.#doubted) {
      const { batch, doubt } = doubted
      if (tallies.nowMs > doubt.untilMs) this.#doubted.delete(batchId)
      else if (batch.clientId === connection.client.identity.clientId && batch.topic === written.topic) {
        digests ??= listDigests(written, MAX_RECORDS_PER_BATCH)
        const repeats = listRepeats(batch, { digests, doubt, gapMs: tallies.nowMs - doubt.atMs })
        const known = new Set(repeats.filter((digest) => doubted.digests.delete(digest)))
        if (known.size > 0)
          reporter.observe({
            type: 'repeat',
            batchId,
            count: batch.digests.filter((each) => known.has(each)).length,
          })
        if (!isSameList(digests, batch.digests)) doubted.doubt = { ...doubt, hasOtherWrites: true }
      }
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
function takeMatches(
  countByDigest: Map<number, number>,
  digests: number[],
  isRetryAt: (index: number) => boolean,
): number {
  let matchCount = 0
  digests.forEach((digest, index) => {
    const count = countByDigest.get(digest)
    if (count === undefined || !isRetryAt(index)) return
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
