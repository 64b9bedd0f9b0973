import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { SeededRandom } from '../../../base/random.ts'
import { DAY_MS } from '../../../base/units.ts'
import { splitBatches } from '../../../protocol/record-batch.ts'
import { decodeRecords } from '../../../protocol/record-batch-records.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { ignoreKill } from '../../../testing/compaction-fixture.ts'
import { append, encodeTestBatch, openTestLog, readAll } from '../../../testing/log-fixture.ts'
import { MemoryDisk } from '../../../testing/memory-disk.ts'
import { MemoryObjectStore } from '../../../testing/memory-object-store.ts'
import type { PartitionLog } from '../partition-log.ts'
import { rebuildCheckpoint } from './rebuild-checkpoint.ts'
import { RemoteReader } from './remote-reader.ts'
import { RemoteStore } from './remote-store.ts'
import { listSegments } from './stored-segments.ts'
import { StoredTopics } from './stored-topics.ts'
import { TieringTask } from './tiering-task.ts'

/** Two batches fill a segment, and the last one or two stay local. */
const CONFIG = { isRemoteStorageEnabled: true, retentionMs: -1, localRetentionBytes: 1, segmentBytes: 150 }

const nextTurn = () => new Promise((resolve) => setImmediate(resolve))

function createTier() {
  const [clock, objects, random] = [new ManualClock(), new MemoryObjectStore(), new SeededRandom(1)]
  const store = new RemoteStore(clock, '', async () => objects)
  const topics = new StoredTopics(store, { lastOffset: 5, topics: { getById: () => ({}) } })
  const reader = new RemoteReader({
    clock,
    store,
    onLoad() {},
    onReadable() {},
    onFatal: (error) => expect.unreachable(String(error)),
  })
  const open = (disk = new MemoryDisk(), letters = '') => {
    const { log } = openTestLog({ disk, clock, config: CONFIG })
    for (const letter of letters)
      append(log, [letter], { producerId: log.logEndOffset, producerEpoch: 0, baseSequence: 0 })
    log.advanceHighWatermark(log.logEndOffset)
    return log
  }
  const runPass = (log: PartitionLog, { isLeader = true, leaderEpoch = 0 } = {}) =>
    new TieringTask({ log, isLeader, leaderEpoch }, { clock, random, store, topics, onCopied() {} }).runPass()
  const read = async (log: PartitionLog) => {
    let text = ''
    while (log.tiers.isRemote(log.logStartOffset + text.length)) {
      const fetchOffset = log.logStartOffset + text.length
      const { records } = reader.read(log, {
        fetchOffset,
        maxBytes: 999,
        minOneMessage: true,
        upperBoundOffset: 99,
      })
      for (const batch of splitBatches(records, 'strict'))
        text += String(decodeRecords(records, batch)[0]?.value)
      await nextTurn()
    }
    return (
      text +
      readAll(log, log.tiers.localStartOffset)
        .map(({ value }) => value)
        .join('')
    )
  }
  const follow = async (leader: PartitionLog, log: PartitionLog) => {
    const { localStartOffset, copiedEndOffset } = leader.tiers
    const offsets = {
      logStartOffset: 0,
      localStartOffset,
      lastTiered: { offset: copiedEndOffset - 1, leaderEpoch: 0 },
    }
    const { segments } = await listSegments(store, log)
    log.restartAfterRemotePart(
      await rebuildCheckpoint(offsets, segments, (segment) => reader.loadManifest(log, segment)),
    )
    return log
  }
  return { clock, objects, store, open, runPass, read, follow }
}

describe('the copy lag', () => {
  it.each([
    [{ remoteCopyLagMs: 0, remoteCopyLagBytes: 9_999 }, 6, 6],
    [{ remoteCopyLagMs: -1, remoteCopyLagBytes: 150 }, 4, 4],
    [{ remoteCopyLagMs: DAY_MS, remoteCopyLagBytes: -1 }, 0, 6],
    [{ remoteCopyLagMs: -1, localRetentionMs: DAY_MS }, 0, 6],
  ])('%j copies up to offset %i at once, and up to %i after a day', async (lag, firstOffset, laterOffset) => {
    const { clock, open, runPass } = createTier()
    const log = open()
    log.applyConfig({ ...log.config, localRetentionBytes: -1, ...lag })
    for (const letter of 'abcdefg') append(log, [letter], { timestampMs: clock.nowMs() })
    log.advanceHighWatermark(log.logEndOffset)
    await runPass(log)
    expect(log.tiers.copiedEndOffset).toBe(firstOffset)
    clock.advance(DAY_MS)
    await runPass(log)
    expect(log.tiers.copiedEndOffset).toBe(laterOffset)
  })
})

