/** Converts Protobuf messages to ProtoJSON, the JSON format of Protobuf. 64-bit integers are strings in this format. */

import protobuf from 'protobufjs'
import protojson from 'protobufjs/ext/protojson.js'
import { KafkaError } from '../../../protocol/index.ts'
import { type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { BYTE_MARKS } from '../../paths/byte-marks.ts'
import { PayloadError } from '../../payload-error.ts'
import { quoteValue } from '../../text/quoted-text.ts'
import { stringifyExactly, toJsonValue } from '../json-text/exact-json.ts'
import type { AnySchemas, CodecOptions, GeneratedText, SchemaCodec, SchemaText } from '../schema-codec.ts'
import type { ReferencedSchema } from '../schema-source.ts'
import { ANY_NAME, tolerateUnknownAnyTypes } from './any-types.ts'
import { fillMessageDefaults, isWellKnown, readDeclaredDefault } from './fill-message-defaults.ts'
import { convertHexBytes, MAY_HAVE_HEX } from './hex-bytes.ts'
import { InnerValues } from './inner-values.ts'
import { keepAnyBytes } from './keep-any-bytes.ts'
import { allMessages, encodeMessageIndexes, readMessageType } from './message-indexes.ts'
import { keepNegativeZeros } from './negative-zeros.ts'
import { type ProtoFile, parseProtoFile, parseProtoFiles } from './parse-protobuf.ts'
import { isExtension, messagesUsedBy, protobufFieldNames, protobufNames } from './protobuf-names.ts'
import { protobufTextSchema } from './protobuf-text-schema.ts'
import { ProtobufSelector } from './select-protobuf.ts'
import { hasUnknownFields, keepUnknownFields } from './unknown-fields.ts'

/**
 * Creates the codec for a Protobuf schema. @throws InvalidSchemaError. The codec's methods throw PayloadError for an
 * unknown message type.
 */
export function openProtobufCodec({ text, references }: SchemaText, options: CodecOptions): SchemaCodec {
  const file = parseProtoFile(text, references)
  const { reader } = options
  const readerFile = reader && parseProtoFile(reader.text, reader.references)
  keepNegativeZeros(allMessages([...file.types, ...(readerFile?.types ?? [])]))
  tolerateUnknownAnyTypes(file.root)
  if (readerFile !== undefined) tolerateUnknownAnyTypes(readerFile.root)
  const inner =
    options.looksInside && readerFile === undefined
      ? new InnerValues(file.root, allMessages(file.types), options.anySchemas)
      : null
  return {
    decode: (bytes) =>
      withPayloadErrors(() => {
        const { type, end } = findPayloadType(file, bytes)
        const readerType =
          readerFile === undefined ? type : findMessageType(readerFile, messageFullName(type))
        return decodeToJsonText(readerType, bytes.subarray(end), { inner })
      }),
    fieldNames: () => protobufFieldNames(allMessages(file.types)),
    ...(readerFile === undefined &&
      createReaders(allMessages(file.types), (bytes) => findPayloadType(file, bytes), {
        inner,
        anySchemas: options.anySchemas,
      })),
    encode: (json) => {
      const type = findMessageType(file, options.message)
      return Buffer.concat([
        encodeMessageIndexes(file, type),
        encodeMessage(type, parseJsonNode(json), inner),
      ])
    },
    describeText: () => protobufTextSchema(findMessageType(file, options.message)),
    possibleNames: () => (readerFile === undefined ? protobufNames(allMessages(file.types)) : null),
    messageNames: allMessages(file.types).map(messageFullName),
    messageNameOf: (bytes) => withPayloadErrors(() => messageFullName(findPayloadType(file, bytes).type)),
    hasUnknownFields: (bytes) => {
      const { type, end } = findPayloadType(file, bytes)
      return hasUnknownFields(type, bytes.subarray(end))
    },
    keepUnknownFields: (edited, original) =>
      withPayloadErrors(() => {
        const [to, from] = [findPayloadType(file, edited), findPayloadType(file, original)]
        if (to.type !== from.type) return edited
        const messages = { edited: edited.subarray(to.end), original: original.subarray(from.end) }
        return Buffer.concat([
          edited.subarray(0, to.end),
          inner === null ? keepUnknownFields(to.type, messages) : keepAnyBytes(to.type, messages, inner),
        ])
      }),
    readHexBytes: (text, decodeOriginal) =>
      readHexBytes(findMessageType(file, options.message), text, { decodeOriginal, inner }),
  }
}

/**
 * Returns a codec for payloads that were written without a schema registry. Such a payload is a plain message, with no
 * schema id and no message indexes. If `messageName` is null, the codec uses the first message type. @throws
 * InvalidSchemaError, or PayloadError for an unknown message type.
 */
export function openPlainProtobufCodec(
  files: readonly ReferencedSchema[],
  messageName: string | null,
): SchemaCodec {
  const types = parseProtoFiles(files)
  const type = findMessageType({ types }, messageName ?? undefined)
  keepNegativeZeros([type])
  const inner = new InnerValues(type.root, [type])
  return {
    decode: (bytes) => withPayloadErrors(() => decodeToJsonText(type, bytes, { inner })),
    ...createReaders([type], () => ({ type, end: 0 }), { inner }),
    encode: (json) => Buffer.from(encodeMessage(type, parseJsonNode(json), inner)),
    describeText: () => protobufTextSchema(type),
    possibleNames: () => protobufNames([type]),
    messageNames: allMessages(types).map(messageFullName),
    hasUnknownFields: (bytes) => hasUnknownFields(type, bytes),
    keepUnknownFields: (edited, original) =>
      withPayloadErrors(() => Buffer.from(keepAnyBytes(type, { edited, original }, inner))),
    readHexBytes: (text, decodeOriginal) => readHexBytes(type, text, { decodeOriginal, inner }),
  }
}

/**
 * Returns the message type, and the position at which the message starts in the payload. Some JavaScript clients, such
 * as kafkajs, omit the message indexes. For that reason, a payload without valid indexes is decoded as the first
 * message type of the schema.
 */
function findPayloadType(file: ProtoFile, bytes: Buffer): ReturnType<typeof readMessageType> {
  try {
    return readMessageType(file, bytes)
  } catch (error) {
    const type = findMessageType(file, undefined)
    try {
      const { $unknowns } = type.decode(bytes)
      if (bytes.length > 0 && $unknowns === undefined) return { type, end: 0 }
    } catch {
      // Decoding without indexes failed too, so report the first error.
    }
    throw error
  }
}

function readHexBytes(
  type: protobuf.Type,
  text: string,
  { decodeOriginal, inner }: { readonly decodeOriginal: () => string; readonly inner: InnerValues | null },
): string {
  if (!MAY_HAVE_HEX.test(text)) return text
  return convertHexBytes(type, {
    text,
    root: parseJsonNode(text),
    decodedText: decodeOriginal(),
    findAnyType: (url) => inner?.findType(url)?.type,
  })
}

/** protobufjs joins the name anew for each use, and SQL asks for that of every record. */
const fullNames = new WeakMap<protobuf.Type, string>()

/** The full name without the leading dot that protobufjs adds. */
function messageFullName(type: protobuf.Type): string {
  let name = fullNames.get(type)
  if (name === undefined) {
    name = type.fullName.replace(/^\./, '')
    fullNames.set(type, name)
  }
  return name
}

/** Returns the message type with this full name, or the first one if `name` is undefined. @throws PayloadError. */
function findMessageType(file: Pick<ProtoFile, 'types'>, name: string | undefined): protobuf.Type {
  const messages = allMessages(file.types)
  const type =
    name === undefined ? messages[0] : messages.find((message) => messageFullName(message) === name)
  if (type !== undefined) return type
  throw new PayloadError(
    name === undefined ? 'The schema has no message.' : `The schema has no message type named ${name}.`,
  )
}

function decodeToJsonText(
  type: protobuf.Type,
  bytes: Uint8Array,
  {
    inner,
    hasDeclaredDefaults = false,
  }: { readonly inner: InnerValues | null; readonly hasDeclaredDefaults?: boolean },
): string {
  const json = fillMessageDefaults(type, protojson.toJson(type, type.decode(bytes)), hasDeclaredDefaults)
  return stringifyExactly(inner?.hasBytes ? inner.show(type, json, { hasDeclaredDefaults }) : json, true)
}

/** Returns the methods for conditions and searches. `findType` gives the type of a payload, and where its message starts. */
function createReaders(
  types: readonly protobuf.Type[],
  findType: (bytes: Buffer) => ReturnType<typeof readMessageType>,
  { inner, anySchemas }: Pick<CodecOptions, 'anySchemas'> & { readonly inner: InnerValues | null },
): Pick<
  SchemaCodec,
  | 'fieldNames'
  | 'declaredNames'
  | 'decodeWithDefaults'
  | 'compileSelection'
  | 'describeGeneratedText'
  | 'bytesNotation'
  | 'hasFailedAny'
> {
  const decodeWithDefaults = (bytes: Buffer) =>
    withPayloadErrors(() => {
      const { type, end } = findType(bytes)
      return decodeToJsonText(type, bytes.subarray(end), { inner, hasDeclaredDefaults: true })
    })
  const declaresDefaults = [...messagesUsedBy(types)].some(({ fieldsArray }) =>
    fieldsArray.some(({ options }) => options?.['default'] !== undefined),
  )
  let cachedNames: ReadonlyMap<string, readonly string[]> | undefined = inner?.fieldNames
  const fieldNames = () => (cachedNames ??= protobufFieldNames(types))
  return {
    bytesNotation: inner?.hasBytes ? 'base64' : undefined,
    hasFailedAny: () => inner?.hasFailed === true,
    fieldNames,
    declaredNames: () => ({ otherNames: fieldNames() }),
    decodeWithDefaults: declaresDefaults ? decodeWithDefaults : undefined,
    compileSelection: (selection, hasDeclaredDefaults) => {
      const selector = new ProtobufSelector({
        selection,
        fieldNames: fieldNames(),
        hasDeclaredDefaults,
        inner,
        decodeWhole: (type, bytes) => decodeToJsonText(type, bytes, { inner, hasDeclaredDefaults }),
      })
      return (bytes) =>
        withPayloadErrors(() => {
          const { type, end } = findType(bytes)
          return selector.select(type, bytes, end)
        })
    },
    describeGeneratedText: () => describeProtobufText(types, anySchemas),
  }
}

/** An `Any` can hold each message of the schema's files, and extensions have names of their own. */
function describeProtobufText(
  types: readonly protobuf.Type[],
  anySchemas?: AnySchemas,
): GeneratedText | null {
  const usedTypes = [...messagesUsedBy(types)]
  if (usedTypes.some(({ fullName }) => fullName === '.google.protobuf.FieldMask')) return null // its paths change their case
  const anyType = usedTypes.find(({ fullName }) => fullName === ANY_NAME)
  const names: string[] = []
  let hasAnyWord = false
  for (const type of anyType === undefined ? usedTypes : listMessagesIn(anyType.root))
    for (const field of type.fieldsArray) {
      const { jsonName, resolvedType } = field
      hasAnyWord ||= field.type === 'bytes' || isExtension(field)
      names.push(jsonName, JSON.stringify(readDeclaredDefault(type, field)) ?? '')
      // An option can change the name of a value in JSON.
      if (resolvedType instanceof protobuf.Enum)
        names.push(...Object.keys(resolvedType.values), JSON.stringify(resolvedType.valuesOptions ?? {}))
    }
  // The names in other schemas are words. Only their options, such as `json_name` and `default`, have other characters.
  const otherTexts = anyType === undefined ? [] : (anySchemas?.listTexts() ?? [])
  if (otherTexts.some((text) => /\b(?:default|json\w*|string)\s*=\s*["'][\w.]*[^\w."']/.test(text)))
    return null
  return {
    names: [...new Set([...names, '@type', ...(hasAnyWord ? BYTE_MARKS : [])])],
    hasBinaryUuids: hasAnyWord,
    hasAnyWord,
  }
}

function listMessagesIn({ nestedArray }: protobuf.Namespace): protobuf.Type[] {
  return nestedArray.flatMap((child) => [
    ...(child instanceof protobuf.Type ? [child] : []),
    ...(child instanceof protobuf.Namespace ? listMessagesIn(child) : []),
  ])
}

/**
 * Calls `run` and converts its errors to `PayloadError`, because protobufjs throws plain errors for invalid bytes and
 * values.
 */
function withPayloadErrors<Result>(run: () => Result): Result {
  try {
    return run()
  } catch (error) {
    if (error instanceof PayloadError) throw error
    if (error instanceof KafkaError || error instanceof RangeError)
      throw new PayloadError('The payload ends before the message is complete.')
    throw new PayloadError(`The payload does not match the schema: ${describeProblem(error)}.`)
  }
}

function encodeMessage(type: protobuf.Type, node: JsonNode, inner: InnerValues | null): Uint8Array {
  const bytesOrReason = tryEncode(type, node, inner)
  if (typeof bytesOrReason === 'string')
    throw new PayloadError(bytesOrReason, findInvalidNode(type, node, inner))
  return bytesOrReason
}

/** Returns the bytes, or the reason why the value does not fit the message type. */
function tryEncode(type: protobuf.Type, node: JsonNode, inner: InnerValues | null): Uint8Array | string {
  try {
    const json = toJsonValue(node, readNumber)
    return type.encode(protojson.fromJson(type, inner === null ? json : inner.read(type, json))).finish()
  } catch (error) {
    return describeProblem(error).replace(/\.?$/, '.')
  }
}

/** The messages of protobufjs that quote a value have the form `.FULL_NAME: PROBLEM: VALUE`. A key is no value. */
function describeProblem(error: unknown): string {
  // Words of the Protobuf library.
  return (error instanceof Error ? error.message : String(error))
    .replace(/^\./, '')
    .replace(/(?<=^\S+: (?!unknown field|duplicate field)[^:]+: |does not round-trip: ).*/s, (value) =>
      quoteValue(value),
    )
}

/**
 * Finds the JSON node that caused an encoding error. protobufjs does not report the location of an error, so this
 * function tries to encode the fields one by one.
 */
function findInvalidNode(type: protobuf.Type, node: JsonNode, inner: InnerValues | null): JsonNode {
  if (node.kind !== 'object') return node
  const url = type.fullName === ANY_NAME ? node.entries.find(({ key }) => key === '@type')?.value : undefined
  const innerType = url?.kind === 'string' ? inner?.findType(url.value)?.type : undefined
  if (innerType !== undefined)
    return findInvalidNode(
      innerType,
      { ...node, entries: node.entries.filter(({ value }) => value !== url) },
      inner,
    )
  if (isWellKnown(type)) return node
  const withSingleField = (key: string, value: JsonNode): JsonNode => ({
    ...node,
    entries: [{ key, keyText: JSON.stringify(key), value }],
  })
  const isInvalid = (key: string, value: JsonNode) =>
    typeof tryEncode(type, withSingleField(key, value), inner) === 'string'
  const invalidEntry = node.entries.find(({ key, value }) => isInvalid(key, value))
  if (invalidEntry === undefined) return node
  const { key, value } = invalidEntry
  const field = type.fieldsArray.find((candidate) => candidate.name === key || candidate.jsonName === key)
  if (field === undefined) return value
  const item = splitIntoItems(field, value).find(({ singleItemValue }) => isInvalid(key, singleItemValue))
  if (item === undefined) return value
  return field.resolvedType instanceof protobuf.Type
    ? findInvalidNode(field.resolvedType, item.node, inner)
    : item.node
}

/**
 * Splits a map or repeated field into its items. `singleItemValue` is a copy of the field's value that contains only
 * that item.
 */
function splitIntoItems(
  field: protobuf.Field,
  value: JsonNode,
): readonly { readonly node: JsonNode; readonly singleItemValue: JsonNode }[] {
  if (field instanceof protobuf.MapField && value.kind === 'object')
    return value.entries.map((entry) => ({
      node: entry.value,
      singleItemValue: { ...value, entries: [entry] },
    }))
  if (field.repeated && value.kind === 'array')
    return value.items.map((node) => ({ node, singleItemValue: { ...value, items: [node] } }))
  return [{ node: value, singleItemValue: value }]
}

/** An integer that would lose precision becomes a string, which ProtoJSON also accepts. */
function readNumber(text: string): number | string {
  const value = Number(text)
  // Beyond 64 bits it can only be a double, and in a `Value` a string would stay a string.
  return /^-?\d+$/.test(text) && !Number.isSafeInteger(value) && Math.abs(value) <= 2 ** 64 ? text : value
}
