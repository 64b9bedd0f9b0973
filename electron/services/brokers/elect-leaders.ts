/** Elects the preferred leader of every partition. */
import type { Clock } from '#broker/base'
import type { AppServices } from '#contract'
import { ELECTION_CONFIRMATION_TEXT } from '#contract/kafka/brokers'
import type { ConnectionId } from '#contract/values'
import {
  combineErrors,
  countElectable,
  readIdentities,
  requireApplied,
  runCheckedRequest,
  sentOnce,
} from '../../engines/change/index.ts'
import { type ClusterAccess, formatItemError, formatKafkaCommand } from '../../engines/cluster/index.ts'

type ElectionResult = Awaited<ReturnType<AppServices['brokers']['electPreferred']>>

const COMMAND = ['kafka-leader-election.sh', '--election-type', 'preferred', '--all-topic-partitions']

/** @throws AppError unless the result of each partition is known. */
export async function electLeaders(
  access: ClusterAccess,
  connectionId: ConnectionId,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
) {
  const client = access.client(connectionId)
  client.forget()
  const [identityOf, electableCount] = await Promise.all([
    readIdentities(client, [], signal),
    countElectable(client, signal),
  ])
  let result: ElectionResult = { electedCount: electableCount, failed: [] }
  let sendCount = 0
  const outcome = await runCheckedRequest(access, {
    clock,
    signal,
    entry: {
      connectionId,
      action: 'Elect leaders',
      objectName: ELECTION_CONFIRMATION_TEXT,
      before: null,
      after: null,
      command: formatKafkaCommand(access.address(connectionId), COMMAND),
    },
    request: { kind: 'electLeaders', identity: identityOf() },
    send: async () => {
      sendCount += 1
      const replies = await client.admin.electPreferredLeaders(null, sentOnce(signal))
      const failed = replies.flatMap(({ topic, partition, error }) =>
        error === null ? [] : { topic, partition, error: String(formatItemError(error)) },
      )
      // The reply to a repeated request lacks the elections of the first one.
      const electedCount =
        sendCount === 1 ? replies.filter(({ isElected }) => isElected).length : electableCount
      result = { electedCount, failed }
      return combineErrors(
        replies.flatMap(({ isElected, error }) => (isElected || error !== null ? [error] : [])),
        'Elect leaders',
      )
    },
    describeResult: () => `${result.electedCount} elected`,
  })
  if (result.failed.length === 0) requireApplied(outcome)
  return result
}
