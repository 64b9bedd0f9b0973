/**
 * Queries that support editing a key or value with a schema. They return the schema's structure, a sample value, and
 * the first validation error.
 */
import { useDebouncedValue } from '@mantine/hooks'
import { queryOptions, useQuery } from '@tanstack/react-query'
import type { AppReader } from '#contract'
import type { ConnectionId } from '#contract/values'
import { parseTemplate } from '#logic/producing/template'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { schemaQueries } from '../../../domain/requests/queries.ts'
import type { TextProblem } from '../../../ui/code-editor/code-editor-props.ts'
import { type DraftEncoding, type DraftSchema, toEncodingInput, toEncodingSchema } from './draft.ts'
import type { PrepareResult } from './prepare-record.ts'

/** Debounce delay between the last edit and the schema validation. */
const VALIDATION_DELAY_MS = 300

/** Validation results are cached only briefly: payloads are large, and each edit makes the result obsolete. */
const VALIDATION_CACHE_TTL_MS = 5_000

/** Maximum text length that is validated while the user types. A longer text is validated only when it is sent. */
const MAX_VALIDATED_CHARACTERS = 200_000

export function useSchemaDescription(schema: DraftSchema | null) {
  return useQuery(schemaDescriptionQuery(useClient(), useConnectionId(), schema))
}

export function schemaDescriptionQuery(
  client: AppReader,
  connectionId: ConnectionId,
  schema: DraftSchema | null,
) {
  return queryOptions({
    queryKey: [...schemaQueries.all(connectionId), 'text', schema && { ...schema, ignoreRules: undefined }],
    queryFn: ({ signal }) => {
      const encodingSchema = schema === null ? { id: 0, message: null } : toEncodingSchema(schema)
      return client.producing.describeSchema({ connectionId, schema: encodingSchema }, { signal })
    },
    enabled: schema !== null,
    staleTime: Number.POSITIVE_INFINITY, // a schema id always refers to the same schema
    retry: false,
  })
}

/** Returns the prepared record with the size of its value after encoding, once that size is known. */
export function useEncodedSizes(prepared: PrepareResult, encoding: DraftEncoding): PrepareResult {
  const { input, sizeBytes } = prepared.value
  const text = input.type === 'text' && input.sourceBase64 === undefined ? input.text : ''
  const encodedBytes = useEncodingCheck(encoding, text, false)?.sizeBytes ?? sizeBytes
  return {
    ...prepared,
    value: { input, sizeBytes: encodedBytes },
    sizeBytes: prepared.sizeBytes - sizeBytes + encodedBytes,
  }
}

/**
 * Encodes the text, and returns its size or the first error. Returns null while there is no result, for plain text, and
 * for a text that contains `{{…}}` placeholders.
 */
export function useEncodingCheck(
  encoding: DraftEncoding,
  text: string,
  fillsTemplates: boolean,
): { readonly sizeBytes: number | null; readonly problem: TextProblem | null } | null {
  const client = useClient()
  const connectionId = useConnectionId()
  const [debouncedText] = useDebouncedValue(text, VALIDATION_DELAY_MS)
  const input = toEncodingInput(encoding)
  const canValidate =
    Object.keys(input).length > 0 &&
    debouncedText.trim() !== '' &&
    debouncedText.length <= MAX_VALIDATED_CHARACTERS &&
    !(fillsTemplates && parseTemplate(debouncedText).length > 0)
  const { data } = useQuery({
    queryKey: [...schemaQueries.all(connectionId), 'check', input, debouncedText],
    queryFn: ({ signal }) =>
      client.producing.checkText({ connectionId, ...input, text: debouncedText }, { signal }),
    enabled: canValidate,
    gcTime: VALIDATION_CACHE_TTL_MS,
    retry: false,
  })
  return canValidate && debouncedText === text ? (data ?? null) : null
}
