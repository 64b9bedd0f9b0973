/**
 * Compatibility rules for limits such as `maxLength`. The new schema may remove or relax a limit, but must not add or
 * tighten one.
 */

import { type JsonValue, pointerTo } from '../../../../data/serde/index.ts'
import { describeDifference } from '../schema-format.ts'
import type { RuleContext } from './compatibility-rules.ts'
import type { LimitName } from './incompatibility-type.ts'
import { compareNumbers, isJsonNumber } from './json-number.ts'
import type { SchemaNode } from './schema-node.ts'

/** Limit keywords, each with the name that starts its incompatibility types. */
type LimitNames = Readonly<Record<string, LimitName>>

/** The limits of strings. */
export const STRING_LIMITS: LimitNames = { maxLength: 'MAX_LENGTH', minLength: 'MIN_LENGTH' }

/**
 * The limits of numbers. As in Confluent's registry, the boolean `exclusiveMinimum` and `exclusiveMaximum` of draft 4
 * are ignored.
 */
export const NUMBER_LIMITS: LimitNames = {
  maximum: 'MAXIMUM',
  minimum: 'MINIMUM',
  exclusiveMaximum: 'EXCLUSIVE_MAXIMUM',
  exclusiveMinimum: 'EXCLUSIVE_MINIMUM',
}

/** The limits of objects. */
export const OBJECT_LIMITS: LimitNames = { maxProperties: 'MAX_PROPERTIES', minProperties: 'MIN_PROPERTIES' }

/** The limits of arrays. */
export const ARRAY_LIMITS: LimitNames = { maxItems: 'MAX_ITEMS', minItems: 'MIN_ITEMS' }

/** Reports each of the limits that the new schema adds or tightens. */
export function compareLimits(
  context: RuleContext,
  { previous, next }: { readonly previous: SchemaNode; readonly next: SchemaNode },
  limitNames: LimitNames,
): void {
  for (const [keyword, name] of Object.entries(limitNames)) {
    const limits = { previous: previous.keywords[keyword], next: next.keywords[keyword] }
    compareLimit(context, name, { ...limits, keyword, pointer: next.pointer })
  }
}

interface Limits {
  readonly keyword: string
  readonly previous: JsonValue | undefined
  readonly next: JsonValue | undefined
  /** The location in the new schema, as a JSON pointer. */
  readonly pointer: string
}

/** Reports an incompatibility if the new schema adds or tightens this limit. */
export function compareLimit(
  context: RuleContext,
  name: LimitName,
  { keyword, previous, next, pointer }: Limits,
): void {
  if (!isJsonNumber(next)) return
  const path = pointerTo(pointer, keyword)
  if (!isJsonNumber(previous)) {
    context.report(`${name}_ADDED`, path, `${keyword} ${next} is only in the reader schema.`)
    return
  }
  const isMaximum = name.includes('MAX')
  const order = compareNumbers(next, previous)
  if (isMaximum ? order >= 0 : order <= 0) return
  context.report(
    `${name}_${isMaximum ? 'DECREASED' : 'INCREASED'}`,
    path,
    describeDifference(keyword, previous, next),
  )
}
