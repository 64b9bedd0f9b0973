import { ChartLine } from 'lucide-react'
import { lazy, Suspense } from 'react'
import type { Command, CommandContext, Feature } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { Page } from '../../ui/layout/page.tsx'

const MetricsPage = lazy(async () => ({ default: (await import('./metrics-page.tsx')).MetricsPage }))

/** Dashboards, alerts and MBeans. */
export const metricsFeature: Feature = {
  pages: [{ route: pageRoutes.metrics, component: LazyPage, title: () => 'Metrics', icon: <ChartLine /> }],
  navItem: {
    label: 'Metrics',
    keywords: 'alerts charts dashboards jmx',
    icon: <ChartLine />,
    order: 58,
    target: (connectionId) => routes.metrics(connectionId),
  },
  useCommands,
}

function LazyPage() {
  return (
    <Suspense fallback={<Page title="Metrics">{null}</Page>}>
      <MetricsPage />
    </Suspense>
  )
}

function useCommands({ connectionId, openPage }: CommandContext): readonly Command[] {
  return [
    {
      id: 'metrics.alerts',
      title: 'Show alerts',
      keywords: 'rule webhook silence',
      run: () => openPage(routes.metrics(connectionId, { view: 'alerts' })),
    },
    {
      id: 'metrics.mbeans',
      title: 'Browse MBeans',
      keywords: 'jmx jolokia prometheus',
      run: () => openPage(routes.metrics(connectionId, { view: 'mbeans' })),
    },
  ]
}
