import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { approximate, type Caveat } from '#contract/caveat'
import { listChoices } from '#contract/errors'
import type { ProduceInput } from '#contract/kafka/producing'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'

/** The check can read much of the topic, so it waits for a pause in typing. */
const CHECK_DELAY_MS = 500

type Tombstone = Pick<ProduceInput, 'key' | 'value' | 'partition'>

export interface TombstoneCheck {
  /** Null until the search has ended. */
  readonly partition: number | null
  /** Null if the caveats of the last send apply. */
  readonly caveats: readonly Caveat[] | null
}

/** Returns a text that is equal for equal tombstones, and null for any other record. */
export function identifyTombstone({ key, value, partition }: Tombstone): string | null {
  return value.type === 'null' && key.type !== 'null' ? JSON.stringify([key, partition]) : null
}

/** Says what a tombstone would delete, before it is sent. Returns null for any other record. */
export function useTombstoneCheck(
  record: Tombstone,
  { topic, plan, sentId }: Pick<ProduceInput, 'topic' | 'plan'> & { readonly sentId: string | null },
): TombstoneCheck | null {
  const client = useClient()
  const connectionId = useConnectionId()
  const id = identifyTombstone(record)
  const [settledId] = useDebouncedValue(id, CHECK_DELAY_MS)
  // A check right after the send would say that the tombstone deletes nothing.
  const isSent = id === sentId
  const { key, value, partition } = record
  const { data, error } = useQuery({
    queryKey: [...connectionKey(connectionId), 'tombstone', topic, id, isSent, plan],
    queryFn: ({ signal }) =>
      client.producing.checkBatch(
        { connectionId, topic, plan, records: [{ key, value, partition, headers: [], timestampMs: null }] },
        { signal },
      ),
    enabled: id !== null && id === settledId && !isSent && plan !== undefined,
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
  })
  if (id === null) return null
  if (isSent) return { partition: null, caveats: null }
  const failure =
    error &&
    listChoices(error).length === 0 &&
    approximate('unknown', `Loupe could not search for the key. ${errorMessage(error)}`)
  return { partition: data?.firstPartition ?? null, caveats: failure ? [failure] : (data?.caveats ?? []) }
}
