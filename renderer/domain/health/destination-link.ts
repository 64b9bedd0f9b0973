import type { Destination } from '#contract/kafka/health'
import { isLocalId } from '#contract/values'
import { linkTo, pageRoutes, routes, type Target } from '../../navigation/routes.ts'

export function getDestinationLink(
  destination: Destination,
  connectionId: string,
): { readonly label: string; readonly target: Target } {
  switch (destination.page) {
    case 'group':
      if (destination.tab !== undefined)
        return {
          label: 'Show records',
          target: routes.group(connectionId, destination.groupId, { tab: destination.tab }),
        }
      return { label: 'Open group', target: routes.group(connectionId, destination.groupId) }
    case 'client':
      return { label: 'Open client', target: routes.client(connectionId, destination.client) }
    case 'broker':
      return { label: 'Open broker', target: routes.brokers(connectionId, { broker: destination.brokerId }) }
    case 'connector':
    case 'mirror': {
      const { page, id: connector, connectUrl: url } = destination
      return {
        label: `Open ${page}`,
        target: linkTo(pageRoutes[page], { connectionId, connector }, url === undefined ? {} : { url }),
      }
    }
    case 'query':
      return { label: 'Open query', target: routes.streamQuery(connectionId, destination.id) }
    case 'topic':
      return {
        label: 'Open topic',
        target: routes.topic(connectionId, destination.topic, { tab: 'partitions' }),
      }
    case 'deadLetters':
      return { label: 'Show causes', target: routes.deadLetters(connectionId, destination.topic) }
    case 'balancer':
      return {
        label: 'Open balancer',
        target: linkTo(pageRoutes.brokers, { connectionId }, { view: 'balancer' }),
      }
    case 'alerts':
      return { label: 'Show alerts', target: routes.metrics(connectionId, { view: 'alerts' }) }
    case 'brokers':
      return { label: 'Open brokers', target: routes.brokers(connectionId) }
    case 'partitions':
      return {
        label: 'Show partitions',
        target: linkTo(pageRoutes.brokers, { connectionId }, { view: 'map' }),
      }
    case 'localCluster':
      return isLocalId(connectionId)
        ? { label: 'Show events', target: routes.localCluster() }
        : { label: 'Open brokers', target: routes.brokers(connectionId) }
  }
}
