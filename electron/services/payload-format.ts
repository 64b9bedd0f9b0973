/**
 * Decodes keys and values with the format that the user selected, for example the int64 format of Java's
 * LongSerializer.
 */

import type { Decoder } from '#broker/serde/decoder'
import { shortestFloat } from '#broker/serde/shortest-float'
import { textDecoder } from '#broker/serde/text-decoder'
import type { PayloadFormat } from '#contract/messages'
import { decodeProtobuf } from './decode-protobuf.ts'

interface FixedSizeFormat {
  readonly sizeBytes: number
  readonly read: (bytes: Buffer) => string
}

/** The Java client writes numbers in big-endian order. */
const FIXED_SIZE_FORMATS: Readonly<
  Record<Exclude<PayloadFormat, 'auto' | 'text' | 'hex' | object>, FixedSizeFormat>
> = {
  int16: { sizeBytes: 2, read: (bytes) => String(bytes.readInt16BE()) },
  int32: { sizeBytes: 4, read: (bytes) => String(bytes.readInt32BE()) },
  int64: { sizeBytes: 8, read: (bytes) => String(bytes.readBigInt64BE()) },
  float32: { sizeBytes: 4, read: (bytes) => shortestFloat(bytes.readFloatBE()) },
  float64: { sizeBytes: 8, read: (bytes) => String(bytes.readDoubleBE()) },
  uuid: {
    sizeBytes: 16,
    read: (bytes) => bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
  },
}

/** Returns the payload as text, or null if the format is `hex` or the payload does not match the format. */
export function decodeAs(bytes: Buffer, format: Exclude<PayloadFormat, 'auto'>): string | null {
  if (typeof format === 'object') {
    const result = decodeProtobuf(bytes, format)
    return result.isDecoded ? result.text : null
  }
  if (format === 'hex') return null
  if (format === 'text') return bytes.toString('utf8')
  const { sizeBytes, read } = FIXED_SIZE_FORMATS[format]
  return bytes.length === sizeBytes ? read(bytes) : null
}

/** Formats bytes as lower-case hex pairs, separated by spaces. */
export function formatHex(bytes: Buffer): string {
  return bytes.toString('hex').replace(/(..)(?=.)/g, '$1 ')
}

/** Returns the decoder for a format. The decoder expects a complete payload, not a truncated preview. */
export function decoderFor(format: PayloadFormat): Decoder {
  if (format === 'auto') return textDecoder
  if (typeof format === 'object')
    return { name: 'Protobuf', decode: async (bytes) => decodeProtobuf(bytes, format) }
  return {
    name: format,
    decode: async (bytes) => {
      const text = decodeAs(bytes, format)
      if (text !== null) return { isDecoded: true, kind: 'text', text }
      if (format === 'hex' || format === 'text')
        return { isDecoded: false, reason: 'The selected format shows the raw bytes.' }
      const { sizeBytes } = FIXED_SIZE_FORMATS[format]
      return {
        isDecoded: false,
        reason: `The selected format needs ${sizeBytes} bytes, but the payload has ${bytes.length}.`,
      }
    },
  }
}

/** Returns true if the UI shows payloads of this format as plain UTF-8. */
export function isUtf8(format: PayloadFormat): boolean {
  return format === 'auto' || format === 'text'
}

/** Returns the UTF-8 bytes of the text that the UI shows for a payload. */
export function displayedTextBytes(bytes: Buffer | null, format: PayloadFormat): Buffer | null {
  if (bytes === null || format === 'auto' || format === 'text') return bytes
  return Buffer.from(decodeAs(bytes, format) ?? formatHex(bytes))
}
