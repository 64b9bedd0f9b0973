/**
 * Compatibility rules for limits such as `maxLength`. The new schema may remove or relax a limit, but must not add or
 * tighten one.
 */

import { pointerTo } from '../../../../serde/json/json-reader.ts'
import type { JsonValue } from '../../../../serde/json-text/exact-json.ts'
import type { RuleContext } from './compatibility-rules.ts'
import type { IncompatibilityType } from './incompatibility-type.ts'
import { compareNumbers, isJsonNumber } from './json-number.ts'
import type { SchemaNode } from './schema-node.ts'

/** A limit keyword, and the incompatibilities to report if the new schema adds or tightens it. */
export interface LimitRule {
  readonly keyword: string
  readonly isMaximum: boolean
  /** The incompatibility to report when the new schema adds the limit. */
  readonly addedError: IncompatibilityType
  /** The incompatibility to report when the new schema tightens the limit. */
  readonly tightenedError: IncompatibilityType
}

/** The rules for `maxLength` and `minLength`. */
export const STRING_LIMITS: readonly LimitRule[] = [
  {
    keyword: 'maxLength',
    isMaximum: true,
    addedError: 'MAX_LENGTH_ADDED',
    tightenedError: 'MAX_LENGTH_DECREASED',
  },
  {
    keyword: 'minLength',
    isMaximum: false,
    addedError: 'MIN_LENGTH_ADDED',
    tightenedError: 'MIN_LENGTH_INCREASED',
  },
]

/**
 * The rules for the limits of numbers. As in Confluent's registry, the boolean `exclusiveMinimum` and
 * `exclusiveMaximum` of draft 4 are ignored.
 */
export const NUMBER_LIMITS: readonly LimitRule[] = [
  { keyword: 'maximum', isMaximum: true, addedError: 'MAXIMUM_ADDED', tightenedError: 'MAXIMUM_DECREASED' },
  { keyword: 'minimum', isMaximum: false, addedError: 'MINIMUM_ADDED', tightenedError: 'MINIMUM_INCREASED' },
  {
    keyword: 'exclusiveMaximum',
    isMaximum: true,
    addedError: 'EXCLUSIVE_MAXIMUM_ADDED',
    tightenedError: 'EXCLUSIVE_MAXIMUM_DECREASED',
  },
  {
    keyword: 'exclusiveMinimum',
    isMaximum: false,
    addedError: 'EXCLUSIVE_MINIMUM_ADDED',
    tightenedError: 'EXCLUSIVE_MINIMUM_INCREASED',
  },
]

/** The rules for `maxProperties` and `minProperties`. */
export const OBJECT_LIMITS: readonly LimitRule[] = [
  {
    keyword: 'maxProperties',
    isMaximum: true,
    addedError: 'MAX_PROPERTIES_ADDED',
    tightenedError: 'MAX_PROPERTIES_DECREASED',
  },
  {
    keyword: 'minProperties',
    isMaximum: false,
    addedError: 'MIN_PROPERTIES_ADDED',
    tightenedError: 'MIN_PROPERTIES_INCREASED',
  },
]

/** The rules for `maxItems` and `minItems`. */
export const ARRAY_LIMITS: readonly LimitRule[] = [
  {
    keyword: 'maxItems',
    isMaximum: true,
    addedError: 'MAX_ITEMS_ADDED',
    tightenedError: 'MAX_ITEMS_DECREASED',
  },
  {
    keyword: 'minItems',
    isMaximum: false,
    addedError: 'MIN_ITEMS_ADDED',
    tightenedError: 'MIN_ITEMS_INCREASED',
  },
]

/** Reports each limit in `rules` that the new schema adds or tightens. */
export function compareLimits(
  context: RuleContext,
  { previous, next }: { readonly previous: SchemaNode; readonly next: SchemaNode },
  rules: readonly LimitRule[],
): void {
  for (const rule of rules) {
    const limits = { previous: previous.keywords[rule.keyword], next: next.keywords[rule.keyword] }
    compareLimit(context, rule, { ...limits, pointer: next.pointer })
  }
}

interface Limits {
  readonly previous: JsonValue | undefined
  readonly next: JsonValue | undefined
  /** The location in the new schema, as a JSON pointer. */
  readonly pointer: string
}

/** Reports an incompatibility if the new schema adds or tightens this limit. */
export function compareLimit(
  context: RuleContext,
  rule: LimitRule,
  { previous, next, pointer }: Limits,
): void {
  if (!isJsonNumber(next)) return
  const path = pointerTo(pointer, rule.keyword)
  if (!isJsonNumber(previous)) {
    context.report(rule.addedError, path, `${rule.keyword} ${next} is new.`)
    return
  }
  const order = compareNumbers(next, previous)
  if (rule.isMaximum ? order >= 0 : order <= 0) return
  const change = `from ${previous} to ${next}`
  context.report(rule.tightenedError, path, `${rule.keyword} changes ${change}.`)
}
