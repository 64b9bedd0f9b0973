/**
 * Splits a valid `.proto` file into statements. The model of protobufjs cannot identify a file: it rounds 64-bit
 * numbers, keeps one value of a repeated option, and mixes the file options of a package.
 */
import { protoTokens } from '../../../../data/serde/index.ts'

/** An option as it is written, such as the name `(shop.meta).unit` and the value `"kg"`. */
export interface ProtoOption {
  readonly name: string
  readonly value: string
}

/** A declaration, or the whole file. */
export interface Statement {
  /** The tokens before the options and the body. */
  readonly words: readonly string[]
  /** The options in brackets, and those in the body. */
  readonly options: readonly ProtoOption[]
  readonly children: readonly Statement[]
}

/** Returns the file as a statement without words. */
export function parseStatements(text: string): Statement {
  return { words: [], ...new StatementReader(text).readBody() }
}

class StatementReader {
  readonly #tokens: string[] = []
  #index = 0

  constructor(source: string) {
    let previousEnd = -1
    for (const { text, offset } of protoTokens(source)) {
      const previous = this.#tokens.at(-1) ?? ''
      // The signs of a number such as -1e-5 are tokens of their own.
      const isPartOfNumber =
        /[-+]$/.test(previous) || (offset === previousEnd && /^-?[\d.]+e[-+]$/i.test(previous + text))
      this.#tokens.push(isPartOfNumber ? this.#tokens.pop() + text : text)
      previousEnd = offset + text.length
    }
  }

  readBody(): Omit<Statement, 'words'> {
    const options: ProtoOption[] = []
    const children: Statement[] = []
    while (this.#index < this.#tokens.length && !this.#skip('}')) {
      if (this.#skip('option')) options.push(this.#readOption())
      else if (!this.#skip(';')) children.push(this.#readStatement())
    }
    return { options, children }
  }

  #readStatement(): Statement {
    const words = this.#readUntil([';', '[', '{', '}'])
    const options: ProtoOption[] = []
    while (this.#skip('[') || this.#skip(',')) options.push(this.#readOption())
    this.#skip(']')
    const body = this.#skip('{') ? this.readBody() : { options: [], children: [] }
    return { words, options: [...options, ...body.options], children: body.children }
  }

  #readOption(): ProtoOption {
    const name = this.#readUntil(['=']).join('')
    this.#skip('=')
    return { name, value: this.#readUntil([';', ',', ']']).join(' ') }
  }

  /** Reads up to the first of `ends` that is outside brackets. */
  #readUntil(ends: readonly string[]): string[] {
    const start = this.#index
    for (let depth = 0; this.#index < this.#tokens.length; this.#index += 1) {
      const token = this.#tokens[this.#index] ?? ''
      if (depth === 0 && ends.includes(token)) break
      if (token === '{' || token === '[') depth += 1
      if (token === '}' || token === ']') depth -= 1
    }
    return this.#tokens.slice(start, this.#index)
  }

  #skip(token: string): boolean {
    if (this.#tokens[this.#index] !== token) return false
    this.#index += 1
    return true
  }
}
