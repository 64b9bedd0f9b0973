/** Queries for editing a payload that uses a schema: its structure, an example, and its first validation error. */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { templateTags } from '#contract/template'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { schemaQueries } from '../../../domain/queries.ts'
import type { TextProblem } from '../../../ui/code-editor/code-editor-props.ts'
import { type DraftSchema, encodingOf } from './draft.ts'

/** Delay after the last change before a text is checked. */
const CHECK_DELAY_MS = 300

/** Cache results only briefly: payloads are large, and each edit makes the result obsolete. */
const CHECK_KEPT_MS = 5_000

/** Longer texts are checked only when they are sent. */
const MAX_CHECKED_CHARACTERS = 200_000

export function useSchemaText(schema: DraftSchema | null) {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery({
    queryKey: [...schemaQueries.all(connectionId), 'text', schema],
    queryFn: ({ signal }) => {
      const input = schema === null ? { id: 0, message: null } : encodingOf(schema)
      return client.producing.describeSchema({ connectionId, schema: input }, { signal })
    },
    enabled: schema !== null,
    staleTime: Number.POSITIVE_INFINITY, // the schema of an id never changes
    retry: false,
  })
}

/**
 * Validates the text against the schema, and returns the first error or null. Texts with template values are not
 * checked.
 */
export function useSchemaProblem(
  schema: DraftSchema | null,
  text: string,
  fillsTemplates: boolean,
): TextProblem | null {
  const client = useClient()
  const connectionId = useConnectionId()
  const [debouncedText] = useDebouncedValue(text, CHECK_DELAY_MS)
  const canCheck =
    debouncedText.trim() !== '' &&
    debouncedText.length <= MAX_CHECKED_CHARACTERS &&
    !(fillsTemplates && templateTags(debouncedText).length > 0)
  const { data } = useQuery({
    queryKey: [...schemaQueries.all(connectionId), 'check', schema, debouncedText],
    queryFn: ({ signal }) => {
      const input = schema === null ? { id: 0, message: null } : encodingOf(schema)
      return client.producing.checkText({ connectionId, schema: input, text: debouncedText }, { signal })
    },
    enabled: schema !== null && canCheck,
    gcTime: CHECK_KEPT_MS,
    retry: false,
  })
  return schema !== null && canCheck && debouncedText === text ? (data?.problem ?? null) : null
}
