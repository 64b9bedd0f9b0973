/** Resolves the schema and the format that encode a key or value in the Produce panel. */

import { type QueryClient, useQuery, useQueryClient } from '@tanstack/react-query'
import { useMemo } from 'react'
import type { AppClient } from '#contract'
import { type DirectSchema, HEADER_ID_REFUSAL } from '#contract/direct-schema'
import { AppError } from '#contract/errors'
import type { FormatName } from '#contract/messages'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { schemaQueries } from '../../../domain/requests/queries.ts'
import { useFilterActions } from '../filter-actions.ts'
import { isWindowFormat } from '../payload-formats.ts'
import { type DraftEncoding, type DraftSchema, draftSchemaOf, type PayloadDraft } from './draft.ts'
import { detectedFormatsQuery, usePayloadFormat } from './payload-format.ts'

export type SchemaPart = 'key' | 'value'

/** Returns the subject that serializers use by default (TopicNameStrategy). */
export function defaultSubject(topic: string, part: SchemaPart): string {
  return `${topic}-${part}`
}

/** How long subjects and versions are cached. */
const CACHE_TTL_MS = 10_000

export interface PayloadEncodingState {
  /** It has no schema while the schema is loading. */
  readonly encoding: DraftEncoding
  /** Waits for the schema to load and returns the encoding. Rejects with an AppError if the registry does not respond. */
  readonly load: () => Promise<DraftEncoding>
}

/**
 * Returns the schema files or the decoder that the message browser uses to decode the key or value, if the user has selected any.
 */
export function useDirectSchema(part: SchemaPart): DirectSchema | undefined {
  const format = useFilterActions().formats[part]
  return typeof format === 'object' ? format : undefined
}

/**
 * Returns the selected format and schema. If the user has selected no schema and the format needs none, falls back to
 * the topic's schema files, then to the latest version of the default subject, and then to the schema of the newest record.
 */
export function usePayloadEncoding(
  topic: string,
  part: SchemaPart,
  payload: PayloadDraft,
): PayloadEncodingState {
  const client = useClient()
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  const directSchema = useDirectSchema(part)
  const { format, loadFormat } = usePayloadFormat(topic, part, payload.format)
  /** Undefined stands for the latest version of the default subject, or the schema of the newest record. */
  const selectSchema = (selectedFormat: FormatName | undefined) => {
    if (payload.mode !== 'text') return null
    if (payload.schema !== undefined) return payload.schema
    if (selectedFormat === 'avro-container') return undefined
    return selectedFormat === undefined || isWindowFormat(selectedFormat) ? directSchema : null
  }
  const selectedSchema = selectSchema(format)
  const latestQuery = latestSchemaQuery(client, connectionId, queryClient, { topic, part })
  const latest = useQuery({ ...latestQuery, enabled: selectedSchema === undefined })
  const schema = selectedSchema === undefined ? fitToFormat(latest.data ?? null, format) : selectedSchema
  const isUnknown = selectedSchema === undefined && latest.data === undefined
  const unknownSchema = isUnknown ? (latest.isError ? 'failed' : 'loading') : undefined
  return {
    encoding: useMemo(() => ({ schema, format, unknownSchema }), [schema, format, unknownSchema]),
    load: async () => {
      const loadedFormat = payload.mode === 'text' ? await loadFormat() : format
      const loadedSchema = selectSchema(loadedFormat)
      return {
        format: loadedFormat,
        schema:
          loadedSchema === undefined
            ? fitToFormat(await queryClient.fetchQuery(latestQuery), loadedFormat)
            : loadedSchema,
      }
    },
  }
}

/** A subject would give the record a schema id instead of a container. */
function fitToFormat(schema: DraftSchema | null, format: FormatName | undefined): DraftSchema | null {
  return format === 'avro-container' && schema !== null && !('avroFiles' in schema) ? null : schema
}

function latestSchemaQuery(
  client: AppClient,
  connectionId: ConnectionId,
  queryClient: QueryClient,
  { topic, part }: { readonly topic: string; readonly part: SchemaPart },
) {
  const findLatestVersion = async (): Promise<DraftSchema | null> => {
    const { subjects } = await queryClient
      .fetchQuery({ ...schemaQueries.list(client, connectionId), staleTime: CACHE_TTL_MS, retry: false })
      .catch((error: unknown) => {
        if (error instanceof AppError && error.code === 'unsupported') return { subjects: Array.of<string>() }
        throw error
      })
    if (subjects.length === 0) return null
    const subject = await client.schemas.subjectOf({ connectionId, topic, part })
    if (!subjects.includes(subject)) return null
    const versions = await queryClient.fetchQuery(schemaQueries.versions(client, connectionId, subject))
    const latest = versions.find(({ isDeleted }) => !isDeleted)
    return latest === undefined ? null : { subject, version: latest.version, id: latest.id, message: null }
  }
  return {
    queryKey: [...schemaQueries.all(connectionId), 'latest', topic, part],
    staleTime: CACHE_TTL_MS,
    retry: false,
    queryFn: async (): Promise<DraftSchema | null> => {
      const formats = await queryClient.ensureQueryData(detectedFormatsQuery(client, connectionId, topic))
      const record = formats.schemaRecords[part]
      const latest = record?.isDirect ? null : await findLatestVersion()
      if (latest !== null || record === null) return latest
      const payload = (await client.messages.get({ connectionId, topic, ...record.position }))[part]
      if (record.isDirect && payload.schema?.isInHeader) throw new AppError('unsupported', HEADER_ID_REFUSAL)
      return draftSchemaOf(payload)
    },
  }
}

/** Infers the subject name strategy from the name of a subject. */
export function inferSubjectNameStrategy(subject: string, topic: string, part: SchemaPart): string {
  if (subject === defaultSubject(topic, part)) return 'TopicNameStrategy'
  return subject.startsWith(`${topic}-`)
    ? 'TopicRecordNameStrategy'
    : 'RecordNameStrategy, or by an association'
}
