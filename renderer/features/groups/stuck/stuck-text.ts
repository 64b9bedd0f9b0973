/** The sentences of "Why stuck?". They say what is known, and never which record is the cause. */

import { HOUR_MS } from '#broker/base'
import { plural } from '#broker/data'
import type { MemberSpan } from '#contract/kafka/history'
import { isMarked, type WaitingRecord } from '#contract/kafka/recovery'
import type { GroupVerdict, VerdictKind } from '#contract/types/verdict'
import { capitalize } from '#logic/health/forecast-text'

const HEADLINES: Readonly<Record<VerdictKind, string>> = {
  stuck: 'The group is stuck',
  stopped: 'The group has stopped',
  unknown: 'Loupe cannot tell whether the group is stuck',
  slow: 'The group is slow, but is making progress',
  keepsUp: 'The group keeps up',
}

export function describeVerdict({ kind, cause, reason }: GroupVerdict): string {
  // This reason is only the evidence, and would read as the cause.
  if (cause === 'passedOver') return `${HEADLINES[kind]}.`
  const subject = /^(has|is|commits|consumes|catches) /.test(reason) ? 'it ' : ''
  return `${HEADLINES[kind]}${reason && `: ${subject}${reason}`}.`
}

/** `spans` are those of the last day. */
export function describeMembers(
  spans: readonly MemberSpan[],
  {
    memberCount,
    nowMs,
    formatTime,
  }: {
    readonly memberCount: number
    readonly nowMs: number
    readonly formatTime: (timeMs: number) => string
  },
): string {
  const changes = spans.filter((span, index) => spans[index - 1]?.toMs === span.fromMs)
  const recentCount = changes.filter(({ fromMs }) => fromMs > nowMs - HOUR_MS).length
  const last = changes.at(-1)
  const current = memberCount === 0 ? '' : `It has ${plural(memberCount, 'member')}. `
  if (last === undefined) return current.trim()
  const time = `${last.changedAfterMs === undefined ? 'at' : 'before'} ${formatTime(last.fromMs)}`
  if (recentCount > 1)
    return `${current}Loupe has seen its members change ${recentCount} times in the last hour, most recently ${time}.`
  return `${current}${last.members.length === 0 ? 'Loupe last saw a member leave' : 'Its members last changed'} ${time}.`
}

/** `records` are all that the commit passes. Marks compare only structure, so a record without one need not be normal. */
export function describeSkip(records: readonly WaitingRecord[]): string {
  const [first, last] = [records[0]?.offset, records.at(-1)?.offset]
  const unmarkedCount = records.filter((row) => !isMarked(row)).length
  if (records.length === 1)
    return `Moves past the record at offset ${first}.${unmarkedCount === 0 ? '' : ' It is not marked as unusual, and it may not have been processed.'}`
  const subject = unmarkedCount === records.length ? 'all of them' : `${unmarkedCount} of them`
  const unmarked = ` ${capitalize(subject)} ${unmarkedCount === 1 ? 'is' : 'are'} not marked as unusual, and may not have been processed.`
  return `Moves past ${plural(records.length, 'record')}, ${first} to ${last}.${unmarkedCount === 0 ? '' : unmarked}`
}
