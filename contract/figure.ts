/**
 * A number that knows how sure it is. Only an exact figure has `value`, so code that reads a figure must decide what it
 * does with the other kinds.
 */
import { z } from 'zod'
import { formatInteger } from '#broker/data'
import { TimestampMs } from './values.ts'

/** How a number that is not exact relates to the truth. */
export const Accuracy = z.enum(['atLeast', 'atMost', 'estimate'])
export type Accuracy = z.infer<typeof Accuracy>

/** `reason` has one or more sentences. `readAtMs` is the time of the oldest reading that the figure depends on. */
export const Figure = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('exact'), value: z.number(), readAtMs: TimestampMs }),
  z.object({ kind: Accuracy, roughValue: z.number(), reason: z.string(), readAtMs: TimestampMs }),
  z.object({ kind: z.literal('unknown'), reason: z.string(), readAtMs: TimestampMs }),
])
export type Figure = z.infer<typeof Figure>

/** What stands before a number that is not exact: a sign in a table, and words in a sentence. */
export const ACCURACY_MARKS = {
  atLeast: { sign: '≥', words: 'at least' },
  atMost: { sign: '≤', words: 'at most' },
  estimate: { sign: '≈', words: 'about' },
} as const satisfies Record<Accuracy, unknown>

/** Returns an exact figure. */
export function exactFigure(value: number, readAtMs: number): Figure {
  return { kind: 'exact', value, readAtMs }
}

/** Returns a figure without a number. */
export function unknownFigure(reason: string, readAtMs: number): Figure {
  return { kind: 'unknown', reason, readAtMs }
}

/** Returns the size of a list. It is a lower bound if there is a reason why the list may lack entries. */
export function countOfList(count: number, reason: string | null, readAtMs: number): Figure {
  return withDoubt(exactFigure(count, readAtMs), 'atLeast', reason)
}

/**
 * Returns the figure with a further doubt, or unchanged if `reason` is null. A lower and an upper bound together make an
 * estimate. Figures are never negative, so at most 0 is exact.
 */
export function withDoubt(figure: Figure, kind: Accuracy, reason: string | null): Figure {
  // What is hidden can be the reason why a figure is unknown.
  if (reason === null || (figure.kind === 'unknown' && kind !== 'atLeast')) return figure
  const { readAtMs } = figure
  if (figure.kind === 'exact')
    return kind === 'atMost' && figure.value === 0
      ? figure
      : { kind, roughValue: figure.value, reason, readAtMs }
  const reasons = figure.reason.includes(reason) ? figure.reason : `${figure.reason} ${reason}`
  if (figure.kind === 'unknown') return { ...figure, reason: reasons }
  return { ...figure, kind: figure.kind === kind ? kind : 'estimate', reason: reasons }
}

/** Adds figures. An unknown part makes the sum a lower bound. The sum of no figures is 0, read at `nowMs`. */
export function sumFigures(figures: readonly Figure[], nowMs: number): Figure {
  const readAtMs = figures.reduce((oldestMs, figure) => Math.min(oldestMs, figure.readAtMs), nowMs)
  const [first] = figures
  if (first !== undefined && figures.every(({ kind }) => kind === 'unknown')) return { ...first, readAtMs }
  const sum = figures.reduce((total, figure) => total + (numberOf(figure) ?? 0), 0)
  return figures.reduce(
    (total, part) =>
      part.kind === 'exact'
        ? total
        : withDoubt(total, part.kind === 'unknown' ? 'atLeast' : part.kind, part.reason),
    exactFigure(sum, readAtMs),
  )
}

/**
 * Returns the largest figure, as unsure as the parts that could be larger. The maximum of no figures is 0, read at
 * `nowMs`. Beside an upper bound, a known number that reaches `threshold` is kept as a lower bound, because it says more.
 */
export function maxFigures(figures: readonly Figure[], nowMs: number, threshold = Infinity): Figure {
  const readAtMs = figures.reduce((oldestMs, figure) => Math.min(oldestMs, figure.readAtMs), nowMs)
  const findLargest = (parts: readonly Figure[]) =>
    parts.reduce((a, b) => ((numberOf(b) ?? 0) > (numberOf(a) ?? 0) ? b : a), exactFigure(0, readAtMs))
  const known = findLargest(figures.filter(({ kind }) => kind !== 'atMost'))
  const open = figures.find(({ kind }) => kind === 'unknown' || kind === 'atLeast')
  const largest = open ?? findLargest([known, ...figures])
  const value = numberOf(known) ?? 0
  if (
    (open === undefined && largest === known) ||
    largest.kind === 'exact' ||
    (largest.kind === 'atMost' && value < threshold)
  )
    return { ...largest, readAtMs }
  return value === 0
    ? unknownFigure(largest.reason, readAtMs)
    : { kind: 'atLeast', roughValue: value, reason: largest.reason, readAtMs }
}

/** Whether the true number is at least `threshold`. Null if the figure does not tell, such as a lower bound below it. */
export function reaches(figure: Figure, threshold: number): boolean | null {
  const value = numberOf(figure)
  if (value === null) return null
  return figure.kind === (value >= threshold ? 'atMost' : 'atLeast') ? null : value >= threshold
}

/** Adds numbers of one reading. `reason` says why a number can be null. */
export function sumKnown(values: readonly (number | null)[], reason: string, readAtMs: number): Figure {
  const figures = values.map((value) =>
    value === null ? unknownFigure(reason, readAtMs) : exactFigure(value, readAtMs),
  )
  return sumFigures(figures, readAtMs)
}

/**
 * Returns the number without its accuracy, or null if there is none. It is for sorts, filters and charts, and for released
 * fields. Do not show it to a user without its mark.
 */
export function numberOf(figure: Figure | null | undefined): number | null {
  if (figure === null || figure === undefined || figure.kind === 'unknown') return null
  return figure.kind === 'exact' ? figure.value : figure.roughValue
}

/** True only if the figure is known to be 0. */
export function isZero(figure: Figure | null | undefined): boolean {
  return figure?.kind === 'exact' && figure.value === 0
}

/** Returns text for a sentence, such as `at least 1,204` or `unknown`. */
export function formatFigure(figure: Figure, format: (value: number) => string = formatInteger): string {
  if (figure.kind === 'unknown') return 'unknown'
  return figure.kind === 'exact'
    ? format(figure.value)
    : `${ACCURACY_MARKS[figure.kind].words} ${format(figure.roughValue)}`
}
