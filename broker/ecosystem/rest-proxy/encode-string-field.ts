import { ProxyError } from './proxy-error.ts'

/** Returns a string as UTF-8. Node would replace half a character, as a cut emoji leaves it. `place` names the text in the error. */
export function encodeStringField(text: unknown, place: string): Buffer {
  if (typeof text !== 'string') throw new ProxyError('notConvertible', `${place} must be a string.`)
  if (text.isWellFormed()) return Buffer.from(text)
  throw new ProxyError(
    'notConvertible',
    `${place} contains half of a surrogate pair, which UTF-8 cannot store.`,
  )
}
