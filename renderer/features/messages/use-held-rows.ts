import { useCallback, useState } from 'react'
import type { RecordPreview } from '#contract/messages'

export interface HeldRows {
  readonly rows: readonly RecordPreview[]
  /** Number of rows that were received after `hold`; null while the list shows new rows. */
  readonly newerCount: number | null
  /** Stops adding new rows to the list. The scan continues. */
  readonly hold: () => void
  readonly release: () => void
}

/**
 * Freezes the list of a live tail while the user reads it.
 * @param total number of rows since the start, including dropped rows.
 */
export function useHeldRows(
  rows: readonly RecordPreview[],
  { isLive, total }: { readonly isLive: boolean; readonly total: number },
): HeldRows {
  const [held, setHeld] = useState<{
    readonly rows: readonly RecordPreview[]
    readonly total: number
  } | null>(null)
  // A lower total means that a new scan has started.
  const current = isLive && held !== null && total >= held.total ? held : null
  return {
    rows: current?.rows ?? rows,
    newerCount: current === null ? null : total - current.total,
    hold: useCallback(() => {
      if (isLive) setHeld((now) => (now !== null && total >= now.total ? now : { rows, total }))
    }, [isLive, rows, total]),
    release: useCallback(() => setHeld(null), []),
  }
}
