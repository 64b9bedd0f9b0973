/** What a link says about the Messages tab. It has no place for JavaScript, a decoder, or a search without a limit. */

import { parseDurationValue, parseEpoch, parseRecordTime } from '#broker/data'
import { DEFAULT_VIEW, MessagesView } from '#contract/app/views'
import type { RecordPreview } from '#contract/kafka/messages'
import { FormatName, type PayloadFormats } from '#contract/payload-formats'
import { type Comparison, WHOLE_LOG } from '#contract/types/condition'
import { findStartText, isWholeDay, parseComparedTime } from '#logic/filter/compared-time'
import { alternativesOf, comparesTimes, conditionText } from '#logic/filter/condition'
import { parseEndTime, parsePastTime, parseTime, type TimeContext } from '#logic/filter/parse-time'
import { formatPinnedTime } from '#logic/filter/pinned-time'
import { parseDay, parseTimeValue } from '#logic/filter/time-value'
import { readFieldCell } from '#logic/records/cells'
import { toSavedSearch } from '#logic/records/view-file'
import type { PageSearch } from '../../navigation/routes.ts'
import { LinkedFormats } from '../records/messages-state.ts'

/** The parameters of the link. `search` has the settings that differ from `DEFAULT_VIEW`. */
export const LINKED_SEARCH = {
  search: MessagesView.omit({ predicate: true, scope: true, isLive: true }).partial().strict().optional(),
  keyFormat: FormatName.optional(),
  valueFormat: FormatName.optional(),
  /** Of the topics that are read together. The others are Automatic. */
  topicFormats: LinkedFormats.optional(),
}

/** What a tab shows. `nowMs` is the time of its read, to which a relative time refers. */
export interface ShownSearch extends TimeContext {
  readonly view: MessagesView
  readonly formats: PayloadFormats
  readonly rows: readonly RecordPreview[]
}

/** Returns the parameters of a link, and a sentence for each difference between the link and the tab. */
export function toLinkedSearch(shown: ShownSearch): { parameters: PageSearch; notes: string[] } {
  const { view, formats } = shown
  const { predicate, scope: _, ...saved } = toSavedSearch(view, shown.timeZone)
  const notes =
    predicate === '' ? [] : ['The link omits the JavaScript condition, so it may show more records.']
  const pin = <Part extends Comparison>(part: Part): Part => {
    const absolute = toAbsoluteValue(part, shown)
    const value = absolute === null ? null : withZoneOfDay({ ...part, value: absolute }, shown)
    if (value === null)
      notes.push(
        `If “${conditionText(part)}” is a relative time, it is measured from the moment the link is opened.`,
      )
    return value === null || value === part.value ? part : { ...part, value, typedText: undefined }
  }
  const search = {
    ...saved,
    conditions: saved.conditions.map((condition) => ({
      ...pin(condition),
      ...(condition.or && { or: alternativesOf(condition).slice(1).map(pin) }),
    })),
    // A live tail ignores its range. What it has shown are the newest records.
    ...(view.isLive ? { range: WHOLE_LOG, order: 'newest' } : { range: toAbsoluteRange(saved.range, shown) }),
  }
  if (/^\s*group\s/.test(search.range.from))
    notes.push('The search starts at the group’s position at the time the link is opened.')
  const defaults = new Map(Object.entries(DEFAULT_VIEW))
  const changes = Object.entries(search).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(defaults.get(name)),
  )
  const parameters: Record<string, unknown> =
    changes.length > 0 ? { search: Object.fromEntries(changes) } : {}
  for (const [part, format] of Object.entries(formats)) {
    if (typeof format !== 'string')
      notes.push(`The link omits the ${'source' in format ? 'decoder' : 'schema files'} of the ${part}s.`)
    // A filter needs its formats, even Automatic. Without a filter, the receiver's own choice is the better one.
    else if (format !== 'auto' || search.conditions.length > 0) parameters[`${part}Format`] = format
  }
  return { parameters, notes }
}

const ABSOLUTE_TIME = /^\d+$|^\d{4}-.*(?:Z|[+-]\d\d:\d\d)$/

function toAbsoluteTime(text: string, context: TimeContext, parse = parseTime): string {
  const timeMs = ABSOLUTE_TIME.test(text) ? null : parse(text, context)
  return typeof timeMs === 'number' ? formatPinnedTime(timeMs, context.timeZone) : text
}

/** “Last hour” also has an end. Without it, newer records would push the sender's out of the list. */
function toAbsoluteRange({ from, to }: MessagesView['range'], shown: ShownSearch): MessagesView['range'] {
  const range = {
    from: toAbsoluteTime(from, shown, parsePastTime),
    to: toAbsoluteTime(to, shown, (text) => parseEndTime(text, shown, from)),
  }
  if (range.from === from || to.trim() !== '') return range
  // A producer's clock can be ahead.
  const endMs = shown.rows.reduce((end, row) => Math.max(end, Number(row.timestampMs) + 1), shown.nowMs)
  return endMs > MAX_TIME_MS ? range : { ...range, to: formatPinnedTime(endMs, shown.timeZone) }
}

/** On a day when the clocks change, an offset does not tell where the day ends. */
function withZoneOfDay(comparison: Comparison, shown: ShownSearch): string {
  const { value } = comparison
  const isDate = comparesTimes(comparison) && isWholeDay(comparison) && ABSOLUTE_TIME.test(value)
  const endIn = (timeZone: string) => parseDay(value, { ...shown, timeZone })?.end?.instantNs
  if (!isDate || endIn(shown.timeZone) === endIn('UTC')) return value
  return `${value}[${shown.timeZone === 'local' ? Intl.DateTimeFormat().resolvedOptions().timeZone : shown.timeZone}]`
}

/** The year 9999. A larger timestamp is in another unit. */
const MAX_TIME_MS = Date.UTC(9999, 0)

/** Returns null if the value may be a relative time, and the loaded records do not tell. */
function toAbsoluteValue(comparison: Comparison, shown: ShownSearch): string | null {
  const { target, value, isText, operator } = comparison
  if (!comparesTimes(comparison)) return value
  const toAbsolute = () => {
    const time = toAbsoluteTime(value, shown, (text) =>
      parseComparedTime({ ...comparison, value: text }, { ...shown, startText }),
    )
    return isWholeDay(comparison) ? time.replace(' 00:00:00.000', '') : time
  }
  const startText = findStartText(shown.view.conditions)
  if (target.type === 'time') return toAbsolute()
  const instantAt = (nowMs: number) => parseTimeValue(value, { ...shown, nowMs })?.instantNs
  if (isText || instantAt(shown.nowMs) === instantAt(0)) return value
  // `5 s` can be a duration, `14:30` a time of day, and `= today` a word. The values of the field decide.
  const isAmbiguous = parseDurationValue(value) !== null || /^[\d:.]+$/.test(value) || operator === 'equals'
  if (!isAmbiguous || /\sago$/.test(value)) return toAbsolute()
  if (target.type !== 'field') return null
  for (const row of shown.rows) {
    const { type, text } = readFieldCell(row.value, target.path)
    if (type === 'string' || type === 'number')
      return (parseRecordTime(text) ?? parseEpoch(text)) === null ? value : toAbsolute()
  }
  return null
}
