/**
 * React context that gives the record inspector access to the filter conditions, columns and payload formats of the
 * Messages tab.
 */
import { createContext, useContext } from 'react'
import type { RecordPreview } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/payload-formats'
import type { Condition } from '#contract/types/condition'
import { type Highlighter, NO_HIGHLIGHT } from '../../domain/records/highlight.ts'

export interface FilterActions {
  /** Adds a filter condition. `fieldCondition(path, value)` creates one for a JSON field. */
  readonly add: (condition: Condition) => void
  /** Shows a JSON field as a column of the grid. */
  readonly addColumn: (path: readonly string[]) => void
  /** Shows a record in the inspector. */
  readonly select: (row: RecordPreview) => void
  /** Finds the substrings that match the filter conditions. The caller wraps them in `<mark>` elements. */
  readonly highlight: Highlighter
  /** How keys and values are decoded. */
  readonly formats: PayloadFormats
  readonly setFormats: (formats: PayloadFormats) => void
}

export const FilterActionsContext = createContext<FilterActions>({
  add: () => {},
  addColumn: () => {},
  select: () => {},
  highlight: NO_HIGHLIGHT,
  formats: AUTOMATIC_FORMATS,
  setFormats: () => {},
})

export function useFilterActions(): FilterActions {
  return useContext(FilterActionsContext)
}
