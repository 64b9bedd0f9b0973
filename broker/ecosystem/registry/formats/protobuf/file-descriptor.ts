/**
 * Serialized file descriptors. Confluent's Python serializer registers them, and its deserializer requests them with
 * `format=serialized`. Options stay bytes here, because only the imports of a file define its custom options.
 */
import protobuf from 'protobufjs'
import descriptorJson from 'protobufjs/google/protobuf/descriptor.json' with { type: 'json' }
import { isObject } from '../../../../base/index.ts'
import { InvalidSchemaError } from '../../../../data/serde/index.ts'

/** What all parts of a descriptor have. */
export interface Declaration {
  readonly name: string
  readonly options?: Uint8Array | undefined
}

/** A range of numbers. `end` is inclusive in an enum, and exclusive in a message. */
export interface NumberRange {
  readonly start?: number
  readonly end?: number
  readonly options?: Uint8Array | undefined
}

/** A `FieldDescriptorProto`. */
export interface FieldDescriptor extends Declaration {
  readonly number: number
  readonly label: number
  readonly type: number
  readonly typeName?: string | undefined
  readonly extendee?: string
  readonly defaultValue?: string | undefined
  readonly jsonName?: string | undefined
  readonly oneofIndex?: number
  readonly proto3Optional?: boolean
}

/** The numbers and names that a message or an enum reserves. */
export interface Reservations {
  readonly reservedRange: readonly NumberRange[]
  readonly reservedName: readonly string[]
}

/** An `EnumDescriptorProto`. */
export interface EnumDescriptor extends Declaration, Reservations {
  readonly value: readonly (Declaration & { readonly number?: number })[]
}

/** A `DescriptorProto`. */
export interface MessageDescriptor extends Declaration, Reservations {
  readonly field: readonly FieldDescriptor[]
  readonly oneofDecl: readonly Declaration[]
  readonly nestedType: readonly MessageDescriptor[]
  readonly enumType: readonly EnumDescriptor[]
  readonly extension: readonly FieldDescriptor[]
  readonly extensionRange: readonly NumberRange[]
}

/** A `ServiceDescriptorProto`. */
export interface ServiceDescriptor extends Declaration {
  readonly method: readonly (Declaration & {
    readonly inputType: string
    readonly outputType: string
    readonly clientStreaming?: boolean
    readonly serverStreaming?: boolean
  })[]
}

/** A `FileDescriptorProto`. */
export interface FileDescriptor extends Declaration {
  readonly syntax?: string
  readonly edition?: number | undefined
  readonly package?: string
  readonly dependency: readonly string[]
  readonly publicDependency: readonly number[]
  readonly weakDependency: readonly number[]
  readonly messageType: readonly MessageDescriptor[]
  readonly enumType: readonly EnumDescriptor[]
  readonly extension: readonly FieldDescriptor[]
  readonly service: readonly ServiceDescriptor[]
}

/** The names of the field types. The index is the number in a descriptor. */
export const FIELD_TYPES =
  ' double float int64 uint64 int32 fixed64 fixed32 bool string group message bytes uint32 enum sfixed32 sfixed64 sint32 sint64'.split(
    ' ',
  )
/** The labels of fields. The index is the number in a descriptor. */
export const LABELS = ['', 'optional', 'required', 'repeated']
/** The number of each edition in a descriptor. */
export const EDITIONS: Readonly<Record<string, number>> = { 2023: 1000, 2024: 1001 }
/** The highest number of a field. */
export const MAX_FIELD_NUMBER = 2 ** 29 - 1

/** Returns the JSON name of a field that does not set `json_name`. */
export function defaultJsonName(name: string): string {
  return name.replace(/_+(.?)/g, (_, letter: string) => letter.toUpperCase())
}

/**
 * True if the text is a Base64-encoded descriptor. A `.proto` file never matches, because it always contains a space or
 * a semicolon.
 */
export function isFileDescriptor(text: string): boolean {
  return text.length > 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(text)
}

/** Decodes a descriptor from Base64. @throws InvalidSchemaError. */
export function decodeDescriptor(base64: string): FileDescriptor {
  const type = descriptorType()
  try {
    // The cast is safe, because `arrays` fills in the lists, and the text of the result is parsed as a schema.
    return type.toObject(type.decode(Buffer.from(base64, 'base64')), { arrays: true }) as FileDescriptor
  } catch (cause) {
    throw new InvalidSchemaError('The schema is neither a .proto file nor a serialized descriptor.', {
      cause,
    })
  }
}

/** Encodes a descriptor in Base64. */
export function encodeDescriptor(file: FileDescriptor): string {
  return Buffer.from(descriptorType().encode(file).finish()).toString('base64')
}

let cachedType: protobuf.Type | null = null

function descriptorType(): protobuf.Type {
  const withOptionsAsBytes = (key: string, value: unknown) =>
    key === 'options' && isObject(value) && 'id' in value ? { ...value, type: 'bytes' } : value
  cachedType ??= protobuf.Root.fromJSON(
    JSON.parse(JSON.stringify(descriptorJson, withOptionsAsBytes)),
  ).lookupType('google.protobuf.FileDescriptorProto')
  return cachedType
}
