import { useQuery } from '@tanstack/react-query'
import { type ClusterChange, getChangedObjectName } from '#contract/kafka/changes'
import type { Identity } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'

/** The changes of an existing object that a later one with the same name can replace. */
const BOUND_TYPES: ReadonlySet<ClusterChange['type']> = new Set([
  'addPartitions',
  'deleteSchema',
  'deleteConnector',
])

/** Loads the ids of the objects that a dialog changes, once, so that the change cannot hit their successors. */
export function useSeenIdentity(allChanges: readonly ClusterChange[]) {
  const client = useClient()
  const connectionId = useConnectionId()
  const changes = allChanges.filter(({ type }) => BOUND_TYPES.has(type))
  const objects = changes.map((change) =>
    change.type === 'deleteSchema' ? change : getChangedObjectName(change),
  )
  return useQuery({
    // The key is outside that of the connection, because a refresh of the page must not bind the dialog anew.
    queryKey: ['seen-identity', connectionId, objects],
    queryFn: async ({ signal }): Promise<Identity> => {
      const previews = await client.changes.preview({ connectionId, changes }, { signal })
      return Object.fromEntries(previews.flatMap(({ identity = {} }) => Object.entries(identity)))
    },
    enabled: changes.length > 0,
    refetchOnWindowFocus: false,
    retry: false,
    gcTime: 0,
  })
}
