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

/** Returns the subject that serializers use by default (TopicNameStrategy). */
export function defaultSubject(topic: string, part: SchemaPart): string {
  return `${topic}-${part}`
}

/** How long subjects and versions are cached. */
const CACHE_TTL_MS = 10_000

export interface PayloadSchemaState {
  /** Null if the text is sent without a schema, or while the schema is loading. */
  readonly schema: DraftSchema | null
  /** Waits for the schema to load and returns it. Rejects with an AppError if the registry does not respond. */
  readonly load: () => Promise<DraftSchema | null>
}

/**
 * Returns the `.proto` files that the message browser uses to decode the key or value, if the user has selected any.
 */
export function useProtoSchema(part: SchemaPart): ProtoSchema | undefined {
  const format = useFilterActions().formats[part]
  return typeof format === 'object' ? format : undefined
}

/**
 * Returns the selected schema. If the user has selected none, falls back to the topic's `.proto` files, and then to the
 * latest version of the default subject.
 */
export function usePayloadSchema(topic: string, part: SchemaPart, payload: PayloadDraft): PayloadSchemaState {
  const client = useClient()
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  const protoSchema = useProtoSchema(part)
  const { mode, schema: selectedSchema = protoSchema } = payload
  const usesLatestSchema = mode === 'text' && selectedSchema === undefined
  const subject = defaultSubject(topic, part)
  const latest = useQuery({
    ...latestSchemaQuery(client, connectionId, queryClient, subject),
    enabled: usesLatestSchema,
  })
  const load = useCallback(async () => {
    if (mode !== 'text') return null
    return selectedSchema === undefined
      ? queryClient.fetchQuery(latestSchemaQuery(client, connectionId, queryClient, subject))
      : selectedSchema
  }, [client, connectionId, queryClient, subject, mode, selectedSchema])
  return {
    schema: mode === 'text' ? (selectedSchema ?? (usesLatestSchema ? (latest.data ?? null) : null)) : null,
    load,
  }
}

function latestSchemaQuery(
  client: AppClient,
  connectionId: ConnectionId,
  queryClient: QueryClient,
  subject: string,
) {
  return {
    queryKey: [...schemaQueries.all(connectionId), 'latest', subject],
    staleTime: CACHE_TTL_MS,
    retry: false,
    queryFn: async (): Promise<DraftSchema | null> => {
      const { subjects } = await queryClient
        .fetchQuery({ ...schemaQueries.list(client, connectionId), staleTime: CACHE_TTL_MS, retry: false })
        .catch((error: unknown) => {
          if (error instanceof AppError && error.code === 'unsupported')
            return { subjects: Array.of<string>() }
          throw error
        })
      if (!subjects.includes(subject)) return null
      const versions = await queryClient.fetchQuery(schemaQueries.versions(client, connectionId, subject))
      const latest = versions.find(({ isDeleted }) => !isDeleted)
      return latest === undefined ? null : { subject, version: latest.version, id: latest.id, message: null }
    },
  }
}

/** Infers the subject name strategy from the name of a subject. */
export function inferSubjectNameStrategy(subject: string, topic: string, part: SchemaPart): string {
  if (subject === defaultSubject(topic, part)) return 'TopicNameStrategy'
  return subject.startsWith(`${topic}-`) ? 'TopicRecordNameStrategy' : 'RecordNameStrategy'
}
