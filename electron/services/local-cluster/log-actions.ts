/** Writes the actions on local clusters to the activity log. */
import { describeError } from '#broker/base'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import type { RecordActivity } from '../../engines/cluster/index.ts'
import type { LocalClusters } from './local-clusters.ts'

type Service = AppServices['localCluster']
type Description = readonly [action: string, objectName: string | typeof CLUSTER, after?: string]

/** Stands for the name of the cluster. */
const CLUSTER = null
const NODE_ACTIONS = { start: 'Start', stop: 'Stop', kill: 'Kill', restart: 'Restart', unfreeze: 'Unfreeze' }

export function logActions(
  service: Service,
  clusters: LocalClusters,
  recordActivity: RecordActivity,
): Service {
  const logged =
    <Input extends { readonly connectionId?: ConnectionId | undefined }, Output>(
      run: (input: Input, context: CallContext) => Promise<Output>,
      describe: (input: Input) => Description,
    ) =>
    async (input: Input, context: CallContext) => {
      const [action, objectName, after = null] = describe(input)
      const { connectionId = LOCAL_CONNECTION_ID } = input
      const entry = {
        connectionId,
        action,
        objectName: objectName ?? clusters.get(connectionId).settings.read().name,
        before: null,
        after,
        command: null,
      }
      try {
        const output = await run(input, context)
        recordActivity({ ...entry, error: null })
        return output
      } catch (error) {
        recordActivity({ ...entry, error: describeError(error) })
        throw error
      }
    }
  const recordCreation = ({ connectionId, settings }: Awaited<ReturnType<Service['create']>>) =>
    recordActivity({
      connectionId: ConnectionId.parse(connectionId),
      action: 'Create cluster',
      objectName: settings.name,
      before: null,
      after: null,
      command: null,
      error: null,
    })
  return {
    ...service,
    create: async (input, context) => {
      const status = await service.create(input, context)
      recordCreation(status)
      return status
    },
    openProject: async (input, context) => {
      const status = await service.openProject(input, context)
      if (status.isNew) recordCreation(status)
      return status
    },
    remove: logged(service.remove, () => ['Delete cluster', CLUSTER]),
    removeSnapshot: logged(service.removeSnapshot, ({ connectionId, snapshotId }) => [
      'Delete snapshot',
      clusters.get(connectionId).snapshots.get(snapshotId).name,
    ]),
    start: logged(service.start, () => ['Start cluster', CLUSTER]),
    stop: logged(service.stop, () => ['Stop cluster', CLUSTER]),
    node: logged(service.node, ({ action, nodeId }) => [`${NODE_ACTIONS[action]} node`, `node ${nodeId}`]),
    freeze: logged(service.freeze, ({ nodeId, seconds }) => [
      'Freeze node',
      `node ${nodeId}`,
      `${seconds} s`,
    ]),
    rollingRestart: logged(service.rollingRestart, () => ['Rolling restart', CLUSTER]),
    addBroker: logged(service.addBroker, () => ['Add broker', CLUSTER]),
    removeBroker: logged(service.removeBroker, ({ nodeId }) => ['Remove broker', `node ${nodeId}`]),
    cutOff: logged(service.cutOff, ({ groups }) =>
      groups.length === 0
        ? ['Heal network', CLUSTER]
        : ['Split network', CLUSTER, groups.map((nodeIds) => nodeIds.join(', ')).join(' | ')],
    ),
    slowDisk: logged(service.slowDisk, ({ nodeId, latencyMs }) => [
      'Slow disk',
      `node ${nodeId}`,
      latencyMs === 0 ? 'off' : `${latencyMs} ms`,
    ]),
    allowContainers: logged(service.allowContainers, ({ bindHost }) => [
      'Allow containers',
      CLUSTER,
      bindHost ?? 'off',
    ]),
    setRacks: logged(service.setRacks, ({ racks }) => ['Set racks', CLUSTER, racks.join(', ') || 'none']),
    delayRacks: logged(service.delayRacks, ({ delayMs }) => ['Delay racks', CLUSTER, `${delayMs} ms`]),
    rack: logged(service.rack, ({ rack, action }) => [
      action === 'lose' ? 'Lose rack' : 'Restore rack',
      rack,
    ]),
    removeDemo: logged(service.removeDemo, () => ['Remove the demo', CLUSTER]),
    reset: logged(service.reset, () => ['Delete all data', CLUSTER]),
    secure: logged(service.secure, ({ isSecured }) => ['Secure cluster', CLUSTER, isSecured ? 'on' : 'off']),
  }
}
