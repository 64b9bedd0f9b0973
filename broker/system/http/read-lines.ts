import { MIB } from '../../base/index.ts'
import { NetworkError } from '../../base/runtime/index.ts'

/** Returns the lines of a body that are not empty, as they arrive. Rejects a line of more than `maxLineLength` characters. */
export async function* readLines(
  body: AsyncIterable<Uint8Array>,
  maxLineLength: number,
): AsyncGenerator<string> {
  const decoder = new TextDecoder()
  let openLine = ''
  for await (const chunk of body) {
    const [first = '', ...others] = decoder.decode(chunk, { stream: true }).split('\n')
    const lines = [openLine + first, ...others]
    openLine = lines.pop() ?? ''
    yield* lines.filter((line) => line.trim() !== '')
    if (openLine.length > maxLineLength)
      throw new NetworkError('OTHER', `A line has more than ${maxLineLength / MIB} MiB`)
  }
  if (openLine.trim() !== '') yield openLine
}
