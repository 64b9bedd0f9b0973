/** The record that the inspector shows. It closes when the list no longer has it. */
import { useCallback, useEffect, useMemo, useState } from 'react'
import type { RecordPreview } from '#contract/kafka/messages'
import { READ_STATE } from '../../domain/records/messages-state.ts'
import { recordRowKey } from '../../domain/records/table/columns.tsx'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { usePageState, writePageState } from '../../navigation/page-state.ts'
import type { MessageBrowserState } from './use-messages.ts'

export interface OpenRecord {
  /** The record that the user has selected last. It opens again if it returns to the list. */
  readonly selectedRow: RecordPreview | null
  readonly openRow: RecordPreview | null
  readonly select: (row: RecordPreview | null) => void
}

export function useOpenRecord({ scan, view, startedAtMs }: MessageBrowserState): OpenRecord {
  const [selectedRow, setSelectedRow] = usePageState<RecordPreview | null>(
    `messages.record${useMaskingKey()}`,
    null,
  )
  const { input, state, model, staleRows, staleRowsMatchFilter } = scan
  const [origin, setOrigin] = useState<{ readonly input: typeof input; readonly view: typeof view } | null>(
    null,
  )
  const listedRow = useMemo(() => {
    if (selectedRow === null) return undefined
    const selectedKey = recordRowKey(selectedRow)
    const isSelected = (row: RecordPreview) =>
      row.offset === selectedRow.offset && recordRowKey(row) === selectedKey
    const showsStaleRows = staleRowsMatchFilter || state === 'failed'
    return model.rows.find(isSelected) ?? (showsStaleRows ? staleRows.find(isSelected) : undefined)
  }, [selectedRow, model.rows, staleRows, staleRowsMatchFilter, state])
  // A record that was chosen during this scan can come from the history of a key, or from a frozen live tail. During a
  // refresh, the record is about to be listed again.
  const isKept = origin !== null && (origin.input === input || (origin.view === view && state === 'running'))
  const openRow = listedRow ?? (isKept ? selectedRow : null)
  const { path } = useCurrentPage()
  useEffect(() => {
    const value: typeof READ_STATE.initial = { startedAtMs, rows: model.rows, openRow }
    writePageState(path, READ_STATE.name, { value, isStored: false })
  }, [path, startedAtMs, model.rows, openRow])
  return {
    selectedRow,
    openRow,
    select: useCallback(
      (row) => {
        setSelectedRow(row)
        // A row of the earlier list stays only until the scan ends, unless this finds it too.
        setOrigin({ input: row !== null && staleRows.includes(row) ? null : input, view })
      },
      [setSelectedRow, input, view, staleRows],
    ),
  }
}
