/**
 * Avro's object container: a header with the schema, followed by blocks of values. As a payload, a container with one
 * value is shown as that value, and any other as a list. If a value can itself be a list, the text is always a list.
 */
import zlib from 'node:zlib'
import { MIB } from '../../../base/index.ts'
import { decompress, isOutputLimitError, OutputTooLargeError } from '../../../protocol/index.ts'
import { parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { readPayload } from './avro-codec.ts'
import { AvroCursor, MAX_EMPTY_ITEMS } from './avro-cursor.ts'
import type { AvroType } from './avro-type.ts'
import { AvroWriter } from './avro-writer.ts'
import type { AvroReader } from './compile-reader.ts'
import { encodeAvro } from './encode-avro.ts'
import { StrictAvroCursor } from './strict-cursor.ts'

const MAGIC = Buffer.from('Obj\x01', 'latin1')
const CHECKSUM_BYTES = 4
const MAX_PAYLOAD_MIB = 16
/** The names in a schema can make the text far larger than the bytes. */
const MAX_TEXT_CHARACTERS = 128 * MIB

/** The size of the marker that ends the header and each block. */
export const SYNC_BYTES = 16

/** Avro's libraries write a random marker. Loupe writes a fixed one, so that equal keys get the same partition. */
const SYNC_MARKER = Buffer.from('9c1f6be247d0a8355e83f4b71a60cd29', 'hex')

/** The functions that decompress a block, by the name of the codec. They throw for invalid or too large data. */
export const CONTAINER_CODECS = new Map<string, (block: Buffer, maxBytes: number) => Buffer>([
  ['null', (block) => block],
  ['deflate', (block, maxBytes) => zlib.inflateRawSync(block, { maxOutputLength: maxBytes })],
  ['snappy', unpackSnappy],
  ['zstandard', (block, maxBytes) => decompress('zstd', block, maxBytes)],
])

/** The start of a container. */
export interface ContainerHeader {
  readonly schemaText: string
  readonly codec: string
  /** The encoded entries of the header besides the schema and the codec. */
  readonly otherEntries: readonly Buffer[]
  readonly sync: Buffer
  /** The position of the first block. */
  readonly start: number
}

/** The decompressed values of all blocks. `end` is the position in `bytes` after the values of a block. */
export interface Container extends ContainerHeader {
  readonly bytes: Buffer
  readonly blocks: readonly { readonly count: number; readonly end: number }[]
}

/** Returns true if the bytes from `start` on begin with the mark of a container. It allocates nothing. */
export function isAvroContainer(bytes: Buffer, start = 0, end = bytes.length): boolean {
  return (
    bytes[start] === MAGIC[0] &&
    end - start >= MAGIC.length &&
    bytes.readInt32BE(start) === MAGIC.readInt32BE()
  )
}

/** Reads the header after the mark. @throws PayloadError; KafkaError if the header is incomplete. */
export function readContainerHeader(bytes: Buffer): ContainerHeader {
  const cursor = new AvroCursor(bytes, MAGIC.length, bytes.length)
  const readString = () => bytes.toString('utf8', cursor.skipLengthPrefixed(), cursor.position)
  const metadata = new Map<string, string>()
  const otherEntries: Buffer[] = []
  for (let count = cursor.readBlockCount(); count > 0; count = count - 1 || cursor.readBlockCount()) {
    const [start, name] = [cursor.position, readString()]
    const isOther = metadata.has(name) || (name !== 'avro.schema' && name !== 'avro.codec')
    metadata.set(name, readString())
    if (isOther) otherEntries.push(bytes.subarray(start, cursor.position))
  }
  return {
    schemaText: metadata.get('avro.schema') ?? '',
    codec: metadata.get('avro.codec') ?? 'null',
    otherEntries,
    sync: bytes.subarray(cursor.skip(SYNC_BYTES), cursor.position),
    start: cursor.position,
  }
}

/** Splits a payload into its blocks, and decompresses them. @throws PayloadError. */
export function unpackContainer(payload: Buffer): Container {
  if (!isAvroContainer(payload))
    throw new PayloadError('The payload does not start like an Avro object container.')
  try {
    const header = readContainerHeader(payload)
    const unpack = CONTAINER_CODECS.get(header.codec)
    if (unpack === undefined) {
      const name = /^[a-z][a-z\d-]{0,19}$/.test(header.codec)
        ? `the codec ${header.codec}`
        : 'an unknown codec'
      throw new PayloadError(`it uses ${name}, and Loupe reads ${[...CONTAINER_CODECS.keys()].join(', ')}`)
    }
    const cursor = new AvroCursor(payload, header.start, payload.length)
    const parts: Buffer[] = []
    const blocks = []
    for (let end = 0; cursor.position < cursor.limit;) {
      const count = Number(cursor.readLong())
      const block = payload.subarray(cursor.skipLengthPrefixed(), cursor.position)
      if (count < 0 || !header.sync.equals(payload.subarray(cursor.skip(SYNC_BYTES), cursor.position)))
        throw new PayloadError('a block does not have its declared size')
      const part = unpack(block, Math.max(1, MAX_PAYLOAD_MIB * MIB - end))
      parts.push(part)
      end += part.length
      blocks.push({ count, end })
    }
    return { ...header, bytes: Buffer.concat(parts), blocks }
  } catch (error) {
    // zlib throws plain errors.
    const isTooLarge = error instanceof OutputTooLargeError || isOutputLimitError(error)
    const otherProblem = isTooLarge
      ? `its values exceed ${MAX_PAYLOAD_MIB} MiB`
      : 'it is incomplete or damaged'
    const problem = error instanceof PayloadError ? error.message.replace(/\.$/, '') : otherProblem
    throw new PayloadError(`The Avro container cannot be read: ${problem}.`)
  }
}

/** Returns the text of all values. `readValue` is the reader of `type`. @throws PayloadError. */
export function decodeContainer({ bytes, blocks }: Container, type: AvroType, readValue: AvroReader): string {
  const mismatch = () =>
    new PayloadError('A block of the Avro container does not have its declared number of values.')
  const tooLarge = () => new PayloadError('The text of the Avro container is too large.')
  if (blocks.reduce((sum, { count }) => sum + count, 0) > bytes.length + MAX_EMPTY_ITEMS) throw mismatch()
  const readValues = (cursor: AvroCursor) => {
    const texts: string[] = []
    let characterCount = 0
    for (const { count, end } of blocks) {
      for (let index = 0; index < count; index += 1) {
        const text = readValue(cursor)
        characterCount += text.length
        if (characterCount > MAX_TEXT_CHARACTERS) throw tooLarge()
        texts.push(text)
      }
      if (cursor.position !== end) throw mismatch()
    }
    return texts.length === 1 && !canBeList(type) ? texts.join('') : `[${texts.join(',')}]`
  }
  try {
    return readPayload(readValues, new StrictAvroCursor(bytes, 0, bytes.length))
  } catch (error) {
    throw error instanceof RangeError ? tooLarge() : error // the limit of JavaScript's strings or of its stack
  }
}

/** Returns a container with one block, for text as `decodeContainer` returns it. @throws PayloadError. */
export function encodeContainer(
  text: string,
  { type, schemaText, codec }: { type: AvroType; schemaText: string; codec: 'null' | 'deflate' },
): Buffer {
  const node = parseJsonNode(text)
  if (node.kind !== 'array' && canBeList(type))
    throw new PayloadError('Enter the values of the container as a list.', node)
  const values = (node.kind === 'array' ? node.items : [node]).map((value) => encodeAvro(type, value, false))
  const header = new AvroWriter()
  header.writeLong(2)
  for (const part of ['avro.codec', codec, 'avro.schema', schemaText]) header.writeBytes(Buffer.from(part))
  header.writeLong(0)
  const block = new AvroWriter()
  block.writeLong(values.length)
  block.writeBytes(codec === 'deflate' ? zlib.deflateRawSync(Buffer.concat(values)) : Buffer.concat(values))
  const blocks = values.length === 0 ? [] : [block.writtenBytes, SYNC_MARKER]
  return Buffer.concat([MAGIC, header.writtenBytes, SYNC_MARKER, ...blocks])
}

/** Adds the application's own entries in the header of `original` to a result of `encodeContainer`. */
export function keepHeaderEntries(edited: Buffer, original: Buffer): Buffer {
  const entries = isAvroContainer(original) ? readContainerHeader(original).otherEntries : []
  if (entries.length === 0) return edited
  // A map can have several blocks, and the later of two equal keys wins.
  const count = new AvroWriter()
  count.writeLong(entries.length)
  return Buffer.concat([MAGIC, count.writtenBytes, ...entries, edited.subarray(MAGIC.length)])
}

/** Returns true if the text of a value can be a JSON array. */
export function canBeList(type: AvroType): boolean {
  return type.kind === 'array' || (type.kind === 'union' && type.branches.some(canBeList))
}

function unpackSnappy(block: Buffer, maxBytes: number): Buffer {
  const bytes = decompress('snappy', block.subarray(0, -CHECKSUM_BYTES), maxBytes)
  if (zlib.crc32(bytes) !== block.readUInt32BE(block.length - CHECKSUM_BYTES))
    throw new PayloadError('a block has a wrong checksum')
  return bytes
}
