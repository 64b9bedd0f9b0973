import { useQuery } from '@tanstack/react-query'
import { memo } from 'react'
import { matchesFilter } from '#broker/data'
import { quoteName } from '#broker/ecosystem/ksql/language/index'
import type { KsqlSource } from '#contract/kafka/ksql'
import { isPlumbing } from '#contract/kafka/topics'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { NameTree, type TreeRow } from '../../../domain/lists/name-tree.tsx'
import { topicQueries } from '../../../domain/requests/queries.ts'
import { asStringList, asText } from '../../../lib/local-store.ts'
import { usePageState } from '../../../navigation/page-state.ts'
import { FilterBox } from '../../../ui/fields/filter-box.tsx'

interface SourcesTreeProps {
  /** What a topic becomes: a stream, or a table of Flink. */
  readonly declares: 'stream' | 'table'
  readonly sources: readonly KsqlSource[]
  readonly onInsert: (text: string) => void
  readonly onQuery: (text: string) => void
  readonly onCreateStream: (topic: string) => void
}

/** Lists the streams and tables with their columns, and the topics that have neither. */
export const SourcesTree = memo(function SourcesTree({
  declares,
  sources,
  onInsert,
  onQuery,
  onCreateStream,
}: SourcesTreeProps) {
  const [text, setText] = usePageState('sideFilter', '', asText)
  const [openNames, setOpenNames] = usePageState<readonly string[]>('openSources', [], asStringList)
  const topics = useQuery(topicQueries.list(useClient(), useConnectionId())).data ?? []
  const matches = ({ name }: { readonly name: string }) => matchesFilter(name, text.trim())
  const insertAction = (name: string) => ({
    id: 'insert',
    label: 'Insert the name',
    onSelect: () => onInsert(quoteName(name)),
  })
  const rowsOfSource = ({ name, columns, topic }: KsqlSource): TreeRow[] => [
    {
      id: name,
      depth: 1,
      label: name,
      kind: 'name',
      hint: `${name}, on the topic ${topic}`,
      isOpen: openNames.includes(name),
      getActions: () => [
        insertAction(name),
        {
          id: 'query',
          label: 'Show its changes',
          onSelect: () => onQuery(`SELECT * FROM ${quoteName(name)} EMIT CHANGES;`),
        },
      ],
    },
    ...(openNames.includes(name) ? columns : []).map(
      (column): TreeRow => ({
        id: `${name} ${column.name}`,
        depth: 2,
        label: column.name,
        kind: 'name',
        detail: `${column.type.replace(/[(<].*/s, '').toLowerCase()}${column.isKey ? ', key' : ''}`,
        hint: `${column.name} ${column.type}`,
        getActions: () => [insertAction(column.name)],
      }),
    ),
  ]
  const section = (label: string, rows: readonly TreeRow[]): TreeRow[] =>
    rows.length === 0 ? [] : [{ id: ` ${label}`, depth: 0, label, kind: 'message' }, ...rows]
  const sourceRows = (kind: KsqlSource['kind']) =>
    sources.filter((source) => source.kind === kind && matches(source)).flatMap(rowsOfSource)
  const topicRows = topics
    .filter(
      (topic) =>
        matches(topic) && !isPlumbing(topic) && !sources.some((source) => source.topic === topic.name),
    )
    .map(
      ({ name }): TreeRow => ({
        id: `  ${name}`,
        depth: 1,
        label: name,
        topic: name,
        kind: 'link',
        hint: `Create a ${declares} from ${name}`,
        getActions: () => [
          {
            id: 'create',
            label: `Create a ${declares} from this topic`,
            onSelect: () => onCreateStream(name),
          },
        ],
      }),
    )
  return (
    <div className="sql-side sql-column">
      <div className="sql-filter">
        <FilterBox
          label="Find a stream or topic"
          placeholder="Find a stream or topic"
          width="100%"
          value={text}
          onChange={setText}
        />
      </div>
      <NameTree
        label="Streams, tables and topics"
        rows={[
          ...section('Streams', sourceRows('STREAM')),
          ...section('Tables', sourceRows('TABLE')),
          ...section(declares === 'stream' ? 'Topics without a stream' : 'Topics', topicRows),
        ]}
        onToggle={(name) =>
          setOpenNames(
            openNames.includes(name) ? openNames.filter((each) => each !== name) : [...openNames, name],
          )
        }
      />
    </div>
  )
})
