/** Loads the records at and around the new offsets of a planned reset. */

import { keepPreviousData, type QueryClient, useQuery } from '@tanstack/react-query'
import type { PartitionId } from '#broker/base'
import type { AppReader } from '#contract'
import type { RecordPreview, ScanInput } from '#contract/kafka/messages'
import { MAX_FIRST_RECORDS } from '#contract/kafka/offsets'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { readTopicFormats } from '../../domain/records/topic-formats.ts'
import { HAS_RECORDS_META } from '../../domain/records/use-masking.ts'
import { partitionKey } from './draft.ts'

/** Segments of the React Query cache keys. */
const FIRST_RECORDS_KEY = 'reset-first-records'
const NEARBY_RECORDS_KEY = 'reset-nearby'

export interface Position extends PartitionId {
  readonly offset: number
}

export type FirstRecords = ReadonlyMap<string, RecordPreview | null>

const NO_RECORDS: FirstRecords = new Map()

/**
 * Loads the first record that the group will read in each partition (null at the log end). If `isEnabled` is false,
 * returns the previous result without fetching.
 */
export function useFirstRecords(positions: readonly Position[], isEnabled: boolean): FirstRecords {
  const client = useClient()
  const connectionId = useConnectionId()
  const requestedPositions = positions.slice(0, MAX_FIRST_RECORDS)
  const { data } = useQuery({
    queryKey: [...connectionKey(connectionId), FIRST_RECORDS_KEY, requestedPositions],
    meta: HAS_RECORDS_META,
    queryFn: async ({ signal }) => {
      const records = await client.offsets.firstRecords(
        { connectionId, positions: requestedPositions },
        { signal },
      )
      return new Map(
        requestedPositions.map((position, index) => [partitionKey(position), records[index] ?? null]),
      )
    },
    enabled: isEnabled && requestedPositions.length > 0,
    placeholderData: keepPreviousData,
  })
  return data ?? NO_RECORDS
}

export interface NearbyRecords {
  /** While other records load, these are still shown. */
  readonly topic: string
  /** The records before the position, in ascending offset order. */
  readonly before: readonly RecordPreview[]
  readonly after: readonly RecordPreview[]
}

/**
 * Loads the records just before and after an offset. If `isEnabled` is false, returns the previous result without
 * fetching.
 */
export function useNearbyRecords(
  position: Position | null,
  { isEnabled, ...counts }: { readonly before: number; readonly after: number; readonly isEnabled: boolean },
) {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery({
    queryKey: [...connectionKey(connectionId), NEARBY_RECORDS_KEY, position, counts],
    meta: HAS_RECORDS_META,
    queryFn: async ({ signal }): Promise<NearbyRecords> => {
      if (position === null) return { topic: '', before: [], after: [] }
      const source = { client, connectionId, position, signal }
      const [before, after] = await Promise.all([
        readRecords(source, {
          from: { type: 'earliest' },
          to: { type: 'offset', offset: position.offset },
          order: 'newest',
          limit: counts.before,
        }),
        readRecords(source, {
          from: { type: 'offset', offset: position.offset },
          to: { type: 'latest' },
          order: 'oldest',
          limit: counts.after,
        }),
      ])
      return { topic: position.topic, before: before.toReversed(), after }
    },
    enabled: isEnabled && position !== null,
    placeholderData: keepPreviousData,
  })
}

/** Returns the records that the reset page has already loaded. The filter field uses them for autocompletion. */
export function getCachedRecords(
  queryClient: QueryClient,
  connectionId: ConnectionId,
): readonly RecordPreview[] {
  const key = connectionKey(connectionId)
  const nearbyRecordQueries = queryClient.getQueriesData<NearbyRecords>({
    queryKey: [...key, NEARBY_RECORDS_KEY],
  })
  const firstRecordQueries = queryClient.getQueriesData<FirstRecords>({
    queryKey: [...key, FIRST_RECORDS_KEY],
  })
  return [
    ...nearbyRecordQueries.flatMap(([, data]) => (data === undefined ? [] : [...data.before, ...data.after])),
    ...firstRecordQueries.flatMap(([, data]) =>
      [...(data?.values() ?? [])].filter((record) => record !== null),
    ),
  ]
}

async function readRecords(
  {
    client,
    connectionId,
    position,
    signal,
  }: {
    readonly client: AppReader
    readonly connectionId: ConnectionId
    readonly position: Position
    readonly signal: AbortSignal
  },
  range: Pick<ScanInput, 'from' | 'to' | 'order' | 'limit'>,
): Promise<readonly RecordPreview[]> {
  const input: ScanInput = {
    connectionId,
    topic: position.topic,
    partitions: [position.partition],
    readLimit: null,
    filters: [],
    predicate: '',
    isolation: 'readUncommitted',
    formats: readTopicFormats(connectionId, position.topic),
    readsWideValues: true,
    ...range,
  }
  const records: RecordPreview[] = []
  for await (const event of client.messages.scan(input, { signal })) {
    if (event.type === 'records') records.push(...event.records)
  }
  return records
}
