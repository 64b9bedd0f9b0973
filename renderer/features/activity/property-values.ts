import type { ActivityEntry } from '#contract/activity'

/** The name of a config, or an ACL such as `Read on topic orders`. */
const PROPERTY_PATTERN = /^([\w.-]+|\w+ on [^=]+(?==(?:Allow|Deny|none)$))=([\s\S]*)$/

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
