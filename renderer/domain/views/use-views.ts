/** The saved views and the stars of the current connection. */

import { useQuery, useQueryClient } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import { isSameStar, type Star, type ViewsAndStars } from '#contract/app/views'
import type { ConnectionId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { asText } from '../../lib/local-store.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

const NOTHING: ViewsAndStars = { views: [], stars: [] }

/** The key does not start with that of the connection, because views do not depend on its cluster. */
const keyOf = (connectionId: ConnectionId) => ['views', connectionId]

export function useViews(): ViewsAndStars & { readonly isPending: boolean } {
  const client = useClient()
  const connectionId = useConnectionId()
  const { data = NOTHING, isPending } = useQuery({
    queryKey: keyOf(connectionId),
    queryFn: ({ signal }) => client.views.list({ connectionId }, { signal }),
  })
  return { ...data, isPending }
}

type ViewsChange = (views: AppClient['views'], connectionId: ConnectionId) => Promise<unknown>

/** Returns a mutation that succeeds when `useViews` shows its result. */
export function useChangeViews() {
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  return useAction({
    run: ({ client }, change: ViewsChange) => change(client.views, connectionId),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: keyOf(connectionId) }),
  })
}

export function useStars() {
  const { stars } = useViews()
  const { mutate, error } = useChangeViews()
  const isStarred = (star: Star) => stars.some((other) => isSameStar(other, star))
  return {
    isStarred,
    toggle: (star: Star) =>
      mutate((views, connectionId) => views.setStar({ connectionId, star, isStarred: !isStarred(star) })),
    error,
  }
}

/** The name of the saved view that the current tab shows. */
export function useOpenViewName(): [string | null, (name: string | null) => void] {
  return usePageState<string | null>('messages.viewName', null, asText)
}
