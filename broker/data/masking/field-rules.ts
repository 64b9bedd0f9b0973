/**
 * Matches the names and paths of masking rules, which apply at any depth. A walk through a value passes each field to `enter`,
 * with all names that the field has, and gives the resulting place to the fields inside it.
 */
import { BoundedCache } from '../../base/index.ts'
import { compileWordPattern, isWordPattern, splitWords, type Words } from './word-pattern.ts'

/** The steps of rules that a walk has reached. */
export type RulePlace = readonly number[]

/** The place of a whole key or value. */
export const ROOT_PLACE: RulePlace = []

/** What the rules say about a field. */
export interface Entered {
  readonly isHidden: boolean
  readonly place: RulePlace
}

/** A rule with this mark exempts a field from the other rules. */
const EXEMPTION_MARK = '!'
const MAX_CACHED_NAMES = 10_000
const MAX_CACHED_CHARACTERS = 500

/** The forms of a name that the rules compare. */
interface Name {
  readonly spellings: readonly string[]
  readonly words: Words
}

type Matcher = (name: Name) => boolean

/** One name of a rule. The next step of the rule has the next index. */
interface Step {
  readonly matches: Matcher
  readonly isFirst: boolean
  readonly isLast: boolean
  /** True if a `*` lets further names stand before it. */
  readonly canWait: boolean
  readonly isExemption: boolean
  /** A field is hidden if a rule that hides it has a higher rank than all that exempt it. */
  readonly rank: number
}

/** The rank if no rule matches. */
const NO_RANK = -1

/** Returns a test for a whole name. `*` stands for any text, and letter case is ignored. */
export function compileName(pattern: string): (name: string) => boolean {
  const matches = compileWildcards(pattern)
  return (name) => matches(name.toLowerCase())
}

/** What the rules say about a name, wherever it stands. */
interface Matches {
  /** The indexes of the steps that match it. */
  readonly steps: readonly number[]
  /** The highest rank of the hiding paths that end with it. */
  readonly lastNameRank: number
  /** The highest rank of the hiding rules that match it with its dots. */
  readonly wholeNameRank: number
}

/** The rules for fields. */
export class FieldRules {
  /** The rules that hide something. */
  readonly hidingRules: readonly string[]
  /** In both lists, the index of a rule is its rank. */
  readonly #wholeNames: readonly (Matcher | null)[]
  readonly #lastNames: readonly (Matcher | null)[]
  readonly #bareNames: readonly Matcher[]
  readonly #steps: readonly Step[]
  readonly #matches = new BoundedCache<string, Matches>(MAX_CACHED_NAMES)
  readonly #resultsAtRoot = new Map<string, Entered>()

  constructor(rules: readonly string[]) {
    this.hidingRules = rules.filter((rule) => !rule.startsWith(EXEMPTION_MARK))
    const lastNameOf = (rule: string) => splitRule(rule).findLast((name) => name !== '*') ?? rule
    const hides = (rule: string) => !rule.startsWith(EXEMPTION_MARK)
    this.#wholeNames = rules.map((rule) => (hides(rule) ? compileMatcher(rule) : null))
    this.#lastNames = rules.map((rule) =>
      hides(rule) && splitRule(rule).length > 1 ? compileMatcher(lastNameOf(rule)) : null,
    )
    this.#bareNames = this.hidingRules.map((rule) => compileMatcher(lastNameOf(rule).replace(/[*~]/g, '')))
    this.#steps = rules.flatMap(compileSteps)
  }

  /** With `canPass`, a rule need not name the field, which can be the branch of a union. */
  enter(place: RulePlace, names: readonly string[], canPass = false): Entered {
    const [name] = names
    if (name === undefined || names.length > 1 || place.length > 0) return this.#enter(place, names, canPass)
    const entered = this.#resultsAtRoot.get(name) ?? this.#enter(place, names, false)
    if (this.#resultsAtRoot.size < MAX_CACHED_NAMES) this.#resultsAtRoot.set(name, entered)
    return entered
  }

  /** For a field whose parents are unknown. It is hidden if a rule can end with it. */
  mayHide(name: string): boolean {
    return this.enter(ROOT_PLACE, [name]).isHidden || this.endsPath(name)
  }

  /** True if the name is the last one of a rule with a path. */
  endsPath(name: string): boolean {
    const lastName = name.slice(name.lastIndexOf('.') + 1)
    return this.#match(lastName).lastNameRank > this.#advance(ROOT_PLACE, lastName).exemptRank
  }

  /** True if the text is the name in a rule, with nothing in the place of its wildcards. */
  equalsRule(text: string): boolean {
    const name = readName(text)
    return this.#bareNames.some((matches) => matches(name))
  }

  /** "a.b" counts as `b` inside `a`. */
  #enter(start: RulePlace, names: readonly string[], canPass: boolean): Entered {
    const places = new Set(canPass ? start : ROOT_PLACE)
    let [isNamed, isExempt, isInHidden] = [false, false, false]
    for (const name of names) {
      let result = { place: start, namedRank: NO_RANK, exemptRank: NO_RANK }
      for (const part of name.split('.')) {
        isInHidden ||= result.namedRank > result.exemptRank
        result = this.#advance(result.place, part)
      }
      isNamed ||= Math.max(result.namedRank, this.#match(name).wholeNameRank) > result.exemptRank
      // Only an exemption of the highest rank also covers the other names of the field.
      isExempt ||= result.exemptRank === Number.POSITIVE_INFINITY
      for (const index of result.place) places.add(index)
    }
    return {
      isHidden: isInHidden || (isNamed && !isExempt),
      place: places.size === 0 ? ROOT_PLACE : [...places],
    }
  }

  #advance(start: RulePlace, name: string) {
    const places = start.filter((index) => this.#steps[index]?.canWait)
    let [namedRank, exemptRank] = [NO_RANK, NO_RANK]
    for (const index of this.#match(name).steps) {
      const step = this.#steps[index]
      if (step === undefined || !(step.isFirst || start.includes(index))) continue
      if (step.isLast && step.isExemption) exemptRank = Math.max(exemptRank, step.rank)
      else if (step.isLast) namedRank = Math.max(namedRank, step.rank)
      else if (!places.includes(index + 1)) places.push(index + 1)
    }
    return { place: places.length === 0 ? ROOT_PLACE : places, namedRank, exemptRank }
  }

  #match(text: string): Matches {
    const match = () => {
      const name = readName(text)
      return {
        steps: this.#steps.flatMap(({ matches }, index) => (matches(name) ? index : [])),
        lastNameRank: this.#lastNames.findLastIndex((matches) => matches?.(name)),
        wholeNameRank: this.#wholeNames.findLastIndex((matches) => matches?.(name)),
      }
    }
    return text.length > MAX_CACHED_CHARACTERS ? match() : this.#matches.getOrCreate(text, match)
  }
}

