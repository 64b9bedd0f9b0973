import { useMutation, useQueryClient } from '@tanstack/react-query'
import { type ChangeResult, type ClusterChange } from '#contract/changes'
import { AppError } from '#contract/errors'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

/**
 * Returns a mutation that applies changes directly, without staging them. If any change fails, the mutation rejects
 * with the first error.
 */
export function useApplyChanges() {
  const client = useClient()
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  return useMutation({
    mutationFn: async (input: {
      readonly changes: readonly ClusterChange[]
      readonly confirmation?: string
    }) => {
      const { changes, ...rest } = input
      const results = await client.changes.apply({
        connectionId,
        changes: changes.map((change) => ({ change })),
        ...rest,
      })
      requireAllDone(results)
    },
    onSettled: () => queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) }),
  })
}

/** @throws AppError with the first error. */
export function requireAllDone(results: readonly ChangeResult[]): void {
  const errors = results.flatMap(({ error }) => error ?? [])
  const messagePrefix = results.length === 1 ? '' : `${errors.length} of ${results.length} changes failed. `
  if (errors.length > 0) throw new AppError('broker-error', messagePrefix + errors[0])
}
