import { useMemo } from 'react'
import { useConnectionId, useConnections } from '../../domain/connection/connection-context.tsx'
import type { Command, PaletteTarget } from '../../navigation/feature.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { features, navEntries } from '../features.ts'

const NO_TARGETS: readonly PaletteTarget[] = []

export interface PaletteSources {
  readonly pages: readonly PaletteTarget[]
  readonly resources: readonly PaletteTarget[]
  readonly guides: readonly PaletteTarget[]
  readonly commands: readonly Command[]
}

/** Collects pages, connections, Kafka resources and commands. The lists of pages and resources are memoized. */
export function usePaletteSources(): PaletteSources {
  const connectionId = useConnectionId()
  const { profiles } = useConnections()
  const openPage = useOpenPage()
  // The list of features is constant, so the hooks always run in the same order.
  const commands = features.flatMap((feature) => feature.useCommands?.({ connectionId, openPage }) ?? [])
  const targetsPerFeature = features.map((feature) => feature.usePaletteTargets?.(connectionId) ?? NO_TARGETS)
  const { resources = NO_TARGETS, guides = NO_TARGETS } = useMemo(
    () => Object.groupBy(targetsPerFeature.flat(), ({ kind }) => (kind === 'Guide' ? 'guides' : 'resources')),
    targetsPerFeature,
  )
  const connectionTargets = useMemo(
    () =>
      profiles
        .filter(({ id }) => id !== connectionId)
        .map(({ id, name }) => ({
          id: `connection:${id}`,
          label: name,
          kind: 'Connection',
          target: routes.overview(id),
        })),
    [profiles, connectionId],
  )
  const pages = useMemo(
    () => [
      ...navEntries.map((item) => ({
        id: `page:${item.label}`,
        label: item.label,
        kind: 'Page',
        keywords: item.keywords,
        target: item.target(connectionId),
      })),
      ...connectionTargets,
    ],
    [connectionId, connectionTargets],
  )
  return { pages, resources, guides, commands }
}
