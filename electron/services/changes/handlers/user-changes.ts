/**
 * Sets passwords of SCRAM users, and deletes users. Kafka does not return passwords, so an old password cannot be
 * restored. Only the creation of a user can be undone.
 */

import { assert } from '#broker/base'
import type { ClusterChange } from '#contract/kafka/changes'
import {
  APPLIED,
  type ChangeContext,
  type ChangeHandler,
  sentOnce,
  toPropertyState,
} from '../../../engines/change/index.ts'
import { formatKafkaCommand } from '../../../engines/cluster/index.ts'
import { resultOrErrorMessage } from '../result-or-error-message.ts'

const LOST_PASSWORD_MESSAGE =
  'Enter the password again. Loupe has restarted, and it does not save user passwords.'

export const setPassword: ChangeHandler<Extract<ClusterChange, { type: 'setPassword' }>> = {
  targetOf: ({ user, mechanism }) => `password/${mechanism}/${user}`,
  describe: async (changes, context) => {
    const { getMechanisms, problem } = await readUsers(context)
    return changes.map(({ user, mechanism, password }) => {
      const exists = getMechanisms(user).length > 0
      return {
        action: exists ? 'Change password' : 'Add user',
        objectName: user,
        property: mechanism,
        before: getMechanisms(user).includes(mechanism) ? 'old' : null,
        after: 'new password',
        consequence: `Clients need this password the next time they connect.${exists ? ' The old password cannot be restored.' : ''}`,
        risk: describeOwnLogin({ user, mechanism }, context),
        isPermanent: exists,
        command: buildUserConfigCommand(context, user, ['--add-config', `${mechanism}=[password=PASSWORD]`]),
        state: toPropertyState(`user/${user}`, 'mechanisms', {
          before: getMechanisms(user).join(', ') || null,
          after: mechanism,
        }),
        undo: exists ? null : { type: 'deleteUser', user },
        problem: password === undefined ? LOST_PASSWORD_MESSAGE : problem,
      }
    })
  },
  apply: async ({ user, mechanism, password }, { client, signal }) => {
    assert(password !== undefined, 'a validated password change must have a password')
    await client.admin.setScramPassword({ user, mechanism, password }, sentOnce(signal))
    return APPLIED
  },
  readBack: async ({ user, mechanism }, context, before) => {
    if (!(await readMechanisms(user, context)).includes(mechanism)) return 'unchanged'
    return before['mechanisms']?.includes(mechanism) ? 'hidden' : 'applied'
  },
}

export const deleteUser: ChangeHandler<Extract<ClusterChange, { type: 'deleteUser' }>> = {
  targetOf: ({ user }) => `user/${user}`,
  describe: async (changes, context) => {
    const { getMechanisms, problem } = await readUsers(context)
    return changes.map(({ user }) => {
      const mechanisms = getMechanisms(user)
      return {
        action: 'Delete user',
        objectName: user,
        property: 'passwords',
        before: mechanisms.join(', ') || null,
        after: null,
        consequence:
          'Clients can no longer connect as this user, and its password cannot be restored. This step deletes no ACL or quota.',
        risk: describeOwnLogin({ user }, context),
        isPermanent: true,
        command: mechanisms
          .map((mechanism) => buildUserConfigCommand(context, user, ['--delete-config', mechanism]))
          .join(' && '),
        state: toPropertyState(`user/${user}`, 'mechanisms', { before: mechanisms.join(', '), after: null }),
        undo: null,
        problem: problem ?? (mechanisms.length === 0 ? `The user ${user} does not exist.` : null),
      }
    })
  },
  apply: async ({ user }, context) => {
    // Kafka rejects a request that alters the same user twice, so send one request per mechanism.
    for (const mechanism of await readMechanisms(user, context))
      await context.client.admin.deleteScramCredential({ user, mechanism }, sentOnce(context.signal))
    return APPLIED
  },
  isStepwise: true,
  readBack: async ({ user }, context, before) => {
    const mechanisms = await readMechanisms(user, context)
    if (mechanisms.length === 0) return 'applied'
    return mechanisms.join(', ') === before['mechanisms'] ? 'unchanged' : 'partial'
  },
}

/** Without `mechanism`, the change concerns all passwords of the user. */
function describeOwnLogin(
  { user, mechanism }: { readonly user: string; readonly mechanism?: string },
  { address }: ChangeContext,
): string | null {
  const sasl = address.access?.sasl
  const isOwn =
    sasl && 'username' in sasl && sasl.username === user && sasl.mechanism.startsWith(mechanism ?? 'SCRAM')
  return isOwn ? `This connection logs in as ${user}, so its saved password stops working.` : null
}

async function readMechanisms(user: string, { client, signal }: ChangeContext) {
  return (await client.admin.listScramUsers({ signal })).find(({ name }) => name === user)?.mechanisms ?? []
}

async function readUsers({ client, signal }: ChangeContext) {
  const users = await resultOrErrorMessage(
    'Reading the users',
    client.admin.listScramUsers({ signal }),
    signal,
  )
  return {
    problem: typeof users === 'string' ? users : null,
    getMechanisms: (user: string): readonly string[] =>
      typeof users === 'string' ? [] : (users.find(({ name }) => name === user)?.mechanisms ?? []),
  }
}

function buildUserConfigCommand(
  { address }: ChangeContext,
  user: string,
  configOptions: readonly string[],
): string {
  return formatKafkaCommand(address, [
    'kafka-configs.sh',
    '--alter',
    '--entity-type',
    'users',
    '--entity-name',
    user,
    ...configOptions,
  ])
}
