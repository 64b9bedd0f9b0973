import { useQueryClient } from '@tanstack/react-query'
import { useAction } from '../../bridge/actions/use-action.ts'
import { connectionKey } from '../../bridge/contract-requests.ts'
import { connectionQueries, useConnectionId } from './connection-context.tsx'

/** Connects to the current cluster, or checks it again, and then reloads its data. */
export function useConnect() {
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  return useAction({
    run: ({ client }) => client.connections.retry({ connectionId }),
    onSuccess: ({ state }) => {
      if (state === 'connected') void queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) })
    },
  })
}

export function useKeepHistory() {
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  return useAction({
    run: ({ client }, isOn: boolean) => client.connections.keepHistory({ connectionId, isOn }),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: connectionQueries.all }),
  })
}
