/**
 * Replaces template expressions such as `{{uuid}}`, `{{seq 100}}` and `{{pick a b}}` in the key, value and headers of
 * produced records. The UI (for previews) and the service use the same code. The result depends only on the template
 * and on `TemplateContext`. Therefore a preview is identical to the sent record, and a run with the same seed produces
 * the same records, except for the time.
 */

/** The input for the template expressions of one record. */
export interface TemplateContext {
  /** The same seed produces the same random values. */
  readonly seed: number
  /** Number of the record, from 0. */
  readonly index: number
  readonly nowMs: number
  /** Text of the record's key, for `{{key}}`. */
  readonly key: string
}

/** An expression in a template. It starts at the character `start` and ends before `end`, including the braces. */
export interface TemplateTag {
  readonly start: number
  readonly end: number
  /** True inside a JSON string: the result is then escaped. */
  readonly isInString: boolean
  /** The reason why the expression is invalid; null when it is valid. */
  readonly problem: string | null
  readonly fill: (context: TemplateContext) => string
}

/** A template expression, for code completion and documentation. */
export interface TemplateValue {
  /** The expression with sample arguments, without braces. */
  readonly sample: string
  readonly description: string
}

/** All template expressions, the most useful first. */
export const TEMPLATE_VALUES: readonly TemplateValue[] = [
  { sample: 'now', description: 'Time as ISO 8601' },
  { sample: 'now ms', description: 'Time in milliseconds since 1970' },
  { sample: 'uuid', description: 'Random UUID' },
  { sample: 'seq 1', description: 'Counts up from this number' },
  { sample: 'number 1 100', description: 'Random integer from 1 to 100' },
  { sample: 'pick red green', description: 'One of these words; put words with spaces in quotes' },
  { sample: 'name', description: 'Name of a fictional person' },
  { sample: 'letters 8', description: 'Random letters' },
  { sample: 'key', description: 'Key of the record' },
]

/** Maximum N in `{{letters N}}`. */
const MAX_LETTERS = 1_000_000

/**
 * Each part of a record (key, value or header) has this many salts, one per expression. If a part has more expressions,
 * they reuse the salts of the next part and can repeat its random values.
 */
const TAGS_PER_PART = 65_536

const TAG = /\{\{([^{}]*)\}\}/g

/** Returns whether a text contains a valid or invalid expression in double braces. */
export function hasTemplate(text: string): boolean {
  return text.search(TAG) >= 0
}

/**
 * Finds the expressions of a template. `part` is 0 for the key of the record, 1 for the value, and 2 or more for the
 * headers. Different parts get different random values.
 */
