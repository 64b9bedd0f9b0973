import { useCallback, useState } from 'react'
import type { RecordPreview } from '#contract/messages'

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
  { isLive, receivedCount }: { readonly isLive: boolean; readonly receivedCount: number },
): FrozenRows {
  const [frozenState, setFrozenState] = useState<{
    readonly rows: readonly RecordPreview[]
    readonly receivedCount: number
  } | null>(null)
  // If `receivedCount` has decreased, a new scan has started and the frozen rows are obsolete.
  const activeFrozenState =
    isLive && frozenState !== null && receivedCount >= frozenState.receivedCount ? frozenState : null
  return {
    rows: activeFrozenState?.rows ?? rows,
    newRowCount: activeFrozenState === null ? null : receivedCount - activeFrozenState.receivedCount,
    freeze: useCallback(() => {
      if (isLive)
        setFrozenState((currentState) =>
          currentState !== null && receivedCount >= currentState.receivedCount
            ? currentState
            : { rows, receivedCount },
        )
    }, [isLive, rows, receivedCount]),
    unfreeze: useCallback(() => setFrozenState(null), []),
  }
}
