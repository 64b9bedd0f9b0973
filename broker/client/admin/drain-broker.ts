/**
 * Moves all replicas of a broker to other brokers. A replica is removed only after the new replica is in sync. Draining
 * can be cancelled at any time, but completed reassignments are not reverted.
 */
import { type Clock, delay, partitionName, SECOND_MS } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { Admin, ClusterPlacement, Reassignment } from './admin.ts'

/** Interval between two progress checks. */
const CHECK_INTERVAL_MS = 250

/** Timeout for one progress check. */
const CHECK_TIMEOUT_MS = 5 * SECOND_MS

/** Maximum number of reassignments in one request. */
const MOVES_PER_REQUEST = 500

/** Maximum number of consecutive progress checks that may fail. A check can fail during a controller election. */
const MAX_FAILED_CHECKS = 120

/** The total number of replicas to move off the broker, and how many of them have moved. */
export interface DrainProgress {
  readonly replicaCount: number
  readonly movedCount: number
}

/** Options of `drainBroker`. */
export interface DrainOptions {
  readonly nodeId: number
  readonly clock: Clock
  readonly signal: AbortSignal
  readonly onProgress: (progress: DrainProgress) => void
}

/**
 * Resolves when the broker has no replicas. If `signal` is aborted, cancels the ongoing reassignments and rejects with
 * the abort reason. Rejects with INVALID_REPLICATION_FACTOR if a replica cannot be moved to any other broker.
 */
export async function drainBroker(
  admin: Admin,
  { nodeId, clock, signal, onProgress }: DrainOptions,
): Promise<void> {
  const reassigningPartitions = new Set<string>()
  let movedCount = 0
  let previousRemainingCount = 0
  let failedCheckCount = 0
  try {
    for (;;) {
      signal.throwIfAborted()
      const placement = await admin
        .describePlacement({ broker: 'any', timeoutMs: CHECK_TIMEOUT_MS, signal })
        .catch((error: unknown) => {
          failedCheckCount += 1
          if (!(error instanceof KafkaError) || failedCheckCount > MAX_FAILED_CHECKS) throw error
          return null
        })
      if (placement !== null) {
        failedCheckCount = 0
        const remainingCount = countReplicas(placement, nodeId)
        movedCount += Math.max(0, previousRemainingCount - remainingCount)
        previousRemainingCount = remainingCount
        onProgress({ replicaCount: movedCount + remainingCount, movedCount })
        if (remainingCount === 0) return
        // Plan the moves again after every progress check, to include new topics.
        const moves = planMoves(placement, nodeId, reassigningPartitions)
        await startReassignments(admin, moves, signal)
        for (const move of moves) reassigningPartitions.add(partitionName(move))
      }
      await delay(clock, CHECK_INTERVAL_MS, signal)
    }
  } catch (error) {
    if (signal.aborted) await cancelMoves(admin, nodeId)
    throw error
  }
}

/**
 * Resolves if the broker can be drained now. Rejects with INVALID_REPLICATION_FACTOR if a replica cannot be moved to
 * any other broker. Rejects with NOT_ENOUGH_REPLICAS if the broker is down and has the only in-sync replica of a
 * partition.
 */
export async function checkDrain(
  admin: Admin,
  broker: { readonly nodeId: number; readonly isRunning: boolean },
): Promise<void> {
  const { nodeId, isRunning } = broker
  const placement = await admin.describePlacement({ broker: 'any', timeoutMs: CHECK_TIMEOUT_MS })
  planMoves(placement, nodeId)
  if (isRunning) return
  for (const { name, partitions } of placement.topics.values()) {
    const hasOnlyInSyncReplica = partitions.some(
      ({ replicas, inSyncReplicas }) =>
        replicas.includes(nodeId) && inSyncReplicas.every((id) => id === nodeId),
    )
    if (!hasOnlyInSyncReplica) continue
    throw new KafkaError(
      'NOT_ENOUGH_REPLICAS',
      `Broker ${nodeId} is down and has the only in-sync replica of topic ${name}. Start the broker first.`,
    )
  }
}

