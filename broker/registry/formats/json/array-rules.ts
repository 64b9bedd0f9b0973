/**
 * Rules for arrays. For the items after a tuple, the rules are the same as for additional properties of an
 * object.
 */

import type { RuleContext } from './compatibility-rules.ts'
import { pointerTo } from './json-reader.ts'
import { ARRAY_LIMITS, compareLimit, compareLimits, type LimitRule } from './limit-rules.ts'
import { compareAdditional, compareUnevaluated, isOpen, remainderSchema } from './remainder-rules.ts'
import type { ArrayShape, SchemaNode } from './schema-node.ts'

const ADDITIONAL = { removed: 'ADDITIONAL_ITEMS_REMOVED', narrowed: 'ADDITIONAL_ITEMS_NARROWED' } as const
const UNEVALUATED = { removed: 'UNEVALUATED_ITEMS_REMOVED', narrowed: 'UNEVALUATED_ITEMS_NARROWED' } as const

const MAX_CONTAINS: LimitRule = {
  keyword: 'maxContains',
  isMaximum: true,
  added: 'MAX_CONTAINS_ADDED',
  tightened: 'MAX_CONTAINS_DECREASED',
}
const MIN_CONTAINS: LimitRule = {
  keyword: 'minContains',
  isMaximum: false,
  added: 'MIN_CONTAINS_ADDED',
  tightened: 'MIN_CONTAINS_INCREASED',
}

/** The previous and the next schema, with their shapes. */
export interface ArrayPair {
  readonly previous: SchemaNode
  readonly next: SchemaNode
  readonly before: ArrayShape
  readonly after: ArrayShape
}

export function compareArrays(context: RuleContext, pair: ArrayPair): void {
  const { previous, next, before, after } = pair
  const { pointer } = next
  if (after.items !== null) {
    if (before.items !== null) context.include(before.items, after.items)
    else
      context.report('SCHEMA_ADDED', after.items.pointer, 'The new schema adds a schema for the array items.')
  }
  comparePrefixItems(context, pair)
  compareAdditional(context, ADDITIONAL, {
    previous: before.additionalItems,
    next: after.additionalItems,
    path: pointerTo(pointer, 'additionalItems'),
  })
  compareUnevaluated(context, UNEVALUATED, {
    previous: before.unevaluatedItems,
    next: after.unevaluatedItems,
    path: pointerTo(pointer, 'unevaluatedItems'),
  })
  compareLimits(context, { previous, next }, ARRAY_LIMITS)
  compareLimit(context, MAX_CONTAINS, { previous: before.maxContains, next: after.maxContains, pointer })
  compareLimit(context, MIN_CONTAINS, { previous: before.minContains, next: after.minContains, pointer })
  if (next.keywords.uniqueItems === true && previous.keywords.uniqueItems !== true) {
    context.report(
      'UNIQUE_ITEMS_ADDED',
      pointerTo(pointer, 'uniqueItems'),
      'The new schema requires unique items.',
    )
  }
}

function comparePrefixItems(context: RuleContext, { next, before, after }: ArrayPair): void {
  const length = Math.max(before.prefixItems.length, after.prefixItems.length)
  for (let index = 0; index < length; index++) {
    const [previousItem, nextItem] = [before.prefixItems[index], after.prefixItems[index]]
    if (previousItem !== undefined && nextItem !== undefined) context.include(previousItem, nextItem)
    else if (previousItem !== undefined) {
      compareRemovedItem(
        context,
        { item: previousItem, index, path: pointerTo(next.pointer, 'items', index) },
        after,
      )
    } else if (nextItem !== undefined) {
      compareAddedItem(context, { item: nextItem, index, path: nextItem.pointer }, before)
    }
  }
}

interface PrefixItem {
  readonly item: SchemaNode
  readonly index: number
  readonly path: string
}

function compareRemovedItem(context: RuleContext, { item, index, path }: PrefixItem, next: ArrayShape): void {
  if (isOpen(next.additionalItems, next.unevaluatedItems)) return
  const remainder = remainderSchema(next.additionalItems, next.unevaluatedItems)
  if (remainder !== null) {
    context.include(item, remainder)
    if (context.accepts(item, remainder)) return
    const message = `The schema of item ${index} is removed, and the schema of additional items does not accept its values.`
    context.report('ITEM_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL', path, message)
  } else if (item.shape.kind !== 'never') {
    const message = `The schema of item ${index} is removed, and the new schema does not allow additional items.`
    context.report('ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL', path, message)
  }
}

function compareAddedItem(
  context: RuleContext,
  { item, index, path }: PrefixItem,
  previous: ArrayShape,
): void {
  if (isOpen(previous.additionalItems, previous.unevaluatedItems)) {
    if (item.shape.kind === 'any') return
    const message = `The schema of item ${index} is new. The old schema allows every value there.`
    context.report('ITEM_ADDED_TO_OPEN_CONTENT_MODEL', path, message)
    return
  }
  const remainder = remainderSchema(previous.additionalItems, previous.unevaluatedItems)
  if (remainder === null) return
  context.include(remainder, item)
  if (context.accepts(remainder, item)) return
  const message = `The schema of item ${index} is new, and does not accept all values that the old schema allows there.`
  context.report('ITEM_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL', path, message)
}
