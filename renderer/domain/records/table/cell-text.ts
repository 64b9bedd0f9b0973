/** The text of a cell, on the screen and in a spreadsheet. */

import { findJsonRoot, listJsonChildren, plural, readJsonScalar } from '#broker/data'
import type { Cell } from '#logic/records/cells'
import { parseInstant } from '#logic/records/sort-records'
import { formatDateTime, type TimeZone } from '../../../lib/format-time.ts'
import type { PlainValue } from '../../../lib/sheet-text.ts'

/** More would not be visible. */
const MAX_CELL_CHARACTERS = 280
/** Jackson writes a time as seven numbers. */
const MAX_SUMMARY_VALUES = 7

/** Returns `2 items` for an array, and `{ c-0667, ES }` for an object. */
export function summarizeCell({ type, text }: Cell): string {
  if (type !== 'array' && type !== 'object') return text.slice(0, MAX_CELL_CHARACTERS)
  const { children, count } = listJsonChildren(text, findJsonRoot(text), MAX_SUMMARY_VALUES)
  if (count === 0) return type === 'array' ? '[]' : '{}'
  const hasOnlyScalars = children.every((child) => child.type !== 'object' && child.type !== 'array')
  if (type === 'array' && !hasOnlyScalars) return plural(count, 'item')
  const parts = children.map((child) =>
    child.type === 'object' ? '{…}' : child.type === 'array' ? '[…]' : readJsonScalar(text, child),
  )
  const list = [...parts, ...(count > parts.length ? ['…'] : [])].join(', ').slice(0, MAX_CELL_CHARACTERS)
  return type === 'array' ? `[${list}]` : `{ ${list} }`
}

/** Jackson writes an `Instant` as seconds with nine decimals. These are the years 2001 to 2033. */
export function parseDecimalSeconds(text: string): ReturnType<typeof parseInstant> {
  const [, seconds, nanos = ''] = /^(1\d{9})\.(\d{9})$/.exec(text) ?? []
  return seconds === undefined
    ? null
    : { secondMs: Number(seconds) * 1_000, fraction: nanos.replace(/(?:000){1,3}$/, '') }
}

/** Returns an ISO time or Jackson's seconds in the given zone, with all its digits. Returns null for any other text. */
export function formatInstant(text: string, zone: TimeZone): string | null {
  const instant = parseInstant(text) ?? parseDecimalSeconds(text)
  if (instant === null) return null
  return `${formatDateTime(instant.secondMs, zone).slice(0, -'.000'.length)}${instant.fraction && '.'}${instant.fraction}`
}

/** A null and a missing field are empty cells. */
export function toPlainValue({ type, text }: Cell): PlainValue {
  if (type === 'unread') return { text: '(not loaded)' }
  return type === 'null' || type === 'missing' ? null : { text, isNumber: type === 'number' }
}
