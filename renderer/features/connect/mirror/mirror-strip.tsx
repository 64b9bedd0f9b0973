import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { PageLink } from '../../../navigation/navigation.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { POLL_INTERVAL_MS, useConnectCluster } from '../connect-cluster.ts'
import { linkToMirror } from './mirror-links.ts'
import { MirrorFlow, MirrorState } from './mirror-parts.tsx'

/** The mirrors above the list of connectors, which reports a worker that does not answer. */
export function MirrorStrip() {
  const cluster = useConnectCluster()
  const { data: mirrors = [] } = useQuery({
    ...contractQuery(useClient(), 'mirror.list', cluster),
    refetchInterval: POLL_INTERVAL_MS,
  })
  if (mirrors.length === 0) return null
  return (
    <div className="mirror-strip">
      <PlainTable isFullBleed label="Mirrors" headers={['Mirror', 'State', 'Clusters', 'Topics']}>
        {mirrors.map((mirror) => (
          <tr key={mirror.connector}>
            <td>
              <PageLink className="mono" to={linkToMirror(cluster, mirror.connector)}>
                {mirror.name}
              </PageLink>
            </td>
            <td>
              <MirrorState {...mirror} />
            </td>
            <td>
              <MirrorFlow {...mirror} />
            </td>
            <td className="mono" data-wraps>
              {mirror.topics}
            </td>
          </tr>
        ))}
      </PlainTable>
    </div>
  )
}
