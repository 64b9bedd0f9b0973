/** A plan: its effect, each partition, the records at the new offset, and the command. */
import { useMediaQuery } from '@mantine/hooks'
import { useMemo } from 'react'
import { z } from 'zod'
import type { PlannedOffset } from '#contract/offsets'
import { errorMessage } from '../../domain/describe-error.tsx'
import { useSettings } from '../../domain/settings-context.tsx'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { EmptyState } from '../../ui/empty-state.tsx'
import { StatusScope } from '../../ui/slots.tsx'
import { AddTopic } from './add-topic.tsx'
import { catchUpMs } from './catch-up.ts'
import { CommandBar } from './command-bar.tsx'
import { keyOf, missingValueText, type ResetDraft, startText } from './draft.ts'
import { LanesPanel } from './lanes-panel.tsx'
import { NearbyRecordsPanel } from './nearby-records.tsx'
import { lagAfter, planRows, totalsOf } from './plan-rows.ts'
import { PlanSummary } from './plan-summary.tsx'
import { noticesOf, scopeText } from './plan-text.ts'
import { AxisRange } from './time-axis.ts'
import { joinedAt, useResetHistory } from './use-history.ts'
import { useAxisWindow } from './use-lanes.ts'
import type { ResetPlan } from './use-plan.ts'

const TALL_WINDOW = '(min-height: 900px)'
const FoldedTopics = z.record(z.string(), z.boolean())

export interface PlanViewProps {
  readonly groupId: string
  /** The plan, or the result after it was applied. */
  readonly partitions: readonly PlannedOffset[]
  readonly draft: ResetDraft
  readonly isDragging: boolean
  readonly isApplied: boolean
  /** False while the strategy has no value. */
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
  const isTall = useMediaQuery(TALL_WINDOW, undefined, { getInitialValueInEffect: false })
  const [range, setRange] = usePageState<AxisRange>(
    'reset.range',
    'fit',
    (value) => AxisRange.safeParse(value).data ?? null,
  )
  const [folded, setFolded] = usePageState<z.infer<typeof FoldedTopics>>(
    'reset.folded',
    {},
    (value) => FoldedTopics.safeParse(value).data ?? null,
  )
  const [active, setActive] = usePageState('reset.active', '', (value) =>
    typeof value === 'string' ? value : null,
  )
  const isSelected = useMemo(() => selectionOf(draft, isApplied), [draft, isApplied])
  const rows = useMemo(
    () =>
      planRows(partitions, {
        isSelected,
        // In a short window, unchanged topics collapse to one line.
        isFolded: (topic, selectedCount) => folded[topic] ?? (!isTall && selectedCount === 0),
      }),
    [partitions, isSelected, folded, isTall],
  )
  const axisWindow = useAxisWindow({ draft, range, partitions, isDragging })
  const history = useResetHistory(props.groupId, axisWindow.window)
  const joined = draft.strategy === 'time' ? joinedAt(history, draft.timestampMs) : null
  const selected = partitions.filter(isSelected)
  const current = partitions.find((row) => keyOf(row) === active) ?? selected[0] ?? partitions[0]
  const offset = current?.newOffset ?? (current === undefined ? null : current.committedOffset)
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
                start: `${startText(draft, timeZone, axisWindow.nowMs)}${joined === null ? '' : `, when ${joined} joined`}`,
              })
            : missingValueText(draft)
        }
        catchUpMs={catchUpMs(lagAfter(partitions), history.points)}
        notices={
          problem === null ? noticesOf(partitions, axisWindow.flagMs !== null) : [errorMessage(problem)]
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
        rowHeightPx={isTall ? 32 : 26}
        activeKey={current === undefined ? null : keyOf(current)}
        onRangeChange={setRange}
        onActivate={setActive}
        onFold={(topic, isFolded) => setFolded({ ...folded, [topic]: isFolded })}
        onChange={onChange}
        onPreview={props.onPreview}
      />
      <NearbyRecordsPanel
        position={
          current === undefined || offset === null
            ? null
            : { topic: current.topic, partition: current.partition, offset: Number(offset) }
        }
        isDragging={isDragging}
        isNew={current !== undefined && current.newOffset !== null}
        counts={isTall ? { before: 4, after: 5 } : { before: 2, after: 3 }}
      />
      {plan !== undefined && isComplete && <CommandBar command={plan.command} file={plan.file} />}
      <StatusScope>
        <span>
          {formatInteger(selected.length)} of {plural(partitions.length, 'partition')} selected
        </span>
      </StatusScope>
    </>
  )
}

function selectionOf(draft: ResetDraft, isApplied: boolean): (planned: PlannedOffset) => boolean {
  if (isApplied) return ({ isSelected }) => isSelected
  if (draft.selected === null) return () => true
  const keys = new Set(draft.selected.map(keyOf))
  return (planned) => keys.has(keyOf(planned))
}
