import { useCallback, useState } from 'react'
import type { RecordPreview, TopicsScan } from '#contract/kafka/messages'

export interface FrozenRows {
  readonly rows: readonly RecordPreview[]
  /** Number of rows received since `freeze` was called, or null if the list is not frozen. */
  readonly newRowCount: number | null
  /** Stops adding new rows to the list. The scan continues. */
  readonly freeze: () => void
  readonly unfreeze: () => void
}

/**
 * Freezes the row list during a live tail, so that the rows do not move while the user reads them.
 * @param receivedCount Number of rows received since the tail started, including rows that were dropped.
 */
export function useFrozenRows(
  rows: readonly RecordPreview[],
  { input, receivedCount }: { readonly input: TopicsScan | null; readonly receivedCount: number },
): FrozenRows {
  const [frozenState, setFrozenState] = useState<{
    readonly input: TopicsScan
    readonly rows: readonly RecordPreview[]
    readonly receivedCount: number
  } | null>(null)
  // The frozen rows of another scan do not fit the filter.
  const activeFrozenState = frozenState?.input === input ? frozenState : null
  return {
    rows: activeFrozenState?.rows ?? rows,
    newRowCount: activeFrozenState === null ? null : receivedCount - activeFrozenState.receivedCount,
    freeze: useCallback(() => {
      if (input?.from.type === 'live')
        setFrozenState((state) => (state?.input === input ? state : { input, rows, receivedCount }))
    }, [input, rows, receivedCount]),
    unfreeze: useCallback(() => setFrozenState(null), []),
  }
}
