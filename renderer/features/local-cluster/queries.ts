import { useMutation } from '@tanstack/react-query'
import type { NodeAction } from '#contract/local-cluster'
import { useClient } from '../../bridge/client-context.tsx'
import { useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'

/**
 * Returns the mutations that control the local cluster. The resulting state changes arrive through the cluster status
 * stream.
 */
export function useClusterActions() {
  const connectionId = useLocalClusterId()
  const client = useClient()
  return {
    start: useMutation({
      mutationFn: (brokerCount?: number) => client.localCluster.start({ connectionId, brokerCount }),
    }),
    stop: useMutation({ mutationFn: () => client.localCluster.stop({ connectionId }) }),
    node: useMutation({
      mutationFn: (input: { readonly nodeId: number; readonly action: NodeAction }) =>
        client.localCluster.node({ connectionId, ...input }),
    }),
    setBrokerCount: useMutation({
      mutationFn: (brokerCount: number) => client.localCluster.configure({ connectionId, brokerCount }),
    }),
    add: useMutation({ mutationFn: () => client.localCluster.addBroker({ connectionId }) }),
    elect: useMutation({
      mutationFn: () => client.brokers.electPreferred({ connectionId }),
    }),
    reset: useMutation({
      mutationFn: (confirmation: string) => client.localCluster.reset({ connectionId, confirmation }),
    }),
    secure: useMutation({
      mutationFn: (isSecured: boolean) => client.localCluster.secure({ connectionId, isSecured }),
    }),
    allowContainers: useMutation({
      mutationFn: (bindHost: string | null) =>
        client.localCluster.allowContainers({ connectionId, bindHost }),
    }),
    demo: useMutation({
      mutationFn: (isEnabled: boolean) => client.localCluster.demo({ connectionId, isEnabled }),
    }),
  }
}
