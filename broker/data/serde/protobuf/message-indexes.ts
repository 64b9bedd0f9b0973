/**
 * Message indexes identify a message type by its position in the `.proto` file. In Confluent's wire format, they follow
 * the schema id. Example: `[1, 0]` is the first message inside the second message.
 */
import protobuf from 'protobufjs'
import { RecordCursor, varintSize, writeVarint } from '../../../protocol/index.ts'
import { PayloadError } from '../../payload-error.ts'
import type { ProtoFile } from './parse-protobuf.ts'

/** Maximum nesting depth of messages. */
const MAX_DEPTH = 100

/**
 * Returns the message type and the byte position after the indexes. @throws PayloadError if the indexes are invalid, or
 * KafkaError if the payload is truncated.
 */
export function readMessageType(
  file: ProtoFile,
  bytes: Buffer,
): { readonly type: protobuf.Type; readonly end: number } {
  const first = file.types[0]
  if (bytes[0] === 0 && first instanceof protobuf.Type) return { type: first, end: 1 } // most payloads
  const cursor = new RecordCursor(bytes, 0, bytes.length)
  const count = cursor.readVarint()
  if (count < 0 || count > MAX_DEPTH)
    throw new PayloadError('The payload does not start with message indexes.')
  const indexes = count === 0 ? [0] : Array.from({ length: count }, () => cursor.readVarint())
  let messages = messagesIn(file.types)
  let type: protobuf.Type | undefined
  for (const index of indexes) {
    type = messages[index]
    if (type === undefined)
      throw new PayloadError(`The schema has no message with the index [${indexes.join(', ')}].`)
    messages = messagesIn(type.nestedArray)
  }
  if (type === undefined) throw new PayloadError('The schema has no message.')
  return { type, end: cursor.position }
}

/**
 * Encodes the message indexes. As a special case, `[0]` (the first message in the file) is encoded as a single zero
 * byte.
 */
export function encodeMessageIndexes(file: ProtoFile, type: protobuf.Type): Buffer {
  const indexes: number[] = []
  for (let child: protobuf.Type | null = type; child !== null;) {
    const parent: protobuf.NamespaceBase | null = child.parent
    const outerMessage: protobuf.Type | null = parent instanceof protobuf.Type ? parent : null
    indexes.unshift(messagesIn(outerMessage?.nestedArray ?? file.types).indexOf(child))
    child = outerMessage
  }
  const values = indexes.length === 1 && indexes[0] === 0 ? [0] : [indexes.length, ...indexes]
  const bytes = Buffer.alloc(values.reduce((size, value) => size + varintSize(value), 0))
  let position = 0
  for (const value of values) position = writeVarint(bytes, position, value)
  return bytes
}

/** Returns all messages of a file, including nested messages. */
export function allMessages(types: readonly protobuf.ReflectionObject[]): readonly protobuf.Type[] {
  return messagesIn(types).flatMap((type) => [type, ...allMessages(type.nestedArray)])
}

function messagesIn(types: readonly protobuf.ReflectionObject[]): readonly protobuf.Type[] {
  return types.filter((type) => type instanceof protobuf.Type)
}
