import { ProxyError } from './proxy-error.ts'

/** Node skips what is not base64, which would store other bytes than the caller meant. `place` names the text in the error. */
export function decodeBase64(text: unknown, place: () => string): Buffer {
  if (typeof text === 'string') {
    const bytes = Buffer.from(text, 'base64')
    const paddingCount = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0
    const digitCount = text.length - paddingCount
    if (
      digitCount % 4 !== 1 &&
      bytes.length === Math.floor((digitCount * 3) / 4) &&
      Buffer.byteLength(text) === text.length
    )
      return bytes
  }
  throw new ProxyError(
    'notConvertible',
    `${place()} must be a string in base64. To send JSON or text, choose that format.`,
  )
}
