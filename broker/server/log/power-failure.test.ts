import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import { SeededRandom } from '../../base/random.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { append, encodeTestBatch, openTestLog, readAll, TEST_TOPIC_ID } from '../../testing/log-fixture.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import { LogManager } from './directories/log-manager.ts'
import { DEFAULT_LOG_CONFIG } from './log-types.ts'

/** Each batch fills a segment. */
const ORDERS = {
  topic: 'orders',
  partition: 0,
  topicId: TEST_TOPIC_ID,
  config: { ...DEFAULT_LOG_CONFIG, segmentBytes: 100 },
}
const SEEDS = listSeeds(30)

function open(disk: MemoryDisk, request = ORDERS) {
  const runtime = { disk, clock: new ManualClock(), random: new SeededRandom(1) }
  const manager = LogManager.open({ directory: '/data', runtime, logger: silentLogger })
  return { disk, manager, log: manager.open(request) }
}

/** Returns a synced log with the records a to d, each in a leader epoch of its own. */
async function openFilled() {
  const opened = open(new MemoryDisk())
  for (const [leaderEpoch, value] of ['a', 'b', 'c', 'd'].entries())
    opened.log.appendAsLeader(encodeTestBatch([value]), { leaderEpoch, origin: 'client' })
  await opened.log.flush()
  opened.manager.checkpoint()
  return opened
}

const textOf = (disk: MemoryDisk, request = ORDERS) =>
  readAll(open(disk, request).log)
    .map(({ value }) => value)
    .join('')

describe('a log after a crash', () => {
  it.each(['', '0\n1\n0 0\n', '0\n1\n3 3\n', '0\n2\n0 0\n3 1'])(
    'reads its epochs from the batches if their checkpoint is %j',
    async (text) => {
      const { disk } = await openFilled()
      disk.overwrite('/data/orders-0/leader-epoch-checkpoint', Buffer.from(text))
      const { log } = open(disk.clone())
      expect([0, 1, 2, 3].map((offset) => log.leaderEpochOf(offset))).toEqual([0, 1, 2, 3])
    },
  )

  it('lets a rebuilt epoch begin at the gap that compaction has left before its first batch', () => {
    const { disk, log } = open(new MemoryDisk(), { ...ORDERS, config: DEFAULT_LOG_CONFIG })
    log.appendAsFollower(encodeTestBatch(['a'], { baseOffset: 0, partitionLeaderEpoch: 0 }))
    log.appendAsFollower(encodeTestBatch(['c'], { baseOffset: 2, partitionLeaderEpoch: 1 }))
    log.closeWithoutSync()
    disk.overwrite('/data/orders-0/leader-epoch-checkpoint', Buffer.alloc(0))
    expect(open(disk.clone()).log.endOffsetForEpoch(0)).toEqual({ leaderEpoch: 0, endOffset: 1 })
  })

  it('does not give its synced records to another topic with the same name', async () => {
    const { disk } = await openFilled()
    const recreated = { ...ORDERS, topicId: 'BBBBBBBBBBBBBBBBBBBBBA' }
    expect(
      SEEDS.filter((seed) => textOf(disk.afterPowerLoss(new SeededRandom(seed)), recreated) !== ''),
    ).toEqual([])
  })

  it.each([
    [true, ''],
    [false, 'abcd'],
  ])('drops records without a topic id only if it can fetch them again: %s', async (canRefetch, text) => {
    const { disk } = await openFilled()
    const request = { ...ORDERS, canRefetch }
    expect(textOf(disk.clone(), request)).toBe('abcd')
    disk.overwrite('/data/orders-0/partition.metadata', Buffer.alloc(0))
    expect(textOf(disk.clone(), request)).toBe(text)
  })

  it('does not inherit the start offset of a deleted topic with the same name', async () => {
    const { disk, manager, log } = await openFilled()
    log.advanceLogStartOffset(3)
    manager.delete('orders', 0)
    const recreated = { ...ORDERS, topicId: 'BBBBBBBBBBBBBBBBBBBBBA' }
    append(manager.open(recreated), ['x'])
    expect(textOf(disk.clone(), recreated)).toBe('x')
  })

  it('recovers the segments that were written after a truncation', async () => {
    const { disk, log } = await openFilled()
    log.truncateTo(1)
    for (const value of 'xyz') append(log, [value])
    disk.overwrite('/data/orders-0/00000000000000000001.log', Buffer.alloc(10))
    expect(open(disk.clone()).log.logEndOffset).toBe(1)
  })

  it('does not skip a first segment that has lost all its bytes', () => {
    const { disk, log } = open(new MemoryDisk())
    for (const value of 'abc') append(log, [value])
    disk.overwrite('/data/orders-0/00000000000000000000.log', Buffer.alloc(0))
    expect(open(disk.clone()).log).toMatchObject({ logStartOffset: 0, logEndOffset: 0 })
  })

  it('has no gap after a kill during a truncation', async () => {
    for (let changeCount = 0; changeCount < 15; changeCount += 1) {
      const { disk, log } = await openFilled()
      disk.fileChangesUntilKill = changeCount
      expect(() => log.truncateFullyAndStartAt(0)).toThrow('the process was killed')
      expect(textOf(disk.clone())).toMatch(/^a(b(cd?)?)?$/)
    }
  })

  it('is not taken for cleanly closed because of the shutdown before', async () => {
    const { disk, manager } = await openFilled()
    await manager.close()
    open(disk)
    expect(
      SEEDS.filter((seed) => open(disk.afterPowerLoss(new SeededRandom(seed))).manager.hadCleanShutdown),
    ).toEqual([])
  })

  it('does not count records as synced that replaced others during the sync', async () => {
    const { disk, log } = openTestLog()
    for (const value of 'ab') append(log, [value])
    const sync = Promise.withResolvers<void>()
    disk.delaySync = () => sync.promise
    const flush = log.flush()
    log.truncateTo(1)
    append(log, ['x'])
    sync.resolve()
    await flush
    expect(log.recoveryPoint).toBe(1)
  })
})
