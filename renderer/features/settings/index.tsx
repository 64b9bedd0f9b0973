import { Settings2 } from 'lucide-react'
import type { Feature } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { SETTING_TARGETS } from './settings-list.ts'
import { SettingsPage } from './settings-page.tsx'

/** The settings page: preferences, connections, and information about this installation. */
export const settingsFeature: Feature = {
  pages: [
    { route: pageRoutes.settings, component: SettingsPage, title: () => 'Settings', icon: <Settings2 /> },
  ],
  navItem: {
    label: 'Settings',
    keywords: 'preferences masking assistants mcp',
    icon: <Settings2 />,
    order: 90,
    target: () => routes.settings(),
    section: 'global',
  },
  usePaletteTargets: () => SETTING_TARGETS,
}
