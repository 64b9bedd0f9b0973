/**
 * Rewrites the syntax of `java.util.regex.Pattern` for JavaScript's flag `v`. Java's flags can change within a pattern and
 * mean something else than JavaScript's, so they are written out. No message quotes the pattern, which can be a secret.
 */
import { DataError } from '../model/data-error.ts'
import { findClass, writeRange } from './regex-classes.ts'

const MAX_DEPTH = 100
const QUOTES = /\\Q(.*?)(?:\\E|$)|\\./gs
const CHARACTER =
  /\\(?:[pPx]\{[^}]*\}|[pP]\w|x[\da-fA-F]{2}|u[dD][89abAB]\w\w\\u[dD][c-fC-F]\w\w|u[\da-fA-F]{4}|0(?:[0-3][0-7]{2}|[0-7]{1,2})|c.|.)|[^\\]/suy
const CONTROL_CODES: Readonly<Record<string, number>> = { a: 7, t: 9, n: 10, f: 12, r: 13, e: 27 }
const LINE_ENDS = '\\n\\r\\x85\\u2028\\u2029'
const OUTSIDE_CRLF = '(?!(?<=\\r)\\n)'

interface Part {
  readonly source: string
  readonly canBeEmpty: boolean
  /** The groups that each match of this part sets. */
  readonly setGroups: readonly number[]
}

/** One translated pattern. */
export class RegexTranslation {
  readonly source: string
  readonly groupsByName = new Map<string, number>()
  /** The groups in a repetition to which Java can give another text. With 0, the extent of the match can differ too. */
  readonly uncertainGroups = new Set<number>()
  groupCount = 0
  /** The number of repetitions and of two-way choices in a row, which limit the steps of a search unless it `canExplode`. */
  readonly cost = { repeatCount: 0, choiceCount: 0, canExplode: false }
  readonly #pattern: string
  #position = 0
  #flags: string

  /** @throws DataError. */
  constructor(pattern: string, flags: string) {
    this.#pattern = pattern.replace(
      QUOTES,
      (token, quoted?: string) =>
        quoted?.replace(/./gsu, (character) => `\\x{${character.codePointAt(0)?.toString(16)}}`) ?? token,
    )
    this.#flags = flags
    this.source = this.#readChoice([], 0).source
    if (this.#position < this.#pattern.length) throw new DataError("unmatched ')'")
  }

  #take(token: RegExp): string | undefined {
    while (this.#flags.includes('x') && this.#takeDirectly(/[ \t-\r]+|#.*/y));
    return this.#takeDirectly(token)
  }

  #takeDirectly(token: RegExp): string | undefined {
    token.lastIndex = this.#position
    const text = token.exec(this.#pattern)?.[0]
    this.#position += text?.length ?? 0
    return text
  }

  /** `knownGroups` are certain to be set at this place. */
  #readChoice(knownGroups: readonly number[], depth: number): Part {
    if (depth > MAX_DEPTH) refuse(`more than ${MAX_DEPTH} nested groups`)
    const branches: Part[][] = []
    const setGroups: number[] = []
    const { repeatCount, choiceCount } = this.cost
    const highestCost = { repeatCount, choiceCount }
    do {
      const parts: Part[] = []
      Object.assign(this.cost, { repeatCount, choiceCount })
      setGroups.length = 0
      while (this.#take(/(?=[|)]|$)/y) === undefined) {
        const part = this.#readRepetition([...knownGroups, ...setGroups], depth)
        parts.push(part)
        setGroups.push(...part.setGroups)
      }
      branches.push(parts)
      highestCost.repeatCount = Math.max(highestCost.repeatCount, this.cost.repeatCount)
      highestCost.choiceCount = Math.max(highestCost.choiceCount, this.cost.choiceCount)
    } while (this.#take(/\|/y))
    // The steps of the branches add up, so each branch counts as the most costly one.
    this.cost.repeatCount = highestCost.repeatCount
    this.cost.choiceCount = highestCost.choiceCount + Math.log2(branches.length)
    return {
      source: branches.map((parts) => parts.map(({ source }) => source).join('')).join('|'),
      canBeEmpty: branches.some((parts) => parts.every(({ canBeEmpty }) => canBeEmpty)),
      setGroups: branches.length === 1 ? setGroups : [],
    }
  }

