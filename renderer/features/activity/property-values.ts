import { plural } from '#broker/data'
import type { ActivityEntry } from '#contract/app/activity'

/** The name of a config, or an ACL such as `Read on topic orders`. */
const PROPERTY_PATTERN = /^([\w.-]+|\w+ on [^=]+(?==(?:Allow|Deny|none)$))=([\s\S]*)$/

/** One offset of a group, such as `orders-3=120`. */
const OFFSET_PATTERN = /^([\w.-]+-\d+)=(\d+|none)$/

export interface PropertyValues {
  /** Null if the values have no property name. */
  readonly property: string | null
  readonly before: string | null
  readonly after: string | null
}

/**
 * Parses `before` and `after`, which have the form `retention.ms=60000`. Returns the property name, the old value and
 * the new value.
 */
export function parsePropertyValues({
  before,
  after,
}: Pick<ActivityEntry, 'before' | 'after'>): PropertyValues {
  const beforeMatch = before === null ? null : PROPERTY_PATTERN.exec(before)
  const afterMatch = after === null ? null : PROPERTY_PATTERN.exec(after)
  const property = beforeMatch?.[1] ?? afterMatch?.[1] ?? null
  const isSameProperty = property !== null && (after === null || afterMatch?.[1] === property)
  if (!isSameProperty) return { property: null, before, after }
  return { property, before: beforeMatch?.[2] ?? null, after: afterMatch?.[2] ?? null }
}

/**
 * Shortens a change of a group's offsets to fit a table cell: both offsets of a single partition, and otherwise the
 * target and the number of partitions. Returns null for other changes.
 */
export function summarizeOffsets({
  before,
  after,
}: Pick<ActivityEntry, 'before' | 'after'>): PropertyValues | null {
  const parts = splitOffsets(after ?? before ?? '')
  if (parts === null) return null
  const { target, offsets } = parts
  if (offsets.length > 1)
    return { property: null, before: null, after: target + plural(offsets.length, 'partition') }
  const partitionOf = (offset = '') => OFFSET_PATTERN.exec(offset)?.[1]
  return parsePropertyValues({
    before: before?.split(' ').find((offset) => partitionOf(offset) === partitionOf(offsets[0])) ?? null,
    after: after?.slice(target.length) ?? null,
  })
}

/** Puts the target and each offset of a group on a line of its own. Returns any other text unchanged. */
export function breakOffsetLines(text: string): string {
  const parts = splitOffsets(text)
  return parts === null ? text : [parts.target.trimEnd(), ...parts.offsets].join('\n').trimStart()
}

/** Splits `Earliest: orders-0=5 orders-1=7`. Returns null if the text is not a list of offsets. */
function splitOffsets(text: string): { readonly target: string; readonly offsets: readonly string[] } | null {
  const target = /^.*: /.exec(text)?.[0] ?? ''
  const offsets = text.slice(target.length).split(' ')
  return offsets.every((offset) => OFFSET_PATTERN.test(offset)) ? { target, offsets } : null
}
