/** Sends the calls that act on the nodes of a cluster to `loupe cluster`, while that command runs the cluster. */
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { LocalClusterStatus } from '#contract/kafka/local-cluster'
import type { ConnectionId } from '#contract/values'
import type { LocalClusters } from '../local-clusters.ts'

type Service = AppServices['localCluster']
type Input = { readonly connectionId?: ConnectionId | undefined }

/** The other methods need only the stored files. Those that copy data borrow it (`TerminalLink.borrowData`). */
const FORWARDED = [
  'status',
  'start',
  'reset',
  'setRacks',
  'allowContainers',
  'adminPassword',
  'traffic',
  'node',
  'freeze',
  'rollingRestart',
  'cancelRollingRestart',
  'cutOff',
  'slowDisk',
  'delayRacks',
  'rack',
  'addBroker',
  'removeBroker',
  'cancelBrokerRemoval',
  'demo',
  'startDemoServices',
  'demoPreview',
  'removeDemo',
] as const satisfies readonly (keyof Service)[]

export function forwardToTerminal(service: Service, clusters: LocalClusters): Service {
  const methods = FORWARDED.map((name) => [
    name,
    async (input: Input, { signal }: CallContext) => {
      const cluster = clusters.get(input.connectionId)
      const client = await cluster.terminal?.reach()
      if (!client) return Reflect.apply(service[name], service, [input, { signal }])
      const result: unknown = await Reflect.apply(client.localCluster[name], null, [input, { signal }])
      const { data: status } = LocalClusterStatus.safeParse(result)
      if (status === undefined) return result
      cluster.terminal?.setStatus(status)
      clusters.refresh()
      return clusters.statusOf(cluster)
    },
  ])
  return {
    ...service,
    ...Object.fromEntries(methods),
    async *logs(input, context) {
      const client = await clusters.get(input.connectionId).terminal?.reach()
      yield* client ? client.localCluster.logs(input, context) : service.logs(input, context)
    },
  }
}
