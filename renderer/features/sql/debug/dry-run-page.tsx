import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { FlaskConical, Terminal } from 'lucide-react'
import { useLayoutEffect, useState } from 'react'
import { formatInteger } from '#broker/data'
import { approximate } from '#contract/caveat'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { HAS_RECORDS_META } from '../../../domain/records/use-masking.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useCurrentPage, useOpenPage } from '../../../navigation/navigation.tsx'
import { Badge } from '../../../ui/badge.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { Page } from '../../../ui/layout/page.tsx'
import { SplitPane } from '../../../ui/layout/split-pane.tsx'
import { Progress } from '../../../ui/progress.tsx'
import { newQueryLink } from '../query-tabs.ts'
import { explainNoOutput } from './debug-text.ts'
import { DryRunSide } from './dry-run-side.tsx'
import { changeDryRunState, type DryRunState, initializeDryRunTab, useDryRunState } from './dry-run-tabs.ts'
import { DryRunToolbar, NEW_INPUT } from './dry-run-toolbar.tsx'
import { InputList } from './input-list.tsx'
import { ItemSteps } from './item-steps.tsx'
import { OriginLink, useTimeText } from './record-parts.tsx'
import { describeComparison, ReviewDialog } from './review-dialog.tsx'
import { SaveTestPanel } from './save-test-panel.tsx'
import { type Move, moveCursor } from './stepping.ts'
import { type OpenDryRun, useDryRun } from './use-dry-run.ts'
import { WindowTimeline } from './window-timeline.tsx'
import '../sql.css'
import type { Stage } from '#contract/types/query-stages'
import { Notice } from '../../../ui/notice.tsx'

/** A smaller run follows each edit so fast that a progress bar would only flicker. */
const SLOW_RECORD_COUNT = 10_000
const NO_ROWS: [] = []

/** The input on the left, the SQL and the steps of one record in the middle, and the output on the right. */
export function DryRunPage() {
  const { path } = useCurrentPage()
  useLayoutEffect(() => initializeDryRunTab(path), [path])
  return <DryRunTab key={path} path={path} />
}

function DryRunTab({ path }: { readonly path: string }) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const state = useDryRunState()
  const change = (next: Partial<DryRunState>) => changeDryRunState(path, next)
  const dryRun = useDryRun(path, state)
  const { run, status } = dryRun
  const [panel, setPanel] = useState<'test' | 'review' | null>(null)
  const { index, frame, shownCount, error } = useFrame(run, state)
  const { traces = [], stages = [], rows = NO_ROWS, openWindows = null } = frame ?? {}
  const hasItems = run !== null && run.items.length > 0
  const move = (kind: Move) =>
    change(
      moveCursor({ ...state, index }, kind, {
        ...state,
        items: run?.items ?? [],
        reachedCount: traces.length,
      }),
    )
  const goTo = (position: number) => change({ index: position, stageCount: null })
  const advance = (timeMs: number) =>
    change({
      advances: [
        ...state.advances.map((other) =>
          other.index > index ? { ...other, index: other.index + 1 } : other,
        ),
        { index: index + 1, timeMs },
      ],
      index: index + 1,
      stageCount: null,
    })
  const stage =
    run?.text === state.text ? stages.find(({ id }) => id === traces[shownCount - 1]?.stageId) : undefined
  const problem =
    status.type === 'problem' && status.text === state.text && status.end > status.start ? status : null
  const origin = run?.items[index]?.origin
  const timedTrace = traces.findLast((trace) => isTimed(stages.find(({ id }) => id === trace.stageId)))
  const details = hasItems ? (
    <div className="sql-column" data-outdated={status.type !== 'idle'}>
      <div className="sql-bar">
        <strong className="fill">{origin ? 'This record' : 'Stream time moves'}</strong>
        {origin && <OriginLink origin={origin} label="Open in the topic" />}
      </div>
      <ItemSteps traces={traces} stages={stages} shownCount={shownCount} />
      {stages.some(isTimed) && (
        <WindowTimeline trace={timedTrace} openWindows={openWindows} onAdvance={advance} />
      )}
    </div>
  ) : (
    <NoInput isEmpty={run !== null} state={state} onChange={change} />
  )
  const editor = (
    <CodeEditor
      label="SQL of the dry run"
      language="sql"
      wrapsLines
      placeholder="Write a query"
      value={state.text}
      onChange={(text) => change({ text })}
      activeRange={stage?.span}
      problems={problem ? [problem] : []}
    />
  )
  const middle = (
    <SplitPane
      label="Resize the steps"
      storageKey="dry-run-steps"
      sidePosition="bottom"
      initialSize={Math.max(300, window.innerHeight - 350)}
      minSize={160}
      maxSize={window.innerHeight - 240}
      main={editor}
      side={details}
    />
  )
  const side =
    hasItems &&
    (panel === 'test' ? (
      <SaveTestPanel runId={run.runId} index={index} onClose={() => setPanel(null)} />
    ) : (
      <DryRunSide
        run={run}
        subject={{ runId: run.runId, index }}
        stageId={stage?.id ?? null}
        stages={stages}
        rows={rows}
      />
    ))
  const waitReason =
    hasItems && status.type === 'idle' && run.text === state.text
      ? null
      : 'The dry run has no current result.'
  return (
    <Page
      title={run?.effect ? run.stages.at(-1)?.title : 'Query'}
      isTitleMonospaced
      summary={
        <>
          <Badge>Dry run</Badge>No topic or group is created.
        </>
      }
      actions={
        <>
          {run?.comparison && (
            <Button variant="quiet" onClick={() => setPanel('review')}>
              {describeComparison(run.comparison)}
            </Button>
          )}
          <Button
            icon={<FlaskConical size={13} />}
            disabledReason={waitReason}
            onClick={() => setPanel('test')}
          >
            Save as test
          </Button>
          <IconButton
            label="Open in the SQL editor"
            icon={<Terminal size={15} />}
            onClick={() => openPage(newQueryLink(connectionId, { engine: 'streaming', draft: state.text }))}
          />
          {run?.effect && (
            <Button
              variant="primary"
              disabledReason={hasItems ? waitReason : null}
              onClick={() => setPanel('review')}
            >
              Review and apply
            </Button>
          )}
        </>
      }
      toolbar={<DryRunToolbar state={state} onChange={change} onMove={hasItems ? move : null} />}
    >
      <Notices {...dryRun} error={error} />
      <div className="sql-page sql-column debug-run">
        <SplitPane
          label="Resize the input"
          storageKey="dry-run-input"
          sidePosition="left"
          initialSize={344}
          minSize={200}
          maxSize={700}
          side={hasItems ? <InputList run={run} index={index} onSelect={goTo} /> : null}
          main={
            <SplitPane
              label="Resize the output"
              storageKey="dry-run-output"
              initialSize={Math.round(window.innerWidth / 4.2)}
              minSize={240}
              maxSize={800}
              main={middle}
              side={side || null}
            />
          }
        />
      </div>
      {panel === 'review' && run?.effect && (
        <ReviewDialog
          run={run}
          effect={run.effect}
          onClose={() => setPanel(null)}
          onGoTo={(position) => {
            goTo(position)
            setPanel(null)
          }}
        />
      )}
    </Page>
  )
}

