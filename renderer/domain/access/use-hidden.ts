import { useQuery, useQueryClient } from '@tanstack/react-query'
import type { AppReader } from '#contract'
import { type Caveat, explainCaveats } from '#contract/caveat'
import { isLocalId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey, contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

export type HiddenSubject = Parameters<AppReader['access']['hidden']>[0]['subjects'][number]

/** The back end answers from memory, unless a list has lost an entry or its check is old. */
const REFRESH_MS = 5_000
const NO_CAVEATS: readonly Caveat[] = []

/** Returns what Kafka hides from the login of the current connection. It is empty while it loads. */
export function useHidden(subjects: readonly HiddenSubject[]): readonly Caveat[] {
  const connectionId = useConnectionId()
  const { data } = useQuery({
    ...contractQuery(useClient(), 'access.hidden', { connectionId, subjects: [...subjects] }),
    enabled: subjects.length > 0 && !isLocalId(connectionId),
    refetchInterval: REFRESH_MS,
  })
  return data?.caveats ?? NO_CAVEATS
}

/** Returns why Kafka may hide entries of this list, or null. */
export function useHiddenReason(subject: HiddenSubject): string | null {
  return explainCaveats(useHidden([subject]), subject)
}

/** Asks the cluster again for its rights, and for all that it has refused. */
export function useCheckAgain() {
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  return useAction({
    run: ({ client }) => client.access.refresh({ connectionId }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) }),
  })
}
