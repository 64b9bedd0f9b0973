/** Creates and deletes single ACLs. */
import { type Acl, ANY_NAME, aclCommand, aclKey, kafkaName, resourceText } from '#contract/acls'
import type { ClusterChange } from '#contract/changes'
import { fromKafkaAcl, toKafkaAcl } from '../acl-values.ts'
import { kafkaCommand } from '../cluster-access.ts'
import type { ChangeContext, ChangeHandler, ChangeText } from './change-handler.ts'
import { readOrExplain } from './read-or-explain.ts'

type AclChange = Extract<ClusterChange, { acl: Acl }>

/** A plan has one change for each ACL: a staged deletion replaces the staged creation of the same ACL. */
const targetOf = ({ acl }: AclChange) => `acl/${aclKey(acl)}`

export const createAcl: ChangeHandler<Extract<AclChange, { type: 'createAcl' }>> = {
  targetOf,
  describe: describeAll,
  apply: async ({ acl }, { client, signal }) => {
    const [error] = await client.admin.createAcls([toKafkaAcl(acl)], { signal })
    if (error) throw error
  },
}

export const deleteAcl: ChangeHandler<Extract<AclChange, { type: 'deleteAcl' }>> = {
  targetOf,
  describe: describeAll,
  apply: async ({ acl }, { client, signal }) => {
    const [error] = await client.admin.deleteAcls([toKafkaAcl(acl)], { signal })
    if (error) throw error
  },
}

async function describeAll(
  changes: readonly AclChange[],
  context: ChangeContext,
): Promise<readonly ChangeText[]> {
  const existing = await readAclKeys(context)
  return changes.map((change) => describeOne(change, existing, context))
}

/** Returns the keys of all ACLs, or the reason why they cannot be read. */
async function readAclKeys({ client, signal }: ChangeContext): Promise<ReadonlySet<string> | string> {
  const acls = await readOrExplain('Reading the ACLs', client.admin.describeAcls({ signal }), signal)
  return typeof acls === 'string' ? acls : new Set(acls.flatMap((acl) => fromKafkaAcl(acl) ?? []).map(aclKey))
}

function describeOne(
  change: AclChange,
  existing: ReadonlySet<string> | string,
  { address }: ChangeContext,
): ChangeText {
  const { type, acl } = change
  const isCreation = type === 'createAcl'
  const exists = typeof existing !== 'string' && existing.has(aclKey(acl))
  const permission = kafkaName(acl.permission)
  return {
    action: isCreation ? 'Create ACL' : 'Delete ACL',
    objectName: acl.principal,
    property: `${kafkaName(acl.operation)} on ${resourceText(acl)}${acl.host === ANY_NAME ? '' : ` from ${acl.host}`}`,
    before: exists ? permission : null,
    after: isCreation ? permission : 'none', // with null, the UI would hide the resource name
    consequence: consequenceOf(isCreation, acl),
    isPermanent: false,
    command: kafkaCommand(address, aclCommand(isCreation ? '--add' : '--remove', acl)),
    undo: { type: isCreation ? 'deleteAcl' : 'createAcl', acl },
    problem: typeof existing === 'string' ? existing : problemOf(isCreation, exists),
  }
}

function problemOf(isCreation: boolean, exists: boolean): string | null {
  if (isCreation === exists) return exists ? 'This ACL exists already.' : 'This ACL does not exist.'
  return null
}

function consequenceOf(isCreation: boolean, { permission }: Acl): string {
  if (permission === 'DENY')
    return isCreation ? 'Takes precedence over every Allow ACL.' : 'Matching Allow ACLs take effect again.'
  return isCreation ? 'Applies immediately.' : 'Clients that need this ACL fail immediately.'
}
