import { partitionKey } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { FollowerUse, Isolation } from '../client-types.ts'
import type { FollowerOffsets } from '../followers/follower-offsets.ts'
import { leaderHandlers, sendItems } from '../send-items.ts'
import type { OffsetQuery, OffsetResult } from './admin.ts'
import { type FoundOffset, requestOffsets } from './request-offsets.ts'

/**
 * Finds offsets by timestamp. Sends the requests to the partition leaders, or to `followers` for a leader that does not
 * answer. Returns the results in the requested order.
 */
export async function listOffsets(
  core: ClientCore,
  queries: readonly OffsetQuery[],
  options: {
    readonly scope: CallScope
    readonly isolation: Isolation | 'logEnd'
    readonly followers?: FollowerOffsets
    readonly followerUse?: FollowerUse
  },
): Promise<OffsetResult[]> {
  const { scope, followers, followerUse = 'none' } = options
  const isolation = options.isolation === 'logEnd' ? null : options.isolation
  const handlers = leaderHandlers<OffsetQuery, FoundOffset>(core, scope, (broker, items) =>
    isolation !== null && followers && followerUse !== 'none' && core.monitor?.troubleOf(broker)
      ? followers.request(items, { leaderId: broker, scope, isolation, followerUse })
      : requestOffsets(core, items, { broker, scope, isolation }),
  )
  // One request cannot contain a partition twice, so several queries for the same partition need separate requests.
  const outcomes = new Map<OffsetQuery, FoundOffset | KafkaError>()
  for (const items of splitIntoRounds(queries)) {
    for (const [query, outcome] of await sendItems(core, scope, { items, handlers }))
      outcomes.set(query, outcome)
  }
  return queries.map((query) => {
    const outcome = outcomes.get(query) ?? new KafkaError('UNKNOWN_SERVER_ERROR')
    const { topic, partition } = query
    return outcome instanceof KafkaError
      ? { topic, partition, offset: -1, timestampMs: -1, leaderEpoch: -1, error: outcome }
      : { topic, partition, ...outcome, error: null }
  })
}

/** Splits the queries into rounds, so that no round contains the same partition twice. */
function splitIntoRounds(queries: readonly OffsetQuery[]): OffsetQuery[][] {
  const rounds: OffsetQuery[][] = []
  const nextRoundByPartition = new Map<string, number>()
  for (const query of queries) {
    const round = nextRoundByPartition.get(partitionKey(query)) ?? 0
    nextRoundByPartition.set(partitionKey(query), round + 1)
    const roundQueries = rounds[round]
    if (roundQueries === undefined) rounds.push([query])
    else roundQueries.push(query)
  }
  return rounds
}
