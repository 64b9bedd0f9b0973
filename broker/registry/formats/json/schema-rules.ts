/**
 * The compatibility rules of Confluent's registry (`SchemaDiff`). As in Confluent's registry, they ignore `format`,
 * `contains`, `propertyNames`, `if`, and changed schemas in `patternProperties`.
 *
 * Unlike Confluent's registry, they follow references to references, and compare numbers exactly.
 */
import { compareArrays } from './array-rules.ts'
import type { RuleContext } from './compatibility-rules.ts'
import type { IncompatibilityType } from './incompatibility-type.ts'
import { compareObjects } from './object-rules.ts'
import type { CombinedShape, SchemaNode } from './schema-node.ts'
import { compareCombined, membersOf } from './union-rules.ts'
import { compareEnums, compareNumericSchemas, compareStrings } from './value-rules.ts'

/** Compares two schemas that are not references. */
export function compareSchemas(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  if (isMemberCompatible(context, previous, next)) return
  const [before, after] = [previous.shape, next.shape]
  if (before.kind === 'string' && after.kind === 'string') compareStrings(context, previous, next)
  else if (before.kind === 'number' && after.kind === 'number') compareNumericSchemas(context, previous, next)
  else if (before.kind === 'object' && after.kind === 'object')
    compareObjects(context, { previous, next, before, after })
  else if (before.kind === 'array' && after.kind === 'array')
    compareArrays(context, { previous, next, before, after })
  else if (before.kind === 'enum' && after.kind === 'enum') {
    compareEnums(context, { previous: before.values, next: after.values }, next.pointer)
  } else if (before.kind === 'combined' && after.kind === 'combined') {
    compareCombined(context, { before, after, pointer: next.pointer })
  } else if (before.kind === 'const' && after.kind === 'const') {
    if (before.value === after.value) return
    context.report(
      'ENUM_ARRAY_CHANGED',
      next.pointer,
      `The value changes from ${before.value} to ${after.value}.`,
    )
  } else if (before.kind === 'not' && after.kind === 'not') {
    // `not` reverses the direction: the less it excludes, the more the schema accepts.
    if (context.accepts(after.schema, before.schema)) return
    context.report('NOT_TYPE_EXTENDED', next.pointer, 'The new schema forbids more values.')
  } else if (before.kind !== after.kind) compareKinds(context, previous, next)
}

/** Differences that the LENIENT policy accepts. */
const ACCEPTED_IF_LENIENT: ReadonlySet<IncompatibilityType> = new Set<IncompatibilityType>([
  'ADDITIONAL_PROPERTIES_REMOVED',
  'ADDITIONAL_PROPERTIES_NARROWED',
  'OPTIONAL_PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL',
  'REQUIRED_PROPERTY_WITH_DEFAULT_ADDED_TO_OPEN_CONTENT_MODEL',
  'PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL',
  'PROPERTY_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL',
])

/** Compares two schemas with the LENIENT policy. */
export function compareLeniently(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  const report: RuleContext['report'] = (type, pointer, message) => {
    if (!ACCEPTED_IF_LENIENT.has(type)) context.report(type, pointer, message)
  }
  compareSchemas({ ...context, report }, previous, next)
}

function compareKinds(context: RuleContext, previous: SchemaNode, next: SchemaNode): void {
  if (previous.shape.kind === 'never' || next.shape.kind === 'any') return
  // Kafka Connect's decimals are numbers or strings, depending on its version.
  if (isConnectBytes(previous) && isConnectBytes(next)) return
  const change = `from ${kindName(previous)} to ${kindName(next)}`
  context.report('TYPE_CHANGED', next.pointer, `The type changes ${change}.`)
}

/** True if exactly one of the schemas is a union, and one of its `candidates` is compatible with the other schema. */
function isMemberCompatible(context: RuleContext, previous: SchemaNode, next: SchemaNode): boolean {
  const [before, after] = [previous.shape, next.shape]
  if (before.kind !== 'combined' && after.kind === 'combined') {
    return candidates(after, 'anyOf', 'oneOf').some((member) => context.accepts(previous, member))
  }
  if (before.kind === 'combined' && after.kind !== 'combined') {
    return candidates(before, 'allOf').some((member) => context.accepts(member, next))
  }
  return false
}

/**
 * Returns the members of a union that uses one of `criteria` or has only one member. For such a union, a single
 * compatible member is enough. Returns an empty list for other unions.
 */
function candidates(
  shape: CombinedShape,
  ...criteria: readonly CombinedShape['criterion'][]
): readonly SchemaNode[] {
  const members = membersOf(shape)
  return members.length === 1 || criteria.includes(shape.criterion) ? members : []
}

function isConnectBytes({ keywords }: SchemaNode): boolean {
  return keywords['connect.type'] === 'bytes'
}

/**
 * Returns the name of the type for messages. If the keywords of a schema belong to several types, returns all
 * names.
 */
function kindName({ shape, keywords }: SchemaNode): string {
  if (shape.kind === 'number' && shape.isInteger) return 'integer'
  if (shape.kind !== 'combined') return shape.kind
  if (shape.criterion in keywords) return shape.criterion
  return shape.members.map(kindName).join(shape.criterion === 'allOf' ? ' with ' : ' or ')
}
