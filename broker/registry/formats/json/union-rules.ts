/**
 * Rules for `oneOf`, `anyOf` and `allOf`. Sum types (`oneOf`, `anyOf`) may gain members. Product types (`allOf`) may
 * lose members. The members can be in any order.
 */
import { sortedJson } from '../../../serde/exact-json.ts'
import type { RuleContext } from './compatibility-rules.ts'
import { maximumMatching } from './maximum-matching.ts'
import type { CombinedShape, SchemaNode } from './schema-node.ts'

/** Caches the members of each union. Serializing them is slow, and many comparisons use the same union. */
const distinctMembersByShape = new WeakMap<CombinedShape, ReadonlyMap<string, SchemaNode>>()

/** The shapes of the previous and the next schema. */
export interface CombinedPair {
  readonly before: CombinedShape
  readonly after: CombinedShape
  /** The location in the new schema, as a JSON pointer. */
  readonly pointer: string
}

export function compareCombined(context: RuleContext, { before, after, pointer }: CombinedPair): void {
  if (isCriterionNarrowed(before, after)) {
    const message = `The schema changes from ${before.criterion} to ${after.criterion}.`
    context.report('COMBINED_TYPE_CHANGED', pointer, message)
    return
  }
  const previous = distinctMembers(before)
  const next = distinctMembers(after)
  if (previous.size < next.size && after.criterion === 'allOf') {
    const message = `allOf has ${next.size} schemas instead of ${previous.size}. Data needs to match all of them.`
    context.report('PRODUCT_TYPE_EXTENDED', pointer, message)
  } else if (previous.size > next.size && before.criterion !== 'allOf') {
    const message = `${after.criterion} has ${next.size} schemas instead of ${previous.size}.`
    context.report('SUM_TYPE_NARROWED', pointer, message)
  }
  const matched = maximumMatching(previous, next, (from, to) => context.accepts(from, to))
  if (matched < Math.min(previous.size, next.size)) {
    const message = `Only ${matched} of the ${previous.size} schemas in ${before.criterion} have a compatible schema in the new version.`
    context.report('COMBINED_TYPE_SUBSCHEMAS_CHANGED', pointer, message)
  }
}

/** Returns the subschemas. Flattens those that are marked `isUnwrapped`, as Confluent's registry does. */
export function membersOf({ members }: CombinedShape): readonly SchemaNode[] {
  return members.flatMap((member) =>
    member.shape.kind === 'combined' && member.shape.isUnwrapped ? member.shape.members : [member],
  )
}

/** True when the new combining keyword (`oneOf`, `anyOf` or `allOf`) can reject data that the previous one accepts. */
function isCriterionNarrowed(before: CombinedShape, after: CombinedShape): boolean {
  if (before.criterion === after.criterion || after.criterion === 'anyOf') return false
  const [hasOneBefore, hasOneAfter] = [membersOf(before).length === 1, membersOf(after).length === 1]
  if (hasOneBefore && (hasOneAfter || after.criterion === 'oneOf')) return false
  return !(hasOneAfter && before.criterion === 'allOf')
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
