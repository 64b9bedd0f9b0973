import { HttpError } from '../../../http/http-error.ts'

const [QUOTE, BACKSLASH, OPEN, CLOSE, SPACE] = [0x22, 0x5c, 0x7b, 0x7d, 0x20]
const BYTE_ORDER_MARK: readonly number[] = [0xef, 0xbb, 0xbf]

/**
 * Yields each object of concatenated JSON as soon as it is complete. It finds only their ends, and does not check them.
 * @throws HttpError 413 for an object above `maxBytes`, 400 for other text between the objects or an incomplete one.
 */
export async function* splitJson(chunks: AsyncIterable<Buffer>, maxBytes: number): AsyncGenerator<string> {
  let parts: Buffer[] = []
  let [depth, sizeBytes, isInString, isEscaped] = [0, 0, false, false]
  for await (const chunk of chunks) {
    let start = 0
    for (let index = 0; index < chunk.length; index += 1) {
      const byte = chunk[index] ?? 0
      if (depth === 0 && byte !== OPEN) {
        if (byte > SPACE && !BYTE_ORDER_MARK.includes(byte))
          throw new HttpError(
            400,
            'The body must be JSON objects, one after the other, without commas or an array around them.',
          )
        start = index + 1
        continue
      }
      sizeBytes += 1
      if (sizeBytes > maxBytes) throw new HttpError(413, `A record is larger than ${maxBytes} bytes.`)
      if (isEscaped) isEscaped = false
      else if (byte === QUOTE) isInString = !isInString
      else if (isInString) isEscaped = byte === BACKSLASH
      else if (byte === OPEN) depth += 1
      else if (byte === CLOSE) depth -= 1
      if (depth > 0) continue
      yield Buffer.concat([...parts, chunk.subarray(start, index + 1)]).toString()
      ;[parts, sizeBytes, start] = [[], 0, index + 1]
    }
    if (depth > 0) parts.push(chunk.subarray(start))
  }
  if (depth > 0) throw new HttpError(400, 'The body ends inside a JSON object.')
}
