import type { ConnectionProfile } from '#contract/app/connections'
import { createStore } from '../../lib/create-store.ts'

/**
 * The state of the connection dialog: closed (null), open for a new connection (`profile` is null), or open to edit a
 * connection.
 */
export const connectionDialogStore = createStore<{
  readonly profile: ConnectionProfile | null
  readonly isCopy: boolean
} | null>(null)

/** Opens the connection dialog. With `isCopy`, it saves the profile as a new connection. */
export function openConnectionDialog(profile: ConnectionProfile | null, { isCopy = false } = {}): void {
  connectionDialogStore.set({ profile, isCopy })
}
