import { useRouter } from '@tanstack/react-router'
import { useEffect } from 'react'
import { useSettings } from '../domain/app-state/settings-context.tsx'
import { useOpenPage } from '../navigation/navigation.tsx'
import { routes } from '../navigation/routes.ts'
import { lastVisitedHref } from '../navigation/tab-store.ts'

/** Redirects to the welcome page when the app starts for the first time, and otherwise to the last visited page. */
export function StartPage() {
  const { settings, isLoaded } = useSettings()
  const openPage = useOpenPage()
  const router = useRouter()
  useEffect(() => {
    if (!isLoaded) return
    const lastHref = lastVisitedHref()
    if (!settings.hasSeenWelcome) openPage(routes.welcome(), { replaces: true })
    else if (lastHref === null) openPage(routes.overview('local'), { replaces: true })
    else router.history.replace(lastHref)
  }, [isLoaded, settings.hasSeenWelcome, openPage, router])
  return null
}
