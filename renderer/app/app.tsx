import { MantineProvider } from '@mantine/core'
import { lazy, Suspense } from 'react'
import { HostLinkProvider } from '../bridge/client-context.tsx'
import type { HostLink } from '../bridge/host-link.ts'
import { LinkGate } from './link-gate.tsx'
import { cssVariables, theme } from './theme.tsx'

/** The workbench is loaded after the stored state, because its modules read the stored state when they load. */
const Workbench = lazy(async () => ({ default: (await import('./workbench.tsx')).Workbench }))

/** The whole app. `link` connects the UI to the back end. */
export function App({ link }: { readonly link: HostLink }) {
  return (
    <MantineProvider theme={theme} cssVariablesResolver={cssVariables} defaultColorScheme="auto">
      <HostLinkProvider link={link}>
        <LinkGate>
          <Suspense fallback={null}>
            <Workbench />
          </Suspense>
        </LinkGate>
      </HostLinkProvider>
    </MantineProvider>
  )
}
