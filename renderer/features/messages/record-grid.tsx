/** The records of the scan. A live tail does not scroll while the user reads a record. */
import { ArrowUp } from 'lucide-react'
import { type KeyboardEvent, type Ref, useCallback, useEffect, useMemo, useRef } from 'react'
import type { RecordPreview } from '#contract/messages'
import { Failure } from '../../domain/describe-error.tsx'
import { useSettings } from '../../domain/settings-context.tsx'
import { cx } from '../../lib/cx.ts'
import { plural } from '../../lib/format-number.ts'
import { zoneLabel } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { type CellPlace, DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { hasRecordsFromOtherDays, type RecordColumnOptions, recordColumns, recordKey } from './columns.tsx'
import type { FieldColumns } from './field-columns.ts'
import { useFilterActions } from './filter-actions.ts'
import { NoRecords, type NoRecordsProps } from './no-records.tsx'
import { type RecordMenuActions, recordMenu } from './record-menu.ts'
import { useHeldRows } from './use-held-rows.ts'

export interface RecordGridProps extends NoRecordsProps {
  readonly columns: FieldColumns
  readonly menu: RecordMenuActions
  readonly gridRef: Ref<DataTableHandle>
  /** The last record that was sent from the Produce panel. It is the first row until the scan has found it. */
  readonly justSent: RecordPreview | null
  readonly active: RecordPreview | null
  readonly onActive: (row: RecordPreview | null) => void
  readonly onPreview: () => void
}

export function RecordGrid(props: RecordGridProps) {
  const { scan, topic, gridRef, columns: fields, menu, onActive } = props
  const { highlight } = useFilterActions()
  const { model, state } = scan
  const isLive = scan.input?.from.type === 'live'
  const isBusy = state === 'running' || state === 'idle'
  const hasFailed = state === 'failed'
  const visibleRows = scan.staleRows.length > 0 && (isBusy || hasFailed) ? scan.staleRows : model.rows
  // Dims the previous results while the filter is invalid, and while a search has not found its first row.
  const isInvalid = hasFailed && scan.error?.code === 'invalid-input'
  const isOutdated = visibleRows !== model.rows && !scan.staleRowsMatchFilter && props.isFiltered
  const held = useHeldRows(visibleRows, { isLive, total: model.matchedRecords })
  const { hold, release } = held
  const { rows, justSent } = useJustSent(held.rows, props)
  const storedKey = useStoredRecord(rows, props)
  const columns = useRecordColumns(rows, { fields: fields.paths, highlight, justSent })
  const rowMenu = useCallback(
    (row: RecordPreview, place: CellPlace | null) => recordMenu({ topic, row, place }, menu),
    [topic, menu],
  )
  const scrollToTop = (event: { readonly currentTarget: Element }) => {
    release()
    event.currentTarget.closest('.record-grid')?.querySelector('[role="grid"]')?.scrollTo({ top: 0 })
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Home' || held.newerCount === null) return
    event.preventDefault()
    event.stopPropagation()
    scrollToTop(event)
  }
  return (
    <div
      className={cx('record-grid', (isInvalid || isOutdated) && 'record-grid--earlier')}
      onKeyDownCapture={onKeyDown}
      // Hold back new rows of a live tail. Otherwise they would move the clicked row before the click ends.
      onPointerDownCapture={(event) => isInBody(event.target) && hold()}
    >
      <DataTable
        ref={gridRef}
        label={`Records of ${topic}`}
        rows={rows}
        rowKey={recordKey}
        columns={columns}
        rowTone={(row) => (row === justSent?.row ? 'good' : undefined)}
        reusesRows
        storageKey="records"
        isLoading={isBusy && rows.length === 0 && !isLive && props.problem === null}
        initialActiveKey={storedKey}
        onScroll={(scrollTop) => {
          if (scrollTop > 0) hold()
        }}
        onActiveChange={(row) => {
          hold()
          onActive(row)
        }}
        onPreview={props.onPreview}
        onOpen={menu.open}
        rowMenu={rowMenu}
        copyText={({ value }) => value.text}
        error={
          state === 'failed' && rows.length === 0 && scan.error?.code !== 'invalid-input' ? (
            <Failure what="Records" error={scan.error} onRetry={props.onRetry} />
          ) : undefined
        }
        empty={<NoRecords {...props} />}
      />
      {held.newerCount !== null && held.newerCount > 0 && (
        <button type="button" className="newer-records" title="Home" onClick={scrollToTop}>
          <ArrowUp size={12} aria-hidden="true" />
          {plural(
            held.newerCount,
            props.isFiltered ? 'newer match' : 'newer record',
            props.isFiltered ? 'newer matches' : 'newer records',
          )}
        </button>
      )}
    </div>
  )
}

/** Labels the record that was just produced. Prepends it to the rows if the scan has not returned it. */
function useJustSent(found: readonly RecordPreview[], { justSent, scan }: RecordGridProps) {
  const isSettled = scan.state !== 'running' && scan.state !== 'idle'
  return useMemo(() => {
    if (justSent === null) return { rows: found, justSent }
    const row = found.find(
      ({ partition, offset }) => partition === justSent.partition && offset === justSent.offset,
    )
    if (row !== undefined) return { rows: found, justSent: { row, remark: 'Just sent' } }
    const remark = isSettled ? 'Just sent, outside the filter' : 'Just sent'
    return { rows: [justSent, ...found], justSent: { row: justSent, remark } }
  }, [found, justSent, isSettled])
}

function useRecordColumns(
  rows: readonly RecordPreview[],
  { fields, highlight, justSent }: Pick<RecordColumnOptions, 'fields' | 'highlight' | 'justSent'>,
) {
  const { timeZone } = useSettings().settings
  const hasDates = useMemo(() => hasRecordsFromOtherDays(rows, timeZone, nowMs()), [rows, timeZone])
  return useMemo(
    () => recordColumns({ zone: zoneLabel(timeZone, nowMs()), hasDates, fields, highlight, justSent }),
    [timeZone, hasDates, fields, highlight, justSent],
  )
}

function isInBody(target: EventTarget): boolean {
  return target instanceof Element && target.closest('.table-body') !== null
}

const asText = (stored: unknown) => (typeof stored === 'string' ? stored : null)

/**
 * Restores the selected record of the tab, even after a restart. Returns the id of the row to activate initially.
 */
function useStoredRecord(
  rows: readonly RecordPreview[],
  { active, onActive }: Pick<RecordGridProps, 'active' | 'onActive'>,
): string | null {
  const [storedKey, setStoredKey] = usePageState<string | null>('messages.selected', null, asText)
  const initialKey = useRef(storedKey)
  const activeKey = active === null ? null : recordKey(active)
  const missingKey = activeKey === null ? initialKey.current : null
  useEffect(() => {
    const found = missingKey === null ? undefined : rows.find((row) => recordKey(row) === missingKey)
    if (found === undefined) return
    initialKey.current = null
    onActive(found)
  }, [rows, missingKey, onActive])
  useEffect(() => {
    if (activeKey !== null) setStoredKey(activeKey)
  }, [activeKey, setStoredKey])
  return initialKey.current
}
