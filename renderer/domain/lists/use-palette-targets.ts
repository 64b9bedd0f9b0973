import { type UseQueryResult, useQueries } from '@tanstack/react-query'
import { useCallback } from 'react'
import type { AppReader } from '#contract'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import type { PaletteTarget } from '../../navigation/feature.ts'
import { useConnections } from '../connection/connection-context.tsx'

export interface PaletteTargetSource<T> {
  readonly queryOptionsFor: (
    client: AppReader,
    connectionId: ConnectionId,
  ) => { readonly queryKey: readonly unknown[]; readonly queryFn?: unknown }
  readonly toTargets: (list: T, connectionId: ConnectionId) => readonly PaletteTarget[]
}

/**
 * Returns the topics, groups or brokers of all connected clusters for the command palette, starting with the current
 * cluster. Does not connect to disconnected clusters. Pass the same `source` object on every render.
 */
export function useResourcePaletteTargets<T>(source: PaletteTargetSource<T>): readonly PaletteTarget[] {
  const client = useClient()
  const { currentId, profiles, states } = useConnections()
  const otherConnections = profiles.filter(
    ({ id }) => id !== currentId && states.get(id)?.state === 'connected',
  )
  const connectionsKey = JSON.stringify([
    [currentId, null],
    ...otherConnections.map(({ id, name }) => [id, name]),
  ])
  const combine = useCallback(
    (results: readonly UseQueryResult<T>[]): readonly PaletteTarget[] => {
      const connections = JSON.parse(connectionsKey) as readonly [ConnectionId, string | null][] // safe, because `connectionsKey` is the JSON text of a value of this type
      return results.flatMap(({ data }, index) => {
        const [connectionId, connectionName] = connections[index] ?? []
        if (data === undefined || connectionId === undefined) return []
        const targets = source.toTargets(data, connectionId)
        return typeof connectionName !== 'string'
          ? targets
          : targets.map((target) => ({ ...target, id: `${connectionId}/${target.id}`, connectionName }))
      })
    },
    [source, connectionsKey],
  )
  return useQueries({
    queries: [currentId, ...otherConnections.map(({ id }) => id)].map((id) => ({
      ...(source.queryOptionsFor(client, id) as {
        readonly queryKey: readonly unknown[]
        readonly queryFn: () => Promise<T>
      }), // safe, because the source returns query options for `T`
      refetchInterval: false as const,
      // The cached list shows at once, but can lack what was created since.
      staleTime: 0,
    })),
    combine,
  })
}
