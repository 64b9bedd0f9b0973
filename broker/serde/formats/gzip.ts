/** Text that the application has compressed itself, apart from the compression of the batch. */
import zlib from 'node:zlib'
import { describeError } from '../../base/logger.ts'
import { MIB } from '../../base/units.ts'
import { PayloadError } from '../payload-error.ts'
import { readText } from '../text-decoder.ts'
import type { FormatCodec } from './format-codec.ts'

const MAX_INFLATED_MIB = 16

/** Decompresses gzip or zlib. @throws PayloadError. */
export function inflatePayload(bytes: Buffer): Buffer {
  try {
    return zlib.unzipSync(bytes, { maxOutputLength: MAX_INFLATED_MIB * MIB })
  } catch (error) {
    throw new PayloadError(
      error instanceof RangeError
        ? `The decompressed payload is larger than ${MAX_INFLATED_MIB} MiB.`
        : `The payload cannot be decompressed: ${describeError(error)}.`,
    )
  }
}

/** UTF-8 text inside gzip. */
export const gzipCodec: FormatCodec = {
  decode(bytes) {
    const text = readText(inflatePayload(bytes))
    if (typeof text === 'string') return text
    throw new PayloadError(`The decompressed payload is not text. ${text.reason}`)
  },
  encode: (text) => zlib.gzipSync(text),
}
