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

/** The whole app. `link` connects the UI to the back end. */
export function App({ link }: { readonly link: BackendConnection }) {
  return (
    <MantineProvider theme={theme} cssVariablesResolver={cssVariables} defaultColorScheme="auto">
      <BackendConnectionProvider link={link}>
        <BackendGate>
          <Suspense fallback={null}>
            <Workbench />
          </Suspense>
        </BackendGate>
      </BackendConnectionProvider>
    </MantineProvider>
  )
}
