/**
 * The record table of the message browser. During a live tail, the table stops adding new rows when the user scrolls or
 * selects a record.
 */

import { ArrowUp } from 'lucide-react'
import { type KeyboardEvent, type Ref, useCallback, useEffect, useMemo, useRef } from 'react'
import { plural } from '#broker/data'
import type { RecordPreview } from '#contract/kafka/messages'
import { fieldColumnId } from '#logic/records/cells'
import { namesTopics } from '#logic/records/scan-topics'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { moveColumn } from '../../domain/records/table/arrange-columns.ts'
import {
  hasRecordsFromOtherDays,
  isNumericField,
  measureKeyWidth,
  type RecordColumnOptions,
  recordColumns,
  recordRowKey,
  TOPIC_COLUMN,
} from '../../domain/records/table/columns.tsx'
import { describeFieldless } from '../../domain/records/table/field-cell.tsx'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { cx } from '../../lib/cx.ts'
import { columnZoneLabel } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { usePageState } from '../../navigation/page-state.ts'
import type { CellPoint } from '../../ui/data-table/columns.ts'
import type { DataTableProps } from '../../ui/data-table/data-table.tsx'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { useFilterActions } from './filter-actions.ts'
import { NoRecords, type NoRecordsProps } from './no-records.tsx'
import { type RecordMenuActions, recordMenu } from './record-menu.ts'
import { MATCH_COLUMN_ID, MATCH_MENU, measureMatches, withMatchColumn } from './table/match-column.tsx'
import { useHeaderMenu } from './table/use-header-menu.tsx'
import type { RecordTable } from './table/use-record-table.ts'
import { useColumnRoom } from './use-column-room.ts'
import { useFrozenRows } from './use-frozen-rows.ts'
import type { MessageBrowserState } from './use-messages.ts'
import { useRecordDeletion } from './use-record-deletion.tsx'
import { useRecordSelection } from './use-record-selection.ts'

export interface RecordGridProps extends NoRecordsProps {
  readonly messages: MessageBrowserState
  readonly table: RecordTable
  readonly menu: RecordMenuActions
  readonly gridRef: Ref<DataTableHandle>
  /** The last record that was sent from the Produce panel. It is shown as the first row until the scan returns it. */
  readonly justSent: RecordPreview | null
  readonly active: RecordPreview | null
  readonly onActive: (row: RecordPreview | null) => void
  readonly onPreview: () => void
}

const NO_ROWS: readonly RecordPreview[] = []

