import { useHotkeys } from '@mantine/hooks'
import { ChevronFirst, Play, SkipForward, StepBack, StepForward, X } from 'lucide-react'
import { useState } from 'react'
import { plural } from '#broker/data'
import { type InputStart, MAX_DRY_RUN_RECORDS } from '#contract/kafka/stream-debug'
import { DropType } from '#contract/types/query-stages'
import { parseStart } from '#logic/records/range'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { TimeField } from '../../../domain/values/time-field.tsx'
import { nowMs } from '../../../lib/now.ts'
import { Button, IconButton } from '../../../ui/button.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { KeyHint } from '../../../ui/key-hint.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'
import { DROP_LABELS, type TimeText } from './debug-text.ts'
import type { Breakpoint, DryRunState } from './dry-run-tabs.ts'
import { useTimeText } from './record-parts.tsx'
import { labelOfBreakpoint, type Move } from './stepping.ts'

const STARTS = [
  { value: 'newest', label: 'Newest' },
  { value: 'earliest', label: 'Oldest' },
  { value: 'custom', label: 'Time or offset' },
] as const
const BREAKS = [
  { value: 'key', label: 'A key' },
  { value: 'any', label: 'Any drop' },
  ...DropType.options.map((value) => ({ value, label: DROP_LABELS[value] })),
] as const

/** What a new input starts with. */
export const NEW_INPUT = {
  ranges: [],
  advances: [],
  index: null,
  stageCount: null,
} satisfies Partial<DryRunState>

interface ToolbarProps {
  readonly state: DryRunState
  readonly onChange: (change: Partial<DryRunState>) => void
  /** Null while there is no record. */
  readonly onMove: ((move: Move) => void) | null
}

export function DryRunToolbar({ state, onChange, onMove }: ToolbarProps) {
  const { breakpoints } = state
  const timeText = useTimeText()
  const shortcuts = { F10: 'step', 'shift+F10': 'back', 'alt+F10': 'next', F8: 'continue' } as const
  useHotkeys(
    Object.entries(shortcuts).map(([keys, move]) => [keys, () => onMove?.(move)]),
    [],
    true,
  )
  const props = (move: Move) => ({
    disabledReason: onMove === null ? 'The dry run has no records.' : null,
    onClick: () => onMove?.(move),
  })
  const others = (breakpoint: Breakpoint) =>
    breakpoints.filter((other) => labelOfBreakpoint(other) !== labelOfBreakpoint(breakpoint))
  return (
    <>
      <PopoverButton label={describeInput(state, timeText)} panelLabel="Input" width={320}>
        {(close) => (
          <InputForm
            state={state}
            onSubmit={(input) => {
              onChange({ ...NEW_INPUT, ...input })
              close()
            }}
          />
        )}
      </PopoverButton>
      <IconButton label="Go to the first record" icon={<ChevronFirst size={15} />} {...props('first')} />
      <Button icon={<StepBack size={13} />} title="Shift+F10" {...props('back')}>
        Back
      </Button>
      <Button icon={<StepForward size={13} />} {...props('step')}>
        Step <KeyHint keys="F10" />
      </Button>
      <Button icon={<SkipForward size={13} />} title="Alt+F10" {...props('next')}>
        Next record
      </Button>
      <Button icon={<Play size={13} />} {...props('continue')}>
        Continue <KeyHint keys="F8" />
      </Button>
      <PopoverButton label="Break on" panelLabel="Add a breakpoint" width={260}>
        {(close) => (
          <BreakpointForm
            onSubmit={(breakpoint) => {
              onChange({ breakpoints: [...others(breakpoint), breakpoint] })
              close()
            }}
          />
        )}
      </PopoverButton>
      <div className="debug-chips">
        {breakpoints.map((breakpoint) => (
          <Button
            key={labelOfBreakpoint(breakpoint)}
            isSmall
            aria-label={`Remove the breakpoint ${labelOfBreakpoint(breakpoint)}`}
            onClick={() => onChange({ breakpoints: others(breakpoint) })}
          >
            {labelOfBreakpoint(breakpoint)} <X size={11} />
          </Button>
        ))}
      </div>
    </>
  )
}

function describeInput({ start, recordCount }: DryRunState, timeText: TimeText): string {
  const count = plural(recordCount, 'record')
  if (start.type === 'timestamp') return `From ${timeText(start.timestampMs)}, ${count}`
  if (start.type === 'offset') return `From offset ${start.offset}, ${count}`
  if (start.type === 'record') return `${count} up to offset ${start.origin.offset}`
  return `${start.type === 'newest' ? 'Newest' : 'Oldest'} ${count}`
}

function InputForm({
  state,
  onSubmit,
}: {
  readonly state: DryRunState
  readonly onSubmit: (input: Pick<DryRunState, 'start' | 'recordCount'>) => void
}) {
  const { timeZone } = useSettings().settings
  const [kind, setKind] = useState(STARTS.find(({ value }) => value === state.start.type)?.value ?? 'custom')
  const [text, setText] = useState('15 min ago')
  const [recordCount, setRecordCount] = useState(state.recordCount)
  const start = kind === 'custom' ? readStart(parseStart(text, { nowMs: nowMs(), timeZone })) : { type: kind }
  return (
    <form
      data-form="sql/dry-run-input"
      className="stack"
      onSubmit={(event) => {
        event.preventDefault()
        if (typeof start !== 'string') onSubmit({ start, recordCount })
      }}
    >
      <Segmented label="Start" value={kind} options={STARTS} onChange={setKind} />
      {kind === 'custom' && (
        <TimeField
          label="From"
          value={text}
          onChange={setText}
          help="For example 14:30, 2 h ago or offset 1200"
          time={start}
        />
      )}
      <NumberField
        label="Records"
        value={recordCount}
        min={1}
        max={MAX_DRY_RUN_RECORDS}
        isRequired
        onChange={setRecordCount}
      />
      <Button type="submit" variant="primary">
        Read the records
      </Button>
    </form>
  )
}

function readStart(position: ReturnType<typeof parseStart>): InputStart | string {
  if (typeof position === 'string' || position.type === 'offset' || position.type === 'earliest')
    return position
  return position.type === 'timestamp'
    ? { type: 'timestamp', timestampMs: Math.max(0, Number(position.timestampMs)) }
    : 'Enter a time or an offset.'
}

function BreakpointForm({ onSubmit }: { readonly onSubmit: (breakpoint: Breakpoint) => void }) {
  const [kind, setKind] = useState<(typeof BREAKS)[number]['value']>('key')
  const [key, setKey] = useState('')
  return (
    <form
      data-form="sql/breakpoint"
      className="stack"
      onSubmit={(event) => {
        event.preventDefault()
        onSubmit(kind === 'key' ? { key } : { drop: kind })
      }}
    >
      <SelectField label="Continue stops at" value={kind} options={BREAKS} onChange={setKind} />
      {kind === 'key' && (
        <TextField
          isData
          label="Key"
          help="Of the record, its join or its group"
          value={key}
          onChange={setKey}
        />
      )}
      <Button type="submit" variant="primary">
        Add
      </Button>
    </form>
  )
}
