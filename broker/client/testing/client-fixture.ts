/**
 * Test fixture: a client that is connected to fake brokers. Its manual clock advances whenever no other work is
 * pending.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { ManualClock } from '../../base/clock.ts'
import { SeededRandom } from '../../base/random.ts'
import { findCoordinator } from '../../protocol/generated/find-coordinator.ts'
import { metadata } from '../../protocol/generated/metadata.ts'
import { errorCode } from '../../protocol/kafka-error.ts'
import { type ApiVersionRanges, type FakeBroker, FakeNetwork } from '../../testing/fake-broker.ts'
import type { KafkaClientOptions } from '../client-types.ts'
import { KafkaClient } from '../kafka-client.ts'

/** The API versions that Kafka 2.1 supports. */
export const KAFKA_2_1: ApiVersionRanges = {
  Produce: [0, 7],
  Fetch: [0, 10],
  ListOffsets: [0, 4],
  Metadata: [0, 7],
  OffsetCommit: [0, 6],
  OffsetFetch: [0, 5],
  FindCoordinator: [0, 2],
  JoinGroup: [0, 3],
  Heartbeat: [0, 2],
  LeaveGroup: [0, 2],
  SyncGroup: [0, 2],
  DescribeGroups: [0, 2],
  ListGroups: [0, 2],
  ApiVersions: [0, 2],
  CreateTopics: [0, 3],
  DeleteTopics: [0, 3],
  DeleteRecords: [0, 1],
  InitProducerId: [0, 1],
  DescribeConfigs: [0, 2],
  AlterConfigs: [0, 1],
  DescribeLogDirs: [0, 1],
  CreatePartitions: [0, 1],
  DeleteGroups: [0, 1],
}

/** The leader id of each partition, by topic name. -1 means that the partition has no leader. */
export type LeaderIdsByTopic = Record<string, number[]>

/** A client together with its manual clock and fake network. */
export interface ClientFixture {
  readonly client: KafkaClient
  readonly clock: ManualClock
  readonly network: FakeNetwork
  /** Waits for `promise`. Whenever no other work is pending, advances the clock to the next timer. */
  readonly runWithClock: <T>(promise: Promise<T>) => Promise<T>
}

/** Creates a client that uses `brokers` as its bootstrap servers. */
export function createTestClient(
  brokers: readonly FakeBroker[],
  options: Partial<KafkaClientOptions> = {},
  clock = new ManualClock(),
): ClientFixture {
  const network = new FakeNetwork(brokers)
  const client = new KafkaClient({
    bootstrapServers: brokers.map(({ host, port }) => `${host}:${port}`),
    clientId: 'test',
    runtime: { clock, network, random: new SeededRandom(1) },
    ...options,
  })
  return { client, clock, network, runWithClock: (promise) => runWithClock(clock, promise) }
}

/** Waits a few turns of the event loop, so that pending work can run. Does not advance the clock. */
export async function runPendingWork(): Promise<void> {
  for (let index = 0; index < 5; index += 1) await nextTurn()
}

/** Maximum number of times that one `runWithClock` call advances the clock. */
const MAX_CLOCK_ADVANCES = 2_000

async function runWithClock<T>(clock: ManualClock, promise: Promise<T>): Promise<T> {
  let isSettled = false
  const trackedPromise = promise.finally(() => {
    isSettled = true
  })
  trackedPromise.catch(() => {})
  for (let advanceCount = 0; advanceCount < MAX_CLOCK_ADVANCES; advanceCount += 1) {
    await runPendingWork()
    if (isSettled) break
    const dueMs = clock.nextDueMs
    if (dueMs !== null) clock.advance(dueMs - clock.monotonicMs())
  }
  return trackedPromise
}

/**
 * Makes `brokers` respond to Metadata and FindCoordinator requests. The first broker is the coordinator of all
 * groups.
 */
export function serveMetadata(brokers: readonly FakeBroker[], leaders: LeaderIdsByTopic): void {
  const brokerNodes = brokers.map(({ brokerId, host, port }) => ({ nodeId: brokerId, host, port }))
  for (const broker of brokers) {
    broker.on(metadata, (request, version) => {
      const names = request.topics?.map(({ name }) => name ?? '') ?? Object.keys(leaders)
      return {
        brokers: brokerNodes,
        controllerId: brokers[0]?.brokerId ?? -1,
        clusterId: 'fake',
        topics: names.map((name) => ({
          errorCode: name in leaders ? 0 : errorCode('UNKNOWN_TOPIC_OR_PARTITION'),
          name,
          ...(version >= 10 && name in leaders ? { topicId: topicIdFromName(name) } : {}),
          partitions: (leaders[name] ?? []).map((leaderId, partitionIndex) => ({
            errorCode: leaderId < 0 ? errorCode('LEADER_NOT_AVAILABLE') : 0,
            partitionIndex,
            leaderId,
            replicaNodes: [leaderId],
            isrNodes: [leaderId],
          })),
        })),
      }
    })
    broker.on(findCoordinator, (request, version) => {
      const [firstBroker] = brokerNodes
      const coordinator = {
        nodeId: firstBroker?.nodeId ?? -1,
        host: firstBroker?.host ?? '',
        port: firstBroker?.port ?? -1,
        errorCode: 0,
      }
      return version >= 4
        ? { coordinators: request.coordinatorKeys.map((key) => ({ key, ...coordinator })) }
        : coordinator
    })
  }
}

/** Returns a topic id that is derived from the topic name. */
export function topicIdFromName(name: string): string {
  return Buffer.from(name.padEnd(16, '.').slice(0, 16)).toString('base64url')
}
