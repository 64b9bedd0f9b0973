/** Converts Protobuf messages to ProtoJSON, the JSON format of Protobuf. 64-bit integers are strings in this format. */

import protobuf from 'protobufjs'
import protojson from 'protobufjs/ext/protojson.js'
import { KafkaError } from '../../wire/kafka-error.ts'
import { type JsonNode, parseJsonNode } from '../json-node.ts'
import { PayloadError } from '../payload-error.ts'
import type { CodecOptions, SchemaCodec, SchemaText } from '../schema-codec.ts'
import type { ReferencedSchema } from '../schema-source.ts'
import { completeMessage, isWellKnown } from './complete-message.ts'
import { allMessages, messageIndexBytes, readMessageType } from './message-indexes.ts'
import { type ProtoFile, parseProtoFile, parseProtoFiles } from './parse-protobuf.ts'
import { isExtension, messagesUsedBy, protobufNames } from './protobuf-names.ts'
import { protobufTextSchema } from './protobuf-text-schema.ts'

/** @throws InvalidSchemaError; PayloadError for an unknown message. */
export function openProtobufCodec({ text, references }: SchemaText, options: CodecOptions): SchemaCodec {
  const file = parseProtoFile(text, references)
  const { reader } = options
  const readerFile = reader && parseProtoFile(reader.text, reader.references)
  const compileFieldReader = (path: readonly string[]) => {
    const read = compileMessageField(path)
    return (bytes: Buffer) =>
      asPayloadErrors(() => {
        const { type, end } = findPayloadType(file, bytes)
        return read(type, bytes.subarray(end))
      })
  }
  return {
    decode: (bytes) =>
      asPayloadErrors(() => {
        const { type, end } = findPayloadType(file, bytes)
        const readerType = readerFile === undefined ? type : findMessage(readerFile, nameOf(type))
        return messageText(readerType, bytes.subarray(end))
      }),
    ...(readerFile === undefined ? { compileField: compileFieldReader } : {}),
    encode: (json) => {
      const type = findMessage(file, options.message)
      return Buffer.concat([messageIndexBytes(file, type), encodeMessage(type, parseJsonNode(json))])
    },
    describeText: () => protobufTextSchema(findMessage(file, options.message)),
    names: () => (readerFile === undefined ? protobufNames(allMessages(file.types)) : null),
    messages: allMessages(file.types).map(nameOf),
    messageOf: (bytes) => asPayloadErrors(() => nameOf(findPayloadType(file, bytes).type)),
  }
}

/**
 * Returns the codec for payloads without a registry. They contain one message, without a schema id and message indexes.
 * If `message` is null, uses the first message. @throws InvalidSchemaError; PayloadError for an unknown message.
 */
export function openPlainProtobufCodec(
  files: readonly ReferencedSchema[],
  message: string | null,
): SchemaCodec {
  const types = parseProtoFiles(files)
  const type = findMessage({ types }, message ?? undefined)
  return {
    decode: (bytes) => asPayloadErrors(() => messageText(type, bytes)),
    encode: (json) => Buffer.from(encodeMessage(type, parseJsonNode(json))),
    describeText: () => protobufTextSchema(type),
    names: () => protobufNames([type]),
    messages: allMessages(types).map(nameOf),
  }
}

/**
 * Returns the message type, and the position at which the message starts in the payload. Some JavaScript clients, such
 * as kafkajs, write the first message without indexes. Such a payload is accepted if its start is not a valid index,
 * and if it matches the first message.
 */
function findPayloadType(file: ProtoFile, bytes: Buffer): ReturnType<typeof readMessageType> {
  try {
    return readMessageType(file, bytes)
  } catch (error) {
    const type = findMessage(file, undefined)
    try {
      const { $unknowns } = type.decode(bytes)
      if (bytes.length > 0 && $unknowns === undefined) return { type, end: 0 }
    } catch {
      // Decoding without indexes failed too, so report the first error.
    }
    throw error
  }
}

/** The full name without the leading dot that protobufjs adds. */
function nameOf({ fullName }: protobuf.Type): string {
  return fullName.replace(/^\./, '')
}

/** @throws PayloadError. */
function findMessage(file: Pick<ProtoFile, 'types'>, name: string | undefined): protobuf.Type {
  const messages = allMessages(file.types)
  const type = name === undefined ? messages[0] : messages.find((message) => nameOf(message) === name)
  if (type !== undefined) return type
  throw new PayloadError(
    name === undefined ? 'The schema has no message.' : `The schema has no message ${name}.`,
  )
}

function messageText(type: protobuf.Type, bytes: Buffer): string {
  return JSON.stringify(completeMessage(type, protojson.toJson(type, type.decode(bytes))))
}

