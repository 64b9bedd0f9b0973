/** Converts a DescribeQuorum response for the UI. */
import { KafkaError, type QuorumDescription } from '#broker'
import { AppError } from '#contract/errors'
import type { Quorum, QuorumReplica } from '#contract/quorum'

const ORDER: Readonly<Record<QuorumReplica['role'], number>> = { leader: 0, voter: 1, observer: 2 }

export function toQuorum(description: QuorumDescription): Quorum {
  const { leaderId, leaderEpoch, highWatermark, voters, observers, features } = description
  const leaderEnd = voters.find(({ nodeId }) => nodeId === leaderId)?.logEndOffset ?? -1
  const replicaOf = (replica: (typeof voters)[number], role: QuorumReplica['role']): QuorumReplica => {
    const isKnown = replica.logEndOffset >= 0 && leaderEnd >= 0
    return {
      nodeId: replica.nodeId,
      role,
      logEndOffset: replica.logEndOffset,
      lagRecords: isKnown ? Math.max(0, leaderEnd - replica.logEndOffset) : null,
      lastFetchMs: replica.lastFetchMs < 0 ? null : replica.lastFetchMs,
      lastCaughtUpMs: replica.lastCaughtUpMs < 0 ? null : replica.lastCaughtUpMs,
    }
  }
  const replicas = [
    ...voters.map((voter) => replicaOf(voter, voter.nodeId === leaderId ? 'leader' : 'voter')),
    ...observers.map((observer) => replicaOf(observer, 'observer')),
  ]
  return {
    leaderId,
    leaderEpoch,
    highWatermark,
    replicas: replicas.sort((a, b) => ORDER[a.role] - ORDER[b.role] || a.nodeId - b.nodeId),
    features: features.map((feature) => ({ ...feature })),
  }
}

/** Explains why the quorum could not be read. Other errors are returned unchanged. */
export function toQuorumError(error: unknown): unknown {
  if (!(error instanceof KafkaError)) return error
  if (error.errorName === 'UNSUPPORTED_VERSION') {
    return new AppError(
      'unsupported',
      'This cluster has no metadata quorum. It is older than Kafka 3.0 or uses ZooKeeper.',
      { cause: error },
    )
  }
  if (!NO_RESPONSE.has(error.errorName)) return error
  // Not marked as retriable: the UI should show the message at once, and it polls the quorum anyway.
  return new AppError(
    'timeout',
    'The controller does not respond: the quorum has no leader, or the brokers cannot reach it.',
    { detail: { kafkaError: error.errorName }, cause: error },
  )
}

/**
 * A broker returns these errors if it cannot reach a controller. The client returns them if the broker does not
 * respond.
 */
const NO_RESPONSE: ReadonlySet<string> = new Set([
  'REQUEST_TIMED_OUT',
  'NOT_CONTROLLER',
  'NOT_LEADER_OR_FOLLOWER',
  'LEADER_NOT_AVAILABLE',
])
