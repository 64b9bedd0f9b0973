/**
 * Replaces values with keyed hashes of the same shape, so that schemas still fit and equal values stay equal. The number
 * 42 and the text "42" get the same digits, so that a key still joins with a field.
 */
import { createHmac } from 'node:crypto'

const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i
const INT32_LIMIT = 2 ** 31
/** Larger integers get 15 digits, which a double holds exactly. */
const LARGE_INTEGER_BASE = 10 ** 14
const FEISTEL_ROUNDS = 4

export class Hasher {
  readonly #secret: string

  constructor(secret: string) {
    this.#secret = secret
  }

  hashBytes(bytes: Buffer | string): Buffer {
    return createHmac('sha256', this.#secret).update(bytes).digest()
  }

  hashText(text: string): string {
    if (text === '') return text
    if (/^-?(0|[1-9]\d*)$/.test(text)) return this.hashNumber(text)
    const hex = this.hashBytes(text).toString('hex', 0, 16)
    return UUID.test(text) ? hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-a$4-') : hex
  }

  /** Takes and returns a JSON number. A fraction keeps its number of digits. */
  hashNumber(text: string): string {
    const [, sign = '', digits = '', rest = ''] = /^(-?)(\d+)(?!\d)(.*)$/.exec(text) ?? []
    if (rest === '' && Number(digits) < INT32_LIMIT) return `${sign}${this.#permute(Number(digits))}`
    const hash = this.hashBytes(text).readUIntBE(0, 6)
    if (rest === '') return `${sign}${LARGE_INTEGER_BASE + hash}`
    const newDigits = String(hash).replaceAll('0', '7').split('')
    return text.replace(/^[^eE]*/, (mantissa) => mantissa.replace(/\d/g, () => newDigits.pop() ?? '1'))
  }

  /** Takes and returns an integer below `limit`. Up to a limit of 2^31, two integers never get the same result. */
  hashBelow(value: number, limit: number): number {
    if (limit <= INT32_LIMIT) return this.#permute(value, limit)
    return this.hashBytes(String(value)).readUIntBE(0, 6) % limit
  }

  /** A Feistel network. Unlike a hash of 31 bits, it never gives two ids the same result. */
  #permute(value: number, limit = INT32_LIMIT): number {
    const halfSize = 2 ** Math.ceil(Math.log2(limit) / 2)
    let result = value
    do {
      let [left, right] = [Math.floor(result / halfSize), result % halfSize]
      for (let round = 0; round < FEISTEL_ROUNDS; round += 1)
        [left, right] = [right, left ^ (this.hashBytes(`${round} ${right}`).readUInt16BE() % halfSize)]
      result = left * halfSize + right
    } while (result >= limit) // the cycle of a permutation returns to `value` at the latest
    return result
  }
}
