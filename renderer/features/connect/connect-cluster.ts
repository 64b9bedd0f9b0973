/** The Connect cluster that a page shows, and the links between its pages. */

import { useQuery } from '@tanstack/react-query'
import { z } from 'zod'
import { splitConnectUrls } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { useSearchState } from '../../navigation/navigation.tsx'
import { linkTo, type PageRoute, pageRoutes, type Target } from '../../navigation/routes.ts'

export const POLL_INTERVAL_MS = 2_000

export const connectRoutes = {
  list: { name: 'connect', path: '/c/$connectionId/connect' },
  create: { name: 'newConnector', path: '/c/$connectionId/new-connector' },
} as const satisfies Record<string, PageRoute>

export interface ConnectCluster {
  readonly connectionId: ConnectionId
  /** Undefined for the built-in runtime, whose port can change. */
  readonly connectUrl: string | undefined
}

const SearchParams = z.object({ url: z.string().optional().catch(undefined) })

export function useConnectCluster(): ConnectCluster {
  const { id, profile } = useConnection()
  const [{ url }] = useSearchState(SearchParams)
  return { connectionId: id, connectUrl: url ?? splitConnectUrls(profile?.security.connectUrls)[0] }
}

/** Without a connector, links to the list or to the page that creates one. */
export function linkToConnect(
  { connectionId, connectUrl }: ConnectCluster,
  page: 'list' | 'create' | { readonly connector: string; readonly tab?: string },
): Target {
  const search = connectUrl === undefined ? {} : { url: connectUrl }
  if (typeof page === 'string') return linkTo(connectRoutes[page], { connectionId }, search)
  const { connector, ...tab } = page
  return linkTo(pageRoutes.connector, { connectionId, connector }, { ...search, ...tab })
}

/** A `refetchInterval` for a query that is asked once. The built-in runtime gets its URL only after the brokers have started. */
export function untilWorkerExists({
  state: { error },
}: {
  readonly state: { readonly error: Error | null }
}): number | false {
  return error instanceof AppError && error.detail['hasNoWorker'] === true && POLL_INTERVAL_MS
}

export function usePlugins() {
  return useQuery({
    ...contractQuery(useClient(), 'connect.plugins', useConnectCluster()),
    refetchInterval: untilWorkerExists,
  })
}
