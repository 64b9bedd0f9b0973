/**
 * Members of a consumer group (KIP-848) and of a share group (KIP-932). Loupe's consumer speaks only the classic
 * protocol, so these members send the requests themselves.
 */
import { throwIfError } from '../../../client/failures.ts'
import type { KafkaClient } from '../../../client/index.ts'
import { consumerGroupHeartbeat } from '../../../protocol/generated/consumer-group-heartbeat.ts'
import { findCoordinator } from '../../../protocol/generated/find-coordinator.ts'
import { offsetCommit } from '../../../protocol/generated/offset-commit.ts'
import { shareAcknowledge } from '../../../protocol/generated/share-acknowledge.ts'
import { shareFetch } from '../../../protocol/generated/share-fetch.ts'
import { shareGroupHeartbeat } from '../../../protocol/generated/share-group-heartbeat.ts'
import { errorNameOf } from '../../../protocol/kafka-error.ts'
import { DELIVERY_COUNT_LIMIT, EVENTS, PARTITIONS, RECORD_LOCK_MS } from '../scenario.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import { type Application, attempt, type Session, type Workload } from './client-machine.ts'
import { Ownership } from './ownership.ts'

/** The id of the share group. It must be configured to start at the earliest offset. */
export const SHARE_GROUP = 'share'

const HEARTBEAT_INTERVAL_MS = 500
const ACCEPT = 1
const RELEASE = 2

/** Two members that follow their assignments and commit offsets, also after the group has removed them. */
export function consumerGroupWorkload(cluster: SimulatedCluster): Workload {
  const { ledger, world } = cluster
  const groupId = 'consumer'
  const ownership = new Ownership(ledger)
  const lastHeartbeats = new Map<string, { readonly atMs: number; readonly partitions: readonly number[] }>()
  const run: Application = async ({ client, owner, dice, name }) => {
    const topicId = cluster.image.topics.get(EVENTS)?.topicId ?? ''
    let broker: number | null = null
    let epoch = 0
    let partitions: readonly number[] = []
    const commit = async (coordinator: number, partition: number): Promise<void> => {
      const isFenced = ownership.isSuperseded({ name, epoch, partition })
      const topics = [
        {
          name: EVENTS,
          topicId,
          partitions: [{ partitionIndex: partition, committedOffset: 0, committedMetadata: '' }],
        },
      ]
      const request = { groupId, memberId: name, generationIdOrMemberEpoch: epoch, topics }
      const response = await attempt(client.send(offsetCommit, request, { broker: coordinator }))
      const isAccepted = response?.topics[0]?.partitions[0]?.errorCode === 0
      ledger.expect(!isFenced || !isAccepted, 'a fenced member cannot commit', { name, epoch, partition })
    }
    for (;;) {
      await owner.sleep(HEARTBEAT_INTERVAL_MS)
      broker ??= await attempt(locateGroup(client, groupId))
      if (broker === null) continue
      if (partitions.length > 0 && dice.chance(0.4)) await commit(broker, dice.pick(partitions))
      const request = {
        groupId,
        memberId: name,
        memberEpoch: epoch,
        rebalanceTimeoutMs: 4_000,
        subscribedTopicNames: [EVENTS],
        topicPartitions: partitions.length === 0 ? [] : [{ topicId, partitions }],
      }
      const response = await attempt(client.send(consumerGroupHeartbeat, request, { broker }))
      if (response === null || errorNameOf(response.errorCode).includes('COORDINATOR')) {
        broker = null
        continue
      }
      throwIfError(response.errorCode)
      ledger.expect(response.memberEpoch >= epoch, 'a member epoch never decreases', { name, epoch })
      epoch = response.memberEpoch
      partitions = response.assignment?.topicPartitions.flatMap((topic) => topic.partitions) ?? partitions
      for (const partition of partitions) ownership.assign({ name, epoch, partition })
      lastHeartbeats.set(owner.machine.host, { atMs: world.nowMs, partitions })
    }
  }
  const findBacklog = (): string | undefined => {
    const members = [...lastHeartbeats.values()].filter(
      ({ atMs }) => world.nowMs - atMs < 2 * HEARTBEAT_INTERVAL_MS,
    )
    const assignment = members
      .map(({ partitions }) => partitions.join('+'))
      .sort()
      .join()
    return assignment === PARTITIONS.join() ? undefined : `the assignment is ${assignment}`
  }
  return { readers: [run, run], findBacklog }
}

