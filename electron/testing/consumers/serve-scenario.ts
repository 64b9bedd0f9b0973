/** Answers Loupe's requests from a scenario, over Kafka's protocol. */
import { topicIdFromName } from '#broker/client/testing/client-fixture'
import { encodeConsumerAssignment, encodeConsumerSubscription } from '#broker/protocol/consumer-protocol'
import { encodeMarkerBatch } from '#broker/protocol/control-record'
import { consumerGroupDescribe } from '#broker/protocol/generated/consumer-group-describe'
import { describeGroups } from '#broker/protocol/generated/describe-groups'
import { fetch } from '#broker/protocol/generated/fetch'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { listGroups } from '#broker/protocol/generated/list-groups'
import { listOffsets } from '#broker/protocol/generated/list-offsets'
import { metadata } from '#broker/protocol/generated/metadata'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { errorCode } from '#broker/protocol/kafka-error'
import { writeBaseOffset } from '#broker/protocol/record-batch'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol/special-timestamps'
import { OFFSETS_TOPIC } from '#broker/server/group/offsets-topic'
import { FakeBroker } from '#broker/testing/fake-broker'
import type { OffsetsLog } from './offsets-log.ts'
import type { Scenario } from './scenario.ts'
import type { SimulatedConsumer } from './simulated-consumer.ts'
import type { SimulatedGroup } from './simulated-group.ts'
import type { SimulatedLog } from './simulated-log.ts'

const NODE = { nodeId: 1, host: 'broker-1', port: 9092 }
const READ_COMMITTED = 1
const MAY_READ = 1 << 3
const OFFSETS_PARTITION = { topic: OFFSETS_TOPIC, partition: 0, hasLeader: true }

/** `startMs` is the time of the scenario's second 0. */
export function serveScenario(scenario: Scenario, startMs: number, offsetsLog: OffsetsLog): FakeBroker {
  const broker = new FakeBroker({ brokerId: NODE.nodeId })
  serveLogs(broker, scenario, { startMs, offsetsLog })
  serveGroups(broker, scenario)
  return broker
}

function serveLogs(
  broker: FakeBroker,
  scenario: Scenario,
  { startMs, offsetsLog }: { readonly startMs: number; readonly offsetsLog: OffsetsLog },
): void {
  const findLog = (topic: string, partition: number) =>
    scenario.logs.find((log) => log.topic === topic && log.partition === partition && log.hasLeader)
  broker.on(metadata, (request) => {
    const logsByTopic = Map.groupBy(
      [...scenario.logs, ...(scenario.hasReadablePast ? [OFFSETS_PARTITION] : [])],
      ({ topic }) => topic,
    )
    return {
      brokers: [NODE],
      controllerId: NODE.nodeId,
      clusterId: 'simulated',
      topics: (request.topics?.map(({ name }) => name ?? '') ?? [...logsByTopic.keys()]).map((name) => ({
        errorCode: 0,
        name,
        topicId: topicIdFromName(name),
        ...(name === OFFSETS_TOPIC && { topicAuthorizedOperations: MAY_READ }),
        partitions: (logsByTopic.get(name) ?? []).map(({ partition, hasLeader }) => ({
          errorCode: hasLeader ? 0 : errorCode('LEADER_NOT_AVAILABLE'),
          partitionIndex: partition,
          leaderId: hasLeader ? NODE.nodeId : -1,
          replicaNodes: [NODE.nodeId],
          isrNodes: [NODE.nodeId],
        })),
      })),
    }
  })
  broker.on(listOffsets, ({ topics, isolationLevel }) => ({
    topics: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, timestamp }) => {
        if (name === OFFSETS_TOPIC)
          return { partitionIndex, errorCode: 0, offset: offsetsLog.findOffset(Number(timestamp)) }
        const log = findLog(name, partitionIndex)
        const latest = isolationLevel === READ_COMMITTED ? log?.stableOffset : log?.endOffset
        const byTime = () =>
          log?.entries.findIndex(
            ({ second }, offset) =>
              offset >= log.startOffset && startMs + (second + log.leadSeconds) * 1_000 >= timestamp,
          )
        const second = timestamp < 0 ? undefined : log?.entries[byTime() ?? -1]?.second
        return {
          partitionIndex,
          timestamp: second === undefined ? -1 : startMs + (second + (log?.leadSeconds ?? 0)) * 1_000,
          errorCode: log === undefined ? errorCode('NOT_LEADER_OR_FOLLOWER') : 0,
          offset:
            (timestamp === EARLIEST_TIMESTAMP
              ? log?.startOffset
              : timestamp === LATEST_TIMESTAMP
                ? latest
                : byTime()) ?? -1,
        }
      }),
    })),
  }))
  broker.on(fetch, ({ topics, isolationLevel }) => ({
    responses: topics.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map(({ partition, fetchOffset, partitionMaxBytes }) => {
        if (topicId === topicIdFromName(OFFSETS_TOPIC))
          return {
            partitionIndex: partition,
            errorCode: 0,
            highWatermark: offsetsLog.endOffset,
            records: offsetsLog.read(fetchOffset, partitionMaxBytes),
          }
        const log = findLog(
          scenario.logs.find(({ topic }) => topicIdFromName(topic) === topicId)?.topic ?? '',
          partition,
        )
        if (log === undefined || fetchOffset < log.startOffset || fetchOffset > log.endOffset)
          return {
            partitionIndex: partition,
            errorCode: errorCode('OFFSET_OUT_OF_RANGE'),
            highWatermark: -1,
            records: null,
          }
        const isCommitted = isolationLevel === READ_COMMITTED
        const toOffset = Math.min(
          log.findRecord(fetchOffset) + 1,
          isCommitted ? log.stableOffset : log.endOffset,
        )
        const offsets = Array.from({ length: toOffset - fetchOffset }, (_, index) => fetchOffset + index)
        const producerIds = new Set(offsets.map((offset) => log.entries[offset]?.producerId))
        return {
          partitionIndex: partition,
          errorCode: 0,
          highWatermark: log.endOffset,
          lastStableOffset: log.stableOffset,
          logStartOffset: log.startOffset,
          abortedTransactions: [...log.aborted]
            .filter((producerId) => isCommitted && producerIds.has(producerId))
            .map((producerId) => ({ producerId, firstOffset: producerId })),
          records: Buffer.concat(offsets.map((offset) => encodeEntry(log, offset, startMs))),
        }
      }),
    })),
  }))
}

