/** Decides which time the value of a comparison means, where that depends on its operator or on other conditions. */
import type { RecordFilter } from '#contract/types/record-filter'
import type { Int64 } from '#contract/values'
import { parseEndTime, parsePastTime, parseTime, type TimeContext } from './parse-time.ts'

type Comparison = Pick<RecordFilter, 'target' | 'operator' | 'value'>

/** A date without a time, also with the offset that `pinTime` adds, and the zone that a link adds. */
const WHOLE_DAY = /^(?:\d{4}-\d\d-\d\d(?:(?:Z|[+-]\d\d:\d\d)(?:\[[\w/+-]{1,50}\])?)?|today|yesterday)$/

/** `startText` is the result of `findStartText` for all conditions of the filter. */
export interface ComparedTimeContext extends TimeContext {
  readonly startText?: string | undefined
}

/** Returns true if every time of a day is equal to the value. */
export function isWholeDay({ operator, value }: Comparison): boolean {
  return operator === 'equals' && WHOLE_DAY.test(value)
}

/** Returns the time from which the conditions select records. */
export function findStartText(conditions: readonly Comparison[]): string | undefined {
  return conditions.find(
    ({ target, operator }) => target.type === 'time' && (operator === 'greater' || operator === 'atLeast'),
  )?.value
}

/** For the timestamp of a record, a time of day is in the past, as at the ends of a range. A field can be in the future. */
export function parseComparedTime(
  { target, operator, value }: Comparison,
  context: ComparedTimeContext,
): Int64 | null {
  if (target.type !== 'time') return parseTime(value, context)
  const isEnd = operator === 'less' || operator === 'atMost'
  return isEnd ? parseEndTime(value, context, context.startText ?? '') : parsePastTime(value, context)
}
