import { createContext, type ReactNode, useContext } from 'react'
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import { useStore } from '../lib/create-store.ts'
import type { BackendConnection, BackendConnectionState } from './backend-connection.ts'

const BackendContext = createContext<BackendConnection | null>(null)

export function BackendConnectionProvider({
  link,
  children,
}: {
  readonly link: BackendConnection
  readonly children: ReactNode
}) {
  return <BackendContext value={link}>{children}</BackendContext>
}

/** The state of the connection to the back end, and a function to retry immediately. */
export function useBackendConnection(): BackendConnectionState & { readonly retry: () => void } {
  const link = useContext(BackendContext)
  if (link === null) throw new AppError('internal', 'A component is outside the BackendConnectionProvider.')
  return { ...useStore(link.store), retry: link.retry }
}

/** Returns the back-end client. Use it only in components that mount after the first successful connection. */
export function useClient(): AppClient {
  const { client } = useBackendConnection()
  if (client === null) throw new AppError('internal', 'useClient() was called before the first connection.')
  return client
}
