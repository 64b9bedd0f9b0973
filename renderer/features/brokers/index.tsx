import { Server } from 'lucide-react'
import type { ClusterSummary } from '#contract/kafka/brokers'
import { formatBrokerAddress } from '../../domain/cluster/broker-address.ts'
import {
  type PaletteTargetSource,
  useResourcePaletteTargets,
} from '../../domain/lists/use-palette-targets.ts'
import { brokerQueries } from '../../domain/requests/queries.ts'
import type { Feature, PaletteTarget } from '../../navigation/feature.ts'
import { linkTo, pageRoutes, routes } from '../../navigation/routes.ts'
import { BrokersPage } from './brokers-page.tsx'

/** The page that shows the brokers of the current cluster and their configuration. */
export const brokersFeature: Feature = {
  pages: [{ route: pageRoutes.brokers, component: BrokersPage, title: () => 'Brokers', icon: <Server /> }],
  navItem: {
    label: 'Brokers',
    keywords: 'nodes replicas transactions quorum kraft',
    icon: <Server />,
    order: 40,
    section: 'cluster',
    target: (connectionId) => routes.brokers(connectionId),
  },
  useCommands: ({ connectionId, openPage }) => [
    {
      id: 'brokers.balance',
      title: 'Balance the brokers',
      keywords: 'rebalance balancer reassign drain replication factor',
      run: () => openPage(linkTo(pageRoutes.brokers, { connectionId }, { view: 'balancer' })),
    },
  ],
  usePaletteTargets,
}

const BROKER_TARGETS: PaletteTargetSource<ClusterSummary> = {
  queryOptionsFor: brokerQueries.summary,
  toTargets: ({ brokers }, connectionId) =>
    brokers.map(({ id, host, port }) => ({
      id: `broker:${id}`,
      label: `Broker ${id} ${formatBrokerAddress({ host, port })}`,
      kind: 'Broker',
      target: routes.brokers(connectionId, { broker: id }),
    })),
}

function usePaletteTargets(): readonly PaletteTarget[] {
  return useResourcePaletteTargets(BROKER_TARGETS)
}
