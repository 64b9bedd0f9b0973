/**
 * Shows a planned offset reset: a summary, a row per partition, the records around the new offset, and the equivalent
 * CLI command.
 */

import { useMediaQuery } from '@mantine/hooks'
import { useMemo } from 'react'
import { z } from 'zod'
import { formatInteger, plural } from '#broker/data'
import { listMessages, selectCaveats } from '#contract/caveat'
import { listResetPermissions } from '#contract/kafka/access'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { useMissingPermissions } from '../../domain/access/use-missing-permissions.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { AddTopic } from './add-topic.tsx'
import { estimateCatchUpMs } from './catch-up.ts'
import { CommandBar } from './command-bar.tsx'
import { describeStartPosition, missingValueText, partitionKey, type ResetDraft } from './draft.ts'
import { NearbyRecordsPanel } from './nearby-records.tsx'
import { buildPlanRows, calculateTotals, lagAfterReset } from './plan-rows.ts'
import { PlanSummary } from './plan-summary.tsx'
import { describeResetScope, planNotices } from './plan-text.ts'
import { AxisRange } from './timeline/time-axis.ts'
import { TimelinesPanel } from './timeline/timelines-panel.tsx'
import { useAxisWindow } from './timeline/use-timelines.ts'
import { clientsJoinedAt, useResetHistory } from './use-history.ts'
import type { ResetPlan } from './use-plan.ts'

const TALL_WINDOW_MEDIA_QUERY = '(min-height: 900px)'
const CollapsedTopics = z.record(z.string(), z.boolean())

export interface PlanViewProps {
  readonly groupId: string
  /** The planned offsets. After the reset is applied, these are the resulting offsets. */
  readonly partitions: readonly PlannedOffset[]
  readonly draft: ResetDraft
  readonly isDragging: boolean
  readonly isApplied: boolean
  /** False until the user has entered the value that the reset strategy needs, such as an offset. */
  readonly isDraftComplete: boolean
  readonly isOutdated: boolean
  readonly problem: Error | null
  /** The plan from which the CLI command is built. */
  readonly plan: ResetPlan | undefined
  readonly onChange: (draft: ResetDraft) => void
  readonly onPreview: (draft: ResetDraft | null) => void
}

export function PlanView(props: PlanViewProps) {
  const { draft, isApplied, isDragging, isOutdated, isDraftComplete, problem, plan, onChange } = props
  // The initial time is not the user's, so it deserves no warning.
  const partitions = useMemo(
    () => (draft.isUntouched ? props.partitions.map((row) => ({ ...row, note: null })) : props.partitions),
    [props.partitions, draft.isUntouched],
  )
  const { timeZone } = useSettings().settings
  const isTallWindow = useMediaQuery(TALL_WINDOW_MEDIA_QUERY, undefined, { getInitialValueInEffect: false })
  const [range, setRange] = usePageState<AxisRange>(
    'reset.range',
    'fit',
    (value) => AxisRange.safeParse(value).data ?? null,
  )
  const [collapsedTopics, setCollapsedTopics] = usePageState<z.infer<typeof CollapsedTopics>>(
    'reset.folded',
    {},
    (value) => CollapsedTopics.safeParse(value).data ?? null,
  )
  const [activeKey, setActiveKey] = usePageState('reset.active', '', (value) =>
    typeof value === 'string' ? value : null,
  )
  const isSelected = useMemo(() => createSelectionPredicate(draft, isApplied), [draft, isApplied])
  const rows = useMemo(
    () =>
      buildPlanRows(partitions, {
        isSelected,
        // If the window is not tall, topics without selected partitions are collapsed by default.
        isCollapsed: (topic, selectedCount) =>
          collapsedTopics[topic] ?? (!isTallWindow && selectedCount === 0),
      }),
    [partitions, isSelected, collapsedTopics, isTallWindow],
  )
  const axisWindow = useAxisWindow({ draft, range, partitions, isDragging })
  const history = useResetHistory(props.groupId, axisWindow.window)
  const joinedClientsText = draft.strategy === 'time' ? clientsJoinedAt(history, draft.timestampMs) : null
  const selectedPartitions = partitions.filter(isSelected)
  const selectedTopics = selectedPartitions.map(({ topic }) => topic)
  const refusal = useMissingPermissions(listResetPermissions(props.groupId, selectedTopics))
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
        totals={isDraftComplete || draft.moved.length > 0 ? calculateTotals(partitions) : null}
        scope={
          isDraftComplete
            ? describeResetScope(partitions, {
                isSelected,
                start: `${describeStartPosition(draft, timeZone, axisWindow.nowMs)}${joinedClientsText === null ? '' : `, when ${joinedClientsText} joined`}`,
              })
            : missingValueText(draft)
        }
        catchUpMs={estimateCatchUpMs(lagAfterReset(partitions), history.points)}
        notices={
          problem === null
            ? [
                ...(refusal === null ? [] : [refusal]),
                ...planNotices(
                  // The first time is not the user's choice, so there is nothing to warn of.
                  draft.isUntouched ? partitions.filter(({ error }) => error !== null) : partitions,
                  axisWindow.commonTimeMs !== null,
                  ['time', 'ago'].includes(draft.strategy) && draft.moved.length === 0 && !draft.isUntouched,
                ),
                ...listMessages(selectCaveats(plan?.caveats, 'topics')),
              ]
            : [errorMessage(problem)]
        }
        isOutdated={isOutdated}
      />
      <TimelinesPanel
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
        onCollapse={(topic, isCollapsed) => setCollapsedTopics({ ...collapsedTopics, [topic]: isCollapsed })}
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
        isNewOffset={activePartition !== undefined && activePartition.newOffset !== null}
        counts={isTallWindow ? { before: 4, after: 5 } : { before: 2, after: 3 }}
      />
      {plan !== undefined && isDraftComplete && <CommandBar command={plan.command} fileContent={plan.file} />}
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
