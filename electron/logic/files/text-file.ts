/** Decodes the text files that users bring. Every place that opens such a file uses `decodeTextFile`. */
import { type Encoding, findJsonError } from '#broker/data'
import { AppError, listChoices } from '#contract/errors'
import { describeNonText, detectEncoding } from './detect-encoding.ts'

/** The first bytes of a zip file, such as a workbook, and of an .xls file. */
const WORKBOOK_STARTS = ['80,75,3,4', '208,207,17,224']

/**
 * Returns the text without a byte order mark or a Markdown fence. If all lines end with CR, they end with LF in the result.
 * @throws AppError with code `invalid-input` if the bytes are not text in the encoding. `detail.encoding` and `detail.example` can
 * then describe the most likely encoding.
 */
export function decodeTextFile(name: string, bytes: Uint8Array, knownEncoding?: Encoding): string {
  const reject = (reason: string, detail = {}) =>
    new AppError('invalid-input', `${name} ${reason}`, { detail })
  if (WORKBOOK_STARTS.includes(bytes.subarray(0, 4).join()))
    throw reject('is a workbook or an archive, not text. Save it as CSV.')
  let result
  try {
    result = detectEncoding(name, bytes, { isWhole: true, knownEncoding })
  } catch (error) {
    const [choice] = listChoices(error)
    if (choice === undefined) throw error
    // Java reads a properties file as Latin-1.
    if (name.endsWith('.properties') && !bytes.includes(0)) return decodeTextFile(name, bytes, 'windows-1252')
    // Only an import has an option for the encoding.
    const detail = { encoding: choice.value, example: choice.label }
    throw reject(`${describeNonText(bytes)} Save it as UTF-8.`, detail)
  }
  const { text, encoding } = result
  if (text === null)
    throw reject(`has bytes that are not valid in ${encoding.toUpperCase()}. Save it as UTF-8.`)
  // In SQL and Protobuf, a comment would continue past a CR to the end of the file.
  return unwrapText(text.includes('\n') ? text : text.replaceAll('\r', '\n'))
}

/** Removes a byte order mark, and the fence of a Markdown code block around the text. Line numbers do not change. */
export function unwrapText(text: string): string {
  return text.replace(/^\ufeff/, '').replace(/^(\s*)```[\w-]*[ \t]*([\r\n].*)```\s*$/s, '$1$2')
}

/** Returns the number of the line that contains `offset`. The first line is 1. */
export function lineNumberAt(text: string, offset: number): number {
  return text.slice(0, offset).split(/\r\n?|\n/).length
}

/**
 * Parses JSON that a user wrote or edited.
 * @throws AppError with code `invalid-input`. The message never quotes the text, which can contain passwords.
 */
export function parseJsonFile(text: string): unknown {
  const json = unwrapText(text)
  if (json.trim() === '') throw new AppError('invalid-input', 'The text is empty.')
  try {
    return JSON.parse(json)
  } catch {
    // The message of V8 quotes the text, and often lacks the position.
    const { message = '', start = 0 } = findJsonError(json) ?? {}
    throw new AppError(
      'invalid-input',
      `The text is not valid JSON in line ${lineNumberAt(json, start)}. ${message}`,
    )
  }
}
