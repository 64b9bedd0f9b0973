import { useRouter } from '@tanstack/react-router'
import { useEffect } from 'react'
import { useSettings } from '../domain/settings-context.tsx'
import { useOpenPage } from '../navigation/navigation.tsx'
import { routes } from '../navigation/routes.ts'
import { lastVisitedHref } from '../navigation/tab-store.ts'

/** Redirects to the welcome page at the first start, and to the last visited page at later starts. */
export function StartPage() {
  const { settings, isLoaded } = useSettings()
  const openPage = useOpenPage()
  const router = useRouter()
  useEffect(() => {
    if (!isLoaded) return
    const address = lastVisitedHref()
    if (!settings.hasSeenWelcome) openPage(routes.welcome(), { replaces: true })
    else if (address === null) openPage(routes.overview('local'), { replaces: true })
    else router.history.replace(address)
  }, [isLoaded, settings.hasSeenWelcome, openPage, router])
  return null
}
