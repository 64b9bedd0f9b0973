import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { MAX_TRAFFIC_RANGE_MS, type Traffic } from '#contract/local-cluster'
import { useClient } from '../../bridge/client-context.tsx'
import { nowMs } from '../../lib/now.ts'
import type { Failure } from './failure.ts'

/** Length of the baseline period before the failure. */
export const BEFORE_MS = 6_000

/** Time after the failure. It is extended in large steps while partitions have no leader. */
const AFTER_STEP_MS = 30_000

const INTERVAL_MS = 1_000

/** Maximum delay with which nodes report their record counts. */
const LATE_MS = 3_000

/** The records that the cluster received around a failure, from `BEFORE_MS` before it. Undefined while they load. */
export function useTraffic(failure: Failure | null, durationMs: number): Traffic | undefined {
  const client = useClient()
  const causeMs = failure?.cause.timeMs ?? 0
  const afterMs = Math.min(MAX_TRAFFIC_RANGE_MS, Math.ceil(durationMs / AFTER_STEP_MS) * AFTER_STEP_MS)
  const range = { fromMs: causeMs - BEFORE_MS, toMs: causeMs + afterMs }
  const { data } = useQuery({
    queryKey: ['local-cluster', 'traffic', range],
    queryFn: ({ signal }) => client.localCluster.traffic(range, { signal }),
    enabled: failure !== null,
    placeholderData: keepPreviousData,
    refetchInterval: () => (nowMs() < range.toMs + LATE_MS ? INTERVAL_MS : false),
  })
  return data
}
