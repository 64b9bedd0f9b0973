/** Compares what the producer was told with what the log contains. */
import { type RunResult, TIMELINE_STEP_MS } from '#contract/kafka/experiments'

export interface TrackedRecord {
  readonly sentAtMs: number
  /** Null if the producer reported an error. */
  acknowledgedAtMs: number | null
  /** How often the log contains the record at the end. */
  copyCount: number
}

export function countRecords(
  records: readonly Readonly<TrackedRecord>[],
  { faultAtMs, endMs }: { readonly faultAtMs: number; readonly endMs: number },
): Pick<
  RunResult,
  'sentCount' | 'acknowledgedCount' | 'lostCount' | 'repeatedCount' | 'latencyMs' | 'steps'
> {
  const createCounts = () => ({ acknowledgedCount: 0, lostCount: 0, repeatedCount: 0 })
  const total = createCounts()
  const steps = Array.from({ length: Math.floor(endMs / TIMELINE_STEP_MS) + 1 }, createCounts)
  const latenciesMs: number[] = []
  for (const { sentAtMs, acknowledgedAtMs, copyCount } of records) {
    const step = (steps[Math.floor((acknowledgedAtMs ?? sentAtMs) / TIMELINE_STEP_MS)] ??= createCounts())
    for (const counts of [total, step]) {
      counts.repeatedCount += Math.max(0, copyCount - 1)
      if (acknowledgedAtMs === null) continue
      counts.acknowledgedCount += 1
      if (copyCount === 0) counts.lostCount += 1
    }
    if (acknowledgedAtMs !== null && acknowledgedAtMs < faultAtMs)
      latenciesMs.push(acknowledgedAtMs - sentAtMs)
  }
  const latencyMs = latenciesMs.sort((a, b) => a - b)[latenciesMs.length >> 1] ?? null
  return { ...total, sentCount: records.length, latencyMs, steps }
}

/** Returns the gaps of at least `minGapMs` between the times, up to `endMs`. Gaps that end before the fault do not count. */
export function findOutages(
  timesMs: readonly number[],
  {
    faultAtMs,
    endMs,
    minGapMs,
  }: { readonly faultAtMs: number; readonly endMs: number; readonly minGapMs: number },
): RunResult['writeOutages'] {
  return [...timesMs, endMs]
    .sort((a, b) => a - b)
    .map((toMs, index, sortedMs) => ({ fromMs: Math.max(faultAtMs, sortedMs[index - 1] ?? 0), toMs }))
    .filter(({ fromMs, toMs }) => toMs - fromMs >= minGapMs)
}
