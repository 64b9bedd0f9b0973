/** Resolves the schema that encodes a key or value in the Produce panel. */

import { type QueryClient, useQuery, useQueryClient } from '@tanstack/react-query'
import { useCallback } from 'react'
import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { ProtoSchema } from '#contract/proto-schema'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { schemaQueries } from '../../../domain/queries.ts'
import { useFilterActions } from '../filter-actions.ts'
import type { DraftSchema, PayloadDraft } from './draft.ts'

export type SchemaPart = 'key' | 'value'

/** Serializers use this subject by default (TopicNameStrategy). */
export function defaultSubject(topic: string, part: SchemaPart): string {
  return `${topic}-${part}`
}

/** How long subjects and versions are cached. */
const CACHE_TTL_MS = 10_000

export interface PayloadSchemaState {
  /** Null if the text is sent as it is, or while the schema is loading. */
  readonly schema: DraftSchema | null
  /** Waits until the schema has loaded, and returns it. Rejects with an AppError if the registry does not respond. */
  readonly load: () => Promise<DraftSchema | null>
}

/** Returns the `.proto` files that the message browser uses for the key or value. */
export function useProtoSchema(part: SchemaPart): ProtoSchema | undefined {
  const format = useFilterActions().formats[part]
  return typeof format === 'object' ? format : undefined
}

/** Returns the selected schema. The default is the topic's `.proto` files, or else the latest version of the default subject. */
export function usePayloadSchema(topic: string, part: SchemaPart, payload: PayloadDraft): PayloadSchemaState {
  const client = useClient()
  const connectionId = useConnectionId()
  const queries = useQueryClient()
  const protoSchema = useProtoSchema(part)
  const { mode, schema: selected = protoSchema } = payload
  const isAutomatic = mode === 'text' && selected === undefined
  const subject = defaultSubject(topic, part)
  const latest = useQuery({ ...latestQuery(client, connectionId, queries, subject), enabled: isAutomatic })
  const load = useCallback(async () => {
    if (mode !== 'text') return null
    return selected === undefined
      ? queries.fetchQuery(latestQuery(client, connectionId, queries, subject))
      : selected
  }, [client, connectionId, queries, subject, mode, selected])
  return { schema: mode === 'text' ? (selected ?? (isAutomatic ? (latest.data ?? null) : null)) : null, load }
}

function latestQuery(client: AppClient, id: ConnectionId, queries: QueryClient, subject: string) {
  return {
    queryKey: [...schemaQueries.all(id), 'latest', subject],
    staleTime: CACHE_TTL_MS,
    retry: false,
    queryFn: async (): Promise<DraftSchema | null> => {
      const { subjects } = await queries
        .fetchQuery({ ...schemaQueries.list(client, id), staleTime: CACHE_TTL_MS, retry: false })
        .catch((error: unknown) => {
          if (error instanceof AppError && error.code === 'unsupported')
            return { subjects: Array.of<string>() }
          throw error
        })
      if (!subjects.includes(subject)) return null
      const versions = await queries.fetchQuery(schemaQueries.versions(client, id, subject))
      const latest = versions.find(({ isDeleted }) => !isDeleted)
      return latest === undefined ? null : { subject, version: latest.version, id: latest.id, message: null }
    },
  }
}

/** Returns the subject name strategy that produces this subject. */
export function strategyOf(subject: string, topic: string, part: SchemaPart): string {
  if (subject === defaultSubject(topic, part)) return 'TopicNameStrategy'
  return subject.startsWith(`${topic}-`) ? 'TopicRecordNameStrategy' : 'RecordNameStrategy'
}
