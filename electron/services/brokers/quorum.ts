/** Converts a DescribeQuorum response for the UI. */

import type { QuorumDescription } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { Quorum, QuorumReplica } from '#contract/types/quorum'

const ROLE_ORDER: Readonly<Record<QuorumReplica['role'], number>> = { leader: 0, voter: 1, observer: 2 }

export function toQuorum(description: QuorumDescription): Quorum {
  const { leaderId, leaderEpoch, highWatermark, voters, observers, features } = description
  const leaderEndOffset = voters.find(({ nodeId }) => nodeId === leaderId)?.logEndOffset ?? -1
  const toQuorumReplica = (replica: (typeof voters)[number], role: QuorumReplica['role']): QuorumReplica => {
    const isLagKnown = replica.logEndOffset >= 0 && leaderEndOffset >= 0
    return {
      nodeId: replica.nodeId,
      role,
      logEndOffset: replica.logEndOffset,
      lagRecords: isLagKnown ? Math.max(0, leaderEndOffset - replica.logEndOffset) : null,
      lastFetchMs: replica.lastFetchMs < 0 ? null : replica.lastFetchMs,
      lastCaughtUpMs: replica.lastCaughtUpMs < 0 ? null : replica.lastCaughtUpMs,
    }
  }
  const replicas = [
    ...voters.map((voter) => toQuorumReplica(voter, voter.nodeId === leaderId ? 'leader' : 'voter')),
    ...observers.map((observer) => toQuorumReplica(observer, 'observer')),
  ]
  return {
    leaderId,
    leaderEpoch,
    highWatermark,
    replicas: replicas.sort((a, b) => ROLE_ORDER[a.role] - ROLE_ORDER[b.role] || a.nodeId - b.nodeId),
    features: features.map((feature) => ({ ...feature })),
  }
}

/**
 * Converts UNSUPPORTED_VERSION and "no controller" errors to an `AppError` that explains why the quorum could not be
 * read. Other errors are returned unchanged.
 */
export function toQuorumError(error: unknown): unknown {
  if (!(error instanceof KafkaError)) return error
  if (error.errorName === 'UNSUPPORTED_VERSION') {
    return new AppError(
      'unsupported',
      'This cluster does not support DescribeQuorum, so Loupe cannot show its controllers. Managed services often disable this API.',
      { cause: error },
    )
  }
  if (!NO_CONTROLLER_ERRORS.has(error.errorName)) return error
  // The error is not marked as retriable, so that the UI shows the message immediately. The UI retries anyway, because
  // it polls the quorum.
  return new AppError(
    'timeout',
    'The controller does not respond: the quorum has no leader, or the brokers cannot reach it.',
    { detail: { kafkaError: error.errorName }, cause: error },
  )
}

/**
 * The errors that mean that no controller responded. A broker returns them if it cannot reach a controller, and the
 * client throws them if the broker itself does not respond.
 */
const NO_CONTROLLER_ERRORS: ReadonlySet<string> = new Set([
  'REQUEST_TIMED_OUT',
  'NOT_CONTROLLER',
  'NOT_LEADER_OR_FOLLOWER',
  'LEADER_NOT_AVAILABLE',
])
