import { describe, expect, it } from 'vitest'
import { type Clock, ManualClock } from '../base/clock.ts'
import type { LogConfig } from '../base/log-config.ts'
import { createLogger, type LogRecord } from '../base/logger.ts'
import { SeededRandom } from '../base/random.ts'
import { COMPACTED, put, readKeyed } from '../testing/compaction-fixture.ts'
import { TEST_TOPIC_ID } from '../testing/log-fixture.ts'
import { MemoryDisk } from '../testing/memory-disk.ts'
import { LogManager, type LogManagerSettings } from './log-manager.ts'
import { DEFAULT_LOG_CONFIG } from './log-types.ts'
import type { PartitionLog } from './partition-log.ts'

const T0 = 1_700_000_000_000

class Broker {
  readonly disk: MemoryDisk
  readonly time = new ManualClock(T0)
  readonly lines: LogRecord[] = []
  readonly manager: LogManager

  constructor(
    options: {
      readonly disk?: MemoryDisk
      readonly clock?: (time: ManualClock) => Clock
    } & Partial<LogManagerSettings> = {},
  ) {
    const { disk = new MemoryDisk(), clock = (time) => time, ...settings } = options
    this.disk = disk
    const sink = (line: LogRecord) => void this.lines.push(line)
    const logger = createLogger({ source: 'log', level: 'debug', nowMs: () => 0, sink })
    const runtime = { disk, clock: clock(this.time), random: new SeededRandom(1) }
    this.manager = LogManager.open({ directory: '/data', runtime, logger, settings })
  }

  open(topic: string, config: Partial<LogConfig> = {}): PartitionLog {
    const fullConfig = { ...DEFAULT_LOG_CONFIG, ...COMPACTED, ...config }
    return this.manager.open({ topic, partition: 0, topicId: TEST_TOPIC_ID, config: fullConfig })
  }

  linesOf(message: string): unknown[] {
    return this.lines.filter((line) => line.message === message).map(({ fields }) => fields['log'])
  }

  /** Runs due timers and waits for promises. */
  async advance(byMs: number): Promise<void> {
    for (let step = 0; step < 200; step += 1) {
      if (step === 0) this.time.advance(byMs)
      else if (this.time.pendingCount > 0) this.time.advance(1)
      for (let index = 0; index < 20; index += 1) await Promise.resolve()
    }
  }
}

/** Writes the same key into `count` closed segments. */
function overwrite(log: PartitionLog, count: number): void {
  for (let round = 0; round <= count; round += 1) put(log, [['a', `${round}-${'x'.repeat(200)}`]])
}

