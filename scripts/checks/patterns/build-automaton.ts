/** Turns a pattern into an automaton with one state for each character or class (Glushkov). */
import type { AST } from '@eslint-community/regexpp'
import { getMatchingDirection, toUnicodeSet } from 'regexp-ast-analysis'

export interface State {
  readonly id: number
  readonly characters: ReturnType<typeof toUnicodeSet>['chars']
  /** The text of the character or class. */
  readonly raw: string
  /** True for the states at which a loop starts. */
  isRepeated: boolean
  /** A state that is listed twice can be reached in two ways. */
  readonly successors: State[]
}

interface Fragment {
  readonly first: readonly State[]
  readonly last: readonly State[]
  /** The states after which the fragment has matched, whatever follows. */
  readonly accepting: readonly State[]
  /** The number of ways to match the empty text, up to 2. */
  readonly emptyCount: number
  readonly canFail: boolean
  /** True if the fragment matches at the end of the text. */
  readonly matchesAtEnd: boolean
}

const EMPTY: Fragment = {
  first: [],
  last: [],
  accepting: [],
  emptyCount: 1,
  canFail: false,
  matchesAtEnd: true,
}
const ASSERTION: Fragment = { ...EMPTY, canFail: true, matchesAtEnd: false }
const DEAD_END: Fragment = { ...ASSERTION, emptyCount: 0 }
/** No character follows the end of the text. */
const END: Fragment = { ...DEAD_END, matchesAtEnd: true }
/** A repetition with a higher limit is not written out. */
const MAX_UNROLLED_COUNT = 8

export interface Automaton {
  readonly first: readonly State[]
  /** The states that the engine can backtrack out of, because the match is not complete there. */
  readonly openStates: ReadonlySet<State>
}

/**
 * The automaton cannot follow assertions. With `more`, it has more paths than the pattern: assertions hold, and a high
 * count is a loop. With `fewer`, it has neither.
 */
export function buildAutomaton(pattern: AST.Pattern, flags: AST.Flags, paths: 'more' | 'fewer'): Automaton {
  const states: State[] = []
  const acceptingStates = new Set<State>()
  const buildPattern = (alternatives: readonly AST.Alternative[]) => {
    const { first, accepting } = buildChoice(alternatives)
    for (const state of accepting) acceptingStates.add(state)
    return first
  }
  const buildChoice = (alternatives: readonly AST.Alternative[]): Fragment =>
    alternatives.map((each) => listInOrder(each).map(build).reduce(concatenate, EMPTY)).reduce(unite)
  const build = (element: AST.Element): Fragment => {
    if (element.type === 'Group' || element.type === 'CapturingGroup')
      return buildChoice(element.alternatives)
    if (element.type === 'Quantifier') return repeat(element, () => build(element.element), paths === 'more')
    if (element.type === 'Assertion' && element.kind === 'end' && !flags.multiline) return END
    if (element.type === 'Assertion' && 'alternatives' in element) buildPattern(element.alternatives)
    if (element.type === 'Assertion' || element.type === 'Backreference')
      return paths === 'more' ? ASSERTION : DEAD_END
    const state = {
      id: states.length,
      raw: element.raw,
      isRepeated: false,
      characters: toUnicodeSet(element, flags).chars,
      successors: [],
    }
    states.push(state)
    return {
      first: [state],
      last: [state],
      accepting: [state],
      emptyCount: 0,
      canFail: true,
      matchesAtEnd: false,
    }
  }
  const first = buildPattern(pattern.alternatives)
  return { first, openStates: new Set(states).difference(acceptingStates) }
}

/** A look-behind matches from right to left. */
function listInOrder(alternative: AST.Alternative): AST.Element[] {
  return getMatchingDirection(alternative) === 'ltr'
    ? alternative.elements
    : alternative.elements.toReversed()
}

function concatenate(left: Fragment, right: Fragment): Fragment {
  for (const state of left.last) state.successors.push(...right.first)
  const times = (count: number, states: readonly State[]) =>
    Array.from({ length: count }, () => states).flat()
  return {
    first: keepTwice([...left.first, ...times(left.emptyCount, right.first)]),
    last: keepTwice([...right.last, ...times(right.emptyCount, left.last)]),
    accepting: [
      ...left.accepting.filter((state) => !right.canFail || (right.matchesAtEnd && reachesEnd(state))),
      ...right.accepting,
    ],
    matchesAtEnd: left.matchesAtEnd && right.matchesAtEnd,
    emptyCount: Math.min(2, left.emptyCount * right.emptyCount),
    canFail: left.canFail || right.canFail,
  }
}

function reachesEnd(state: State): boolean {
  return state.characters.isAll && state.successors.includes(state)
}

function unite(left: Fragment, right: Fragment): Fragment {
  return {
    first: [...left.first, ...right.first],
    last: [...left.last, ...right.last],
    accepting: [...left.accepting, ...right.accepting],
    emptyCount: Math.min(2, left.emptyCount + right.emptyCount),
    canFail: left.canFail && right.canFail,
    matchesAtEnd: left.matchesAtEnd || right.matchesAtEnd,
  }
}

/** JavaScript refuses an optional repetition that matches the empty text. */
function repeat({ min, max }: AST.Quantifier, buildBody: () => Fragment, isHighCountLoop: boolean): Fragment {
  const toOptional = (body: Fragment) => ({ ...body, emptyCount: 1, canFail: false, matchesAtEnd: true })
  const buildCopies = (length: number) => Array.from({ length }, buildBody)
  if (max <= MAX_UNROLLED_COUNT || (min === max && max <= MAX_UNROLLED_COUNT ** 2)) {
    const rest = buildCopies(max - min).reduce((tail, body) => toOptional(concatenate(body, tail)), EMPTY)
    return [...buildCopies(min), rest].reduce(concatenate)
  }
  const body = buildBody()
  if (isHighCountLoop || max === Number.POSITIVE_INFINITY) {
    for (const state of body.last) state.successors.push(...body.first)
    for (const state of body.first) state.isRepeated = true
  }
  const head = buildCopies(Math.max(0, Math.min(min, MAX_UNROLLED_COUNT) - 1))
  return [...head, min === 0 ? toOptional(body) : body].reduce(concatenate)
}

function keepTwice(states: readonly State[]): State[] {
  return [...Map.groupBy(states, ({ id }) => id).values()].flatMap((copies) => copies.slice(0, 2))
}
