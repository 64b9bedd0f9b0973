/**
 * Converts `.proto` files to serialized file descriptors, and back. Confluent's Python serializer registers
 * descriptors, and the Python deserializer requests them with `format=serialized`. The conversion omits services and
 * extensions, because Kafka records do not contain them.
 */

import protobuf from 'protobufjs'
import descriptor, {
  type IDescriptorProto,
  type IEnumDescriptorProto,
  type IFieldDescriptorProto,
  type IFileDescriptorProto,
} from 'protobufjs/ext/descriptor.js'
import type { ProtoFile } from '../../../../serde/protobuf/parse-protobuf.ts'
import { InvalidSchemaError } from '../../../../serde/schema-source.ts'

/**
 * The scalar type names by `FieldDescriptorProto.Type` number. Message, group and enum fields use their `typeName`
 * instead.
 */
const SCALAR_TYPE_NAMES: Readonly<Record<number, string>> = {
  1: 'double',
  2: 'float',
  3: 'int64',
  4: 'uint64',
  5: 'int32',
  6: 'fixed64',
  7: 'fixed32',
  8: 'bool',
  9: 'string',
  12: 'bytes',
  13: 'uint32',
  15: 'sfixed32',
  16: 'sfixed64',
  17: 'sint32',
  18: 'sint64',
}
const LABELS: Readonly<Record<number, string>> = { 1: 'optional ', 2: 'required ', 3: 'repeated ' }
const LABEL_REPEATED = 3

/**
 * True if the text is a Base64-encoded descriptor. A `.proto` file never matches, because it always contains a space or
 * a semicolon.
 */
export function isFileDescriptor(text: string): boolean {
  return text.length > 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(text)
}

/** Converts a Base64-encoded descriptor to `.proto` text. @throws InvalidSchemaError. */
export function descriptorToText(base64: string): string {
  let file: IFileDescriptorProto
  try {
    // The cast is safe: `decode` returns a FileDescriptorProto.
    file = descriptor.FileDescriptorProto.decode(Buffer.from(base64, 'base64')) as IFileDescriptorProto
  } catch (error) {
    throw new InvalidSchemaError('The schema is neither a .proto file nor a serialized descriptor.', {
      cause: error,
    })
  }
  const syntax = file.syntax || 'proto2'
  const formatter = new ProtoFormatter(syntax === 'proto3')
  const parts = [
    `syntax = "${syntax}";`,
    file.package ? `package ${file.package};` : '',
    (file.dependency ?? []).map((name: string) => `import "${name}";`).join('\n'),
    ...(file.messageType ?? []).map((message) => formatter.formatMessage(message, '')),
    ...(file.enumType ?? []).map((type) => formatter.formatEnum(type, '')),
  ]
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`
}

class ProtoFormatter {
  readonly #isProto3: boolean

  constructor(isProto3: boolean) {
    this.#isProto3 = isProto3
  }

  formatMessage(message: IDescriptorProto, indent: string): string {
    const innerIndent = `${indent}  `
    const nestedTypes = message.nestedType ?? []
    const mapEntryTypes = new Map(
      nestedTypes.flatMap((type) => (type.options?.mapEntry ? [[type.name, type]] : [])),
    )
    const fields = message.field ?? []
    const oneofs = (message.oneofDecl ?? []).flatMap(({ name }, index) => {
      const members = fields.filter((field) => isInOneof(field) && field.oneofIndex === index)
      if (members.length === 0) return []
      const lines = members.map((field) => `${innerIndent}  ${this.#formatField(field, mapEntryTypes, '')}`)
      return [`${innerIndent}oneof ${name} {\n${lines.join('\n')}\n${innerIndent}}`]
    })
    const lines = [
      ...nestedTypes
        .filter(({ name }) => !mapEntryTypes.has(name))
        .map((type) => this.formatMessage(type, innerIndent)),
      ...(message.enumType ?? []).map((type) => this.formatEnum(type, innerIndent)),
      ...fields
        .filter((field) => !isInOneof(field))
        .map((field) => `${innerIndent}${this.#formatField(field, mapEntryTypes, this.#labelOf(field))}`),
      ...oneofs,
      ...(message.reservedRange ?? []).map(
        ({ start, end }) => `${innerIndent}reserved ${start} to ${(end ?? 0) - 1};`,
      ),
    ]
    return `${indent}message ${message.name} {\n${lines.map((line) => `${line}\n`).join('')}${indent}}`
  }

  formatEnum({ name, value }: IEnumDescriptorProto, indent: string): string {
    const numbers = (value ?? []).map((enumValue) => enumValue.number ?? 0)
    const aliasOption =
      new Set(numbers).size < numbers.length ? `${indent}  option allow_alias = true;\n` : ''
    const lines = (value ?? []).map(
      (enumValue) => `${indent}  ${enumValue.name} = ${enumValue.number ?? 0};\n`,
    )
    return `${indent}enum ${name} {\n${aliasOption}${lines.join('')}${indent}}`
  }

  #labelOf({ label, proto3Optional }: IFieldDescriptorProto): string {
    if (this.#isProto3 && Number(label) !== LABEL_REPEATED) return proto3Optional ? 'optional ' : ''
    return LABELS[Number(label)] ?? ''
  }

  #formatField(
    field: IFieldDescriptorProto,
    mapEntryTypes: ReadonlyMap<string | null | undefined, IDescriptorProto>,
    label: string,
  ): string {
    const { name, number, defaultValue } = field
    const mapEntryType = mapEntryTypes.get(field.typeName?.slice(field.typeName.lastIndexOf('.') + 1))
    const [key, value] = mapEntryType?.field ?? []
    const type =
      key === undefined || value === undefined
        ? `${label}${typeName(field)}`
        : `map<${typeName(key)}, ${typeName(value)}>`
    const isStringOrBytes = [9, 12].includes(Number(field.type))
    const defaultOption = defaultValue
      ? ` [default = ${isStringOrBytes ? JSON.stringify(defaultValue) : defaultValue}]`
      : ''
    return `${type} ${name} = ${number}${defaultOption};`
  }
}

