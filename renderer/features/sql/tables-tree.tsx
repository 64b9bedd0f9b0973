import { useQueries, useQuery } from '@tanstack/react-query'
import { matchesFilter } from '#broker/data'
import type { SqlColumn } from '#contract/kafka/sql'
import { isPlumbing } from '#contract/kafka/topics'
import { quoteStringLiteral } from '#logic/sql/sql-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { foldTree } from '../../domain/lists/fold-tree.ts'
import { NameTree, type TreeRow } from '../../domain/lists/name-tree.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { copyText } from '../../lib/clipboard.ts'
import { asStringList } from '../../lib/local-store.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { quoteIfNeeded, shortTypeName } from './completion.ts'
import { sqlQueries } from './queries.ts'
import { useAddFile } from './use-add-file.ts'

export interface TableActions {
  readonly onInsert: (name: string) => void
  readonly onQuery: (text: string) => void
}

interface Table extends Pick<TreeRow, 'id' | 'depth' | 'label' | 'hint' | 'topic'> {
  readonly name: string
  readonly columns: readonly SqlColumn[] | undefined
  readonly error?: unknown
}

/**
 * Shows a tree of the connections, topics, columns and files that SQL can query. The columns of a topic are loaded when
 * the user expands its row.
 */
export function TablesTree({ filter, onInsert, onQuery }: TableActions & { readonly filter: string }) {
  const client = useClient()
  const { profiles, currentId } = useConnections()
  const [openIds, setOpenIds] = usePageState<readonly string[]>('openTables', [currentId], asStringList)
  const isOpen = (id: string) => openIds.includes(id)
  const isWanted = (name: string) => matchesFilter(name, filter)
  const addFile = useAddFile()
  const catalog = useQuery(sqlQueries.catalog(client)).data
  const connections = profiles.toSorted((a, b) => Number(b.id === currentId) - Number(a.id === currentId))
  const topicLists = useQueries({
    queries: connections.map(({ id }) => ({ ...topicQueries.list(client, id), enabled: isOpen(id) })),
  })
  const expandedTopics = connections.flatMap(({ id }) =>
    openIds
      .filter((topicRowId) => isOpen(id) && topicRowId.startsWith(`${id}/`))
      .map((topicRowId) => ({ id, topic: topicRowId.slice(id.length + 1) })),
  )
  const columnQueries = useQueries({
    queries: expandedTopics.map(({ id, topic }) => sqlQueries.columns(client, id, topic)),
  })

  const createInsertAction = (name: string) => ({
    id: 'insert',
    label: 'Insert the name',
    onSelect: () => onInsert(name),
  })
  const createTableActions = (name: string) => () => [
    createInsertAction(name),
    { id: 'rows', label: 'Show 100 rows', onSelect: () => onQuery(`SELECT * FROM ${name} LIMIT 100;`) },
    { id: 'summary', label: 'Summarize the columns', onSelect: () => onQuery(`SUMMARIZE ${name};`) },
  ]
  const createTableRows = ({ name, columns, error, ...table }: Table): TreeRow[] => {
    const isMatch = isWanted(table.label)
    const visibleColumns = (columns ?? []).filter((column) => isMatch || isWanted(column.name))
    if (!isMatch && visibleColumns.length === 0) return []
    const row: TreeRow = {
      ...table,
      kind: 'name',
      isOpen: isOpen(table.id) || !isMatch,
      getActions: createTableActions(name),
    }
    if (!row.isOpen) return [row]
    if (columns === undefined) return [row, loadingOrErrorRow(row, error)]
    return [
      row,
      ...visibleColumns.map(
        (column): TreeRow => ({
          id: `${row.id} ${column.name}`,
          depth: row.depth + 1,
          kind: 'name',
          label: column.name,
          detail: shortTypeName(column.type),
          hint: `${column.name} ${column.type}`,
          getActions: () => [createInsertAction(quoteIfNeeded(column.name))],
        }),
      ),
    ]
  }
  const rows = connections.flatMap(({ id, name }, index): TreeRow[] => {
    const row = { id, depth: 0, label: name, isOpen: isOpen(id) }
    const topics = topicLists[index]?.data
    if (!row.isOpen) return [row]
    if (topics === undefined) return [row, loadingOrErrorRow(row, topicLists[index]?.error)]
    const prefix = id === currentId ? '' : `${quoteIfNeeded(name)}.`
    const clusterStateRow: TreeRow = {
      id: `${id} kafka`,
      depth: 1,
      kind: 'name',
      label: 'kafka',
      detail: 'state',
      isOpen: isOpen(`${id} kafka`) || filter !== '',
    }
    const createTopicRows = (topic: string, depth: number) => {
      const columnsQuery =
        columnQueries[expandedTopics.findIndex((each) => each.id === id && each.topic === topic)]
      return createTableRows({
        id: `${id}/${topic}`,
        depth,
        label: topic,
        topic: id === currentId ? topic : undefined,
        name: prefix + quoteIfNeeded(topic),
        columns: columnsQuery?.data,
        error: columnsQuery?.error,
      })
    }
    const topicNames = topics
      .filter((topic) => !isPlumbing(topic) && (filter === '' || createTopicRows(topic.name, 1).length > 0))
      .map((topic) => topic.name)
    return [
      row,
      ...foldTree(topicNames, {
        id,
        depth: 1,
        // The stored ids are those of the folders that the user has toggled.
        isOpen: (folderId, isOpenByDefault) => filter !== '' || isOpen(folderId) !== isOpenByDefault,
        toRows: createTopicRows,
      }),
      clusterStateRow,
      ...(clusterStateRow.isOpen ? (catalog?.kafkaTables ?? []) : []).flatMap((table) =>
        createTableRows({
          id: `${clusterStateRow.id} ${table.name}`,
          depth: 2,
          label: table.name,
          hint: table.description,
          name: `${prefix}kafka.${table.name}`,
          columns: table.columns,
        }),
      ),
    ]
  })
  const folder = catalog?.filesFolder ?? ''
  const fileRows: TreeRow[] = [
    ...(catalog?.files ?? []).filter(isWanted).map(
      (name): TreeRow => ({
        id: `files ${name}`,
        depth: 1,
        kind: 'name',
        label: name,
        getActions: createTableActions(quoteStringLiteral(name)),
      }),
    ),
    {
      id: 'folder',
      depth: 1,
      kind: 'link',
      label: addFile.label,
      hint: `Queries can read Parquet, CSV and JSON files in ${folder}`,
      getActions: () => [
        { id: 'add', label: addFile.label, onSelect: addFile.run },
        { id: 'copy', label: 'Copy the path of the folder', onSelect: () => void copyText(folder) },
      ],
    },
    ...(addFile.problem === null
      ? []
      : [
          {
            id: 'file-problem',
            depth: 1,
            kind: 'message',
            label: addFile.problem,
            hint: addFile.problem,
          } as const,
        ]),
  ]
  return (
    <NameTree
      label="Tables"
      rows={[
        ...rows,
        { id: 'files', depth: 0, label: 'Files', isOpen: isOpen('files') },
        ...(isOpen('files') ? fileRows : []),
      ]}
      onToggle={(id) =>
        setOpenIds(isOpen(id) ? openIds.filter((candidate) => candidate !== id) : [...openIds, id])
      }
    />
  )
}

function loadingOrErrorRow(parent: TreeRow, error: unknown): TreeRow {
  return {
    id: `${parent.id} waiting`,
    depth: parent.depth + 1,
    kind: 'message',
    label: error ? errorMessage(error) : 'Loading…',
  }
}
