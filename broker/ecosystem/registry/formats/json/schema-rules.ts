/**
 * The compatibility rules of Confluent's registry (`SchemaDiff`). As in Confluent's registry, the rules ignore
 * `format`, `contains`, `propertyNames`, `if`, and changed schemas in `patternProperties`.
 *
 * Unlike Confluent's registry, these rules follow chains of references, and compare numbers exactly.
 */
import { describeDifference } from '../schema-format.ts'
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
  const [previousShape, nextShape] = [previous.shape, next.shape]
  if (previousShape.kind === 'string' && nextShape.kind === 'string') compareStrings(context, previous, next)
  else if (previousShape.kind === 'number' && nextShape.kind === 'number')
    compareNumericSchemas(context, previous, next)
  else if (previousShape.kind === 'object' && nextShape.kind === 'object')
    compareObjects(context, { previous, next, previousShape, nextShape })
  else if (previousShape.kind === 'array' && nextShape.kind === 'array')
    compareArrays(context, { previous, next, previousShape, nextShape })
  else if (previousShape.kind === 'enum' && nextShape.kind === 'enum') {
    compareEnums(context, { previous: previousShape.values, next: nextShape.values }, next.pointer)
  } else if (previousShape.kind === 'combined' && nextShape.kind === 'combined') {
    compareCombined(context, { previousShape, nextShape, pointer: next.pointer })
  } else if (previousShape.kind === 'const' && nextShape.kind === 'const') {
    if (previousShape.value === nextShape.value) return
    context.report(
      'ENUM_ARRAY_CHANGED',
      next.pointer,
      describeDifference('The value', previousShape.value, nextShape.value),
    )
  } else if (previousShape.kind === 'not' && nextShape.kind === 'not') {
    // `not` reverses the direction: the less it excludes, the more the schema accepts.
    if (context.accepts(nextShape.schema, previousShape.schema)) return
    context.report('NOT_TYPE_EXTENDED', next.pointer, 'The reader schema forbids more values.')
  } else if (previousShape.kind !== nextShape.kind) compareKinds(context, previous, next)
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
  // Kafka Connect encodes decimals as numbers or as strings, depending on the Connect version.
  if (isConnectBytes(previous) && isConnectBytes(next)) return
  const { shape } = previous
  const message =
    shape.kind === 'enum' && [...shape.values].every((value) => isKnownValid(next, value))
      ? 'The keywords beside enum differ. All data of the writer schema stays valid, but a rule of the registry refuses this change.'
      : describeDifference('The type', describeSchemaType(previous), describeSchemaType(next))
  context.report('TYPE_CHANGED', next.pointer, message)
}

/** True if a value, given as JSON text, matches a schema that has only `enum` and `type`. */
function isKnownValid({ shape, keywords }: SchemaNode, text: string): boolean {
  if (shape.kind === 'enum') return shape.values.has(text)
  if (shape.kind === 'combined') {
    const matches = shape.members.map((member) => isKnownValid(member, text))
    return shape.criterion === 'allOf'
      ? !matches.includes(false)
      : shape.criterion === 'anyOf' && matches.includes(true)
  }
  const value: unknown = JSON.parse(text)
  const types = [value === null ? 'null' : typeof value, ...(Number.isInteger(value) ? ['integer'] : [])]
  return (
    Object.keys(keywords).length === 1 &&
    shape.kind !== 'object' &&
    types.some((type) => type === keywords.type)
  )
}

/**
 * True if exactly one of the schemas is combined (`allOf`, `anyOf` or `oneOf`), and one of its members is compatible
 * with the other schema. Checks only the members that `candidateMembers` returns.
 */
function isMemberCompatible(context: RuleContext, previous: SchemaNode, next: SchemaNode): boolean {
  const [previousShape, nextShape] = [previous.shape, next.shape]
  if (previousShape.kind !== 'combined' && nextShape.kind === 'combined') {
    return candidateMembers(nextShape, 'anyOf', 'oneOf').some((member) => context.accepts(previous, member))
  }
  if (previousShape.kind === 'combined' && nextShape.kind !== 'combined') {
    return candidateMembers(previousShape, 'allOf').some((member) => context.accepts(member, next))
  }
  return false
}

/**
 * Returns the members of a combined schema if one compatible member is enough: the schema uses one of `criteria`, or
 * has only one member. Otherwise returns an empty list.
 */
function candidateMembers(
  shape: CombinedShape,
  ...criteria: readonly CombinedShape['criterion'][]
): readonly SchemaNode[] {
  const members = membersOf(shape)
  return members.length === 1 || criteria.includes(shape.criterion) ? members : []
}

function isConnectBytes({ keywords }: SchemaNode): boolean {
  return keywords['connect.type'] === 'bytes'
}

const IMPLIED_KINDS: ReadonlySet<string> = new Set(['string', 'number', 'object', 'array'])

/**
 * Returns the name of the schema's type, for use in messages. If the keywords of the schema belong to several types,
 * joins their names.
 */
function describeSchemaType({ shape, keywords }: SchemaNode): string {
  if (shape.kind === 'number' && shape.isInteger) return 'integer'
  if (shape.kind !== 'combined') return shape.kind
  if (shape.criterion in keywords) return shape.criterion
  // Beside `type`, a keyword such as `minLength` forms a member of another type, which the schema does not declare.
  const describeMember = (member: SchemaNode) =>
    'type' in keywords && !('type' in member.keywords) && IMPLIED_KINDS.has(member.shape.kind)
      ? `the keyword ${Object.keys(member.keywords).join(' and ')}`
      : describeSchemaType(member)
  return shape.members.map(describeMember).join(shape.criterion === 'allOf' ? ' with ' : ' or ')
}
