import { useQueryClient } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Notice } from '../../ui/notice.tsx'

export type ClientsService = AppClient['clients']

/** Runs a change of the `clients` service, refreshes its queries, and shows a failure in `notice`. */
export function useClientChange() {
  const { id: connectionId, name } = useConnection()
  const { confirm, readOnlyReason } = useGuardedAction()
  const queryClient = useQueryClient()
  const { mutate, error, reset } = useAction({
    run: ({ client }, task: (service: ClientsService) => Promise<unknown>) => task(client.clients),
    onSettled: () => queryClient.invalidateQueries({ queryKey: [...connectionKey(connectionId), 'clients'] }),
  })
  return {
    connectionId,
    readOnlyReason,
    run: mutate,
    runGuarded: (
      title: string,
      description: string,
      task: (
        service: ClientsService,
        target: { connectionId: typeof connectionId; confirmation?: string },
      ) => Promise<unknown>,
    ) =>
      mutate(async (service) => {
        const answer = await confirm({ title, description, confirmLabel: title, objectName: name })
        if (answer !== null) await task(service, { connectionId, ...answer })
      }),
    notice: error && (
      <Notice tone="bad" role="alert" onDismiss={reset}>
        {errorMessage(error)}
      </Notice>
    ),
  }
}
