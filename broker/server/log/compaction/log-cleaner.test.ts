import { describe, expect, it } from 'vitest'
import { type Clock, ManualClock } from '../../../base/clock.ts'
import { createLogger, type LogRecord } from '../../../base/logger.ts'
import { SeededRandom } from '../../../base/random.ts'
import { appendKeyed, COMPACTED_LOG_CONFIG, readKeyed } from '../../../testing/compaction-fixture.ts'
import { TEST_TOPIC_ID } from '../../../testing/log-fixture.ts'
import { MemoryDisk } from '../../../testing/memory-disk.ts'
import type { LogConfig } from '../../config/log-config.ts'
import { LogManager } from '../directories/log-manager.ts'
import type { LogManagerSettings } from '../directories/log-manager-settings.ts'
import { DEFAULT_LOG_CONFIG } from '../log-types.ts'
import type { PartitionLog } from '../partition-log.ts'

const BASE_TIMESTAMP_MS = 1_700_000_000_000

class TestBroker {
  readonly disk: MemoryDisk
  readonly manualClock = new ManualClock(BASE_TIMESTAMP_MS)
  readonly logRecords: LogRecord[] = []
  readonly manager: LogManager

  constructor(
    options: {
      readonly disk?: MemoryDisk
      readonly clock?: (manualClock: ManualClock) => Clock
    } & Partial<LogManagerSettings> = {},
  ) {
    const { disk = new MemoryDisk(), clock = (manualClock) => manualClock, ...settings } = options
    this.disk = disk
    const sink = (logRecord: LogRecord) => void this.logRecords.push(logRecord)
    const logger = createLogger({ source: 'log', level: 'debug', nowMs: () => 0, sink })
    const runtime = { disk, clock: clock(this.manualClock), random: new SeededRandom(1) }
    this.manager = LogManager.open({ directory: '/data', runtime, logger, settings })
  }

  open(topic: string, config: Partial<LogConfig> = {}): PartitionLog {
    const fullConfig = { ...DEFAULT_LOG_CONFIG, ...COMPACTED_LOG_CONFIG, ...config }
    return this.manager.open({ topic, partition: 0, topicId: TEST_TOPIC_ID, config: fullConfig })
  }

  partitionsLoggedWithMessage(message: string): unknown[] {
    return this.logRecords
      .filter((logRecord) => logRecord.message === message)
      .map(({ fields }) => fields['log'])
  }

  /**
   * Advances the clock by `byMs`, then in steps of 1 ms while timers are pending, and lets promises settle after each
   * step.
   */
  async advance(byMs: number): Promise<void> {
    for (let step = 0; step < 200; step += 1) {
      if (step === 0) this.manualClock.advance(byMs)
      else if (this.manualClock.pendingCount > 0) this.manualClock.advance(1)
      for (let index = 0; index < 20; index += 1) await Promise.resolve()
    }
  }
}

/** Appends records with the same key, so that the log gains `count` closed segments. */
function appendSameKey(log: PartitionLog, count: number): void {
  for (let round = 0; round <= count; round += 1) appendKeyed(log, [['a', `${round}-${'x'.repeat(200)}`]])
}

