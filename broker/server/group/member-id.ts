import type { Random } from '../../base/index.ts'
import { MAX_NAME_LENGTH } from './limits.ts'

/**
 * Returns a function that creates member ids: the prefix, a dash and a random version 4 UUID. Without a
 * prefix, the id is a UUID in Kafka's own form.
 */
export function createMemberIdGenerator(random: Random): (prefix: string | null) => string {
  return (prefix) => {
    const bytes = Buffer.from(random.bytes(16))
    bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40
    bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80
    if (prefix === null) return bytes.toString('base64url')
    const hex = bytes.toString('hex')
    const uuidParts = [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)]
    return `${prefix.slice(0, MAX_NAME_LENGTH)}-${uuidParts.join('-')}`
  }
}
