import { useMemo } from 'react'
import { capitalize } from '#logic/health/forecast-text'
import type { PaletteTarget } from '../../navigation/feature.ts'
import { getDestinationLink } from './destination-link.ts'
import { useServiceHealth } from './use-cluster-health.ts'

/** Returns the connectors, mirrors and persistent queries for the palette, without starting their services. */
export function useWorkloadTargets(connectionId: string): readonly PaletteTarget[] {
  const workloads = useServiceHealth().data?.workloads
  return useMemo(
    () =>
      (workloads ?? []).map((workload) => ({
        id: `workload:${workload.page} ${workload.id} ${workload.connectUrl}`,
        label: workload.name,
        kind: capitalize(workload.page),
        target: getDestinationLink(workload, connectionId).target,
      })),
    [workloads, connectionId],
  )
}
