/** Saves or deletes a role, together with its ACLs. After a failure at any step, the same change finishes the work. */

import { waitUntil } from '#broker/base'
import { AppError } from '#contract/errors'
import { type Acl, aclCommand, aclKey } from '#contract/kafka/acls'
import type { ClusterChange } from '#contract/kafka/changes'
import { findRoleProblem, formatRole, planRole, ROLES_DENIED } from '#contract/kafka/roles'
import { createLockoutCheck } from '#logic/access/acl-lockout'
import {
  APPLIED,
  type ChangeContext,
  type ChangeHandler,
  MAX_ROLES,
  readRoles,
  sentOnce,
  toPropertyState,
  writeRole,
} from '../../../engines/change/index.ts'
import { formatKafkaCommand, toKafkaAcl } from '../../../engines/cluster/index.ts'
import { listEarlierChanges } from '../earlier-changes.ts'
import { readDefaultAccess } from '../read-default-access.ts'
import { resultOrErrorMessage } from '../result-or-error-message.ts'
import { listAcls } from './acl-changes.ts'

type Cluster = Awaited<ReturnType<typeof readCluster>>

const ACL_WAIT = { timeoutMs: 5_000, intervalMs: 100 }

export const role: ChangeHandler<Extract<ClusterChange, { type: 'role' }>> = {
  targetOf: (change) => `role/${change.role}`,
  describe: async (changes, context) => {
    const result = await resultOrErrorMessage(
      'Reading the roles and ACLs',
      readCluster(context),
      context.signal,
    )
    // Roles can share an ACL, so each change meets the cluster as the earlier ones leave it.
    let cluster = typeof result === 'string' ? { roles: [], acls: [] } : result
    const allowsWithoutAcl = typeof result === 'string' ? false : await readDefaultAccess(context)
    const toCommands = (action: '--add' | '--remove', acls: readonly Acl[]) =>
      acls.map((acl) => formatKafkaCommand(context.address, aclCommand(action, acl)))
    return changes.map((change) => {
      const { role: name, definition } = change
      const earlierChange = listEarlierChanges(change, context.changes).at(-1)
      const current =
        earlierChange?.type === 'role'
          ? earlierChange.definition
          : (cluster.roles.find((each) => each.name === name)?.definition ?? null)
      const plan = planRole(change, cluster)
      const { created, deleted } = plan
      const lockout = createLockoutCheck({ acls: cluster.acls, allowsWithoutAcl }, plan)(plan)
      const problem =
        definition === null
          ? current === null
            ? `The role ${name} does not exist.`
            : null
          : findRoleProblem(definition)
      const [before, after] = [current && formatRole(current), definition && formatRole(definition)]
      const isOutdated = change.basedOn !== undefined && before !== change.basedOn && before !== after
      const conflict = isOutdated ? `The role ${name} has changed in the meantime. Edit it again.` : null
      if (conflict === null && problem === null) cluster = afterChange(cluster, change, plan)
      return {
        action: `${definition === null ? 'Delete' : current === null ? 'Create' : 'Change'} role`,
        objectName: name,
        property: 'role',
        before,
        after,
        consequence: `Creates ${created.length} and deletes ${deleted.length} ACLs.`,
        risk: lockout,
        isPermanent: false,
        command: [...toCommands('--add', created), ...toCommands('--remove', deleted)].join('\n'),
        state: toPropertyState(`role/${name}`, 'the role', { before, after }),
        undo: { type: 'role', role: name, definition: current },
        problem: typeof result === 'string' ? result : (conflict ?? problem),
      }
    })
  },
  apply: async (change, context) => {
    const { client, signal } = context
    const { role: name, definition } = change
    const cluster = await readCluster(context)
    const current = cluster.roles.find((each) => each.name === name)
    if (current === undefined && cluster.roles.length >= MAX_ROLES)
      throw new AppError('invalid-input', `A cluster has at most ${MAX_ROLES} roles.`)
    const { created, deleted, ownedKeys } = planRole(change, cluster)
    // The role owns the old and the new ACLs meanwhile. Creations come first, so that no client loses access in between.
    const allKeys = [...new Set([...ownedKeys, ...(current?.ownedKeys ?? [])])]
    if (definition !== null) await writeRole(context, name, { definition, ownedKeys: allKeys })
    for (const [method, acls] of [
      ['createAcls', created],
      ['deleteAcls', deleted],
    ] as const) {
      const errors =
        acls.length === 0 ? [] : await client.admin[method](acls.map(toKafkaAcl), sentOnce(signal))
      for (const error of errors) if (error) throw error
    }
    if (definition === null || allKeys.length > ownedKeys.length)
      await writeRole(context, name, definition && { definition, ownedKeys })
    await waitForAcls(context, { created, deleted }).catch(() => {}) // the role is saved anyway
    return APPLIED
  },
  isStepwise: true,
  readBack: async (change, context, before) => {
    const cluster = await readCluster(context)
    const current = cluster.roles.find(({ name }) => name === change.role)
    const text = current && formatRole(current.definition)
    const isInEffect = (candidate: typeof change) => {
      const { created, deleted } = planRole(candidate, cluster)
      return created.length + deleted.length === 0
    }
    if (text === (change.definition === null ? undefined : formatRole(change.definition)))
      return isInEffect(change) ? 'applied' : 'partial'
    if (text !== before['the role']) return 'unclear'
    // Only a deletion changes ACLs before it writes the role.
    const hasLostAcls =
      change.definition === null && !isInEffect({ ...change, definition: current?.definition ?? null })
    return hasLostAcls ? 'partial' : 'unchanged'
  },
}

function afterChange(
  { roles, acls }: Cluster,
  { role: name, definition }: Parameters<typeof planRole>[0],
  { created, deleted, ownedKeys }: ReturnType<typeof planRole>,
): Cluster {
  const deletedAcls = new Set(deleted)
  return {
    roles: [
      ...roles.filter((each) => each.name !== name),
      ...(definition === null ? [] : [{ name, definition, ownedKeys }]),
    ],
    acls: [...acls.filter((acl) => !deletedAcls.has(acl)), ...created],
  }
}

async function readCluster(context: ChangeContext) {
  const [roles, acls] = await Promise.all([readRoles(context.client, context.signal), listAcls(context)])
  if (roles === null) throw new AppError('broker-error', ROLES_DENIED)
  return { roles, acls }
}

/** Brokers learn of ACLs after the controller has answered, and the next role may need the same ACL. */
async function waitForAcls(
  context: ChangeContext,
  { created, deleted }: Record<'created' | 'deleted', readonly Acl[]>,
): Promise<void> {
  const areVisible = async () => {
    const keys = new Set((await listAcls(context)).map(aclKey))
    const exists = (acl: Acl) => keys.has(aclKey(acl))
    return created.every(exists) && !deleted.some(exists)
  }
  // A timeout is no failure, because the controller has stored the ACLs.
  await waitUntil(areVisible, { clock: context.clock, signal: context.signal, ...ACL_WAIT })
}