/**
 * Converts only the fields that the path needs, because the conversion takes most of the time. Also converts fields
 * that can have invalid values, such as timestamps, so that it rejects the same payloads as `decode`.
 */
function compileMessageField(path: readonly string[]): (type: protobuf.Type, bytes: Buffer) => string | null {
  const convertedFields = new WeakMap<protobuf.Type, readonly string[]>()
  return (type, bytes) => {
    const names =
      convertedFields.get(type) ??
      type.fieldsArray
        .filter((field) => field.jsonName === path[0] || isExtension(field) || canBeInvalid(field))
        .map(({ name }) => name)
    convertedFields.set(type, names)
    const message: Readonly<Record<string, unknown>> = type.decode(bytes)
    const selectedFields = Object.fromEntries(
      names.filter((name) => Object.hasOwn(message, name)).map((name) => [name, message[name]]),
    )
    let value = completeMessage(type, protojson.toJson(type, isWellKnown(type) ? message : selectedFields))
    for (const name of path) {
      if (typeof value !== 'object' || value === null) return null
      if (!Object.prototype.propertyIsEnumerable.call(value, name)) return null // excludes the length of an array
      value = Reflect.get(value, name)
    }
    return JSON.stringify(value)
  }
}

function canBeInvalid({ resolvedType }: protobuf.Field): boolean {
  return resolvedType instanceof protobuf.Type && [...messagesUsedBy([resolvedType])].some(isWellKnown)
}

/** protobufjs reports invalid bytes and values with plain errors. */
function asPayloadErrors<Result>(run: () => Result): Result {
  try {
    return run()
  } catch (error) {
    if (error instanceof PayloadError) throw error
    if (error instanceof KafkaError || error instanceof RangeError)
      throw new PayloadError('The payload ends before the message is complete.')
    const reason = error instanceof Error ? error.message : String(error)
    throw new PayloadError(`The payload does not match the schema: ${reason}.`)
  }
}

function encodeMessage(type: protobuf.Type, node: JsonNode): Uint8Array {
  const result = tryEncode(type, node)
  if (typeof result === 'string') throw new PayloadError(result, findInvalidNode(type, node))
  return result
}

/** Returns the bytes, or the reason why the value does not fit the message type. */
function tryEncode(type: protobuf.Type, node: JsonNode): Uint8Array | string {
  try {
    return type.encode(protojson.fromJson(type, valueOf(node))).finish()
  } catch (error) {
    // protobufjs starts the message with the full name of the field or message.
    const reason = error instanceof Error ? error.message : String(error)
    return `${reason.replace(/^\./, '')}.`
  }
}

/** protobufjs does not report the location of an invalid value. So the fields are tested one by one. */
function findInvalidNode(type: protobuf.Type, node: JsonNode): JsonNode {
  if (node.kind !== 'object' || isWellKnown(type)) return node
  const withSingleField = (key: string, value: JsonNode): JsonNode => ({ ...node, entries: [{ key, value }] })
  const isInvalid = (key: string, value: JsonNode) =>
    typeof tryEncode(type, withSingleField(key, value)) === 'string'
  const invalid = node.entries.find(({ key, value }) => isInvalid(key, value))
  if (invalid === undefined) return node
  const { key, value } = invalid
  const field = type.fieldsArray.find((one) => one.name === key || one.jsonName === key)
  if (field === undefined) return value
  const item = itemsOf(field, value).find(({ alone }) => isInvalid(key, alone))
  if (item === undefined) return value
  return field.resolvedType instanceof protobuf.Type
    ? findInvalidNode(field.resolvedType, item.node)
    : item.node
}

/** Splits a map or repeated field into its items. `alone` is the field's value with only that item. */
function itemsOf(
  field: protobuf.Field,
  value: JsonNode,
): readonly { readonly node: JsonNode; readonly alone: JsonNode }[] {
  if (field instanceof protobuf.MapField && value.kind === 'object')
    return value.entries.map((entry) => ({ node: entry.value, alone: { ...value, entries: [entry] } }))
  if (field.repeated && value.kind === 'array')
    return value.items.map((node) => ({ node, alone: { ...value, items: [node] } }))
  return [{ node: value, alone: value }]
}

/** Numbers that JavaScript would round become strings. ProtoJSON allows both forms. */
function valueOf(node: JsonNode): unknown {
  switch (node.kind) {
    case 'null':
      return null
    case 'number':
      return /^-?\d+$/.test(node.text) && !Number.isSafeInteger(Number(node.text))
        ? node.text
        : Number(node.text)
    case 'array':
      return node.items.map(valueOf)
    case 'object':
      return Object.fromEntries(node.entries.map(({ key, value }) => [key, valueOf(value)]))
    default:
      return node.value
  }
}
