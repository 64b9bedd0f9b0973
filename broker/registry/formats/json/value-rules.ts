/** Rules for strings, numbers, `enum` and `const`. */

import type { RuleContext } from './compatibility-rules.ts'
import { compareNumbers, isJsonNumber, isMultipleOf, numberText } from './json-number.ts'
import { pointerTo } from './json-reader.ts'
import { compareLimits, NUMBER_LIMITS, STRING_LIMITS } from './limit-rules.ts'
import type { SchemaNode } from './schema-node.ts'

/** Maximum number of removed enumeration values in a message. */
const MAX_NAMED_VALUES = 5

export function compareStrings(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  compareLimits(context, { previous, next }, STRING_LIMITS)
  const [before, after] = [previous.keywords.pattern, next.keywords.pattern]
  if (typeof after !== 'string' || before === after) return
  const path = pointerTo(next.pointer, 'pattern')
  if (typeof before !== 'string') context.report('PATTERN_ADDED', path, `The pattern ${after} is new.`)
  else context.report('PATTERN_CHANGED', path, `The pattern changes from ${before} to ${after}.`)
}

export function compareNumericSchemas(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  compareLimits(context, { previous, next }, NUMBER_LIMITS)
  compareMultipleOf(context, previous, next)
  const isNarrowed = isInteger(next) && !isInteger(previous)
  if (isNarrowed) context.report('TYPE_NARROWED', next.pointer, 'The type changes from number to integer.')
}

function compareMultipleOf(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  const [before, after] = [previous.keywords.multipleOf, next.keywords.multipleOf]
  if (!isJsonNumber(after)) return
  const path = pointerTo(next.pointer, 'multipleOf')
  if (!isJsonNumber(before)) {
    context.report('MULTIPLE_OF_ADDED', path, `multipleOf ${numberText(after)} is new.`)
  } else if (compareNumbers(before, after) !== 0 && !isMultipleOf(before, after)) {
    const type = isMultipleOf(after, before) ? 'MULTIPLE_OF_EXPANDED' : 'MULTIPLE_OF_CHANGED'
    context.report(type, path, `multipleOf changes from ${numberText(before)} to ${numberText(after)}.`)
  }
}

/** Compares the values of `enum` or `const`, as JSON text. */
export function compareEnums(
  context: RuleContext,
  { previous, next }: { readonly previous: ReadonlySet<string>; readonly next: ReadonlySet<string> },
  pointer: string,
): void {
  const removed = [...previous].filter((value) => !next.has(value))
  if (removed.length === 0) return
  const type = [...next].every((value) => previous.has(value)) ? 'ENUM_ARRAY_NARROWED' : 'ENUM_ARRAY_CHANGED'
  const overflowText =
    removed.length > MAX_NAMED_VALUES ? ` and ${removed.length - MAX_NAMED_VALUES} more` : ''
  const values = `${removed.slice(0, MAX_NAMED_VALUES).join(', ')}${overflowText}`
  context.report(type, pointer, `The new schema does not allow ${values}.`)
}

function isInteger({ shape }: SchemaNode): boolean {
  return shape.kind === 'number' && shape.isInteger
}
