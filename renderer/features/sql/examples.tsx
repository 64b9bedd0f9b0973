import { useQuery } from '@tanstack/react-query'
import { Play } from 'lucide-react'
import { isPlumbing } from '#contract/kafka/topics'
import { isLocalId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { quoteIfNeeded } from './completion.ts'

const SHOP_TOPICS = ['orders', 'customers', 'shipments', 'clicks', 'orders.dead-letters']
const SHOP_EXAMPLES = [
  {
    title: 'Revenue per minute',
    text: "SELECT date_trunc('minute', placedAt) AS minute,\n       count(*) AS orders,\n       sum(totalCents) * 0.01 AS revenue\nFROM orders\nGROUP BY ALL\nORDER BY minute;",
  },
  {
    title: 'Customers without an order',
    text: 'SELECT c._key AS customer,\n       arg_max(c.name, c._offset) AS name\nFROM customers AS c\nANTI JOIN orders AS o\n  ON o.customer = c._key\nGROUP BY ALL;',
  },
]
const GROUPS_EXAMPLE = {
  title: 'Slowest consumer group',
  text: 'SELECT group_id, state, members, lag\nFROM kafka.groups\nORDER BY lag DESC;',
}
const TOPICS_EXAMPLE = {
  title: 'Largest topics',
  text: 'SELECT topic, records, size_bytes\nFROM kafka.topics\nORDER BY size_bytes DESC;',
}

/** Shows example queries that can run on the current connection. */
export function Examples({ onQuery }: { readonly onQuery: (text: string) => void }) {
  const firstTopicExamples = useTopicNames()
    .slice(0, 1)
    .map((name) => ({
      title: `Records of ${name}`,
      text: `SELECT *\nFROM ${quoteIfNeeded(name)}\nLIMIT 100;`,
    }))
  const examples = useHasDemoShop() ? SHOP_EXAMPLES : [...firstTopicExamples, TOPICS_EXAMPLE]
  return <ExampleList examples={[...examples, GROUPS_EXAMPLE]} onQuery={onQuery} />
}

export function useHasDemoShop(): boolean {
  const topicNames = useTopicNames()
  return isLocalId(useConnectionId()) && SHOP_TOPICS.every((name) => topicNames.includes(name))
}

export function ExampleList({
  examples,
  onQuery,
}: {
  readonly examples: readonly { readonly title: string; readonly text: string }[]
  readonly onQuery: (text: string) => void
}) {
  return (
    <section className="sql-examples">
      <h2 className="section-title">Run an example</h2>
      <div>
        {examples.map(({ title, text }) => (
          <button key={title} type="button" onClick={() => onQuery(`-- ${title}\n${text}`)}>
            <strong className="row">
              <Play size={13} />
              {title}
            </strong>{' '}
            <code className="mono secondary">{text}</code>
          </button>
        ))}
      </div>
    </section>
  )
}

function useTopicNames(): string[] {
  return (useQuery(topicQueries.list(useClient(), useConnectionId())).data ?? []).flatMap((topic) =>
    isPlumbing(topic) ? [] : topic.name,
  )
}
