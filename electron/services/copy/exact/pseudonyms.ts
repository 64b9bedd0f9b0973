/**
 * Replaces a value with another of the same shape: a digit with a digit, a letter with a letter of the same case and
 * script. Lengths and punctuation stay, because schemas and bugs depend on them. The replacement is a keyed
 * permutation, so equal values stay equal and different keys stay different. Only times can collide.
 */
import { createCipheriv, createHmac, randomBytes } from 'node:crypto'
import { BoundedCache } from '#broker/base/bounded-cache'

const FEISTEL_ROUNDS = 4
const MAX_CACHED_TEXTS = 20_000
const MAX_CACHED_LENGTH = 200
const SIXTY_YEARS_MS = 60 * 365 * 86_400_000

const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/
const NUMBER = /^(-?\d+(?:\.\d+)?)([eE][+-]?\d+)?$/
const DATE = /^\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?)?(?=(?:Z|[+-]\d\d:?\d\d)?$)/
const TIME = /^\d\d:\d\d(?::\d\d(?:\.\d+)?)?$/
/** 2^31, 2^32, 2^53, 2^63 and 2^64. An integer stays on its side of each, so that it still fits its type. */
const INTEGER_LIMITS = [
  '2147483648',
  '4294967296',
  '9007199254740992',
  '9223372036854775808',
  '18446744073709551616',
]

/** The first code point and the size of a set of characters that replace each other. */
type Alphabet = readonly [first: number, size: number]

/** Each list of bounds makes adjacent alphabets. They follow the scripts, and the sizes of a character in UTF-8. */
const ALPHABETS: readonly Alphabet[] = [
  [0x30, 0x3a],
  [0x41, 0x5b],
  [0x61, 0x7b],
  [0x00, 0x09],
  [0x0e, 0x20],
  [0x80, 0xc0, 0xe0, 0x100, 0x180, 0x370, 0x400, 0x410, 0x430, 0x450, 0x800],
  [0x800, 0x3040, 0x3100, 0x4e00, 0xa000, 0xac00, 0xd7a4, 0xd800],
  [0xe000, 0xfffd],
  [0x1_0000, 0x1_f300, 0x1_fb00, 0x11_0000],
].flatMap((bounds) =>
  bounds.slice(1).map((end, index): Alphabet => [bounds[index] ?? 0, end - (bounds[index] ?? 0)]),
)
const HEX_LETTERS: Alphabet = [0x61, 6]

export class Pseudonyms {
  /** It exists only here, so nobody can try out values later. */
  readonly #secret = randomBytes(32)
  readonly #texts = new BoundedCache<string, string>(MAX_CACHED_TEXTS)

  /** A number stays a number, and gets the digits that the same text gets. Each `variant` is another permutation. */
  text(text: string, variant = 0): string {
    if (variant > 0 || text.length > MAX_CACHED_LENGTH) return this.#replace(text, variant)
    return this.#texts.getOrCreate(text, () => this.#replace(text, 0))
  }

  /** Returns as many other bytes. */
  bytes(bytes: Buffer): Buffer {
    return this.#stream(bytes, bytes.length)
  }

  /** Returns an integer below `limit` that depends only on `text`. */
  pick(text: string, limit: number): number {
    return this.#stream(`pick ${text}`, 6).readUIntBE(0, 6) % limit
  }

  #replace(text: string, variant: number): string {
    const time = DATE.exec(text)?.[0] ?? TIME.exec(text)?.[0]
    if (time !== undefined) {
      const digits =
        new Date(this.pick(`${variant} ${text}`, SIXTY_YEARS_MS)).toISOString().match(/\d/g) ?? []
      const rest = digits.slice(TIME.test(text) ? 8 : 0)
      return time.replace(/\d/g, () => rest.shift() ?? '0') + text.slice(time.length)
    }
    const [, mantissa, exponent = ''] = NUMBER.exec(text) ?? []
    if (mantissa === undefined) return this.#permute(text, variant)
    if (!/[1-9]/.test(mantissa)) return text
    // The cycle of a permutation returns to the number itself at the latest.
    let result = this.#permute(mantissa, variant)
    while (kindOfNumber(result) !== kindOfNumber(mantissa)) result = this.#permute(result, variant)
    return result + exponent
  }

  /** A Feistel network over the characters that have an alphabet. */
  #permute(text: string, variant: number): string {
    const isUuid = UUID.test(text)
    const cells = Array.from(text, (character, index) => {
      const code = character.codePointAt(0) ?? 0
      // The version and the variant of a UUID stay.
      const alphabet =
        isUuid && (index === 14 || index === 19)
          ? undefined
          : isUuid && code >= HEX_LETTERS[0]
            ? HEX_LETTERS
            : ALPHABETS.find(([first, size]) => code >= first && code < first + size)
      const [first, size] = alphabet ?? [code, 1]
      return { first, size, digit: code - first }
    })
    const variable = cells.filter(({ size }) => size > 1)
    if (variable.length === 0) return text.replace(/\S/g, '*')
    const shape = `${variant} ${cells.map(({ first }) => first).join()}`
    const halves = [0, 1].map((parity) => variable.filter((_, index) => index % 2 === parity))
    for (let round = 0; round < FEISTEL_ROUNDS; round += 1) {
      const [changed = [], other = []] = round % 2 === 0 ? halves : halves.toReversed()
      const stream = this.#stream(
        `${round} ${shape} ${other.map(({ digit }) => digit).join()}`,
        3 * changed.length,
      )
      for (const [index, cell] of changed.entries())
        cell.digit = (cell.digit + stream.readUIntBE(3 * index, 3)) % cell.size
    }
    return cells.map(({ first, digit }) => String.fromCodePoint(first + digit)).join('')
  }

  #stream(input: Buffer | string, sizeBytes: number): Buffer {
    const seed = createHmac('sha512', this.#secret).update(input).digest()
    if (sizeBytes <= seed.length) return seed.subarray(0, sizeBytes)
    return createCipheriv('aes-256-ctr', seed.subarray(0, 32), seed.subarray(32, 48)).update(
      Buffer.alloc(sizeBytes),
    )
  }
}

/** Zero, a leading zero and the size of an integer are kept. */
function kindOfNumber(text: string): string {
  const digits = text.replace('-', '')
  if (digits.startsWith('0')) return /[1-9]/.test(digits) ? 'padded' : 'zero'
  return String(INTEGER_LIMITS.findIndex((limit) => limit.length === digits.length && digits < limit))
}
