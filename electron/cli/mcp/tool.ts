/** Defines a tool for assistants, and decides which connections it may reach. */

import { z } from 'zod'
import type { ConnectionProfile } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import { type ConnectionId, toAssistantId, withoutVariant } from '#contract/values'
import type { Backend } from '../call.ts'
import { findConnection } from '../connection/select-connection.ts'
import type { ClusterContext } from '../read-cluster.ts'
import type { ScratchClusters } from './scratch-clusters.ts'

export interface ToolContext {
  readonly backend: Backend
  readonly clusters: ScratchClusters
  readonly signal: AbortSignal
}

export interface Tool<Input = unknown> {
  readonly name: string
  readonly description: string
  readonly effect: 'read' | 'change' | 'destroy'
  readonly input: z.ZodType<Input>
  /** Returns an object that `formatResult` can shorten. */
  run(input: Input, context: ToolContext): Promise<object>
}

/** What an assistant may do: read, also stage changes for the user, or also apply them. */
export type Access = 'read' | 'stage' | 'apply'

/** `connectionId` reads masked records and refuses changes. */
export interface Target extends ClusterContext, ToolContext {
  readonly name: string
  readonly access: Access
  /** True if the write protection of the connection forbids changes, whatever assistants may do. */
  readonly isReadOnly: boolean
  /** The id with which changes are staged or applied. */
  readonly writableId: ConnectionId
}

export const SETTINGS_HINT = 'The user can allow it in Loupe, under Settings, Coding assistants.'
const READ_ONLY_HINT =
  'The connection is read-only for everyone. The user can change its write protection in the settings of the connection.'

export function tool<Input>(definition: Tool<Input>): Tool {
  return definition
}

/** A tool for one cluster. Its input also has the name of the connection. */
export function clusterTool<Shape extends z.ZodRawShape>(
  definition: Pick<Tool, 'name' | 'description' | 'effect'> & {
    readonly input: Shape
    run(input: z.output<z.ZodObject<Shape>>, target: Target): Promise<object>
  },
): Tool {
  const connection = z.string().describe('A name from list_connections')
  return {
    ...definition,
    input: z.strictObject({ connection, ...definition.input }),
    run: async (input: z.output<z.ZodObject<Shape>> & { readonly connection: string }, context) => {
      const target = await findTarget(input.connection, context)
      if (definition.effect !== 'read' && target.access === 'read')
        throw new AppError(
          'read-only',
          `Assistants may only read ${target.name}. ${target.isReadOnly ? READ_ONLY_HINT : SETTINGS_HINT}`,
        )
      // Each call is a new question, so it must not get what the back end remembers.
      await target.client.access.refresh({ connectionId: target.connectionId }, target.options)
      return definition.run(input, target)
    },
  }
}

/** Returns the saved connections that the user has allowed. */
export async function listAllowedConnections({ client }: Backend) {
  const { assistantAccess } = await client.settings.get({})
  const toAccess = ({ id, kind, guard }: ConnectionProfile): Access => {
    if (assistantAccess[id] !== 'change' || guard === 'readOnly') return 'read'
    return kind === 'local' ? 'apply' : 'stage'
  }
  return (await client.connections.list({}))
    .filter(({ id }) => Object.hasOwn(assistantAccess, id))
    .map((profile) => ({ profile, access: toAccess(profile) }))
}

async function findTarget(name: string, context: ToolContext): Promise<Target> {
  const { backend, clusters, signal } = context
  const { client } = backend
  const base = { ...context, client, options: { signal } }
  const scratch = clusters.find(name)
  if (scratch !== undefined) {
    const address = { bootstrapServers: scratch.bootstrap, schemaRegistry: scratch.schemaRegistry ?? null }
    const { id } = await client.connections.attach({ ...address, isScratch: true })
    return {
      ...base,
      name,
      access: 'apply',
      isReadOnly: false,
      connectionId: toAssistantId(id),
      writableId: id,
    }
  }
  const allowed = (await listAllowedConnections(backend)).find(({ profile }) =>
    [profile.name, profile.id].includes(name),
  )
  // A hidden connection gets the same answer as a missing one.
  if (allowed === undefined)
    throw new AppError(
      'not-found',
      `No connection named ${name} is available to assistants. ${SETTINGS_HINT}`,
    )
  const { id, kind } = await findConnection(backend, allowed.profile.id)
  // The default address of the local cluster belongs to another connection, which may be hidden.
  if (kind !== allowed.profile.kind) throw new AppError('not-connected', `${name} is not running.`)
  if (backend.needsKeychain(withoutVariant(id)))
    throw new AppError(
      'not-connected',
      `The password of ${name} is in the keychain. Ask the user to open the Loupe app.`,
    )
  return {
    ...base,
    name: allowed.profile.name,
    access: allowed.access,
    isReadOnly: allowed.profile.guard === 'readOnly',
    connectionId: toAssistantId(id),
    writableId: id,
  }
}
