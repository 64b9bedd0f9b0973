/** The columns and the order of the loaded records, in both modes of the message browser. */

import { useMediaQuery } from '@mantine/hooks'
import { useQueries } from '@tanstack/react-query'
import { useCallback, useMemo, useState } from 'react'
import { fieldColumnId, pathOfColumn } from '#contract/logic/records/cells'
import { createRecordSorter } from '#contract/logic/records/sort-records'
import type { DeclaredField, RecordPreview } from '#contract/messages'
import type { RecordLayout, RecordSort } from '#contract/views'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { columnZoneLabel } from '../../../lib/format-time.ts'
import { nowMs } from '../../../lib/now.ts'
import { type Column, isColumnVisible } from '../../../ui/data-table/columns.ts'
import { hasRecordsFromOtherDays } from '../columns.tsx'
import type { Highlighter } from '../filter/highlight.ts'
import { hasOmissions } from '../scan/scan-model.ts'
import type { Scan } from '../scan/use-scan.ts'
import type { MessageBrowserState } from '../use-messages.ts'
import { addFields, orderColumns } from './arrange-columns.ts'
import { FieldCatalog, type FieldPath, type SeenFields } from './field-catalog.ts'
import { tableColumns } from './table-columns.tsx'
import { listQuietColumns, listTableFields, type TableField } from './table-fields.ts'

/** How much text is searched for fields in one update. Rows that become visible are searched in any case. */
const MAX_OBSERVED_CHARACTERS = { live: 30_000, running: 200_000, ended: 2_000_000 }

const MESSAGE_NAME_COUNT = 3

export interface RecordTable {
  readonly isTable: boolean
  /** The loaded rows. While a search starts or has failed, those of the previous one. */
  readonly rows: readonly RecordPreview[]
  /** True if the rows are all matches in the range. */
  readonly isComplete: boolean
  /** All columns of the table mode in their order, also the hidden ones. */
  readonly columns: readonly Column<RecordPreview>[]
  /** The ids of the visible columns in the present mode. */
  readonly visibleIds: readonly string[]
  readonly fields: ReadonlyMap<string, TableField>
  readonly schemas: readonly (readonly DeclaredField[])[]
  readonly hasOmittedFields: boolean
  readonly layout: RecordLayout
  readonly setLayout: (layout: RecordLayout) => void
  readonly addColumns: (paths: readonly FieldPath[]) => void
  readonly sort: RecordSort | null
  readonly sortRows: (rows: readonly RecordPreview[]) => readonly RecordPreview[]
  readonly onVisibleRows: (rows: readonly RecordPreview[]) => void
}

const NO_ROWS: readonly RecordPreview[] = []

