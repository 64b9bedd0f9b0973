/** Text that the application has compressed itself, apart from the compression of the batch. */
import zlib from 'node:zlib'
import { assert, describeError, fieldsOf, MIB } from '../../../base/index.ts'
import { PayloadError } from '../../payload-error.ts'
import { readText } from '../text-decoder.ts'
import type { FormatCodec } from './format-codec.ts'

const MAX_INFLATED_MIB = 16

/** Decompresses gzip or zlib. @throws PayloadError. */
export function inflatePayload(bytes: Buffer): Buffer {
  try {
    // With `info`, the result has this shape, which Node's types omit. zlib ignores some bytes after the end.
    const { buffer, engine } = fieldsOf(
      zlib.unzipSync(bytes, { maxOutputLength: MAX_INFLATED_MIB * MIB, info: true }),
    )
    assert(Buffer.isBuffer(buffer), 'zlib returns a buffer')
    if (bytes.subarray(Number(fieldsOf(engine)['bytesWritten'])).some((byte) => byte !== 0))
      throw new PayloadError('other bytes follow the compressed data')
    return buffer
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
