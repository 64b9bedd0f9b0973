/**
 * JSON Schema compatibility rules for arrays. The additional items of a tuple follow the same rules as the additional
 * properties of an object.
 */

import { pointerTo } from '../../../../data/serde/index.ts'
import type { RuleContext } from './compatibility-rules.ts'
import { ARRAY_LIMITS, compareLimit, compareLimits } from './limit-rules.ts'
import type { ArrayShape, SchemaNode } from './schema-node.ts'
import {
  compareAdditional,
  compareUnevaluated,
  isOpen,
  schemaForUnlistedValues,
} from './unlisted-value-rules.ts'

/** The shape holds these limits, because they have defaults. */
const CONTAINS_LIMITS = [
  ['maxContains', 'MAX_CONTAINS'],
  ['minContains', 'MIN_CONTAINS'],
] as const

/** The old and the new schema, each with its parsed array keywords. */
export interface ArrayPair {
  readonly previous: SchemaNode
  readonly next: SchemaNode
  readonly previousShape: ArrayShape
  readonly nextShape: ArrayShape
}

/** Reports the incompatibilities between an old and a new array schema. */
export function compareArrays(context: RuleContext, pair: ArrayPair): void {
  const { previous, next, previousShape, nextShape } = pair
  const { pointer } = next
  if (nextShape.items !== null) {
    if (previousShape.items !== null) context.requireCompatible(previousShape.items, nextShape.items)
    else
      context.report('SCHEMA_ADDED', nextShape.items.pointer, 'Only the reader schema describes the items.')
  }
  comparePrefixItems(context, pair)
  compareAdditional(context, 'additionalItems', pair)
  compareUnevaluated(context, 'unevaluatedItems', pair)
  compareLimits(context, pair, ARRAY_LIMITS)
  for (const [keyword, name] of CONTAINS_LIMITS)
    compareLimit(context, name, {
      keyword,
      previous: previousShape[keyword],
      next: nextShape[keyword],
      pointer,
    })
  if (next.keywords.uniqueItems === true && previous.keywords.uniqueItems !== true) {
    context.report(
      'UNIQUE_ITEMS_ADDED',
      pointerTo(pointer, 'uniqueItems'),
      'Only the reader schema requires unique items.',
    )
  }
}

function comparePrefixItems(context: RuleContext, { next, previousShape, nextShape }: ArrayPair): void {
  const length = Math.max(previousShape.prefixItems.length, nextShape.prefixItems.length)
  for (let index = 0; index < length; index++) {
    const [previousItem, nextItem] = [previousShape.prefixItems[index], nextShape.prefixItems[index]]
    if (previousItem !== undefined && nextItem !== undefined)
      context.requireCompatible(previousItem, nextItem)
    else if (previousItem !== undefined) {
      compareRemovedItem(
        context,
        { item: previousItem, index, path: pointerTo(next.pointer, 'items', index) },
        nextShape,
      )
    } else if (nextItem !== undefined) {
      compareAddedItem(context, { item: nextItem, index, path: nextItem.pointer }, previousShape)
    }
  }
}

interface PrefixItem {
  readonly item: SchemaNode
  readonly index: number
  readonly path: string
}

function compareRemovedItem(
  context: RuleContext,
  { item, index, path }: PrefixItem,
  nextShape: ArrayShape,
): void {
  if (isOpen(nextShape.additionalItems, nextShape.unevaluatedItems)) return
  const additionalItemsSchema = schemaForUnlistedValues(nextShape.additionalItems, nextShape.unevaluatedItems)
  if (additionalItemsSchema !== null) {
    context.requireCompatible(item, additionalItemsSchema)
    if (context.accepts(item, additionalItemsSchema)) return
    const message = `Item ${index} is only in the writer schema, and the reader schema does not accept its values as additional items.`
    context.report('ITEM_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL', path, message)
  } else if (item.shape.kind !== 'never') {
    const message = `Item ${index} is only in the writer schema, and the reader schema does not allow additional items.`
    context.report('ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL', path, message)
  }
}

function compareAddedItem(
  context: RuleContext,
  { item, index, path }: PrefixItem,
  previousShape: ArrayShape,
): void {
  if (isOpen(previousShape.additionalItems, previousShape.unevaluatedItems)) {
    if (item.shape.kind === 'any') return
    const message = `Item ${index} is only in the reader schema. The writer schema allows any value at this position.`
    context.report('ITEM_ADDED_TO_OPEN_CONTENT_MODEL', path, message)
    return
  }
  const additionalItemsSchema = schemaForUnlistedValues(
    previousShape.additionalItems,
    previousShape.unevaluatedItems,
  )
  if (additionalItemsSchema === null) return
  context.requireCompatible(additionalItemsSchema, item)
  if (context.accepts(additionalItemsSchema, item)) return
  const message = `Item ${index} is only in the reader schema, and does not accept all values that the writer schema allows at this position.`
  context.report('ITEM_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL', path, message)
}
