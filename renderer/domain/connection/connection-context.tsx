import { useQuery, useQueryClient } from '@tanstack/react-query'
import { createContext, type ReactNode, useContext, useEffect, useMemo } from 'react'
import type { AppReader } from '#contract'
import { type ConnectionProfile, type ConnectionState, type GuardMode } from '#contract/app/connections'
import { ConnectionId, isLocalId, LOCAL_CONNECTION_ID } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery, useContractStream } from '../../bridge/contract-requests.ts'
import { setRounds } from '../../bridge/query-pace.ts'
import { useStream } from '../../bridge/use-stream.ts'

export const connectionQueries = {
  all: ['connections'] as const,
  list: (client: AppReader) => ({
    ...contractQuery(client, 'connections.list', {}),
    staleTime: 30_000,
  }),
}

export interface Connections {
  readonly profiles: readonly ConnectionProfile[]
  readonly states: ReadonlyMap<string, ConnectionState>
  readonly currentId: ConnectionId
  /** Undefined while the connections load, or if the connection in the URL does not exist. */
  readonly current: ConnectionProfile | undefined
  readonly isLoaded: boolean
  /** Changes the current connection on a page whose URL names none. */
  readonly select: (id: ConnectionId) => void
}

const ConnectionsContext = createContext<Connections>({
  profiles: [],
  states: new Map(),
  currentId: LOCAL_CONNECTION_ID,
  current: undefined,
  isLoaded: false,
  select: () => {},
})

/** Maximum number of buffered state changes. Only the latest change of each connection is used. */
const MAX_STATE_CHANGES = 1_000

/** Provides all connections with their states, and the current connection. */
export function ConnectionsProvider({
  currentId,
  onSelect,
  children,
}: {
  readonly currentId: string
  readonly onSelect?: (id: ConnectionId) => void
  readonly children: ReactNode
}) {
  const client = useClient()
  const { data } = useQuery(connectionQueries.list(client))
  const openStream = useContractStream('connections.watch', {})
  const { items } = useStream(openStream, { capacity: MAX_STATE_CHANGES, shouldReopen: true })
  const queryClient = useQueryClient()
  const localStates = [
    ...new Map(items.filter(({ id }) => isLocalId(id)).map(({ id, state }) => [id, state])),
  ].join()
  // Reload the profiles when the state of a local cluster changes, because its profile has an address only while the
  // cluster is running.
  // A command can add a connection too.
  const connectionCount = new Set(items.map(({ id }) => id)).size
  useEffect(() => {
    if (connectionCount > 0) void queryClient.invalidateQueries({ queryKey: connectionQueries.all })
  }, [queryClient, localStates, connectionCount])
  const value = useMemo((): Connections => {
    const profiles = data ?? []
    const states = new Map(items.map((state) => [state.id, state]))
    setRounds(states.values()) // before the pages render, because their queries read it
    return {
      profiles,
      states,
      currentId: ConnectionId.parse(currentId),
      current: profiles.find(({ id }) => id === currentId),
      isLoaded: data !== undefined,
      select: (id) => onSelect?.(id),
    }
  }, [data, items, currentId, onSelect])
  return <ConnectionsContext value={value}>{children}</ConnectionsContext>
}

export function useConnections(): Connections {
  return useContext(ConnectionsContext)
}

/** Returns the id of the current connection. */
export function useConnectionId(): ConnectionId {
  return useContext(ConnectionsContext).currentId
}

export interface CurrentConnection {
  readonly id: ConnectionId
  readonly name: string
  readonly guard: GuardMode
  readonly profile: ConnectionProfile | undefined
  /** True if the list of connections is loaded and does not contain this connection. */
  readonly isUnknown: boolean
  readonly state: ConnectionState | undefined
}

export function useConnection(otherId?: ConnectionId): CurrentConnection {
  const { states, isLoaded, ...connections } = useContext(ConnectionsContext)
  const currentId = otherId ?? connections.currentId
  const current =
    otherId === undefined ? connections.current : connections.profiles.find(({ id }) => id === otherId)
  return {
    id: currentId,
    name: current?.name ?? currentId,
    // Treat the connection as read-only until its profile has loaded.
    guard: current?.guard ?? 'readOnly',
    profile: current,
    isUnknown: isLoaded && current === undefined,
    state: states.get(currentId),
  }
}

/** Returns the time between two reads of the whole current cluster. It is 0 for a local or a small cluster. */
export function useRoundMs(): number {
  return useConnection().state?.roundMs ?? 0
}
