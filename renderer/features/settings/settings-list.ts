import type { PaletteTarget } from '../../navigation/feature.ts'
import { routes } from '../../navigation/routes.ts'

/** The label of each setting, by its section and id. */
export const SETTING_LABELS = {
  Appearance: { theme: 'Theme', density: 'Rows', timeZone: 'Times' },
  'Local cluster': {
    startsLocalCluster: 'Start with Loupe',
    localBrokerCount: 'Brokers',
    demoData: 'Demo data',
  },
  Messages: {
    scanLimit: 'Records per scan',
    keptRecords: 'Memory for remote records',
    masking: 'Mask sensitive data',
  },
  'Coding assistants': { mcp: 'MCP server', masksForAssistants: 'Mask records for assistants' },
} as const

/** One command palette entry for each setting. */
export const SETTING_TARGETS: readonly PaletteTarget[] = Object.entries(SETTING_LABELS).flatMap(
  ([section, settings]) =>
    Object.entries(settings).map(([setting, label]) => ({
      id: `setting:${setting}`,
      label: `${section}: ${label}`,
      kind: 'Setting',
      target: routes.settings({ setting }),
    })),
)
