/** Writes a file descriptor as a `.proto` file. */
import type protobuf from 'protobufjs'
import { parseProtoFile, type ReferencedSchema } from '../../../../data/serde/index.ts'
import {
  type Declaration,
  defaultJsonName,
  EDITIONS,
  type EnumDescriptor,
  FIELD_TYPES,
  type FieldDescriptor,
  type FileDescriptor,
  LABELS,
  type MessageDescriptor,
  type NumberRange,
  type Reservations,
  type ServiceDescriptor,
} from './file-descriptor.ts'
import { decodeOptions, type OptionTarget } from './option-codec.ts'

/** Returns the whole file, with its options, services and extensions. @throws InvalidSchemaError. */
export function descriptorToText(file: FileDescriptor, references: readonly ReferencedSchema[]): string {
  // The first text lacks the custom options, but defines them.
  const { root } = parseProtoFile(descriptorToPlainText(file), references)
  return new ProtoFormatter(file, root).format('\n')
}

/** Returns the file without its custom options, for which it would need its imports. @throws InvalidSchemaError. */
export function descriptorToPlainText(file: FileDescriptor): string {
  return new ProtoFormatter(file, null).format('\n')
}

/**
 * Returns the text that Loupe 0.1.0 stored for a descriptor: its messages and enums, and nothing else. The empty line
 * after `syntax` tells it from every result of `descriptorToText`.
 */
export function descriptorToReducedText(file: FileDescriptor): string {
  const reduceEnum = ({ name, value }: EnumDescriptor): EnumDescriptor => ({
    name,
    value: value.map((item) => ({ ...item, options: undefined })),
    options: new Set(value.map(({ number }) => number)).size < value.length ? ALLOW_ALIAS : undefined,
    reservedName: [],
    reservedRange: [],
  })
  const reduceMessage = (message: MessageDescriptor): MessageDescriptor => ({
    ...message,
    options: isMapEntry(message) ? message.options : undefined,
    field: message.field.map((field) => ({
      ...field,
      options: undefined,
      jsonName: undefined,
      defaultValue: field.defaultValue || undefined,
    })),
    oneofDecl: message.oneofDecl.map(({ name }) => ({ name })),
    nestedType: message.nestedType.map(reduceMessage),
    enumType: message.enumType.map(reduceEnum),
    reservedName: [],
    extension: [],
    extensionRange: [],
  })
  const types = { messageType: file.messageType.map(reduceMessage), enumType: file.enumType.map(reduceEnum) }
  const omitted = { options: undefined, publicDependency: [], weakDependency: [], extension: [], service: [] }
  return new ProtoFormatter({ ...file, ...types, ...omitted }, null).format('\n\n')
}

/** `allow_alias = true` */
const ALLOW_ALIAS = Uint8Array.of(0x10, 1)

/** Its private methods return lines. */
class ProtoFormatter {
  readonly #file: FileDescriptor
  readonly #root: protobuf.Root | null
  readonly #syntax: string

  constructor(file: FileDescriptor, root: protobuf.Root | null) {
    this.#file = file
    this.#root = root
    this.#syntax = file.syntax || 'proto2'
  }

