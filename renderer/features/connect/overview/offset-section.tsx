import { useQuery } from '@tanstack/react-query'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { PageLink } from '../../../navigation/navigation.tsx'
import { Section } from '../../../ui/layout/section.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { linkToConnect, useConnectCluster } from '../connect-cluster.ts'
import { parseConfig } from '../editor/config-text.ts'

const MAX_ROWS = 8
const REFRESH_MS = 5_000

export function OffsetSection({ name }: { readonly name: string }) {
  const cluster = useConnectCluster()
  const query = useQuery({
    ...contractQuery(useClient(), 'connect.offsets', { ...cluster, connector: name }),
    refetchInterval: REFRESH_MS,
  })
  const offsets = query.data ?? []
  return (
    <Section
      title="Offsets"
      remark="A restart continues here"
      help={offsets.length > MAX_ROWS && `The first ${MAX_ROWS} of ${offsets.length} offsets.`}
      aside={
        <PageLink to={linkToConnect(cluster, { connector: name, tab: 'offsets' })}>Edit offsets</PageLink>
      }
    >
      {query.isError && <p className="muted">{errorMessage(query.error)}</p>}
      {query.data?.length === 0 && <p className="muted">The connector has not committed a position.</p>}
      {offsets.length > 0 && (
        <PlainTable label="Offsets" className="connector-offsets" headers={['Partition', 'Stored in Kafka']}>
          {offsets.slice(0, MAX_ROWS).map(({ partition, offset }) => (
            <tr key={partition} className="mono">
              <td>
                <div className="connector-trace">{formatPosition(partition)}</div>
              </td>
              <td>
                <div className="connector-trace">{formatPosition(offset ?? '{}')}</div>
              </td>
            </tr>
          ))}
        </PlainTable>
      )}
    </Section>
  )
}

function formatPosition(json: string): string {
  const fields = parseConfig(json)
  if (typeof fields === 'string') return json
  const { kafka_topic: topic, kafka_partition: partition, kafka_offset: offset, lsn = '' } = fields
  if (topic !== undefined) return `${topic}-${partition}`
  if (/^\d+$/.test(lsn))
    return `LSN ${(BigInt(lsn) >> 32n).toString(16)}/${BigInt.asUintN(32, BigInt(lsn)).toString(16)}`.toUpperCase()
  return (
    offset ??
    Object.entries(fields)
      .map((entry) => entry.join(' '))
      .join('\n')
  )
}
