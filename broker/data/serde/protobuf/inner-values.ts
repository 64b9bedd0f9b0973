/**
 * Converts between ProtoJSON and the text that shows what is inside bytes (`inner-bytes.ts`) and inside each `Any`. The functions
 * of protobufjs leave an `Any` as its URL and its bytes, so one that is damaged or unknown does not fail its payload.
 */

import protobuf from 'protobufjs'
import protojson from 'protobufjs/ext/protojson.js'
import { fieldsOf, isObject } from '../../../base/index.ts'
import { BYTE_MARKS } from '../../paths/byte-marks.ts'
import { quoteValue } from '../../text/quoted-text.ts'
import { type BytesField, isNumericName, readBytes, reportedParts, showBytes } from '../inner-bytes.ts'
import type { AnySchemas } from '../schema-codec.ts'
import { ANY_NAME, type AnyType, findAnyType, leaveAnyAsBytes } from './any-types.ts'
import { readFieldParameters } from './field-parameters.ts'
import { fillMessageDefaults } from './fill-message-defaults.ts'
import { keepNegativeZeros } from './negative-zeros.ts'
import { isExtension, messagesUsedBy, protobufFieldNames } from './protobuf-names.ts'
import { containsUnknowns, decodeWhole } from './unknown-fields.ts'

/** Each level copies the bytes of the next one. */
const MAX_ANY_DEPTH = 16

/** In an `Any`, these types have their JSON in the field `value`. */
const HAS_OWN_JSON =
  /^\.google\.protobuf\.(?:Any|Duration|Timestamp|FieldMask|Struct|(?:List|Double|Float|U?Int(?:32|64)|Bool|String|Bytes)?Value)$/

interface Conversion {
  bytes(value: unknown, field: protobuf.Field): unknown
  any(value: Readonly<Record<string, unknown>>): unknown
}

/** The inner values of the messages of one schema. */
export class InnerValues {
  /** As `SchemaCodec.fieldNames`. It gains the names of each type that an `Any` has held. */
  readonly fieldNames: Map<string, readonly string[]>
  /** True if a message has bytes or an `Any`. */
  readonly hasBytes: boolean
  /** True after an `Any` could not be decoded. */
  hasFailed = false
  readonly #root: protobuf.Root
  readonly #schemas: AnySchemas | undefined
  readonly #namedTypes = new WeakSet<protobuf.Type>()

  constructor(root: protobuf.Root, types: readonly protobuf.Type[], schemas?: AnySchemas) {
    leaveAnyAsBytes(root)
    this.#root = root
    this.#schemas = schemas
    this.fieldNames = protobufFieldNames(types)
    this.hasBytes = types.some(hasInnerValues)
    if (this.hasBytes) for (const mark of BYTE_MARKS) this.fieldNames.set(mark, [])
  }

  /** Returns the type that a URL names, or null. */
  findType(url: string): AnyType | null {
    const found = findAnyType(this.#root, url.slice(url.lastIndexOf('/') + 1), this.#schemas)
    if (found === null || this.#namedTypes.has(found.type)) return found
    this.#namedTypes.add(found.type)
    keepNegativeZeros([found.type])
    for (const [name, declared] of protobufFieldNames([found.type]))
      this.fieldNames.set(name, [...new Set([...(this.fieldNames.get(name) ?? []), ...declared])])
    return found
  }

  /** Takes the ProtoJSON of a message. */
  show(type: protobuf.Type, json: unknown, { hasDeclaredDefaults = false, depth = 0 } = {}): unknown {
    if (!hasInnerValues(type)) return json
    return convert(type, json, {
      bytes: (value, field) => showBytes(Buffer.from(String(value), 'base64'), describeBytesField(field)),
      any: (value) => this.#showAny(value, { hasDeclaredDefaults, depth: depth + 1 }),
    })
  }

  /** Returns the ProtoJSON of a message. Throws plain errors, as protobufjs does. */
  read(type: protobuf.Type, json: unknown): unknown {
    return convert(type, json, {
      bytes: (value, field) => readBytes(value, describeBytesField(field))?.toString('base64') ?? value,
      any: (value) => this.#readAny(value),
    })
  }

  #showAny(
    any: Readonly<Record<string, unknown>>,
    options: { readonly hasDeclaredDefaults: boolean; readonly depth: number },
  ): unknown {
    const { '@type': url, value = '' } = any
    if (typeof url !== 'string') return any
    const [text, found, parts] = [String(value), this.findType(url), reportedParts()]
    const bytes = Buffer.from(text, 'base64')
    const decoded = found && options.depth <= MAX_ANY_DEPTH ? tryDecode(found.type, bytes) : null
    if (found === null || decoded === null) {
      if (bytes.length === 0) return any
      this.hasFailed = true
      parts?.binary.push({ bytes, text, isAny: true })
      if (parts !== null)
        parts.problem ??= `An Any of the type ${quoteValue(url.slice(url.lastIndexOf('/') + 1))} ${found ? 'does not match its schema' : 'has no schema'}, so its fields cannot be read.`
      return found === null ? any : { '@type': url, '@bytes': text }
    }
    const { type } = found
    parts?.anyTypes.push(found)
    if (decoded.hasUnknownFields) parts?.binary.push({ bytes })
    const body = this.show(
      type,
      fillMessageDefaults(type, decoded.json, options.hasDeclaredDefaults),
      options,
    )
    return { '@type': url, ...(HAS_OWN_JSON.test(type.fullName) ? { value: body } : fieldsOf(body)) }
  }

  #readAny(any: Readonly<Record<string, unknown>>): unknown {
    const { '@type': url, ...body } = any
    if (typeof url !== 'string') return any
    const names = Object.keys(body)
    const type = this.findType(url)?.type
    const hasOwnJson = HAS_OWN_JSON.test(type?.fullName ?? '')
    const hasValue =
      hasOwnJson || type?.fieldsArray.some(({ name, jsonName }) => [name, jsonName].includes('value'))
    if (names.length === 1 && (names[0] === '@bytes' || (names[0] === 'value' && !hasValue)))
      return { '@type': url, value: Object.values(body)[0] }
    if (type === undefined) {
      if (names.length === 0) return any
      throw new TypeError(
        `No schema has the type ${quoteValue(url)}. Register it or add its .proto file, or give its bytes in Base64 as "value"`,
      )
    }
    const message = protojson.fromJson(type, this.read(type, hasOwnJson ? body['value'] : body))
    return { '@type': url, value: Buffer.from(type.encode(message).finish()).toString('base64') }
  }
}

