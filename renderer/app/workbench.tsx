import { useMantineColorScheme } from '@mantine/core'
import { QueryClientProvider } from '@tanstack/react-query'
import { RouterProvider } from '@tanstack/react-router'
import { useEffect, useRef, useState } from 'react'
import { useClient } from '../bridge/client-context.tsx'
import { SettingsProvider, useSettings } from '../domain/app-state/settings-context.tsx'
import { LocalClusterProvider } from '../domain/local-cluster/local-cluster-context.tsx'
import { ErrorBoundary } from './error-boundary.tsx'
import { createQueryClient } from './query-client.ts'
import { createAppRouter } from './router.tsx'

/** Renders the router inside the providers that all pages share. */
export function Workbench() {
  const client = useClient()
  const [queryClient] = useState(createQueryClient)
  const [router] = useState(createAppRouter)
  const previousClient = useRef(client)
  useEffect(() => {
    // Load all data again after a reconnect, because it may have changed.
    if (previousClient.current !== client) void queryClient.invalidateQueries()
    previousClient.current = client
  }, [client, queryClient])
  return (
    <ErrorBoundary>
      <QueryClientProvider client={queryClient}>
        <SettingsProvider>
          <ColorSchemeSync />
          <LocalClusterProvider>
            <RouterProvider router={router} />
          </LocalClusterProvider>
        </SettingsProvider>
      </QueryClientProvider>
    </ErrorBoundary>
  )
}

/** Applies the theme from the settings. */
function ColorSchemeSync() {
  const { settings, isLoaded } = useSettings()
  const { setColorScheme } = useMantineColorScheme()
  useEffect(() => {
    if (isLoaded) setColorScheme(settings.theme === 'system' ? 'auto' : settings.theme)
  }, [settings.theme, isLoaded, setColorScheme])
  return null
}
