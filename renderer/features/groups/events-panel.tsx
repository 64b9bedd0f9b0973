import { type KeyboardEvent, useState } from 'react'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { formatDate, formatTimeOfDay, type TimeZone, toWallClockMs } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import type { GroupEvent } from './group-events.ts'
import type { PointInTimeMenu } from './history/use-point-in-time-menu.tsx'

export interface EventsPanelProps {
  readonly events: readonly GroupEvent[]
  /** When Loupe first saw the group within the last 7 days; null if it has no sample yet. */
  readonly observedSinceMs: number | null
  readonly menu: PointInTimeMenu
}

/**
 * Lists the events of a group from the last 7 days. Clicking an event opens a menu with actions for that point in time.
 */
export function EventsPanel({ events, observedSinceMs, menu }: EventsPanelProps) {
  const { timeZone } = useSettings().settings
  const [focusedIndex, setFocusedIndex] = useState(0)
  const onKeyDown = (event: KeyboardEvent<HTMLUListElement>) => {
    const nextIndex = {
      ArrowDown: focusedIndex + 1,
      ArrowUp: focusedIndex - 1,
      Home: 0,
      End: events.length - 1,
    }[event.key]
    const button =
      nextIndex === undefined ? null : event.currentTarget.children[nextIndex]?.querySelector('button')
    if (button === null || button === undefined) return
    event.preventDefault()
    button.focus()
  }
  return (
    <section className="group-events" aria-label="Events">
      <h2 className="members-title">Events</h2>
      {events.length === 0 && (
        <p className="members-none">
          {observedSinceMs === null
            ? 'No changes recorded yet.'
            : `No changes seen since ${formatSince(observedSinceMs, timeZone)}.`}
        </p>
      )}
      <ul onKeyDown={onKeyDown}>
        {events.map(({ key, timeMs, latestMs, text, detail }, index) => (
          <li key={key}>
            <button
              type="button"
              aria-haspopup="menu"
              title={detail ?? undefined}
              tabIndex={index === Math.min(focusedIndex, events.length - 1) ? 0 : -1}
              onFocus={() => setFocusedIndex(index)}
              onClick={(event) => {
                const { left, bottom } = event.currentTarget.getBoundingClientRect()
                menu.open({ timeMs, x: left + 12, y: bottom })
              }}
              onContextMenu={(event) => {
                event.preventDefault()
                menu.open({ timeMs, x: event.clientX, y: event.clientY })
              }}
            >
              <time className="mono" dateTime={new Date(timeMs).toISOString()}>
                {formatEventTime(timeMs, timeZone)}
                {latestMs !== undefined && (
                  <span title="Loupe has no samples between these times">
                    {' '}
                    to&nbsp;{formatTimeOfDay(latestMs, timeZone).slice(0, 'hh:mm'.length)}
                  </span>
                )}
              </time>
              <span>{text}</span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Returns `14:03:22` if the time is today, otherwise `Wed 14:03`. */
function formatEventTime(timeMs: number, timeZone: TimeZone): string {
  const time = formatTimeOfDay(timeMs, timeZone)
  if (formatDate(timeMs, timeZone) === formatDate(nowMs(), timeZone)) return time.slice(0, 'hh:mm:ss'.length)
  const day = new Date(toWallClockMs(timeMs, timeZone)).toLocaleDateString('en', {
    weekday: 'short',
    timeZone: 'UTC',
  })
  return `${day} ${time.slice(0, 'hh:mm'.length)}`
}

function formatSince(timeMs: number, timeZone: TimeZone): string {
  const date = formatDate(timeMs, timeZone)
  const time = formatTimeOfDay(timeMs, timeZone).slice(0, 'hh:mm'.length)
  return date === formatDate(nowMs(), timeZone) ? time : `${date} ${time}`
}
