/** Decides from its first line what the input of `loupe produce` is. */
import { StringDecoder } from 'node:string_decoder'
import { JsonSplitter } from '#broker/data'
import { AppError, refusal } from '#contract/errors'
import { MAX_VALUE_BYTES } from '#contract/values'

const HEAD_BYTES = 400
/** The start of a line of `loupe consume --format json` or `kcat -J`. */
const RECORD_LINE = /^\{("topic":"[^"]*",)?"partition":\d+,"offset":\d+,.*"(key|timestamp\w*|tstype)":/
/** A first line that ends with an opening bracket, with or without a key before it. */
const INDENTED_JSON = /^([^\n{[]*)([{[]{1,2})\r?\n\s/
const AS_LINES = [{ label: 'Write each line as a value', option: 'valueFormat', value: 'text' }]

/**
 * Yields the input, with each indented JSON object on one line.
 * @throws AppError with code `refused` if the lines are probably not meant as values.
 */
export async function* joinIndentedJson(input: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const decoder = new StringDecoder()
  let splitter: JsonSplitter | null | undefined
  let head: Buffer = Buffer.alloc(0)
  for await (let chunk of input) {
    if (splitter === undefined) {
      head = chunk = Buffer.concat([head, chunk])
      const text = head.toString('utf8', 0, HEAD_BYTES).replace(/^\ufeff/, '')
      if (head.length < HEAD_BYTES && /^[^\n]*$|^[^\n]*[{[]\r?\n$/.test(text)) continue
      splitter = isIndented(text) ? new JsonSplitter('documents') : null
    }
    if (splitter === null) yield chunk
    else {
      // A string of JSON contains no line break.
      const lines = splitter
        .push(decoder.write(chunk))
        .map(({ text }) => `${text.replaceAll(/\r?\n\s*/g, '')}\n`)
      if ((splitter.pending?.text.length ?? 0) > MAX_VALUE_BYTES)
        throw new AppError('invalid-input', 'The next JSON object is longer than 32 MiB.')
      yield Buffer.from(lines.join(''))
    }
  }
  if (splitter === undefined && !isIndented(head.toString())) yield head
  if (splitter?.pending)
    throw new AppError('invalid-input', `The JSON that starts in line ${splitter.pending.line} has no end.`)
}

function isIndented(text: string): boolean {
  if (RECORD_LINE.test(text))
    throw refusal(
      'Line 1 describes a whole record, but produce writes each line as a value. To restore keys and headers, use loupe import.',
      AS_LINES,
    )
  const [, before, brackets] = INDENTED_JSON.exec(text) ?? []
  if (brackets === undefined || (before?.trim() === '' && brackets === '{')) return brackets !== undefined
  throw refusal(
    'The input looks like indented JSON, but produce writes each line as a record. Pipe it through jq -c, or use loupe import for the items of a list.',
    AS_LINES,
  )
}