describe('LogCleaner', () => {
  it('compacts the log with the highest dirty ratio first, and logs each pass', async () => {
    const broker = new Broker()
    const [smallLog, largeLog] = [broker.open('few'), broker.open('many')]
    overwrite(smallLog, 6)
    await broker.manager.runCleaner()
    overwrite(smallLog, 3)
    overwrite(largeLog, 6)
    await broker.manager.runCleaner()
    expect(broker.linesOf('compacted')).toEqual(['few-0', 'many-0', 'few-0'])
    expect(readKeyed(largeLog)).toHaveLength(2)
    await broker.manager.close()
  })

  it('skips logs below min.cleanable.dirty.ratio', async () => {
    const broker = new Broker()
    const log = broker.open('orders', { minCleanableDirtyRatio: 0.9 })
    put(log, [['kept', 'x'.repeat(200)]])
    overwrite(log, 2)
    await broker.manager.runCleaner()
    for (let round = 0; round < 3; round += 1) put(log, [[`k${round}`, 'y'.repeat(200)]])
    await broker.manager.runCleaner()
    expect(broker.linesOf('compacted')).toEqual(['orders-0'])
    await broker.manager.close()
  })

  it('checks the logs every log.cleaner.backoff.ms', async () => {
    const broker = new Broker({ cleanerBackoffMs: 1_000 })
    const log = broker.open('orders')
    broker.manager.start()
    overwrite(log, 5)
    await broker.advance(700)
    expect(broker.linesOf('compacted')).toEqual([])
    await broker.advance(300)
    expect(broker.linesOf('compacted')).toEqual(['orders-0'])
    await broker.manager.close()
    expect(broker.time.pendingCount).toBe(0)
  })

  it('limits reads and writes to log.cleaner.io.max.bytes.per.second', async () => {
    const broker = new Broker({ cleanerBytesPerSecond: 1_000 })
    const log = broker.open('orders')
    overwrite(log, 20)
    const sizeBytes = log.sizeBytes
    const startedMs = broker.time.monotonicMs()
    let isOver = false
    void broker.manager.runCleaner().then(() => (isOver = true))
    while (!isOver) await broker.advance(10)
    expect(broker.linesOf('compacted')).toEqual(['orders-0'])
    // All closed segments are read twice, and one record is written.
    const seconds = (broker.time.monotonicMs() - startedMs) / 1_000
    expect(seconds).toBeGreaterThan((sizeBytes * 1.8) / 1_000)
    expect(seconds).toBeLessThan((sizeBytes * 2.4) / 1_000)
    await broker.manager.close()
  })

  it('compacts nothing when log.cleaner.enable is false', async () => {
    const broker = new Broker({ isCleanerEnabled: false, cleanerBackoffMs: 1_000 })
    overwrite(broker.open('orders'), 5)
    broker.manager.start()
    await broker.advance(5_000)
    expect(broker.linesOf('compacted')).toEqual([])
    await broker.manager.close()
  })

  it('continues at the offset of the cleaner checkpoint after a restart', async () => {
    const first = new Broker()
    overwrite(first.open('orders'), 5)
    await first.manager.runCleaner()
    expect(first.disk.contentOf('/data/cleaner-offset-checkpoint').toString()).toBe('0\n1\norders 0 5\n')
    await first.manager.close()
    const second = new Broker({ disk: first.disk })
    const log = second.open('orders')
    expect(log.compaction.cleanedOffset).toBe(5)
    expect(log.compaction.plan(T0)).toBeNull()
    second.manager.delete('orders', 0)
    second.manager.checkpoint()
    expect(first.disk.contentOf('/data/cleaner-offset-checkpoint').toString()).toBe('0\n0\n')
    await second.manager.close()
  })

  it('skips a corrupt log, reports it once, and compacts the other logs', async () => {
    const broker = new Broker()
    const [corruptLog, validLog] = [broker.open('damaged'), broker.open('sound')]
    overwrite(corruptLog, 5)
    overwrite(validLog, 3)
    const path = '/data/damaged-0/00000000000000000000.log'
    const bytes = broker.disk.contentOf(path)
    bytes.writeUInt8(bytes.readUInt8(100) ^ 1, 100)
    broker.disk.overwrite(path, bytes)
    for (let round = 0; round < 3; round += 1) await broker.manager.runCleaner()
    expect(broker.linesOf('log is corrupt and will not be compacted')).toEqual(['damaged-0'])
    expect(broker.linesOf('compacted')).toEqual(['sound-0'])
    put(corruptLog, [['a', 'damaged']])
    expect(broker.disk.contentOf(path)).toEqual(bytes)
    await broker.manager.close()
  })

  it('retries when the disk was full', async () => {
    const broker = new Broker()
    overwrite(broker.open('orders'), 5)
    broker.disk.freeBytes = 10
    await broker.manager.runCleaner()
    expect(broker.linesOf('compaction failed and will be retried')).toEqual(['orders-0'])
    broker.disk.freeBytes = Number.POSITIVE_INFINITY
    await broker.manager.runCleaner()
    expect(broker.linesOf('compacted')).toEqual(['orders-0'])
    await broker.manager.close()
  })

  it('pauses after a few milliseconds, so that other tasks can run', async () => {
    let ticks = 0
    const sliceTicks: number[] = []
    // The clock advances by one millisecond each time it is read.
    const clock = (time: ManualClock): Clock => ({
      nowMs: () => time.nowMs(),
      monotonicMs: () => {
        ticks += 1
        return ticks
      },
      every: (intervalMs, task) => time.every(intervalMs, task),
      after: (delayMs, task) => {
        sliceTicks.push(ticks)
        return time.after(delayMs, task)
      },
    })
    const broker = new Broker({ clock })
    const log = broker.open('orders')
    overwrite(log, 30)
    await log.flush()
    sliceTicks.length = 0
    const cleaning = broker.manager.runCleaner()
    await broker.advance(0)
    await cleaning
    expect(broker.linesOf('compacted')).toEqual(['orders-0'])
    expect(sliceTicks.length).toBeGreaterThan(10)
    // Between two pauses, the pass reads the clock at most six times: twice when it resumes, and four times while it
    // works.
    for (let index = 1; index < 10; index += 1) {
      expect((sliceTicks[index] ?? 0) - (sliceTicks[index - 1] ?? 0)).toBeLessThanOrEqual(6)
    }
    await broker.manager.close()
  })

  it.each(['delete', 'close'] as const)('stops the running pass immediately on %s', async (reason) => {
    let ticks = 0
    const clock = (time: ManualClock): Clock => ({
      nowMs: () => time.nowMs(),
      monotonicMs: () => (ticks += 5),
      every: (intervalMs, task) => time.every(intervalMs, task),
      after: (delayMs, task) => time.after(delayMs, task),
    })
    const broker = new Broker({ clock })
    const log = broker.open('orders')
    overwrite(log, 30)
    await log.flush()
    const cleaning = broker.manager.runCleaner()
    for (let step = 0; !log.compaction.isRunning && step < 10; step += 1) {
      broker.time.advance(1)
      for (let index = 0; index < 20; index += 1) await Promise.resolve()
    }
    expect(log.compaction.isRunning).toBe(true)
    if (reason === 'delete') broker.manager.delete('orders', 0)
    else await broker.manager.close()
    expect(log.compaction.isRunning).toBe(false)
    await broker.advance(10)
    await cleaning
    expect(broker.linesOf('compacted')).toEqual([])
    const names = reason === 'delete' ? [] : broker.disk.list('/data/orders-0').map(({ name }) => name)
    expect(names.filter((name) => /cleaned|swap/.test(name))).toEqual([])
    await broker.manager.close()
  })

  it('applies retention to a compacted log after the pass', async () => {
    const broker = new Broker()
    const log = broker.open('both', {
      cleanupPolicy: { isDelete: true, isCompact: true },
      retentionMs: 1_000,
      segmentBytes: 300,
    })
    put(log, [['old', 'x'.repeat(200)]], { timestampMs: T0 })
    put(log, [['a', 'x'.repeat(200)]], { timestampMs: T0 + 1_500 })
    put(log, [['a', 'y'.repeat(200)]], { timestampMs: T0 + 1_500 })
    put(log, [['b', 'y'.repeat(200)]], { timestampMs: T0 + 1_500 })
    broker.time.advance(1_600)
    await broker.manager.runCleaner()
    expect(log.logStartOffset).toBe(1)
    expect(readKeyed(log).map((record) => record.slice(0, 3))).toEqual(['2:a', '3:b'])
    expect(broker.linesOf('retention deleted segments')).toEqual(['both-0'])
    await broker.manager.close()
  })
})
