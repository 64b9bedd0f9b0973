import type { ConnectionProfile } from '#contract/connections'
import { createStore } from '../../lib/create-store.ts'

/**
 * The state of the connection dialog: closed (null), open for a new connection (`profile` is null), or open to edit a
 * connection.
 */
export const connectionDialogStore = createStore<{ readonly profile: ConnectionProfile | null } | null>(null)

/** Opens the connection dialog. */
export function openConnectionDialog(profile: ConnectionProfile | null): void {
  connectionDialogStore.set({ profile })
}
