import { useQuery } from '@tanstack/react-query'
import { AppError } from '#contract/errors'
import { type Connector } from '#contract/kafka/connect'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { errorMessage, isRefusalError } from '../../../domain/requests/describe-error.tsx'
import { Count } from '../../../domain/values/values.tsx'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { Section } from '../../../ui/layout/section.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { useConnectCluster } from '../connect-cluster.ts'

const MAX_CAUSES = 4
const REFRESH_MS = 30_000

/** A source has no dead letters, so it shows those of the sinks that read its topics. */
export function DeadLetterSection({
  connector,
  topics,
}: {
  readonly connector: Connector
  readonly topics: readonly string[]
}) {
  const isSource = connector.type === 'source'
  const others =
    useQuery({ ...contractQuery(useClient(), 'connect.list', useConnectCluster()), enabled: isSource }).data
      ?.connectors ?? []
  const sinks = isSource
    ? others.filter(({ config }) =>
        config['topics']?.split(',').some((topic) => topics.includes(topic.trim())),
      )
    : [connector]
  const names = [...new Set(sinks.flatMap(({ config }) => config['errors.deadletterqueue.topic.name'] || []))]
  return (
    <Section title="Dead letters" remark={isSource && 'From the sinks that list these topics'}>
      {names.length === 0 && <p className="muted">No dead letter topic is set.</p>}
      {names.map((topic) => (
        <Causes key={topic} topic={topic} />
      ))}
    </Section>
  )
}

function Causes({ topic }: { readonly topic: string }) {
  const { connectionId } = useConnectCluster()
  const { data, error } = useQuery({
    ...contractQuery(useClient(), 'recovery.deadLetters', { connectionId, topic, headerNames: null }),
    refetchInterval: ({ state }) => !isRefusalError(state.error) && REFRESH_MS,
    retry: false,
  })
  if (data === undefined)
    return (
      error && (
        <p className="muted">
          {error instanceof AppError && error.code === 'not-found'
            ? `${topic} has no records.`
            : errorMessage(error)}
        </p>
      )
    )
  const causes = [
    ...Map.groupBy(data.letters, ({ message, cause }) => message ?? cause ?? 'No header names the cause'),
  ].sort(([, a], [, b]) => b.length - a.length)
  return (
    <PlainTable label={`Dead letters in ${topic}`} headers={['Most frequent causes', '#Records']}>
      <tr>
        <td data-wraps>
          <PageLink to={routes.deadLetters(connectionId, topic)}>Show or replay {topic}</PageLink>
        </td>
        <td data-numeric>
          {data.rest.length + data.caveats.length > 0 && '≥ '}
          <Count value={data.letters.length} />
        </td>
      </tr>
      {causes.slice(0, MAX_CAUSES).map(([cause, letters]) => (
        <tr key={cause}>
          <td data-wraps>{cause}</td>
          <td data-numeric>
            <Count value={letters.length} />
          </td>
        </tr>
      ))}
    </PlainTable>
  )
}
