import { partitionKey } from '../../base/index.ts'
import { EARLIEST_TIMESTAMP, KafkaError } from '../../protocol/index.ts'
import { requestOffsets } from '../admin/request-offsets.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { FetchedPartition } from '../client-types.ts'
import type { FetchConnections, FetchQuery } from '../fetch-batches.ts'

/** A follower that has left the ISR still has only committed records, so old metadata can delay a read, but not falsify it. */
const MAX_METADATA_AGE_MS = 10_000

const NO_LOG = {
  highWatermark: -1,
  lastStableOffset: -1,
  logStartOffset: -1,
  abortedTransactions: [],
  records: Buffer.alloc(0),
}

interface FetchParts {
  readonly core: ClientCore
  readonly connections: FetchConnections
  readonly scope: CallScope
}

/**
 * Sends a fetch to the in-sync followers of `query.broker`, and joins their responses. A partition without such a follower has
 * the error of the leader. Rejects if no partition could be fetched.
 */
export async function fetchFromFollowers(query: FetchQuery, parts: FetchParts): Promise<FetchedPartition[]> {
  const { core, connections, scope } = parts
  const leaderId = query.broker
  const routes = await core.followers.route(query.partitions, {
    leaderId,
    maxAgeMs: MAX_METADATA_AGE_MS,
    scope,
  })
  const errors: KafkaError[] = []
  const responses = await Promise.all(
    [...routes].map(async ([broker, partitions]): Promise<FetchedPartition[]> => {
      const part = { ...query, broker, partitions }
      try {
        const response = await connections.fetch(part, scope)
        return broker === leaderId ? response : await checkResponse(response, { ...parts, part, leaderId })
      } catch (error) {
        scope.signal.throwIfAborted()
        if (!(error instanceof KafkaError)) throw error
        errors.push(error)
        return partitions.map(({ topic, partition }) => ({ topic, partition, error, ...NO_LOG }))
      }
    }),
  )
  if (errors[0] !== undefined && errors.length === routes.size) throw errors[0]
  // A throttled response has no partitions, and the caller repeats the whole fetch.
  return responses.some((response) => response.length === 0) ? [] : responses.flat()
}

/** A follower's log can end before an offset that its leader has served. That must not look like a truncation. */
async function checkResponse(
  response: readonly FetchedPartition[],
  { core, scope, part, leaderId }: FetchParts & { readonly part: FetchQuery; readonly leaderId: number },
): Promise<FetchedPartition[]> {
  const offsets = new Map(part.partitions.map((each) => [partitionKey(each), each.fetchOffset]))
  const startQueries = response
    .filter(({ error }) => error?.errorName === 'OFFSET_OUT_OF_RANGE')
    .map(({ topic, partition }) => ({ topic, partition, timestampMs: EARLIEST_TIMESTAMP }))
  const starts =
    startQueries.length === 0
      ? []
      : await requestOffsets(core, startQueries, { broker: part.broker, scope, isolation: null })
  const startOffsets = new Map(
    [...starts].map(([query, start]) => [
      partitionKey(query),
      start instanceof KafkaError ? 0 : start.offset,
    ]),
  )
  return response.map((fetched) => {
    const { topic, error, highWatermark } = fetched
    const fetchOffset = offsets.get(partitionKey(fetched)) ?? 0
    if (error === null) core.followers.noteBypass(leaderId, topic)
    else if (error.errorName === 'NOT_LEADER_OR_FOLLOWER') core.followers.noteRefusal(part.broker, topic)
    const isBehind =
      error === null
        ? highWatermark < fetchOffset
        : fetchOffset >= (startOffsets.get(partitionKey(fetched)) ?? Number.POSITIVE_INFINITY)
    if (!isBehind) return fetched
    const message = `Broker ${leaderId} does not answer, and its follower ${part.broker} does not have offset ${fetchOffset}`
    return { ...fetched, ...NO_LOG, error: new KafkaError('OFFSET_NOT_AVAILABLE', message) }
  })
}
