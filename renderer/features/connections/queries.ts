import { useQueryClient } from '@tanstack/react-query'
import type { ConnectionId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionQueries } from '../../domain/connection/connection-context.tsx'

export function useSaveConnection() {
  const queryClient = useQueryClient()
  return useAction({
    run: ({ client }, input: Parameters<typeof client.connections.save>[0]) => client.connections.save(input),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: connectionQueries.all }),
  })
}

export function useRemoveConnection() {
  const queryClient = useQueryClient()
  return useAction({
    run: ({ client }, connectionId: ConnectionId) => client.connections.remove({ connectionId }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: connectionQueries.all }),
  })
}
