/** Tells for how long commits have not moved. Loupe knows the beginning only if it was watching at that time. */
import { exactFigure, type Figure, withDoubt } from '#contract/figure'
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'
import type { PartitionProgress } from './partition-progress.ts'

/** Returns the seconds for which none of `partitions` has moved while a record has waited. */
export function findStandstill(
  partitions: readonly (PartitionProgress | undefined)[],
  { waitStartMs, timeMs }: { readonly waitStartMs: number; readonly timeMs: number },
): Figure {
  const [last] = partitions
    .flatMap((partition) => partition?.advance ?? [])
    .sort((a, b) => b.timeMs - a.timeMs)
  const since = (startMs: number) => exactFigure(Math.floor((timeMs - startMs) / 1_000), timeMs)
  return last?.isTimed && waitStartMs - last.timeMs <= SAMPLE_INTERVAL_MS
    ? withDoubt(since(last.timeMs), 'estimate', 'The last commit lies between two samples.')
    : withDoubt(
        since(Math.max(waitStartMs, last?.timeMs ?? 0)),
        'atLeast',
        'Loupe was not yet observing the group when this began.',
      )
}
