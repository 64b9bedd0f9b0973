/**
 * The planner: a pure function from the placement and the sizes of replicas to moves. Its goals, in order, are racks,
 * drained brokers, disk capacity, replica count, bytes and leaders. The first three are hard: a request that would break
 * one gets a problem instead of moves. Only the task `balance` copies replicas for the other goals.
 */

import { countOf } from '#broker/base'
import { findNearestName, formatNames } from '#broker/data'
import { advice, approximate, type Caveat } from '#contract/caveat'
import {
  type BalancePlan,
  type BalanceRequest,
  type BrokerLoad,
  MAX_MOVES,
  type Move,
} from '#contract/kafka/balancer'
import { addedBy } from '#logic/changes/reassignment'
import { assignReplicas, placeReplicas, repair } from './hard-goals.ts'
import { type ClusterFacts, type Partition, Placement } from './placement.ts'
import { bandOfBytes, bandOfCounts, evenLeaders, evenReplicas } from './soft-goals.ts'

const MAX_NAMED_PARTITIONS = 5

export function planMoves(facts: ClusterFacts, request: BalanceRequest): BalancePlan {
  const { task } = request
  const placement = new Placement(facts, request)
  const before = measure(placement)
  const refusals: { name: string; reason: string }[] = []
  const refuse = (name: string, reason: string) => void refusals.push({ name, reason })
  const tolerance = request.tolerancePercent / 100
  const problems = findUnknownNames(facts, request)
  for (const id of request.ontoBrokerIds)
    if (task.type === 'drain' && task.brokerIds.includes(id))
      problems.push(`Broker ${id} is being drained, so it cannot also receive the replicas.`)
  if (task.type === 'assign') assignReplicas(placement, task.assignments, refuse)
  else if (task.type === 'balance') {
    repair(placement, request, new Map([...before].map(([id, { sizeBytes }]) => [id, sizeBytes])))
    evenReplicas(placement, tolerance)
  } else placeReplicas(placement, task.type === 'replicationFactor' ? task.count : null, refuse)
  if (task.type === 'balance' || task.type === 'drain') {
    const others = placement.partitions.filter(
      ({ reason, isMovable }) => task.type === 'balance' && reason === null && isMovable,
    )
    evenLeaders(
      placement,
      [...placement.partitions.filter(({ reason }) => reason !== null), ...others],
      tolerance,
    )
  }
  const moves = orderMoves(placement.partitions.flatMap(toMove))
  for (const [reason, items] of Map.groupBy(refusals, (refusal) => refusal.reason))
    problems.push(`${describePartitions(items.map(({ name }) => name))} ${reason}.`)
  if (moves.length > MAX_MOVES)
    problems.push(
      `A plan can change at most ${MAX_MOVES} partitions, but this plan needs ${moves.length}. Choose fewer topics.`,
    )
  const after = measure(placement)
  const none = { sizeBytes: 0, replicaCount: 0, leaderCount: 0 }
  const unmeasuredPartitions = facts.partitions.filter(({ isSizePartial }) => isSizePartial)
  const unmeasuredBrokerIds = new Set(unmeasuredPartitions.flatMap(({ replicas }) => replicas))
  const brokers = placement.brokers.map(({ id, rack, isUp }) => ({
    id,
    rack,
    isUp,
    ...(unmeasuredBrokerIds.has(id) && { isSizePartial: true as const }),
    before: before.get(id) ?? none,
    after: after.get(id) ?? none,
  }))
  return {
    moves: problems.length > 0 ? [] : moves,
    brokers,
    goals: describeGoals(placement, brokers, request),
    problems,
    caveats: [
      ...describePartialSizes(unmeasuredPartitions.length, brokers),
      ...listNotes(placement, request).map((note) => advice(note)),
    ],
  }
}

/** The plan is approximate and not incomplete, because a partition without a leader never moves. */
function describePartialSizes(partitionCount: number, loads: readonly BrokerLoad[]): Caveat[] {
  if (partitionCount === 0) return []
  const brokerIds = loads.filter(({ isSizePartial }) => isSizePartial).map(({ id }) => id)
  const names = `${brokerIds.length === 1 ? 'broker' : 'brokers'} ${formatNames(brokerIds.map(String))}`
  const message = `The size of ${countOf(partitionCount, 'partition')} without a leader is unknown, so ${names} may hold more data than the plan shows.`
  const downIds = loads.filter(({ isSizePartial, isUp }) => isSizePartial && !isUp).map(({ id }) => id)
  return [approximate('unreadable', message, { subject: 'sizes', brokerIds: downIds })]
}

function measure({ brokers, partitions }: Placement): Map<number, BrokerLoad['before']> {
  const led = Map.groupBy(partitions, ({ replicas }) => replicas[0])
  return new Map(
    brokers.map((broker) => [
      broker.id,
      {
        sizeBytes: broker.sizeBytes,
        replicaCount: broker.replicaCount,
        leaderCount: led.get(broker)?.length ?? 0,
      },
    ]),
  )
}

function toMove({ facts, replicas, reason }: Partition): Move[] {
  const { topic, topicId, partition, sizeBytes } = facts
  const to = replicas.map(({ id }) => id)
  return reason === null || to.join() === facts.replicas.join()
    ? []
    : [{ topic, topicId, partition, sizeBytes, from: [...facts.replicas], to, reason }]
}

