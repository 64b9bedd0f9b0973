/** The words, the icon and the page of each kind of node. */
import { Boxes, CircleHelp, LogIn, type LucideIcon, Plug, Rows3, Users, Workflow } from 'lucide-react'
import type { FlowNode, FlowNodeKind } from '#contract/kafka/flow'
import { getDestinationLink } from '../../domain/health/destination-link.ts'
import { routes, type Target } from '../../navigation/routes.ts'

export const NODE_KINDS: Readonly<
  Record<FlowNodeKind, { noun: string; pluralNoun: string; Icon: LucideIcon }>
> = {
  unknown: { noun: 'producers', pluralNoun: 'producers', Icon: CircleHelp },
  producer: { noun: 'producer', pluralNoun: 'producers', Icon: LogIn },
  source: { noun: 'source', pluralNoun: 'sources', Icon: Plug },
  topic: { noun: 'topic', pluralNoun: 'topics', Icon: Rows3 },
  query: { noun: 'query', pluralNoun: 'queries', Icon: Workflow },
  application: { noun: 'application', pluralNoun: 'applications', Icon: Boxes },
  group: { noun: 'group', pluralNoun: 'groups', Icon: Users },
  sink: { noun: 'sink', pluralNoun: 'sinks', Icon: Plug },
}

/** Returns null for a node that has no page, such as a producer of a remote cluster. */
export function findNodePage(
  connectionId: string,
  node: FlowNode,
): { readonly noun: string; readonly target: Target } | null {
  const { kind, name, connectUrl } = node
  if (kind === 'topic')
    return node.isMissing ? null : { noun: 'topic', target: routes.topic(connectionId, name) }
  if (node.workload)
    return { noun: node.workload.page, target: getDestinationLink(node.workload, connectionId).target }
  if (kind === 'group' || kind === 'application')
    return { noun: 'group', target: routes.group(connectionId, name) }
  if (node.client !== undefined) return { noun: 'client', target: routes.client(connectionId, node.client) }
  if (kind !== 'source' && kind !== 'sink') return null
  return {
    noun: 'connector',
    target: routes.connector(connectionId, name, connectUrl === undefined ? {} : { url: connectUrl }),
  }
}
