import type { VersionRange } from '../broker/wire/schema/vocabulary.ts'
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
  hasLength,
  indent,
  isSet,
  lengthMethod,
  renderConditional,
  renderIfChain,
  scalarMethod,
  segments,
} from './generate-protocol-text.ts'
import { baseType, fieldType } from './generate-protocol-types.ts'

/**
 * Generates codecs: one encode and one decode function per struct, with a condition for each difference between
 * versions. Conditions that are always true are omitted.
 */

/** Renders the functions of all structs of a message. */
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

function localNameOf(field: FieldModel): string {
  return RESERVED_NAMES.has(field.name) ? `${field.name}Field` : field.name
}

class StructRenderer {
  readonly #struct: StructModel
  readonly #message: MessageModel
  readonly #flexible: VersionRange | null

  constructor(message: MessageModel, struct: StructModel) {
    this.#message = message
    this.#struct = struct
    const flexible = { min: message.firstFlexibleVersion, max: Number.POSITIVE_INFINITY }
    this.#flexible = intersect(flexible, struct.range)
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

  #bind(field: FieldModel): string {
    const access = `message.${field.name}`
    const localName = localNameOf(field)
    if (!field.isOptional) return `const ${localName} = ${access}`
    const fallback = field.mayBeNull
      ? `${access} === undefined ? ${field.defaultText} : ${access}`
      : `${access} ?? ${field.defaultText}`
    return `const ${localName}: ${fieldType(field, 'Input')} = ${fallback}`
  }

