import { useQueries, useQuery } from '@tanstack/react-query'
import { quoteText } from '#contract/sql-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnections } from '../../domain/connection-context.tsx'
import { topicQueries } from '../../domain/queries.ts'
import { sqlName, usedTables, type Vocabulary } from './completion.ts'
import { sqlQueries } from './queries.ts'

/** Loads the names for code completion. Opens another connection only if the statement refers to it. */
export function useVocabulary(text: string): () => Vocabulary {
  const client = useClient()
  const { profiles, currentId } = useConnections()
  const catalog = useQuery(sqlQueries.catalog(client)).data
  const functions = useQuery(sqlQueries.functions(client)).data ?? []
  const uses = usedTables(text).map((use) => {
    const other = profiles.find(({ name }) => use.names.length > 1 && name === use.names[0])
    return {
      ...use,
      connectionId: other?.id ?? currentId,
      table: use.names.slice(other === undefined ? 0 : 1).join('.'),
    }
  })
  const connections = profiles.filter(
    ({ id }) => id === currentId || uses.some((use) => use.connectionId === id),
  )
  const lists = useQueries({ queries: connections.map(({ id }) => topicQueries.list(client, id)) })
  const topics = connections.flatMap(({ id }, index) =>
    (lists[index]?.data ?? [])
      .filter(({ name }) => uses.some((use) => use.connectionId === id && use.table === name))
      .map(({ name }) => ({ id, name })),
  )
  const columns = useQueries({ queries: topics.map(({ id, name }) => sqlQueries.columns(client, id, name)) })
  return () => ({
    functions,
    tables: [
      ...connections.flatMap(({ id, name }, index) =>
        (lists[index]?.data ?? []).map(
          (topic) => [(id === currentId ? '' : `${sqlName(name)}.`) + sqlName(topic.name), 'topic'] as const,
        ),
      ),
      ...(catalog?.kafkaTables ?? []).map(({ name }) => [`kafka.${name}`, 'cluster state'] as const),
      ...(catalog?.files ?? []).map((name) => [quoteText(name), 'file'] as const),
      ...profiles
        .filter(({ id }) => id !== currentId)
        .map(({ name }) => [sqlName(name), 'connection'] as const),
    ],
    used: uses.map((use) => ({
      ...use,
      columns:
        catalog?.kafkaTables.find(({ name }) => `kafka.${name}` === use.table)?.columns ??
        columns[topics.findIndex(({ id, name }) => id === use.connectionId && name === use.table)]?.data ??
        [],
    })),
  })
}
