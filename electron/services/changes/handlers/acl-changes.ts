/** The change handlers that create or delete one ACL. */

import {
  ACL_WILDCARD,
  type Acl,
  aclCommand,
  aclKey,
  resourceText,
  toKafkaCliName,
} from '#contract/kafka/acls'
import type { ClusterChange } from '#contract/kafka/changes'
import { type AclChanges, createLockoutCheck } from '#logic/access/acl-lockout'
import { listAclMistakes } from '#logic/access/acl-mistakes'
import {
  type ChangeContext,
  type ChangeDescription,
  type ChangeHandler,
  compareValue,
  sentOnce,
  toOutcome,
} from '../../../engines/change/index.ts'
import { formatKafkaCommand, fromKafkaAcl, toKafkaAcl } from '../../../engines/cluster/index.ts'
import { listEarlierChanges } from '../earlier-changes.ts'
import { readDefaultAccess } from '../read-default-access.ts'
import { resultOrErrorMessage } from '../result-or-error-message.ts'

type AclChange = Extract<ClusterChange, { acl: Acl }>

/**
 * Returns the key under which the change is staged. The creation and the deletion of an ACL share one key, so staging
 * one replaces the other.
 */
const targetOf = ({ acl }: AclChange) => `acl/${aclKey(acl)}`

export const createAcl: ChangeHandler<Extract<AclChange, { type: 'createAcl' }>> = {
  targetOf,
  describe: describeAclChanges,
  // Kafka authorizes a request once. Sent alone, the first ACL of the cluster could lock out the login before its own.
  applyTogether: async (changes, { client, signal }) => {
    const errors = await client.admin.createAcls(
      changes.map(({ acl }) => toKafkaAcl(acl)),
      sentOnce(signal),
    )
    return changes.map((_, index) => toOutcome(errors[index]))
  },
  readBack: async ({ acl }, context) =>
    compareValue((await listAclKeys(context)).has(aclKey(acl)), { before: false, after: true }),
}

export const deleteAcl: ChangeHandler<Extract<AclChange, { type: 'deleteAcl' }>> = {
  targetOf,
  describe: describeAclChanges,
  apply: async ({ acl }, { client, signal }) => {
    const [error] = await client.admin.deleteAcls([toKafkaAcl(acl)], sentOnce(signal))
    return toOutcome(error)
  },
  readBack: async ({ acl }, context) =>
    compareValue((await listAclKeys(context)).has(aclKey(acl)), { before: true, after: false }),
}

async function describeAclChanges(
  changes: readonly AclChange[],
  context: ChangeContext,
): Promise<readonly ChangeDescription[]> {
  const [acls, allowsWithoutAcl] = await Promise.all([
    resultOrErrorMessage('Reading the ACLs', listAcls(context), context.signal),
    readDefaultAccess(context),
  ])
  if (typeof acls === 'string') return changes.map((change) => describeAclChange(change, acls, context))
  const aclKeys = new Set(acls.map(aclKey))
  const checkLockout = createLockoutCheck({ acls, allowsWithoutAcl }, toAclChanges(context.changes))
  return changes.map((change) => {
    const description = describeAclChange(change, aclKeys, context)
    const lockout = checkLockout(toAclChanges([change]))
    // If everyone is known to get in, nobody loses access.
    const isOpening = lockout !== null && change.type === 'deleteAcl' && allowsWithoutAcl === true
    return { ...description, risk: lockout, ...(isOpening && { consequence: 'Applies immediately.' }) }
  })
}

function toAclChanges(changes: readonly ClusterChange[]): AclChanges {
  return {
    created: changes.flatMap((change) => (change.type === 'createAcl' ? [change.acl] : [])),
    deleted: changes.flatMap((change) => (change.type === 'deleteAcl' ? [change.acl] : [])),
  }
}

export async function listAcls({ client, signal }: ChangeContext): Promise<Acl[]> {
  return (await client.admin.describeAcls({ signal })).flatMap((acl) => fromKafkaAcl(acl) ?? [])
}

async function listAclKeys(context: ChangeContext): Promise<ReadonlySet<string>> {
  return new Set((await listAcls(context)).map(aclKey))
}

function describeAclChange(
  change: AclChange,
  aclKeysOrError: ReadonlySet<string> | string,
  { address, changes }: ChangeContext,
): ChangeDescription {
  const { type, acl } = change
  const isCreation = type === 'createAcl'
  const earlierChange = listEarlierChanges(change, changes).at(-1)
  const exists = earlierChange
    ? earlierChange.type === 'createAcl'
    : typeof aclKeysOrError !== 'string' && aclKeysOrError.has(aclKey(acl))
  const permission = toKafkaCliName(acl.permission)

  return {
    action: isCreation ? 'Create ACL' : 'Delete ACL',
    objectName: acl.principal,
    property: `${toKafkaCliName(acl.operation)} on ${resourceText(acl)}${acl.host === ACL_WILDCARD ? '' : ` from ${acl.host}`}`,
    before: exists ? permission : null,
    after: isCreation ? permission : 'none',
    consequence: describeConsequence(isCreation, acl),
    isPermanent: false,
    command: formatKafkaCommand(address, aclCommand(isCreation ? '--add' : '--remove', acl)),
    // `leftAs` marks an undo, which may restore an ACL with a mistake.
    undo: {
      type: isCreation ? 'deleteAcl' : 'createAcl',
      acl,
      ...(listAclMistakes(acl).length > 0 && { leftAs: {} }),
    },
    problem: typeof aclKeysOrError === 'string' ? aclKeysOrError : checkAclExistence(isCreation, exists),
  }
}

function checkAclExistence(isCreation: boolean, exists: boolean): string | null {
  if (isCreation === exists) return exists ? 'This ACL already exists.' : 'This ACL does not exist.'
  return null
}

function describeConsequence(isCreation: boolean, { permission }: Acl): string {
  if (permission === 'DENY')
    return isCreation ? 'Takes precedence over every Allow ACL.' : 'Matching Allow ACLs take effect again.'
  return isCreation ? 'Applies immediately.' : 'Clients that depend on this ACL lose access immediately.'
}
