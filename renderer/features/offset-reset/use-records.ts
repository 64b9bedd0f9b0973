/** Records at the new offsets. */
import { keepPreviousData, type QueryClient, useQuery } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import type { RecordPreview, ScanInput } from '#contract/messages'
import { MAX_FIRST_RECORDS } from '#contract/offsets'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { connectionKey } from '../../domain/queries.ts'
import { HAS_RECORDS } from '../../domain/use-masking.ts'
import { keyOf, type PartitionId } from './draft.ts'

/** Parts of the query keys. */
const FIRSTS = 'reset-first-records'
const NEARBY = 'reset-nearby'

export interface Position extends PartitionId {
  readonly offset: number
}

export type FirstRecords = ReadonlyMap<string, RecordPreview | null>

const NO_RECORDS: FirstRecords = new Map()

/**
 * The first record that is read in each partition; null at the end of the log.
 * @param isEnabled False keeps the last records.
 */
export function useFirstRecords(positions: readonly Position[], isEnabled: boolean): FirstRecords {
  const client = useClient()
  const connectionId = useConnectionId()
  const limited = positions.slice(0, MAX_FIRST_RECORDS)
  const { data } = useQuery({
    queryKey: [...connectionKey(connectionId), FIRSTS, limited],
    meta: HAS_RECORDS,
    queryFn: async ({ signal }) => {
      const records = await client.offsets.firstRecords({ connectionId, positions: limited }, { signal })
      return new Map(limited.map((position, index) => [keyOf(position), records[index] ?? null]))
    },
    enabled: isEnabled && limited.length > 0,
    placeholderData: keepPreviousData,
  })
  return data ?? NO_RECORDS
}

export interface NearbyRecords {
  /** The records before the position, in the order of their offsets. */
  readonly before: readonly RecordPreview[]
  readonly after: readonly RecordPreview[]
}

/** The records on both sides of a position. @param isEnabled False keeps the last records. */
export function useNearbyRecords(
  position: Position | null,
  { isEnabled, ...counts }: { readonly before: number; readonly after: number; readonly isEnabled: boolean },
) {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery({
    queryKey: [...connectionKey(connectionId), NEARBY, position, counts],
    meta: HAS_RECORDS,
    queryFn: async ({ signal }): Promise<NearbyRecords> => {
      if (position === null) return { before: [], after: [] }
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
      return { before: before.toReversed(), after }
    },
    enabled: isEnabled && position !== null,
    placeholderData: keepPreviousData,
  })
}

/** The records that the page has loaded. The filter field uses them for autocompletion. */
export function shownRecords(queries: QueryClient, connectionId: ConnectionId): readonly RecordPreview[] {
  const key = connectionKey(connectionId)
  const nearby = queries.getQueriesData<NearbyRecords>({ queryKey: [...key, NEARBY] })
  const firsts = queries.getQueriesData<FirstRecords>({ queryKey: [...key, FIRSTS] })
  return [
    ...nearby.flatMap(([, data]) => (data === undefined ? [] : [...data.before, ...data.after])),
    ...firsts.flatMap(([, data]) => [...(data?.values() ?? [])].filter((record) => record !== null)),
  ]
}

async function readRecords(
  {
    client,
    connectionId,
    position,
    signal,
  }: {
    readonly client: AppClient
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
    ...range,
  }
  const records: RecordPreview[] = []
  for await (const event of client.messages.scan(input, { signal })) {
    if (event.type === 'records') records.push(...event.records)
  }
  return records
}
