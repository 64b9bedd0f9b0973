/**
 * Manages the schema that the user is editing as a subject's next version (the draft), and checks it against each
 * compatibility level.
 */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import type { CompatibilityLevel, DraftCheck, SchemaText, SchemaVersion } from '#contract/kafka/schemas'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useSchemaDraft } from '../draft-store.ts'
import { prettyPrintSchema } from '../pretty-print-schema.ts'
import { type CheckedDraft, subjectQueries } from '../queries.ts'

/** Debounce delay between the last edit and the compatibility check. */
const CHECK_DELAY_MS = 200

type ValidCheckResult = Extract<DraftCheck, { type: 'valid' }>

export interface DraftState {
  /** The saved draft or, if there is none, the latest registered version. */
  readonly draft: SchemaText
  /** True if the user has a saved draft. False if `draft` is only a copy of the latest version. */
  readonly hasSavedDraft: boolean
  readonly setText: (text: string) => void
  readonly setReferences: (references: SchemaText['references']) => void
  readonly discard: () => void
  /** The number of the new version. */
  readonly nextVersion: number
  /** The latest active version; undefined for a new subject. */
  readonly latestVersion: SchemaVersion | undefined
  /** The effective compatibility level, or null if the user may not read it. */
  readonly level: CompatibilityLevel | null
  /**
   * The result of the last compatibility check. The draft may have changed since that check. Undefined until the first
   * check completes.
   */
  readonly check: CheckedDraft | undefined
  /** True if `check` is the result for the current text and references of `draft`. */
  readonly isCheckCurrent: boolean
  /** The error of the last check, or null. */
  readonly error: unknown
  readonly retry: () => void
}

/**
 * Returns the draft and its check result. Returns null while the versions are loading, or if the subject has neither a
 * version nor a draft.
 */
export function useDraftState(options: {
  readonly subject: string
  readonly versions: readonly SchemaVersion[] | undefined
  readonly level: CompatibilityLevel | null | undefined
  /** False disables the compatibility check. */
  readonly isCheckEnabled: boolean
}): DraftState | null {
  const { subject, versions, level = 'BACKWARD', isCheckEnabled } = options
  const client = useClient()
  const connectionId = useConnectionId()
  const draftStore = useSchemaDraft(connectionId, subject)
  const latest = versions?.find(({ isDeleted }) => !isDeleted) ?? versions?.[0]
  const latestAsDraft = useMemo(
    (): SchemaText | null =>
      latest === undefined
        ? null
        : {
            type: latest.type,
            text: prettyPrintSchema(latest.type, latest.text),
            references: latest.references,
          },
    [latest],
  )
  const draft = draftStore.draft ?? latestAsDraft
  const [debouncedDraft] = useDebouncedValue(draft, CHECK_DELAY_MS)
  const checkQuery = useQuery({
    ...subjectQueries.check(client, connectionId, {
      subject,
      draft: debouncedDraft,
      versionsKey: versions?.map(({ version, id, isDeleted }) => `${version} ${id} ${isDeleted}`).join(),
      level,
    }),
    enabled: isCheckEnabled,
  })
  // The last result stays visible while the next draft is checked, and while the registry is unreachable.
  const [lastCheck, setLastCheck] = useState<CheckedDraft>()
  if (checkQuery.data !== undefined && checkQuery.data !== lastCheck) setLastCheck(checkQuery.data)
  if (draft === null || versions === undefined) return null
  return {
    draft,
    hasSavedDraft: draftStore.draft !== null,
    setText: (text) => draftStore.setDraft({ ...draft, text }),
    setReferences: (references) => draftStore.setDraft({ ...draft, references }),
    discard: draftStore.discard,
    nextVersion: Math.max(0, ...versions.map(({ version }) => version)) + 1,
    latestVersion: latest?.isDeleted === true ? undefined : latest,
    level,
    check: checkQuery.data ?? lastCheck,
    isCheckCurrent:
      checkQuery.data?.draft.text === draft.text &&
      JSON.stringify(checkQuery.data.draft.references) === JSON.stringify(draft.references),
    error: checkQuery.error,
    retry: () => void checkQuery.refetch(),
  }
}

/**
 * Returns the check result for the current draft. Returns null while the check is running, or if the schema is invalid.
 */
export function getValidCheckResult({ check, isCheckCurrent }: DraftState): ValidCheckResult | null {
  return isCheckCurrent && check?.result.type === 'valid' ? check.result : null
}
