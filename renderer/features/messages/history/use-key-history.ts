import { useEffect, useState } from 'react'
import { AppError } from '#contract/errors'
import type { RecordDetail, RecordPreview, ScanInput } from '#contract/kafka/messages'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { readKeyText } from '../../../domain/records/view/record-texts.ts'
import { useFilterActions } from '../filter-actions.ts'

/** Maximum number of records that are listed for a key. */
export const MAX_HISTORY_RECORDS = 50

export interface KeyHistoryState {
  /** Newest first. */
  readonly rows: readonly RecordPreview[]
  readonly state: 'reading' | 'ended' | 'failed'
  readonly error: AppError | null
  /** True if the scan stopped at `MAX_HISTORY_RECORDS` records, so the partition can have older records with this key. */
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
  const keyText = readKeyText(key) ?? ''
  useEffect(() => {
    const abortController = new AbortController()
    const { signal } = abortController
    const updateHistory = (change: (current: KeyHistoryState) => KeyHistoryState) => {
      if (!signal.aborted) setHistory(change)
    }
    const input: ScanInput = {
      connectionId,
      topic,
      from: { type: 'earliest' },
      to: { type: 'latest' },
      order: 'newest',
      partitions: [partition],
      limit: MAX_HISTORY_RECORDS,
      readLimit: null,
      filters: [
        {
          target: { type: 'key' },
          operator: 'equals',
          value: keyText,
          isNegated: false,
          isCaseSensitive: true,
        },
      ],
      predicate: '',
      isolation: 'readCommitted',
      formats,
      readsWideValues: true,
    }
    const scanPartition = async () => {
      for await (const event of client.messages.scan(input, { signal })) {
        if (event.type === 'records')
          updateHistory((current) => ({ ...current, rows: [...current.rows, ...event.records] }))
        else if (event.type === 'done')
          updateHistory((current) => ({ ...current, state: 'ended', hasMore: event.reason === 'limit' }))
      }
    }
    setHistory(INITIAL_STATE)
    scanPartition().catch((cause: unknown) => {
      const error = cause instanceof AppError ? cause : new AppError('internal', 'Reading failed.', { cause })
      updateHistory((current) => ({ ...current, state: 'failed', error }))
    })
    return () => abortController.abort()
  }, [client, connectionId, topic, partition, keyText, formats])
  return history
}
