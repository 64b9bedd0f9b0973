import type { ActivityEntry } from '#contract/activity'

const PROPERTY = /^([\w.-]+)=([\s\S]*)$/

export interface PropertyValues {
  /** Null if the values have no property name. */
  readonly property: string | null
  readonly before: string | null
  readonly after: string | null
}

/** Splits before and after values of the form `retention.ms=60000` into the property name and the two values. */
export function propertyValues({ before, after }: Pick<ActivityEntry, 'before' | 'after'>): PropertyValues {
  const left = before === null ? null : PROPERTY.exec(before)
  const right = after === null ? null : PROPERTY.exec(after)
  const property = left?.[1] ?? right?.[1] ?? null
  const isSame = property !== null && (after === null || right?.[1] === property)
  if (!isSame) return { property: null, before, after }
  return { property, before: left?.[2] ?? null, after: right?.[2] ?? null }
}
