import type { VersionRange } from '../broker/wire/schema/schema-dsl.ts'
import {
  type FieldModel,
  intersect,
  type MessageModel,
  minElementBytes,
  renderCondition,
  type StructModel,
  type TypeModel,
} from './generate-protocol-model.ts'
import {
  encodingSegments,
  hasLengthPrefix,
  indent,
  lengthMethod,
  renderConditional,
  renderIfChain,
  renderIsNonDefault,
  scalarMethod,
} from './generate-protocol-text.ts'
import { baseType, fieldType } from './generate-protocol-types.ts'

/**
 * Generates codecs: one encode and one decode function per struct, with a version check wherever the versions differ.
 * Version checks that are always true are omitted.
 */

/** Renders the encode and decode functions for every struct in a message. */
export function renderCodecs(message: MessageModel): string {
  // Render nested structs first, because the default of a struct contains the defaults of its fields.
  const structs = message.structs.toReversed()
  return structs.map((struct) => new StructRenderer(message, struct).render()).join('\n\n')
}

/**
 * Names of parameters and variables in the generated functions. Fields with these names get a different variable
 * name.
 */
const RESERVED_NAMES = new Set([
  'reader',
  'writer',
  'version',
  'message',
  'count',
  'items',
  'index',
  'item',
  'tag',
  'end',
])

function localVariableName(field: FieldModel): string {
  return RESERVED_NAMES.has(field.name) ? `${field.name}Field` : field.name
}

class StructRenderer {
  readonly #struct: StructModel
  readonly #message: MessageModel
  readonly #flexibleVersions: VersionRange | null

  constructor(message: MessageModel, struct: StructModel) {
    this.#message = message
    this.#struct = struct
    const flexibleVersions = { min: message.firstFlexibleVersion, max: Number.POSITIVE_INFINITY }
    this.#flexibleVersions = intersect(flexibleVersions, struct.range)
  }

