import { useQuery } from '@tanstack/react-query'
import { quoteName } from '#broker/ecosystem/ksql/language/index'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { PageLink, useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { LinkButton } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { newQueryLink } from '../query-tabs.ts'
import type { StreamingRun } from './use-streaming-run.ts'

/** What statements without rows have done, with links to what they have created. */
export function RunMessages({ messages, text: script }: StreamingRun) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { data } = useQuery({
    ...contractQuery(useClient(), 'ksql.catalog', { connectionId }),
    enabled: messages.length > 0,
  })
  const sources = data?.sources.filter(({ sql }) => script.includes(sql.replace(/;\s*$/, ''))) ?? []
  return (
    <div className="run-messages" role="status">
      {messages.map((text, index) => {
        const query = data?.queries.find(({ id }) => text.split('. ')[0] === `Created query with ID ${id}`)
        return (
          <Notice key={`${index} ${text}`} tone={query || /^\w+ created\.?$/.test(text) ? 'good' : 'neutral'}>
            <span className="fill">{text}</span>
            {query && <PageLink to={routes.streamQuery(connectionId, query.id)}>Open the query</PageLink>}
          </Notice>
        )
      })}
      {messages.length > 0 &&
        sources.map(({ name }) => (
          <LinkButton
            key={name}
            onClick={() =>
              openPage(
                newQueryLink(connectionId, {
                  engine: 'streaming',
                  draft: `SELECT * FROM ${quoteName(name)} EMIT CHANGES;`,
                }),
              )
            }
          >
            Select from {name}
          </LinkButton>
        ))}
    </div>
  )
}
