/** Java's regular expressions. What JavaScript's engine would read differently is translated or refused. */
import { DataError } from '../model/data-error.ts'
import { RegexTranslation } from './translate-regex.ts'

/** A compiled pattern. Read the groups of a match with `group` or `expand`. */
export class JavaRegex {
  /** Matches a whole text, like `Matcher.matches`. */
  readonly whole: RegExp
  readonly #search: RegExp
  readonly #translation: RegexTranslation

  /** `flags` has the letters of `(?i)`. @throws DataError whose message is only the reason, without the pattern. */
  constructor(pattern: string, flags = '') {
    this.#translation = new RegexTranslation(pattern, flags)
    try {
      this.whole = new RegExp(`^(?:${this.#translation.source})$`, 'v')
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
    return this.#search.exec(text)
  }

  /** @throws DataError if Java could find other matches. */
  findAll(text: string): RegExpExecArray[] {
    this.#checkGroup(0)
    this.#search.lastIndex = 0
    return [...text.matchAll(this.#search)]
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