async function startReassignments(
  admin: Admin,
  moves: readonly Reassignment[],
  signal: AbortSignal,
): Promise<void> {
  for (let index = 0; index < moves.length; index += MOVES_PER_REQUEST) {
    const outcomes = await admin.alterReassignments(moves.slice(index, index + MOVES_PER_REQUEST), { signal })
    const failure = outcomes.find(
      ({ error }) => error !== null && error.errorName !== 'UNKNOWN_TOPIC_OR_PARTITION',
    )
    if (failure?.error) throw failure.error
  }
}

/**
 * Cancels the ongoing reassignments that move replicas away from the broker. Completed reassignments are not
 * reverted.
 */
async function cancelMoves(admin: Admin, nodeId: number): Promise<void> {
  const reassignments = await admin.listReassignments().catch(() => []) // best effort: on failure, cancel nothing
  const drainReassignments = reassignments.filter(({ removingReplicas }) => removingReplicas.includes(nodeId))
  const cancellations = drainReassignments.map(({ topic, partition }) => ({
    topic,
    partition,
    replicas: null,
  }))
  // If the cancellation fails, the controller completes the reassignments.
  if (cancellations.length > 0) await admin.alterReassignments(cancellations).catch(() => [])
}

/** Returns the number of replicas on a broker. */
export function countReplicas({ topics }: ClusterPlacement, nodeId: number): number {
  let count = 0
  for (const { partitions } of topics.values()) {
    for (const { replicas } of partitions) if (replicas.includes(nodeId)) count += 1
  }
  return count
}

/**
 * Selects a target broker for each replica on broker `nodeId`. The target is an unfenced broker that has no replica of
 * the partition. Prefers racks that have no replica of the partition, then the broker with the fewest replicas.
 * Replicas on other brokers do not move. Skips the partitions in `reassigningPartitions`.
 * @throws KafkaError INVALID_REPLICATION_FACTOR if every other unfenced broker already has a replica of a partition.
 */
export function planMoves(
  { brokers, topics }: ClusterPlacement,
  nodeId: number,
  reassigningPartitions: ReadonlySet<string> = new Set(),
): Reassignment[] {
  const candidates = brokers.filter(({ brokerId, isFenced }) => brokerId !== nodeId && !isFenced)
  const rackByBroker = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]))
  const replicaCountByBroker = new Map(candidates.map(({ brokerId }) => [brokerId, 0]))
  const partitions = [...topics.values()].flatMap((topic) =>
    topic.partitions.map((partition) => ({ topic: topic.name, ...partition })),
  )
  for (const { replicas } of partitions) {
    for (const replica of replicas)
      replicaCountByBroker.set(replica, (replicaCountByBroker.get(replica) ?? 0) + 1)
  }
  const moves: Reassignment[] = []
  for (const { topic, partition, replicas } of partitions) {
    if (!replicas.includes(nodeId) || reassigningPartitions.has(partitionName({ topic, partition }))) continue
    const otherReplicaRacks = new Set(
      replicas.filter((id) => id !== nodeId).map((id) => rackByBroker.get(id) ?? null),
    )
    const [targetBroker] = candidates
      .filter(({ brokerId }) => !replicas.includes(brokerId))
      .map(({ brokerId, rack }) => ({
        brokerId,
        rackPenalty: rack !== null && otherReplicaRacks.has(rack) ? 1 : 0,
        replicaCount: replicaCountByBroker.get(brokerId) ?? 0,
      }))
      .sort(
        (a, b) => a.rackPenalty - b.rackPenalty || a.replicaCount - b.replicaCount || a.brokerId - b.brokerId,
      )
    if (targetBroker === undefined) {
      throw new KafkaError(
        'INVALID_REPLICATION_FACTOR',
        `Broker ${nodeId} cannot be removed: topic ${topic} has ${replicas.length} replicas, and only ${candidates.length} other ${candidates.length === 1 ? 'broker is running' : 'brokers are running'}. Add a broker first, or lower the topic's replication factor.`,
      )
    }
    replicaCountByBroker.set(targetBroker.brokerId, targetBroker.replicaCount + 1)
    moves.push({
      topic,
      partition,
      replicas: replicas.map((replica) => (replica === nodeId ? targetBroker.brokerId : replica)),
    })
  }
  return moves
}
