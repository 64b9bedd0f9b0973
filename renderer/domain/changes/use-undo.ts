import { useMutation, useQueryClient } from '@tanstack/react-query'
import { type ClusterChange, getChangedObjectName, getConfirmationText } from '#contract/changes'
import { AppError } from '#contract/errors'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useConnection } from '../connection/connection-context.tsx'
import { useGuardedAction } from './guarded-action.tsx'

/**
 * Returns a mutation that restores a previous value by applying the given change. The mutation asks for a confirmation
 * if the connection’s protection mode requires one, and resolves to false if the user cancels.
 */
export function useUndo() {
  const client = useClient()
  const queryClient = useQueryClient()
  const { id, name } = useConnection()
  const { confirm } = useGuardedAction()
  return useMutation({
    mutationFn: async (change: ClusterChange): Promise<boolean> => {
      const answer = await confirm({
        title: 'Undo change',
        description: `Restores the previous value for ${getChangedObjectName(change) ?? 'the schema registry'}. Deleted records are not restored.`,
        confirmLabel: 'Undo',
        objectName: getConfirmationText([change], name),
      })
      if (answer === null) return false
      const [result] = await client.changes.apply({
        connectionId: id,
        changes: [{ change }],
        isUndo: true,
        ...answer,
      })
      if (typeof result?.error === 'string') throw new AppError('broker-error', result.error)
      return true
    },
    onSuccess: () => queryClient.invalidateQueries({ queryKey: connectionKey(id) }),
  })
}
