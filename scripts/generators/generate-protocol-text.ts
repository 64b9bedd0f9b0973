import type { VersionRange } from '../../broker/protocol/schema/schema-dsl.ts'
import { type FieldModel, renderVersionCondition, type TypeModel } from './generate-protocol-model.ts'

/** Helpers that render fragments of TypeScript source for the generated protocol codecs. */

/** A range of versions in which a field has the same encoding. */
export interface EncodingSegment {
  readonly range: VersionRange
  readonly isFlexible: boolean
  readonly isNullable: boolean
}

/** The ranges of versions in which `field` has the same encoding, oldest first. */
export function encodingSegments(field: FieldModel, firstFlexibleVersion: number): EncodingSegment[] {
  const segments: EncodingSegment[] = []
  for (let version = field.range.min; version <= field.range.max; version++) {
    const isFlexible = version >= firstFlexibleVersion
    const isNullable =
      field.nullableVersions !== null &&
      version >= field.nullableVersions.min &&
      version <= field.nullableVersions.max
    const lastSegment = segments.at(-1)
    if (
      lastSegment !== undefined &&
      lastSegment.isFlexible === isFlexible &&
      lastSegment.isNullable === isNullable
    ) {
      segments[segments.length - 1] = { ...lastSegment, range: { min: lastSegment.range.min, max: version } }
    } else segments.push({ range: { min: version, max: version }, isFlexible, isNullable })
  }
  return segments
}

/** The source text of a Reader or Writer call, and the versions in which it is used. */
export interface VersionedCall {
  readonly range: VersionRange
  readonly text: string
}

/** Merges consecutive calls that have the same source text, and combines their version ranges. */
function mergeCalls(calls: readonly VersionedCall[]): VersionedCall[] {
  const mergedCalls: VersionedCall[] = []
  for (const call of calls) {
    const lastCall = mergedCalls.at(-1)
    if (lastCall?.text === call.text) {
      mergedCalls[mergedCalls.length - 1] = {
        text: call.text,
        range: { min: lastCall.range.min, max: call.range.max },
      }
    } else mergedCalls.push(call)
  }
  return mergedCalls
}

/** Renders an if/else chain. The newest versions come first, because they are the most common. */
export function renderIfChain(calls: readonly VersionedCall[], enclosingRange: VersionRange): string[] {
  const newestFirst = mergeCalls(calls).reverse()
  return newestFirst.map((call, index) => {
    const isLast = index === newestFirst.length - 1
    const condition = isLast
      ? null
      : renderVersionCondition({ min: call.range.min, max: enclosingRange.max }, enclosingRange)
    return `${index === 0 ? '' : 'else '}${condition === null ? '' : `if (${condition}) `}${call.text}`
  })
}

/** Combines the calls into one conditional expression, with the newest versions first. */
export function renderConditional(calls: readonly VersionedCall[]): string {
  const newestFirst = mergeCalls(calls).reverse()
  return newestFirst
    .map((call, index) =>
      index === newestFirst.length - 1 ? call.text : `version >= ${call.range.min} ? ${call.text} : `,
    )
    .join('')
}

/** Returns source text that checks whether a value differs from the default of the field. */
export function renderIsNonDefault(field: FieldModel, value: string): string {
  if (field.defaultText === 'null') return `${value} !== null`
  const orNull = field.mayBeNull ? `${value} === null || ` : ''
  const withNullCheck = (condition: string): string => (orNull === '' ? condition : `(${orNull}${condition})`)
  if (field.isArray || field.type.kind === 'bytes' || field.type.kind === 'records') {
    return withNullCheck(`${value}.length > 0`)
  }
  if (field.type.kind === 'struct') return withNullCheck(`!isDefault${field.type.struct.typeName}(${value})`)
  return `${value} !== ${field.defaultText}`
}

/** True if the encoding of the type has a length prefix. */
export function hasLengthPrefix(type: TypeModel): boolean {
  return type.kind === 'string' || type.kind === 'bytes' || type.kind === 'records'
}

/** Name of the Reader and Writer method for a type without a length prefix. */
export function scalarMethodName(type: TypeModel): string {
  return type.kind === 'bool' ? 'boolean' : type.kind
}

/** Name of the Reader and Writer method for a length-prefixed type. */
export function lengthPrefixedMethodName(
  type: TypeModel | 'array',
  isFlexible: boolean,
  isNullable: boolean,
): string {
  const baseName = type === 'array' ? 'arrayLength' : type.kind
  const words = [...(isFlexible ? ['compact'] : []), ...(isNullable ? ['nullable'] : []), baseName]
  return words.map((part, index) => (index === 0 ? part : part[0]?.toUpperCase() + part.slice(1))).join('')
}

/** Indents lines by one level. */
export function indent(lines: readonly string[]): string[] {
  return lines.map((line) => (line === '' ? '' : `  ${line}`))
}