export function templateTags(text: string, part = 1): readonly TemplateTag[] {
  const isJson = /^\s*[{["]/.test(text)
  const tags: TemplateTag[] = []
  let isInString = false
  let position = 0
  for (const match of text.matchAll(TAG)) {
    if (isJson) isInString = isStringOpen(text, { from: position, to: match.index, isInString })
    position = match.index + match[0].length
    const value = compileExpression(match[1] ?? '', part * TAGS_PER_PART + tags.length)
    tags.push({
      start: match.index,
      end: position,
      isInString,
      problem: typeof value === 'string' ? value : null,
      fill: typeof value === 'string' ? () => match[0] : value,
    })
  }
  return tags
}

/** Returns the text with all expressions replaced. `tags` is the result of `templateTags(text)`. */
export function fillTemplate(text: string, tags: readonly TemplateTag[], context: TemplateContext): string {
  const parts: string[] = []
  let position = 0
  for (const { start, end, isInString, fill } of tags) {
    const value = fill(context)
    parts.push(text.slice(position, start), isInString ? JSON.stringify(value).slice(1, -1) : value)
    position = end
  }
  return parts.length === 0 ? text : parts.join('') + text.slice(position)
}

interface StringState {
  readonly from: number
  readonly to: number
  readonly isInString: boolean
}

function isStringOpen(text: string, { from, to, isInString }: StringState): boolean {
  let isOpen = isInString
  for (let at = from; at < to; at += 1) {
    const character = text[at]
    if (character === '\\' && isOpen) at += 1
    else if (character === '"') isOpen = !isOpen
  }
  return isOpen
}

type Fill = (context: TemplateContext) => string

/**
 * Returns a function that evaluates the expression, or an error message. The `salt` gives each expression of a record
 * different random values.
 */
function compileExpression(expression: string, salt: number): Fill | string {
  const [name = '', ...words] = (expression.match(/"[^"]*"|\S+/g) ?? []).map((word) =>
    word.replace(/^"(.*)"$/s, '$1'),
  )
  const random = (context: TemplateContext) => new TemplateRandom(context, salt)
  switch (name) {
    case 'now':
      return timeValue(words)
    case 'uuid':
      return words.length > 0 ? 'uuid takes no arguments.' : (context) => randomUuid(random(context))
    case 'key':
      return words.length > 0 ? 'key takes no arguments.' : ({ key }) => key
    case 'name':
      return words.length > 0
        ? 'name takes no arguments.'
        : (context) => {
            const source = random(context)
            return `${pickRandom(GIVEN_NAMES, source)} ${pickRandom(FAMILY_NAMES, source)}`
          }
    case 'pick':
      return words.length === 0
        ? 'Write the words to pick from: pick red green.'
        : (context) => pickRandom(words, random(context))
    case 'seq':
      return sequenceValue(words)
    case 'number':
      return numberValue(words, random)
    case 'letters':
      return lettersValue(words, random)
    default:
      return name === ''
        ? 'The braces are empty. Press Ctrl+Space for the template values.'
        : `${name} is not a template value. Press Ctrl+Space for the list.`
  }
}

function timeValue(words: readonly string[]): Fill | string {
  if (words.length === 0) return ({ nowMs }) => new Date(nowMs).toISOString()
  if (words.length === 1 && words[0] === 'ms') return ({ nowMs }) => String(nowMs)
  return 'Write now, or now ms.'
}

function sequenceValue(words: readonly string[]): Fill | string {
  const [start = '0'] = words
  if (words.length > 1 || !/^-?\d{1,40}$/.test(start)) return 'Write the first number: seq 1.'
  const first = BigInt(start) // BigInt does not round long numbers
  return ({ index }) => String(first + BigInt(index))
}

function numberValue(
  words: readonly string[],
  random: (context: TemplateContext) => TemplateRandom,
): Fill | string {
  const [from = Number.NaN, to = Number.NaN] = words.map(Number)
  const isValid = words.length === 2 && Number.isSafeInteger(from) && Number.isSafeInteger(to) && from <= to
  if (!isValid || !Number.isSafeInteger(to - from + 1)) {
    return 'Write the lowest and the highest whole number: number 1 100.'
  }
  return (context) => String(from + random(context).below(to - from + 1))
}

function lettersValue(
  words: readonly string[],
  random: (context: TemplateContext) => TemplateRandom,
): Fill | string {
  const count = Number(words[0])
  if (words.length !== 1 || !Number.isInteger(count) || count < 1 || count > MAX_LETTERS) {
    return `Write how many letters, up to ${MAX_LETTERS}: letters 8.`
  }
  return (context) => {
    const source = random(context)
    return Array.from({ length: count }, () => String.fromCharCode(97 + source.below(26))).join('')
  }
}

/**
 * Generates the random numbers of one expression in one record. The first generated number is different for every
 * record of a run, so UUIDs never repeat.
 */
export class TemplateRandom {
  readonly #recordHash: number
  readonly #runHash: number
  #count = 0

  constructor({ seed, index }: Pick<TemplateContext, 'seed' | 'index'>, salt: number) {
    this.#recordHash = mix(mix(seed) ^ index) ^ Math.imul(salt + 1, 0x9e3779b9)
    this.#runHash = mix(mix(seed ^ 0x85ebca6b) ^ salt)
  }

  uint32(): number {
    this.#count += 1
    const step = Math.imul(this.#count, 0x9e3779b9)
    return mix(mix(this.#recordHash + step) ^ (this.#runHash + step))
  }

  /** A number in [0, 1) with 53 random bits. */
  fraction(): number {
    return (this.uint32() * 0x20_0000 + (this.uint32() >>> 11)) / 2 ** 53
  }

  /** An integer in [0, bound), for bounds up to 2^53. */
  below(bound: number): number {
    return Math.floor(this.fraction() * bound)
  }
}

/** A 32-bit hash function: each input bit changes about half of the result bits. */
function mix(value: number): number {
  let mixed = value >>> 0
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x21f0aaad)
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97)
  return (mixed ^ (mixed >>> 15)) >>> 0
}

/** A random UUID, version 4. */
function randomUuid(random: TemplateRandom): string {
  const hex = Array.from({ length: 4 }, () => random.uint32().toString(16).padStart(8, '0')).join('')
  const variant = '89ab'[Number.parseInt(hex.charAt(16), 16) % 4]
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20)}`
}

function pickRandom(words: readonly string[], random: TemplateRandom): string {
  return words[random.below(words.length)] ?? ''
}

const GIVEN_NAMES =
  'Ada Amara Ben Chiara Daniel Elif Farid Grace Hana Ines Jonas Kemal Leila Marek Nora Omar Priya Rosa Sven Tomás Uma Viktor Wei Yusuf Zoë'.split(
    ' ',
  )
const FAMILY_NAMES =
  'Abe Bauer Chen Costa Dubois Eriksen Farah García Haas Ivanova Jensen Khan Lindqvist Moreau Novak Okafor Patel Rossi Silva Tanaka Ueda Varga Weiss Yilmaz Zając'.split(
    ' ',
  )