function readName(text: string): Name {
  return { spellings: listSpellings(text), words: splitWords(text) }
}

/** JSON that was made from Protobuf has `cardNumber` for `card_number`, also where no schema says so. */
function listSpellings(name: string): string[] {
  const lowerCaseName = name.toLowerCase()
  if (lowerCaseName === name) return [name]
  return [lowerCaseName, name.replace(/(?<=[^.])[A-Z]/g, '_$&').toLowerCase()]
}

/** The marks of a word pattern can also be a part of a name, so such a pattern still matches that name. */
function compileMatcher(pattern: string): Matcher {
  const matchesText = compileWildcards(pattern)
  const matchesWords = isWordPattern(pattern) ? compileWordPattern(pattern) : null
  return ({ spellings, words }) => spellings.some(matchesText) || matchesWords?.(words) === true
}

function compileWildcards(pattern: string): (lowerCaseName: string) => boolean {
  const [first = '', ...middle] = pattern.toLowerCase().split('*')
  const last = middle.pop()
  if (last === undefined) return (name) => name === first
  return (name) => {
    if (!name.startsWith(first) || !name.endsWith(last)) return false
    let position = first.length
    for (const part of middle) {
      const index = name.indexOf(part, position)
      if (index < 0) return false
      position = index + part.length
    }
    return position <= name.length - last.length
  }
}

/** A `*` between two names can also stand for the items of an array, which have no name. */
function compileSteps(rule: string, ruleIndex: number): Step[] {
  const isExemption = rule.startsWith(EXEMPTION_MARK)
  // The defaults exempt many words. They must not override a rule that a user adds after them.
  const rank = isExemption && !isWordPattern(rule) ? Number.POSITIVE_INFINITY : ruleIndex
  const names = splitRule(isExemption ? rule.slice(EXEMPTION_MARK.length) : rule)
  return names.flatMap((name, index) => {
    const [isFirst, isLast] = [index === 0, index === names.length - 1]
    if (name === '*' && !isFirst && !isLast) return []
    const canWait = !isFirst && (name.startsWith('*') || names[index - 1]?.endsWith('*') === true)
    return { matches: compileMatcher(name), isFirst, isLast, canWait, isExemption, rank }
  })
}

/** Accepts the paths of filters and of JSONPath. An index is dropped, so the rule hides the field in all items. */
function splitRule(rule: string): string[] {
  if (!/[.[]/.test(rule)) return [rule]
  const names = rule
    .replace(/\[(?:\*|\d*)\]/g, '')
    .split('.')
    .filter((name, index) => !/^\d*$/.test(name) && (index > 0 || name !== '$'))
  // A filter puts `key` or `value` before a path, but a record does not have these names.
  return /^(?:key|value)$/i.test(names[0] ?? '') && /[^*]/.test(names[1] ?? '') ? names.slice(1) : names
}
