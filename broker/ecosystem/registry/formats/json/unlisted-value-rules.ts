/**
 * Compatibility rules for the properties and array items that a schema does not list explicitly:
 * `additionalProperties`, `additionalItems`, `unevaluatedProperties` and `unevaluatedItems`.
 */

import { pointerTo } from '../../../../data/serde/index.ts'
import type { RuleContext } from './compatibility-rules.ts'
import type { SchemaNode } from './schema-node.ts'

/** Confluent's names of the keywords, which start their incompatibility types. */
const NAMES = {
  additionalProperties: 'ADDITIONAL_PROPERTIES',
  additionalItems: 'ADDITIONAL_ITEMS',
  unevaluatedProperties: 'UNEVALUATED_PROPERTIES',
  unevaluatedItems: 'UNEVALUATED_ITEMS',
} as const

interface ShapePair<Keyword extends string, Value> {
  readonly previousShape: Readonly<Record<Keyword, Value>>
  readonly nextShape: Readonly<Record<Keyword, Value>>
  readonly next: SchemaNode
}

/** Compares `additionalProperties` or `additionalItems`. */
export function compareAdditional<Keyword extends 'additionalProperties' | 'additionalItems'>(
  context: RuleContext,
  keyword: Keyword,
  pair: ShapePair<NoInfer<Keyword>, SchemaNode | boolean>,
): void {
  const [previous, next] = [pair.previousShape[keyword], pair.nextShape[keyword]]
  const [name, path] = [NAMES[keyword], pointerTo(pair.next.pointer, keyword)]
  if (next === false && previous !== false)
    context.report(`${name}_REMOVED`, path, 'Only the writer schema allows additional values.')
  else if (typeof next === 'object' && previous === true)
    context.report(`${name}_NARROWED`, path, 'Only the reader schema restricts additional values.')
  else if (typeof next === 'object' && typeof previous === 'object') context.requireCompatible(previous, next)
}

/** Compares `unevaluatedProperties` or `unevaluatedItems`. */
export function compareUnevaluated<Keyword extends 'unevaluatedProperties' | 'unevaluatedItems'>(
  context: RuleContext,
  keyword: Keyword,
  pair: ShapePair<NoInfer<Keyword>, SchemaNode | null>,
): void {
  const [previous, next] = [pair.previousShape[keyword], pair.nextShape[keyword]]
  const [name, path] = [NAMES[keyword], pointerTo(pair.next.pointer, keyword)]
  if (next === null || previous?.shape.kind === 'never') return
  if (next.shape.kind === 'never')
    context.report(`${name}_REMOVED`, path, 'Only the writer schema allows unevaluated values.')
  else if (previous === null || (previous.shape.kind === 'any' && next.shape.kind !== 'any'))
    context.report(`${name}_NARROWED`, path, 'Only the reader schema restricts unevaluated values.')
  else context.requireCompatible(previous, next)
}

/** True if the schema allows any value for unlisted properties or items. */
export function isOpen(additional: SchemaNode | boolean, unevaluated: SchemaNode | null): boolean {
  return additional === true && (unevaluated === null || unevaluated.shape.kind === 'any')
}

/** Returns the schema that applies to unlisted properties or items, or null when there is none. */
export function schemaForUnlistedValues(
  additional: SchemaNode | boolean,
  unevaluated: SchemaNode | null,
): SchemaNode | null {
  if (typeof additional === 'object') return additional
  const hasSchema = unevaluated !== null && !['any', 'never'].includes(unevaluated.shape.kind)
  return additional && hasSchema ? unevaluated : null
}
