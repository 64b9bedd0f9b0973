import { JsonSplitter } from '../../../data/index.ts'
import { HttpError, NOT_UTF8_MESSAGE } from '../../../system/index.ts'

/**
 * Yields each object of concatenated JSON as soon as it is complete. It finds only their ends, and does not check them.
 * @throws HttpError 413 for an object above `maxBytes`, 400 for other text between the objects, an incomplete one, or another encoding.
 */
export async function* splitJson(chunks: AsyncIterable<Buffer>, maxBytes: number): AsyncGenerator<string> {
  const splitter = new JsonSplitter('objects')
  const decoder = new TextDecoder('utf-8', { fatal: true })
  const decode = (chunk: Buffer) => {
    try {
      return decoder.decode(chunk, { stream: true })
    } catch {
      throw new HttpError(400, `${NOT_UTF8_MESSAGE} Records without a report were not sent.`)
    }
  }
  const checkStart = (text: string) => {
    if (!text.startsWith('{'))
      throw new HttpError(
        400,
        'The body must be JSON objects, one after the other, without commas or an array around them.',
      )
  }
  const checkSize = (sizeBytes: number) => {
    if (sizeBytes > maxBytes) throw new HttpError(413, `A record is larger than ${maxBytes} bytes.`)
  }
  for await (const chunk of chunks) {
    const earlier = splitter.pending
    for (const { text } of splitter.push(decode(chunk))) {
      checkStart(text)
      checkSize(Buffer.byteLength(text))
      yield text
    }
    const { pending } = splitter
    // Reading a growing text after each chunk would copy it each time.
    if (pending !== null && pending !== earlier) checkStart(pending.text)
    checkSize(pending?.text.length ?? 0)
  }
  if (splitter.pending !== null) throw new HttpError(400, 'The body ends inside a JSON object.')
}
