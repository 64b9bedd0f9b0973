/**
 * Converts between instants and the wall clock of a time zone, with the rules of Temporal.
 * Queries call it for each record, and Temporal takes twelve times as long without this cache (ADR 40).
 */
import { DAY_MS } from '../../base/index.ts'

const MAX_CACHED_DAYS = 20_000

/** Returns what is added to UTC at an instant. */
export type OffsetRule = (timeMs: number) => number

/** Returns the rule of a zone with a name such as `Europe/Paris`. @throws RangeError if the zone is unknown. */
export function createOffsetRule(name: string): OffsetRule {
  const timeZone = resolveZoneId(name)
  const askOffsetMs = (timeMs: number) =>
    new Date(timeMs).toTemporalInstant().toZonedDateTimeISO(timeZone).offsetNanoseconds / 1_000_000
  askOffsetMs(0) // throws now if Temporal lacks the zone
  // Temporal is asked once for each day, unless the offset changes on that day.
  const dayOffsets = new Map<number, number>()
  const offsetMsOn = (day: number) => {
    if (dayOffsets.size >= MAX_CACHED_DAYS) dayOffsets.clear()
    return dayOffsets.get(day) ?? dayOffsets.getOrInsert(day, askOffsetMs(day * DAY_MS))
  }
  return (timeMs) => {
    const day = Math.floor(timeMs / DAY_MS)
    const offsetMs = offsetMsOn(day)
    return offsetMs === offsetMsOn(day + 1) ? offsetMs : askOffsetMs(timeMs)
  }
}

/** Returns the id that Temporal has for a zone. `Intl` also knows Java's short names, such as PST. @throws RangeError. */
export function resolveZoneId(timeZone: string): string {
  return new Intl.DateTimeFormat('en-US', { timeZone }).resolvedOptions().timeZone
}

/** Returns the instant of a local time. As in Java, a time that occurs twice or never has the earlier offset. */
export function toInstantMs(localMs: number, zone: { readonly offsetMsAt: OffsetRule }): number {
  const [before, after] = [zone.offsetMsAt(localMs - DAY_MS), zone.offsetMsAt(localMs + DAY_MS)]
  const isAfter =
    before !== after &&
    zone.offsetMsAt(localMs - before) !== before &&
    zone.offsetMsAt(localMs - after) === after
  return localMs - (isAfter ? after : before)
}

/** The zone in which a user reads and types times. */
export interface DisplayZone {
  readonly offsetMsAt: OffsetRule
}

const UTC: DisplayZone = { offsetMsAt: () => 0 }
const LOCAL: DisplayZone = { offsetMsAt: (timeMs) => -new Date(timeMs).getTimezoneOffset() * 60_000 }

/**
 * Returns the zone `local`, `utc`, or one with a name. A name that this runtime does not know gives UTC, which the
 * labels then show.
 */
export function openDisplayZone(name: string): DisplayZone {
  if (name === 'local' || name === 'utc') return name === 'utc' ? UTC : LOCAL
  try {
    return { offsetMsAt: createOffsetRule(name) }
  } catch {
    return UTC // RangeError
  }
}
