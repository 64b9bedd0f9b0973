import { queryOptions, skipToken } from '@tanstack/react-query'
import type { AppReader } from '#contract'
import type { DraftCheck, SchemaText } from '#contract/kafka/schemas'
import type { ConnectionId } from '#contract/values'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { schemaQueries } from '../../domain/requests/queries.ts'

/**
 * How often a subject's usage is refreshed. The interval is long, because usage changes slowly and each request samples
 * records.
 */
const USAGE_REFRESH_INTERVAL_MS = 15_000
const DETAILS_REFRESH_INTERVAL_MS = 10_000
/** Cache compatibility check results only briefly: schema texts are large, and each edit makes the result obsolete. */
const CHECK_CACHE_TTL_MS = 10_000

export type SubjectUsage = Awaited<ReturnType<AppReader['schemas']['usage']>>

/** An edited schema, and the result of its compatibility check. */
export interface CheckedDraft {
  readonly draft: SchemaText
  readonly result: DraftCheck
}

export const subjectQueries = {
  search: (client: AppReader, id: ConnectionId, text: string) => ({
    ...contractQuery(client, 'schemas.search', { connectionId: id, text }),
    enabled: text !== '',
  }),
  details: (client: AppReader, id: ConnectionId, subject: string) =>
    queryOptions({
      queryKey: [...schemaQueries.all(id), 'details', subject],
      queryFn: async ({ signal }) => {
        const [details] = await client.schemas.details({ connectionId: id, subjects: [subject] }, { signal })
        return details ?? null
      },
      refetchInterval: DETAILS_REFRESH_INTERVAL_MS,
    }),
  versions: schemaQueries.versions,
  /**
   * The fields of version `to` and the changes since version `from`. Use it through `useComparisonOptions`.
   */
  compare: (
    client: AppReader,
    id: ConnectionId,
    input: { subject: string; from: number | null; to: number },
  ) => ({
    ...contractQuery(client, 'schemas.compare', { connectionId: id, ...input }),
    staleTime: Number.POSITIVE_INFINITY,
  }),
  usage: (client: AppReader, id: ConnectionId, subject: string) => ({
    ...contractQuery(client, 'schemas.usage', { connectionId: id, subject }),
    staleTime: USAGE_REFRESH_INTERVAL_MS,
    refetchInterval: USAGE_REFRESH_INTERVAL_MS,
  }),
  /**
   * Checks a draft for compatibility. The query key includes the versions and the level, so that the
   * check runs again after either has changed.
   */
  check: (
    client: AppReader,
    id: ConnectionId,
    {
      subject,
      draft,
      versionsKey,
      level,
    }: { subject: string; draft: SchemaText | null; versionsKey: string | undefined; level: string | null },
  ) =>
    queryOptions({
      queryKey: [...schemaQueries.all(id), 'check', subject, versionsKey, level, draft],
      queryFn:
        draft === null
          ? skipToken
          : async ({ signal }): Promise<CheckedDraft> => ({
              draft,
              result: await client.schemas.check({ connectionId: id, subject, draft }, { signal }),
            }),
      gcTime: CHECK_CACHE_TTL_MS,
      staleTime: Number.POSITIVE_INFINITY,
    }),
}
