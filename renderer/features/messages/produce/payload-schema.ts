/** Asks the service which format and schema encode a key or value in the Produce panel, unless the user has chosen. */

import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useCallback, useMemo } from 'react'
import type { DirectSchema } from '#contract/direct-schema'
import type { PartEncoding } from '#contract/producing'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { schemaQueries } from '../../../domain/requests/queries.ts'
import { useFilterActions } from '../filter-actions.ts'
import { isWindowFormat } from '../payload-formats.ts'
import type { DraftEncoding, PayloadDraft } from './draft.ts'

export type SchemaPart = 'key' | 'value'

/** Returns the subject that serializers use by default (TopicNameStrategy). */
export function defaultSubject(topic: string, part: SchemaPart): string {
  return `${topic}-${part}`
}

/** How long the answer of the service is cached. */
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

export function usePayloadEncoding(
  topic: string,
  part: SchemaPart,
  { mode, format: draftFormat, schema: draftSchema }: Pick<PayloadDraft, 'mode' | 'format' | 'schema'>,
): PayloadEncodingState {
  const client = useClient()
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  const topicFormat = useFilterActions().formats[part]
  const format = draftFormat ?? topicFormat
  const namedFormat =
    typeof format === 'object' || format === 'auto' || format === 'registry' ? undefined : format
  const canHaveSchema =
    namedFormat === undefined || namedFormat === 'avro-container' || isWindowFormat(namedFormat)
  const needsService = mode === 'text' && draftSchema === undefined && canHaveSchema
  // The other part is text, so that its schema cannot fail this one.
  const formats = { key: 'text', value: 'text', [part]: format } as const
  const query = {
    queryKey: [...schemaQueries.all(connectionId), 'encoding', topic, formats],
    queryFn: async () => (await client.producing.target({ connectionId, topic, formats }))[part],
    staleTime: CACHE_TTL_MS,
    retry: false,
  }
  const asksService = needsService || (mode === 'text' && format === 'auto')
  const { data, isError } = useQuery({ ...query, enabled: asksService })
  const combine = useCallback(
    (found: PartEncoding | undefined): DraftEncoding => {
      const topicEncoding =
        found && asksService ? toDraftEncoding(found) : { schema: null, format: namedFormat }
      if (needsService)
        return { ...topicEncoding, unknownSchema: found ? undefined : isError ? 'failed' : 'loading' }
      return {
        schema: (mode === 'text' && draftSchema) || null,
        format: topicEncoding.format === 'auto' ? undefined : topicEncoding.format,
      }
    },
    [asksService, needsService, namedFormat, isError, mode, draftSchema],
  )
  return {
    encoding: useMemo(() => combine(data), [combine, data]),
    load: async () => combine(needsService ? await queryClient.fetchQuery(query) : data),
  }
}

function toDraftEncoding({ format, schema, subject, version, habit }: PartEncoding): DraftEncoding {
  return {
    // A registry need not tell the subject of an id.
    schema:
      schema && 'id' in schema
        ? { ...schema, subject: subject ?? `id ${schema.id}`, version: version ?? 1 }
        : schema,
    format: (format === 'auto' && habit === undefined) || format === 'registry' ? undefined : format,
    habit,
  }
}

/** Infers the subject name strategy from the name of a subject. */
export function inferSubjectNameStrategy(subject: string, topic: string, part: SchemaPart): string {
  if (subject === defaultSubject(topic, part)) return 'TopicNameStrategy'
  return subject.startsWith(`${topic}-`)
    ? 'TopicRecordNameStrategy'
    : 'RecordNameStrategy, or by an association'
}