export function RecordGrid(props: RecordGridProps) {
  const { scan, topic, gridRef, table, menu, onActive } = props
  const { highlight, formats } = useFilterActions()
  const columnRoom = useColumnRoom()
  const { model, state } = scan
  const isLive = scan.input?.from.type === 'live'
  const isBusy = state === 'running' || state === 'idle'
  const hasFailed = state === 'failed'
  const { rows: visibleRows, sortRows } = table
  // Dims the previous results while the filter is invalid, and while a search has not found its first row.
  const isFilterInvalid = hasFailed && scan.error?.code === 'invalid-input'
  const isOutdated = visibleRows !== model.rows && !scan.staleRowsMatchFilter && props.isFiltered
  const frozenRows = useFrozenRows(visibleRows, { input: scan.input, receivedCount: model.matchedRecords })
  const { freeze, unfreeze } = frozenRows
  // A sort covers all loaded rows, also those that a frozen tail has not shown yet.
  const unsortedRows = table.sort === null ? frozenRows.rows : visibleRows
  const { rows, justSent } = useJustSent(
    useMemo(() => sortRows(unsortedRows), [sortRows, unsortedRows]),
    props,
  )
  const storedKey = usePersistedSelection(rows, props)
  const { namedPaths, shownPaths } = table
  const { addedFields } = table.layout
  const columns = useJsonColumns(table.isTable ? NO_ROWS : rows, {
    fields: useMemo(
      () => [...new Map([...namedPaths, ...addedFields].map((path) => [fieldColumnId(path), path])).values()],
      [namedPaths, addedFields],
    ),
    formats,
    highlight,
    justSent,
  })
  const sheetProps = useSheetProps(props, justSent)
  const isSeveral = namesTopics(scan.input)
  const jsonColumns = useMemo(
    // The time is what orders the records of several topics, so the key gives way before it.
    () =>
      isSeveral
        ? [TOPIC_COLUMN, ...columns.map((each) => (each.id === 'key' ? { ...each, priority: 0.5 } : each))]
        : columns,
    [isSeveral, columns],
  )
  const ownColumns = table.isTable ? table.columns : jsonColumns
  const showsKey = ownColumns.some(({ id }) => id === 'key')
  // Beside the topic, there is no room to repeat a short value.
  const showsValue = isSeveral && !table.isTable
  const matchLength = useMemo(
    () => (props.isFiltered ? measureMatches(visibleRows, shownPaths, { showsKey, showsValue }) : 0),
    [props.isFiltered, visibleRows, shownPaths, showsKey, showsValue],
  )
  const shownColumns = useMemo(() => withMatchColumn(ownColumns, matchLength), [ownColumns, matchLength])
  const { selectionEntries, selectionProps } = useRecordSelection(topic, rows)
  const { deletionEntry, deletionDialog } = useRecordDeletion(topic)
  const rowMenu = useCallback(
    (row: RecordPreview, clickedCell: CellPoint | null) => [
      ...recordMenu({ topic: row.topic ?? topic, row, clickedCell }, menu),
      ...selectionEntries(row),
      'divider' as const,
      deletionEntry(row),
    ],
    [topic, menu, selectionEntries, deletionEntry],
  )
  const scrollToTop = (event: { readonly currentTarget: Element }) => {
    unfreeze()
    event.currentTarget.closest('.record-grid')?.querySelector('[role="grid"]')?.scrollTo({ top: 0 })
  }
  const onKeyDown = (event: KeyboardEvent) => {
    columnRoom.onKeyDown(event)
    if (event.key !== 'Home' || frozenRows.newRowCount === null) return
    event.preventDefault()
    event.stopPropagation()
    scrollToTop(event)
  }
  return (
    <>
      <div
        className={cx('record-grid', (isFilterInvalid || isOutdated) && 'record-grid--earlier')}
        onKeyDownCapture={onKeyDown}
        // Freeze the rows of a live tail. Otherwise new rows would move the clicked row before the click ends.
        onPointerDownCapture={(event) => {
          if (!isInTableBody(event.target)) return
          freeze()
          columnRoom.onPointerDown(event)
        }}
      >
        <DataTable
          ref={gridRef}
          label={`Records of ${topic}`}
          rows={rows}
          rowKey={recordRowKey}
          columns={shownColumns}
          rowTone={(row) => (row === justSent?.row ? 'good' : undefined)}
          shouldReuseRowElements
          hidesColumns={!table.isTable || columnRoom.hidesColumns}
          storageKey="records"
          isLoading={
            isBusy && rows.length === 0 && !isLive && props.problem === null && model.scannedRecords === 0
          }
          initialActiveKey={storedKey}
          onScroll={(scrollTop) => {
            if (scrollTop > 0) freeze()
          }}
          onActiveChange={(row) => {
            freeze()
            onActive(row)
          }}
          onPreview={props.onPreview}
          onOpen={menu.openInspector}
          rowMenu={rowMenu}
          {...selectionProps}
          copyText={({ value }) => value.text}
          csv={false}
          {...(table.isTable && sheetProps)}
          error={
            state === 'failed' && rows.length === 0 && scan.error?.code !== 'invalid-input' ? (
              <LoadFailure what="Records" error={scan.error} onRetry={props.onRetry} />
            ) : undefined
          }
          empty={<NoRecords {...props} />}
        />
        {table.sort === null && frozenRows.newRowCount !== null && frozenRows.newRowCount > 0 && (
          <button type="button" className="newer-records" title="Home" onClick={scrollToTop}>
            <ArrowUp size={12} aria-hidden="true" />
            {plural(
              frozenRows.newRowCount,
              props.isFiltered ? 'newer match' : 'newer record',
              props.isFiltered ? 'newer matches' : 'newer records',
            )}
          </button>
        )}
      </div>
      {deletionDialog}
    </>
  )
}

