/**
 * Shows a planned offset reset: a summary, a row per partition, the records around the new offset, and the equivalent
 * CLI command.
 */
import { useMediaQuery } from '@mantine/hooks'
import { useMemo } from 'react'
import { z } from 'zod'
import type { PlannedOffset } from '#contract/offsets'
import { errorMessage } from '../../domain/describe-error.tsx'
import { useSettings } from '../../domain/settings-context.tsx'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { StatusBarText } from '../../ui/slots.tsx'
import { AddTopic } from './add-topic.tsx'
import { estimateCatchUpMs } from './catch-up.ts'
import { CommandBar } from './command-bar.tsx'
import { missingValueText, partitionKey, type ResetDraft, startText } from './draft.ts'
import { LanesPanel } from './lanes-panel.tsx'
import { NearbyRecordsPanel } from './nearby-records.tsx'
import { lagAfterReset, planRows, totalsOf } from './plan-rows.ts'
import { PlanSummary } from './plan-summary.tsx'
import { planNotices, scopeText } from './plan-text.ts'
import { AxisRange } from './time-axis.ts'
import { clientsJoinedAt, useResetHistory } from './use-history.ts'
import { useAxisWindow } from './use-lanes.ts'
import type { ResetPlan } from './use-plan.ts'

const TALL_WINDOW = '(min-height: 900px)'
const FoldedTopics = z.record(z.string(), z.boolean())

export interface PlanViewProps {
  readonly groupId: string
  /** The planned offsets. After the reset is applied, these are the resulting offsets. */
  readonly partitions: readonly PlannedOffset[]
  readonly draft: ResetDraft
  readonly isDragging: boolean
  readonly isApplied: boolean
  /** False until the user has entered the value that the reset strategy needs, such as an offset. */
  readonly isComplete: boolean
  readonly isOutdated: boolean
  readonly problem: Error | null
  /** The plan from which the CLI command is built. */
  readonly plan: ResetPlan | undefined
  readonly onChange: (draft: ResetDraft) => void
  readonly onPreview: (draft: ResetDraft | null) => void
}

export function PlanView(props: PlanViewProps) {
  const { partitions, draft, isApplied, isDragging, isOutdated, isComplete, problem, plan, onChange } = props
  const { timeZone } = useSettings().settings
  const isTallWindow = useMediaQuery(TALL_WINDOW, undefined, { getInitialValueInEffect: false })
  const [range, setRange] = usePageState<AxisRange>(
    'reset.range',
    'fit',
    (value) => AxisRange.safeParse(value).data ?? null,
  )
  const [foldedTopics, setFoldedTopics] = usePageState<z.infer<typeof FoldedTopics>>(
    'reset.folded',
    {},
    (value) => FoldedTopics.safeParse(value).data ?? null,
  )
  const [activeKey, setActiveKey] = usePageState('reset.active', '', (value) =>
    typeof value === 'string' ? value : null,
  )
  const isSelected = useMemo(() => createSelectionPredicate(draft, isApplied), [draft, isApplied])
  const rows = useMemo(
    () =>
      planRows(partitions, {
        isSelected,
        // If the window is not tall, topics without selected partitions are collapsed by default.
        isFolded: (topic, selectedCount) => foldedTopics[topic] ?? (!isTallWindow && selectedCount === 0),
      }),
    [partitions, isSelected, foldedTopics, isTallWindow],
  )
  const axisWindow = useAxisWindow({ draft, range, partitions, isDragging })
  const history = useResetHistory(props.groupId, axisWindow.window)
  const joinedClientsText = draft.strategy === 'time' ? clientsJoinedAt(history, draft.timestampMs) : null
  const selectedPartitions = partitions.filter(isSelected)
  const activePartition =
    partitions.find((row) => partitionKey(row) === activeKey) ?? selectedPartitions[0] ?? partitions[0]
  const offset =
    activePartition?.newOffset ?? (activePartition === undefined ? null : activePartition.committedOffset)
  if (partitions.length === 0)
    return (
      <EmptyState
        title="This group has no offsets"
        action={<AddTopic draft={draft} partitions={partitions} onChange={onChange} />}
      >
        Add the topics that the group will read.
      </EmptyState>
    )
  return (
    <>
      <PlanSummary
        totals={totalsOf(partitions)}
        scope={
          isComplete
            ? scopeText(partitions, {
                isSelected,
                start: `${startText(draft, timeZone, axisWindow.nowMs)}${joinedClientsText === null ? '' : `, when ${joinedClientsText} joined`}`,
              })
            : missingValueText(draft)
        }
        catchUpMs={estimateCatchUpMs(lagAfterReset(partitions), history.points)}
        notices={
          problem === null
            ? planNotices(partitions, axisWindow.commonTimeMs !== null)
            : [errorMessage(problem)]
        }
        isOutdated={isOutdated}
      />
      <LanesPanel
        partitions={partitions}
        rows={rows}
        draft={draft}
        axisWindow={axisWindow}
        history={history}
        range={range}
        isApplied={isApplied}
        isDragging={isDragging}
        rowHeightPx={isTallWindow ? 32 : 26}
        activeKey={activePartition === undefined ? null : partitionKey(activePartition)}
        onRangeChange={setRange}
        onActivate={setActiveKey}
        onFold={(topic, isFolded) => setFoldedTopics({ ...foldedTopics, [topic]: isFolded })}
        onChange={onChange}
        onPreview={props.onPreview}
      />
      <NearbyRecordsPanel
        position={
          activePartition === undefined || offset === null
            ? null
            : { topic: activePartition.topic, partition: activePartition.partition, offset: Number(offset) }
        }
        isDragging={isDragging}
        isNew={activePartition !== undefined && activePartition.newOffset !== null}
        counts={isTallWindow ? { before: 4, after: 5 } : { before: 2, after: 3 }}
      />
      {plan !== undefined && isComplete && <CommandBar command={plan.command} fileContent={plan.file} />}
      <StatusBarText>
        <span>
          {formatInteger(selectedPartitions.length)} of {plural(partitions.length, 'partition')} selected
        </span>
      </StatusBarText>
    </>
  )
}

function createSelectionPredicate(
  draft: ResetDraft,
  isApplied: boolean,
): (plannedOffset: PlannedOffset) => boolean {
  if (isApplied) return ({ isSelected }) => isSelected
  if (draft.selected === null) return () => true
  const keys = new Set(draft.selected.map(partitionKey))
  return (plannedOffset) => keys.has(partitionKey(plannedOffset))
}
