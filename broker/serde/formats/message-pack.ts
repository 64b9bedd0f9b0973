/** Converts MessagePack to JSON text and back. */
import { decode, decodeTimestampToTimeSpec, EXT_TIMESTAMP, ExtensionCodec, encode } from '@msgpack/msgpack'
import { describeError } from '../../base/logger.ts'
import { parseJsonNode } from '../json-node.ts'
import { PayloadError } from '../payload-error.ts'
import type { FormatCodec } from './format-codec.ts'
import { fromJsonNode, MAX_VALUE_DEPTH, toJsonText } from './json-values.ts'

/** The codec of MessagePack. */
export const messagePackCodec: FormatCodec = {
  decode: (bytes) => {
    if (skipValue(bytes, 0, 0) !== bytes.length)
      throw new PayloadError(
        `The bytes are not one complete MessagePack value of at most ${MAX_VALUE_DEPTH} levels.`,
      )
    return withPayloadErrors(() =>
      toJsonText(decode(bytes, { useBigInt64: true, extensionCodec, mapKeyConverter })),
    )
  },
  encode: (text) => {
    const value = fromJsonNode(parseJsonNode(text), Object.fromEntries)
    return withPayloadErrors(() =>
      Buffer.from(encode(value, { useBigInt64: true, maxDepth: MAX_VALUE_DEPTH })),
    )
  },
}

function mapKeyConverter(key: unknown): string {
  return typeof key === 'string' ? key : toJsonText(key)
}

/** The library converts a timestamp to a `Date`, which would lose the nanoseconds. */
const extensionCodec = new ExtensionCodec()
extensionCodec.register({
  type: EXT_TIMESTAMP,
  encode: () => null,
  decode: (data) => {
    const { sec, nsec } = decodeTimestampToTimeSpec(data)
    const fraction = `.${String(nsec).padStart(9, '0')}`.replace(/\.?(?:000)+$/, '')
    return new Date(sec * 1_000).toISOString().replace('.000', fraction)
  },
})

function withPayloadErrors<Result>(run: () => Result): Result {
  try {
    return run()
  } catch (error) {
    throw new PayloadError(`The value is not valid in MessagePack: ${describeError(error)}.`)
  }
}

/** For the type bytes from 0xc0 to 0xdf: the size of the length field, and the number of further fixed bytes. */
const LENGTH_BYTES = [
  0, 0, 0, 0, 1, 2, 4, 1, 2, 4, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 4, 2, 4, 2, 4,
]
const FIXED_BYTES = [0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8, 2, 3, 5, 9, 17]

/**
 * Returns the end of the value at `start`, or Infinity if the value is incomplete or nested too deeply. The library
 * allocates an array before it reads the items, so a few wrong lengths could use up the memory.
 */
function skipValue(bytes: Buffer, start: number, depth: number): number {
  const type = bytes[start]
  if (type === undefined || depth > MAX_VALUE_DEPTH) return Number.POSITIVE_INFINITY
  if (type < 0x80 || type >= 0xe0) return start + 1
  if (type >= 0xa0 && type < 0xc0) return start + 1 + (type & 0x1f)
  const lengthBytes = LENGTH_BYTES[type - 0xc0] ?? 0
  let position = start + 1 + lengthBytes
  if (position > bytes.length) return Number.POSITIVE_INFINITY
  const length = lengthBytes > 0 ? bytes.readUIntBE(start + 1, lengthBytes) : type < 0xa0 ? type & 0x0f : 0
  if (type >= 0xc0 && type < 0xdc) return position + length + (FIXED_BYTES[type - 0xc0] ?? 0)
  const isMap = type < 0x90 || type >= 0xde
  for (let count = isMap ? 2 * length : length; count > 0 && position <= bytes.length; count -= 1)
    position = skipValue(bytes, position, depth + 1)
  return position
}
