import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import { SeededRandom } from '../../base/random.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import { standaloneReplicaManagerOptions } from '../../testing/replica-fixture.ts'
import { NO_BROKER_CONFIGS } from '../config/resolve.ts'
import { topicSettingsFrom } from '../config/topic-settings.ts'
import { LogDirectories } from '../log/directories/log-directories.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { ReplicaManager } from '../replication/replica-manager.ts'
import { ShareCoordinator } from './share-coordinator.ts'
import { SHARE_STATE_TOPIC } from './share-state-topic.ts'

const TOPIC_ID = 'AAECAwQFBgcICQoLDA0ODw'
const STATE_TOPIC_ID = 'BAECAwQFBgcICQoLDA0ODw'
const PARTITION_COUNT = 3
const sharePartitionKey = (partition: number) => ({ groupId: 'g', topicId: TOPIC_ID, partition })

const partitionImage = (partition: number) => ({
  partition,
  replicas: [1],
  inSyncReplicas: [1],
  removingReplicas: [],
  addingReplicas: [],
  eligibleLeaderReplicas: [],
  lastKnownLeaders: [],
  leaderId: 1,
  leaderEpoch: 0,
  partitionEpoch: 0,
  directories: [],
})

/** A share coordinator on an in-memory disk. Its state topic has one partition. */
class CoordinatorFixture {
  readonly clock = new ManualClock()
  readonly disk: MemoryDisk
  readonly image = new ClusterImage()
  readonly replicas: ReplicaManager
  readonly coordinator: ShareCoordinator
  readonly #logs: LogDirectories

  constructor(disk = new MemoryDisk()) {
    this.disk = disk
    const runtime = { clock: this.clock, disk, random: new SeededRandom(1) }
    this.#logs = LogDirectories.open({
      directories: [{ path: '/data', directoryId: null, problem: null }],
      runtime,
      logger: silentLogger,
    })
    this.replicas = new ReplicaManager({
      ...standaloneReplicaManagerOptions(this.clock),
      brokerId: 1,
      logs: this.#logs,
      image: this.image,
      topicSettings: () => topicSettingsFrom(new Map(), NO_BROKER_CONFIGS),
    })
    this.coordinator = new ShareCoordinator({
      clock: this.clock,
      replicas: this.replicas,
      image: this.image,
      logger: silentLogger,
      updatesPerSnapshot: () => 5,
      writeTimeoutMs: () => 5_000,
    })
    this.replicas.addListener(this.coordinator)
    const partitions = Array.from({ length: PARTITION_COUNT }, (_, index) => partitionImage(index))
    this.image.topics.put({ name: 'work', topicId: TOPIC_ID, partitions })
    this.image.topics.put({
      name: SHARE_STATE_TOPIC,
      topicId: STATE_TOPIC_ID,
      partitions: [partitionImage(0)],
    })
    const changes = new ImageChanges()
    changes.topics.add(STATE_TOPIC_ID)
    this.replicas.apply(changes)
  }

  get log() {
    return this.replicas.get(SHARE_STATE_TOPIC, 0).log
  }

  async writeState(partition: number, offset: number): Promise<void> {
    await this.coordinator.write(sharePartitionKey(partition), {
      stateEpoch: 0,
      leaderEpoch: 0,
      startOffset: offset,
      deliveryCompleteCount: 0,
      batches: [{ firstOffset: offset, lastOffset: offset, deliveryState: 0, deliveryCount: 1 }],
    })
  }

  /** Restarts the broker with the same disk. */
  async restart(): Promise<CoordinatorFixture> {
    await this.stop()
    const restartedFixture = new CoordinatorFixture(this.disk)
    restartedFixture.clock.advance(1_000)
    return restartedFixture
  }

  async stop(): Promise<void> {
    this.coordinator.stop()
    this.replicas.stop()
    await this.#logs.close()
  }
}

let fixture: CoordinatorFixture

beforeEach(async () => {
  fixture = new CoordinatorFixture()
  for (let partition = 0; partition < PARTITION_COUNT; partition += 1) {
    await fixture.coordinator.initialize(sharePartitionKey(partition), { stateEpoch: 0, startOffset: 0 })
  }
})
afterEach(() => fixture.stop())

describe('the share coordinator', () => {
  it('deletes outdated records from the state topic without losing the state of any share partition', async () => {
    for (let offset = 0; offset < 40; offset += 1) await fixture.writeState(0, offset)
    const previousState = await fixture.coordinator.read(sharePartitionKey(0), 0)
    // The first `prune` call rewrites old snapshots at the end of the log. The second call deletes the records before
    // them.
    fixture.coordinator.prune()
    expect(fixture.log.logStartOffset).toBeLessThan(PARTITION_COUNT)
    fixture.coordinator.prune()
    expect(fixture.log.logStartOffset).toBeGreaterThan(30)
    expect(await fixture.coordinator.read(sharePartitionKey(0), 0)).toEqual(previousState)
    fixture = await fixture.restart()
    expect(await fixture.coordinator.read(sharePartitionKey(0), 0)).toEqual(previousState)
    expect(await fixture.coordinator.read(sharePartitionKey(2), 0)).toEqual({
      stateEpoch: 0,
      startOffset: 0,
      batches: [],
    })
  })

  it('writes no snapshots in `prune` if the state topic has no outdated records', async () => {
    const logEndOffset = fixture.log.logEndOffset
    for (let round = 0; round < 5; round += 1) fixture.coordinator.prune()
    expect(fixture.log.logEndOffset).toBe(logEndOffset)
  })

  it('removes the states of deleted topics', async () => {
    const topic = fixture.image.topics.get('work')
    if (topic !== undefined) fixture.image.topics.remove(topic)
    fixture.coordinator.prune()
    await expect(fixture.coordinator.read(sharePartitionKey(0), 0)).rejects.toMatchObject({
      errorName: 'INVALID_REQUEST',
    })
    fixture.coordinator.prune()
    expect(fixture.log.logStartOffset).toBe(fixture.log.logEndOffset)
  })

  it('rejects unknown partitions', async () => {
    const initialState = { stateEpoch: 0, startOffset: 0 }
    await expect(fixture.coordinator.initialize(sharePartitionKey(7), initialState)).rejects.toMatchObject({
      errorName: 'UNKNOWN_TOPIC_OR_PARTITION',
    })
    await expect(fixture.coordinator.initialize(sharePartitionKey(-1), initialState)).rejects.toMatchObject({
      errorName: 'INVALID_REQUEST',
    })
  })

  it('rejects requests after it has stopped', async () => {
    fixture.coordinator.stop()
    await expect(fixture.coordinator.read(sharePartitionKey(0), 0)).rejects.toMatchObject({
      errorName: 'NOT_COORDINATOR',
    })
    fixture = new CoordinatorFixture()
  })
})
