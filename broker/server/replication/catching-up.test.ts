/**
 * Tests a broker that has too many logs to open or delete in one turn of the event loop, so it splits the work into
 * time slices.
 */
import { describe, expect, it } from 'vitest'
import { type CancelTimer, ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import { SeededRandom } from '../../base/random.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { partitionImage, testTopicId } from '../../testing/group-fixture.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import { standaloneReplicaManagerOptions } from '../../testing/replica-fixture.ts'
import { LogDirectories } from '../log/directories/log-directories.ts'
import { DEFAULT_LOG_CONFIG } from '../log/log-types.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { ReplicaManager } from './replica-manager.ts'

const PARTITION_COUNT = 20

/** A clock that jumps ahead on every read, so that each unit of work appears to take longer than a time slice. */
class BusyClock extends ManualClock {
  #extraElapsedMs = 0

  override monotonicMs(): number {
    this.#extraElapsedMs += 10
    return super.monotonicMs() + this.#extraElapsedMs
  }

  /** Delays every timer by at least one millisecond, so that `advance(1)` runs one turn of the event loop. */
  override after(delayMs: number, task: () => void): CancelTimer {
    return super.after(Math.max(1, delayMs), task)
  }
}

function createBroker() {
  const clock = new BusyClock()
  const image = new ClusterImage()
  const logs = LogDirectories.open({
    directories: [{ path: '/data', directoryId: null, problem: null }],
    runtime: { clock, disk: new MemoryDisk(), random: new SeededRandom(1) },
    logger: silentLogger,
  })
  const managerOptions = standaloneReplicaManagerOptions(clock)
  const replicaManager = new ReplicaManager({
    ...managerOptions,
    brokerId: 1,
    logs,
    image,
    topicSettings: () => ({
      logConfig: DEFAULT_LOG_CONFIG,
      minInSyncReplicas: 1,
      leaderThrottledReplicas: new Set(),
      followerThrottledReplicas: new Set(),
    }),
  })
  const createTopic = (topicIdPadding: string, leaderId = 1) => {
    const partitions = Array.from({ length: PARTITION_COUNT }, (_, index) =>
      partitionImage(index, { leaderId, inSyncReplicas: [leaderId] }),
    )
    const topic = { name: 'orders', topicId: testTopicId('orders', topicIdPadding), partitions }
    image.topics.put(topic)
    const changes = new ImageChanges()
    changes.topics.add(topic.topicId)
    replicaManager.apply(changes)
    return topic
  }
  const removeTopic = (topic: ReturnType<typeof createTopic>) => {
    image.topics.remove(topic)
    const changes = new ImageChanges()
    changes.removedTopics.set(topic.topicId, topic)
    replicaManager.apply(changes)
  }
  const { network } = managerOptions.runtime
  return {
    clock,
    image,
    network,
    replicaManager,
    createTopic,
    removeTopic,
    openReplicaCount: () => [...replicaManager.partitions()].length,
  }
}

describe('a broker with many pending metadata changes', () => {
  it('opens a few replicas at a time, and opens a replica immediately if a request needs it', async () => {
    const { clock, replicaManager, createTopic, openReplicaCount } = createBroker()
    createTopic('A')
    expect(openReplicaCount()).toBeLessThan(5)
    expect(replicaManager.get('orders', 17).partition).toBe(17)
    let isUpToDate = false
    const upToDatePromise = replicaManager.whenUpToDate().then(() => (isUpToDate = true))
    await Promise.resolve()
    expect(isUpToDate).toBe(false)
    clock.advance(1_000)
    await upToDatePromise
    expect(openReplicaCount()).toBe(PARTITION_COUNT)
  })

  it('does not serve a deleted topic, even if a new topic has the same name', () => {
    const { clock, replicaManager, createTopic, removeTopic, openReplicaCount } = createBroker()
    const deletedTopic = createTopic('A')
    clock.advance(1_000)
    removeTopic(deletedTopic)
    expect(openReplicaCount()).toBeGreaterThan(PARTITION_COUNT / 2)
    expect(() => replicaManager.get('orders', 17)).toThrow(
      expect.objectContaining({ errorName: 'UNKNOWN_TOPIC_OR_PARTITION' }),
    )
    const recreatedTopic = createTopic('B')
    expect(replicaManager.get('orders', 18).topicId).toBe(recreatedTopic.topicId)
    clock.advance(1_000)
    expect([...replicaManager.partitions()].map(({ topicId }) => topicId)).toEqual(
      Array.from({ length: PARTITION_COUNT }, () => recreatedTopic.topicId),
    )
  })

  it('starts to fetch from leaders before all replicas are open', async () => {
    const { clock, image, network, replicaManager, createTopic, openReplicaCount } = createBroker()
    let openReplicaCountAtFirstFetch: number | null = null
    await network.listen({
      host: 'h',
      port: 9,
      onConnection: () => (openReplicaCountAtFirstFetch ??= openReplicaCount()),
    })
    image.brokers.set(2, {
      brokerId: 2,
      brokerEpoch: 1,
      incarnationId: ZERO_UUID,
      endpoints: [{ name: 'PLAINTEXT', host: 'h', port: 9, securityProtocol: 0 }],
      features: [],
      rack: null,
      logDirectoryIds: [],
      isFenced: false,
      isInControlledShutdown: false,
    })
    createTopic('A', 2)
    while (openReplicaCount() < PARTITION_COUNT) {
      clock.advance(1)
      await new Promise<void>((resolve) => setImmediate(resolve))
    }
    expect(openReplicaCountAtFirstFetch).toBeLessThan(PARTITION_COUNT)
    replicaManager.stop()
  })
})
