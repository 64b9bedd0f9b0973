import type { Int64 } from '../../base/int64.ts'
import { listOffsets as listOffsetsApi } from '../../wire/generated/list-offsets.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { Isolation } from '../client-types.ts'
import { errorOf } from '../failures.ts'
import { groupByTopic, partitionKey, sendItems, sendToLeaders } from '../send-items.ts'
import type { OffsetQuery, OffsetResult } from './admin.ts'

/** This timestamp requests the log start offset. */
export const EARLIEST_TIMESTAMP = -2
/** This timestamp requests the log end offset. */
export const LATEST_TIMESTAMP = -1
/** This timestamp requests the record with the highest timestamp (Kafka 3.0 and later). */
const MAX_TIMESTAMP = -3
const FIRST_VERSION_WITH_MAX_TIMESTAMP = 7
/** First ListOffsets version with the field `timeoutMs`. */
const FIRST_VERSION_WITH_TIMEOUT = 10

interface OffsetRow {
  readonly offset: number
  readonly timestampMs: Int64
  readonly leaderEpoch: number
}

/**
 * Finds offsets by timestamp. Sends the requests to the partition leaders. Returns the results in the requested
 * order.
 */
export async function listOffsets(
  core: ClientCore,
  queries: readonly OffsetQuery[],
  options: { readonly scope: CallScope; readonly isolation: Isolation },
): Promise<OffsetResult[]> {
  const { scope } = options
  const work = sendToLeaders<OffsetQuery, OffsetRow>(core, scope, async (broker, items) => {
    const response = await core.request(
      listOffsetsApi,
      (version) => {
        const needsMaximum = items.some(({ timestampMs }) => timestampMs === MAX_TIMESTAMP)
        if (needsMaximum && version < FIRST_VERSION_WITH_MAX_TIMESTAMP) {
          throw new KafkaError(
            'UNSUPPORTED_VERSION',
            'Finding the highest timestamp requires Kafka 3.0 or later',
          )
        }
        return {
          replicaId: -1,
          isolationLevel: options.isolation === 'readCommitted' ? 1 : 0,
          ...(version >= FIRST_VERSION_WITH_TIMEOUT
            ? { timeoutMs: Math.floor(core.requestTimeoutMs * 0.9) }
            : {}),
          topics: groupByTopic(items).map(([name, group]) => ({
            name,
            partitions: group.map(({ partition, timestampMs }) => ({
              partitionIndex: partition,
              timestamp: timestampMs,
            })),
          })),
        }
      },
      { broker, scope },
    )
    const rowByKey = new Map(
      response.topics.flatMap(({ name, partitions }) =>
        partitions.map((row) => [partitionKey({ topic: name, partition: row.partitionIndex }), row] as const),
      ),
    )
    const outcomes = new Map<OffsetQuery, OffsetRow | KafkaError>()
    for (const item of items) {
      const row = rowByKey.get(partitionKey(item))
      if (row === undefined) continue
      const result = { offset: row.offset, timestampMs: row.timestamp, leaderEpoch: row.leaderEpoch }
      outcomes.set(item, errorOf(row.errorCode, null, 'Describe') ?? result)
    }
    return outcomes
  })
  // One request cannot contain a partition twice, so repeated partitions need several requests.
  const outcomes = new Map<OffsetQuery, OffsetRow | KafkaError>()
  for (const items of splitRepeated(queries)) {
    for (const [item, outcome] of await sendItems(core, scope, { items, work })) outcomes.set(item, outcome)
  }
  return queries.map((item) => {
    const outcome = outcomes.get(item) ?? new KafkaError('UNKNOWN_SERVER_ERROR')
    const { topic, partition } = item
    return outcome instanceof KafkaError
      ? { topic, partition, offset: -1, timestampMs: -1, leaderEpoch: -1, error: outcome }
      : { topic, partition, ...outcome, error: null }
  })
}

/** Splits the list into parts. Each part contains a partition at most once. */
function splitRepeated(queries: readonly OffsetQuery[]): OffsetQuery[][] {
  const rounds: OffsetQuery[][] = []
  const roundByKey = new Map<string, number>()
  for (const item of queries) {
    const round = roundByKey.get(partitionKey(item)) ?? 0
    roundByKey.set(partitionKey(item), round + 1)
    const list = rounds[round]
    if (list === undefined) rounds.push([item])
    else list.push(item)
  }
  return rounds
}
