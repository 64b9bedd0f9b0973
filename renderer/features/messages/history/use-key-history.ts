import { useEffect, useState } from 'react'
import { AppError } from '#contract/errors'
import type { RecordDetail, RecordPreview, ScanInput } from '#contract/messages'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { useFilterActions } from '../filter-actions.ts'

/** Maximum number of records that are listed for a key. */
export const MAX_HISTORY = 50

export interface KeyHistoryState {
  /** Newest first. */
  readonly rows: readonly RecordPreview[]
  readonly state: 'reading' | 'ended' | 'failed'
  readonly error: AppError | null
  /** True if the partition has more records with this key than `rows`. */
  readonly hasMore: boolean
}

const INITIAL_STATE: KeyHistoryState = { rows: [], state: 'reading', error: null, hasMore: false }

/**
 * Reads the records that have the same key as this record. Scans only the record's partition, because the same key
 * normally maps to the same partition.
 */
export function useKeyHistory({ topic, partition, key }: Pick<RecordDetail, 'topic' | 'partition' | 'key'>) {
  const client = useClient()
  const connectionId = useConnectionId()
  const [history, setHistory] = useState(INITIAL_STATE)
  const { formats } = useFilterActions()
  const text = key.text ?? ''
  useEffect(() => {
    const abort = new AbortController()
    const { signal } = abort
    const show = (change: (current: KeyHistoryState) => KeyHistoryState) => {
      if (!signal.aborted) setHistory(change)
    }
    const input: ScanInput = {
      connectionId,
      topic,
      from: { type: 'earliest' },
      to: { type: 'latest' },
      order: 'newest',
      partitions: [partition],
      limit: MAX_HISTORY,
      readLimit: null,
      filters: [
        { target: { type: 'key' }, operator: 'equals', value: text, isNegated: false, isCaseSensitive: true },
      ],
      predicate: '',
      isolation: 'readCommitted',
      formats,
    }
    const read = async () => {
      for await (const event of client.messages.scan(input, { signal })) {
        if (event.type === 'records')
          show((current) => ({ ...current, rows: [...current.rows, ...event.records] }))
        else if (event.type === 'done')
          show((current) => ({ ...current, state: 'ended', hasMore: event.reason === 'limit' }))
      }
    }
    setHistory(INITIAL_STATE)
    read().catch((cause: unknown) => {
      const error = cause instanceof AppError ? cause : new AppError('internal', 'Reading failed.', { cause })
      show((current) => ({ ...current, state: 'failed', error }))
    })
    return () => abort.abort()
  }, [client, connectionId, topic, partition, text, formats])
  return history
}
