/**
 * A time with a date is stored with its offset from UTC, so that it stays the same instant in another time zone. Times
 * such as `yesterday` and `2 h ago` stay relative.
 */
import { openDisplayZone, toInstantMs } from '#broker/data'
import type { Comparison, Condition, Range } from '#contract/types/condition'
import { comparesTimes } from './condition.ts'

const WALL_CLOCK = /^(\d{4}-\d\d-\d\d)(?:[ T](\d{1,2}:\d\d(?::\d\d)?)(?:\.\d+)?)?$/

/** Converts the text of a time for the user's zone. */
export type TimeConversion = (text: string, timeZone: string) => string

/** Adds the offset of the zone to a date or a time with a date. Returns any other text unchanged. */
export const pinTime: TimeConversion = (text, timeZone) => {
  const [, date, time = '00:00'] = WALL_CLOCK.exec(text) ?? []
  const wallClockMs = Date.parse(`${date}T${time.replace(/^\d:/, '0$&')}Z`)
  if (Number.isNaN(wallClockMs)) return text
  return text + formatOffset(wallClockMs - toInstantMs(wallClockMs, openDisplayZone(timeZone)))
}

/** Returns the text to show: without its offset, if the user's zone has the same one. */
export const unpinTime: TimeConversion = (text, timeZone) => {
  const wallClock = text.replace(/(?:Z|[+-]\d\d:\d\d)$/, '')
  return pinTime(wallClock, timeZone) === text ? wallClock : text
}

/** Returns an instant as a pinned time. It also tells the two instants of a repeated hour apart. */
export function formatPinnedTime(timeMs: number, timeZone: string): string {
  const offsetMs = openDisplayZone(timeZone).offsetMsAt(timeMs)
  return new Date(timeMs + offsetMs).toISOString().slice(0, -1).replace('T', ' ') + formatOffset(offsetMs)
}

/** Applies `convert` to both ends of a range. */
export function convertRange({ from, to }: Range, convert: TimeConversion, timeZone: string): Range {
  return { from: convert(from, timeZone), to: convert(to, timeZone) }
}

/** Applies `convert` to each value of a condition that can be a time. */
export function convertCondition(condition: Condition, convert: TimeConversion, timeZone: string): Condition {
  const convertPart = <Part extends Comparison>(part: Part): Part =>
    comparesTimes(part) ? { ...part, value: convert(part.value, timeZone) } : part
  return { ...convertPart(condition), ...(condition.or && { or: condition.or.map(convertPart) }) }
}

function formatOffset(offsetMs: number): string {
  const minutes = Math.round(offsetMs / 60_000)
  if (minutes === 0) return 'Z'
  return `${minutes < 0 ? '-' : '+'}${new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16)}`
}
