import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { Range } from '#contract/types/condition'
import { parseEnd, parseStart, RANGE_PRESETS, rangeLabel } from '#logic/records/range'
import { useClient } from '../../../bridge/client-context.tsx'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../../domain/requests/queries.ts'
import { TimeField } from '../../../domain/values/time-field.tsx'
import { cx } from '../../../lib/cx.ts'
import { nowMs } from '../../../lib/now.ts'
import { Button } from '../../../ui/button.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'

export interface RangeButtonProps {
  /** Null for several topics. */
  readonly topic: string | null
  readonly range: Range
  /** True during a live tail, which ignores `range`. */
  readonly isLive: boolean
  readonly onChange: (range: Range) => void
}

/**
 * Selects the part of the topic to read: a preset range, or a start and an end. Each bound can be a time or an
 * offset. The start can also be the committed offsets of a consumer group.
 */
export function RangeButton({ topic, range, isLive, onChange }: RangeButtonProps) {
  return (
    <PopoverButton
      label={isLive ? 'From now' : rangeLabel(range)}
      panelLabel="Range"
      title="The part of the topic that is read"
      width={420}
    >
      {(close) => (
        <RangePanel
          topic={topic}
          range={range}
          isLive={isLive}
          onChange={(next) => {
            onChange(next)
            close()
          }}
        />
      )}
    </PopoverButton>
  )
}

function RangePanel({ topic, range, isLive, onChange }: RangeButtonProps) {
  return (
    <div className="range-panel">
      <ul className="range-presets" aria-label="Preset ranges">
        {RANGE_PRESETS.map((preset) => {
          const isCurrent = !isLive && preset.from === range.from && preset.to === range.to
          return (
            <li key={preset.label}>
              <button
                type="button"
                className={cx('range-preset', isCurrent && 'range-preset--current')}
                aria-pressed={isCurrent}
                onClick={() => onChange({ from: preset.from, to: preset.to })}
              >
                {preset.label}
              </button>
            </li>
          )
        })}
      </ul>
      <CustomRangeForm topic={topic} range={range} onChange={onChange} />
    </div>
  )
}

function CustomRangeForm({ topic, range, onChange }: Omit<RangeButtonProps, 'isLive'>) {
  const { timeZone } = useSettings().settings
  const [from, setFrom] = useState(range.from)
  const [to, setTo] = useState(range.to)
  const context = { timeZone, nowMs: nowMs() }
  const start = parseStart(from, context)
  const end = parseEnd(to, context, from)
  const parseError = [start, end].find((bound) => typeof bound === 'string')
  const isEndNotAfterStart =
    typeof start !== 'string' &&
    typeof end !== 'string' &&
    start.type === 'timestamp' &&
    end.type === 'timestamp' &&
    Number(end.timestampMs) <= Number(start.timestampMs)
  const disabledReason = parseError ?? (isEndNotAfterStart ? 'The end must be after the start.' : null)
  return (
    <form
      data-form="messages/range"
      className="range-typed"
      onSubmit={(event) => {
        event.preventDefault()
        if (disabledReason === null) onChange({ from: from.trim(), to: to.trim() })
      }}
    >
      <TimeField
        label="From"
        value={from}
        placeholder="the beginning"
        onChange={setFrom}
        time={start}
        help={
          from.trim() === '' ? 'yesterday, 2 h ago, 2026-03-01 09:15, offset 1200' : offsetHelpText(start)
        }
      />
      <TimeField
        label="To"
        value={to}
        placeholder="the end"
        onChange={setTo}
        time={end}
        help={offsetHelpText(end)}
        error={isEndNotAfterStart && disabledReason}
      />
      {topic !== null && (
        <GroupStartButtons topic={topic} onChoose={(groupId) => setFrom(`group ${groupId}`)} />
      )}
      <Button type="submit" disabledReason={disabledReason} className="range-apply">
        Apply
      </Button>
    </form>
  )
}

function offsetHelpText(bound: { readonly type: string } | string): string | undefined {
  return typeof bound !== 'string' && bound.type === 'offset'
    ? 'Inclusive. Applies to each partition.'
    : undefined
}

/** Maximum number of listed groups. The user can type the name of another group. */
const MAX_GROUPS = 5

/** Lists the topic's consumer groups. Clicking a group uses the group's committed offsets as the start of the range. */
function GroupStartButtons({
  topic,
  onChoose,
}: {
  readonly topic: string
  readonly onChoose: (groupId: string) => void
}) {
  const client = useClient()
  const connectionId = useConnectionId()
  const consumers = useQuery(topicQueries.consumers(client, connectionId, topic))
  if (consumers.data === undefined || consumers.data.groups.length === 0) return null
  return (
    <div className="range-groups">
      <span className="muted">From the committed offsets of</span>
      {consumers.data.groups.slice(0, MAX_GROUPS).map(({ groupId }) => (
        <button
          key={groupId}
          type="button"
          className="range-group mono truncate"
          onClick={() => onChoose(groupId)}
        >
          {groupId}
        </button>
      ))}
    </div>
  )
}