/**
 * True if the field belongs to a declared oneof. Ignores the synthetic oneof that the parser adds for each `optional`
 * field in proto3.
 */
function isInOneof(field: IFieldDescriptorProto): boolean {
  return Object.hasOwn(field, 'oneofIndex') && !field.proto3Optional
}

function typeName({ type, typeName: name }: IFieldDescriptorProto): string {
  return SCALAR_TYPE_NAMES[Number(type)] ?? name ?? ''
}

/** Returns the descriptor of a `.proto` file in Base64. */
export function textToDescriptor(text: string, { packageName, isProto2, types }: ProtoFile): string {
  const syntax = isProto2 ? 'proto2' : 'proto3'
  const imports = [...text.matchAll(/(?:^|;)\s*import\s+(?:public\s+|weak\s+)?"([^"]+)"/gm)]
  const file = descriptor.FileDescriptorProto.fromObject({
    name: 'default',
    package: packageName,
    dependency: imports.map(([, name]) => name),
    messageType: types.flatMap((type) =>
      type instanceof protobuf.Type ? [normalizeDescriptor(type.toDescriptor(syntax))] : [],
    ),
    enumType: types.flatMap((type) => (type instanceof protobuf.Enum ? [type.toDescriptor()] : [])),
    syntax,
  })
  return Buffer.from(descriptor.FileDescriptorProto.encode(file).finish()).toString('base64')
}

/** Sorts the synthetic oneofs of `optional` fields after the declared oneofs, as descriptors require. */
function withSortedOneofs(message: IDescriptorProto): IDescriptorProto {
  const fields = message.field ?? []
  const syntheticOneofIndexes = new Set(
    fields.flatMap((field) => (field.proto3Optional ? [field.oneofIndex] : [])),
  )
  const oneofs = [...(message.oneofDecl ?? []).entries()].sort(
    ([a], [b]) => Number(syntheticOneofIndexes.has(a)) - Number(syntheticOneofIndexes.has(b)),
  )
  const newIndexByOldIndex = new Map(oneofs.map(([oldIndex], newIndex) => [oldIndex, newIndex]))
  const newOneofIndex = (field: IFieldDescriptorProto) =>
    Object.hasOwn(field, 'oneofIndex') ? newIndexByOldIndex.get(field.oneofIndex ?? 0) : undefined
  return {
    ...message,
    field: fields.map((field) => {
      const oneofIndex = newOneofIndex(field)
      return oneofIndex === undefined ? field : { ...field, oneofIndex }
    }),
    oneofDecl: oneofs.map(([, oneof]) => oneof),
  }
}

/**
 * Sorts the oneofs, and renames the entry type of each map field as descriptors require: the field `prices` has the
 * type `PricesEntry`.
 */
function normalizeDescriptor(source: IDescriptorProto): IDescriptorProto {
  const message = withSortedOneofs(source)
  const entryNamesByType = new Map<string, string>()
  for (const { name, typeName: type } of message.field ?? []) {
    const isMap = message.nestedType?.some((nested) => nested.options?.mapEntry && nested.name === type)
    const pascalCaseName = (name ?? '').replace(/(?:^|_)([a-z])/g, (_, letter: string) =>
      letter.toUpperCase(),
    )
    if (isMap && type) entryNamesByType.set(type, `${pascalCaseName}Entry`)
  }
  const entryNameOf = (type: string | undefined) => entryNamesByType.get(type ?? '')
  return {
    ...message,
    field: (message.field ?? []).map((field) => {
      const entryName = entryNameOf(field.typeName)
      return entryName === undefined ? field : { ...field, typeName: entryName }
    }),
    nestedType: (message.nestedType ?? []).map((nested) => {
      const entryName = nested.options?.mapEntry === true ? entryNameOf(nested.name) : undefined
      return entryName === undefined ? normalizeDescriptor(nested) : { ...nested, name: entryName }
    }),
  }
}