function tryDecode(type: protobuf.Type, bytes: Buffer) {
  try {
    const message = decodeWhole(type, bytes)
    return { json: protojson.toJson(type, message), hasUnknownFields: containsUnknowns(message) }
  } catch {
    return null // the caller shows the bytes, and reports them
  }
}

const bytesFields = new WeakMap<protobuf.Field, BytesField>()

/** Says how the bytes of a field are shown. */
export function describeBytesField(field: protobuf.Field): BytesField {
  let description = bytesFields.get(field)
  if (description === undefined) {
    const isDecimal =
      /Decimal/.test(field.parent?.name ?? '') ||
      /Decimal/.test(readFieldParameters(field)['connect.name'] ?? '')
    description = {
      name: field.name,
      notation: 'base64',
      takesPlainUuid: true,
      isNumeric: isDecimal || isNumericName(field.name),
    }
    bytesFields.set(field, description)
  }
  return description
}

const hasInnerValuesByType = new WeakMap<protobuf.Type, boolean>()

/** An `Any` has a field of bytes too. */
function hasInnerValues(type: protobuf.Type): boolean {
  let result = hasInnerValuesByType.get(type)
  if (result === undefined) {
    result = [...messagesUsedBy([type])].some(({ fieldsArray }) =>
      fieldsArray.some((each) => each.type === 'bytes'),
    )
    hasInnerValuesByType.set(type, result)
  }
  return result
}

const innerFieldsByType = new WeakMap<protobuf.Type, ReadonlyMap<string, protobuf.Field>>()

/** Returns the fields that have bytes at some depth, by each name that ProtoJSON accepts. */
function listInnerFields(type: protobuf.Type): ReadonlyMap<string, protobuf.Field> {
  let fields = innerFieldsByType.get(type)
  if (fields === undefined) {
    fields = new Map(
      type.fieldsArray.flatMap((field) => {
        const { resolvedType, name, jsonName, protoName, declaringField } = field
        if (
          field.type !== 'bytes' &&
          !(resolvedType instanceof protobuf.Type && hasInnerValues(resolvedType))
        )
          return []
        const names = isExtension(field)
          ? [`[${(declaringField ?? field).fullName.slice(1)}]`]
          : [name, jsonName, protoName]
        return names.map((each) => [each, field] as const)
      }),
    )
    innerFieldsByType.set(type, fields)
  }
  return fields
}

/** A value that does not fit its type stays as it is, so that protobufjs reports it. */
function convert(type: protobuf.Type, json: unknown, conversion: Conversion): unknown {
  if (json === null || !hasInnerValues(type)) return json
  const [fields, { fullName }] = [listInnerFields(type), type]
  const wrapped = fullName === '.google.protobuf.BytesValue' ? fields.get('value') : undefined
  if (wrapped !== undefined) return conversion.bytes(json, wrapped)
  if (!isObject(json)) return json
  if (fullName === ANY_NAME) return conversion.any(json)
  return mapValues(json, (value, name) => {
    const field = fields.get(name)
    if (field === undefined) return value
    const { resolvedType } = field
    const convertItem = (item: unknown) =>
      resolvedType instanceof protobuf.Type
        ? convert(resolvedType, item, conversion)
        : conversion.bytes(item, field)
    if (field.repeated) return Array.isArray(value) ? value.map(convertItem) : value
    if (field.map) return isObject(value) ? mapValues(value, convertItem) : value
    return convertItem(value)
  })
}

function mapValues(
  object: Readonly<Record<string, unknown>>,
  map: (value: unknown, name: string) => unknown,
) {
  return Object.fromEntries(Object.entries(object).map(([name, value]) => [name, map(value, name)]))
}