/** Only windows and joins of two streams depend on stream time. */
function isTimed(stage: Stage | undefined): boolean {
  return stage?.title === 'Window' || (stage?.kind === 'join' && /^WITHIN/i.test(stage.detail))
}

/** Loads what the stages did with the current item. */
function useFrame(run: OpenDryRun | null, state: DryRunState) {
  const { items = [], runId = '', stages = [] } = run ?? {}
  // Rows of a joined table can follow the last record of the stream.
  const topic = state.start.type === 'record' ? state.start.origin.topic : stages[0]?.detail
  const lastIndex =
    stages.some(({ kind, stateBytes }) => kind === 'source' && stateBytes !== null) ||
    state.start.type === 'record'
      ? items.findLastIndex(({ origin }) => origin?.topic === topic)
      : -1
  const index = Math.max(0, Math.min(state.index ?? (lastIndex < 0 ? Infinity : lastIndex), items.length - 1))
  const { data: frame, error } = useQuery({
    ...contractQuery(useClient(), 'streamDebug.item', { connectionId: useConnectionId(), runId, index }),
    meta: HAS_RECORDS_META,
    enabled: items.length > 0,
    placeholderData: keepPreviousData,
    staleTime: Infinity,
    gcTime: 10_000,
  })
  return {
    index,
    frame,
    error,
    shownCount: Math.min(state.stageCount ?? Infinity, frame?.traces.length ?? 0),
  }
}

function Notices({
  run,
  status,
  cancel,
  retry,
  error,
}: ReturnType<typeof useDryRun> & { readonly error: Error | null }) {
  const timeText = useTimeText()
  const explanation = run?.items.length ? explainNoOutput(run.stages, run.openWindows, timeText) : null
  const problem = status.type === 'problem' ? status.message : error && errorMessage(error)
  if (status.type === 'progress' && (run === null || status.totalCount > SLOW_RECORD_COUNT))
    return (
      <Notice role="status">
        {status.step} {formatInteger(status.doneCount)} of {formatInteger(status.totalCount)} records
        <span className="sql-progress">
          <Progress label={status.step} ratio={status.doneCount / Math.max(1, status.totalCount)} />
        </span>
        <Button isSmall onClick={cancel}>
          Cancel
        </Button>
      </Notice>
    )
  if (problem)
    return (
      <Notice role="alert">
        <span className="fill">{problem}</span>
        <Button isSmall onClick={retry}>
          Run again
        </Button>
      </Notice>
    )
  return (
    <CaveatNotes
      caveats={[
        ...(run?.caveats ?? []),
        ...(explanation === null ? [] : [approximate('hint', `No output. ${explanation}`)]),
      ]}
    />
  )
}

function NoInput({
  isEmpty,
  state,
  onChange,
}: {
  readonly isEmpty: boolean
  readonly state: DryRunState
  readonly onChange: (change: Partial<DryRunState>) => void
}) {
  if (!isEmpty)
    return (
      <EmptyState title="No run yet">
        A dry run shows what each step of a query does with real records.
      </EmptyState>
    )
  return (
    <EmptyState
      title={
        ['newest', 'earliest'].includes(state.start.type)
          ? 'The topics of this query have no records'
          : 'No records in this range'
      }
      action={
        <Button onClick={() => onChange({ ...NEW_INPUT, start: { type: 'newest' } })}>
          Read the newest records
        </Button>
      }
    />
  )
}
