import { useCallback, useEffect, useMemo, useRef, useState } from 'react'
import { z } from 'zod'
import { DEFAULT_VIEW, isFiltered, MAX_CONDITIONS, type MessagesView } from '#contract/app/views'
import type { RecordDetail, RecordPreview } from '#contract/kafka/messages'
import { RUN_HEADER } from '#contract/kafka/producing'
import type { Condition } from '#contract/types/condition'
import { formatPinnedTime } from '#logic/filter/pinned-time'
import { fieldColumnId } from '#logic/records/cells'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { createHighlighter } from '../../domain/records/highlight.ts'
import { removeField, setVisible } from '../../domain/records/table/arrange-columns.ts'
import { recordRowKey } from '../../domain/records/table/columns.tsx'
import type { MessagesTabProps } from '../../navigation/feature.ts'
import { useSearchState } from '../../navigation/navigation.tsx'
import type { DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { InspectorBeside } from '../../ui/layout/inspector-panel.tsx'
import { StatusBarText, useInspector } from '../../ui/layout/slots.tsx'
import { type FilterActions, FilterActionsContext } from './filter-actions.ts'
import { RecordInspector } from './inspector/record-inspector.tsx'
import { MessagesToolbar } from './messages-toolbar.tsx'
import { ProduceBeside } from './produce/produce-beside.tsx'
import { ProducePanel } from './produce/produce-panel.tsx'
import { useCopyToDraft } from './produce/use-copy-to-draft.tsx'
import { useFocusOnOpen } from './produce/use-focus-on-open.ts'
import { RecordGrid } from './record-grid.tsx'
import { RecreatedTopicNote } from './recreated-topic-note.tsx'
import { storeScanSpeed } from './run/scan-speed.ts'
import { ScanStatusBar } from './run/scan-status-bar.tsx'
import { failedPartitions } from './scan/scan-model.ts'
import { DeadLettersNote, LiveGapNote, ScanNotes, UnreadTailNote } from './scan-notes.tsx'
import { formatScanSummary } from './scan-summary.ts'
import { OwnTopicActions, useEditInOwnTopic } from './several-topics.tsx'
import { ColumnsButton } from './table/columns-button.tsx'
import { FieldNotes, SortNote, XmlOffer } from './table/table-notes.tsx'
import { type RecordTable, useRecordTable } from './table/use-record-table.ts'
import { UnknownFieldNotes } from './unknown-field-note.tsx'
import { useComparison } from './use-comparison.tsx'
import { useCopyAs, useWholeRecord } from './use-copy-as.ts'
import { useLinkedRecord } from './use-linked-record.ts'
import { type MessageBrowserState, useMessages } from './use-messages.ts'
import { useOpenRecord } from './use-open-record.ts'
import './messages.css'
import './table/table.css'

const MODES = [
  { value: 'table', label: 'Table' },
  { value: 'json', label: 'JSON' },
] as const

const SearchParams = z.object({ produce: z.boolean().catch(false) })

/** The message browser of a topic, with the inspector or the Produce panel beside its records. */
export function MessagesTab(props: MessagesTabProps) {
  const messages = useMessages(props)
  // The first render only starts the scan, so that the back end reads while the page is drawn.
  const [hasStarted, setHasStarted] = useState(messages.scan.state !== 'idle')
  useEffect(() => setHasStarted(true), [])
  return hasStarted ? <MessageBrowser {...props} messages={messages} /> : null
}

function MessageBrowser({
  messages,
  ...props
}: MessagesTabProps & { readonly messages: MessageBrowserState }) {
  const { topic, topics, partitionCount } = props
  const [search, setSearch] = useSearchState(SearchParams)
  const produce = search.produce && topics === undefined
  const { view, scan, refresh, change } = messages
  const openRecord = useOpenRecord(messages)
  const { selectedRow, openRow, select } = openRecord
  // The record that was just produced. It is shown only until the filter or range changes.
  const [justSent, setJustSent] = useState<{
    readonly row: RecordPreview
    readonly view: MessagesView
  } | null>(null)
  const openProducePanel = useCallback(() => setSearch({ produce: true }), [setSearch])
  const { editAsNew: copyToDraft, dialog } = useCopyToDraft(topic, openProducePanel)
  const editAsNew = useEditInOwnTopic(topic, copyToDraft)
  // Do not focus the Produce panel while a dialog is asking whether to replace the draft.
  const producePanelRef = useFocusOnOpen(produce && dialog === false)
  const gridRef = useRef<DataTableHandle>(null)
  const { table, actions } = useTableWithActions(messages, select)
  useStopShortcut(messages)
  useSaveScanSpeed(messages)
  useScrollToTop(view, gridRef)
  useScrollToTop(messages.sort, gridRef)
  useLinkedRecord(messages, openRecord, gridRef)
  const hasRoomForInspector = useExclusivePanel(produce, () => setSearch({ produce: false }))
  return (
    <FilterActionsContext value={actions}>
      <ProduceBeside
        main={
          <>
            <MessagesToolbar
              {...props}
              messages={messages}
              table={table}
              onRefresh={() => {
                setJustSent(null)
                scan.noteRefresh()
                refresh()
              }}
              onFocusRows={() => gridRef.current?.focus()}
            />
            <RecordsPane
              {...props}
              messages={messages}
              table={table}
              actions={actions}
              gridRef={gridRef}
              opensInspector={hasRoomForInspector}
              active={selectedRow}
              onActive={select}
              justSent={justSent?.view === view ? justSent.row : null}
              onProduce={openProducePanel}
              onEditAsNew={editAsNew}
            />
          </>
        }
        side={
          produce ? (
            <ProducePanel
              panelRef={producePanelRef}
              topic={topic}
              partitionCount={partitionCount}
              onClose={() => setSearch({ produce: false })}
              onSent={(row) => {
                setJustSent({ row, view })
                if (scan.input?.from.type !== 'live') refresh()
              }}
              onFollowRun={(id) => {
                // Start a live tail of this bulk produce run. If the user has set a filter, do nothing, because
                // starting the tail would replace that filter.
                if (!isFiltered(view))
                  change({ ...DEFAULT_VIEW, conditions: [bulkRunCondition(id)], isLive: true })
              }}
              onShow={({ partition, offset }) => {
                const isProducedRecord = (row: RecordPreview) =>
                  row.partition === partition && row.offset === offset
                const row = [...(justSent === null ? [] : [justSent.row]), ...scan.model.rows].find(
                  isProducedRecord,
                )
                // If the record is already listed, select it and do not change the user's filter.
                if (row !== undefined && gridRef.current?.activate(recordRowKey(row)) === true) return
                messages.setSort(null)
                change({
                  ...DEFAULT_VIEW,
                  range: { from: `offset ${offset}`, to: '' },
                  order: 'oldest',
                  partitions: String(partition),
                })
              }}
            />
          ) : null
        }
      />
      <StatusBarText>
        <span>{formatScanSummary(scan, partitionCount)}</span>
      </StatusBarText>
      <OwnTopicActions topic={openRow?.topic} onFormatsChange={refresh}>
        <RecordInspector topic={openRow?.topic ?? topic} row={openRow} onEditAsNew={editAsNew} />
      </OwnTopicActions>
      {dialog}
    </FilterActionsContext>
  )
}

/** Returns a condition that matches the records of one bulk produce run. */
function bulkRunCondition(id: string): Condition {
  return { target: { type: 'header', name: RUN_HEADER }, operator: 'equals', value: id, isNegated: false }
}

interface RecordsPaneProps extends MessagesTabProps {
  readonly messages: MessageBrowserState
  readonly table: RecordTable
  readonly actions: FilterActions
  readonly gridRef: React.Ref<DataTableHandle>
  /** Whether selecting a row with the arrow keys opens the inspector. */
  readonly opensInspector: boolean
  readonly active: RecordPreview | null
  readonly onActive: (row: RecordPreview | null) => void
  readonly justSent: RecordPreview | null
  readonly onProduce: () => void
  readonly onEditAsNew: (record: RecordDetail) => void
}

/** Shows the scan progress, the record table, and a list of the partitions that could not be read. */
function RecordsPane({
  topic,
  partitionCount,
  messages,
  table,
  actions,
  active,
  onActive,
  opensInspector,
  offsetGapReason,
  onEditAsNew,
  ...rest
}: RecordsPaneProps) {
  const { view, change, scan, refresh, problem } = messages
  const { timeZone } = useSettings().settings
  const inspector = useInspector()
  const autoOpenInspector = useAutoOpenInspector()
  const copyAs = useCopyAs(topic, messages.formats)
  const withRecord = useWholeRecord(topic, messages.formats)
  const comparison = useComparison(topic, messages.formats)
  const { setOpen } = inspector
  const { isTable, layout, setLayout } = table
  const menu = useMemo(
    () => ({
      openInspector: () => setOpen(true),
      addCondition: actions.add,
      addColumn: actions.addColumn,
      removeColumn: (path: readonly string[]) =>
        setLayout(isTable ? setVisible(layout, [fieldColumnId(path)], false) : removeField(layout, path)),
      copyAs,
      withRecord,
      editAsNew: onEditAsNew,
      compareEntries: comparison.menuEntries,
    }),
    [setOpen, actions, isTable, layout, setLayout, comparison.menuEntries, copyAs, withRecord, onEditAsNew],
  )
  const activate = useCallback(
    (row: RecordPreview | null) => {
      onActive(row)
      if (row !== null && opensInspector) autoOpenInspector()
    },
    [onActive, autoOpenInspector, opensInspector],
  )
  return (
    // The table handles row selection by mouse and keyboard. This handler only opens the inspector after a click.
    <div className="scan-grid" onClick={(event) => isRowClick(event) && setOpen(true)}>
      <ScanStatusBar
        scan={scan}
        // After a refusal, the scan is that of the previous filter.
        isFiltered={
          messages.problem === null
            ? isFiltered(view)
            : Boolean(scan.input?.filters.length || scan.input?.predicate)
        }
        histogram={messages.histogram}
        newerRecordCount={messages.newerRecordCount}
        offsetGapReason={offsetGapReason}
        onSelectTimeRange={({ fromMs, toMs }) =>
          change({
            range: { from: formatPinnedTime(fromMs, timeZone), to: formatPinnedTime(toMs, timeZone) },
          })
        }
        sortNote={table.sort && <SortNote messages={messages} table={table} />}
      >
        <span className="table-controls">
          <XmlOffer messages={messages} table={table} />
          {isTable && <ColumnsButton table={table} />}
          {(isTable || table.fields.size > 0) && (
            <Segmented
              label="Show the values as"
              value={isTable ? 'table' : 'json'}
              options={MODES}
              onChange={(mode) => setLayout({ ...layout, mode })}
            />
          )}
        </span>
      </ScanStatusBar>
      <CaveatNotes
        caveats={[
          scan.model.heldBack ?? [],
          scan.model.deleted ?? [],
          scan.model.defaults ?? [],
          scan.model.bypass ?? [],
          // ScanNotes names the partitions that the scan cannot read either.
          failedPartitions(scan.model).length > 0 ? [] : (messages.histogram?.caveats ?? []),
        ].flat()}
      />
      <UnreadTailNote scan={scan} onReadAll={messages.readToLogEnd} />
      <LiveGapNote scan={scan} />
      <DeadLettersNote topic={topic} />
      <FieldNotes messages={messages} table={table} />
      <UnknownFieldNotes scan={scan} conditions={view.conditions} onChange={change} />
      <InspectorBeside>
        <RecordGrid
          {...rest}
          scan={scan}
          topic={topic}
          isFiltered={isFiltered(view)}
          conditions={view.conditions}
          problem={problem}
          isWholeTopic={view.range.from === '' && view.range.to === '' && view.partitions === ''}
          messages={messages}
          table={table}
          menu={menu}
          active={active}
          onActive={activate}
          onPreview={inspector.toggle}
          onRemoveCondition={(index) => change({ conditions: view.conditions.toSpliced(index, 1) })}
          onRetry={refresh}
        />
      </InspectorBeside>
      {rest.topics === undefined && (
        <RecreatedTopicNote topic={topic} rows={scan.model.rows} onRefresh={refresh} />
      )}
      <ScanNotes scan={scan} partitionCount={partitionCount} onRetry={refresh} />
      {comparison.dialog}
    </div>
  )
}

function useTableWithActions(messages: MessageBrowserState, select: FilterActions['select']) {
  const { view, change, formats, setFormats } = messages
  const { conditions, isCaseSensitive } = view
  const highlight = useMemo(
    () => createHighlighter(conditions, isCaseSensitive),
    [conditions, isCaseSensitive],
  )
  const add = useCallback(
    (condition: Condition) => change({ conditions: [...conditions, condition].slice(-MAX_CONDITIONS) }),
    [conditions, change],
  )
  const table = useRecordTable(messages, highlight)
  const { addColumns } = table
  const actions = useMemo(
    (): FilterActions => ({
      add,
      addColumn: (path) => addColumns([path]),
      select,
      highlight,
      formats,
      setFormats,
    }),
    [add, addColumns, select, highlight, formats, setFormats],
  )
  return { table, actions }
}

/** Stops the scan when the user presses `Ctrl+.` or `Cmd+.` anywhere on the page. */
function useStopShortcut({ scan }: MessageBrowserState): void {
  const { stop } = scan
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== '.' || !(event.ctrlKey || event.metaKey)) return
      event.preventDefault()
      stop()
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  }, [stop])
}

