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
 * Freezes the list of a live tail while the user reads it.
 * @param total Number of rows received since the tail started, including rows that were dropped.
 */
export function useFrozenRows(
  rows: readonly RecordPreview[],
  { isLive, total }: { readonly isLive: boolean; readonly total: number },
): FrozenRows {
  const [frozenState, setFrozenState] = useState<{
    readonly rows: readonly RecordPreview[]
    readonly total: number
  } | null>(null)
  // If `total` has decreased, a new scan has started and the frozen rows are obsolete.
  const activeFrozenState = isLive && frozenState !== null && total >= frozenState.total ? frozenState : null
  return {
    rows: activeFrozenState?.rows ?? rows,
    newRowCount: activeFrozenState === null ? null : total - activeFrozenState.total,
    freeze: useCallback(() => {
      if (isLive)
        setFrozenState((currentState) =>
          currentState !== null && total >= currentState.total ? currentState : { rows, total },
        )
    }, [isLive, rows, total]),
    unfreeze: useCallback(() => setFrozenState(null), []),
  }
}
