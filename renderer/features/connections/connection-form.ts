import { ConnectionInput, type ConnectionProfile, NO_CONNECTION_SECURITY } from '#contract/connections'

import type { PastedSettings } from './paste/read-settings.ts'

/** The values of the connection dialog. */
export type ConnectionDraft = Omit<ConnectionInput, 'id'>

export type DraftProblems = Readonly<
  Partial<Record<keyof ConnectionDraft | keyof ConnectionDraft['security'], string>>
>

export function draftOf(profile: ConnectionProfile | null): ConnectionDraft {
  return {
    name: profile?.name ?? '',
    bootstrapServers: profile?.bootstrapServers ?? '',
    color: profile?.color ?? 1,
    environment: profile?.environment ?? 'development',
    guard: profile?.guard ?? 'open',
    schemaRegistry: profile?.schemaRegistry ?? null,
    security: profile?.security ?? NO_CONNECTION_SECURITY,
    secrets: {},
  }
}

/** Returns the problems by field. The result is empty if all values are valid. */
export function problemsOf(draft: ConnectionDraft): DraftProblems {
  const parsed = ConnectionInput.safeParse(draft)
  if (parsed.success) return {}
  const entries = parsed.error.issues.map((issue) => [fieldOf(issue.path), issue.message] as const)
  return Object.fromEntries(entries.toReversed())
}

/** Maps a validation path to its form field. Each nested security setting has its own field. */
function fieldOf([first, second]: readonly PropertyKey[]): string {
  return first === 'security' && second !== undefined ? String(second) : String(first)
}

/** Merges pasted settings into the draft. */
export function withPasted(draft: ConnectionDraft, pasted: PastedSettings): ConnectionDraft {
  return {
    ...draft,
    bootstrapServers: pasted.bootstrapServers ?? draft.bootstrapServers,
    schemaRegistry: pasted.schemaRegistry ?? draft.schemaRegistry,
    security: { ...draft.security, ...pasted.security },
    secrets: { ...draft.secrets, ...pasted.secrets },
  }
}

/** The last action of the user in the dialog. */
export type LastAction = 'nothing' | 'test' | 'save'

/**
 * Returns the problems to show after the last action. A test needs all fields except the name.
 */
export function shownProblems(draft: ConnectionDraft, lastAction: LastAction): DraftProblems {
  if (lastAction === 'nothing') return {}
  const problems = problemsOf(draft)
  if (lastAction === 'save') return problems
  return Object.fromEntries(Object.entries(problems).filter(([field]) => field !== 'name'))
}
