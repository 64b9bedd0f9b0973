import { describe, expect, it } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { GroupFixture, partitionImage } from '../../testing/group-fixture.ts'
import { encodeRecords } from '../group/records.ts'
import { partitionForKey } from '../replication/partition-for-key.ts'
import type { ShardLog } from './shard-log.ts'
import { type CoordinatorShard, ShardManager } from './shard-manager.ts'

const TOPIC = '__test_state'

class CountingShard implements CoordinatorShard {
  readonly log: ShardLog
  recordCount = 0
  isClosed = false

  constructor(log: ShardLog) {
    this.log = log
  }

  replayRecord(): void {
    this.recordCount += 1
  }

  onClosed(): void {
    this.isClosed = true
  }

  append(): Promise<void> {
    this.log.append(encodeRecords([{ type: 'group', group: 'g', value: null }], 0))
    this.recordCount += 1
    return this.log.waitForCommit()
  }
}

function setUpShards(survivesReelection = false, inSyncReplicas: readonly number[] = [1]) {
  const fixture = new GroupFixture()
  let runCount = 0
  const shards = new ShardManager({
    topic: TOPIC,
    partitionForKey: (key) => partitionForKey(fixture.image, TOPIC, key),
    replicas: fixture.replicas,
    clock: fixture.clock,
    logger: silentLogger,
    commitTimeoutMs: () => 5_000,
    createShard: (log) => new CountingShard(log),
    survivesReelection,
    periodicTasks: [{ intervalMs: 100, run: () => (runCount += 1) }],
  })
  fixture.replicas.addListener(shards)
  const setPartitionState = (options: Parameters<typeof partitionImage>[1]) =>
    fixture.putPartitions(TOPIC, [partitionImage(0, { inSyncReplicas, ...options })])
  return { fixture, shards, setPartitionState, runCount: () => runCount }
}

function captureErrorName(action: () => unknown): string {
  try {
    action()
    return 'NONE'
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
}

describe('the coordinator shards', () => {
  it('reject keys whose partition is led by another broker', () => {
    const { shards, setPartitionState } = setUpShards()
    expect(captureErrorName(() => shards.require('key'))).toBe('NOT_COORDINATOR')
    setPartitionState({})
    expect(captureErrorName(() => shards.require('key'))).toBe('NONE')
    const shard = shards.require('key')
    setPartitionState({ leaderId: 2, leaderEpoch: 1 })
    expect(captureErrorName(() => shards.require('key'))).toBe('NOT_COORDINATOR')
    expect([shard.isClosed, shard.log.closeSignal.aborted]).toEqual([true, true])
  })

  it('do not take the uncommitted records of an earlier leader epoch for committed', async () => {
    const { fixture, shards, setPartitionState } = setUpShards(false, [1, 2])
    setPartitionState({})
    const append = shards.require('key').append()
    setPartitionState({ leaderEpoch: 1 })
    fixture.clock.advance(10)
    expect(shards.require('key')).toMatchObject({ recordCount: 1, log: { isCommitted: false } })
    await expect(append).rejects.toMatchObject({ errorName: 'NOT_COORDINATOR' })
  })

  it('replay the stored records before they serve requests', async () => {
    const { fixture, shards, setPartitionState } = setUpShards()
    setPartitionState({})
    await shards.require('key').append()
    setPartitionState({ leaderId: 2, leaderEpoch: 1 })
    setPartitionState({ leaderEpoch: 2 })
    expect(captureErrorName(() => shards.require('key'))).toBe('COORDINATOR_LOAD_IN_PROGRESS')
    await fixture.advance(0)
    expect(shards.require('key').recordCount).toBe(1)
  })

  it('reload the stored records when the same broker is re-elected as leader, unless `survivesReelection` is set', () => {
    for (const survivesReelection of [true, false]) {
      const { shards, setPartitionState } = setUpShards(survivesReelection)
      setPartitionState({})
      const previousShard = shards.require('key')
      setPartitionState({ leaderEpoch: 1 })
      expect(shards.require('key') === previousShard).toBe(survivesReelection)
      const nextShard = shards.require('key')
      setPartitionState({ leaderEpoch: 3 })
      expect(shards.require('key') === nextShard).toBe(false)
    }
  })

  it('fail an append that is not committed yet with NOT_COORDINATOR when another broker becomes the leader', async () => {
    const { shards, setPartitionState } = setUpShards(false, [1, 2])
    setPartitionState({})
    const pendingAppend = shards.require('key').append()
    setPartitionState({ leaderId: 2, leaderEpoch: 1 })
    await expect(pendingAppend).rejects.toMatchObject({ errorName: 'NOT_COORDINATOR' })
  })

  it('run periodic tasks until `stop` is called', async () => {
    const { fixture, shards, setPartitionState, runCount } = setUpShards()
    setPartitionState({})
    const shard = shards.require('key')
    await fixture.advance(250)
    expect(runCount()).toBe(2)
    shards.stop()
    await fixture.advance(250)
    expect([runCount(), shard.isClosed]).toEqual([2, true])
    setPartitionState({ leaderEpoch: 1 })
    expect([...shards.all()]).toEqual([])
  })
})
