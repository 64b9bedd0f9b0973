/**
 * Replaces template expressions such as `{{uuid}}`, `{{seq 100}}` and `{{pick a b}}` in the key, value and headers of
 * produced records. The UI (for previews) and the service use the same code. The result depends only on the template
 * and on `TemplateContext`. Therefore, a preview matches the produced record, and two bulk produce runs with the same
 * seed produce the same records. The only exception is `{{now}}`.
 */

/** The input for the template expressions of one record. */
export interface TemplateContext {
  /** The seed for the random values. */
  readonly seed: number
  /** The zero-based index of the record. */
  readonly index: number
  readonly nowMs: number
  /** Text of the record's key, for `{{key}}`. */
  readonly key: string
}

/**
 * An expression in a template. `start` (inclusive) and `end` (exclusive) are its position in the text, including the
 * braces.
 */
export interface TemplateExpression {
  readonly start: number
  readonly end: number
  /** True if the expression is inside a JSON string. Its result is then escaped. */
  readonly isInString: boolean
  /** The reason why the expression is invalid; null when it is valid. */
  readonly problem: string | null
  readonly fill: (context: TemplateContext) => string
}

/** Describes one kind of template expression, for code completion and documentation. */
export interface TemplateExpressionHelp {
  /** The expression with sample arguments, without braces. */
  readonly sample: string
  readonly description: string
}

/** The help for all kinds of template expressions, the most useful first. */
export const TEMPLATE_EXPRESSION_HELP: readonly TemplateExpressionHelp[] = [
  { sample: 'now', description: 'Time as ISO 8601' },
  { sample: 'now ms', description: 'Time in milliseconds since 1970' },
  { sample: 'uuid', description: 'Random UUID' },
  { sample: 'seq 1', description: 'Counts up from this number' },
  { sample: 'number 1 100', description: 'Random integer from 1 to 100' },
  { sample: 'pick red green', description: 'One of these words; quote a choice that contains spaces' },
  { sample: 'name', description: 'Name of a fictional person' },
  { sample: 'letters 8', description: 'Random letters' },
  { sample: 'key', description: 'Key of the record' },
]

/** Maximum N in `{{letters N}}`. */
const MAX_LETTERS = 1_000_000

/**
 * Number of random salts that are reserved for each part of a record (key, value or header). Each expression uses one
 * salt. If a part has more expressions than this, the extra ones share salts with the next part, and can repeat its
 * random values.
 */
const SALTS_PER_PART = 65_536

const EXPRESSION_PATTERN = /\{\{([^{}]*)\}\}/g

/** Returns true if a text contains an expression in double braces, even an invalid one. */
export function hasTemplateExpression(text: string): boolean {
  return text.search(EXPRESSION_PATTERN) >= 0
}

/**
 * Finds the expressions in a template. `part` is 0 for the key of the record, 1 for the value, and 2 or more for the
 * headers. Different parts get different random values.
 */
