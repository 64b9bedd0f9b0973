/** `loupe roles` */

import { findNearestName } from '#broker/data'
import { AppError } from '#contract/errors'
import { Acl, toPrincipal } from '#contract/kafka/acls'
import { ClusterChange } from '#contract/kafka/changes'
import {
  expandRole,
  formatBindings,
  formatPermissions,
  formatRole,
  ROLES_DENIED,
  type Role,
  type RoleDefinition,
} from '#contract/kafka/roles'
import { UsageError } from '../../flags/options.ts'
import type { ChangeCall, ClusterCall } from '../call.ts'
import { applyChanges } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { listFlag, parseChoice } from '../flags.ts'
import { printRows } from '../terminal/output.ts'

export const roles: CommandGroup = {
  usage: 'roles',
  summary: 'manage named sets of permissions, which become ordinary ACLs',
  commands: [
    readCommand({
      usage: 'list',
      summary: 'list the roles',
      examples: ['roles list'],
      flags: {},
      run: async (call) => {
        const rows = (await listRoles(call)).map(({ name, definition }) => ({
          name,
          permissions: formatPermissions(definition),
          bindings: formatBindings(definition),
          aclCount: expandRole(definition).size,
        }))
        await printRows(call, ['name', 'permissions', 'bindings', 'aclCount'], rows)
      },
    }),
    changeCommand({
      usage: 'set <role>',
      summary: 'create a role, or replace its permissions and update its ACLs',
      examples: ['roles set consumer --topic Read,Describe --group Read'],
      flags: {
        topic: listFlag('OPERATIONS', 'the operations that the role allows on topics'),
        group: listFlag('OPERATIONS', 'what it allows on groups'),
        'transactional-id': listFlag('OPERATIONS', 'what it allows on transactional ids'),
        cluster: listFlag('OPERATIONS', 'the operations that the role allows on the cluster'),
      },
      run: async (call) => {
        const read = (flag: 'topic' | 'group' | 'transactional-id' | 'cluster') =>
          splitAtCommas(call.flags[flag]).map((text) =>
            parseChoice(text, Acl.shape.operation.options, `--${flag}`),
          )
        const current = (await listRoles(call)).find(({ name }) => name === call.args[0])?.definition ?? null
        return save(
          call,
          {
            permissions: {
              TOPIC: read('topic'),
              GROUP: read('group'),
              TRANSACTIONAL_ID: read('transactional-id'),
              CLUSTER: read('cluster'),
            },
            bindings: current?.bindings ?? [],
          },
          current,
        )
      },
    }),
    changeCommand({
      usage: 'bind <role> <principal>',
      summary: 'grant a role to a principal, or replace the resources for which it has the role',
      examples: ["roles bind consumer User:billing --topic 'orders.*' --group billing"],
      flags: {
        topic: listFlag('PATTERN', 'a topic, a prefix with a final *, or * for all'),
        group: listFlag('PATTERN', 'the same for groups'),
        'transactional-id': listFlag('PATTERN', 'the same for transactional ids'),
      },
      run: async (call) => {
        const { flags } = call
        const { permissions, bindings, principal, others } = await readBindings(call)
        const patterns = {
          TOPIC: splitAtCommas(flags.topic),
          GROUP: splitAtCommas(flags.group),
          TRANSACTIONAL_ID: splitAtCommas(flags['transactional-id']),
        }
        return save(
          call,
          { permissions, bindings: [...others, { principal, patterns }] },
          { permissions, bindings },
        )
      },
    }),
    changeCommand({
      usage: 'unbind <role> <principal>',
      summary: 'take a role from a principal',
      examples: ['roles unbind consumer User:billing'],
      flags: {},
      run: async (call) => {
        const { permissions, bindings, principal, others } = await readBindings(call)
        if (others.length === bindings.length)
          throw new AppError('not-found', `${principal} does not have the role ${call.args[0]}.`)
        return save(call, { permissions, bindings: others }, { permissions, bindings })
      },
    }),
    changeCommand({
      usage: 'delete <role>',
      summary: 'delete a role and the ACLs created for it',
      examples: ['roles delete consumer'],
      flags: {},
      run: (call) => save(call, null),
    }),
  ],
}

function splitAtCommas(texts: readonly string[]): string[] {
  return texts.flatMap((text) => text.split(',')).map((text) => text.trim())
}

async function listRoles({ client, connectionId, options }: ClusterCall): Promise<Role[]> {
  const list = await client.roles.list({ connectionId }, options)
  if (list === null) throw new AppError('broker-error', ROLES_DENIED)
  return list
}

async function readBindings(call: ClusterCall) {
  const [role = '', user = ''] = call.args
  const list = await listRoles(call)
  const definition = list.find(({ name }) => name === role)?.definition
  if (definition === undefined) {
    const nearestName = findNearestName(
      role,
      list.map(({ name }) => name),
    )
    const hint = nearestName === null ? 'Create it with loupe roles set.' : `Did you mean ${nearestName}?`
    throw new AppError('not-found', `The role ${role} does not exist. ${hint}`)
  }
  const principal = toPrincipal(user)
  return {
    ...definition,
    principal,
    others: definition.bindings.filter((each) => each.principal !== principal),
  }
}

/** `base` is the role from which the definition was made. The change is refused if a colleague has changed it since. */
function save(
  call: ChangeCall,
  definition: RoleDefinition | null,
  base?: RoleDefinition | null,
): Promise<number> {
  const basedOn = base && formatRole(base)
  const { data, error } = ClusterChange.safeParse({ type: 'role', role: call.args[0], definition, basedOn })
  if (error !== undefined) throw new UsageError(error.issues.map(({ message }) => message).join(' '))
  return applyChanges(call, [data])
}
