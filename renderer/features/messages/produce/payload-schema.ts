/** Asks the service which format and schema encode a key or value in the Produce panel, unless the user has chosen. */

import { queryOptions, useQuery, useQueryClient } from '@tanstack/react-query'
import { useCallback, useEffect, useMemo } from 'react'
import type { Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { PartEncoding } from '#contract/kafka/producing'
import type { PayloadFormats } from '#contract/payload-formats'
import type { DirectSchema } from '#contract/types/direct-schema'
import { type Partitioner, type WritePlan, withPartitioner } from '#contract/types/write-plan'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { schemaQueries } from '../../../domain/requests/queries.ts'
import { useFilterActions } from '../filter-actions.ts'
import { isWindowFormat } from '../payload-formats.ts'
import type { DraftEncoding, PayloadDraft } from './draft.ts'
import type { ProducePanelProps } from './produce-panel-props.ts'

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

/** The plan that the panel shows, and with which it sends. */
export interface ShownPlan {
  /** Undefined until the service has answered. */
  readonly plan: WritePlan | undefined
  readonly guesses: readonly Caveat[]
  /** Like `plan`, but also has an answer that has come since the last rendering. */
  readonly read: () => WritePlan | undefined
  /** Asks for a new plan, because the topic has changed. */
  readonly renew: () => void
}

export function useShownPlan(
  { topic, partitionCount }: Pick<ProducePanelProps, 'topic' | 'partitionCount'>,
  partitioner: Partitioner | undefined,
): ShownPlan {
  const queryClient = useQueryClient()
  const query = usePlanQuery(topic, useFilterActions().formats)
  const { data, refetch } = useQuery(query)
  const hasGrown = data !== undefined && data.plan.placement.partitionCount < partitionCount
  useEffect(() => {
    if (hasGrown) void refetch()
  }, [hasGrown, refetch])
  const toPlan = (target: typeof data) => target && withPartitioner(target.plan, partitioner)
  return {
    plan: toPlan(data),
    guesses: data?.guesses ?? [],
    read: () => toPlan(queryClient.getQueryData(query.queryKey)),
    renew: () => void queryClient.invalidateQueries({ queryKey: query.queryKey }),
  }
}

/** The key, the value and the partition share this query, so that one sample decides all three. */
function usePlanQuery(topic: string, formats: PayloadFormats) {
  const client = useClient()
  const connectionId = useConnectionId()
  return queryOptions({
    queryKey: [...schemaQueries.all(connectionId), 'encoding', topic, formats],
    queryFn: () => client.producing.target({ connectionId, topic, formats, isLenient: true }),
    staleTime: CACHE_TTL_MS,
    // A panel that opens again must not send with the plan of an earlier day.
    gcTime: CACHE_TTL_MS,
    retry: false,
  })
}

export function usePayloadEncoding(
  topic: string,
  part: SchemaPart,
  { mode, format: draftFormat, schema: draftSchema }: Pick<PayloadDraft, 'mode' | 'format' | 'schema'>,
): PayloadEncodingState {
  const queryClient = useQueryClient()
  const { formats } = useFilterActions()
  const format = draftFormat ?? formats[part]
  const namedFormat =
    typeof format === 'object' || format === 'auto' || format === 'registry' ? undefined : format
  const canHaveSchema =
    namedFormat === undefined || namedFormat === 'avro-container' || isWindowFormat(namedFormat)
  const needsService = mode === 'text' && draftSchema === undefined && canHaveSchema
  const query = usePlanQuery(topic, { ...formats, [part]: format })
  const asksService = needsService || (mode === 'text' && format === 'auto')
  const result = useQuery({ ...query, enabled: asksService })
  const problem = result.data?.[part].problem
  const data = problem === undefined ? result.data?.[part] : undefined
  const isError = result.isError || problem !== undefined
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
    load: async () => {
      // What the panel shows is sent, however old it is.
      if (!needsService || data !== undefined) return combine(data)
      const found = (await queryClient.fetchQuery({ ...query, staleTime: 0 }))[part]
      if (found.problem !== undefined) throw new AppError('unsupported', found.problem)
      return combine(found)
    },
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