export function parseTemplate(text: string, part = 1): readonly TemplateExpression[] {
  const isJson = /^\s*[{["]/.test(text)
  const expressions: TemplateExpression[] = []
  let isInString = false
  let position = 0
  for (const match of text.matchAll(EXPRESSION_PATTERN)) {
    if (isJson) isInString = isInStringAfter(text, { from: position, to: match.index, isInString })
    position = match.index + match[0].length
    const evaluatorOrError = compileExpression(match[1] ?? '', part * SALTS_PER_PART + expressions.length)
    expressions.push({
      start: match.index,
      end: position,
      isInString,
      problem: typeof evaluatorOrError === 'string' ? evaluatorOrError : null,
      fill: typeof evaluatorOrError === 'string' ? () => match[0] : evaluatorOrError,
    })
  }
  return expressions
}

/** Returns the text with all expressions replaced. `expressions` is the result of `parseTemplate(text)`. */
export function fillTemplate(
  text: string,
  expressions: readonly TemplateExpression[],
  context: TemplateContext,
): string {
  const parts: string[] = []
  let position = 0
  for (const { start, end, isInString, fill } of expressions) {
    const value = fill(context)
    parts.push(text.slice(position, start), isInString ? JSON.stringify(value).slice(1, -1) : value)
    position = end
  }
  return parts.length === 0 ? text : parts.join('') + text.slice(position)
}

interface StringScanRange {
  readonly from: number
  readonly to: number
  readonly isInString: boolean
}

function isInStringAfter(text: string, { from, to, isInString }: StringScanRange): boolean {
  let isOpen = isInString
  for (let position = from; position < to; position += 1) {
    const character = text[position]
    if (character === '\\' && isOpen) position += 1
    else if (character === '"') isOpen = !isOpen
  }
  return isOpen
}

type Evaluator = (context: TemplateContext) => string

/**
 * Returns a function that evaluates the expression, or an error message. The `salt` gives each expression of a record
 * different random values.
 */
function compileExpression(expression: string, salt: number): Evaluator | string {
  const [name = '', ...args] = (expression.match(/"[^"]*"|\S+/g) ?? []).map((word) =>
    word.replace(/^"(.*)"$/s, '$1'),
  )
  const createRandom = (context: TemplateContext) => new TemplateRandom(context, salt)
  switch (name) {
    case 'now':
      return compileNow(args)
    case 'uuid':
      return args.length > 0 ? 'uuid takes no arguments.' : (context) => randomUuid(createRandom(context))
    case 'key':
      return args.length > 0 ? 'key takes no arguments.' : ({ key }) => key
    case 'name':
      return args.length > 0
        ? 'name takes no arguments.'
        : (context) => {
            const generator = createRandom(context)
            return `${pickRandom(GIVEN_NAMES, generator)} ${pickRandom(FAMILY_NAMES, generator)}`
          }
    case 'pick':
      return args.length === 0
        ? 'Enter the words to pick from, for example {{pick red green}}.'
        : (context) => pickRandom(args, createRandom(context))
    case 'seq':
      return compileSeq(args)
    case 'number':
      return compileNumber(args, createRandom)
    case 'letters':
      return compileLetters(args, createRandom)
    default:
      return name === ''
        ? 'The braces are empty. Press Ctrl+Space for the template values.'
        : `${name} is not a template value. Press Ctrl+Space for the list.`
  }
}

function compileNow(args: readonly string[]): Evaluator | string {
  if (args.length === 0) return ({ nowMs }) => new Date(nowMs).toISOString()
  if (args.length === 1 && args[0] === 'ms') return ({ nowMs }) => String(nowMs)
  return 'Use {{now}} or {{now ms}}.'
}

function compileSeq(args: readonly string[]): Evaluator | string {
  const [start = '0'] = args
  if (args.length > 1 || !/^-?\d{1,40}$/.test(start))
    return 'Enter the first number of the sequence, for example {{seq 1}}.'
  const first = BigInt(start) // BigInt does not round long numbers
  return ({ index }) => String(first + BigInt(index))
}

function compileNumber(
  args: readonly string[],
  createRandom: (context: TemplateContext) => TemplateRandom,
): Evaluator | string {
  const [from = Number.NaN, to = Number.NaN] = args.map(Number)
  const isValid = args.length === 2 && Number.isSafeInteger(from) && Number.isSafeInteger(to) && from <= to
  if (!isValid || !Number.isSafeInteger(to - from + 1)) {
    return 'Enter the minimum and the maximum as integers, for example {{number 1 100}}.'
  }
  return (context) => String(from + createRandom(context).nextIntBelow(to - from + 1))
}

function compileLetters(
  args: readonly string[],
  createRandom: (context: TemplateContext) => TemplateRandom,
): Evaluator | string {
  const count = Number(args[0])
  if (args.length !== 1 || !Number.isInteger(count) || count < 1 || count > MAX_LETTERS) {
    return `Enter the number of letters (at most ${MAX_LETTERS}), for example {{letters 8}}.`
  }
  return (context) => {
    const generator = createRandom(context)
    return Array.from({ length: count }, () => String.fromCharCode(97 + generator.nextIntBelow(26))).join('')
  }
}

/**
 * Generates the random numbers of one expression in one record. The first generated number is different for every
 * record of a run, so an expression never repeats a UUID within a run.
 */
export class TemplateRandom {
  readonly #recordHash: number
  readonly #runHash: number
  #count = 0

  constructor({ seed, index }: Pick<TemplateContext, 'seed' | 'index'>, salt: number) {
    this.#recordHash = hash32(hash32(seed) ^ index) ^ Math.imul(salt + 1, 0x9e3779b9)
    this.#runHash = hash32(hash32(seed ^ 0x85ebca6b) ^ salt)
  }

  nextUint32(): number {
    this.#count += 1
    const step = Math.imul(this.#count, 0x9e3779b9)
    return hash32(hash32(this.#recordHash + step) ^ (this.#runHash + step))
  }

  /** A number in [0, 1) with 53 random bits. */
  nextFraction(): number {
    return (this.nextUint32() * 0x20_0000 + (this.nextUint32() >>> 11)) / 2 ** 53
  }

  /** An integer in [0, bound), for bounds up to 2^53. */
  nextIntBelow(bound: number): number {
    return Math.floor(this.nextFraction() * bound)
  }
}

/** A 32-bit hash function: each input bit changes about half of the result bits. */
function hash32(value: number): number {
  let hash = value >>> 0
  hash = Math.imul(hash ^ (hash >>> 16), 0x21f0aaad)
  hash = Math.imul(hash ^ (hash >>> 15), 0x735a2d97)
  return (hash ^ (hash >>> 15)) >>> 0
}

/** A random UUID, version 4. */
function randomUuid(random: TemplateRandom): string {
  const hex = Array.from({ length: 4 }, () => random.nextUint32().toString(16).padStart(8, '0')).join('')
  const variant = '89ab'[Number.parseInt(hex.charAt(16), 16) % 4]
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20)}`
}

function pickRandom(words: readonly string[], random: TemplateRandom): string {
  return words[random.nextIntBelow(words.length)] ?? ''
}

const GIVEN_NAMES =
  'Ada Amara Ben Chiara Daniel Elif Farid Grace Hana Ines Jonas Kemal Leila Marek Nora Omar Priya Rosa Sven Tomás Uma Viktor Wei Yusuf Zoë'.split(
    ' ',
  )
const FAMILY_NAMES =
  'Abe Bauer Chen Costa Dubois Eriksen Farah García Haas Ivanova Jensen Khan Lindqvist Moreau Novak Okafor Patel Rossi Silva Tanaka Ueda Varga Weiss Yilmaz Zając'.split(
    ' ',
  )
