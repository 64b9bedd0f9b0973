import { queryOptions } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import type { SqlStatement } from '#contract/sql'
import type { ConnectionId } from '#contract/values'
import { HAS_RECORDS } from '../../domain/use-masking.ts'

const COLUMNS_LIFETIME_MS = 60_000
/** A topic without fields might have no records yet. So its columns are reloaded, with exponential backoff. */
const COLUMNS_RETRY_MS = 1_000
const MAX_COLUMNS_READS = 10
const SCAN_INTERVAL_MS = 30_000

export const sqlQueries = {
  /** The cached data to refresh after a run, an export or a save. */
  changing: ['sql', 'changing'] as const,
  catalog: (client: AppClient) =>
    queryOptions({ queryKey: ['sql', 'changing', 'catalog'], queryFn: () => client.sql.catalog({}) }),
  saved: (client: AppClient) =>
    queryOptions({ queryKey: ['sql', 'changing', 'saved'], queryFn: () => client.sql.saved({}) }),
  history: (client: AppClient) =>
    queryOptions({
      queryKey: ['sql', 'changing', 'history'],
      meta: HAS_RECORDS,
      queryFn: () => client.sql.history({}),
    }),
  explain: (client: AppClient, statement: SqlStatement) =>
    queryOptions({
      queryKey: ['sql', 'changing', 'explain', statement],
      queryFn: ({ signal }) => client.sql.explain(statement, { signal }),
      retry: false,
      refetchInterval: SCAN_INTERVAL_MS,
    }),
  functions: (client: AppClient) =>
    queryOptions({
      queryKey: ['sql', 'functions'],
      queryFn: () => client.sql.functions({}),
      staleTime: 'static',
    }),
  columns: (client: AppClient, connectionId: ConnectionId, topic: string) =>
    queryOptions({
      queryKey: ['sql', 'columns', connectionId, topic],
      queryFn: ({ signal }) => client.sql.columns({ connectionId, topic }, { signal }),
      staleTime: COLUMNS_LIFETIME_MS,
      refetchInterval: ({ state: { data, dataUpdateCount, errorUpdateCount } }) => {
        const readCount = dataUpdateCount + errorUpdateCount
        const hasFields = data?.some(({ name }) => !name.startsWith('_')) === true
        return hasFields || readCount >= MAX_COLUMNS_READS ? false : readCount * COLUMNS_RETRY_MS
      },
    }),
}