describe('a power failure at any file change', () => {
  it('of the local retention loses no record, producer or epoch', async () => {
    for (const seed of listSeeds(100)) {
      const { open, runPass, read } = createTier()
      const disk = new MemoryDisk()
      const log = open(disk, 'abcdefg')
      await log.flush()
      disk.fileChangesUntilKill = seed % 20
      await runPass(log).catch(ignoreKill)
      const recovered = open(disk.afterPowerLoss(new SeededRandom(seed)))
      expect(
        [await read(recovered), recovered.producerStates().length, recovered.leaderEpochOf(0)],
        `seed ${seed}`,
      ).toEqual(['abcdefg', 7, 0])
    }
  })

  it('of DeleteRecords gives the records that return their own epochs', async () => {
    for (let startOffset = 7; startOffset < 12; startOffset += 1) {
      const { open, runPass } = createTier()
      const disk = new MemoryDisk()
      const log = open(disk, 'abcdefg')
      await runPass(log)
      const epochs = [1, 1, 2, 2, 2]
      for (const leaderEpoch of epochs)
        log.appendAsLeader(encodeTestBatch(['x']), { leaderEpoch, origin: 'client' })
      log.advanceLogStartOffset(startOffset)
      const recovered = open(disk.clone())
      expect(epochs.map((_, index) => recovered.leaderEpochOf(7 + index))).toEqual(epochs)
    }
  })

  it('of a rebuild leaves the follower with the start of the log', async () => {
    const { open, runPass, read, follow } = createTier()
    const leader = open(undefined, 'abcdefg')
    await runPass(leader)
    for (const seed of listSeeds(200)) {
      const disk = new MemoryDisk()
      const log = open(disk, 'abc')
      if (seed >= 100) await runPass(log, { isLeader: false })
      await log.flush()
      disk.fileChangesUntilKill = seed % 25
      await follow(leader, log).catch(ignoreKill)
      const recovered = open(disk.afterPowerLoss(new SeededRandom(seed)))
      expect(await read(recovered), `seed ${seed}`).toBe('abcdef'.slice(0, recovered.logEndOffset))
      expect(recovered.producerStates()).toHaveLength(recovered.logEndOffset)
    }
  })
})

describe('a follower whose local part begins inside a copy', () => {
  it('can lead after a power failure, because it still has the end of that copy', async () => {
    for (const seed of listSeeds(10)) {
      const { open, runPass, read, follow } = createTier()
      await runPass(open(undefined, 'abc'))
      const disk = new MemoryDisk()
      const log = open(disk, 'a')
      log.roll()
      await log.flush()
      append(log, ['b'], { producerId: 1, producerEpoch: 0, baseSequence: 0 })
      log.advanceHighWatermark(2)
      await runPass(log, { isLeader: false })
      expect(log.tiers.localStartOffset).toBe(1)
      const leader = open(disk.afterPowerLoss(new SeededRandom(seed)))
      await runPass(leader)
      expect(await read(await follow(leader, open()))).toBe('ab')
    }
  })
})

it('moves a segment with a timestamp in the future by the time of its last write', async () => {
  const { clock, open, runPass, read } = createTier()
  const log = open()
  log.applyConfig({ ...log.config, localRetentionBytes: -1, localRetentionMs: 1000 })
  append(log, ['a'], { timestampMs: clock.nowMs() + 60_000 })
  log.advanceHighWatermark(1)
  await runPass(log)
  expect(log.tiers.localStartOffset).toBe(0)
  clock.advance(2000)
  await runPass(log)
  expect([log.tiers.localStartOffset, await read(log)]).toEqual([1, 'a'])
})

describe('a store that lacks the whole remote part', () => {
  it.each(['returns', 'is given up'])('gets no record until the right one %s', async (remedy) => {
    const [mounted, empty] = [createTier(), createTier()]
    const log = mounted.open(undefined, 'abc')
    await mounted.runPass(log)
    for (const letter of 'defg') append(log, [letter])
    log.advanceHighWatermark(7)
    await expect(empty.runPass(log)).rejects.toThrow('before offset 2')
    expect(log.tiers.localStartOffset).toBe(2)
    if (remedy !== 'returns') log.deleteRecordsBefore(2)
    const tier = remedy === 'returns' ? mounted : empty
    await tier.runPass(log)
    expect([log.tiers.localStartOffset, await tier.read(log)]).toEqual([
      6,
      'abcdefg'.slice(log.logStartOffset),
    ])
  })
})

describe('a shared store', () => {
  it('keeps apart two histories with the same offsets and epochs, as after a restored snapshot', async () => {
    const { open, runPass, read, follow, clock } = createTier()
    const [first, second] = [open(undefined, 'abcdefg'), open(undefined, 'abcWXYZ')]
    await runPass(first)
    clock.advance(1)
    await runPass(second)
    expect([await read(first), await read(second), second.tiers.localStartOffset]).toEqual([
      'abcdefg',
      'abcWXYZ',
      6,
    ])
    expect(await read(await follow(second, open()))).toBe('abcWXY')
  })

  it('tells the next leader which segments have expired', async () => {
    const { open, runPass, read } = createTier()
    const [first, second] = [open(undefined, 'abcdefg'), open(undefined, 'abcdefg')]
    await runPass(first)
    await runPass(second, { isLeader: false })
    first.deleteRecordsBefore(4)
    await runPass(first)
    await runPass(second, { leaderEpoch: 1 })
    expect(await read(second)).toBe('efg')
  })

  it('is safe from a former leader, and from a broker with old metadata', async () => {
    const { open, runPass, read, store } = createTier()
    const [former, leader] = [open(undefined, 'abc'), open(undefined, 'abcde')]
    await runPass(leader, { leaderEpoch: 1 })
    former.applyConfig({ ...former.config, isRemoteStorageEnabled: false, deletesRemoteLogOnDisable: true })
    await runPass(former)
    await new StoredTopics(store, {
      lastOffset: 4,
      topics: { getById: () => undefined },
    }).removeDeletedTopics()
    expect([await read(leader), leader.tiers.localStartOffset]).toEqual(['abcde', 4])
  })

  it('that does not answer for a day costs no local record', async () => {
    const { open, runPass, clock, objects } = createTier()
    const log = open(undefined, 'abcde')
    log.applyConfig({ ...log.config, retentionMs: 1000 })
    objects.intercept = (apply, method) =>
      method === 'put' ? new Promise(() => {}) : Promise.resolve(apply())
    const pass = runPass(log)
    await nextTurn()
    clock.advance(DAY_MS)
    await expect(pass).rejects.toThrow('no answer in 20 s')
    log.applyRetention(clock.nowMs())
    expect(readAll(log, 0)).toHaveLength(5)
  })
})
