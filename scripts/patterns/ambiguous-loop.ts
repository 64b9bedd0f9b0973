/**
 * Finds a loop that can match one text in two ways, which is the cause of exponential backtracking. `scslre` finds such
 * a loop only if the text is one repeated character, so it accepts `"(\\.|[^"])*"`.
 *
 * The pattern becomes an automaton with one state for each character or class (Glushkov). The search follows two
 * paths through it with the same text. It ignores most assertions, so it can report a loop that an assertion makes safe.
 */
import type { AST } from '@eslint-community/regexpp'
import { getMatchingDirection, toUnicodeSet } from 'regexp-ast-analysis'

interface State {
  readonly id: number
  readonly characters: ReturnType<typeof toUnicodeSet>['chars']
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
}

const EMPTY: Fragment = { first: [], last: [], accepting: [], emptyCount: 1, canFail: false }
const ASSERTION: Fragment = { ...EMPTY, canFail: true }
/** No character follows the end of the text. */
const END: Fragment = { ...ASSERTION, emptyCount: 0 }
/** A repetition with a higher limit counts as a loop. */
const MAX_UNROLLED_COUNT = 8

export function hasAmbiguousLoop(pattern: AST.Pattern, flags: AST.Flags): boolean {
  const states: State[] = []
  const acceptingStates = new Set<State>()
  const buildPattern = (alternatives: readonly AST.Alternative[]) => {
    for (const state of buildChoice(alternatives).accepting) acceptingStates.add(state)
  }
  const buildChoice = (alternatives: readonly AST.Alternative[]): Fragment =>
    alternatives.map((each) => listInOrder(each).map(build).reduce(concatenate, EMPTY)).reduce(unite)
  const build = (element: AST.Element): Fragment => {
    if (element.type === 'Group' || element.type === 'CapturingGroup')
      return buildChoice(element.alternatives)
    if (element.type === 'Quantifier') return repeat(element, () => build(element.element))
    if (element.type === 'Assertion' && element.kind === 'end' && !flags.multiline) return END
    if (element.type === 'Assertion' && 'alternatives' in element) buildPattern(element.alternatives)
    if (element.type === 'Assertion' || element.type === 'Backreference') return ASSERTION
    const state = { id: states.length, characters: toUnicodeSet(element, flags).chars, successors: [] }
    states.push(state)
    return { first: [state], last: [state], accepting: [state], emptyCount: 0, canFail: true }
  }
  buildPattern(pattern.alternatives)
  // The engine never backtracks out of an accepting state.
  const isOpen = (state: State) => !acceptingStates.has(state)
  return states.some((state) => isOpen(state) && hasTwoWaysBack(state, isOpen))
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
    accepting: right.canFail ? right.accepting : [...left.accepting, ...right.accepting],
    emptyCount: Math.min(2, left.emptyCount * right.emptyCount),
    canFail: left.canFail || right.canFail,
  }
}

function unite(left: Fragment, right: Fragment): Fragment {
  return {
    first: [...left.first, ...right.first],
    last: [...left.last, ...right.last],
    accepting: [...left.accepting, ...right.accepting],
    emptyCount: Math.min(2, left.emptyCount + right.emptyCount),
    canFail: left.canFail && right.canFail,
  }
}

/** JavaScript refuses an optional repetition that matches the empty text. */
function repeat({ min, max }: AST.Quantifier, buildBody: () => Fragment): Fragment {
  const toOptional = (body: Fragment) => ({ ...body, emptyCount: 1, canFail: false })
  const buildCopies = (length: number) => Array.from({ length }, buildBody)
  if (max <= MAX_UNROLLED_COUNT || (min === max && max <= MAX_UNROLLED_COUNT ** 2)) {
    const rest = buildCopies(max - min).reduce((tail, body) => toOptional(concatenate(body, tail)), EMPTY)
    return [...buildCopies(min), rest].reduce(concatenate)
  }
  const body = buildBody()
  for (const state of body.last) state.successors.push(...body.first)
  const head = buildCopies(Math.max(0, Math.min(min, MAX_UNROLLED_COUNT) - 1))
  return [...head, min === 0 ? toOptional(body) : body].reduce(concatenate)
}

function keepTwice(states: readonly State[]): State[] {
  return [...Map.groupBy(states, ({ id }) => id).values()].flatMap((copies) => copies.slice(0, 2))
}

/** True if two different paths with the same text lead from `start` back to it. */
function hasTwoWaysBack(start: State, isOpen: (state: State) => boolean): boolean {
  const pairs = new Map([['', { left: start, right: start, hasSplit: false }]])
  for (const pair of pairs.values()) {
    for (const [leftIndex, left] of pair.left.successors.entries()) {
      for (const [rightIndex, right] of pair.right.successors.entries()) {
        const hasSplit = pair.hasSplit || leftIndex !== rightIndex
        if (!isOpen(left) || !isOpen(right) || left.characters.isDisjointWith(right.characters)) continue
        if (hasSplit && left === start && right === start) return true
        pairs.set(`${left.id} ${right.id} ${hasSplit}`, { left, right, hasSplit })
      }
    }
  }
  return false
}
