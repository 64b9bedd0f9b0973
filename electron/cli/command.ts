/** Defines a command, and gives it what it needs to run: its flags, the terminal and a client of the contract. */

import { parseDataDirectoryOption } from '../flags/options.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import type { BackendCall, BackendUse, Call, ChangeCall, ClusterCall } from './call.ts'
import { openBackend } from './connection/backend.ts'
import { printLoginPrompts } from './connection/print-login-prompts.ts'
import { addStartHint, selectConnection } from './connection/select-connection.ts'
import { CHANGE_FLAGS, CONNECTION_FLAGS, DATA_DIRECTORY_FLAGS, type Flags, FORMAT_FLAGS } from './flags.ts'
import { watchCaveats } from './watch-caveats.ts'

interface Description {
  /** The name and the arguments, for example `describe <topic>`. */
  readonly usage: string
  readonly summary: string
  /** Without the leading `loupe`. */
  readonly examples: readonly string[]
}

export interface Command extends Description {
  readonly flags: Flags
  /** Resolves with nothing, or with an exit code. */
  run(call: Call<Flags>): Promise<number | void>
}

/** A command that has only subcommands, such as `topics`. */
export interface CommandGroup {
  readonly usage: string
  readonly summary: string
  readonly commands: readonly Command[]
  /** The subcommand that runs if none is named. */
  readonly defaultCommand?: Command
}

interface Definition<F extends Flags, C> extends Description {
  readonly flags: F
  /** False for a command that only reads the schema registry. */
  readonly needsBrokers?: boolean
  /** For a command that only some flags make a change. */
  isChange?(flags: Readonly<Record<string, unknown>>): boolean
  /** Returns the connection for a command whose arguments can name it. */
  readonly nameConnection?: (
    call: BackendCall<typeof CONNECTION_FLAGS>,
  ) => string | undefined | Promise<string | undefined>
  run(call: C): Promise<number | void>
}

/** A command that needs no services. */
export function plainCommand<F extends Flags>(definition: Definition<F, Call<F>>): Command {
  return definition
}

/** A command that needs the services, but selects no connection. */
export function backendCommand<F extends Flags>(
  definition: Definition<F, BackendCall<F>> & { readonly use?: BackendUse },
): Command {
  return plainCommand({
    ...definition,
    flags: { ...definition.flags, ...DATA_DIRECTORY_FLAGS },
    run: async (call) => {
      // The cast is safe, because the flags of this command include `DATA_DIRECTORY_FLAGS`.
      const { flags } = call as Call<typeof DATA_DIRECTORY_FLAGS>
      const dataDirectory = parseDataDirectoryOption(flags['data-dir'], defaultDataDirectory)
      const usualUse = definition.isChange?.(call.flags) ? 'change' : (definition.use ?? 'read')
      const use = Reflect.get(flags, 'dry-run') === true ? 'read' : usualUse
      const backend = await openBackend(dataDirectory, use)
      try {
        void printLoginPrompts(backend.client, call.terminal)
        const { client, listCaveats } = watchCaveats(backend.client)
        const options = { signal: call.terminal.signal }
        const exitCode = await definition.run({
          ...call,
          backend,
          client,
          listCaveats,
          options,
          isChange: usualUse !== 'read',
        })
        call.terminal.report(listCaveats())
        return exitCode
      } finally {
        const warning = await backend.close()
        if (warning !== null) call.terminal.note(warning)
      }
    },
  })
}

/** A command for one cluster. It has the connection flags. */
export function clusterCommand<F extends Flags>(
  definition: Definition<F, ClusterCall<F>> & { readonly use?: BackendUse },
): Command {
  return backendCommand({
    ...definition,
    flags: { ...definition.flags, ...CONNECTION_FLAGS },
    run: async (call) => {
      // The cast is safe, because the flags of this command include `CONNECTION_FLAGS`.
      const { flags, ...rest } = call as BackendCall<typeof CONNECTION_FLAGS>
      const name = (await definition.nameConnection?.({ ...rest, flags })) ?? flags.connection
      const connection = await selectConnection(
        { ...rest, flags: { ...flags, connection: name } },
        definition,
      )
      // A command is a new question, so it must not get what the app remembers.
      if (call.backend.isApp) await call.client.access.refresh({ connectionId: connection.id }, call.options)
      try {
        const { tokenCommand, kubernetes } = connection.security
        if (tokenCommand || kubernetes)
          await call.client.connections.logIn({ connectionId: connection.id }, call.options)
        return await definition.run({ ...call, connection, connectionId: connection.id })
      } catch (error) {
        throw addStartHint(error, { ...call, connection, connectionId: connection.id })
      }
    },
  })
}

/** A command that prints facts about one cluster, in the format of `--format`. */
export function readCommand<F extends Flags>(
  definition: Definition<F, ClusterCall<F & typeof FORMAT_FLAGS>>,
) {
  return clusterCommand({ ...definition, flags: { ...definition.flags, ...FORMAT_FLAGS } })
}

/** A command that changes one cluster. It must call `confirmPlan` or `applyChanges`. */
export function changeCommand<F extends Flags>(definition: Definition<F, ChangeCall<F>>): Command {
  return clusterCommand({
    ...definition,
    use: 'change',
    flags: { ...definition.flags, ...FORMAT_FLAGS, ...CHANGE_FLAGS },
  })
}
