/** Java's regular expressions. What JavaScript's engine would read differently is translated or refused. */
import { DataError } from '../model/data-error.ts'
import { RegexTranslation } from './translate-regex.ts'

/** Runs one search that may take long, and throws if it does. */
export type SearchLimiter = <Result>(search: () => Result) => Result

/** A search that may need more steps runs under the limiter, which costs too much for every search. */
const MAX_UNLIMITED_STEPS = 1e7

/** A compiled pattern. Read the groups of a match with `group` or `expand`. */
export class JavaRegex {
  /** Matches a whole text, like `Matcher.matches`. */
  readonly whole: RegExp
  readonly #search: RegExp
  readonly #translation: RegexTranslation
  readonly #run: Runner

  /**
   * `flags` has the letters of `(?i)`. Without `limit`, the caller must limit the time of each search.
   * @throws DataError whose message is only the reason, without the pattern.
   */
  constructor(pattern: string, flags = '', limit?: SearchLimiter) {
    this.#translation = new RegexTranslation(pattern, flags)
    const maxLength = this.maxLengthFor(MAX_UNLIMITED_STEPS)
    this.#run = (text, search) => (limit === undefined || text.length < maxLength ? search() : limit(search))
    try {
      this.whole = new WholePattern(this.#translation.source, this.#run)
      // Pattern cost: `limit` or the caller limits the time.
      this.#search = new RegExp(this.#translation.source, 'gv')
    } catch (cause) {
      throw new DataError(String(cause).split(': ').at(-1)?.toLowerCase(), { cause })
    }
  }

  /** Returns the length of text below which a search needs at most about `stepCount` steps. */
  maxLengthFor(stepCount: number): number {
    const { repeatCount, choiceCount, canExplode } = this.#translation.cost
    return canExplode ? 0 : (stepCount / 2 ** choiceCount) ** (1 / (repeatCount + 1)) - 1
  }

  /** Returns the first match. */
  find(text: string): RegExpExecArray | null {
    this.#search.lastIndex = 0
    return this.#run(text, () => this.#search.exec(text))
  }

  /** @throws DataError if Java could find other matches. */
  findAll(text: string): RegExpExecArray[] {
    this.#checkGroup(0)
    this.#search.lastIndex = 0
    return this.#run(text, () => [...text.matchAll(this.#search)])
  }

  /** Returns null for a group that is not part of the match. @throws DataError if Java could give another text. */
  group(match: RegExpExecArray, index: number): string | null {
    this.#checkGroup(index)
    return match[index] ?? null
  }

  /** Fills in `$1` and `${name}`, like `Matcher.appendReplacement`. @throws DataError. */
  expand(match: RegExpExecArray, replacement: string): string {
    this.#checkGroup(0)
    return replacement.replace(/\\.?|\$(?:\d+|\{\w+\})?/gs, (token) => {
      if (token.length === 1)
        throw new DataError(
          `Write \\${token} for a ${token === '$' ? 'dollar sign' : 'backslash'} in the replacement.`,
        )
      if (token.startsWith('\\')) return token.slice(1)
      // Without a group 12, `$12` is the group 1 and the digit 2.
      let end = token.length
      while (end > 2 && Number(token.slice(1, end)) >= match.length) end -= 1
      const index = this.#translation.groupsByName.get(token.slice(2, -1)) ?? Number(token.slice(1, end))
      if (index < match.length) return (this.group(match, index) ?? '') + token.slice(end)
      throw new DataError(`The pattern has no group ${token}.`)
    })
  }

  /** @throws DataError. */
  replaceAll(text: string, replacement: string): string {
    let result = ''
    let end = 0
    for (const match of this.findAll(text)) {
      result += text.slice(end, match.index) + this.expand(match, replacement)
      end = match.index + match[0].length
    }
    return result + text.slice(end)
  }

  #checkGroup(index: number): void {
    const { uncertainGroups } = this.#translation
    if (uncertainGroups.has(0))
      throw new DataError(
        'The pattern repeats a choice that can be empty, which Loupe cannot match as Java does.',
      )
    if (uncertainGroups.has(index))
      throw new DataError(
        `Loupe cannot read the group ${index} as Java does: it is in a look-around, or in a repetition that can skip it or be empty.`,
      )
  }
}

type Runner = <Result>(text: string, search: () => Result) => Result

/** `test` and `search` call `exec`, so they have its limit too. */
class WholePattern extends RegExp {
  readonly #run: Runner

  constructor(source: string, run: Runner) {
    super(`^(?:${source})$`, 'v')
    this.#run = run
  }

  override exec(text: string): RegExpExecArray | null {
    return this.#run(text, () => super.exec(text))
  }
}