  format(afterSyntax: string): string {
    const file = this.#file
    const edition = Object.keys(EDITIONS).find((name) => EDITIONS[name] === file.edition)
    const scope = file.package ? `.${file.package}` : ''
    const sections = [
      file.package ? [`package ${file.package};`] : [],
      file.dependency.map(
        (name, index) =>
          `import ${file.publicDependency.includes(index) ? 'public ' : ''}${file.weakDependency.includes(index) ? 'weak ' : ''}"${name}";`,
      ),
      this.#options(file, 'File'),
      ...file.messageType.map((message) =>
        block(`message ${message.name}`, this.#messageBody(message, scope)),
      ),
      ...file.enumType.map((type) => this.#enum(type)),
      this.#extensions(file.extension),
      ...file.service.map((service) => this.#service(service)),
    ]
    const body = sections
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.join('\n'))
      .join('\n\n')
    return `${edition === undefined ? 'syntax' : 'edition'} = "${edition ?? this.#syntax}";${afterSyntax}${body}`.trim()
  }

  #messageBody(message: MessageDescriptor, outerScope: string): string[] {
    const scope = `${outerScope}.${message.name}`
    // The entry of a map and the message of a group are written as part of their field.
    const inlineTypeOf = ({ type, typeName }: FieldDescriptor) =>
      message.nestedType.find(
        (nested) =>
          [nested.name, `${scope}.${nested.name}`].includes(typeName ?? '') &&
          (FIELD_TYPES[type] === 'group' || isMapEntry(nested)),
      )
    const inlineTypes = new Set(message.field.map(inlineTypeOf))
    const formatField = (field: FieldDescriptor): string[] => {
      const type = inlineTypeOf(field)
      if (type === undefined) return this.#field(field)
      if (isMapEntry(type)) return this.#field(field, `map<${type.field.map(typeNameOf).join(', ')}>`)
      return block(
        `${this.#labelOf(field)}group ${type.name} = ${field.number}`,
        this.#messageBody(type, scope),
      )
    }
    const fieldsOf = (oneofIndex?: number) =>
      message.field.filter((field) => oneofIndexOf(field) === oneofIndex).flatMap(formatField)
    return [
      ...this.#options(message, 'Message'),
      ...message.nestedType
        .filter((type) => !inlineTypes.has(type))
        .flatMap((type) => block(`message ${type.name}`, this.#messageBody(type, scope))),
      ...message.enumType.flatMap((type) => this.#enum(type)),
      ...fieldsOf(),
      ...message.oneofDecl.flatMap((oneof, index) => {
        const members = fieldsOf(index)
        return members.length === 0
          ? []
          : block(`oneof ${oneof.name}`, [...this.#options(oneof, 'Oneof'), ...members])
      }),
      ...this.#reservations(message, 1),
      ...message.extensionRange.map(
        (range) =>
          `extensions ${formatRange(range, 1)}${inBrackets(decodeOptions(range.options, 'ExtensionRange', this.#root))};`,
      ),
      ...this.#extensions(message.extension),
    ]
  }

  #field(field: FieldDescriptor, type = this.#labelOf(field) + typeNameOf(field)): string[] {
    const { name, number, defaultValue, jsonName } = field
    const options = [
      ...(defaultValue === undefined ? [] : [`default = ${formatDefault(defaultValue, typeNameOf(field))}`]),
      ...(jsonName === undefined || jsonName === defaultJsonName(name)
        ? []
        : [`json_name = ${JSON.stringify(jsonName)}`]),
      ...decodeOptions(field.options, 'Field', this.#root),
    ]
    return [`${type} ${name} = ${number}${inBrackets(options)};`]
  }

  #labelOf(field: FieldDescriptor): string {
    const label = LABELS[field.label] ?? 'optional'
    const isWritten = this.#syntax === 'proto2' || label === 'repeated' || field.proto3Optional === true
    return isWritten && oneofIndexOf(field) === undefined ? `${label} ` : ''
  }

  #enum(type: EnumDescriptor): string[] {
    return block(`enum ${type.name}`, [
      ...this.#options(type, 'Enum'),
      ...type.value.map(
        ({ name, number = 0, options }) =>
          `${name} = ${number}${inBrackets(decodeOptions(options, 'EnumValue', this.#root))};`,
      ),
      ...this.#reservations(type, 0),
    ])
  }

  #reservations({ reservedRange, reservedName }: Reservations, endExcess: number): string[] {
    return [
      ...reservedRange.map((range) => formatRange(range, endExcess)),
      ...reservedName.map((name) => (this.#syntax === 'editions' ? name : `"${name}"`)),
    ].map((item) => `reserved ${item};`)
  }

  #extensions(fields: readonly FieldDescriptor[]): string[] {
    return fields.flatMap((field) => block(`extend ${field.extendee}`, this.#field(field)))
  }

  #service(service: ServiceDescriptor): string[] {
    const methods = service.method.flatMap((method) => {
      const input = `${method.clientStreaming ? 'stream ' : ''}${method.inputType}`
      const output = `${method.serverStreaming ? 'stream ' : ''}${method.outputType}`
      const head = `rpc ${method.name}(${input}) returns (${output})`
      const options = this.#options(method, 'Method')
      return options.length === 0 ? [`${head};`] : block(head, options)
    })
    return block(`service ${service.name}`, [...this.#options(service, 'Service'), ...methods])
  }

  #options({ options }: Declaration, target: OptionTarget): string[] {
    return decodeOptions(options, target, this.#root).map((option) => `option ${option};`)
  }
}

function block(head: string, lines: readonly string[]): string[] {
  return [`${head} {`, ...lines.map((line) => `  ${line}`), '}']
}

function inBrackets(options: readonly string[]): string {
  return options.length === 0 ? '' : ` [${options.join(', ')}]`
}

function formatRange({ start = 0, end = 0 }: NumberRange, endExcess: number): string {
  return `${start} to ${end - endExcess}`
}

/** A descriptor holds the default of a string as it is, and that of bytes with escapes. */
function formatDefault(value: string, type: string): string {
  if (type === 'string') return JSON.stringify(value)
  return type === 'bytes' ? `"${value}"` : value
}

function isMapEntry({ options }: MessageDescriptor): boolean {
  return decodeOptions(options, 'Message', null).includes('map_entry = true')
}

/** Ignores the oneof that a descriptor has for each `optional` field of proto3. */
function oneofIndexOf({ oneofIndex, proto3Optional }: FieldDescriptor): number | undefined {
  return proto3Optional ? undefined : oneofIndex
}

function typeNameOf({ type, typeName }: FieldDescriptor): string {
  return typeName || (FIELD_TYPES[type] ?? '')
}
