import { useDocumentVisibility } from '@mantine/hooks'
import { useEffect } from 'react'
import type { DemoService } from '#contract/kafka/local-cluster'
import { useBackgroundClient } from '../../bridge/client-context.tsx'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { useLocalClusters } from '../../domain/local-cluster/local-cluster-context.tsx'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { findPageByPath } from '../features.ts'

const SERVICES_BY_PAGE: Readonly<Record<string, DemoService[]>> = {
  connect: ['connect'],
  streams: ['ksql'],
  dataFlow: ['connect', 'ksql'],
}

/** Tells the demo whether the window is visible, and which of its services the page shows. Renders nothing. */
export function DemoSignals() {
  const client = useBackgroundClient()
  const { pathPattern, params, href } = useCurrentPage()
  // At the launch, the local clusters wait for this, so it follows the first page.
  const isShown = useDocumentVisibility() === 'visible' && href !== '/'
  useLatest(useContractStream('workspace.watchWhileVisible', {}), isShown)
  const services = SERVICES_BY_PAGE[findPageByPath(pathPattern)?.route.name ?? '']
  const connectionId = useLocalClusters().find(
    (each) => each.connectionId === params['connectionId'] && each.demo.isRunning,
  )?.connectionId
  useEffect(() => {
    if (connectionId === undefined || services === undefined) return
    client.localCluster.startDemoServices({ connectionId, services }).catch(() => {}) // the page works without them
  }, [client, connectionId, services])
  return null
}