  render(): string {
    const parts = [this.#renderEncode(), this.#renderDecode()]
    if (needsDefault(this.#message, this.#struct)) parts.push(this.#renderDefault(), this.#renderIsDefault())
    return parts.join('\n\n')
  }

  // Encoding.

  #renderEncode(): string {
    const { typeName, fields } = this.#struct
    const body: string[] = []
    for (const field of fields) if (field.tag === null) body.push(...this.#encodeField(field))
    body.push(...this.#encodeTagged())
    const nameIfUsed = (name: string): string => parameterName(name, body)
    const parameters = `${nameIfUsed('writer')}: Writer, ${nameIfUsed('message')}: ${typeName}Input, ${nameIfUsed('version')}: number`
    return [`function encode${typeName}(${parameters}): void {`, ...indent(body), '}'].join('\n')
  }

  #declareLocal(field: FieldModel): string {
    const access = `message.${field.name}`
    const localName = localVariableName(field)
    if (!field.isOptional) return `const ${localName} = ${access}`
    const fallback = field.mayBeNull
      ? `${access} === undefined ? ${field.defaultText} : ${access}`
      : `${access} ?? ${field.defaultText}`
    return `const ${localName}: ${fieldType(field, 'Input')} = ${fallback}`
  }

  #encodeField(field: FieldModel): string[] {
    const condition = renderCondition(field.range, this.#struct.range)
    const writeLines = this.#writeField(field, { localName: localVariableName(field), writer: 'writer' })
    if (condition === null) return [this.#declareLocal(field), ...writeLines]
    if (field.isIgnorable)
      return [`if (${condition}) {`, ...indent([this.#declareLocal(field), ...writeLines]), '}']
    return [
      this.#declareLocal(field),
      `if (${condition}) {`,
      ...indent(writeLines),
      `} else if (${renderIsNonDefault(field, localVariableName(field))}) throw unsupportedField('${field.name}', version)`,
    ]
  }

  #encodeTagged(): string[] {
    if (this.#flexibleVersions === null) return []
    const guard = renderCondition(this.#flexibleVersions, this.#struct.range)
    const taggedFields = this.#struct.fields.filter((field) => field.tag !== null)
    if (taggedFields.length === 0) {
      return [`${guard === null ? '' : `if (${guard}) `}writer.unsignedVarint(0)`]
    }
    const lines: string[] = []
    for (const field of taggedFields) {
      const condition = renderCondition(field.range, this.#struct.range)
      const nonDefaultCondition = renderIsNonDefault(field, localVariableName(field))
      lines.push(this.#declareLocal(field))
      lines.push(
        `const ${field.name}IsSet = ${condition === null ? nonDefaultCondition : `${condition} && ${nonDefaultCondition}`}`,
      )
      if (condition !== null && !field.isIgnorable) {
        lines.push(
          `if (!(${condition}) && ${nonDefaultCondition}) throw unsupportedField('${field.name}', version)`,
        )
      }
    }
    const taggedFieldLines = [
      `writer.unsignedVarint(${taggedFields.map((field) => `(${field.name}IsSet ? 1 : 0)`).join(' + ')})`,
    ]
    for (const field of taggedFields) {
      taggedFieldLines.push(`if (${field.name}IsSet) {`)
      taggedFieldLines.push(`  writer.taggedField(${field.tag}, (inner) => {`)
      taggedFieldLines.push(
        ...indent(indent(this.#writeField(field, { localName: localVariableName(field), writer: 'inner' }))),
      )
      taggedFieldLines.push('  })', '}')
    }
    if (guard === null) return [...lines, ...taggedFieldLines]
    return [...lines, `if (${guard}) {`, ...indent(taggedFieldLines), '}']
  }

  #writeField(field: FieldModel, target: { localName: string; writer: string }): string[] {
    const { localName, writer } = target
    if (field.isArray) return this.#writeArray(field, target)
    if (field.type.kind === 'struct') {
      const encode = `encode${field.type.struct.typeName}(${writer}, ${localName}, version)`
      if (!field.mayBeNull) return [encode]
      return [
        ...this.#renderNullCheck(field, localName),
        `${writer}.structPresent(${localName} !== null)`,
        `if (${localName} !== null) ${encode}`,
      ]
    }
    if (!hasLengthPrefix(field.type)) return [`${writer}.${scalarMethod(field.type)}(${localName})`]
    const nullCheck = field.mayBeNull ? this.#renderNullCheck(field, localName) : []
    const calls = encodingSegments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `${writer}.${lengthMethod(field.type, segment.isFlexible, field.mayBeNull)}(${localName})`,
    }))
    return [...nullCheck, ...renderIfChain(calls, field.range)]
  }

  #writeArray(field: FieldModel, target: { localName: string; writer: string }): string[] {
    const { localName, writer } = target
    const length = field.mayBeNull
      ? `${localName} === null ? -1 : ${localName}.length`
      : `${localName}.length`
    const calls = encodingSegments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `${writer}.${segment.isFlexible ? 'compactArrayLength' : 'arrayLength'}(${length})`,
    }))
    const loop = `for (const item of ${localName}) ${this.#writeElement(field.type, writer)}`
    return [
      ...(field.mayBeNull ? this.#renderNullCheck(field, localName) : []),
      ...renderIfChain(calls, field.range),
      field.mayBeNull ? `if (${localName} !== null) ${loop}` : loop,
    ]
  }

  #writeElement(type: TypeModel, writer: string): string {
    if (type.kind === 'struct') return `encode${type.struct.typeName}(${writer}, item, version)`
    if (!hasLengthPrefix(type)) return `${writer}.${scalarMethod(type)}(item)`
    const compactCall = `${writer}.${lengthMethod(type, true, false)}(item)`
    const nonCompactCall = `${writer}.${lengthMethod(type, false, false)}(item)`
    if (this.#flexibleVersions === null) return nonCompactCall
    const guard = renderCondition(this.#flexibleVersions, this.#struct.range)
    return guard === null ? compactCall : `{ if (${guard}) ${compactCall}; else ${nonCompactCall} }`
  }

  /**
   * Renders a run-time check that rejects null in versions where the field is not nullable. The TypeScript type cannot
   * enforce this, because one type covers all versions.
   */
  #renderNullCheck(field: FieldModel, localName: string): string[] {
    const guard =
      field.nullableVersions === null ? 'false' : renderCondition(field.nullableVersions, field.range)
    if (guard === null) return []
    const throwStatement = `throw unsupportedNull('${field.name}', version)`
    return [
      guard === 'false'
        ? `if (${localName} === null) ${throwStatement}`
        : `if (${localName} === null && !(${guard})) ${throwStatement}`,
    ]
  }

  // Decoding.

  #renderDecode(): string {
    const { typeName, fields } = this.#struct
    const body: string[] = []
    for (const field of fields) {
      if (field.tag === null) body.push(...this.#decodeField(field))
      else body.push(`let ${localVariableName(field)}: ${fieldType(field, '')} = ${field.defaultText}`)
    }
    body.push(...this.#decodeTagged())
    const properties = fields.map((field) =>
      localVariableName(field) === field.name ? field.name : `${field.name}: ${localVariableName(field)}`,
    )
    body.push(`return {${properties.length === 0 ? '' : ` ${properties.join(', ')} `}}`)
    const parameters = `${parameterName('reader', body)}: Reader, ${parameterName('version', body)}: number`
    return [`function decode${typeName}(${parameters}): ${typeName} {`, ...indent(body), '}'].join('\n')
  }

  #decodeField(field: FieldModel): string[] {
    const condition = renderCondition(field.range, this.#struct.range)
    const localName = localVariableName(field)
    if (!field.isArray) {
      const readExpression = this.#readValue(field)
      if (condition === null) return [`const ${localName} = ${readExpression}`]
      return [
        `const ${localName}: ${fieldType(field, '')} = ${condition} ? ${readExpression} : ${field.defaultText}`,
      ]
    }
    const declaration = `let ${localName}: ${fieldType(field, '')} = ${field.defaultText}`
    if (condition === null)
      return [`let ${localName}: ${fieldType(field, '')}`, '{', ...indent(this.#readArray(field)), '}']
    return [declaration, `if (${condition}) {`, ...indent(this.#readArray(field)), '}']
  }

  #decodeTagged(): string[] {
    if (this.#flexibleVersions === null) return []
    const guard = renderCondition(this.#flexibleVersions, this.#struct.range)
    const taggedFields = this.#struct.fields.filter((field) => field.tag !== null)
    if (taggedFields.length === 0)
      return [`${guard === null ? '' : `if (${guard}) `}reader.skipTaggedFields()`]
    const loop = [
      'for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {',
      '  const tag = reader.unsignedVarint()',
      '  const end = reader.taggedFieldEnd()',
    ]
    for (const [index, field] of taggedFields.entries()) {
      const condition = renderCondition(field.range, this.#flexibleVersions)
      const tagCondition =
        condition === null ? `tag === ${field.tag}` : `tag === ${field.tag} && ${condition}`
      loop.push(`  ${index === 0 ? '' : '} else '}if (${tagCondition}) {`)
      const readLines = field.isArray
        ? this.#readArray(field)
        : [`${localVariableName(field)} = ${this.#readValue(field)}`]
      loop.push(...indent(indent([...readLines, 'reader.expectOffset(end)'])))
    }
    loop.push('  } else reader.offset = end', '}')
    return guard === null ? loop : [`if (${guard}) {`, ...indent(loop), '}']
  }

  #readArray(field: FieldModel): string[] {
    const minBytesPerElement = minElementBytes(field.type, field.range, this.#message.firstFlexibleVersion)
    const calls = encodingSegments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `reader.${lengthMethod('array', segment.isFlexible, segment.isNullable)}(${minBytesPerElement})`,
    }))
    const element = this.#readElement(field.type)
    return [
      `const count = ${renderConditional(calls)}`,
      `const items: ${baseType(field.type, '')}[] = []`,
      `for (let index = 0; index < count; index++) items.push(${element})`,
      `${localVariableName(field)} = ${field.nullableVersions === null ? 'items' : 'count < 0 ? null : items'}`,
    ]
  }

  #readElement(type: TypeModel): string {
    if (type.kind === 'struct') return `decode${type.struct.typeName}(reader, version)`
    if (!hasLengthPrefix(type)) return `reader.${scalarMethod(type)}()`
    const compactCall = `reader.${lengthMethod(type, true, false)}()`
    const nonCompactCall = `reader.${lengthMethod(type, false, false)}()`
    if (this.#flexibleVersions === null) return nonCompactCall
    const guard = renderCondition(this.#flexibleVersions, this.#struct.range)
    return guard === null ? compactCall : `${guard} ? ${compactCall} : ${nonCompactCall}`
  }

  #readValue(field: FieldModel): string {
    if (field.type.kind === 'struct') {
      const decode = `decode${field.type.struct.typeName}(reader, version)`
      return field.mayBeNull ? `(reader.structPresent() ? ${decode} : null)` : decode
    }
    if (!hasLengthPrefix(field.type)) return `reader.${scalarMethod(field.type)}()`
    const calls = encodingSegments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `reader.${lengthMethod(field.type, segment.isFlexible, segment.isNullable)}()`,
    }))
    return calls.length === 1 ? renderConditional(calls) : `(${renderConditional(calls)})`
  }

  // Defaults.

  #renderDefault(): string {
    const { typeName, fields } = this.#struct
    const properties = fields.map((field) => `  ${field.name}: ${field.defaultText},`)
    return [`const default${typeName}: ${typeName} = {`, ...properties, '}'].join('\n')
  }

  #renderIsDefault(): string {
    const { typeName, fields } = this.#struct
    const conditions = fields.map((field) => {
      const isDefaultCondition = `!(${renderIsNonDefault(field, `message.${field.name}`)})`
      return field.isOptional
        ? `(message.${field.name} === undefined || ${isDefaultCondition})`
        : isDefaultCondition
    })
    return [
      `function isDefault${typeName}(message: ${typeName}Input): boolean {`,
      `  return ${conditions.join(' && ')}`,
      '}',
    ].join('\n')
  }
}

/**
 * True if the generated code needs a default value for `struct`: for an optional field, or inside the default of a
 * parent struct.
 */
function needsDefault(message: MessageModel, struct: StructModel): boolean {
  return message.structs.some((parent) =>
    parent.fields.some(
      (field) =>
        field.type.kind === 'struct' &&
        field.type.struct === struct &&
        !field.isArray &&
        field.defaultText !== 'null' &&
        (field.isOptional || needsDefault(message, parent)),
    ),
  )
}

/** Prefixes the name with an underscore if the body does not use the parameter. */
function parameterName(name: string, body: readonly string[]): string {
  return new RegExp(`(?<![.\\w])${name}\\b(?!:)`).test(body.join('\n')) ? name : `_${name}`
}
