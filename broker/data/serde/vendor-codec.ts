/** Codecs for the payloads of AWS Glue and Apicurio. Unlike the others, they read and write the frame too. */
import zlib from 'node:zlib'
import protobuf from 'protobufjs'
import type { SchemaIdOrGuid } from '../../protocol/index.ts'
import { PayloadError } from '../payload-error.ts'
import { parseAvroSchema, withLength } from './avro/avro-codec.ts'
import { inflatePayload } from './formats/gzip.ts'
import { withLatestFields } from './latest-fields.ts'
import { openSchemaCodec } from './open-schema-codec.ts'
import { allMessages, encodeMessageIndexes, readMessageType } from './protobuf/message-indexes.ts'
import { parseProtoFile } from './protobuf/parse-protobuf.ts'
import type { CodecOptions, SchemaCodec, SchemaText } from './schema-codec.ts'
import { isVendorKey, parseVendorKey, readMessageName, type VendorFrame } from './vendor-frame.ts'

/** Converts the bytes after the frame from and to those of Confluent's serializers. */
type Translation = Readonly<Record<'read' | 'write', (bytes: Buffer) => Buffer>>

/** Returns the app's codec for any kind of schema id. @throws InvalidSchemaError; PayloadError. */
export function openCodecOfKey(
  key: SchemaIdOrGuid,
  schema: SchemaText,
  options: Pick<CodecOptions, 'message' | 'anySchemas'> = {},
): SchemaCodec {
  const writerCodec = openSchemaCodec(schema, { ...options, looksInside: true })
  const codec = withLatestFields(writerCodec, schema) ?? writerCodec
  if (!isVendorKey(key)) return codec
  const frame = parseVendorKey(key)
  const { read, write } = findTranslation(schema, frame)
  const { decodeWithDefaults, decodeWithAddedFields } = codec
  const unwrap = (bytes: Buffer) => {
    const body = bytes.subarray(frame.prefix.length)
    return read(frame.isCompressed ? inflatePayload(body) : body)
  }
  const wrap = (payload: Buffer) => {
    const body = write(payload)
    return Buffer.concat([frame.prefix, frame.isCompressed ? zlib.deflateSync(body) : body])
  }
  return {
    decode: (bytes) => codec.decode(unwrap(bytes)),
    decodeWithDefaults: decodeWithDefaults && ((bytes) => decodeWithDefaults(unwrap(bytes))),
    ...(decodeWithAddedFields && {
      decodeWithAddedFields: (bytes: Buffer) => decodeWithAddedFields(unwrap(bytes)),
    }),
    compileSelection: (selection, hasDefaults) => {
      const decode = codec.compileSelection?.(selection, hasDefaults) ?? ((bytes) => codec.decode(bytes))
      return (bytes) => decode(unwrap(bytes))
    },
    encode: (text) => wrap(codec.encode(text)),
    needsTimeLimit: codec.needsTimeLimit === true,
    describeText: () => codec.describeText(),
    possibleNames: () => null,
    fieldNames: () => codec.fieldNames?.() ?? new Map(),
    declaredNames: () => codec.declaredNames?.() ?? {},
    messageNames: codec.messageNames,
    bytesNotation: codec.bytesNotation,
    hasFailedAny: () => codec.hasFailedAny?.() === true,
    ...(schema.type === 'PROTOBUF' && {
      messageNameOf: (bytes: Buffer) => codec.messageNameOf?.(unwrap(bytes)) ?? '',
      keepUnknownFields: (edited: Buffer, original: Buffer) =>
        wrap(codec.keepUnknownFields?.(unwrap(edited), unwrap(original)) ?? unwrap(edited)),
      readHexBytes: (text: string, decodeOriginal: () => string) =>
        codec.readHexBytes?.(text, decodeOriginal) ?? text,
    }),
  }
}

function findTranslation(schema: SchemaText, frame: VendorFrame): Translation {
  if (schema.type === 'PROTOBUF') return translateProtobuf(schema, frame)
  if (schema.type !== 'AVRO' || frame.detail !== 'JSON')
    return schema.type === 'AVRO' && parseAvroSchema(schema).kind === 'bytes'
      ? { read: withoutLength, write: withLength }
      : { read: (bytes) => bytes, write: (bytes) => bytes }
  const json = openSchemaCodec(schema, { decodesToAvroJson: true })
  return { read: (bytes) => json.encode(bytes.toString()), write: (bytes) => Buffer.from(json.decode(bytes)) }
}

/** Unlike Confluent's serializers, Apicurio's write the length of a value whose whole schema is "bytes". */
function withoutLength(bytes: Buffer): Buffer {
  const content = bytes.subarray(bytes.findIndex((byte) => byte < 0x80) + 1)
  if (withLength(content).equals(bytes)) return content
  throw new PayloadError('The payload does not match the schema: it does not start with its length.')
}

function translateProtobuf(
  { text, references }: SchemaText,
  { kind, isNamed, detail }: VendorFrame,
): Translation {
  const file = parseProtoFile(text, references)
  const types = allMessages(file.types)
  // Glue numbers the messages in the order of their full names, and counts the hidden entry type of each map.
  const sortedNames = types
    .flatMap(({ fullName, fieldsArray }) => [
      fullName,
      ...fieldsArray
        .filter(({ map }) => map)
        .map(
          ({ name }) =>
            `${fullName}.${name.replace(/(?:^_*|_+)(.?)/g, (_, letter: string) => letter.toUpperCase())}Entry`,
        ),
    ])
    .sort()
  const toMark = ({ name, fullName }: protobuf.Type): Uint8Array => {
    const writer = protobuf.Writer.create()
    if (kind === 'glue') writer.uint32(sortedNames.indexOf(fullName))
    else if (isNamed) writer.fork().uint32(0x0a).string(name).ldelim()
    return writer.finish()
  }
  // Apicurio writes the short name, which means a message of the top level before a nested one.
  const messages = types
    .filter(({ name, fullName }) => detail === undefined || name === detail || fullName === `.${detail}`)
    .toSorted((a, b) => Number(a.parent instanceof protobuf.Type) - Number(b.parent instanceof protobuf.Type))
    .map((type) => ({ type, mark: toMark(type), indexes: encodeMessageIndexes(file, type) }))
  return {
    read(bytes) {
      const message = messages.find(({ mark }) => bytes.subarray(0, mark.length).equals(mark))
      if (message === undefined)
        throw new PayloadError(
          `The schema lacks the message ${detail ?? readMessageName(bytes, 0) ?? 'of the payload'}.`,
        )
      return Buffer.concat([message.indexes, bytes.subarray(message.mark.length)])
    },
    write(bytes) {
      const { type, end } = readMessageType(file, bytes)
      const message = messages.find((candidate) => candidate.type === type)
      if (message === undefined) throw new PayloadError(`The header names the message ${detail}.`)
      return Buffer.concat([message.mark, bytes.subarray(end)])
    },
  }
}
