import { useCallbackRef } from '@mantine/hooks'
import { useQueries, useQuery } from '@tanstack/react-query'
import { quoteStringLiteral } from '#logic/sql/sql-text'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'
import type { Suggestions } from '../../ui/code-editor/code-editor-props.ts'
import { findReferencedTables, quoteIfNeeded, suggest, type Vocabulary } from './completion.ts'
import { sqlQueries } from './queries.ts'

const MAX_WAIT_MS = 30_000
const CHECK_INTERVAL_MS = 50

type LoadingVocabulary = Vocabulary & { readonly isLoading: boolean }

/**
 * Loads the table, column and function names for code completion. Loads the names from another connection only if the
 * statement refers to that connection.
 */
export function useVocabulary(text: string): () => LoadingVocabulary {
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
  return useCallbackRef(() => ({
    isLoading: [...topicLists, ...columnQueries].some(({ isLoading }) => isLoading),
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
  }))
}

/** If nothing matches while names are loading, waits for them, so that the editor does not say "No suggestions". */
export async function suggestWhenLoaded(
  getVocabulary: () => LoadingVocabulary,
  line: string,
  caret: number,
): Promise<Suggestions> {
  const isSettled = () => {
    if (!getVocabulary().isLoading) return true
    const { start, items } = suggest(getVocabulary(), line, caret)
    const typed = line.slice(start, caret).toLowerCase()
    return items.some(({ label }) => label.toLowerCase().startsWith(typed))
  }
  for (let waitedMs = 0; waitedMs < MAX_WAIT_MS && !isSettled(); waitedMs += CHECK_INTERVAL_MS)
    await new Promise((resolve) => setTimeout(resolve, CHECK_INTERVAL_MS))
  return suggest(getVocabulary(), line, caret)
}
