/** Time zones with Java's ids, and their names. */
import { quoteValue } from '../../text/quoted-text.ts'
import { createOffsetRule, type OffsetRule } from '../../time/zone-offset.ts'
import { DataError } from '../model/data-error.ts'

const MAX_CACHED_ZONES = 1_000

/** The offsets of abbreviations, in hours. */
const ABBREVIATIONS: Readonly<Record<string, number>> = {
  PST: -8,
  PDT: -7,
  MST: -7,
  MDT: -6,
  CST: -6,
  CDT: -5,
  EST: -5,
  EDT: -4,
  AKST: -9,
  AKDT: -8,
  HST: -10,
  WET: 0,
  WEST: 1,
  BST: 1,
  CET: 1,
  CEST: 2,
  EET: 2,
  EEST: 3,
  MSK: 3,
  IST: 5.5,
  JST: 9,
  KST: 9,
  AEST: 10,
  AEDT: 11,
  NZST: 12,
  NZDT: 13,
}

/** A time zone. */
export interface TimeZone {
  readonly id: string
  /** Returns what is added to UTC at an instant. */
  offsetMsAt(timeMs: number): number
  nameAt(timeMs: number, style: 'short' | 'long'): string
}

const zones = new Map<string, TimeZone>()

/** The zone UTC. */
export const UTC: TimeZone = fixedZone('UTC', 0)

/** Finds a zone by a name such as `Europe/Paris`, `UTC` or `+02:00`. @throws DataError. */
export function findTimeZone(id: string): TimeZone {
  let zone = zones.get(id)
  if (zone !== undefined) return zone
  const [isFixed, sign, hours = 0, minutes = 0, seconds = 0] =
    /^(?:Z$|(?:UTC?|GMT)?(?:([+-])(\d\d?)(?::?([0-5]\d)(?::?([0-5]\d))?)?)?$)/.exec(id) ?? []
  const offsetMs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000
  zone = isFixed && Number(hours) <= 18 ? fixedZone(id, sign === '-' ? -offsetMs : offsetMs) : namedZone(id)
  if (zones.size >= MAX_CACHED_ZONES) zones.clear()
  zones.set(id, zone)
  return zone
}

/** Like `findTimeZone`, and also knows abbreviations such as PDT. */
export function findTimeZoneByText(text: string): TimeZone {
  const hours = ABBREVIATIONS[text.toUpperCase()]
  return hours === undefined ? findTimeZone(text) : fixedZone(text, hours * 3_600_000)
}

function fixedZone(id: string, offsetMs: number): TimeZone {
  return {
    id,
    offsetMsAt: () => offsetMs,
    nameAt: (_, style) => (id === 'UTC' && style === 'long' ? 'Coordinated Universal Time' : id),
  }
}

function namedZone(id: string): TimeZone {
  const formats = new Map<string, Intl.DateTimeFormat>()
  const name = (timeMs: number, timeZoneName: 'short' | 'long' | 'longOffset', locale = 'en-US') => {
    const format =
      formats.get(locale + timeZoneName) ?? new Intl.DateTimeFormat(locale, { timeZone: id, timeZoneName })
    formats.set(locale + timeZoneName, format)
    return format.formatToParts(timeMs).find((part) => part.type === 'timeZoneName')?.value ?? id
  }
  let offsetMsAt: OffsetRule
  try {
    offsetMsAt = createOffsetRule(id)
  } catch (cause) {
    throw new DataError(
      `The time zone ${quoteValue(id)} is unknown. Use a name like Europe/Paris, or an offset like +02:00.`,
      { cause },
    )
  }
  return {
    id,
    offsetMsAt,
    nameAt: (timeMs, style) => {
      // Each locale abbreviates only the zones of its own region.
      for (const locale of ['en-US', 'en-GB', 'en-AU', 'en-IN', 'ja-JP']) {
        const text = name(timeMs, style, locale)
        if (!/^GMT./.test(text)) return text
      }
      return name(timeMs, 'longOffset')
    },
  }
}
