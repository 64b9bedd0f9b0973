/** Rules for limits such as `maxLength`: a schema may remove or relax a limit. */
import type { JsonValue } from '../../../serde/exact-json.ts'
import type { RuleContext } from './compatibility-rules.ts'
import type { IncompatibilityType } from './incompatibility-type.ts'
import { compareNumbers, isJsonNumber, numberText } from './json-number.ts'
import { pointerTo } from './json-reader.ts'
import type { SchemaNode } from './schema-node.ts'

export interface LimitRule {
  readonly keyword: string
  readonly isMaximum: boolean
  /** The incompatibility when the previous schema has no such limit. */
  readonly added: IncompatibilityType
  /** The incompatibility to report when the new schema tightens the limit. */
  readonly tightened: IncompatibilityType
}

export const STRING_LIMITS: readonly LimitRule[] = [
  { keyword: 'maxLength', isMaximum: true, added: 'MAX_LENGTH_ADDED', tightened: 'MAX_LENGTH_DECREASED' },
  { keyword: 'minLength', isMaximum: false, added: 'MIN_LENGTH_ADDED', tightened: 'MIN_LENGTH_INCREASED' },
]

/** As in Confluent's registry, the boolean `exclusiveMinimum` and `exclusiveMaximum` of draft 4 are ignored. */
export const NUMBER_LIMITS: readonly LimitRule[] = [
  { keyword: 'maximum', isMaximum: true, added: 'MAXIMUM_ADDED', tightened: 'MAXIMUM_DECREASED' },
  { keyword: 'minimum', isMaximum: false, added: 'MINIMUM_ADDED', tightened: 'MINIMUM_INCREASED' },
  {
    keyword: 'exclusiveMaximum',
    isMaximum: true,
    added: 'EXCLUSIVE_MAXIMUM_ADDED',
    tightened: 'EXCLUSIVE_MAXIMUM_DECREASED',
  },
  {
    keyword: 'exclusiveMinimum',
    isMaximum: false,
    added: 'EXCLUSIVE_MINIMUM_ADDED',
    tightened: 'EXCLUSIVE_MINIMUM_INCREASED',
  },
]

export const OBJECT_LIMITS: readonly LimitRule[] = [
  {
    keyword: 'maxProperties',
    isMaximum: true,
    added: 'MAX_PROPERTIES_ADDED',
    tightened: 'MAX_PROPERTIES_DECREASED',
  },
  {
    keyword: 'minProperties',
    isMaximum: false,
    added: 'MIN_PROPERTIES_ADDED',
    tightened: 'MIN_PROPERTIES_INCREASED',
  },
]

export const ARRAY_LIMITS: readonly LimitRule[] = [
  { keyword: 'maxItems', isMaximum: true, added: 'MAX_ITEMS_ADDED', tightened: 'MAX_ITEMS_DECREASED' },
  { keyword: 'minItems', isMaximum: false, added: 'MIN_ITEMS_ADDED', tightened: 'MIN_ITEMS_INCREASED' },
]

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

export function compareLimit(
  context: RuleContext,
  rule: LimitRule,
  { previous, next, pointer }: Limits,
): void {
  if (!isJsonNumber(next)) return
  const path = pointerTo(pointer, rule.keyword)
  if (!isJsonNumber(previous)) {
    context.report(rule.added, path, `${rule.keyword} ${numberText(next)} is new.`)
    return
  }
  const order = compareNumbers(next, previous)
  if (rule.isMaximum ? order >= 0 : order <= 0) return
  const change = `from ${numberText(previous)} to ${numberText(next)}`
  context.report(rule.tightened, path, `${rule.keyword} changes ${change}.`)
}
