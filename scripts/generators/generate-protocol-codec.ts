import type { VersionRange } from '../../broker/protocol/schema/schema-dsl.ts'
import {
  type FieldModel,
  intersect,
  type MessageModel,
  minElementBytes,
  renderVersionCondition,
  type StructModel,
  type TypeModel,
} from './generate-protocol-model.ts'
import {
  encodingSegments,
  hasLengthPrefix,
  indent,
  lengthPrefixedMethodName,
  renderConditional,
  renderIfChain,
  renderIsNonDefault,
  scalarMethodName,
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
    body.push(...this.#encodeTaggedFields())
    const markIfUnused = (name: string): string => prefixIfUnused(name, body)
    const parameters = `${markIfUnused('writer')}: Writer, ${markIfUnused('message')}: ${typeName}Input, ${markIfUnused('version')}: number`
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
    const condition = renderVersionCondition(field.range, this.#struct.range)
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

  #encodeTaggedFields(): string[] {
    if (this.#flexibleVersions === null) return []
    const versionCondition = renderVersionCondition(this.#flexibleVersions, this.#struct.range)
    const taggedFields = this.#struct.fields.filter((field) => field.tag !== null)
    if (taggedFields.length === 0) {
      return [`${versionCondition === null ? '' : `if (${versionCondition}) `}writer.unsignedVarint(0)`]
    }
    const lines: string[] = []
    for (const field of taggedFields) {
      const condition = renderVersionCondition(field.range, this.#struct.range)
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
    if (versionCondition === null) return [...lines, ...taggedFieldLines]
    return [...lines, `if (${versionCondition}) {`, ...indent(taggedFieldLines), '}']
  }

  #writeField(field: FieldModel, variableNames: { localName: string; writer: string }): string[] {
    const { localName, writer } = variableNames
    if (field.isArray) return this.#writeArray(field, variableNames)
    if (field.type.kind === 'struct') {
      const encode = `encode${field.type.struct.typeName}(${writer}, ${localName}, version)`
      if (!field.mayBeNull) return [encode]
      return [
        ...this.#renderNullCheck(field, localName),
        `${writer}.structPresent(${localName} !== null)`,
        `if (${localName} !== null) ${encode}`,
      ]
    }
    if (!hasLengthPrefix(field.type)) return [`${writer}.${scalarMethodName(field.type)}(${localName})`]
    const nullCheck = field.mayBeNull ? this.#renderNullCheck(field, localName) : []
    const calls = encodingSegments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `${writer}.${lengthPrefixedMethodName(field.type, segment.isFlexible, field.mayBeNull)}(${localName})`,
    }))
    return [...nullCheck, ...renderIfChain(calls, field.range)]
  }

  #writeArray(field: FieldModel, variableNames: { localName: string; writer: string }): string[] {
    const { localName, writer } = variableNames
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
    if (!hasLengthPrefix(type)) return `${writer}.${scalarMethodName(type)}(item)`
    const compactCall = `${writer}.${lengthPrefixedMethodName(type, true, false)}(item)`
    const nonCompactCall = `${writer}.${lengthPrefixedMethodName(type, false, false)}(item)`
    if (this.#flexibleVersions === null) return nonCompactCall
    const versionCondition = renderVersionCondition(this.#flexibleVersions, this.#struct.range)
    return versionCondition === null
      ? compactCall
      : `{ if (${versionCondition}) ${compactCall}; else ${nonCompactCall} }`
  }

  /**
   * Renders a run-time check that rejects null in versions where the field is not nullable. The TypeScript type cannot
   * enforce this, because one type covers all versions.
   */
  #renderNullCheck(field: FieldModel, localName: string): string[] {
    const versionCondition =
      field.nullableVersions === null ? 'false' : renderVersionCondition(field.nullableVersions, field.range)
    if (versionCondition === null) return []
    const throwStatement = `throw unsupportedNull('${field.name}', version)`
    return [
      versionCondition === 'false'
        ? `if (${localName} === null) ${throwStatement}`
        : `if (${localName} === null && !(${versionCondition})) ${throwStatement}`,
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
    body.push(...this.#decodeTaggedFields())
    const properties = fields.map((field) =>
      localVariableName(field) === field.name ? field.name : `${field.name}: ${localVariableName(field)}`,
    )
    body.push(`return {${properties.length === 0 ? '' : ` ${properties.join(', ')} `}}`)
    const parameters = `${prefixIfUnused('reader', body)}: Reader, ${prefixIfUnused('version', body)}: number`
    return [`function decode${typeName}(${parameters}): ${typeName} {`, ...indent(body), '}'].join('\n')
  }

  #decodeField(field: FieldModel): string[] {
    const condition = renderVersionCondition(field.range, this.#struct.range)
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

  #decodeTaggedFields(): string[] {
    if (this.#flexibleVersions === null) return []
    const versionCondition = renderVersionCondition(this.#flexibleVersions, this.#struct.range)
    const taggedFields = this.#struct.fields.filter((field) => field.tag !== null)
    if (taggedFields.length === 0)
      return [`${versionCondition === null ? '' : `if (${versionCondition}) `}reader.skipTaggedFields()`]
    const loop = [
      'for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {',
      '  const tag = reader.unsignedVarint()',
      '  const end = reader.taggedFieldEnd()',
    ]
    for (const [index, field] of taggedFields.entries()) {
      const condition = renderVersionCondition(field.range, this.#flexibleVersions)
      const tagCondition =
        condition === null ? `tag === ${field.tag}` : `tag === ${field.tag} && ${condition}`
      loop.push(`  ${index === 0 ? '' : '} else '}if (${tagCondition}) {`)
      const readLines = field.isArray
        ? this.#readArray(field)
        : [`${localVariableName(field)} = ${this.#readValue(field)}`]
      loop.push(...indent(indent([...readLines, 'reader.expectOffset(end)'])))
    }
    loop.push('  } else reader.offset = end', '}')
    return versionCondition === null ? loop : [`if (${versionCondition}) {`, ...indent(loop), '}']
  }

  #readArray(field: FieldModel): string[] {
    const minBytesPerElement = minElementBytes(field.type, field.range, this.#message.firstFlexibleVersion)
    const calls = encodingSegments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `reader.${lengthPrefixedMethodName('array', segment.isFlexible, segment.isNullable)}(${minBytesPerElement})`,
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
    if (!hasLengthPrefix(type)) return `reader.${scalarMethodName(type)}()`
    const compactCall = `reader.${lengthPrefixedMethodName(type, true, false)}()`
    const nonCompactCall = `reader.${lengthPrefixedMethodName(type, false, false)}()`
    if (this.#flexibleVersions === null) return nonCompactCall
    const versionCondition = renderVersionCondition(this.#flexibleVersions, this.#struct.range)
    return versionCondition === null
      ? compactCall
      : `${versionCondition} ? ${compactCall} : ${nonCompactCall}`
  }

  #readValue(field: FieldModel): string {
    if (field.type.kind === 'struct') {
      const decode = `decode${field.type.struct.typeName}(reader, version)`
      return field.mayBeNull ? `(reader.structPresent() ? ${decode} : null)` : decode
    }
    if (!hasLengthPrefix(field.type)) return `reader.${scalarMethodName(field.type)}()`
    const calls = encodingSegments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `reader.${lengthPrefixedMethodName(field.type, segment.isFlexible, segment.isNullable)}()`,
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
function prefixIfUnused(name: string, body: readonly string[]): string {
  return new RegExp(`(?<![.\\w])${name}\\b(?!:)`).test(body.join('\n')) ? name : `_${name}`
}
