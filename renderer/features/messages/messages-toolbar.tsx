import { CopyPlus, Download, RefreshCw } from 'lucide-react'
import { useCallback, useRef, useState } from 'react'
import { isFiltered } from '#contract/app/views'
import { convertRange, pinTime, unpinTime } from '#logic/filter/pinned-time'
import { type FieldSamples, sampleFields } from '#logic/records/field-samples'
import { rangeLabel } from '#logic/records/range'
import { namesTopics, toOnlyTopic } from '#logic/records/scan-topics'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useOpenCopy } from '../../domain/copy/copy-draft.ts'
import { FilterField } from '../../domain/record-filter/filter-field.tsx'
import type { MessagesTabProps } from '../../navigation/feature.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { ExportDialog } from './export-dialog.tsx'
import { ExportTopicsDialog } from './export-topics-dialog.tsx'
import { OptionsButton } from './options-button.tsx'
import { RangeButton } from './range/range-button.tsx'
import { estimateScanDurationMs } from './run/scan-speed.ts'
import { type SearchCost, searchTexts } from './search-texts.ts'
import type { RecordTable } from './table/use-record-table.ts'
import { INVALID_FILTER_REASON, type MessageBrowserState } from './use-messages.ts'
import { ViewsButton } from './views/views-button.tsx'

export interface MessagesToolbarProps extends MessagesTabProps {
  readonly messages: MessageBrowserState
  readonly table: RecordTable
  readonly onRefresh: () => void
  /** Moves the focus to the record table. */
  readonly onFocusRows: () => void
}

/** Toolbar of the message browser: the filter field, the range and options menus, and the Refresh and Live buttons. */
export function MessagesToolbar(props: MessagesToolbarProps) {
  const { messages, topic, topics, partitionCount, onFocusRows } = props
  const { view, change, scan, problem } = messages
  const filterError =
    scan.state === 'failed' && scan.error?.code === 'invalid-input' ? scan.error.message : null
  const openCopy = useOpenCopy()
  const { timeZone } = useSettings().settings
  const problemText = problem ?? filterError
  return (
    <>
      <div className="page-toolbar messages-toolbar">
        {topics === undefined && <ViewsButton topic={topic} messages={messages} table={props.table} />}
        <FilterField
          {...view}
          getSamples={useSamples(messages)}
          texts={searchTexts(useSearchCost(messages))}
          problem={problemText}
          onChange={change}
          onFocusRows={onFocusRows}
        />
        <span className="messages-actions row">
          <RangeButton
            topic={topics === undefined ? topic : null}
            range={convertRange(view.range, unpinTime, timeZone)}
            isLive={view.isLive}
            onChange={(range) => change({ range: convertRange(range, pinTime, timeZone), isLive: false })}
          />
          <OptionsButton
            {...messages}
            topic={topics === undefined ? topic : null}
            partitionCount={partitionCount}
            onChange={change}
          />
          <span className="button-pair">
            <Button aria-label="Refresh" title="Refresh" onClick={props.onRefresh}>
              <RefreshCw size={13} aria-hidden="true" />
            </Button>
            <Button aria-pressed={messages.isLiveOn} className="live-button" onClick={messages.toggleLive}>
              <span className="live-dot" aria-hidden="true" />
              Live
            </Button>
          </span>
          {topics === undefined && (
            <IconButton
              label="Copy records"
              disabledReason={problemText && INVALID_FILTER_REASON}
              icon={<CopyPlus size={14} />}
              onClick={() => openCopy({ ...view, topic })}
            />
          )}
          <ExportButton messages={messages} isRefused={problemText !== null} />
        </span>
      </div>
      {problemText !== null && (
        <p className="filter-problem" role="alert">
          {problemText}
          {filterError !== null && scan.staleRows.length > 0 && ' The list shows the previous result.'}
        </p>
      )}
    </>
  )
}

function ExportButton({
  messages,
  isRefused,
}: {
  readonly messages: MessageBrowserState
  readonly isRefused: boolean
}) {
  const { scan, view } = messages
  const [isOpen, setOpen] = useState(false)
  const { input } = scan
  const only = input && toOnlyTopic(input)
  const dialogProps = {
    isFiltered: isFiltered(view),
    onClose: () => setOpen(false),
  }
  // After a refusal, `input` is that of the previous filter.
  const disabledReason = isRefused
    ? INVALID_FILTER_REASON
    : input === null
      ? 'No records have been read yet.'
      : null
  return (
    <>
      <IconButton
        label="Export"
        icon={<Download size={14} />}
        disabledReason={disabledReason}
        onClick={() => setOpen(true)}
      />
      {isOpen && only !== null && <ExportDialog scan={only} {...dialogProps} />}
      {isOpen && only === null && input !== null && <ExportTopicsDialog scan={input} {...dialogProps} />}
    </>
  )
}

/**
 * Returns a function that samples the JSON fields of the loaded records for filter suggestions. The function reuses the
 * previous samples if the current filter matches nothing.
 */
function useSamples({ scan }: MessageBrowserState): () => FieldSamples {
  const previousSamples = useRef<FieldSamples | null>(null)
  const { model, staleRows } = scan
  return useCallback(() => {
    const samples = sampleFields(model.rows.length > 0 ? model.rows : staleRows)
    const effectiveSamples = samples.documents.length > 0 ? samples : (previousSamples.current ?? samples)
    previousSamples.current = effectiveSamples
    return effectiveSamples
  }, [model.rows, staleRows])
}

/**
 * Estimates the size and duration of a search of the selected range. The size is based on the average size of the
 * records read so far.
 */
function useSearchCost({ view, scan, histogram }: MessageBrowserState): SearchCost {
  const connectionId = useConnectionId()
  const { timeZone } = useSettings().settings
  const recordCount = histogram?.recordCount ?? null
  const { scannedBytes, scannedRecords } = scan.model
  const estimatedBytes =
    recordCount === null || scannedRecords === 0 ? null : (recordCount * scannedBytes) / scannedRecords
  return {
    records: recordCount,
    bytes: estimatedBytes,
    ms: estimateScanDurationMs(connectionId, estimatedBytes),
    rangeLabel: rangeLabel(convertRange(view.range, unpinTime, timeZone)),
    isSeveral: namesTopics(scan.input),
    isLive: view.isLive,
    order: view.order,
  }
}
