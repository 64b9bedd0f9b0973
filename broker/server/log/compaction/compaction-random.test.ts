import assert from 'node:assert/strict'
import { describe, expect, it } from 'vitest'
import { AssertionError } from '../../../base/assert.ts'
import { ManualClock } from '../../../base/clock.ts'
import { describeError } from '../../../base/logger.ts'
import { SeededRandom } from '../../../base/random.ts'
import { encodeMarkerBatch } from '../../../protocol/control-record.ts'
import { encodeBatch } from '../../../protocol/record-batch-records.ts'
import type { Int64 } from '../../../protocol/values/int64.ts'
import { caseCount, listSeeds } from '../../../testing/case-counts.ts'
import {
  COMPACTED_LOG_CONFIG,
  compactNow,
  ignoreKill,
  readBatches,
} from '../../../testing/compaction-fixture.ts'
import { openTestLog, TEST_LOG_DIRECTORY } from '../../../testing/log-fixture.ts'
import { MemoryDisk } from '../../../testing/memory-disk.ts'
import type { LogConfig } from '../../config/log-config.ts'
import type { PartitionLog } from '../partition-log.ts'

/**
 * Runs random sequences of operations on one compacted log: appends, transactions, tombstones, complete and
 * interrupted compaction passes, clean shutdowns, crashes and power failures. After each step, the test
 * compares the records that a `read_committed` consumer reads with the records in a model that is never compacted. If
 * the test fails, it prints the seed and the last steps.
 */

const SEED_COUNT = caseCount(100)
const STEP_COUNT = 120
const DELETE_RETENTION_MS = 1_000
const IDEMPOTENT_PRODUCER_ID = 100
const TRANSACTIONAL_PRODUCER_IDS = [1, 2]

interface ModelRecord {
  readonly offset: number
  readonly key: string
  readonly value: string | null
  readonly writtenAtMs: number
}

interface ModelBatch {
  readonly baseOffset: number
  readonly lastOffset: number
  readonly producerId: number
  readonly baseSequence: number
  readonly bytes: Buffer
  readonly records: readonly ModelRecord[]
  /** The marker type of a control batch; null for a data batch. */
  readonly marker: 'commit' | 'abort' | null
  readonly isTransactional: boolean
}

class RandomScenario {
  readonly random: SeededRandom
  readonly clock = new ManualClock()
  readonly config: Partial<LogConfig>
  disk = new MemoryDisk()
  log: PartitionLog
  batches: ModelBatch[] = []
  checkpoint = { recoveryPoint: 0, highWatermark: 0, cleanedOffset: 0 }

  constructor(seed: number) {
    this.random = new SeededRandom(seed)
    this.config = {
      ...COMPACTED_LOG_CONFIG,
      segmentBytes: 300 + this.random.below(1_200),
      indexIntervalBytes: 64 + this.random.below(400),
      deleteRetentionMs: DELETE_RETENTION_MS,
      fileDeleteDelayMs: 50,
    }
    this.log = this.#openLog(false)
  }

  /** Executes one random step and returns its description. */
  async step(): Promise<string> {
    const choice = this.random.below(100)
    if (choice < 30) return this.#append({ producerId: -1 })
    if (choice < 42) return this.#append({ producerId: IDEMPOTENT_PRODUCER_ID })
    if (choice < 58) return this.#append({ producerId: this.#randomTransactionalProducer() })
    if (choice < 68)
      return this.#endTransaction(this.#randomTransactionalProducer(), this.random.below(2) === 0)
    if (choice < 74) return this.#advanceClock()
    if (choice < 84) return this.#compact()
    if (choice < 87) return this.#flush()
    if (choice < 89) return this.#takeCheckpoint()
    if (choice < 91) return this.#shutDown()
    if (choice < 94) return this.#kill()
    if (choice < 97) return this.#losePower()
    return this.#crashDuringCompaction()
  }

