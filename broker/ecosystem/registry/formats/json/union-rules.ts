/**
 * Rules for `oneOf`, `anyOf` and `allOf`. Sum types (`oneOf`, `anyOf`) may gain members. Product types (`allOf`) may
 * lose members. The members can be in any order.
 */

import { sortedJson } from '../../../../data/serde/index.ts'
import { describeDifference } from '../schema-format.ts'
import type { RuleContext } from './compatibility-rules.ts'
import { maximumMatchingSize } from './maximum-matching.ts'
import { type CombinedShape, followReferences, type SchemaNode } from './schema-node.ts'
import { describeForbiddenValues } from './value-rules.ts'

/** Caches the members of each union. Serializing the members is slow, and many comparisons use the same union. */
const distinctMembersByShape = new WeakMap<CombinedShape, ReadonlyMap<string, SchemaNode>>()

/** The shapes of the old and the new schema. */
export interface CombinedPair {
  readonly previousShape: CombinedShape
  readonly nextShape: CombinedShape
  /** The location in the new schema, as a JSON pointer. */
  readonly pointer: string
}

/** Reports the incompatibilities between an old and a new combined schema. */
export function compareCombined(
  context: RuleContext,
  { previousShape, nextShape, pointer }: CombinedPair,
): void {
  if (isCriterionNarrowed(previousShape, nextShape)) {
    const message = describeDifference('The combination', previousShape.criterion, nextShape.criterion)
    context.report('COMBINED_TYPE_CHANGED', pointer, message)
    return
  }
  const previousMembers = distinctMembers(previousShape)
  const nextMembers = distinctMembers(nextShape)
  if (previousMembers.size < nextMembers.size && nextShape.criterion === 'allOf') {
    const message = describeDifference('The number of conditions', previousMembers.size, nextMembers.size)
    context.report('PRODUCT_TYPE_EXTENDED', pointer, message)
  } else if (previousMembers.size > nextMembers.size && previousShape.criterion !== 'allOf') {
    const message = describeDifference('The number of alternatives', previousMembers.size, nextMembers.size)
    context.report('SUM_TYPE_NARROWED', pointer, message)
  }
  const matchedCount = maximumMatchingSize(previousMembers, nextMembers, (from, to) =>
    context.accepts(from, to),
  )
  if (matchedCount < Math.min(previousMembers.size, nextMembers.size)) {
    // A list in `type` counts as an `anyOf`, so the message names no keyword.
    const members = previousShape.criterion === 'allOf' ? 'conditions' : 'alternatives'
    const message =
      describeRemovedValues(previousShape, nextShape) ??
      `The reader schema accepts only ${matchedCount} of the ${previousMembers.size} ${members} of the writer schema.`
    context.report('COMBINED_TYPE_SUBSCHEMAS_CHANGED', pointer, message)
  }
}

/** Pairs each old object or array that no new member accepts with its successor: the only one, or that in its place. */
export function findChangedMembers(previous: SchemaNode, next: SchemaNode, accepts: RuleContext['accepts']) {
  const [oldMembers = [], newMembers = []] = [previous, next].map(({ shape }) =>
    shape.kind === 'combined' ? membersOf(shape).map(followReferences) : [],
  )
  return oldMembers.flatMap((member): (readonly [SchemaNode, SchemaNode])[] => {
    const { kind } = member.shape
    if (kind !== 'object' && kind !== 'array') return []
    const peers = newMembers.filter(({ shape }) => shape.kind === kind)
    const successor = peers.find(({ pointer }) => peers.length === 1 || pointer === member.pointer)
    if (successor === undefined || oldMembers.length !== newMembers.length) return []
    return [successor, ...peers].some((peer) => accepts(member, peer)) ? [] : [[member, successor]]
  })
}

/**
 * Returns the members of a combined schema. Replaces each implicit `allOf` (`isImplicit`) with its members, as
 * Confluent's registry does.
 */
export function membersOf({ members }: CombinedShape): readonly SchemaNode[] {
  return members.flatMap((member) =>
    member.shape.kind === 'combined' && member.shape.isImplicit ? member.shape.members : [member],
  )
}

/** True when the new combining keyword (`oneOf`, `anyOf` or `allOf`) can reject data that the previous one accepts. */
function isCriterionNarrowed(previousShape: CombinedShape, nextShape: CombinedShape): boolean {
  if (previousShape.criterion === nextShape.criterion || nextShape.criterion === 'anyOf') return false
  const [previousHasOneMember, nextHasOneMember] = [
    membersOf(previousShape).length === 1,
    membersOf(nextShape).length === 1,
  ]
  if (previousHasOneMember && (nextHasOneMember || nextShape.criterion === 'oneOf')) return false
  return !(nextHasOneMember && previousShape.criterion === 'allOf')
}

/** Returns the distinct members, keyed by their JSON text. */
function distinctMembers(shape: CombinedShape): ReadonlyMap<string, SchemaNode> {
  const cachedMembers = distinctMembersByShape.get(shape)
  if (cachedMembers !== undefined) return cachedMembers
  const members = new Map(
    membersOf(shape).map((member) => [`${member.shape.kind} ${sortedJson(member.keywords)}`, member]),
  )
  distinctMembersByShape.set(shape, members)
  return members
}

/** `type` beside `enum` counts as an `allOf`, which its author has never written. The values explain more. */
function describeRemovedValues(previous: CombinedShape, next: CombinedShape): string | null {
  const listValues = (shape: SchemaNode['shape']): string[] => {
    if (shape.kind === 'combined') return shape.members.flatMap((member) => listValues(member.shape))
    return shape.kind === 'enum' ? [...shape.values] : []
  }
  const nextValues = new Set(listValues(next))
  const removedValues = listValues(previous).filter((value) => !nextValues.has(value))
  return nextValues.size === 0 || removedValues.length === 0 ? null : describeForbiddenValues(removedValues)
}
