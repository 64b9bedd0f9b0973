import { skipToken, useQuery } from '@tanstack/react-query'
import { formatBytes, plural } from '#broker/data'
import { numberOf } from '#contract/figure'
import type { ExactCopyPlan } from '#contract/kafka/exact-copy'
import type { TopicStats } from '#contract/kafka/topics'
import { isPlumbing, MAX_STATS_TOPICS } from '#contract/kafka/topics'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import { topicQueries } from '../requests/queries.ts'
import type { DraftProps } from './reproduce-draft.ts'

const MAX_OFFERS = 3
const ADD = ' '

interface TopicRow {
  readonly name: string
  readonly remark: string
  readonly isChecked: boolean
  readonly onChange: (isChecked: boolean) => void
  readonly size: { readonly recordCount: number | null; readonly sizeBytes: number | null } | undefined
}

/** The lookup topics, the topics that the user adds, and the internal topics of a Streams application. */
export function TopicsSection({
  draft,
  onChange,
  plan,
}: DraftProps & { readonly plan: ExactCopyPlan | undefined }) {
  const { names, compacted } = useOtherTopics()
  const planned = new Map(plan?.topics.map((topic) => [topic.name, topic]))
  const internalTopics = plan?.internalTopics ?? []
  const toggle = (list: readonly string[], name: string, isIn: boolean) => [
    ...list.filter((each) => each !== name),
    ...(isIn ? [name] : []),
  ]
  const ownRows = (plan?.topics ?? [])
    .filter(
      ({ name, isReadByGroup, isCompacted }) => isReadByGroup && isCompacted && name !== draft.record?.topic,
    )
    .map(
      (topic): TopicRow => ({
        name: topic.name,
        remark: 'the group reads it',
        isChecked:
          !draft.partialTopics.includes(topic.name) &&
          (topic.isWhole || draft.wholeTopics.includes(topic.name)),
        onChange: (isWhole) =>
          onChange({
            wholeTopics: toggle(draft.wholeTopics, topic.name, isWhole),
            partialTopics: toggle(draft.partialTopics, topic.name, !isWhole),
          }),
        size: topic.isWhole ? topic : undefined,
      }),
    )
  const offers = compacted
    .filter(({ name }) => !planned.has(name) || draft.topics.includes(name))
    .slice(0, MAX_OFFERS)
  const otherRows = [...new Set([...offers.map(({ name }) => name), ...draft.topics])].map(
    (name): TopicRow => ({
      name,
      remark: planned.get(name)?.isWhole === false ? 'in the range' : '',
      isChecked: draft.topics.includes(name),
      onChange: (isIn) => onChange({ topics: toggle(draft.topics, name, isIn) }),
      size: planned.get(name) ?? toSize(offers.find((each) => each.name === name)),
    }),
  )
  const rows = [...ownRows, ...otherRows.filter(({ name }) => ownRows.every((row) => row.name !== name))]
  return (
    <section className="reproduce-section" aria-label="Further topics">
      <div className="row">
        <h3 className="nowrap">Further topics</h3>
        <span className="secondary fill">Compacted topics are copied in full.</span>
        <SelectField
          ariaLabel="Add a topic"
          width={170}
          isSearchable
          value={ADD}
          options={[
            { value: ADD, label: 'Add a topic…' },
            ...names.filter((name) => !planned.has(name)).map((name) => ({ value: name, label: name })),
          ]}
          onChange={(name) => name !== ADD && onChange({ topics: toggle(draft.topics, name, true) })}
        />
      </div>
      {rows.length > 0 && (
        <PlainTable label="Further topics" className="reproduce-topics">
          {rows.map(({ name, remark, size, ...box }) => (
            <tr key={name}>
              <td data-wraps>
                <Checkbox label={<span className="mono">{name}</span>} {...box} />
              </td>
              <td className="muted">{remark}</td>
              <td data-numeric>
                {typeof size?.recordCount === 'number' && plural(size.recordCount, 'record')}
              </td>
              <td data-numeric>{typeof size?.sizeBytes === 'number' && formatBytes(size.sizeBytes)}</td>
            </tr>
          ))}
        </PlainTable>
      )}
      {(internalTopics.length > 0 || draft.hasInternalTopics) && (
        <Checkbox
          label={`Copy the state of this Kafka Streams application: ${plural(internalTopics.length, 'internal topic')}`}
          isChecked={draft.hasInternalTopics}
          onChange={(hasInternalTopics) => onChange({ hasInternalTopics })}
        />
      )}
    </section>
  )
}

/** A large cluster offers no compacted topics, because finding them would read the configs of all. */
function useOtherTopics() {
  const client = useClient()
  const connectionId = useConnectionId()
  const { data: topics = [] } = useQuery(topicQueries.list(client, connectionId))
  const names = topics.filter((topic) => !isPlumbing(topic)).map(({ name }) => name)
  const { data: stats = [] } = useQuery({
    ...contractQuery(client, 'topics.stats', { connectionId, names }),
    ...((names.length === 0 || names.length > MAX_STATS_TOPICS) && { queryFn: skipToken }),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
  })
  return { names, compacted: stats.filter(({ cleanupPolicy }) => cleanupPolicy?.includes('compact')) }
}

/** The sizes in this dialog are all estimates. */
function toSize(stats: TopicStats | undefined): TopicRow['size'] {
  return stats && { recordCount: numberOf(stats.records), sizeBytes: numberOf(stats.size) }
}
