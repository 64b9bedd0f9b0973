/** Moves through the items of a dry run, and through the stages of an item. */
import type { DryRunItem } from '#contract/kafka/stream-debug'
import { DROP_LABELS, textOfKey } from './debug-text.ts'
import type { Breakpoint } from './dry-run-tabs.ts'

/** `stageCount` is how many stages of the item are shown, or null for all. */
export interface Cursor {
  readonly index: number
  readonly stageCount: number | null
}

export type Move = 'first' | 'back' | 'step' | 'next' | 'continue'

interface Run {
  readonly items: readonly DryRunItem[]
  /** The stages that the current item reaches. */
  readonly reachedCount: number
  readonly breakpoints: readonly Breakpoint[]
}

/** At the last item, `continue` looks for a breakpoint from the first. */
export function moveCursor(
  { index, stageCount }: Cursor,
  move: Move,
  { items, reachedCount, breakpoints }: Run,
): Cursor {
  const lastIndex = items.length - 1
  const shownCount = Math.min(stageCount ?? reachedCount, reachedCount)
  if (move === 'first') return { index: 0, stageCount: 1 }
  if (move === 'back')
    return shownCount > 1
      ? { index, stageCount: shownCount - 1 }
      : { index: Math.max(0, index - 1), stageCount: index === 0 ? 1 : null }
  if (move === 'step' && shownCount < reachedCount) return { index, stageCount: shownCount + 1 }
  if (move !== 'continue')
    return index === lastIndex
      ? { index, stageCount: null }
      : { index: index + 1, stageCount: move === 'step' ? 1 : null }
  const isHit = (item: DryRunItem) => breakpoints.some((breakpoint) => hits(breakpoint, item))
  const found = items.findIndex((item, position) => (position > index || index === lastIndex) && isHit(item))
  return { index: found < 0 ? lastIndex : found, stageCount: null }
}

export function labelOfBreakpoint(breakpoint: Breakpoint): string {
  if ('key' in breakpoint) return `key ${breakpoint.key}`
  return breakpoint.drop === 'any' ? 'any drop' : DROP_LABELS[breakpoint.drop].toLowerCase()
}

function hits(breakpoint: Breakpoint, { key, laterKeys, dropTypes, outcome }: DryRunItem): boolean {
  if ('key' in breakpoint) return [key, ...laterKeys].some((fields) => textOfKey(fields) === breakpoint.key)
  const types: readonly string[] = outcome === 'no-match' ? [outcome] : dropTypes
  return breakpoint.drop === 'any' ? types.length > 0 : types.includes(breakpoint.drop)
}