/** Two members that share partition 0, and accept or release what they acquire. */
export function shareGroupWorkload(cluster: SimulatedCluster): Workload {
  const { ledger, world } = cluster
  const acceptedAtMs = new Map<number, number>()
  const lastDeliveries = new Map<number, { readonly broker: number; readonly sentAtMs: number }>()
  /** A broker forgets its locks when its own view of the leader epoch changes. */
  const leaderEpochAt = (broker: number): number | undefined =>
    cluster.brokers.find(({ plan }) => plan.nodeId === broker)?.parts.image?.topics.get(EVENTS)?.partitions[0]
      ?.leaderEpoch
  const leaderId = (): number => cluster.image.topics.get(EVENTS)?.partitions[0]?.leaderId ?? -1
  const run: Application = async (session) => {
    const { client, owner, dice } = session
    const topicId = await joinShareGroup(session)
    const member = { groupId: SHARE_GROUP, memberId: owner.machine.host }
    const broker = leaderId()
    for (let epoch = 0; ; await owner.sleep(dice.spread(100, 1_000))) {
      const sentAtMs = world.nowMs
      const leaderEpoch = leaderEpochAt(broker)
      const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }]
      const limits = { maxWaitMs: 500, minBytes: 1, maxRecords: 40, batchSize: 40 }
      const fetched = await client.send(
        shareFetch,
        { ...member, ...limits, shareSessionEpoch: epoch++, topics, forgottenTopicsData: [] },
        { broker },
      )
      const result = fetched.responses[0]?.partitions[0]
      throwIfError(result?.errorCode ?? fetched.errorCode)
      const ranges = result?.acquiredRecords ?? []
      if (ranges.length === 0) continue
      ledger.expect(
        ranges.every(({ deliveryCount }) => deliveryCount <= DELIVERY_COUNT_LIMIT),
        'deliveries stay within the limit',
        { ranges },
      )
      const offsets = ranges.flatMap(({ firstOffset, lastOffset }) =>
        Array.from({ length: lastOffset - firstOffset + 1 }, (_, index) => firstOffset + index),
      )
      for (const offset of offsets) {
        // A deposed leader does not know what its successor has stored.
        const isRepeated = (acceptedAtMs.get(offset) ?? sentAtMs) < sentAtMs && broker === leaderId()
        ledger.expect(!isRepeated, 'an accepted record is not delivered again', { offset })
        lastDeliveries.set(offset, { broker, sentAtMs })
      }
      const receivedAtMs = world.nowMs
      await owner.sleep(dice.spread(10, 1_000))
      const isLocked = world.nowMs < sentAtMs + RECORD_LOCK_MS && leaderEpochAt(broker) === leaderEpoch
      const takenOffset = offsets.find((offset) => {
        const delivery = lastDeliveries.get(offset)
        return isLocked && delivery?.broker === broker && delivery.sentAtMs > receivedAtMs
      })
      const type = dice.chance(0.15) ? RELEASE : ACCEPT
      const acknowledgementBatches = ranges.map((range) => ({ ...range, acknowledgeTypes: [type] }))
      const request = {
        ...member,
        shareSessionEpoch: epoch++,
        topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }],
      }
      const response = await client.send(shareAcknowledge, request, { broker })
      // A session that has ended has released its records.
      throwIfError(response.errorCode)
      ledger.expect(takenOffset === undefined, 'only one member holds a record', { takenOffset })
      throwIfError(response.responses[0]?.partitions[0]?.errorCode ?? response.errorCode)
      if (type === ACCEPT) for (const offset of offsets) acceptedAtMs.set(offset, world.nowMs)
    }
  }
  const findBacklog = (): string | undefined =>
    ledger
      .logOf(EVENTS, 0)
      .requiredRecords()
      .find(({ offset }) => !lastDeliveries.has(offset))?.value
  return { readers: [run, run], findBacklog }
}

/** Sends heartbeats until the member has an assignment, and returns the id of its topic. */
async function joinShareGroup({ client, owner }: Session): Promise<string> {
  const broker = await locateGroup(client, SHARE_GROUP)
  for (let memberEpoch = 0; ; await owner.sleep(HEARTBEAT_INTERVAL_MS)) {
    const request = {
      groupId: SHARE_GROUP,
      memberId: owner.machine.host,
      memberEpoch,
      subscribedTopicNames: [EVENTS],
    }
    const response = await client.send(shareGroupHeartbeat, request, { broker })
    throwIfError(response.errorCode)
    memberEpoch = response.memberEpoch
    const topicId = response.assignment?.topicPartitions[0]?.topicId
    if (topicId !== undefined) return topicId
  }
}

async function locateGroup(client: KafkaClient, groupId: string): Promise<number> {
  await client.metadata({ topics: [EVENTS], fresh: true })
  const {
    coordinators: [coordinator],
  } = await client.send(findCoordinator, { keyType: 0, coordinatorKeys: [groupId] }, { broker: 'any' })
  throwIfError(coordinator?.errorCode ?? -1)
  return coordinator?.nodeId ?? -1
}
