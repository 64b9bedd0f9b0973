/** The draft of the next version of a subject, and its effect on the compatibility levels. */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import type { CompatibilityLevel, DraftCheck, SchemaText, SchemaVersion } from '#contract/schemas'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { useSchemaDraft } from '../draft-store.ts'
import { type CheckedDraft, subjectQueries } from '../queries.ts'
import { readableText } from '../readable-text.ts'

/** The draft is checked when the user has stopped typing for this time. */
const CHECK_DELAY_MS = 200

type ValidDraft = Extract<DraftCheck, { type: 'valid' }>

export interface Evolution {
  /** The stored draft, or the latest version. */
  readonly draft: SchemaText
  /** False if the draft is the unchanged latest version. */
  readonly isStored: boolean
  readonly setText: (text: string) => void
  readonly discard: () => void
  /** The number of the new version. */
  readonly nextVersion: number
  /** The latest active version; undefined for a new subject. */
  readonly latest: SchemaVersion | undefined
  /** The effective compatibility level. */
  readonly level: CompatibilityLevel
  /**
   * The result of the last compatibility check. It can belong to an earlier draft. Undefined until the first result.
   */
  readonly check: CheckedDraft | undefined
  /** True if `check` belongs to `draft`. */
  readonly isCurrent: boolean
  /** The error of the last check, or null. */
  readonly error: unknown
  readonly retry: () => void
}

/** Returns null while the versions are loading, and for a subject without versions and without a draft. */
export function useEvolution(request: {
  readonly subject: string
  readonly versions: readonly SchemaVersion[] | undefined
  readonly level: CompatibilityLevel | undefined
  /** False disables the compatibility check. */
  readonly isActive: boolean
}): Evolution | null {
  const { subject, versions, level = 'BACKWARD', isActive } = request
  const client = useClient()
  const connectionId = useConnectionId()
  const stored = useSchemaDraft(connectionId, subject)
  const latest = versions?.find(({ isDeleted }) => !isDeleted) ?? versions?.[0]
  const base = useMemo(
    (): SchemaText | null =>
      latest === undefined
        ? null
        : {
            type: latest.type,
            text: readableText(latest.type, latest.text),
            references: latest.references,
          },
    [latest],
  )
  const draft = stored.draft ?? base
  const [settled] = useDebouncedValue(draft, CHECK_DELAY_MS)
  const check = useQuery({
    ...subjectQueries.check(client, connectionId, { subject, draft: settled, latest: latest?.version }),
    enabled: isActive,
  })
  // The last result stays visible while the next draft is checked, and while the registry does not respond.
  const [last, setLast] = useState<CheckedDraft>()
  if (check.data !== undefined && check.data !== last) setLast(check.data)
  if (draft === null || versions === undefined) return null
  return {
    draft,
    isStored: stored.draft !== null,
    setText: (text) => stored.setDraft({ ...draft, text }),
    discard: stored.discard,
    nextVersion: Math.max(0, ...versions.map(({ version }) => version)) + 1,
    latest: latest?.isDeleted === true ? undefined : latest,
    level,
    check: check.data ?? last,
    isCurrent: check.data?.draft.text === draft.text,
    error: check.error,
    retry: () => void check.refetch(),
  }
}

/** Returns the result for the current draft; null while it is checked, and for an invalid schema. */
export function validCheckOf({ check, isCurrent }: Evolution): ValidDraft | null {
  return isCurrent && check?.result.type === 'valid' ? check.result : null
}
