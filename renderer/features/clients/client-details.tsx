import type { ReactNode } from 'react'
import { formatInteger } from '#broker/data'
import type { ApplicationDetail, TopicUse } from '#broker/model'
import { type Observed } from '#contract/kafka/clients'
import { FaultText } from '../../domain/clients/active-faults.tsx'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { GroupLink, TopicLink } from '../../domain/topics/topic-link.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { ApplicationParts } from './application-parts.tsx'

export function ClientDetails({ application }: { readonly application: Observed<ApplicationDetail> }) {
  const { instances, writes, reads, groups, events, errors, registryCalls } = application
  const topicRows = (use: string, topics: readonly TopicUse[]) =>
    topics.map(({ topic, recordCount }) => [<TopicLink key={topic} name={topic} />, use, recordCount])
  const time = (ms: number) => <Timestamp ms={ms} />
  return (
    <PageScroll>
      <ApplicationParts application={application} />
      <Listing
        title="Instances"
        remark="Processes with the same client id on the same host share a row"
        headers={['Client id', 'Host', 'Software', 'Last seen', '#Connections']}
        rows={instances.map((each) => [
          each.clientId,
          each.host,
          each.software || 'Not reported',
          time(each.lastAtMs),
          each.connectionCount,
        ])}
      />
      <Listing
        title="Topics and groups"
        headers={['Name', 'Use', '#Records']}
        rows={[
          ...topicRows('Writes', writes),
          ...topicRows('Reads', reads),
          ...groups.map((groupId) => [<GroupLink key={groupId} groupId={groupId} />, 'Group', '']),
        ]}
      />
      <Listing
        title="Rebalances"
        remark="In the period that the timeline shows"
        headers={['Time', 'Reason']}
        rows={events
          .filter(({ kind }) => kind === 'rebalance')
          .toReversed()
          .map(({ atMs, text }) => [time(atMs), text])}
      />
      <Listing
        title="Errors"
        headers={['Request', 'Error', '#Count']}
        rows={errors.map(({ api, error, count, isInjected }) => [
          api,
          isInjected ? <FaultText key={error}>{error}</FaultText> : error,
          count,
        ])}
      />
      <Listing
        title="Registry calls"
        remark="For all applications, because HTTP requests have no client id"
        headers={['Time', 'User agent', 'Call', '#Status']}
        rows={registryCalls.map(({ atMs, userAgent, call, status, ruleId }) => [
          time(atMs),
          userAgent,
          call,
          ruleId === null ? status : <FaultText key={ruleId}>{status}</FaultText>,
        ])}
      />
    </PageScroll>
  )
}

function Listing({
  title,
  remark,
  headers,
  rows,
}: {
  readonly title: string
  readonly remark?: string
  readonly headers: readonly string[]
  readonly rows: readonly (readonly ReactNode[])[]
}) {
  const format = (cell: ReactNode) => (typeof cell === 'number' ? formatInteger(cell) : cell)
  return (
    <Section title={title} remark={remark}>
      {rows.length === 0 ? (
        <p className="muted">None</p>
      ) : (
        <PlainTable label={title} headers={headers}>
          {rows.map((cells, rowIndex) => (
            <tr key={rowIndex}>
              {cells.map((cell, index) => (
                <td
                  key={headers[index]}
                  data-wraps
                  data-numeric={headers[index]?.startsWith('#') || undefined}
                >
                  {typeof cell === 'string' ? toVisibleText(cell) : format(cell)}
                </td>
              ))}
            </tr>
          ))}
        </PlainTable>
      )}
    </Section>
  )
}
