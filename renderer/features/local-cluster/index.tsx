import { Boxes, FlaskConical } from 'lucide-react'
import type { LocalNode } from '#contract/kafka/local-cluster'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { useLocalCluster } from '../../domain/local-cluster/local-cluster-context.tsx'
import { openNodeDialog } from '../../domain/local-cluster/node-action-dialog.tsx'
import { nodesByRole } from '../../domain/local-cluster/node-name.ts'
import { findRollingRestartProblem } from '../../domain/local-cluster/rolling-restart.tsx'
import type { Command, CommandContext, Feature } from '../../navigation/feature.ts'
import { linkTo, pageRoutes, routes } from '../../navigation/routes.ts'
import { ExperimentsPage } from './experiments/experiments-page.tsx'
import { experimentsRoute } from './experiments/route.ts'
import { LocalClusterBadge } from './local-cluster-badge.tsx'
import { LocalClusterPage } from './local-cluster-page.tsx'
import { canBeStarted } from './node-status.ts'
import { useClusterActions } from './queries.ts'

/** The page of the local cluster, and commands to start and stop it. */
export const localClusterFeature: Feature = {
  pages: [
    {
      route: pageRoutes.localCluster,
      component: LocalClusterPage,
      title: () => 'Local clusters',
      icon: <Boxes />,
    },
    {
      route: experimentsRoute,
      component: ExperimentsPage,
      title: () => 'Experiments',
      icon: <FlaskConical />,
    },
  ],
  navItem: {
    label: 'Local clusters',
    keywords: 'snapshots backup restore tiered storage',
    icon: <Boxes />,
    order: 80,
    target: () => routes.localCluster(),
    Badge: LocalClusterBadge,
    section: 'global',
  },
  useCommands,
}

function useCommands({ openPage }: CommandContext): readonly Command[] {
  const status = useLocalCluster()
  const { start, stop, node, add } = useClusterActions()
  const isStopped = status?.state === 'stopped' || status?.state === 'failed'
  const name =
    status === undefined || status.connectionId === LOCAL_CONNECTION_ID
      ? 'local cluster'
      : `local cluster ${status.settings.name}`
  return [
    {
      id: 'cluster.start',
      title: `Start ${name}`,
      disabledReason: status !== undefined && canBeStarted(status) ? null : 'The cluster is already running.',
      run: () => start.mutate(undefined),
    },
    {
      id: 'cluster.stop',
      title: `Stop ${name}`,
      disabledReason: isStopped ? 'The cluster is stopped.' : null,
      run: () => stop.mutate(),
    },
    {
      id: 'cluster.add',
      title: `Add broker to ${name}`,
      disabledReason: isStopped ? 'The cluster is stopped.' : null,
      run: () => add.mutate(),
    },
    {
      id: 'cluster.roll',
      title: `Rolling restart of ${name}…`,
      disabledReason: findRollingRestartProblem(status),
      run: () => openPage(routes.localCluster({ dialog: 'rolling-restart' })),
    },
    {
      id: 'cluster.create',
      title: 'New local cluster…',
      run: () => openPage(routes.localCluster({ dialog: 'create' })),
    },
    {
      id: 'cluster.compose',
      title: 'New local cluster from a Compose file…',
      keywords: 'docker',
      run: () => openPage(routes.localCluster({ dialog: 'compose' })),
    },
    {
      id: 'cluster.experiments',
      title: 'Run an experiment…',
      keywords: 'failure lab acks idempotence',
      run: () => openPage(linkTo(experimentsRoute)),
    },
    ...nodesByRole(isStopped ? [] : (status?.nodes ?? [])).brokers.flatMap((broker) =>
      brokerCommands(broker, () => node.mutate({ nodeId: broker.id, action: 'start' })),
    ),
  ]
}

function brokerCommands(node: LocalNode, start: () => void): readonly Command[] {
  const id = `broker.${node.id}`
  const commonFields = { keywords: 'local cluster node failure crash', isForOneResource: true }
  if (node.state === 'stopped' || node.state === 'failed')
    return [{ id: `${id}.start`, title: `Start broker ${node.id}`, ...commonFields, run: start }]
  return (['kill', 'restart', 'stop'] as const).map((action) => ({
    id: `${id}.${action}`,
    title: `${action.charAt(0).toUpperCase()}${action.slice(1)} broker ${node.id}…`,
    ...commonFields,
    run: () => openNodeDialog({ action, node }),
  }))
}
