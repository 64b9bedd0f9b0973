/** What a running command receives. */

import type { AppClient } from '#contract'
import type { ConnectionProfile } from '#contract/app/connections'
import { type Caveat } from '#contract/caveat'
import type { ConnectionId } from '#contract/values'
import type { LocalAddress } from '../platform/local-address.ts'
import type { CHANGE_FLAGS, DATA_DIRECTORY_FLAGS, Flags, FlagValues, FORMAT_FLAGS } from './flags.ts'
import type { Terminal } from './terminal/terminal.ts'

/**
 * What a command does. `change` needs the activity log. `save` writes connections or staged changes, which two commands
 * must not do at once.
 */
export type BackendUse = 'read' | 'change' | 'save'

export interface Backend {
  readonly client: AppClient
  /** True if the services are those of the app. A job then outlives the command. */
  readonly isApp: boolean
  /** The address of the local cluster, if the app or `loupe cluster` runs it. */
  readonly localAddress: LocalAddress | null
  /** True if a saved password of this connection is in the keychain, which only the app can read. */
  needsKeychain(connectionId: string): boolean
  /** Returns a warning if a change is missing from the activity log. */
  close(): Promise<string | null>
}

export interface Call<F extends Flags> {
  readonly args: readonly string[]
  readonly flags: FlagValues<F>
  readonly terminal: Terminal
}

export interface BackendCall<F extends Flags> extends Call<F & typeof DATA_DIRECTORY_FLAGS> {
  readonly backend: Backend
  /** True if the command changes something, also in a dry run. */
  readonly isChange: boolean
  /** The caveats of its results are printed when the command ends. Those of `backend.client` are not. */
  readonly client: AppClient
  /** Returns the caveats of the results that `client` has received. */
  readonly listCaveats: () => readonly Caveat[]
  /** The options of a contract call that Ctrl-C cancels. */
  readonly options: { readonly signal: AbortSignal }
}

export interface ClusterCall<F extends Flags = typeof FORMAT_FLAGS> extends BackendCall<F> {
  readonly connection: ConnectionProfile
  readonly connectionId: ConnectionId
}

export type ChangeCall<F extends Flags = Record<never, never>> = ClusterCall<
  F & typeof FORMAT_FLAGS & typeof CHANGE_FLAGS
>
