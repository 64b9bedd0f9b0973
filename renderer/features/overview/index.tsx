import { Gauge } from 'lucide-react'
import { useWorkloadTargets } from '../../domain/health/use-workload-targets.ts'
import type { Feature } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { OverviewPage } from './overview-page.tsx'

/** The overview of a cluster. */
export const overviewFeature: Feature = {
  pages: [{ route: pageRoutes.overview, component: OverviewPage, title: () => 'Overview', icon: <Gauge /> }],
  usePaletteTargets: useWorkloadTargets,
  navItem: {
    label: 'Overview',
    keywords: 'health status problems attention',
    icon: <Gauge />,
    order: 10,
    target: (connectionId) => routes.overview(connectionId),
  },
}
