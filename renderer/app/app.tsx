import { MantineProvider } from '@mantine/core'
import { lazy, Suspense } from 'react'
import type { BackendConnection } from '../bridge/backend-connection.ts'
import { BackendConnectionProvider } from '../bridge/client-context.tsx'
import { BackendGate } from './backend-gate.tsx'
import { cssVariables, theme } from './theme.tsx'

/**
 * Imported lazily, after the stored UI state has loaded, because the workbench modules read that state at import time.
 */
const Workbench = lazy(async () => ({ default: (await import('./workbench.tsx')).Workbench }))

/** The root component of the app. `connection` connects the UI to the back end. */
export function App({ connection }: { readonly connection: BackendConnection }) {
  return (
    <MantineProvider theme={theme} cssVariablesResolver={cssVariables} defaultColorScheme="auto">
      <BackendConnectionProvider connection={connection}>
        <BackendGate>
          <Suspense fallback={null}>
            <Workbench />
          </Suspense>
        </BackendGate>
      </BackendConnectionProvider>
    </MantineProvider>
  )
}