export function useRecordTable(messages: MessageBrowserState, highlight: Highlighter): RecordTable {
  const { scan, layout, setLayout, formats, savedView } = messages
  const { model, state, staleRows } = scan
  const { timeZone } = useSettings().settings
  const isLive = scan.input?.from.type === 'live'
  const rows = staleRows.length > 0 && state !== 'ended' && state !== 'paused' ? staleRows : model.rows
  // Another format gives other fields. Until its scan starts, the rows are still those of the earlier format.
  const scannedFormat = JSON.stringify((scan.input?.formats ?? formats).value)
  const catalog = useMemo(() => ({ scannedFormat, fields: new FieldCatalog() }), [scannedFormat]).fields
  const [visible, setVisible] = useState({ catalog, rows: NO_ROWS })
  const isStale = rows !== model.rows
  const onVisibleRows = useCallback(
    (visibleRows: readonly RecordPreview[]) => setVisible({ catalog, rows: isStale ? NO_ROWS : visibleRows }),
    [catalog, isStale],
  )
  const { addedFields } = layout
  const seen = useMemo(() => {
    const maxCharacters = MAX_OBSERVED_CHARACTERS[isLive ? 'live' : state === 'ended' ? 'ended' : 'running']
    return catalog.observe(model.rows, { addedFields, maxCharacters, canWiden: !isLive })
  }, [catalog, model.rows, addedFields, isLive, state])
  const {
    fields: seenFields,
    schemaKeys,
    keyLength,
    positionLength,
    hasKeys,
    ...facts
  } = useMemo(() => {
    if (visible.catalog !== catalog) return seen
    return catalog.observe(visible.rows, {
      addedFields,
      maxCharacters: Number.POSITIVE_INFINITY,
      canWiden: false,
    })
  }, [catalog, seen, visible, addedFields])
  const schemas = useDeclaredFields(schemaKeys, seenFields)
  const fields = useMemo(() => {
    const savedFields =
      savedView?.columns.flatMap((id) => [pathOfColumn(id) ?? []]).filter((path) => path.length > 0) ?? []
    return listTableFields(seenFields, schemas, [...addedFields, ...savedFields])
  }, [seenFields, schemas, addedFields, savedView])
  // In the matches of a filter, a field can be the same only because of the filter.
  const isUnfiltered =
    scan.input?.filters.length === 0 && scan.input.predicate === '' && model.rows.length > 0
  const hasSeenUnfiltered = useStickyFlag(isUnfiltered, true)
  const hasEnoughRows = facts.hasEnoughRows && hasSeenUnfiltered
  const quietIds = useMemo(
    () => new Set(listQuietColumns({ fields: seenFields, hasEnoughRows, hasKeys }, addedFields, savedView)),
    [seenFields, hasEnoughRows, hasKeys, addedFields, savedView],
  )
  const hasDates = useStickyFlag(
    useMemo(() => hasRecordsFromOtherDays(rows, timeZone, nowMs()), [rows, timeZone]),
    isLive,
  )
  // It depends on the window and not on the table, so that opening the inspector moves no column.
  const isNarrow = !useMediaQuery('(min-width: 1600px)', undefined, { getInitialValueInEffect: false })
  const showsAborted = messages.view.hasUncommitted
  const columns = useMemo(() => {
    const options = { fields, timeZone, hasDates, highlight, positionLength, showsAborted }
    return orderColumns(
      tableColumns({
        ...options,
        zone: columnZoneLabel(timeZone, nowMs()),
        keyLength,
        isNarrow,
      }).map((column) => (quietIds.has(column.id) ? { ...column, isHiddenByDefault: true } : column)),
      layout.order,
    )
  }, [
    fields,
    timeZone,
    hasDates,
    highlight,
    positionLength,
    showsAborted,
    keyLength,
    isNarrow,
    quietIds,
    layout.order,
  ])
  const isTable = layout.mode === null ? facts.isStructured === true : layout.mode === 'table'
  const sort = isTable ? messages.sort : null
  return {
    isTable,
    rows,
    isComplete: isComplete(scan),
    columns,
    visibleIds: isTable
      ? columns.filter((column) => isColumnVisible(column, layout)).map(({ id }) => id)
      : ['record', 'timestamp', 'key', ...addedFields.map(fieldColumnId), 'value'],
    fields: useMemo(() => new Map(fields.map((field) => [field.id, field])), [fields]),
    schemas,
    hasOmittedFields: facts.hasOmittedFields,
    layout,
    setLayout,
    addColumns: useCallback(
      (paths) =>
        setLayout(
          addFields(
            layout,
            columns.map(({ id }) => id),
            paths,
          ),
        ),
      [layout, setLayout, columns],
    ),
    sort,
    sortRows: useMemo(
      () => (sort === null ? (unsortedRows) => unsortedRows : createRecordSorter(sort)),
      [sort],
    ),
    onVisibleRows,
  }
}

function isComplete({ model, state, input }: Scan): boolean {
  return state === 'ended' && model.end === 'end' && input?.from.type !== 'live' && !hasOmissions(model)
}

/** Without its schema, a column has the type of its values. */
function useDeclaredFields(
  schemaKeys: readonly (number | string)[],
  seenFields: SeenFields['fields'],
): readonly (readonly DeclaredField[])[] {
  // The first names tell which message of a Protobuf schema the records have.
  const names = [
    ...new Set([...seenFields.values()].flatMap(({ storedPath }) => storedPath?.[0] ?? [])),
  ].slice(0, MESSAGE_NAME_COUNT)
  const client = useClient()
  const connectionId = useConnectionId()
  return useQueries({
    queries: schemaKeys.map((schemaKey) => ({
      ...contractQuery(client, 'messages.fields', { connectionId, schemaKey, names }),
      staleTime: Number.POSITIVE_INFINITY,
      retry: false,
    })),
    combine: listLoadedSchemas,
  })
}

function listLoadedSchemas(
  results: readonly { readonly data: DeclaredField[] | undefined }[],
): DeclaredField[][] {
  return results.flatMap(({ data }) => (data === undefined ? [] : [data]))
}

/** Stays true while `isSticky`, as during a live tail, whose old rows are dropped. */
function useStickyFlag(isOn: boolean, isSticky: boolean): boolean {
  const [wasOn, setWasOn] = useState(isOn)
  const staysOn = isOn || (wasOn && isSticky)
  if (staysOn !== wasOn) setWasOn(staysOn)
  return staysOn
}
