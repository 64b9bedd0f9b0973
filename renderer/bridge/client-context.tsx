import { createContext, type ReactNode, useContext } from 'react'
import type { AppClient, AppReader } from '#contract'
import { AppError } from '#contract/errors'
import { useStore } from '../lib/create-store.ts'
import type { BackendConnection, BackendConnectionState } from './backend-connection.ts'

const BackendContext = createContext<BackendConnection | null>(null)

export function BackendConnectionProvider({
  connection,
  children,
}: {
  readonly connection: BackendConnection
  readonly children: ReactNode
}) {
  return <BackendContext value={connection}>{children}</BackendContext>
}

/** Returns the state of the back-end connection, and a function that reconnects immediately. */
export function useBackendConnection(): BackendConnectionState & { readonly retry: () => void } {
  const { store, retry } = useConnectionContext()
  return { ...useStore(store), retry }
}

/** For `useAction`, whose requests move to the next connection. */
export function useBackendStore(): BackendConnection['store'] {
  return useConnectionContext().store
}

/** Returns the queries and streams of the back end. Mutations need `useAction`. */
export function useClient(): AppReader {
  return useBackgroundClient()
}

/**
 * Returns the whole client, for the few mutations that no user starts. Use it only in components that mount after the first
 * successful connection.
 */
export function useBackgroundClient(): AppClient {
  const { client } = useBackendConnection()
  if (client === null) throw new AppError('internal', 'useClient() was called before the first connection.')
  return client
}

function useConnectionContext(): BackendConnection {
  const connection = useContext(BackendContext)
  if (connection === null)
    throw new AppError('internal', 'A component is outside the BackendConnectionProvider.')
  return connection
}
