import { useQueryClient } from '@tanstack/react-query'
import type { ClusterChange } from '#contract/kafka/changes'
import type { Identity } from '#contract/values'
import { requireAllDone } from '#logic/changes/change-results'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

/**
 * Returns a mutation that applies changes directly, without staging them. If any change fails, the mutation rejects
 * with the first error.
 */
export function useApplyChanges() {
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  return useAction({
    run: async (
      { client },
      input: {
        readonly changes: readonly ClusterChange[]
        /** The objects that the user has seen. */
        readonly identity?: Identity | undefined
        /** The value that the user has seen, for a single change. */
        readonly expectedBefore?: string | null | undefined
        readonly confirmation?: string
      },
    ) => {
      const { changes, identity, expectedBefore, ...rest } = input
      const results = await client.changes.apply({
        connectionId,
        changes: changes.map((change) => ({ change, expectedIdentity: identity, expectedBefore })),
        ...rest,
      })
      requireAllDone(results)
    },
    onSettled: () => queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) }),
  })
}
