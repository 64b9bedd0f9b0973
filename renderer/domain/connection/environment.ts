import type { ConnectionProfile, ConnectionState, Environment, GuardMode } from '#contract/app/connections'
import type { StateTone } from '../../ui/badge.tsx'

/** The colour of a connection. */
export function connectionColor(profile: ConnectionProfile | undefined): string {
  return `var(--cat-${profile?.color ?? 0})`
}

export const ENVIRONMENT_LABELS: Readonly<Record<Environment, string>> = {
  development: 'Development',
  staging: 'Staging',
  production: 'Production',
}

export const GUARD_LABELS: Readonly<Record<GuardMode, string>> = {
  open: 'Allow',
  ask: 'Confirm',
  typed: 'Type the name',
  readOnly: 'Read-only',
}

/** The write protection as a statement, for the status bar. */
export const GUARD_STATES: Readonly<Record<GuardMode, string>> = {
  open: 'Writes allowed',
  ask: 'Writes need a confirmation',
  typed: 'Writes need the name',
  readOnly: 'Read-only',
}

export const GUARD_EXPLANATIONS: Readonly<Record<GuardMode, string>> = {
  open: 'Most changes apply immediately. Only large changes, and changes that cannot be undone, need a confirmation.',
  ask: 'Every change needs a confirmation, including producing a record.',
  typed: 'To confirm a change, including producing a record, type the name of the affected resource.',
  readOnly: 'Changes are not possible. You can only read.',
}

/** Returns the colour and the text for the state of a connection. */
export function connectionIndicator(state: ConnectionState | undefined): {
  readonly tone: StateTone
  readonly label: string
} {
  switch (state?.state) {
    case 'connected':
      return { tone: 'good', label: 'Connected' }
    case 'connecting':
      return { tone: 'busy', label: 'Connecting' }
    case 'failed':
      return { tone: 'bad', label: 'Not reachable' }
    case 'disconnected':
      return { tone: 'unknown', label: 'Disconnected' }
    case 'idle':
      return { tone: 'unknown', label: 'Idle' }
    case undefined:
      return { tone: 'unknown', label: 'Unknown' }
  }
}
