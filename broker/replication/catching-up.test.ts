/** Tests a broker with so many logs to open and delete that one time slice is not enough. */
import { describe, expect, it } from 'vitest'
import { type CancelTimer, ManualClock } from '../base/clock.ts'
import { silentLogger } from '../base/logger.ts'
import { SeededRandom } from '../base/random.ts'
import { LogDirectories } from '../log/log-directories.ts'
import { DEFAULT_LOG_CONFIG } from '../log/log-types.ts'
import { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { partitionImage, topicIdOf } from '../testing/group-fixture.ts'
import { MemoryDisk } from '../testing/memory-disk.ts'
import { standaloneReplicas } from '../testing/replica-fixture.ts'
import { ZERO_UUID } from '../wire/reader.ts'
import { ReplicaManager } from './replica-manager.ts'

const PARTITION_COUNT = 20

/** A clock that advances so fast that each step takes longer than a time slice. */
class BusyClock extends ManualClock {
  #ticks = 0

  override monotonicMs(): number {
    this.#ticks += 10
    return super.monotonicMs() + this.#ticks
  }

  /** Delays every timer by at least one millisecond, so that `advance(1)` runs one turn of the event loop. */
  override after(delayMs: number, task: () => void): CancelTimer {
    return super.after(Math.max(1, delayMs), task)
  }
}

function broker() {
  const clock = new BusyClock()
  const image = new ClusterImage()
  const logs = LogDirectories.open({
    directories: [{ path: '/data', directoryId: null, problem: null }],
    runtime: { clock, disk: new MemoryDisk(), random: new SeededRandom(1) },
    logger: silentLogger,
  })
  const services = standaloneReplicas(clock)
  const replicas = new ReplicaManager({
    ...services,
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
  const create = (incarnation: string, leaderId = 1) => {
    const partitions = Array.from({ length: PARTITION_COUNT }, (_, index) =>
      partitionImage(index, { leaderId, inSyncReplicas: [leaderId] }),
    )
    const topic = { name: 'orders', topicId: topicIdOf('orders', incarnation), partitions }
    image.topics.put(topic)
    const changes = new ImageChanges()
    changes.topics.add(topic.topicId)
    replicas.apply(changes)
    return topic
  }
  const remove = (topic: ReturnType<typeof create>) => {
    image.topics.remove(topic)
    const changes = new ImageChanges()
    changes.removedTopics.set(topic.topicId, topic)
    replicas.apply(changes)
  }
  const { network } = services.runtime
  return { clock, image, network, replicas, create, remove, count: () => [...replicas.partitions()].length }
}

describe('a broker with many pending changes', () => {
  it('opens a few replicas at a time, and requested replicas first', async () => {
    const { clock, replicas, create, count } = broker()
    create('A')
    expect(count()).toBeLessThan(5)
    expect(replicas.get('orders', 17).partition).toBe(17)
    let isUpToDate = false
    const upToDate = replicas.whenUpToDate().then(() => (isUpToDate = true))
    await Promise.resolve()
    expect(isUpToDate).toBe(false)
    clock.advance(1_000)
    await upToDate
    expect(count()).toBe(PARTITION_COUNT)
  })

  it('does not serve a deleted topic, even if a new topic has the same name', () => {
    const { clock, replicas, create, remove, count } = broker()
    const first = create('A')
    clock.advance(1_000)
    remove(first)
    expect(count()).toBeGreaterThan(PARTITION_COUNT / 2)
    expect(() => replicas.get('orders', 17)).toThrow(
      expect.objectContaining({ errorName: 'UNKNOWN_TOPIC_OR_PARTITION' }),
    )
    const second = create('B')
    expect(replicas.get('orders', 18).topicId).toBe(second.topicId)
    clock.advance(1_000)
    expect([...replicas.partitions()].map(({ topicId }) => topicId)).toEqual(
      Array.from({ length: PARTITION_COUNT }, () => second.topicId),
    )
  })

  it('starts to fetch from leaders before all replicas are open', async () => {
    const { clock, image, network, replicas, create, count } = broker()
    let openedOnRequest: number | null = null
    await network.listen({ host: 'h', port: 9, onConnection: () => (openedOnRequest ??= count()) })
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
    create('A', 2)
    while (count() < PARTITION_COUNT) {
      clock.advance(1)
      await new Promise<void>((resolve) => setImmediate(resolve))
    }
    expect(openedOnRequest).toBeLessThan(PARTITION_COUNT)
    replicas.stop()
  })
})
