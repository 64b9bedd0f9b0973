import { useMutation } from '@tanstack/react-query'
import type { NodeAction } from '#contract/local-cluster'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'

/**
 * Returns the mutations that control the local cluster. The resulting state changes arrive through the cluster status
 * stream.
 */
export function useClusterActions() {
  const client = useClient()
  return {
    start: useMutation({
      mutationFn: (brokerCount?: number) =>
        client.localCluster.start(brokerCount === undefined ? {} : { brokerCount }),
    }),
    stop: useMutation({ mutationFn: () => client.localCluster.stop({}) }),
    node: useMutation({
      mutationFn: (input: { readonly nodeId: number; readonly action: NodeAction }) =>
        client.localCluster.node(input),
    }),
    add: useMutation({ mutationFn: () => client.localCluster.addBroker({}) }),
    elect: useMutation({
      mutationFn: () => client.brokers.electPreferred({ connectionId: LOCAL_CONNECTION_ID }),
    }),
    reset: useMutation({ mutationFn: (confirmation: string) => client.localCluster.reset({ confirmation }) }),
    secure: useMutation({ mutationFn: (isSecured: boolean) => client.localCluster.secure({ isSecured }) }),
    allowContainers: useMutation({
      mutationFn: (bindHost: string | null) => client.localCluster.allowContainers({ bindHost }),
    }),
    demo: useMutation({ mutationFn: (isEnabled: boolean) => client.localCluster.demo({ isEnabled }) }),
  }
}
