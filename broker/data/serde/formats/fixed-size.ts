/** Numbers as the serializers of the Java client write them (big-endian), and UUIDs of 16 bytes. */
import { readInt64, writeInt64 } from '../../../protocol/index.ts'
import { PayloadError } from '../../payload-error.ts'
import { shortestFloat } from '../shortest-float.ts'
import { parseBigInteger } from '../values/decimal.ts'
import type { FormatCodec } from './format-codec.ts'

/** The codec of each format. */
export const FIXED_SIZE_CODECS = {
  int16: integerCodec('A Short', 2),
  int32: integerCodec('An Integer', 4),
  int64: integerCodec('A Long', 8),
  float32: fixedSizeCodec(4, {
    read: (bytes) => shortestFloat(bytes.readFloatBE()),
    write: (bytes, text) => bytes.writeFloatBE(parseFloatingPoint(text, 'A Float', Math.fround)),
  }),
  float64: fixedSizeCodec(8, {
    read: (bytes) => String(bytes.readDoubleBE()),
    write: (bytes, text) => bytes.writeDoubleBE(parseFloatingPoint(text, 'A Double', Number)),
  }),
  uuid: fixedSizeCodec(16, {
    read: (bytes) => bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
    write: (bytes, text) => {
      if (!/^[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}$/i.test(text))
        throw new PayloadError('A UUID has 32 hex digits, such as 00000000-0000-4000-8000-000000000000.')
      bytes.write(text.replaceAll('-', ''), 'hex')
    },
  }),
} as const satisfies Record<string, FormatCodec>

function fixedSizeCodec(
  sizeBytes: number,
  { read, write }: { read: (bytes: Buffer) => string; write: (bytes: Buffer, text: string) => unknown },
): FormatCodec {
  return {
    decode: (bytes) => {
      if (bytes.length === sizeBytes) return read(bytes)
      throw new PayloadError(
        `The selected format needs ${sizeBytes} bytes, but the payload has ${bytes.length}.`,
      )
    },
    encode: (text) => {
      const bytes = Buffer.alloc(sizeBytes)
      write(bytes, text.trim())
      return bytes
    },
  }
}

function integerCodec(name: string, sizeBytes: 2 | 4 | 8): FormatCodec {
  const limit = { 2: 2n ** 15n, 4: 2n ** 31n, 8: 2n ** 63n }[sizeBytes]
  return fixedSizeCodec(sizeBytes, {
    read: (bytes) => String(sizeBytes === 8 ? readInt64(bytes, 0) : bytes.readIntBE(0, sizeBytes)),
    write: (bytes, text) => {
      const value = /^[+-]?\d{1,40}$/.test(text) ? parseBigInteger(text) : null
      if (value === null || value >= limit || value < -limit)
        throw new PayloadError(`${name} is a whole number from ${-limit} to ${limit - 1n}.`)
      if (sizeBytes === 8) writeInt64(bytes, 0, value)
      else bytes.writeIntBE(Number(value), 0, sizeBytes)
    },
  })
}

function parseFloatingPoint(text: string, name: string, round: (value: number) => number): number {
  if (/^(?:NaN|[+-]?Infinity)$/.test(text)) return Number(text)
  if (!/^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text))
    throw new PayloadError(`${name} is a number such as 1.5 or -2e10.`)
  if (!Number.isFinite(round(Number(text))))
    throw new PayloadError(`${name} cannot hold such a large number.`)
  return Number(text)
}
