/**
 * Rules for the values that no other keyword describes: `additionalProperties`, `additionalItems`,
 * `unevaluatedProperties` and `unevaluatedItems`.
 */

import type { RuleContext } from './compatibility-rules.ts'
import type { IncompatibilityType } from './incompatibility-type.ts'
import type { SchemaNode } from './schema-node.ts'

export interface RemainderRule {
  /** The incompatibility when the next schema forbids the values. */
  readonly removed: IncompatibilityType
  /** The incompatibility to report when only the new schema constrains these values. */
  readonly narrowed: IncompatibilityType
}

interface Change<Value> {
  readonly previous: Value
  readonly next: Value
  readonly path: string
}

/** Compares `additionalProperties` or `additionalItems`. */
export function compareAdditional(
  context: RuleContext,
  rule: RemainderRule,
  { previous, next, path }: Change<SchemaNode | boolean>,
): void {
  if (next === false && previous !== false) {
    context.report(rule.removed, path, 'The new schema does not allow additional values.')
  } else if (typeof next === 'object' && previous === true) {
    context.report(
      rule.narrowed,
      path,
      'The new schema restricts additional values, which were unrestricted.',
    )
  } else if (typeof next === 'object' && typeof previous === 'object') {
    context.include(previous, next)
  }
}

/** Compares `unevaluatedProperties` or `unevaluatedItems`. */
export function compareUnevaluated(
  context: RuleContext,
  rule: RemainderRule,
  { previous, next, path }: Change<SchemaNode | null>,
): void {
  if (next === null || previous?.shape.kind === 'never') return
  if (next.shape.kind === 'never') {
    context.report(rule.removed, path, 'The new schema does not allow unevaluated values.')
  } else if (previous === null || (previous.shape.kind === 'any' && next.shape.kind !== 'any')) {
    context.report(
      rule.narrowed,
      path,
      'The new schema restricts unevaluated values, which were unrestricted.',
    )
  } else {
    context.include(previous, next)
  }
}

/** True when values that no keyword describes can be anything. */
export function isOpen(additional: SchemaNode | boolean, unevaluated: SchemaNode | null): boolean {
  return additional === true && (unevaluated === null || unevaluated.shape.kind === 'any')
}

/** Returns the schema of the values that no keyword describes, or null when there is none. */
export function remainderSchema(
  additional: SchemaNode | boolean,
  unevaluated: SchemaNode | null,
): SchemaNode | null {
  if (typeof additional === 'object') return additional
  const hasSchema = unevaluated !== null && !['any', 'never'].includes(unevaluated.shape.kind)
  return additional && hasSchema ? unevaluated : null
}
