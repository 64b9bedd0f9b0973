/**
 * Parses the start and end of the range of records to read. Examples of input: `2 h ago`, `yesterday`, `offset 1200` or
 * `group order-fulfilment`.
 */

import { plural, readWholeNumber } from '#broker/data'
import type { ScanEnd, ScanRange, SeekPosition } from '#contract/kafka/messages'
import { type Range, WHOLE_LOG } from '#contract/types/condition'
import type { Int64 } from '#contract/values'
import { parseEndTime, parsePastTime, type TimeContext } from '../filter/parse-time.ts'

/** A range with a name. */
export interface RangePreset extends Range {
  readonly label: string
}

/** The ranges that the user can choose with one click. */
export const RANGE_PRESETS: readonly RangePreset[] = [
  { label: 'All time', ...WHOLE_LOG },
  { label: 'Last 15 minutes', from: '15 m ago', to: '' },
  { label: 'Last hour', from: '1 h ago', to: '' },
  { label: 'Last 24 hours', from: '24 h ago', to: '' },
  { label: 'Today', from: 'today', to: '' },
  { label: 'Yesterday', from: 'yesterday', to: 'today' },
  { label: 'Last 7 days', from: '7 d ago', to: '' },
  { label: 'Last 30 days', from: '30 d ago', to: '' },
]

const TIME_HELP = 'Examples: “yesterday”, “2 h ago”, “14:30”, “2026-03-01 09:15” or “offset 1200”.'

/**
 * Offsets above `Number.MAX_SAFE_INTEGER` are valid in Kafka, but a JavaScript number cannot represent them exactly.
 */
const INVALID_OFFSET_MESSAGE = `Enter an offset from 0 to ${Number.MAX_SAFE_INTEGER}.`

/** Parses the start position. Returns an error message if the text is invalid. */
export function parseStart(text: string, context: TimeContext): SeekPosition | string {
  const [, groupId] = /^group\s+(\S.*)$/.exec(text.trim()) ?? []
  if (groupId !== undefined) return { type: 'group', groupId }
  return text.trim() === '' ? { type: 'earliest' } : parseTimeOrOffset(text, parsePastTime(text, context))
}

/**
 * Parses the end position. Returns an error message if the text is invalid. The user enters an inclusive offset, but
 * the result is exclusive.
 */
export function parseEnd(text: string, context: TimeContext, startText = ''): ScanEnd | string {
  if (text.trim() === '') return { type: 'latest' }
  const position = parseTimeOrOffset(text, parseEndTime(text, context, startText))
  if (typeof position === 'string' || position.type !== 'offset') return position
  return { type: 'offset', offset: Math.min(position.offset + 1, Number.MAX_SAFE_INTEGER) }
}

/** Returns a short description of the range, for the toolbar button. */
export function rangeLabel({ from, to }: Range): string {
  const preset = RANGE_PRESETS.find((candidate) => candidate.from === from && candidate.to === to)
  if (preset !== undefined) return preset.label
  if (to === '') return /^(offset|group)\s/.test(from) ? `From ${from}` : `Since ${from}`
  return from === '' ? `Until ${to}` : `${from} – ${to}`
}

/** Returns how many of a scan's remaining offsets lie after the end of its time range. */
export function countTailOffsets(rest: readonly ScanRange[]): number {
  return rest.reduce((sum, { from, to, isTail }) => sum + (isTail ? to - from : 0), 0)
}

/** Says what a read of a time range has not searched yet. */
export function describeUnreadTail(offsetCount: number): string {
  return `Loupe has not yet searched ${plural(offsetCount, 'newer offset')} for records of this time range that arrived late.`
}

/** Returns the end with the choice to search the whole rest of the log for late records. Only a time has that choice. */
export function withLogEnd(end: ScanEnd, readsToLogEnd: boolean | undefined): ScanEnd {
  return end.type === 'timestamp' && readsToLogEnd === true ? { ...end, readsToLogEnd } : end
}

function parseTimeOrOffset(text: string, timestampMs: Int64 | null) {
  const [, offsetText] = /^offset\s+(\S.*)$/.exec(text.trim()) ?? []
  if (offsetText !== undefined) {
    const { value: offset = -1 } = readWholeNumber(offsetText)
    return offset >= 0 ? ({ type: 'offset', offset } as const) : INVALID_OFFSET_MESSAGE
  }
  return timestampMs === null
    ? `“${text.trim()}” is not a time. ${TIME_HELP}`
    : ({ type: 'timestamp', timestampMs } as const)
}
