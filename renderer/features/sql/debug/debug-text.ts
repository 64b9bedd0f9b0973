/** The sentences of the query page and the dry run. */

import { formatDuration, formatInteger, plural } from '#broker/data'
import type { Drop, Field, JoinMiss } from '#contract/kafka/stream-debug'
import type { DropType, OpenWindows, Stage } from '#contract/types/query-stages'

/** Writes a time in the user's zone. */
export type TimeText = (timeMs: number) => string

export const DROP_LABELS: Readonly<Record<DropType, string>> = {
  late: 'Late',
  undecodable: 'Not decoded',
  'no-match': 'No match',
  filtered: 'Filtered out',
  'null-key': 'No key',
  'null-value': 'No value',
  'invalid-timestamp': 'No time',
  failed: 'Failed',
  unencodable: 'Not encoded',
}

/** Filters and joins drop records by design. */
export function isUnexpected(type: string): boolean {
  return !['filtered', 'no-match', 'null-value'].includes(type)
}

/** The reasons of a stage, most frequent first. */
export function listDrops({ dropCounts }: Pick<Stage, 'dropCounts'>): { type: DropType; count: number }[] {
  // The keys of DROP_LABELS are the types.
  return (Object.keys(DROP_LABELS) as DropType[])
    .map((type) => ({ type, count: dropCounts[type] ?? 0 }))
    .filter(({ count }) => count > 0)
    .sort((left, right) => right.count - left.count)
}

export function textOfKey(key: readonly Field[]): string {
  return key.map(({ value }) => value ?? 'null').join(', ')
}

export function textOfFields(fields: readonly Field[]): string {
  return fields.map(({ name, value }) => `${name} = ${value ?? 'NULL'}`).join(', ')
}

/** How long after the close of its window a record came. */
export function latenessOf({ windowEndMs, graceMs, streamTimeMs }: NonNullable<Drop['late']>): number {
  return streamTimeMs - windowEndMs - graceMs
}

export function describeDrop(
  { type, late, message }: Drop,
  stage: Stage | undefined,
  timeText: TimeText,
): string {
  if (late !== null)
    return `The record’s window closed at stream time ${timeText(late.windowEndMs + late.graceMs)}. The record arrived ${formatDuration(latenessOf(late))} later.`
  const texts: Partial<Record<DropType, string>> = {
    undecodable: `The record does not match the declared format or columns: ${message}`,
    'no-match': 'The other side of the join had no match for this key.',
    filtered: `The condition ${stage?.detail} is false or NULL for this row.`,
    'null-key': 'The key is NULL. Tables, grouping and joins all require a key.',
    'null-value': 'The record has no value.',
    'invalid-timestamp': 'The timestamp is missing or earlier than 1970.',
    unencodable: `The row cannot be written in the format of the topic: ${message}`,
  }
  return texts[type] ?? `The step failed: ${message}`
}

/** `timestampMs` is the time of the record without a partner. */
export function describeMiss(
  { cause, partition, partner }: JoinMiss,
  timestampMs: number,
  timeText: TimeText,
): string {
  const distanceMs = (partner?.timestampMs ?? 0) - timestampMs
  const texts: Record<JoinMiss['cause'], string> = {
    later: `The other side of the join received this key only later, with the timestamp ${timeText(partner?.timestampMs ?? 0)}.`,
    deleted: 'The row with this key had been deleted.',
    'outside-window': `The nearest record with this key is ${formatDuration(Math.abs(distanceMs))} ${distanceMs < 0 ? 'earlier' : 'later'}, which is outside the join window.`,
    'other-partition': `The other side has this key in partition ${partner?.partition}, but this record is in partition ${partition}. The producers use different partitioners, such as librdkafka’s CRC-32 and Java’s murmur2. Copy one side with CREATE … AS SELECT, and join the copy.`,
    'other-key-bytes': `The other side has a key that looks the same but has different bytes: ${JSON.stringify(textOfKey(partner?.key ?? []))}. Check the letter case, spaces and KEY_FORMAT.`,
    'unreadable-keys':
      'The other side does not contain this key, but some of its records have no key or cannot be decoded. Check its KEY_FORMAT.',
    'no-key': 'The other side of the join does not contain this key.',
  }
  return texts[cause]
}

export function describeWait({ oldest: [window] }: OpenWindows, timeText: TimeText): string | null {
  if (window === undefined) return null
  return `The window of ${timeText(window.startMs)} closes when a record with the timestamp ${timeText(window.closesAtMs)} or later reaches partition ${window.partition}, whose stream time is ${timeText(window.streamTimeMs)}.`
}

/** Says where the records stop. Returns null if the last stage has passed any on. */
export function explainNoOutput(
  stages: readonly Stage[],
  openWindows: OpenWindows | null,
  timeText: TimeText,
): string | null {
  const last = stages.at(-1)
  if (last === undefined || last.outCount > 0) return null
  const stuck = stages.find(({ inCount, outCount }) => inCount > 0 && outCount === 0)
  const silent = stages.find(({ kind, inCount }) => kind === 'source' && inCount === 0)
  if (silent !== undefined && (stuck === undefined || stuck.kind === 'join'))
    return `No record has been read from ${silent.detail}.`
  if (stuck === undefined) return null
  const wait = stuck.kind === 'aggregate' && openWindows !== null ? describeWait(openWindows, timeText) : null
  if (wait !== null) return `EMIT FINAL emits the result of a window when the window closes. ${wait}`
  const drops = listDrops(stuck).map(
    ({ type, count }) => `${formatInteger(count)} ${DROP_LABELS[type].toLowerCase()}`,
  )
  const fate =
    drops.length > 0 ? `: ${drops.join(', ')}` : stuck.kind === 'join' ? ', which wait for partners' : ''
  return `Records stop at ${stuck.title}. This step has received ${plural(stuck.inCount, 'record')}${fate}.`
}

/** Returns the text with a grace period in the clause of a stage. */
export function withGracePeriod(
  text: string,
  { kind, span }: Pick<Stage, 'kind' | 'span'>,
  seconds: number,
): string {
  const grace = `GRACE PERIOD ${seconds} SECONDS`
  const clause = text.slice(span.start, span.end)
  const replaced = clause.replace(/GRACE\s+PERIOD\s+\d+\s+\w+/i, grace)
  const added =
    kind === 'join'
      ? clause.replace(/(?<!\s)\s+ON\s/i, ` ${grace}$&`)
      : clause.replace(/(?<!\s)\s*\)$/, `, ${grace})`)
  return (
    text.slice(0, span.start) + (/GRACE\s+PERIOD/i.test(clause) ? replaced : added) + text.slice(span.end)
  )
}
