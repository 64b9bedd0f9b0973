/**
 * Replaces a value with another of the same shape: a digit with a digit, a letter with a letter of the same case and
 * script. Addresses, hex ids and dates stay valid. Lengths and punctuation stay, because schemas and bugs depend on them. The replacement is a keyed
 * permutation, so equal values stay equal and different keys stay different. Only times can collide.
 */
import { hash, randomBytes } from 'node:crypto'
import { BoundedCache } from '#broker/base'
import { int64FromJson, readInt64, writeInt64 } from '#broker/protocol'

const FEISTEL_ROUNDS = 4
const MAX_CACHED_TEXTS = 20_000
const MAX_CACHED_LENGTH = 200
const SIXTY_YEARS_MS = 60 * 365 * 86_400_000

const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/
const NUMBER = /^(-?\d+(?:\.\d+)?)([eE][+-]?\d{1,3})?$/
const DATE = /^\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?)?(?=(?:Z|[+-]\d\d:?\d\d)?$)/
const LOCAL_DATE = /^\d\d([./])\d\d\1\d{4}$/
const HEX_ID = /^(?=[a-f:-]*\d)[\da-f:-]{8,}$/i
const OCTET = /^(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)$/
const TIME = /^\d\d:\d\d(?::\d\d(?:\.\d+)?)?$/
/**
 * 2^7, 2^15, 2^31, 2^32, 2^53, 2^63, 2^64, and a day in milliseconds, microseconds and nanoseconds, which ends a time of
 * Connect or Debezium. An integer stays on its side of each, so that it still fits its type.
 */
