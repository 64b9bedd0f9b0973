import { queryOptions } from '@tanstack/react-query'
import type { AppReader } from '#contract'
import type { SqlStatement } from '#contract/kafka/sql'
import type { ConnectionId } from '#contract/values'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { HAS_RECORDS_META } from '../../domain/records/use-masking.ts'

const COLUMNS_STALE_TIME_MS = 60_000
/**
 * If no fields are found in a topic, the topic might still be empty, so its columns are requested again. The retry
 * delay grows by this amount with each attempt.
 */
const COLUMNS_RETRY_STEP_MS = 1_000
const MAX_COLUMNS_ATTEMPTS = 10
const EXPLAIN_REFETCH_INTERVAL_MS = 30_000

export const sqlQueries = {
  /** The prefix of the React Query keys to invalidate after the user runs, exports or saves a SQL query. */
  mutableDataKey: ['sql', 'changing'] as const,
  catalog: (client: AppReader) =>
    queryOptions({ queryKey: ['sql', 'changing', 'catalog'], queryFn: () => client.sql.catalog({}) }),
  saved: (client: AppReader) =>
    queryOptions({ queryKey: ['sql', 'changing', 'saved'], queryFn: () => client.sql.saved({}) }),
  history: (client: AppReader) =>
    queryOptions({
      queryKey: ['sql', 'changing', 'history'],
      meta: HAS_RECORDS_META,
      queryFn: () => client.sql.history({}),
    }),
  explain: (client: AppReader, statement: SqlStatement) =>
    queryOptions({
      queryKey: ['sql', 'changing', 'explain', statement],
      queryFn: ({ signal }) => client.sql.explain(statement, { signal }),
      retry: false,
      refetchInterval: EXPLAIN_REFETCH_INTERVAL_MS,
    }),
  functions: (client: AppReader) => ({
    ...contractQuery(client, 'sql.functions', {}),
    staleTime: 'static' as const,
  }),
  columns: (client: AppReader, connectionId: ConnectionId, topic: string) =>
    queryOptions({
      queryKey: ['sql', 'columns', connectionId, topic],
      queryFn: ({ signal }) => client.sql.columns({ connectionId, topic }, { signal }),
      staleTime: COLUMNS_STALE_TIME_MS,
      refetchInterval: ({ state: { data, dataUpdateCount, errorUpdateCount } }) => {
        const attemptCount = dataUpdateCount + errorUpdateCount
        const hasFields = data?.some(({ name }) => !name.startsWith('_')) === true
        return hasFields || attemptCount >= MAX_COLUMNS_ATTEMPTS
          ? false
          : attemptCount * COLUMNS_RETRY_STEP_MS
      },
    }),
}
