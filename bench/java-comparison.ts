/** What the benchmarks of Connect and of mirroring share. */
import path from 'node:path'
import type { Metric } from './metric.ts'

/** The heap and the collector that `connect-distributed.sh` and `connect-mirror-maker.sh` select. */
export const JAVA_WORKER_OPTIONS = ['-Xms256M', '-Xmx2G', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20']
export const LOUPE_SCRIPT = path.resolve(import.meta.dirname, '../dist/main/loupe.js')

/** The function returns one figure of both programs, and their ratio. The budget is that of the ratio. */
export function compareWithJava<Key extends string>(loupe: Record<Key, number>, java: Record<Key, number>) {
  return (metric: string, key: Key, { unit, budget }: Pick<Metric, 'unit' | 'budget'>): Metric[] => [
    { metric: `${metric}, Loupe`, unit, value: loupe[key] },
    { metric: `${metric}, Java`, unit, value: java[key] },
    {
      metric: `${metric}, Loupe relative to Java`,
      unit: '×',
      value: loupe[key] / java[key],
      ...(budget === undefined ? {} : { budget }),
    },
  ]
}

/** How many records had arrived at a time. */
export interface Progress {
  readonly timeMs: number
  readonly recordCount: number
}

/** Measures the second half of the records. `speedUp` compares the last quarter with the one before it. */
export async function measureWarmRate(waitFor: (count: number) => Promise<Progress>, recordCount: number) {
  const start = await waitFor(recordCount / 2)
  const middle = await waitFor(recordCount * 0.75)
  const end = await waitFor(recordCount)
  return { rate: rateBetween(start, end), speedUp: rateBetween(middle, end) / rateBetween(start, middle) }
}

/** A value well above 1 shows that Java was still compiling. */
export function describeWarmth(metric: string, speedUp: number): Metric {
  return { metric: `${metric}, Java's last quarter relative to its third`, unit: '×', value: speedUp }
}

function rateBetween(start: Progress, end: Progress): number {
  return ((end.recordCount - start.recordCount) * 1_000) / (end.timeMs - start.timeMs)
}
