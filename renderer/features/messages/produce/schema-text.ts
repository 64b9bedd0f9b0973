/**
 * Queries that support editing a key or value with a schema. They return the schema's structure, a sample value, and
 * the first validation error.
 */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { parseTemplate } from '#contract/template'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { schemaQueries } from '../../../domain/queries.ts'
import type { TextProblem } from '../../../ui/code-editor/code-editor-props.ts'
import { type DraftSchema, toEncodingSchema } from './draft.ts'

/** Debounce delay between the last edit and the schema validation. */
const VALIDATION_DELAY_MS = 300

/** Validation results are cached only briefly: payloads are large, and each edit makes the result obsolete. */
const VALIDATION_CACHE_TTL_MS = 5_000

/** Maximum text length that is validated while the user types. A longer text is validated only when it is sent. */
const MAX_VALIDATED_CHARACTERS = 200_000

export function useSchemaDescription(schema: DraftSchema | null) {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery({
    queryKey: [...schemaQueries.all(connectionId), 'text', schema],
    queryFn: ({ signal }) => {
      const encodingSchema = schema === null ? { id: 0, message: null } : toEncodingSchema(schema)
      return client.producing.describeSchema({ connectionId, schema: encodingSchema }, { signal })
    },
    enabled: schema !== null,
    staleTime: Number.POSITIVE_INFINITY, // a schema id always refers to the same schema
    retry: false,
  })
}

/**
 * Validates the text against the schema, and returns the first error or null. A text that contains `{{…}}` placeholders
 * is not validated.
 */
export function useSchemaProblem(
  schema: DraftSchema | null,
  text: string,
  fillsTemplates: boolean,
): TextProblem | null {
  const client = useClient()
  const connectionId = useConnectionId()
  const [debouncedText] = useDebouncedValue(text, VALIDATION_DELAY_MS)
  const canValidate =
    debouncedText.trim() !== '' &&
    debouncedText.length <= MAX_VALIDATED_CHARACTERS &&
    !(fillsTemplates && parseTemplate(debouncedText).length > 0)
  const { data } = useQuery({
    queryKey: [...schemaQueries.all(connectionId), 'check', schema, debouncedText],
    queryFn: ({ signal }) => {
      const encodingSchema = schema === null ? { id: 0, message: null } : toEncodingSchema(schema)
      return client.producing.checkText(
        { connectionId, schema: encodingSchema, text: debouncedText },
        { signal },
      )
    },
    enabled: schema !== null && canValidate,
    gcTime: VALIDATION_CACHE_TTL_MS,
    retry: false,
  })
  return schema !== null && canValidate && debouncedText === text ? (data?.problem ?? null) : null
}
