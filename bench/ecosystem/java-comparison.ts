/** What the benchmarks of Connect and of mirroring share. */

import path from 'node:path'
import { compareRounds, type Round } from '../in-turns.ts'
import type { Metric } from '../metric.ts'

/** The heap and the collector that `connect-distributed.sh` and `connect-mirror-maker.sh` select. */
export const JAVA_WORKER_OPTIONS = ['-Xms256M', '-Xmx2G', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20']
export const LOUPE_SCRIPT = path.resolve(import.meta.dirname, '../../dist/main/loupe.js')

/** The first half of each run warms it up. */
export const JAVA_ROUNDS = { roundCount: 3, warmUpCount: 0 }

/** How many records had arrived at a time, and how much CPU time the worker had used. */
export interface Progress {
  readonly timeMs: number
  readonly recordCount: number
  readonly cpuMs: number
}

/** Measures the second half of the records. `speedUp` compares the last quarter with the one before it. */
export async function measureWarmRate(waitFor: (count: number) => Promise<Progress>, recordCount: number) {
  const start = await waitFor(recordCount / 2)
  const middle = await waitFor(recordCount * 0.75)
  const end = await waitFor(recordCount)
  return {
    rate: rateBetween(start, end),
    cpuNs: (1_000_000 * (end.cpuMs - start.cpuMs)) / (end.recordCount - start.recordCount),
    speedUp: rateBetween(middle, end) / rateBetween(start, middle),
  }
}

/** Returns the rows of what `measureWarmRate` has measured. A speed-up well above 1 shows that a side was still compiling. */
export function compareWarmRates<Figures>(
  rounds: readonly Round<Figures>[],
  read: (figures: Figures) => Awaited<ReturnType<typeof measureWarmRate>>,
  { metric, budget }: { readonly metric: string; readonly budget: number },
): Metric[] {
  return [
    compareRounds(rounds, (each) => read(each).rate, {
      metric: `${metric} once warm`,
      unit: 'records/s',
      budget,
    }),
    compareRounds(rounds, (each) => read(each).cpuNs, {
      metric: `${metric}, CPU time per record`,
      unit: 'ns',
    }),
    compareRounds(rounds, (each) => read(each).speedUp, {
      metric: `${metric}, last quarter relative to the third`,
      unit: '×',
    }),
  ]
}

function rateBetween(start: Progress, end: Progress): number {
  return ((end.recordCount - start.recordCount) * 1_000) / (end.timeMs - start.timeMs)
}
