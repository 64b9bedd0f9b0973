/** Rules for strings, numbers, `enum` and `const`. */

import { formatNames } from '../../../../data/index.ts'
import { pointerTo } from '../../../../data/serde/index.ts'
import { describeDifference } from '../schema-format.ts'
import type { RuleContext } from './compatibility-rules.ts'
import { compareNumbers, isJsonNumber, isMultipleOf } from './json-number.ts'
import { compareLimits, NUMBER_LIMITS, STRING_LIMITS } from './limit-rules.ts'
import type { SchemaNode } from './schema-node.ts'

/** The maximum number of removed enum values that an incompatibility message lists. */
const MAX_LISTED_VALUES = 5

/** Reports added or tightened length limits, and an added or changed `pattern`. */
export function compareStrings(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  compareLimits(context, { previous, next }, STRING_LIMITS)
  const [previousPattern, nextPattern] = [previous.keywords.pattern, next.keywords.pattern]
  if (typeof nextPattern !== 'string' || previousPattern === nextPattern) return
  const path = pointerTo(next.pointer, 'pattern')
  if (typeof previousPattern !== 'string')
    context.report('PATTERN_ADDED', path, `The pattern ${nextPattern} is only in the reader schema.`)
  else
    context.report('PATTERN_CHANGED', path, describeDifference('The pattern', previousPattern, nextPattern))
}

/** Reports stricter limits, a stricter `multipleOf`, and a change from `number` to `integer`. */
export function compareNumericSchemas(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  compareLimits(context, { previous, next }, NUMBER_LIMITS)
  compareMultipleOf(context, previous, next)
  const isNarrowed = isInteger(next) && !isInteger(previous)
  if (isNarrowed)
    context.report('TYPE_NARROWED', next.pointer, describeDifference('The type', 'number', 'integer'))
}

function compareMultipleOf(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  const [previousDivisor, nextDivisor] = [previous.keywords.multipleOf, next.keywords.multipleOf]
  if (!isJsonNumber(nextDivisor)) return
  const path = pointerTo(next.pointer, 'multipleOf')
  if (!isJsonNumber(previousDivisor)) {
    context.report('MULTIPLE_OF_ADDED', path, `multipleOf ${nextDivisor} is only in the reader schema.`)
  } else if (
    compareNumbers(previousDivisor, nextDivisor) !== 0 &&
    !isMultipleOf(previousDivisor, nextDivisor)
  ) {
    const type = isMultipleOf(nextDivisor, previousDivisor) ? 'MULTIPLE_OF_EXPANDED' : 'MULTIPLE_OF_CHANGED'
    context.report(type, path, describeDifference('multipleOf', previousDivisor, nextDivisor))
  }
}

/** Compares the values of `enum` or `const`, as JSON text. */
export function compareEnums(
  context: RuleContext,
  { previous, next }: { readonly previous: ReadonlySet<string>; readonly next: ReadonlySet<string> },
  pointer: string,
): void {
  const removedValues = [...previous].filter((value) => !next.has(value))
  if (removedValues.length === 0) return
  const type = [...next].every((value) => previous.has(value)) ? 'ENUM_ARRAY_NARROWED' : 'ENUM_ARRAY_CHANGED'
  context.report(type, pointer, describeForbiddenValues(removedValues))
}

/** Names the values, as JSON text, that an `enum` has lost. */
export function describeForbiddenValues(removedValues: readonly string[]): string {
  return `The reader schema does not allow ${formatNames(removedValues, { maxCount: MAX_LISTED_VALUES })}.`
}

function isInteger({ shape }: SchemaNode): boolean {
  return shape.kind === 'number' && shape.isInteger
}