const INTEGER_LIMITS = [
  '128',
  '32768',
  '2147483648',
  '4294967296',
  '9007199254740992',
  '9223372036854775808',
  '18446744073709551616',
  '86400000',
  '86400000000',
  '86400000000000',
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
const HEX_ALPHABETS: readonly Alphabet[] = [[0x30, 10], [0x41, 6], HEX_LETTERS]
/** These are replaced only in a value that has nothing else, such as "+". */
const PUNCTUATION: readonly Alphabet[] = [
  [0x21, 15],
  [0x3a, 7],
  [0x5b, 6],
  [0x7b, 4],
]

export class Pseudonyms {
  readonly #secret: string
  readonly #texts = new BoundedCache<string, string>(MAX_CACHED_TEXTS)

  /** The default secret is never stored, so nobody can find a source value by trying out candidates. */
  constructor(secret = randomBytes(32).toString('base64')) {
    this.#secret = secret
  }

  /** A number stays a number, and gets the digits that the same text gets. Each `variant` is another permutation. */
  text(text: string, variant = 0): string {
    if (variant > 0 || text.length > MAX_CACHED_LENGTH) return this.#replace(text, variant)
    return this.#texts.getOrCreate(text, () => this.#replace(text, 0))
  }

  /** Replaces a signed big-endian integer of 1 to 8 bytes. It gets the number that its text gets, if that fits. */
  integer(bytes: Buffer): Buffer {
    const limit = 2 ** (8 * bytes.length - 1)
    const padded = Buffer.concat([Buffer.alloc(8 - bytes.length, bytes.readInt8() < 0 ? 0xff : 0), bytes])
    let number = readInt64(padded, 0)
    // The smallest number has no other of its kind that fits, and the cycle back to it is too long.
    if (number <= -limit) return bytes
    do number = int64FromJson(this.text(String(number)))
    while (number <= -limit || number >= limit)
    writeInt64(padded, 0, number)
    return padded.subarray(8 - bytes.length)
  }

  /** Returns as many other bytes. */
  bytes(bytes: Buffer): Buffer {
    return Buffer.from(
      this.#stream(`bytes ${bytes.toString('base64')}`, bytes.length).slice(0, bytes.length),
      'latin1',
    )
  }

  /** Returns an integer below `limit` that depends only on `text`. */
  pick(text: string, limit: number): number {
    return Buffer.from(this.#stream(`pick ${text}`, 6), 'latin1').readUIntBE(0, 6) % limit
  }

  #replace(text: string, variant: number): string {
    const time = DATE.exec(text)?.[0] ?? TIME.exec(text)?.[0]
    if (time !== undefined) {
      const digits =
        new Date(this.pick(`${variant} ${text}`, SIXTY_YEARS_MS)).toISOString().match(/\d/g) ?? []
      const rest = digits.slice(TIME.test(text) ? 8 : 0)
      return time.replace(/\d/g, () => rest.shift() ?? '0') + text.slice(time.length)
    }
    const separator = LOCAL_DATE.exec(text)?.[1]
    if (separator !== undefined) {
      // A day up to 12 is valid whether the day or the month comes first.
      const [day, month] = ['day', 'month'].map((part) =>
        String(1 + this.pick(`${part} ${variant} ${text}`, 12)).padStart(2, '0'),
      )
      return [day, month, 1970 + this.pick(`${variant} ${text}`, 60)].join(separator)
    }
    if (isAddress(text)) return this.#replaceAddress(text.split('.'), variant)
    const [, mantissa, exponent = ''] = NUMBER.exec(text) ?? []
    if (mantissa === undefined) {
      const isHex = HEX_ID.test(text)
      // Other text must not become an id or an address, or two values could get one replacement.
      let other = text
      do other = this.#permute(other, variant, isHex ? HEX_ALPHABETS : ALPHABETS)
      while (HEX_ID.test(other) !== isHex || isAddress(other))
      return other
    }
    if (!/[1-9]/.test(mantissa)) return text
    // The cycle of a permutation returns to the number itself at the latest.
    let result = this.#permute(mantissa, variant)
    while (kindOfNumber(result) !== kindOfNumber(mantissa)) result = this.#permute(result, variant)
    return result + exponent
  }

  /** The permutation of each number of an IPv4 address depends on the numbers before it. */
  #replaceAddress(octets: readonly string[], variant: number): string {
    const replaceOctet = (octet: string, index: number) => {
      const ownVariant = this.pick(`${variant} ${octets.slice(0, index).join()}`, 2 ** 40)
      let other = octet
      do other = this.#permute(other, ownVariant)
      while (!OCTET.test(other))
      return other
    }
    return octets.map(replaceOctet).join('.')
  }

  /** A Feistel network over the characters that have an alphabet. Even and odd positions are its halves. */
  #permute(text: string, variant: number, alphabets = ALPHABETS): string {
    const isUuid = alphabets === HEX_ALPHABETS && UUID.test(text)
    const codes: number[] = []
    const cells: { readonly index: number; readonly first: number; readonly size: number }[] = []
    let shape = ''
    for (const character of text) {
      const code = character.codePointAt(0) ?? 0
      const index = codes.push(code) - 1
      const alphabet = isUuid ? findUuidAlphabet(code, index) : findAlphabet(code, alphabets)
      if (alphabet !== undefined) cells.push({ index, first: alphabet[0], size: alphabet[1] })
      shape += String.fromCodePoint(alphabet?.[0] ?? code)
    }
    if (cells.length === 0)
      return alphabets === PUNCTUATION ? text : this.#permute(text, variant, PUNCTUATION)
    for (let round = 0; round < FEISTEL_ROUNDS; round += 1) {
      const isChanged = (position: number) => position % 2 === round % 2
      let input = `${variant} ${round} ${shape} `
      for (const [position, { index }] of cells.entries())
        if (!isChanged(position)) input += String.fromCodePoint(codes[index] ?? 0)
      const stream = this.#stream(input, cells.length + 1)
      for (const [position, { index, first, size }] of cells.entries()) {
        if (!isChanged(position)) continue
        const start = position - (position % 2)
        const step = (stream.charCodeAt(start) << 8) | stream.charCodeAt(start + 1)
        codes[index] = first + (((codes[index] ?? 0) - first + step) % size)
      }
    }
    return codes.reduce((result, code) => result + String.fromCodePoint(code), '')
  }

  /**
   * Returns at least `sizeBytes`, one per character. SHA-384 with a secret prefix cannot be extended, and one call of
   * `hash` costs a fraction of an HMAC object.
   */
  #stream(input: string, sizeBytes: number): string {
    const seed = hash('sha384', this.#secret + input, 'binary')
    let stream = seed
    for (let block = 0; stream.length < sizeBytes; block += 1)
      stream += hash('sha384', `${this.#secret}block ${block} ${seed}`, 'binary')
    return stream
  }
}

function isAddress(text: string): boolean {
  const octets = text.length > '255.255.255.255'.length ? [] : text.split('.')
  return octets.length === 4 && octets.every((octet) => OCTET.test(octet))
}

function findAlphabet(code: number, alphabets = ALPHABETS): Alphabet | undefined {
  return alphabets.find((alphabet) => code >= alphabet[0] && code < alphabet[0] + alphabet[1])
}

/** The version and the variant of a UUID stay. */
function findUuidAlphabet(code: number, index: number): Alphabet | undefined {
  if (index === 14 || index === 19) return undefined
  return code >= HEX_LETTERS[0] ? HEX_LETTERS : findAlphabet(code)
}

/** Zero, a leading zero and the size of an integer are kept. */
function kindOfNumber(text: string): string {
  const digits = text.replace('-', '')
  if (digits.startsWith('0')) return /[1-9]/.test(digits) ? 'padded' : 'zero'
  return String(INTEGER_LIMITS.findIndex((limit) => limit.length === digits.length && digits < limit))
}
