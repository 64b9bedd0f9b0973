import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Notice } from '../../ui/notice.tsx'

/** Runs a change of the `clients` service, refreshes its queries, and shows a failure in `notice`. */
export function useClientChange() {
  const { id: connectionId, name } = useConnection()
  const { confirm, readOnlyReason } = useGuardedAction()
  const queryClient = useQueryClient()
  const { mutate, error, reset } = useMutation({
    mutationFn: (task: () => Promise<unknown>) => task(),
    onSettled: () => queryClient.invalidateQueries({ queryKey: [...connectionKey(connectionId), 'clients'] }),
  })
  return {
    service: useClient().clients,
    connectionId,
    readOnlyReason,
    run: mutate,
    runGuarded: (
      title: string,
      description: string,
      task: (target: { connectionId: typeof connectionId; confirmation?: string }) => Promise<unknown>,
    ) =>
      mutate(async () => {
        const answer = await confirm({ title, description, confirmLabel: title, objectName: name })
        if (answer !== null) await task({ connectionId, ...answer })
      }),
    notice: error && (
      <Notice tone="bad" role="alert" onDismiss={reset}>
        {errorMessage(error)}
      </Notice>
    ),
  }
}