  #readRepetition(knownGroups: readonly number[], depth: number): Part {
    const firstGroup = this.groupCount + 1
    const atom = this.#take(/\(/y) ? this.#readGroup(knownGroups, depth) : this.#readAtom(knownGroups)
    const count = atom.source === '' ? undefined : this.#take(/[?*+]|\{\d+(?:,\d*)?\}/y)
    if (count === undefined) return atom
    if (this.#take(/\+/y)) refuse('possessive quantifiers')
    const lazy = this.#take(/\?/y) ?? ''
    if (count === '?' || count === '{0,1}') {
      this.cost.choiceCount += 1
      // JavaScript's `?` rejects an empty match, and Java's does not.
      return { source: lazy ? `(?:|${atom.source})` : `(?:${atom.source}|)`, canBeEmpty: true, setGroups: [] }
    }
    if (!/^\{\d+\}/.test(count)) this.cost.repeatCount += 1
    this.cost.canExplode ||= atom.source.startsWith('(')
    // Java keeps the groups of earlier rounds, and ends a repetition with an empty round. JavaScript does neither.
    for (let group = firstGroup; group <= this.groupCount; group += 1)
      if (atom.canBeEmpty || !atom.setGroups.includes(group)) this.uncertainGroups.add(group)
    if (atom.canBeEmpty && /\|[^)]|[*+}]\?/.test(atom.source)) this.uncertainGroups.add(0)
    const isOptional = /^\*|^\{0+\b/.test(count)
    return {
      source: `(?:${atom.source})${count}${lazy}`,
      canBeEmpty: isOptional || atom.canBeEmpty,
      setGroups: isOptional ? [] : atom.setGroups,
    }
  }

  #readGroup(knownGroups: readonly number[], depth: number): Part {
    const outerFlags = this.#flags
    const kind = this.#take(/\?(?:<?[=!]|>|<[a-z]\w*>|[a-z]*(?:-[a-z]*)?[:)])/iy) ?? ''
    if (kind === '?>') refuse('atomic groups')
    if (/[:)]$/.test(kind)) {
      const [added = '', removed = ''] = kind.slice(1, -1).split('-')
      if (/[^idmsux]/.test(added + removed)) refuse('flags other than i, d, m, s, u and x')
      this.#flags = (outerFlags + added).replace(/./g, (flag) => (removed.includes(flag) ? '' : flag))
      if (kind.endsWith(')')) return { source: '', canBeEmpty: true, setGroups: [] }
    }
    const group = this.groupCount + 1
    const isCapturing = kind === '' || kind.endsWith('>')
    if (isCapturing) this.groupCount = group
    if (kind.endsWith('>')) {
      if (this.groupsByName.has(kind.slice(2, -1))) throw new DataError('duplicate group name')
      this.groupsByName.set(kind.slice(2, -1), group)
    }
    const content = this.#readChoice(knownGroups, depth + 1)
    if (!this.#take(/\)/y)) throw new DataError('unterminated group')
    this.#flags = outerFlags
    if (isCapturing)
      return { ...content, source: `(${content.source})`, setGroups: [group, ...content.setGroups] }
    if (kind.endsWith(':')) return { ...content, source: `(?:${content.source})` }
    // JavaScript matches a look-behind backwards, and forgets the groups of a negative look-ahead.
    if (kind !== '?=')
      for (let inner = group; inner <= this.groupCount; inner += 1) this.uncertainGroups.add(inner)
    return { source: `(${kind}${content.source})`, canBeEmpty: true, setGroups: content.setGroups }
  }

  #readAtom(knownGroups: readonly number[]): Part {
    if (this.#take(/[?*+{]/y)) throw new DataError('nothing to repeat')
    const anchor = this.#take(/[$^]|\\[AzZbB]/y)
    if (anchor) return { source: translateAnchor(anchor, this.#flags), canBeEmpty: true, setGroups: [] }
    const reference = this.#take(this.groupCount < 10 ? /\\(?:[1-9]|k<\w+>)/y : /\\(?:[1-9]\d*|k<\w+>)/y)
    if (reference === undefined) return { source: this.#readCharacters(), canBeEmpty: false, setGroups: [] }
    const group = this.groupsByName.get(reference.slice(3, -1)) ?? Number(reference.slice(1))
    if (!knownGroups.includes(group) || this.uncertainGroups.has(group))
      refuse('references to a group that may not have matched')
    this.cost.canExplode = true
    // A Node.js without `(?i:` refuses the pattern.
    return {
      source: `(?${this.#flags.includes('i') ? 'i' : ''}:\\${group})`,
      canBeEmpty: true,
      setGroups: [],
    }
  }

  #readCharacters(): string {
    const flags = this.#flags
    if (this.#take(/\[/y)) return this.#readClass(0)
    if (this.#take(/\\R/y)) return `(?:\\r\\n|[\\v\\f${LINE_ENDS}])`
    if (this.#take(/\./y))
      return flags.includes('s') ? '[\\s\\S]' : `[^${flags.includes('d') ? '\\n' : LINE_ENDS}]`
    const token = this.#take(CHARACTER) ?? ''
    return findClass(token, flags) ?? `[${writeRange(toCode(token), toCode(token), flags)}]`
  }

  #readClass(depth: number): string {
    if (depth > MAX_DEPTH) refuse(`more than ${MAX_DEPTH} nested classes`)
    const negation = this.#takeDirectly(/\^/y) ?? ''
    const operands: string[] = []
    let content = ''
    do {
      if (this.#take(/&&/y)) {
        operands.push(content)
        content = ''
      } else content += this.#take(/\[/y) ? this.#readClass(depth + 1) : this.#readRange()
    } while (!this.#take(/\]/y))
    operands.push(content)
    if (operands.includes('')) refuse('an intersection with nothing')
    return `[${negation}${operands.map((operand) => `[${operand}]`).join('&&')}]`
  }

  #readRange(): string {
    const first = this.#take(CHARACTER)
    if (first === undefined) throw new DataError('unterminated character class')
    const named = findClass(first, this.#flags)
    if (named !== undefined) return named
    const last = this.#take(/-(?![[\]])/y) ? (this.#take(CHARACTER) ?? '') : first
    return writeRange(toCode(first), toCode(last), this.#flags)
  }
}

function translateAnchor(token: string, flags: string): string {
  if (/b/i.test(token)) return token
  if (token === '\\z') return '$'
  const isMultiline = flags.includes('m') && token.length === 1
  const isUnix = flags.includes('d')
  const lineEnd = isUnix ? '\\n' : `(?:\\r\\n|[${LINE_ENDS}])`
  const guard = isUnix ? '' : OUTSIDE_CRLF
  if (token === '^' || token === '\\A') return isMultiline ? `(?<=^|${lineEnd})(?!$)${guard}` : '^'
  return `(?=${lineEnd}${isMultiline ? '|' : '?'}$)${guard}`
}

function toCode(token: string): number {
  if (token === '') throw new DataError('unexpected end')
  if (!/^\\[a-z\d]/i.test(token)) return token.codePointAt(token.startsWith('\\') ? 1 : 0) ?? 0
  if (/^\\0./.test(token)) return Number.parseInt(token.slice(2), 8)
  if (/^\\c./s.test(token)) return token.charCodeAt(2) ^ 64
  if (/^\\x\{?[\da-f]+\}?$/i.test(token)) return Number.parseInt(token.replace(/^\\x\{?/, ''), 16)
  if (/^(\\u[\da-f]{4})+$/i.test(token)) return String(JSON.parse(`"${token}"`)).codePointAt(0) ?? 0
  return CONTROL_CODES[token.slice(1)] ?? refuse(`this use of ${token.slice(0, 2)}`)
}

function refuse(feature: string): never {
  throw new DataError(`Loupe lacks ${feature}`)
}
