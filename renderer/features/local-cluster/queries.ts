import type { NodeAction } from '#contract/kafka/local-cluster'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'

/**
 * Returns the mutations that control the local cluster. The resulting state changes arrive through the cluster status
 * stream.
 */
export function useClusterActions() {
  const connectionId = useLocalClusterId()
  return {
    start: useAction({
      run: ({ client }, brokerCount?: number) => client.localCluster.start({ connectionId, brokerCount }),
    }),
    stop: useAction({ run: ({ client }) => client.localCluster.stop({ connectionId }) }),
    node: useAction({
      run: ({ client }, input: { readonly nodeId: number; readonly action: NodeAction }) =>
        client.localCluster.node({ connectionId, ...input }),
    }),
    setBrokerCount: useAction({
      run: ({ client }, brokerCount: number) => client.localCluster.configure({ connectionId, brokerCount }),
    }),
    add: useAction({ run: ({ client }) => client.localCluster.addBroker({ connectionId }) }),
    elect: useAction({
      run: ({ client }) => client.brokers.electPreferred({ connectionId }),
    }),
    reset: useAction({
      run: ({ client }, confirmation: string) => client.localCluster.reset({ connectionId, confirmation }),
    }),
    secure: useAction({
      run: ({ client }, isSecured: boolean) => client.localCluster.secure({ connectionId, isSecured }),
    }),
    allowContainers: useAction({
      run: ({ client }, bindHost: string | null) =>
        client.localCluster.allowContainers({ connectionId, bindHost }),
    }),
    demo: useAction({
      run: ({ client }, isEnabled: boolean) => client.localCluster.demo({ connectionId, isEnabled }),
    }),
  }
}
