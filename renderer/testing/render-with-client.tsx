import { QueryClientProvider } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import type { RenderResult } from 'vitest-browser-react'
import type { AppClient } from '#contract'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createQueryClient } from '../app/query-client.ts'
import { createFixedBackendConnection } from '../bridge/backend-connection.ts'
import { BackendConnectionProvider } from '../bridge/client-context.tsx'
import { SettingsProvider } from '../domain/app-state/settings-context.tsx'
import { GuardProvider } from '../domain/changes/guarded-action.tsx'
import { ConnectionsProvider } from '../domain/connection/connection-context.tsx'
import { renderWidget } from './render-widget.tsx'

/**
 * Renders a component inside the app's providers, which use the given `AppClient`. The local cluster is the current
 * connection.
 */
export function renderWithClient(children: ReactNode, client: AppClient): Promise<RenderResult> {
  return renderWidget(
    <QueryClientProvider client={createQueryClient()}>
      <BackendConnectionProvider connection={createFixedBackendConnection(client)}>
        <SettingsProvider>
          <ConnectionsProvider currentId={LOCAL_CONNECTION_ID}>
            <GuardProvider>{children}</GuardProvider>
          </ConnectionsProvider>
        </SettingsProvider>
      </BackendConnectionProvider>
    </QueryClientProvider>,
  )
}
