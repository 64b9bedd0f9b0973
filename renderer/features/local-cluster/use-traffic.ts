import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { MAX_TRAFFIC_RANGE_MS, type Traffic } from '#contract/kafka/local-cluster'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'
import { nowMs } from '../../lib/now.ts'
import type { Failure } from './failures/failure.ts'

/** Length of the baseline period before the failure. */
export const BASELINE_DURATION_MS = 6_000

/** While partitions have no leader, the end of the queried time range advances in steps of this size. */
const RANGE_END_STEP_MS = 30_000

const REFETCH_INTERVAL_MS = 1_000

/** Maximum delay before a node reports its record counts. */
const MAX_REPORT_DELAY_MS = 3_000

/**
 * Returns the cluster's incoming record counts, starting `BASELINE_DURATION_MS` before a failure. Returns undefined while loading.
 */
export function useTraffic(failure: Failure | null, durationMs: number): Traffic | undefined {
  const client = useClient()
  const failureTimeMs = failure?.cause.timeMs ?? 0
  const durationAfterFailureMs = Math.min(
    MAX_TRAFFIC_RANGE_MS,
    Math.ceil(durationMs / RANGE_END_STEP_MS) * RANGE_END_STEP_MS,
  )
  const range = { fromMs: failureTimeMs - BASELINE_DURATION_MS, toMs: failureTimeMs + durationAfterFailureMs }
  const { data } = useQuery({
    ...contractQuery(client, 'localCluster.traffic', { connectionId: useLocalClusterId(), ...range }),
    enabled: failure !== null,
    placeholderData: keepPreviousData,
    refetchInterval: () => (nowMs() < range.toMs + MAX_REPORT_DELAY_MS ? REFETCH_INTERVAL_MS : false),
  })
  return data
}
