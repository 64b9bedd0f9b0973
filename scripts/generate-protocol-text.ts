import type { VersionRange } from '../broker/wire/schema/vocabulary.ts'
import { type FieldModel, renderCondition, type TypeModel } from './generate-protocol-model.ts'

/** Source text for parts of the codecs. */

/** A range of versions in which a field has the same encoding. */
export interface Segment {
  readonly range: VersionRange
  readonly isFlexible: boolean
  readonly isNullable: boolean
}

/** The ranges of versions in which `field` has the same encoding, oldest first. */
export function segments(field: FieldModel, firstFlexibleVersion: number): Segment[] {
  const result: Segment[] = []
  for (let version = field.range.min; version <= field.range.max; version++) {
    const isFlexible = version >= firstFlexibleVersion
    const isNullable =
      field.nullable !== null && version >= field.nullable.min && version <= field.nullable.max
    const last = result.at(-1)
    if (last !== undefined && last.isFlexible === isFlexible && last.isNullable === isNullable) {
      result[result.length - 1] = { ...last, range: { min: last.range.min, max: version } }
    } else result.push({ range: { min: version, max: version }, isFlexible, isNullable })
  }
  return result
}

/** Source text that applies to a range of versions. */
export interface Call {
  readonly range: VersionRange
  readonly text: string
}

/** Merges adjacent ranges with equal text. */
function mergeCalls(calls: readonly Call[]): Call[] {
  const result: Call[] = []
  for (const call of calls) {
    const last = result.at(-1)
    if (last?.text === call.text) {
      result[result.length - 1] = { text: call.text, range: { min: last.range.min, max: call.range.max } }
    } else result.push(call)
  }
  return result
}

/** Renders an if/else chain. The newest versions come first, because they are the most common. */
export function renderIfChain(calls: readonly Call[], context: VersionRange): string[] {
  const newestFirst = mergeCalls(calls).reverse()
  return newestFirst.map((call, index) => {
    const isLast = index === newestFirst.length - 1
    const test = isLast ? null : renderCondition({ min: call.range.min, max: context.max }, context)
    return `${index === 0 ? '' : 'else '}${test === null ? '' : `if (${test}) `}${call.text}`
  })
}

/** Combines calls to one conditional expression, with the newest versions first. */
export function renderConditional(calls: readonly Call[]): string {
  const newestFirst = mergeCalls(calls).reverse()
  return newestFirst
    .map((call, index) =>
      index === newestFirst.length - 1 ? call.text : `version >= ${call.range.min} ? ${call.text} : `,
    )
    .join('')
}

/** Returns source text that checks whether a value differs from the default of the field. */
export function isSet(field: FieldModel, value: string): string {
  if (field.defaultText === 'null') return `${value} !== null`
  const orNull = field.mayBeNull ? `${value} === null || ` : ''
  const wrap = (test: string): string => (orNull === '' ? test : `(${orNull}${test})`)
  if (field.isArray || field.type.kind === 'bytes' || field.type.kind === 'records') {
    return wrap(`${value}.length > 0`)
  }
  if (field.type.kind === 'struct') return wrap(`!isDefault${field.type.struct.typeName}(${value})`)
  return `${value} !== ${field.defaultText}`
}

/** True if values of the type start with a length. */
export function hasLength(type: TypeModel): boolean {
  return type.kind === 'string' || type.kind === 'bytes' || type.kind === 'records'
}

/** Name of the Reader and Writer method for a type without a length. */
export function scalarMethod(type: TypeModel): string {
  return type.kind === 'bool' ? 'boolean' : type.kind
}

/** Name of the Reader and Writer method for a type with a length. */
export function lengthMethod(type: TypeModel | 'array', isFlexible: boolean, isNullable: boolean): string {
  const baseName = type === 'array' ? 'arrayLength' : type.kind
  const parts = [...(isFlexible ? ['compact'] : []), ...(isNullable ? ['nullable'] : []), baseName]
  return parts.map((part, index) => (index === 0 ? part : part[0]?.toUpperCase() + part.slice(1))).join('')
}

/** Indents lines by one level. */
export function indent(lines: readonly string[]): string[] {
  return lines.map((line) => (line === '' ? '' : `  ${line}`))
}
