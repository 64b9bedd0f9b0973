import type { ConnectionId } from '#contract/values'
import { linkTo, type PageRoute, pageRoutes, routes, type Target } from '../../../navigation/routes.ts'
import type { ConnectCluster } from '../connect-cluster.ts'

export const mirrorRoutes = {
  create: { name: 'newMirror', path: '/c/$connectionId/new-mirror' },
  mirror: pageRoutes.mirror,
} as const satisfies Record<string, PageRoute>

/** Without a connector, links to the page that creates a mirror. */
export function linkToMirror({ connectionId, connectUrl }: ConnectCluster, connector?: string): Target {
  const search = connectUrl === undefined ? {} : { url: connectUrl }
  return connector === undefined
    ? linkTo(mirrorRoutes.create, { connectionId }, search)
    : linkTo(mirrorRoutes.mirror, { connectionId, connector }, search)
}

/** Opens the records of a partition from an offset on. */
export function linkToRecords(
  connectionId: ConnectionId,
  {
    topic,
    partition,
    offset,
  }: { readonly topic: string; readonly partition: number; readonly offset: number },
): Target {
  return routes.topic(connectionId, topic, { since: `offset ${offset}`, parts: String(partition) })
}
