import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { MAX_WRITTEN_TOPICS, type Written } from '#contract/types/written'
import { isLocalId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { nowMs } from '../../lib/now.ts'
import { useConnectionId } from '../connection/connection-context.tsx'
import { historyQueries } from '../requests/queries.ts'

const REFRESH_INTERVALS_MS = { local: 10_000, remote: 60_000 }
/** The rows of a page arrive one after another, and one reading of all costs as many requests as that of one. */
const SETTLE_MS = 1_000
/** After this time, a reading is no longer part of opening the page. */
const OPENING_MS = 20_000

export interface WrittenView {
  /** The topics of the latest answer, which can lack some that the page has just added. */
  readonly data: Written | undefined
  readonly error: Error | null
}

/** Loads what was written to the topics of a page in the last 24 hours. The first names have priority. */
export function useWritten(names: readonly string[]): WrittenView {
  const client = useClient()
  const connectionId = useConnectionId()
  const wantedKey = [...new Set(names)].slice(0, MAX_WRITTEN_TOPICS).sort().join(' ')
  const [settledKey, setSettledKey] = useState('')
  useEffect(() => {
    const timer = setTimeout(() => setSettledKey(wantedKey), SETTLE_MS)
    return () => clearTimeout(timer)
  }, [wantedKey])
  const firstReadAtMs = useRef<number | null>(null)
  const { data, error } = useQuery({
    queryKey: [...historyQueries.all(connectionId), 'written', settledKey],
    // It takes no signal: the back end remembers the offsets of a finished reading, and those of a cancelled one are lost.
    queryFn: () => {
      firstReadAtMs.current ??= nowMs()
      const isPoll = nowMs() - firstReadAtMs.current > OPENING_MS
      return client.history.written({ connectionId, topics: settledKey.split(' '), isPoll })
    },
    enabled: settledKey !== '',
    placeholderData: keepPreviousData,
    refetchInterval: REFRESH_INTERVALS_MS[isLocalId(connectionId) ? 'local' : 'remote'],
    retry: false,
  })
  return { data, error }
}