  #openLog(hadCleanShutdown: boolean): PartitionLog {
    const { disk, clock, config } = this
    const { log } = openTestLog({ disk, clock, config, hadCleanShutdown, ...this.checkpoint })
    return log
  }

  #randomTransactionalProducer(): number {
    return TRANSACTIONAL_PRODUCER_IDS[this.random.below(TRANSACTIONAL_PRODUCER_IDS.length)] ?? 1
  }

  #append({ producerId }: { readonly producerId: number }): string {
    const isTransactional = producerId > 0 && producerId !== IDEMPOTENT_PRODUCER_ID
    const writtenAtMs = this.clock.nowMs()
    const count = 1 + this.random.below(4)
    const keyValues = Array.from({ length: count }, () => ({
      key: `k${this.random.below(8)}`,
      value: this.random.below(5) === 0 ? null : `v${this.random.below(1_000_000)}`,
    }))
    const baseSequence = producerId < 0 ? -1 : this.#nextSequence(producerId)
    const compression = (['none', 'none', 'gzip', 'lz4'] as const)[this.random.below(4)] ?? 'none'
    const bytes = encodeBatch({
      records: keyValues.map(({ key, value }) => ({
        timestampMs: writtenAtMs,
        key: Buffer.from(key),
        value: value === null ? null : Buffer.from(value),
      })),
      producerId,
      producerEpoch: producerId < 0 ? -1 : 0,
      baseSequence,
      isTransactional,
      compression,
    })
    const originalBytes = Buffer.from(bytes)
    const appendResult = this.log.appendAsLeader(bytes, { leaderEpoch: 0, origin: 'client' })
    expect(appendResult.isDuplicate).toBe(false)
    const baseOffset = appendResult.firstOffset
    const records = keyValues.map((record, index) => ({ ...record, offset: baseOffset + index, writtenAtMs }))
    const { lastOffset } = appendResult
    this.batches.push({
      baseOffset,
      lastOffset,
      producerId,
      baseSequence,
      bytes: originalBytes,
      records,
      marker: null,
      isTransactional,
    })
    this.log.advanceHighWatermark(this.log.logEndOffset)
    return `append of ${producerId}`
  }

  #nextSequence(producerId: number): number {
    const lastBatch = this.batches.findLast(
      (batch) => batch.producerId === producerId && batch.marker === null,
    )
    return lastBatch === undefined ? 0 : lastBatch.baseSequence + lastBatch.records.length
  }

  #endTransaction(producerId: number, isCommit: boolean): string {
    const timestampMs = this.clock.nowMs()
    const bytes = encodeMarkerBatch({
      producerId,
      producerEpoch: 0,
      isCommit,
      coordinatorEpoch: 0,
      timestampMs,
    })
    const { firstOffset, lastOffset } = this.log.appendAsLeader(bytes, {
      leaderEpoch: 0,
      origin: 'coordinator',
    })
    this.batches.push({
      baseOffset: firstOffset,
      lastOffset,
      producerId,
      baseSequence: -1,
      bytes,
      records: [],
      marker: isCommit ? 'commit' : 'abort',
      isTransactional: true,
    })
    this.log.advanceHighWatermark(this.log.logEndOffset)
    return `${isCommit ? 'commit' : 'abort'} of ${producerId}`
  }

  #advanceClock(): string {
    this.clock.advance(this.random.below(DELETE_RETENTION_MS))
    return 'wait'
  }

  async #compact(): Promise<string> {
    const maxPauses = this.random.below(3) === 0 ? this.random.below(60) : Number.POSITIVE_INFINITY
    let pauseCount = 0
    const throttle = {
      addBytes: () => {},
      mustPause: () => true,
      pause: () => {
        pauseCount += 1
        if (pauseCount > maxPauses) this.log.compaction.interrupt()
        return Promise.resolve()
      },
    }
    await compactNow(this.log, this.#createCompactionOptions(throttle))
    return 'compaction'
  }

  #createCompactionOptions(throttle: NonNullable<Parameters<typeof compactNow>[1]>['throttle']) {
    const offsetMapBytes = 24 * (8 + this.random.below(40))
    return { nowMs: this.clock.nowMs(), offsetMapBytes, ...(throttle === undefined ? {} : { throttle }) }
  }

  async #flush(): Promise<string> {
    await this.log.flush()
    return 'flush'
  }

  #takeCheckpoint(): string {
    const { recoveryPoint, highWatermark, compaction } = this.log
    this.checkpoint = { recoveryPoint, highWatermark, cleanedOffset: compaction.cleanedOffset }
    return 'checkpoint'
  }

  async #shutDown(): Promise<string> {
    await this.log.close()
    this.#takeCheckpoint()
    // A clean shutdown syncs all records, so a power failure immediately afterwards must not lose any.
    if (this.random.below(2) === 0) this.disk = this.disk.afterPowerLoss(this.random)
    this.#reopen(true, this.log.logEndOffset)
    return 'clean shutdown'
  }

  #kill(): string {
    const { logEndOffset } = this.log
    this.disk = this.disk.clone()
    this.log.closeWithoutWriting()
    this.#reopen(false, logEndOffset)
    return 'kill'
  }

  #losePower(): string {
    const { recoveryPoint } = this.log
    this.disk = this.disk.afterPowerLoss(this.random)
    this.log.closeWithoutWriting()
    this.#reopen(false, recoveryPoint)
    return 'power loss'
  }

  async #crashDuringCompaction(): Promise<string> {
    const { logEndOffset } = this.log
    const { recoveryPoint } = this.log
    if (this.random.below(2) === 0) this.disk.fileChangesUntilKill = this.random.below(60)
    else this.disk.bytesUntilKill = this.random.below(1_500)
    await compactNow(this.log, this.#createCompactionOptions(undefined)).catch(ignoreKill)
    if (this.random.below(2) === 0) {
      this.disk = this.disk.clone()
      this.#reopen(false, logEndOffset)
      return 'crash during compaction'
    }
    this.disk = this.disk.afterPowerLoss(this.random)
    this.#reopen(false, recoveryPoint)
    return 'power loss during compaction'
  }

  #reopen(hadCleanShutdown: boolean, minLogEndOffset: number): void {
    this.log = this.#openLog(hadCleanShutdown)
    expect(this.log.logEndOffset, 'no synced record may be lost').toBeGreaterThanOrEqual(minLogEndOffset)
    expect(this.log.logStartOffset).toBe(0)
    this.batches = this.batches.filter(({ lastOffset }) => lastOffset < this.log.logEndOffset)
    this.log.advanceHighWatermark(this.log.logEndOffset)
    const names = this.disk.list(TEST_LOG_DIRECTORY).map(({ name }) => name)
    expect(names.filter((name) => /\.(cleaned|swap)$/.test(name))).toEqual([])
  }

  /** Compares the log with the model. */
  checkAgainstModel(): void {
    expect(this.log.logEndOffset).toBe((this.batches.at(-1)?.lastOffset ?? -1) + 1)
    expect(this.log.lastStableOffset).toBe(this.#expectedLastStableOffset())
    const expectedRecords = this.#expectedLatestRecords()
    const latestRecords = this.#readLatestCommittedRecords()
    for (const [key, record] of expectedRecords) {
      const lastRecord = latestRecords.get(key)
      if (record.value === null && lastRecord === undefined) {
        const ageMs = this.clock.nowMs() - record.writtenAtMs
        assert.ok(ageMs >= DELETE_RETENTION_MS, `the tombstone of ${key} was removed too early`)
      } else assert.deepEqual(lastRecord, record)
    }
    for (const key of latestRecords.keys()) assert.ok(expectedRecords.has(key), `${key} was not committed`)
  }

  /** Appends the last batch of each producer again, and checks that the log detects the duplicate. */
  checkDuplicates(): void {
    for (const producerId of [IDEMPOTENT_PRODUCER_ID, ...TRANSACTIONAL_PRODUCER_IDS]) {
      const lastBatch = this.batches.findLast(
        (batch) => batch.producerId === producerId && batch.marker === null,
      )
      if (lastBatch === undefined) continue
      const duplicate = this.log.appendAsLeader(Buffer.from(lastBatch.bytes), {
        leaderEpoch: 0,
        origin: 'client',
      })
      expect(duplicate).toMatchObject({
        isDuplicate: true,
        firstOffset: lastBatch.baseOffset,
        lastOffset: lastBatch.lastOffset,
      })
    }
  }

  #expectedLastStableOffset(): number {
    const openTransactions = new Map<number, number>()
    for (const { producerId, marker, isTransactional, baseOffset } of this.batches) {
      if (marker !== null) openTransactions.delete(producerId)
      else if (isTransactional && !openTransactions.has(producerId))
        openTransactions.set(producerId, baseOffset)
    }
    return Math.min(this.log.logEndOffset, ...openTransactions.values())
  }

  #expectedLatestRecords(): Map<string, ModelRecord> {
    const stableOffset = this.#expectedLastStableOffset()
    const expectedRecords = new Map<string, ModelRecord>()
    for (const [index, { records, producerId, isTransactional }] of this.batches.entries()) {
      const endMarker = this.batches
        .slice(index)
        .find((candidate) => candidate.producerId === producerId && candidate.marker !== null)
      if (isTransactional && endMarker?.marker !== 'commit') continue
      for (const record of records) if (record.offset < stableOffset) expectedRecords.set(record.key, record)
    }
    return expectedRecords
  }

  /**
   * Returns the last record of each key that a `read_committed` consumer reads. Also checks that the consumer
   * reads only records that were written.
   */
  #readLatestCommittedRecords(): Map<string, { readonly offset: number; readonly value: string | null }> {
    const writtenRecords = new Map(
      this.batches.flatMap(({ records }) => records).map((record) => [record.offset, record]),
    )
    const stableOffset = this.log.lastStableOffset
    const abortedTransactions = this.log
      .abortedTransactions(0, this.log.logEndOffset)
      .toSorted((a, b) => a.firstOffset - b.firstOffset)
    const abortedProducerIds = new Set<Int64>()
    const latestRecords = new Map<string, { offset: number; value: string | null }>()
    let lastOffset = -1
    for (const { header, records } of readBatches(this.log)) {
      assert.ok(header.baseOffset > lastOffset, 'batches must be in offset order')
      lastOffset = header.lastOffset
      for (
        let nextTransaction = abortedTransactions[0];
        nextTransaction !== undefined && nextTransaction.firstOffset <= header.lastOffset;
        nextTransaction = abortedTransactions[0]
      ) {
        abortedProducerIds.add(nextTransaction.producerId)
        abortedTransactions.shift()
      }
      if (header.isControl) {
        abortedProducerIds.delete(header.producerId)
        continue
      }
      if (header.isTransactional && abortedProducerIds.has(header.producerId)) continue
      for (const { offset, key, value, timestampMs } of records) {
        const record = {
          offset,
          key: String(key),
          value: value === null ? null : String(value),
          writtenAtMs: timestampMs,
        }
        assert.deepEqual(record, writtenRecords.get(offset))
        if (offset < stableOffset) latestRecords.set(record.key, record)
      }
    }
    return latestRecords
  }
}

