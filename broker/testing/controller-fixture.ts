/** A controller with an in-memory disk and a manual clock. */

import { unreachable } from '../base/assert.ts'
import { ManualClock } from '../base/clock.ts'
import { silentLogger } from '../base/logger.ts'
import { SeededRandom } from '../base/random.ts'
import { SECOND_MS } from '../base/units.ts'
import { NEWEST_RELEASE } from '../model/kafka-releases.ts'
import { validateTopicConfigs } from '../server/config/alter.ts'
import { handleBrokerHeartbeat, registerBroker } from '../server/controller/broker-commands.ts'
import { Controller } from '../server/controller/controller.ts'
import type { SnapshotLimits } from '../server/controller/metadata-snapshot-writer.ts'
import { QuorumDriver } from '../server/controller/quorum-driver.ts'
import type { QuorumPeers } from '../server/controller/quorum-peers.ts'
import { createTopics, type TopicCreationSettings } from '../server/controller/topic-commands.ts'
import { LogManager } from '../server/log/directories/log-manager.ts'
import { DEFAULT_LOG_CONFIG } from '../server/log/log-types.ts'
import { METADATA_TOPIC, METADATA_TOPIC_ID } from '../server/metadata/metadata-batches.ts'
import { MemoryDisk } from './memory-disk.ts'

const CLUSTER_ID = 'test-cluster'
const CONTROLLER_ID = 101

/** Segments are small, so that deleting old metadata records frees disk space. */
const SEGMENT_BYTES = 4_096

/** Peer stubs that fail if they are called, because a quorum with one voter sends no requests. */
const NO_PEERS: QuorumPeers = {
  vote: () => unreachable('there are no other voters'),
  beginQuorumEpoch: () => unreachable('there are no other voters'),
  endQuorumEpoch: () => unreachable('there are no other voters'),
  fetch: () => unreachable('there are no other voters'),
  fetchSnapshot: () => unreachable('there are no other voters'),
}

/** Session timeout of the fixture's brokers. */
export const SESSION_TIMEOUT_MS = 9 * SECOND_MS

/** A controller with its clock, its disk, and the settings for creating topics. */
export interface ControllerFixture {
  readonly controller: Controller
  readonly clock: ManualClock
  readonly disk: MemoryDisk
  readonly topicCreationSettings: TopicCreationSettings
}

/** Opens a controller. Pass the disk of an earlier controller to simulate a restart. */
export async function openController(
  options: { disk?: MemoryDisk; clock?: ManualClock; snapshots?: SnapshotLimits } = {},
): Promise<ControllerFixture> {
  const clock = options.clock ?? new ManualClock()
  const disk = options.disk ?? new MemoryDisk()
  const random = new SeededRandom(7)
  const runtime = { clock, disk, random }
  const logs = LogManager.open({ directory: '/data', runtime, logger: silentLogger })
  const log = logs.open({
    topic: METADATA_TOPIC,
    partition: 0,
    topicId: METADATA_TOPIC_ID,
    config: { ...DEFAULT_LOG_CONFIG, retentionMs: -1, segmentBytes: SEGMENT_BYTES },
  })
  const controller = new Controller(runtime, {
    settings: {
      nodeId: CONTROLLER_ID,
      clusterId: CLUSTER_ID,
      brokerSessionTimeoutMs: SESSION_TIMEOUT_MS,
      leaderBalanceIntervalMs: null,
      release: NEWEST_RELEASE,
      staticConfigs: new Map(),
      initialCredentials: [],
      bootstrapCredentials: [],
    },
    quorum: new QuorumDriver({
      nodeId: CONTROLLER_ID,
      voters: [CONTROLLER_ID],
      log,
      runtime,
      peers: NO_PEERS,
      snapshotLimits: options.snapshots ?? {
        maxBytesBetweenSnapshots: Number.POSITIVE_INFINITY,
        maxIntervalMs: 0,
      },
      timeouts: { electionTimeoutMs: 1_000, fetchTimeoutMs: 2_000 },
      logger: silentLogger,
      onFatal: (error) => {
        throw error
      },
    }),
    logger: silentLogger,
  })
  controller.start()
  let topicCount = 0
  const topicCreationSettings: TopicCreationSettings = {
    defaultPartitionCount: 1,
    defaultReplicationFactor: 1,
    random,
    newTopicId: () => `topic${String((topicCount += 1)).padStart(16, '0')}A`,
    checkConfigs: validateTopicConfigs,
    staticConfigs: new Map(),
  }
  return { controller, clock, disk, topicCreationSettings }
}

/** Registers a broker and sends its first heartbeat. Returns the broker epoch. */
export async function registerAndUnfenceBroker(
  controller: Controller,
  brokerId: number,
  incarnation = 'a',
  logDirs: readonly string[] = [],
): Promise<number> {
  const incarnationId = `${`i${brokerId}${incarnation}`.padEnd(21, '0')}A`
  const { brokerEpoch } = await controller.submit((image) =>
    registerBroker(
      image,
      {
        brokerId,
        clusterId: CLUSTER_ID,
        incarnationId,
        listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port: 9_000 + brokerId, securityProtocol: 0 }],
        features: [],
        rack: null,
        isMigratingZkBroker: false,
        logDirs: [...logDirs],
        previousBrokerEpoch: -1,
      },
      {
        clusterId: CLUSTER_ID,
        isPreviousIncarnationAlive: controller.sessions.isAlive(brokerId),
        policy: controller.currentElectionPolicy(),
      },
    ),
  )
  await sendHeartbeat(controller, brokerId, { brokerEpoch })
  return brokerEpoch
}

/** Sends a broker heartbeat. By default, the broker reports that it has replayed the whole metadata log. */
export function sendHeartbeat(
  controller: Controller,
  brokerId: number,
  options: {
    readonly brokerEpoch: number
    readonly wantShutDown?: boolean
    readonly metadataOffset?: number
    readonly offlineLogDirs?: readonly string[]
  },
) {
  return controller.submit((image) =>
    handleBrokerHeartbeat(
      image,
      {
        brokerId,
        brokerEpoch: options.brokerEpoch,
        currentMetadataOffset: options.metadataOffset ?? image.lastOffset,
        wantFence: false,
        wantShutDown: options.wantShutDown ?? false,
        offlineLogDirs: [...(options.offlineLogDirs ?? [])],
        cordonedLogDirs: [],
      },
      controller.currentElectionPolicy(),
    ),
  )
}

/** Creates a topic with automatic replica assignment. */
export function createTopic(
  { controller, topicCreationSettings }: ControllerFixture,
  topic: {
    readonly name: string
    readonly partitions?: number
    readonly replicas?: number
    readonly configs?: Record<string, string>
  },
) {
  return controller.submit((image) =>
    createTopics(
      image,
      {
        topics: [
          {
            name: topic.name,
            numPartitions: topic.partitions ?? -1,
            replicationFactor: topic.replicas ?? -1,
            assignments: [],
            configs: Object.entries(topic.configs ?? {}).map(([name, value]) => ({ name, value })),
          },
        ],
        timeoutMs: 1_000,
        validateOnly: false,
      },
      topicCreationSettings,
    ),
  )
}
