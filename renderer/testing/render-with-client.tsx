import { QueryClientProvider } from '@tanstack/react-query'
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import type { RenderResult } from 'vitest-browser-react'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createQueryClient } from '../app/query-client.ts'
import type { BackendConnectionState } from '../bridge/backend-connection.ts'
import { BackendConnectionProvider } from '../bridge/client-context.tsx'
import { SettingsProvider } from '../domain/app-state/settings-context.tsx'
import { GuardProvider } from '../domain/changes/guarded-action.tsx'
import { ConnectionsProvider } from '../domain/connection/connection-context.tsx'
import { createStore } from '../lib/create-store.ts'
import { renderWidget } from './render-widget.tsx'
import { type ClientOverrides, createStubClient } from './stub-client.ts'

/**
 * Renders a component inside the app's providers, which use a stub client with the given methods. The local cluster is
 * the current connection. The router has no pages, so the component stays when a link is followed.
 */
export async function renderWithClient(
  children: ReactNode,
  overrides: ClientOverrides = {},
): Promise<RenderResult> {
  const client = createStubClient(overrides)
  const store = createStore<BackendConnectionState>({
    state: 'open',
    client,
    failedAttempts: 0,
    authError: null,
  })
  const routeTree = createRootRoute({ component: () => <GuardProvider>{children}</GuardProvider> })
  const router = createRouter({ routeTree, history: createMemoryHistory() })
  await router.load()
  return renderWidget(
    <QueryClientProvider client={createQueryClient()}>
      <BackendConnectionProvider connection={{ store, retry: () => {} }}>
        <SettingsProvider>
          <ConnectionsProvider currentId={LOCAL_CONNECTION_ID}>
            <RouterProvider router={router} />
          </ConnectionsProvider>
        </SettingsProvider>
      </BackendConnectionProvider>
    </QueryClientProvider>,
  )
}
