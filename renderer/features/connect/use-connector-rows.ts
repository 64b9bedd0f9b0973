import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { type Connector } from '#contract/kafka/connect'
import { describeMissingRoles } from '#logic/health/mirror-problems'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { type Target } from '../../navigation/routes.ts'
import { linkToConnect, POLL_INTERVAL_MS, useConnectCluster } from './connect-cluster.ts'
import { linkToMirror } from './mirror/mirror-links.ts'

export type ConnectorRow = Connector & {
  readonly title: string
  readonly link: Target
  /** Set for a mirror that lacks a connector, unless another one has failed. */
  readonly lack?: ReturnType<typeof describeMissingRoles>
}

/** The connectors of a mirror become one row of the type `mirror`, with their worst state. */
export function useConnectorRows(connectors: readonly Connector[] | undefined): ConnectorRow[] | undefined {
  const { connectionId, connectUrl } = useConnectCluster()
  const hasMirrors = connectors?.some(({ config }) => config['connector.class']?.includes('Mirror')) ?? false
  const { data: mirrors } = useQuery({
    ...contractQuery(useClient(), 'mirror.list', { connectionId, connectUrl }),
    enabled: hasMirrors,
    refetchInterval: POLL_INTERVAL_MS,
  })
  return useMemo(() => {
    const cluster = { connectionId, connectUrl }
    const mirrorOf = ({ name }: Connector) =>
      hasMirrors ? mirrors?.find((each) => each.connectors.some((part) => part.name === name)) : undefined
    return connectors?.flatMap((connector) => {
      const mirror = mirrorOf(connector)
      if (mirror === undefined)
        return {
          ...connector,
          title: connector.name,
          link: linkToConnect(cluster, { connector: connector.name }),
        }
      if (mirror.connector !== connector.name) return []
      const parts = connectors.filter((each) => mirrorOf(each) === mirror)
      const { state, failure } =
        parts.find((each) => each.state === 'FAILED') ??
        parts.find((each) => each.state !== 'RUNNING') ??
        connector
      return {
        ...connector,
        state,
        failure,
        type: 'mirror',
        lack: state === 'FAILED' ? null : describeMissingRoles(mirror),
        tasks: parts.flatMap(({ tasks }) => tasks),
        title: mirror.name,
        link: linkToMirror(cluster, connector.name),
      }
    })
  }, [connectors, mirrors, hasMirrors, connectionId, connectUrl])
}
