import { useState } from 'react'
import { formatDuration, readDuration } from '#broker/data'
import type { StageTrace } from '#contract/kafka/stream-debug'
import type { OpenWindows } from '#contract/types/query-stages'
import { parseTime } from '#logic/filter/parse-time'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { TimeField } from '../../../domain/values/time-field.tsx'
import { Button } from '../../../ui/button.tsx'
import { PopoverButton } from '../../../ui/popover-button.tsx'
import { useTimeText } from './record-parts.tsx'

const MAX_BARS = 5

interface WindowTimelineProps {
  /** The trace of the last stage that the item has reached among those with a stream time. */
  readonly trace: StageTrace | undefined
  readonly openWindows: OpenWindows | null
  readonly onAdvance: (timeMs: number) => void
}

/** The windows around the current record, with their grace periods and the stream time of its task. */
export function WindowTimeline({ trace, openWindows, onAdvance }: WindowTimelineProps) {
  const timeText = useTimeText()
  const open = openWindows?.oldest ?? []
  const delayMs = open[0] === undefined ? 0 : open[0].closesAtMs - open[0].endMs
  const entered =
    trace?.changes.flatMap(({ after }) =>
      after.value && after.window ? { ...after.window, closesAtMs: after.window.endMs + delayMs } : [],
    ) ?? []
  const recordMs = trace?.input?.timestampMs ?? null
  const missed =
    trace?.drops.flatMap(({ late }) =>
      late
        ? {
            startMs: recordMs ?? late.windowEndMs,
            endMs: late.windowEndMs,
            closesAtMs: late.windowEndMs + late.graceMs,
          }
        : [],
    ) ?? []
  const own = [...entered, ...missed]
  const bars = [...own, ...open.filter(({ endMs }) => !own.some((window) => window.endMs === endMs))]
    .slice(0, MAX_BARS)
    .sort((left, right) => left.startMs - right.startMs)
  const streamTimeMs = trace?.streamTimeMs ?? Math.max(-1, ...open.map((window) => window.streamTimeMs))
  const fromMs = Math.min(streamTimeMs, ...bars.map(({ startMs }) => startMs))
  const lastMs = Math.max(streamTimeMs, ...bars.map(({ endMs }) => endMs))
  // A default grace period of a day would leave no room for the windows.
  const toMs = Math.max(fromMs + 1, lastMs + Math.min(delayMs, lastMs - fromMs))
  const at = (timeMs: number) => `${(100 * (Math.min(timeMs, toMs) - fromMs)) / (toMs - fromMs)}%`
  const between = (startMs: number, endMs: number) => ({
    left: at(startMs),
    right: `calc(100% - ${at(endMs)})`,
  })
  return (
    <section aria-label="Windows" className="debug-windows">
      <div className="sql-bar debug-plain">
        <strong className="truncate">Stream time {timeText(streamTimeMs)}</strong>
        <span className="secondary truncate fill">Only records move it</span>
        <PopoverButton label="Advance stream time" panelLabel="Advance stream time" width={280}>
          {(close) => (
            <AdvanceForm
              streamTimeMs={streamTimeMs}
              nextCloseMs={open[0]?.closesAtMs ?? null}
              onSubmit={(timeMs) => {
                onAdvance(timeMs)
                close()
              }}
            />
          )}
        </PopoverButton>
      </div>
      {bars.map((window) => (
        <div
          key={`${window.startMs} ${window.endMs}`}
          className="debug-window"
          data-own={own.includes(window)}
        >
          <span className="mono truncate">
            {missed.includes(window) ? `to ${timeText(window.endMs)}` : timeText(window.startMs)}
          </span>
          <div aria-hidden="true">
            <i style={between(window.startMs, window.endMs)} />
            <i data-part="grace" style={between(window.endMs, window.closesAtMs)} />
            {recordMs !== null && own.includes(window) && (
              <i data-part="record" style={{ left: at(recordMs) }} />
            )}
            <i data-part="now" style={{ left: at(streamTimeMs) }} />
          </div>
          <span className="secondary nowrap">
            {window.closesAtMs > streamTimeMs
              ? `${formatDuration(window.closesAtMs - streamTimeMs)} left`
              : 'closed'}
          </span>
        </div>
      ))}
    </section>
  )
}

interface AdvanceFormProps {
  readonly streamTimeMs: number
  readonly nextCloseMs: number | null
  readonly onSubmit: (timeMs: number) => void
}

function AdvanceForm({ streamTimeMs, nextCloseMs, onSubmit }: AdvanceFormProps) {
  const timeText = useTimeText()
  const { timeZone } = useSettings().settings
  const [text, setText] = useState('1 min')
  const durationMs = readDuration(text).value
  const timeMs =
    durationMs === undefined
      ? Number(parseTime(text, { nowMs: streamTimeMs, timeZone }))
      : streamTimeMs + durationMs
  const isValid = Number.isSafeInteger(timeMs) && timeMs > streamTimeMs
  return (
    <form
      data-form="sql/advance-time"
      className="stack"
      onSubmit={(event) => {
        event.preventDefault()
        if (isValid) onSubmit(timeMs)
      }}
    >
      {nextCloseMs !== null && (
        <Button onClick={() => onSubmit(nextCloseMs)}>To the next close, {timeText(nextCloseMs)}</Button>
      )}
      <TimeField
        label="By a duration, or to a time"
        value={text}
        onChange={setText}
        time={
          isValid ? { timestampMs: timeMs } : 'Enter a duration such as 30 s, or a later time such as 14:30.'
        }
      />
      <Button type="submit" variant="primary">
        Advance
      </Button>
    </form>
  )
}