describe('LogCleaner', () => {
  it('compacts the log with the highest dirty ratio first, and writes a log message for each pass', async () => {
    const broker = new TestBroker()
    const [smallLog, largeLog] = [broker.open('few'), broker.open('many')]
    appendSameKey(smallLog, 6)
    await broker.manager.cleaner.run()
    appendSameKey(smallLog, 3)
    appendSameKey(largeLog, 6)
    await broker.manager.cleaner.run()
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual(['few-0', 'many-0', 'few-0'])
    expect(readKeyed(largeLog)).toHaveLength(2)
    await broker.manager.close()
  })

  it('skips a log whose dirty ratio is below `min.cleanable.dirty.ratio`', async () => {
    const broker = new TestBroker()
    const log = broker.open('orders', { minCleanableDirtyRatio: 0.9 })
    appendKeyed(log, [['kept', 'x'.repeat(200)]])
    appendSameKey(log, 2)
    await broker.manager.cleaner.run()
    for (let round = 0; round < 3; round += 1) appendKeyed(log, [[`k${round}`, 'y'.repeat(200)]])
    await broker.manager.cleaner.run()
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual(['orders-0'])
    await broker.manager.close()
  })

  it('checks the logs every `log.cleaner.backoff.ms`', async () => {
    const broker = new TestBroker({ cleanerBackoffMs: 1_000 })
    const log = broker.open('orders')
    broker.manager.start()
    appendSameKey(log, 5)
    await broker.advance(700)
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual([])
    await broker.advance(300)
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual(['orders-0'])
    await broker.manager.close()
    expect(broker.manualClock.pendingCount).toBe(0)
  })

  it('limits reads and writes to `log.cleaner.io.max.bytes.per.second`', async () => {
    const broker = new TestBroker({ cleanerBytesPerSecond: 1_000 })
    const log = broker.open('orders')
    appendSameKey(log, 20)
    const sizeBytes = log.sizeBytes
    const startedAtMs = broker.manualClock.monotonicMs()
    let isFinished = false
    void broker.manager.cleaner.run().then(() => (isFinished = true))
    while (!isFinished) await broker.advance(10)
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual(['orders-0'])
    // All closed segments are read twice, and one record is written.
    const elapsedSeconds = (broker.manualClock.monotonicMs() - startedAtMs) / 1_000
    expect(elapsedSeconds).toBeGreaterThan((sizeBytes * 1.8) / 1_000)
    expect(elapsedSeconds).toBeLessThan((sizeBytes * 2.4) / 1_000)
    await broker.manager.close()
  })

  it('compacts nothing when `log.cleaner.enable` is false', async () => {
    const broker = new TestBroker({ isCleanerEnabled: false, cleanerBackoffMs: 1_000 })
    appendSameKey(broker.open('orders'), 5)
    broker.manager.start()
    await broker.advance(5_000)
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual([])
    await broker.manager.close()
  })

  it('continues at the offset of the cleaner checkpoint after a restart', async () => {
    const firstBroker = new TestBroker()
    appendSameKey(firstBroker.open('orders'), 5)
    await firstBroker.manager.cleaner.run()
    expect(firstBroker.disk.copyFileContent('/data/cleaner-offset-checkpoint').toString()).toBe(
      '0\n1\norders 0 5\n',
    )
    await firstBroker.manager.close()
    const restartedBroker = new TestBroker({ disk: firstBroker.disk })
    const log = restartedBroker.open('orders')
    expect(log.compaction.cleanedOffset).toBe(5)
    expect(log.compaction.plan(BASE_TIMESTAMP_MS)).toBeNull()
    restartedBroker.manager.delete('orders', 0)
    restartedBroker.manager.checkpoint()
    expect(firstBroker.disk.copyFileContent('/data/cleaner-offset-checkpoint').toString()).toBe('0\n0\n')
    await restartedBroker.manager.close()
  })

  it('skips a corrupt log, reports it once, and compacts the other logs', async () => {
    const broker = new TestBroker()
    const [corruptLog, validLog] = [broker.open('damaged'), broker.open('sound')]
    appendSameKey(corruptLog, 5)
    appendSameKey(validLog, 3)
    const path = '/data/damaged-0/00000000000000000000.log'
    const bytes = broker.disk.copyFileContent(path)
    bytes.writeUInt8(bytes.readUInt8(100) ^ 1, 100)
    broker.disk.overwrite(path, bytes)
    for (let round = 0; round < 3; round += 1) await broker.manager.cleaner.run()
    expect(broker.partitionsLoggedWithMessage('log is corrupt and will not be compacted')).toEqual([
      'damaged-0',
    ])
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual(['sound-0'])
    appendKeyed(corruptLog, [['a', 'damaged']])
    expect(broker.disk.copyFileContent(path)).toEqual(bytes)
    await broker.manager.close()
  })

  it('retries in the next run if a pass failed because the disk was full', async () => {
    const broker = new TestBroker()
    appendSameKey(broker.open('orders'), 5)
    broker.disk.freeBytes = 10
    await broker.manager.cleaner.run()
    expect(broker.partitionsLoggedWithMessage('compaction failed and will be retried')).toEqual(['orders-0'])
    broker.disk.freeBytes = Number.POSITIVE_INFINITY
    await broker.manager.cleaner.run()
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual(['orders-0'])
    await broker.manager.close()
  })

  it('pauses after a few milliseconds, so that other tasks can run', async () => {
    let ticks = 0
    const ticksAtPauses: number[] = []
    // The clock advances by one millisecond each time it is read.
    const clock = (manualClock: ManualClock): Clock => ({
      nowMs: () => manualClock.nowMs(),
      monotonicMs: () => {
        ticks += 1
        return ticks
      },
      every: (intervalMs, task) => manualClock.every(intervalMs, task),
      after: (delayMs, task) => {
        ticksAtPauses.push(ticks)
        return manualClock.after(delayMs, task)
      },
    })
    const broker = new TestBroker({ clock })
    const log = broker.open('orders')
    appendSameKey(log, 30)
    await log.flush()
    ticksAtPauses.length = 0
    const cleanerRun = broker.manager.cleaner.run()
    await broker.advance(0)
    await cleanerRun
    expect(broker.partitionsLoggedWithMessage('compacted')).toEqual(['orders-0'])
    expect(ticksAtPauses.length).toBeGreaterThan(10)
    // Between two pauses, the pass reads the clock at most six times: twice when it resumes, and four times while it
    // works.
    for (let index = 1; index < 10; index += 1) {
      expect((ticksAtPauses[index] ?? 0) - (ticksAtPauses[index - 1] ?? 0)).toBeLessThanOrEqual(6)
    }
    await broker.manager.close()
  })

  it.each(['delete', 'close'] as const)(
    'stops a running compaction pass immediately when `%s` is called',
    async (action) => {
      let ticks = 0
      const clock = (manualClock: ManualClock): Clock => ({
        nowMs: () => manualClock.nowMs(),
        monotonicMs: () => (ticks += 5),
        every: (intervalMs, task) => manualClock.every(intervalMs, task),
        after: (delayMs, task) => manualClock.after(delayMs, task),
      })
      const broker = new TestBroker({ clock })
      const log = broker.open('orders')
      appendSameKey(log, 30)
      await log.flush()
      const cleanerRun = broker.manager.cleaner.run()
      for (let step = 0; !log.compaction.isRunning && step < 10; step += 1) {
        broker.manualClock.advance(1)
        for (let index = 0; index < 20; index += 1) await Promise.resolve()
      }
      expect(log.compaction.isRunning).toBe(true)
      if (action === 'delete') broker.manager.delete('orders', 0)
      else await broker.manager.close()
      expect(log.compaction.isRunning).toBe(false)
      await broker.advance(10)
      await cleanerRun
      expect(broker.partitionsLoggedWithMessage('compacted')).toEqual([])
      const names = action === 'delete' ? [] : broker.disk.list('/data/orders-0').map(({ name }) => name)
      expect(names.filter((name) => /cleaned|swap/.test(name))).toEqual([])
      await broker.manager.close()
    },
  )

  it('applies retention after the compaction pass if `cleanup.policy` is `compact,delete`', async () => {
    const broker = new TestBroker()
    const log = broker.open('both', {
      cleanupPolicy: { isDelete: true, isCompact: true },
      retentionMs: 1_000,
      segmentBytes: 300,
    })
    appendKeyed(log, [['old', 'x'.repeat(200)]], { timestampMs: BASE_TIMESTAMP_MS })
    appendKeyed(log, [['a', 'x'.repeat(200)]], { timestampMs: BASE_TIMESTAMP_MS + 1_500 })
    appendKeyed(log, [['a', 'y'.repeat(200)]], { timestampMs: BASE_TIMESTAMP_MS + 1_500 })
    appendKeyed(log, [['b', 'y'.repeat(200)]], { timestampMs: BASE_TIMESTAMP_MS + 1_500 })
    broker.manualClock.advance(1_600)
    await broker.manager.cleaner.run()
    expect(log.logStartOffset).toBe(1)
    expect(readKeyed(log).map((record) => record.slice(0, 3))).toEqual(['2:a', '3:b'])
    expect(broker.partitionsLoggedWithMessage('retention deleted segments')).toEqual(['both-0'])
    await broker.manager.close()
  })
})