/** Takes turns among the receiving brokers, largest first, so that a wave uses the throttle of all. Leader changes come last. */
function orderMoves(movesBySize: readonly Move[]): Move[] {
  const queues = Map.groupBy(movesBySize.toReversed(), (move) => addedBy(move)[0])
  const turns = [...queues].flatMap(([id, moves]) =>
    moves.map((move, index) => ({ move, turn: id === undefined ? MAX_MOVES + index : index })),
  )
  return turns.sort((first, second) => first.turn - second.turn).map(({ move }) => move)
}

function findUnknownNames(
  { brokers, partitions }: ClusterFacts,
  { task, topics, ontoBrokerIds }: BalanceRequest,
): string[] {
  const known = new Set(partitions.map(({ topic }) => topic))
  const describeTopic = (name: string) => {
    const nearest = findNearestName(name, [...known])
    return `There is no topic ${name}.${nearest === null ? '' : ` Did you mean ${nearest}?`}`
  }
  return [
    ...(task.type === 'replicationFactor' && topics.length === 0
      ? ['Choose the topics whose replication factor should change.']
      : []),
    ...topics
      .filter((name) => !known.has(name))
      .slice(0, MAX_NAMED_PARTITIONS)
      .map(describeTopic),
    ...[...ontoBrokerIds, ...(task.type === 'drain' ? task.brokerIds : [])]
      .filter((id) => brokers.every((broker) => broker.id !== id))
      .map((id) => `There is no broker ${id}.`),
  ]
}

function describePartitions(names: readonly string[]): string {
  if (names.length === 1) return `The partition ${names[0]}`
  return `Each of ${names.length} partitions (${formatNames(names.toSorted(), { maxCount: MAX_NAMED_PARTITIONS })})`
}

function describeGoals(
  placement: Placement,
  loads: readonly BrokerLoad[],
  request: BalanceRequest,
): BalancePlan['goals'] {
  const { brokers, partitions, rackCount } = placement
  const spreadCount = partitions.filter(
    ({ replicas }) => placement.spreadOf(replicas) >= Math.min(rackCount, replicas.length),
  ).length
  const drained = brokers.filter(({ isDrained }) => isDrained)
  const leftCount = drained.reduce((total, { replicaCount }) => total + replicaCount, 0)
  const fullest = Math.max(
    ...brokers.map(({ disk, incomingBytes }) =>
      disk === null ? -1 : (100 * (disk.usedBytes + incomingBytes)) / disk.totalBytes,
    ),
  )
  const even = (name: string, field: keyof BrokerLoad['after']) => {
    const activeLoads = loads.filter((_, index) => brokers[index]?.isActive)
    if (field === 'sizeBytes' && activeLoads.some(({ isSizePartial }) => isSizePartial))
      return { name, isMet: false, text: 'Size unknown' }
    const values = activeLoads.map(({ after }) => after[field])
    const { average, low, high } = (field === 'sizeBytes' ? bandOfBytes : bandOfCounts)(
      values,
      request.tolerancePercent / 100,
    )
    const [least, most] = [Math.min(average, ...values), Math.max(average, ...values)]
    const percent = Math.ceil((100 * Math.max(average - least, most - average)) / Math.max(1, average))
    const isMet = least >= low && most <= high
    const bytesText = isMet && percent > request.tolerancePercent ? 'Within 1 MiB' : `Within ${percent} %`
    return {
      name,
      isMet,
      text: field === 'sizeBytes' ? bytesText : least === most ? `${most} each` : `${least} to ${most}`,
    }
  }
  return [
    {
      name: 'Replicas in different racks',
      isMet: spreadCount === partitions.length,
      text: rackCount === 0 ? 'No racks' : `${spreadCount} of ${partitions.length}`,
    },
    {
      name: 'Drained brokers are empty',
      isMet: leftCount === 0,
      text: drained.length === 0 ? 'None drained' : `${leftCount} left`,
    },
    {
      name: `Disks stay under ${request.diskLimitPercent} %`,
      isMet: fullest <= request.diskLimitPercent,
      text: fullest < 0 ? 'Size unknown' : `${Math.ceil(fullest)} % at most`,
    },
    even('Even replica count', 'replicaCount'),
    even('Even bytes', 'sizeBytes'),
    even('Even leaders', 'leaderCount'),
  ]
}

function listNotes(
  { brokers, partitions, rackCount }: Placement,
  { task, ignoresRacks }: BalanceRequest,
): string[] {
  const heldCount = partitions.filter(({ isSelected, isMovable }) => isSelected && !isMovable).length
  const downIds = brokers.filter(({ isUp, isDrained }) => !isUp && !isDrained).map(({ id }) => id)
  return [
    ...downIds.map((id) => `Broker ${id} is down, so it receives no replicas.`),
    ...(task.type === 'balance' && heldCount > 0
      ? [
          `Partitions that are kept in place, are being reassigned or have a broker that is down do not move: ${heldCount}.`,
        ]
      : []),
    ...(rackCount === 0 && !ignoresRacks && brokers.some(({ rack }) => rack !== null)
      ? ['Some brokers have no rack, so racks are ignored.']
      : []),
  ]
}