async function runRandomSteps(seed: number): Promise<Record<string, number>> {
  const scenario = new RandomScenario(seed)
  const recentSteps: string[] = []
  const stepCountsByKind: Record<string, number> = {}
  try {
    for (let step = 0; step < STEP_COUNT; step += 1) {
      const description = await scenario.step()
      recentSteps.push(description)
      const kind = description.replace(/ of -?\d+$/, '')
      stepCountsByKind[kind] = (stepCountsByKind[kind] ?? 0) + 1
      if (!/^(append|wait|flush|checkpoint)/.test(description)) scenario.checkAgainstModel()
    }
    scenario.checkAgainstModel()
    scenario.checkDuplicates()
  } catch (error) {
    const context = `seed ${seed}, step ${recentSteps.length}: ${recentSteps.slice(-6).join(', ')}`
    throw new AssertionError(context, { reason: describeError(error) })
  }
  return stepCountsByKind
}

describe('a compacted log', () => {
  it(`has the same latest records as a log without compaction, in ${SEED_COUNT} random runs`, async () => {
    const totalCounts: Record<string, number> = {}
    for (const seed of listSeeds(SEED_COUNT)) {
      for (const [kind, count] of Object.entries(await runRandomSteps(seed)))
        totalCounts[kind] = (totalCounts[kind] ?? 0) + count
    }
    for (const kind of [
      'compaction',
      'kill',
      'power loss',
      'clean shutdown',
      'crash during compaction',
      'power loss during compaction',
    ]) {
      expect(totalCounts[kind] ?? 0, kind).toBeGreaterThan(SEED_COUNT)
    }
  })
})
