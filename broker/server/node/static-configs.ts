import type { NodeOptions } from './node-options.ts'

/** Returns true if the node is also a voter of the quorum. */
export function isVoter({ controllers, nodeId }: NodeOptions): boolean {
  return controllers.some((controller) => controller.nodeId === nodeId)
}

/**
 * Returns the static configs, as in `server.properties`. The node id, roles, voters and log directories come from
 * `options`.
 */
export function staticConfigsOf(options: NodeOptions): Map<string, string> {
  const { nodeId, logDirectories, rack, controllers, configs } = options
  const voters = controllers.map(({ nodeId: id, host, port }) => `${id}@${host}:${port}`).join(',')
  return new Map([
    ...configs,
    ['node.id', String(nodeId)],
    ['broker.id', String(nodeId)],
    ['process.roles', isVoter(options) ? 'broker,controller' : 'broker'],
    ['controller.quorum.voters', voters],
    ['log.dir', logDirectories[0] ?? ''],
    ['log.dirs', logDirectories.join(',')],
    ...(rack === null ? [] : [['broker.rack', rack] as const]),
  ])
}