/** Returns the properties that turn the list into a table with a column for each field. */
function useSheetProps({ messages, table }: RecordGridProps, justSent: RecordColumnOptions['justSent']) {
  const { columns, layout, setLayout, sort } = table
  const { highlight, formats } = useFilterActions()
  const headerMenu = useHeaderMenu(messages, table)
  return {
    isSorted: true,
    onVisibleRows: table.onVisibleRows,
    csv: { isIncomplete: !table.isComplete },
    preferences: {
      layout,
      sort,
      setSort: (next) => next?.columnId !== MATCH_COLUMN_ID && messages.setSort(next),
      setLayout: (change) => setLayout({ ...layout, ...change(layout) }),
    },
    sheet: {
      headerMenu: (columnId) => (columnId === MATCH_COLUMN_ID ? MATCH_MENU : headerMenu(columnId)),
      onMoveColumn: (columnId, targetId) =>
        setLayout(
          moveColumn(
            layout,
            columns.map(({ id }) => id),
            [columnId, targetId],
          ),
        ),
      spanOf: useCallback(
        (row: RecordPreview) => describeFieldless(row, { highlight, formats }),
        [highlight, formats],
      ),
      remarkOf: (row) =>
        row === justSent?.row ? <span className="just-sent">{justSent.remark}</span> : null,
    },
  } satisfies Partial<DataTableProps<RecordPreview>>
}

/**
 * Adds a "Just sent" label to the record that was just produced. Prepends the record to the rows if the scan has not
 * returned it.
 */
function useJustSent(scannedRows: readonly RecordPreview[], { justSent, scan }: RecordGridProps) {
  const hasScanEnded = scan.state !== 'running' && scan.state !== 'idle'
  return useMemo(() => {
    if (justSent === null) return { rows: scannedRows, justSent }
    const row = scannedRows.find(
      ({ partition, offset }) => partition === justSent.partition && offset === justSent.offset,
    )
    if (row !== undefined) return { rows: scannedRows, justSent: { row, remark: 'Just sent' } }
    const remark = hasScanEnded ? 'Just sent, outside the filter' : 'Just sent'
    return { rows: [justSent, ...scannedRows], justSent: { row: justSent, remark } }
  }, [scannedRows, justSent, hasScanEnded])
}

function useJsonColumns(
  rows: readonly RecordPreview[],
  {
    fields,
    highlight,
    formats,
    justSent,
  }: Pick<RecordColumnOptions, 'fields' | 'highlight' | 'formats' | 'justSent'>,
) {
  const { timeZone } = useSettings().settings
  const showsDates = useMemo(() => hasRecordsFromOtherDays(rows, timeZone, nowMs()), [rows, timeZone])
  const keyWidth = useMemo(() => measureKeyWidth(rows), [rows])
  // A string, so that new rows with the same result do not create new columns.
  const alignments = useMemo(
    () => fields.map((path) => (isNumericField(rows, path) ? 'r' : 'l')).join(''),
    [rows, fields],
  )
  return useMemo(
    () =>
      recordColumns({
        keyWidth,
        numericFlags: alignments.split('').map((alignment) => alignment === 'r'),
        zone: columnZoneLabel(timeZone, nowMs()),
        timeZone,
        hasDates: showsDates,
        fields,
        highlight,
        formats,
        justSent,
      }),
    [timeZone, showsDates, keyWidth, alignments, fields, highlight, formats, justSent],
  )
}

function isInTableBody(target: EventTarget): boolean {
  return target instanceof Element && target.closest('.table-body') !== null
}

const parseStoredKey = (storedValue: unknown) => (typeof storedValue === 'string' ? storedValue : null)

/**
 * Saves and restores which record is selected in this tab, even across a restart. Returns the key of the row to select
 * initially.
 */
function usePersistedSelection(
  rows: readonly RecordPreview[],
  { active, onActive, messages }: Pick<RecordGridProps, 'active' | 'onActive' | 'messages'>,
): string | null {
  const [storedKey, setStoredKey] = usePageState<string | null>('messages.selected', null, parseStoredKey)
  const initialKey = useRef(storedKey)
  if (messages.link !== null) initialKey.current = null // a link has its own selection
  const activeKey = active === null ? null : recordRowKey(active)
  const keyToRestore = activeKey === null ? initialKey.current : null
  useEffect(() => {
    const restoredRow =
      keyToRestore === null ? undefined : rows.find((row) => recordRowKey(row) === keyToRestore)
    if (restoredRow === undefined) return
    initialKey.current = null
    onActive(restoredRow)
  }, [rows, keyToRestore, onActive])
  useEffect(() => {
    if (activeKey !== null) setStoredKey(activeKey)
  }, [activeKey, setStoredKey])
  return initialKey.current
}