  #encodeField(field: FieldModel): string[] {
    const condition = renderCondition(field.range, this.#struct.range)
    const write = this.#writeField(field, { local: localNameOf(field), writer: 'writer' })
    if (condition === null) return [this.#bind(field), ...write]
    if (field.isIgnorable) return [`if (${condition}) {`, ...indent([this.#bind(field), ...write]), '}']
    return [
      this.#bind(field),
      `if (${condition}) {`,
      ...indent(write),
      `} else if (${isSet(field, localNameOf(field))}) throw unsupportedField('${field.name}', version)`,
    ]
  }

  #encodeTagged(): string[] {
    if (this.#flexible === null) return []
    const guard = renderCondition(this.#flexible, this.#struct.range)
    const taggedFields = this.#struct.fields.filter((field) => field.tag !== null)
    if (taggedFields.length === 0) {
      return [`${guard === null ? '' : `if (${guard}) `}writer.unsignedVarint(0)`]
    }
    const lines: string[] = []
    for (const field of taggedFields) {
      const condition = renderCondition(field.range, this.#struct.range)
      const isSetText = isSet(field, localNameOf(field))
      lines.push(this.#bind(field))
      lines.push(
        `const ${field.name}IsSet = ${condition === null ? isSetText : `${condition} && ${isSetText}`}`,
      )
      if (condition !== null && !field.isIgnorable) {
        lines.push(`if (!(${condition}) && ${isSetText}) throw unsupportedField('${field.name}', version)`)
      }
    }
    const section = [
      `writer.unsignedVarint(${taggedFields.map((field) => `(${field.name}IsSet ? 1 : 0)`).join(' + ')})`,
    ]
    for (const field of taggedFields) {
      section.push(`if (${field.name}IsSet) {`)
      section.push(`  writer.taggedField(${field.tag}, (inner) => {`)
      section.push(...indent(indent(this.#writeField(field, { local: localNameOf(field), writer: 'inner' }))))
      section.push('  })', '}')
    }
    if (guard === null) return [...lines, ...section]
    return [...lines, `if (${guard}) {`, ...indent(section), '}']
  }

  #writeField(field: FieldModel, target: { local: string; writer: string }): string[] {
    const { local, writer } = target
    if (field.isArray) return this.#writeArray(field, target)
    if (field.type.kind === 'struct') {
      const encode = `encode${field.type.struct.typeName}(${writer}, ${local}, version)`
      if (!field.mayBeNull) return [encode]
      return [
        ...this.#nullCheck(field, local),
        `${writer}.structPresent(${local} !== null)`,
        `if (${local} !== null) ${encode}`,
      ]
    }
    if (!hasLength(field.type)) return [`${writer}.${scalarMethod(field.type)}(${local})`]
    const nullCheck = field.mayBeNull ? this.#nullCheck(field, local) : []
    const calls = segments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `${writer}.${lengthMethod(field.type, segment.isFlexible, field.mayBeNull)}(${local})`,
    }))
    return [...nullCheck, ...renderIfChain(calls, field.range)]
  }

  #writeArray(field: FieldModel, target: { local: string; writer: string }): string[] {
    const { local, writer } = target
    const length = field.mayBeNull ? `${local} === null ? -1 : ${local}.length` : `${local}.length`
    const calls = segments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `${writer}.${segment.isFlexible ? 'compactArrayLength' : 'arrayLength'}(${length})`,
    }))
    const loop = `for (const item of ${local}) ${this.#writeElement(field.type, writer)}`
    return [
      ...(field.mayBeNull ? this.#nullCheck(field, local) : []),
      ...renderIfChain(calls, field.range),
      field.mayBeNull ? `if (${local} !== null) ${loop}` : loop,
    ]
  }

  #writeElement(type: TypeModel, writer: string): string {
    if (type.kind === 'struct') return `encode${type.struct.typeName}(${writer}, item, version)`
    if (!hasLength(type)) return `${writer}.${scalarMethod(type)}(item)`
    const compact = `${writer}.${lengthMethod(type, true, false)}(item)`
    const writeCall = `${writer}.${lengthMethod(type, false, false)}(item)`
    if (this.#flexible === null) return writeCall
    const guard = renderCondition(this.#flexible, this.#struct.range)
    return guard === null ? compact : `{ if (${guard}) ${compact}; else ${writeCall} }`
  }

  /** Rejects null at run time in versions that do not allow it. The TypeScript type is the same for all versions. */
  #nullCheck(field: FieldModel, localName: string): string[] {
    const guard = field.nullable === null ? 'false' : renderCondition(field.nullable, field.range)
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
      else body.push(`let ${localNameOf(field)}: ${fieldType(field, '')} = ${field.defaultText}`)
    }
    body.push(...this.#decodeTagged())
    const entries = fields.map((field) =>
      localNameOf(field) === field.name ? field.name : `${field.name}: ${localNameOf(field)}`,
    )
    body.push(`return {${entries.length === 0 ? '' : ` ${entries.join(', ')} `}}`)
    const parameters = `${parameterName('reader', body)}: Reader, ${parameterName('version', body)}: number`
    return [`function decode${typeName}(${parameters}): ${typeName} {`, ...indent(body), '}'].join('\n')
  }

  #decodeField(field: FieldModel): string[] {
    const condition = renderCondition(field.range, this.#struct.range)
    const localName = localNameOf(field)
    if (!field.isArray) {
      const readExpression = this.#readValue(field)
      if (condition === null) return [`const ${localName} = ${readExpression}`]
      return [
        `const ${localName}: ${fieldType(field, '')} = ${condition} ? ${readExpression} : ${field.defaultText}`,
      ]
    }
    const declare = `let ${localName}: ${fieldType(field, '')} = ${field.defaultText}`
    if (condition === null)
      return [`let ${localName}: ${fieldType(field, '')}`, '{', ...indent(this.#readArray(field)), '}']
    return [declare, `if (${condition}) {`, ...indent(this.#readArray(field)), '}']
  }

  #decodeTagged(): string[] {
    if (this.#flexible === null) return []
    const guard = renderCondition(this.#flexible, this.#struct.range)
    const taggedFields = this.#struct.fields.filter((field) => field.tag !== null)
    if (taggedFields.length === 0)
      return [`${guard === null ? '' : `if (${guard}) `}reader.skipTaggedFields()`]
    const loop = [
      'for (let rest = reader.taggedFieldCount(); rest > 0; rest--) {',
      '  const tag = reader.unsignedVarint()',
      '  const end = reader.taggedFieldEnd()',
    ]
    for (const [index, field] of taggedFields.entries()) {
      const condition = renderCondition(field.range, this.#flexible)
      const test = condition === null ? `tag === ${field.tag}` : `tag === ${field.tag} && ${condition}`
      loop.push(`  ${index === 0 ? '' : '} else '}if (${test}) {`)
      const readExpression = field.isArray
        ? this.#readArray(field)
        : [`${localNameOf(field)} = ${this.#readValue(field)}`]
      loop.push(...indent(indent([...readExpression, 'reader.expectOffset(end)'])))
    }
    loop.push('  } else reader.offset = end', '}')
    return guard === null ? loop : [`if (${guard}) {`, ...indent(loop), '}']
  }

  #readArray(field: FieldModel): string[] {
    const min = minElementBytes(field.type, field.range, this.#message.firstFlexibleVersion)
    const calls = segments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `reader.${lengthMethod('array', segment.isFlexible, segment.isNullable)}(${min})`,
    }))
    const element = this.#readElement(field.type)
    return [
      `const count = ${renderConditional(calls)}`,
      `const items: ${baseType(field.type, '')}[] = []`,
      `for (let index = 0; index < count; index++) items.push(${element})`,
      `${localNameOf(field)} = ${field.nullable === null ? 'items' : 'count < 0 ? null : items'}`,
    ]
  }

  #readElement(type: TypeModel): string {
    if (type.kind === 'struct') return `decode${type.struct.typeName}(reader, version)`
    if (!hasLength(type)) return `reader.${scalarMethod(type)}()`
    const compact = `reader.${lengthMethod(type, true, false)}()`
    const readCall = `reader.${lengthMethod(type, false, false)}()`
    if (this.#flexible === null) return readCall
    const guard = renderCondition(this.#flexible, this.#struct.range)
    return guard === null ? compact : `${guard} ? ${compact} : ${readCall}`
  }

  #readValue(field: FieldModel): string {
    if (field.type.kind === 'struct') {
      const decode = `decode${field.type.struct.typeName}(reader, version)`
      return field.mayBeNull ? `(reader.structPresent() ? ${decode} : null)` : decode
    }
    if (!hasLength(field.type)) return `reader.${scalarMethod(field.type)}()`
    const calls = segments(field, this.#message.firstFlexibleVersion).map((segment) => ({
      range: segment.range,
      text: `reader.${lengthMethod(field.type, segment.isFlexible, segment.isNullable)}()`,
    }))
    return calls.length === 1 ? renderConditional(calls) : `(${renderConditional(calls)})`
  }

  // Defaults.

  #renderDefault(): string {
    const { typeName, fields } = this.#struct
    const entries = fields.map((field) => `  ${field.name}: ${field.defaultText},`)
    return [`const default${typeName}: ${typeName} = {`, ...entries, '}'].join('\n')
  }

  #renderIsDefault(): string {
    const { typeName, fields } = this.#struct
    const tests = fields.map((field) => {
      const test = `!(${isSet(field, `message.${field.name}`)})`
      return field.isOptional ? `(message.${field.name} === undefined || ${test})` : test
    })
    return [
      `function isDefault${typeName}(message: ${typeName}Input): boolean {`,
      `  return ${tests.join(' && ')}`,
      '}',
    ].join('\n')
  }
}

/** True if `struct` is the type of an optional field, so that a default value must be generated for it. */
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
