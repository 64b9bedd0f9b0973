import { createContext, type ReactNode, useContext } from 'react'
import type { LocalClusterStatus } from '#contract/local-cluster'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'

const LocalClusterContext = createContext<LocalClusterStatus | undefined>(undefined)

/** Subscribes to the status of the local cluster once and shares it with all components. */
export function LocalClusterProvider({ children }: { readonly children: ReactNode }) {
  const openStream = useContractStream('localCluster.watch', {})
  const { latest } = useLatest(openStream)
  return <LocalClusterContext value={latest?.[0]}>{children}</LocalClusterContext>
}

/** Returns the status of the local cluster; undefined while it loads. */
export function useLocalCluster(): LocalClusterStatus | undefined {
  return useContext(LocalClusterContext)
}
