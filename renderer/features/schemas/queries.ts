import { queryOptions, skipToken } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import type { DraftCheck, SchemaText } from '#contract/schemas'
import type { ConnectionId } from '#contract/values'
import { schemaQueries } from '../../domain/queries.ts'

/** The interval is long, because usage changes slowly and each request samples records. */
const USAGE_INTERVAL_MS = 15_000
const VERSIONS_INTERVAL_MS = 10_000
/** Cache results only briefly: drafts are large, and each edit makes the result obsolete. */
const CHECK_KEPT_MS = 10_000

export type SubjectUsage = Awaited<ReturnType<AppClient['schemas']['usage']>>

/** A draft with the result of its check. */
export interface CheckedDraft {
  readonly draft: SchemaText
  readonly result: DraftCheck
}

export const subjectQueries = {
  search: (client: AppClient, id: ConnectionId, text: string) =>
    queryOptions({
      queryKey: [...schemaQueries.all(id), 'search', text],
      queryFn: ({ signal }) => client.schemas.search({ connectionId: id, text }, { signal }),
      enabled: text !== '',
    }),
  details: (client: AppClient, id: ConnectionId, subject: string) =>
    queryOptions({
      queryKey: [...schemaQueries.all(id), 'details', subject],
      queryFn: async ({ signal }) => {
        const [details] = await client.schemas.details({ connectionId: id, subjects: [subject] }, { signal })
        return details ?? null
      },
      refetchInterval: VERSIONS_INTERVAL_MS,
    }),
  versions: schemaQueries.versions,
  /** The fields of version `to` and the changes since version `from`. Registered versions never change. */
  compare: (
    client: AppClient,
    id: ConnectionId,
    input: { subject: string; from: number | null; to: number },
  ) =>
    queryOptions({
      queryKey: [...schemaQueries.all(id), 'compare', input],
      queryFn: ({ signal }) => client.schemas.compare({ connectionId: id, ...input }, { signal }),
      staleTime: Number.POSITIVE_INFINITY,
    }),
  usage: (client: AppClient, id: ConnectionId, subject: string) =>
    queryOptions({
      queryKey: [...schemaQueries.all(id), 'usage', subject],
      queryFn: ({ signal }) => client.schemas.usage({ connectionId: id, subject }, { signal }),
      staleTime: USAGE_INTERVAL_MS,
      refetchInterval: USAGE_INTERVAL_MS,
    }),
  /** `latest` is the number of the latest version: after a registration, the draft is checked again. */
  check: (
    client: AppClient,
    id: ConnectionId,
    { subject, draft, latest }: { subject: string; draft: SchemaText | null; latest: number | undefined },
  ) =>
    queryOptions({
      queryKey: [...schemaQueries.all(id), 'check', subject, latest, draft],
      queryFn:
        draft === null
          ? skipToken
          : async ({ signal }): Promise<CheckedDraft> => ({
              draft,
              result: await client.schemas.check({ connectionId: id, subject, draft }, { signal }),
            }),
      gcTime: CHECK_KEPT_MS,
      staleTime: Number.POSITIVE_INFINITY,
    }),
}
