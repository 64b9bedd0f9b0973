/** Rules out a record by the bytes of its key. It runs for every record of a query for a key, so it creates no buffer and no string. */
import type { RecordView } from '#broker/protocol'

const SPACE = 0x20
const OPENING_BRACE = 0x7b

/**
 * Returns true if the key is simple ASCII text and none of `keys`. Any other key can be a binary number or Connect's envelope,
 * which the result mentions even if the record does not match.
 */
export function hasOtherAsciiKey(
  { bytes, keyStart, keyEnd }: Pick<RecordView, 'bytes' | 'keyStart' | 'keyEnd'>,
  keys: readonly string[],
): boolean {
  if (keyStart < 0) return false
  for (let position = keyStart; position < keyEnd; position += 1) {
    const byte = bytes[position] ?? 0
    if (byte < SPACE || byte >= OPENING_BRACE) return false
  }
  for (const key of keys) {
    if (key.length !== keyEnd - keyStart) continue
    let index = 0
    while (index < key.length && key.charCodeAt(index) === bytes[keyStart + index]) index += 1
    if (index === key.length) return false
  }
  return true
}