function encodeEntry(
  { entries, aborted, leadSeconds }: SimulatedLog,
  offset: number,
  startMs: number,
): Buffer {
  const { second = 0, producerId, isMarker } = entries[offset] ?? {}
  const timestampMs = startMs + (second + leadSeconds) * 1_000
  const producer = producerId === undefined ? null : { producerId, producerEpoch: 0 }
  const batch =
    producer !== null && isMarker
      ? encodeMarkerBatch({
          ...producer,
          timestampMs,
          isCommit: !aborted.has(producer.producerId),
          coordinatorEpoch: 0,
        })
      : encodeBatch({
          ...producer,
          isTransactional: producer !== null,
          records: [{ timestampMs, key: null, value: null }],
        })
  writeBaseOffset(batch, 0, offset)
  return batch
}

function serveGroups(broker: FakeBroker, scenario: Scenario): void {
  const select = (groupIds: readonly string[]) =>
    scenario.groups.filter(({ groupId }) => groupIds.includes(groupId))
  const loadingCode = () =>
    scenario.has('coordinatorLoading') ? errorCode('COORDINATOR_LOAD_IN_PROGRESS') : 0
  const protocolTypeOf = ({ settings }: SimulatedGroup) => (settings.protocol === 'none' ? '' : 'consumer')
  broker.on(findCoordinator, ({ coordinatorKeys }) => ({
    coordinators: coordinatorKeys.map((key) => ({ key, ...NODE, errorCode: 0 })),
  }))
  broker.on(listGroups, () => ({
    errorCode: loadingCode(),
    groups: scenario.groups
      .filter(({ isKnown }) => isKnown)
      .map((group) => ({
        groupId: group.groupId,
        protocolType: protocolTypeOf(group),
        groupState: stateOf(group),
        groupType: group.settings.protocol === 'consumer' ? 'Consumer' : 'Classic',
      })),
  }))
  broker.on(describeGroups, ({ groups }) => ({
    groups: select(groups).map((group) => {
      // Kafka shows subscriptions and assignments only while a classic group is stable.
      const ifStable = (bytes: Buffer) => (stateOf(group) === 'Stable' ? bytes : Buffer.alloc(0))
      return {
        errorCode:
          loadingCode() || (group.settings.protocol === 'consumer' ? errorCode('GROUP_ID_NOT_FOUND') : 0),
        groupId: group.groupId,
        groupState: stateOf(group),
        protocolType: protocolTypeOf(group),
        protocolData: '',
        members: group.members.map((member) => ({
          ...identify(member),
          memberMetadata: ifStable(encodeConsumerSubscription({ topics: member.topics, userData: null })),
          memberAssignment: ifStable(encodeConsumerAssignment({ assignedPartitions: listAssigned(member) })),
        })),
      }
    }),
  }))
  broker.on(consumerGroupDescribe, ({ groupIds }) => ({
    groups: select(groupIds).map((group) => ({
      errorCode: 0,
      groupId: group.groupId,
      groupState: stateOf(group),
      groupEpoch: 1,
      assignmentEpoch: 1,
      assignorName: 'uniform',
      members: group.members.map((member) => {
        const topicPartitions = listAssigned(member).map(({ topic, partitions }) => ({
          topicId: topicIdFromName(topic),
          topicName: topic,
          partitions,
        }))
        return {
          ...identify(member),
          memberEpoch: 1,
          subscribedTopicNames: member.topics,
          assignment: { topicPartitions },
          targetAssignment: { topicPartitions },
        }
      }),
    })),
  }))
  broker.on(offsetFetch, ({ groups }) => ({
    groups: select(groups.map(({ groupId }) => groupId)).map(({ groupId, commits }) => ({
      groupId,
      errorCode: loadingCode(),
      topics: [...Map.groupBy([...commits], ([{ topic }]) => topic)].map(([name, rows]) => ({
        name,
        topicId: topicIdFromName(name),
        partitions: rows.map(([{ partition }, committedOffset]) => ({
          partitionIndex: partition,
          committedOffset,
          metadata: '',
          errorCode: 0,
        })),
      })),
    })),
  }))
}

function stateOf({ members, rebalanceUntilSecond, settings }: SimulatedGroup): string {
  if (members.length === 0) return 'Empty'
  if (rebalanceUntilSecond === null) return 'Stable'
  return settings.protocol === 'consumer' ? 'Reconciling' : 'PreparingRebalance'
}

function identify({ id }: SimulatedConsumer) {
  return { memberId: id, clientId: 'service', clientHost: '/10.0.0.1' }
}

function listAssigned({ positions }: SimulatedConsumer) {
  return [...Map.groupBy([...positions.keys()], ({ topic }) => topic)].map(([topic, logs]) => ({
    topic,
    partitions: logs.map(({ partition }) => partition),
  }))
}