/** Scrolls to the top when the filter, the range or the sort changes, because the table then shows different records. */
function useScrollToTop(view: unknown, gridRef: React.RefObject<DataTableHandle | null>): void {
  const previousView = useRef(view)
  useEffect(() => {
    if (previousView.current !== view) gridRef.current?.scrollToTop()
    previousView.current = view
  }, [view, gridRef])
}

/** Stores the speed of the scan, to estimate the duration of the next scan. */
function useSaveScanSpeed({ scan }: MessageBrowserState): void {
  const { state, model, input } = scan
  useEffect(() => {
    if (state !== 'ended' || input === null || input.from.type === 'live') return
    const { scannedRecords: records, scannedBytes: bytes, elapsedMs: ms } = model
    // Batches from memory tell nothing about the link.
    if ((model.fetchedBytes ?? bytes) >= bytes / 2) storeScanSpeed(input.connectionId, { records, bytes, ms })
  }, [state, input, model])
}

/**
 * Only one panel fits beside the records: the inspector or the Produce panel. The panel that was
 * opened last replaces the other one. Returns whether there is room for the inspector.
 */
function useExclusivePanel(isProducePanelOpen: boolean, closeProducePanel: () => void): boolean {
  const { isOpen, setOpen } = useInspector()
  const previousStateRef = useRef({ wasProducePanelOpen: false, isOpen: false })
  useEffect(() => {
    const previous = previousStateRef.current
    previousStateRef.current = { wasProducePanelOpen: isProducePanelOpen, isOpen }
    if (!isProducePanelOpen || !isOpen) return
    if (previous.wasProducePanelOpen && !previous.isOpen) closeProducePanel()
    else setOpen(false)
  })
  return !isProducePanelOpen
}

/** Returns true for a click on a row. Returns false for the header, and for a click that ends a text selection. */
function isRowClick(event: React.MouseEvent): boolean {
  const isOnBody =
    event.target instanceof Element && event.target.closest('.table-body [role="row"]') !== null
  const hasSelectedCells =
    event.currentTarget.querySelectorAll('[role="gridcell"][aria-selected="true"]').length > 1
  return isOnBody && !event.shiftKey && !hasSelectedCells && document.getSelection()?.isCollapsed !== false
}

/**
 * Returns a callback that opens the inspector for the selected row. The callback does nothing after the user has closed
 * the inspector.
 */
function useAutoOpenInspector(): () => void {
  const { isOpen, setOpen } = useInspector()
  const wasOpen = useRef(isOpen)
  const isDismissed = useRef(false)
  useEffect(() => {
    isDismissed.current = wasOpen.current && !isOpen
    wasOpen.current = isOpen
  }, [isOpen])
  return useCallback(() => {
    if (!isDismissed.current) setOpen(true)
  }, [setOpen])
}
