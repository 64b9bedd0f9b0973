import { ChevronDown } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { formatDuration, readDuration } from '#broker/data'
import { parsePastTime } from '#logic/filter/parse-time'
import { formatPinnedTime, unpinTime } from '#logic/filter/pinned-time'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { TIME_PROBLEM } from '../../domain/values/time-field.tsx'
import { zoneLabel } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { Button, DisabledReason } from '../../ui/button.tsx'
import { readNumberEntry } from '../../ui/fields/number-field.tsx'
import { revealField } from '../../ui/fields/reveal-field.ts'
import { Segmented, type SegmentedOption } from '../../ui/fields/segmented.tsx'
import { MenuButton } from '../../ui/menu.tsx'
import { DeferredTextField } from './deferred-text-field.tsx'
import type { ResetDraft, StrategyName } from './draft.ts'
import { MatchField } from './match-field.tsx'
import { SnapshotField, SourceGroupField } from './source-fields.tsx'

const STRATEGIES: readonly SegmentedOption<StrategyName>[] = [
  { value: 'earliest', label: 'Earliest' },
  { value: 'latest', label: 'Latest' },
  { value: 'time', label: 'Time' },
  { value: 'offset', label: 'Offset' },
]

const RARE_STRATEGIES = [
  { value: 'ago', label: 'A duration ago' },
  { value: 'shift', label: 'Shift by records' },
  { value: 'group', label: 'Another group' },
  { value: 'snapshot', label: 'Saved offsets' },
  { value: 'match', label: 'Filter match' },
] as const

export interface StrategyBarProps {
  readonly groupId: string
  readonly draft: ResetDraft
  readonly isDisabled: boolean
  /** Why Apply is disabled, if no other part of the page says it. */
  readonly disabledReason: string | null
  readonly onChange: (draft: ResetDraft) => void
}

/** The toolbar that selects the reset strategy and its value. */
export function StrategyBar({ groupId, draft, isDisabled, disabledReason, onChange }: StrategyBarProps) {
  const bar = useRef<HTMLDivElement>(null)
  // The button that opened this page no longer exists, so move the focus to the selected strategy.
  useEffect(
    () => bar.current?.querySelector<HTMLElement>('[aria-checked="true"], [data-selected="true"]')?.focus(),
    [],
  )
  const [choiceCount, setChoiceCount] = useState(0)
  const choose = (strategy: StrategyName) => {
    setChoiceCount(choiceCount + 1)
    onChange({ ...draft, strategy, moved: [] })
  }
  const rareStrategy = RARE_STRATEGIES.find(({ value }) => value === draft.strategy)
  return (
    <div className="reset-bar" ref={bar} inert={isDisabled} data-choice>
      <Segmented label="Strategy" value={draft.strategy} options={STRATEGIES} onChange={choose} />
      <MenuButton
        movesFocus
        entries={RARE_STRATEGIES.map(({ value, label }) => ({
          id: value,
          label,
          onSelect: () => revealField(bar.current, () => choose(value)),
        }))}
      >
        <Button variant={rareStrategy ? 'default' : 'quiet'} data-selected={rareStrategy !== undefined}>
          {rareStrategy ? `More: ${rareStrategy.label}` : 'More'}
          <ChevronDown size={14} aria-hidden="true" />
        </Button>
      </MenuButton>
      {/* Any choice replaces the field, so that choosing Time on the untouched page focuses it too. */}
      <StrategyField
        key={`${draft.strategy} ${choiceCount}`}
        groupId={groupId}
        draft={draft}
        onChange={onChange}
      />
      <DisabledReason reason={disabledReason} />
    </div>
  )
}

type FieldProps = Omit<StrategyBarProps, 'isDisabled' | 'disabledReason'>

function StrategyField(props: FieldProps) {
  const { draft, onChange } = props
  switch (draft.strategy) {
    case 'earliest':
    case 'latest':
      return null
    case 'time':
      return <TimeField {...props} />
    case 'ago':
      return (
        <DeferredTextField
          label="Duration"
          width={120}
          text={formatDuration(draft.agoMs)}
          read={readDuration}
          onChange={(agoMs) => onChange({ ...draft, agoMs, moved: [] })}
        />
      )
    case 'shift':
      return (
        <NumberStrategyField
          label="Number of records"
          placeholder="-1000"
          unit="records"
          value={draft.shiftBy}
          onChange={(shiftBy) => onChange({ ...draft, shiftBy, moved: [] })}
        />
      )
    case 'offset':
      return (
        <NumberStrategyField
          label="Offset"
          placeholder="0"
          unit="offset"
          value={draft.offset}
          onChange={(offset) => onChange({ ...draft, offset, moved: [] })}
        />
      )
    case 'group':
      return <SourceGroupField {...props} />
    case 'snapshot':
      return <SnapshotField {...props} />
    case 'match':
      return <MatchField {...props} />
  }
}

function TimeField({ draft, onChange }: FieldProps) {
  const { timeZone } = useSettings().settings
  // In the second pass of a repeated hour, the text keeps its offset, so that an edit stays in that pass.
  const text = unpinTime(formatPinnedTime(draft.timestampMs, timeZone), timeZone).replace('.000', '')
  const hasOffset = /(Z|[+-]\d\d:\d\d)$/.test(text)
  return (
    <DeferredTextField
      label="Date and time"
      width={222}
      text={text}
      unit={!hasOffset && <span className="muted">{zoneLabel(timeZone, draft.timestampMs)}</span>}
      read={(enteredText) => {
        const timestampMs = parsePastTime(enteredText, { timeZone, nowMs: nowMs() })
        if (typeof timestampMs !== 'number') return { problem: TIME_PROBLEM }
        // Round down to a whole second unless the user typed milliseconds. A relative time such as "2 h ago" inherits
        // the milliseconds of the current time.
        return { value: enteredText.includes('.') ? timestampMs : Math.floor(timestampMs / 1_000) * 1_000 }
      }}
      onChange={(timestampMs) => onChange({ ...draft, timestampMs, moved: [] })}
    />
  )
}

function NumberStrategyField(props: {
  readonly label: string
  readonly placeholder: string
  readonly unit: string
  readonly value: number | null
  readonly onChange: (value: number | null) => void
}) {
  const { label, placeholder, unit, value, onChange } = props
  return (
    <DeferredTextField
      label={label}
      placeholder={placeholder}
      width={190}
      text={value === null ? '' : String(value)}
      unit={<span className="muted">{unit}</span>}
      read={(text) => readNumberEntry(text, {})}
      onChange={onChange}
    />
  )
}
