import type { PaletteTarget } from '../../navigation/feature.ts'
import { routes } from '../../navigation/routes.ts'

/** The label of each setting, by its section and id. */
export const SETTINGS = {
  Appearance: { theme: 'Theme', density: 'Rows', timeZone: 'Times' },
  'Local cluster': {
    startsLocalCluster: 'Start with Loupe',
    localBrokerCount: 'Brokers',
    demoData: 'Demo data',
  },
  Messages: { scanLimit: 'Records per scan', masking: 'Mask sensitive data' },
} as const

/** The settings for the command palette. */
export const SETTING_TARGETS: readonly PaletteTarget[] = Object.entries(SETTINGS).flatMap(
  ([section, settings]) =>
    Object.entries(settings).map(([setting, label]) => ({
      id: `setting:${setting}`,
      label: `${section}: ${label}`,
      kind: 'Setting',
      target: routes.settings({ setting }),
    })),
)
