import { useQueries, useQuery } from '@tanstack/react-query'
import { quoteStringLiteral } from '#contract/logic/sql/sql-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import { findReferencedTables, quoteIfNeeded, type Vocabulary } from './completion.ts'
import { sqlQueries } from './queries.ts'

/**
 * Loads the table, column and function names for code completion. Loads the names from another connection only if the
 * statement refers to that connection.
 */
export function useVocabulary(text: string): () => Vocabulary {
  const client = useClient()
  const { profiles, currentId } = useConnections()
  const catalog = useQuery(sqlQueries.catalog(client)).data
  const functions = useQuery(sqlQueries.functions(client)).data ?? []
  const tableReferences = findReferencedTables(text).map((reference) => {
    const namedConnection = profiles.find(
      ({ name }) => reference.names.length > 1 && name === reference.names[0],
    )
    return {
      ...reference,
      connectionId: namedConnection?.id ?? currentId,
      table: reference.names.slice(namedConnection === undefined ? 0 : 1).join('.'),
    }
  })
  const connections = profiles.filter(
    ({ id }) => id === currentId || tableReferences.some((reference) => reference.connectionId === id),
  )
  const topicLists = useQueries({ queries: connections.map(({ id }) => topicQueries.list(client, id)) })
  const referencedTopics = connections.flatMap(({ id }, index) =>
    (topicLists[index]?.data ?? [])
      .filter(({ name }) =>
        tableReferences.some((reference) => reference.connectionId === id && reference.table === name),
      )
      .map(({ name }) => ({ id, name })),
  )
  const columnQueries = useQueries({
    queries: referencedTopics.map(({ id, name }) => sqlQueries.columns(client, id, name)),
  })
  return () => ({
    functions,
    tables: [
      ...connections.flatMap(({ id, name }, index) =>
        (topicLists[index]?.data ?? []).map(
          (topic) =>
            [
              (id === currentId ? '' : `${quoteIfNeeded(name)}.`) + quoteIfNeeded(topic.name),
              'topic',
            ] as const,
        ),
      ),
      ...(catalog?.kafkaTables ?? []).map(({ name }) => [`kafka.${name}`, 'cluster state'] as const),
      ...(catalog?.files ?? []).map((name) => [quoteStringLiteral(name), 'file'] as const),
      ...profiles
        .filter(({ id }) => id !== currentId)
        .map(({ name }) => [quoteIfNeeded(name), 'connection'] as const),
    ],
    referencedTables: tableReferences.map((reference) => ({
      ...reference,
      columns:
        catalog?.kafkaTables.find(({ name }) => `kafka.${name}` === reference.table)?.columns ??
        columnQueries[
          referencedTopics.findIndex(
            ({ id, name }) => id === reference.connectionId && name === reference.table,
          )
        ]?.data ??
        [],
    })),
  })
}
