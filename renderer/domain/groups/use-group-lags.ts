import { keepPreviousData, useQuery } from '@tanstack/react-query'
import type { Figure } from '#contract/figure'
import { MAX_SUMMARY_GROUPS } from '#contract/kafka/groups'
import { isLocalId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

const REFRESH_INTERVALS_MS = { local: 2_000, remote: 10_000 }

/** Returns the lags of the groups through which queries read, by group id. A group is missing while it loads. */
export function useGroupLags(ids: readonly string[]): ReadonlyMap<string, Figure> {
  const connectionId = useConnectionId()
  const groupIds = ids.slice(0, MAX_SUMMARY_GROUPS)
  const { data, isError } = useQuery({
    ...contractQuery(useClient(), 'groups.summaries', { connectionId, groupIds }),
    enabled: groupIds.length > 0,
    placeholderData: keepPreviousData,
    refetchInterval: REFRESH_INTERVALS_MS[isLocalId(connectionId) ? 'local' : 'remote'],
  })
  return new Map(isError ? [] : data?.map(({ groupId, lag }) => [groupId, lag]))
}
