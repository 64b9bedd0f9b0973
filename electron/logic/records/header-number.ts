/** Spring writes the numbers in its headers as big-endian bytes. */

/** The names, and the sizes that their numbers have. The times of retry topics are the bytes of a BigInteger. */
const NUMBER_HEADERS: readonly (readonly [RegExp, readonly number[]])[] = [
  [/^(kafka_(dlt-)?|x-)original-partition$|^kafka_(deliveryAttempt|replyPartition)$/, [4]],
  [/^(kafka_(dlt-)?|x-)original-(offset|timestamp)$/, [8]],
  [/^retry_topic-attempts$/, [1, 4]],
  [/^retry_topic-(original|backoff)-timestamp$/, [1, 2, 3, 4, 5, 6, 7, 8]],
]

/** Returns the digits of such a header, or null for any other header. A string is base64. */
export function readHeaderNumber(name: string, value: Uint8Array | string | null): string | null {
  const sizes = NUMBER_HEADERS.find(([pattern]) => pattern.test(name))?.[1]
  if (sizes === undefined || value === null) return null
  const bytes = typeof value === 'string' ? Uint8Array.fromBase64(value) : value
  // Other frameworks write text under the same names.
  if (!sizes.includes(bytes.length) || bytes.every((byte) => byte >= 0x20 && byte < 0x7f)) return null
  return String(
    BigInt.asIntN(
      bytes.length * 8,
      bytes.reduce((number, byte) => (number << 8n) | BigInt(byte), 0n),
    ),
  )
}
