/**
 * Reads selected fields of a JSON object from its bytes. The other fields are validated but not parsed, which is much
 * faster than `JSON.parse`. Accepts exactly the texts that `JSON.parse` accepts, up to a maximum depth.
 */
import {
  CODES,
  findObjectEnd,
  INVALID,
  openJsonBytes,
  skipWhitespace,
} from '#broker/serde/json-text/json-bytes'

const BACKSLASH = 0x5c

/** The bytes from `start` (inclusive) to `end` (exclusive). */
export interface ByteRange {
  readonly bytes: Buffer
  readonly start: number
  readonly end: number
}

/**
 * Returns the object as JSON text with only the fields in `names`. The names must be ASCII. Returns null if the range
 * is not a valid JSON object, or if the object is nested too deeply.
 */
export function selectJsonFields(range: ByteRange, names: readonly Buffer[]): string | null {
  const { bytes, end } = range
  const json = openJsonBytes(bytes, end)
  const start = skipWhitespace(json, range.start)
  if (start >= end || bytes[start] !== CODES.openObject) return null
  let fieldsJson = ''
  const objectEnd = findObjectEnd(json, start, 1, (keyStart, keyEnd, valueEnd) => {
    if (!isSelectedKey({ bytes, start: keyStart + 1, end: keyEnd - 1 }, names)) return
    fieldsJson += `${fieldsJson === '' ? '' : ','}${bytes.toString('utf8', keyStart, valueEnd)}`
  })
  return objectEnd !== INVALID && skipWhitespace(json, objectEnd) === end ? `{${fieldsJson}}` : null
}

/**
 * Returns true if the key is one of `names`. Also returns true for a key that contains an escape sequence, because the
 * decoded key might be one of the names.
 */
function isSelectedKey({ bytes, start, end }: ByteRange, names: readonly Buffer[]): boolean {
  for (const name of names) {
    let index = name.length === end - start ? 0 : name.length + 1
    while (index < name.length && name[index] === bytes[start + index]) index += 1
    if (index === name.length) return true
  }
  for (let position = start; position < end; position += 1) if (bytes[position] === BACKSLASH) return true
  return false
}
