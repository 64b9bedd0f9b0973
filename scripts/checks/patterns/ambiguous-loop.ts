/**
 * Finds the loops that make a pattern slow. `scslre` finds them only if the slow text is one repeated character, so it
 * accepts `"(\\.|[^"])*"` and `<!--.*-->`. Both searches follow two paths through the automaton with the same text.
 */
import type { AST } from '@eslint-community/regexpp'
import { buildAutomaton, type State } from './build-automaton.ts'

/** True if a loop can match one text in two ways, which takes exponential time. An assertion may prevent that. */
export function hasAmbiguousLoop(pattern: AST.Pattern, flags: AST.Flags): boolean {
  const { openStates } = buildAutomaton(pattern, flags, 'more')
  return [...openStates].some((state) => hasTwoWaysBack(state, (each) => openStates.has(each)))
}

/**
 * Returns a part of a loop that can read the start of the pattern, and fail later. The search then reads the same text
 * again from each start, which takes quadratic time.
 */
export function findRereadingLoop(pattern: AST.Pattern, flags: AST.Flags): string | null {
  if (flags.sticky) return null
  const { first, openStates } = buildAutomaton(pattern, flags, 'fewer')
  const rereads = (loop: State) => {
    const pairs = new Map([['', { lefts: first, rights: loop.successors }]])
    for (const { lefts, rights } of pairs.values())
      for (const left of lefts.filter((state) => openStates.has(state)))
        for (const right of rights) {
          if (!openStates.has(right) || left.characters.isDisjointWith(right.characters)) continue
          // A match that ends here takes the text with it.
          if (rights.some((end) => !openStates.has(end) && end.characters.isSupersetOf(right.characters)))
            continue
          if (left === loop && right === loop) return true
          pairs.set(`${left.id} ${right.id}`, { lefts: left.successors, rights: right.successors })
        }
    return false
  }
  return [...openStates].filter(({ isRepeated }) => isRepeated).find(rereads)?.raw ?? null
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
