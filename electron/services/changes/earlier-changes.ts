/** Finds the changes of a plan that concern the same object. Each meets the object as the earlier ones leave it. */
import { aclKey } from '#contract/kafka/acls'
import { type ClusterChange, getChangedObjectName, isPermanentDeletion } from '#contract/kafka/changes'
import { entityKey } from '#contract/kafka/quotas'

/** Returns the earlier changes of the same object. `change` is described as if they were applied, so it needs them. */
export function listEarlierChanges(change: ClusterChange, plan: readonly ClusterChange[]): ClusterChange[] {
  const listEarlier = () => plan.slice(0, Math.max(0, plan.indexOf(change)))
  if (change.type === 'registerSchema') {
    // A reference names a version by the number that it gets if all earlier ones are added.
    const subjects = [change.subject, ...change.schema.references.map(({ subject }) => subject)]
    return listEarlier().filter(
      (other) => other.type === 'registerSchema' && subjects.includes(other.subject),
    )
  }
  const key = toObjectKey(change)
  return key === null ? [] : listEarlier().filter((other) => toObjectKey(other) === key)
}

/** Permanent deletions run last, so one would also delete what a later change creates in its place. */
export function findLateDeletion(change: ClusterChange, plan: readonly ClusterChange[]): string | null {
  if (!isPermanentDeletion(change) || (change.type === 'deleteSchema' && change.version !== null)) return null
  const name = getChangedObjectName(change)
  const isCreatedAgain = plan
    .slice(plan.indexOf(change))
    .some((other) => DELETION_BY_CREATION[other.type] === change.type && getChangedObjectName(other) === name)
  return isCreatedAgain
    ? `A later change creates ${name} again, but deletions run last. Apply the deletion alone first.`
    : null
}

const DELETION_BY_CREATION: Partial<Record<ClusterChange['type'], ClusterChange['type']>> = {
  createTopic: 'deleteTopic',
  setPassword: 'deleteUser',
  saveConnector: 'deleteConnector',
  registerSchema: 'deleteSchema',
  restoreSchema: 'deleteSchema',
}

/** Null for configs, which are sent together, and for the objects whose handlers ask the cluster about each change. */
function toObjectKey(change: ClusterChange): string | null {
  if ('acl' in change) return `acl/${aclKey(change.acl)}`
  if ('entity' in change) return `quota/${entityKey(change.entity)}/${change.quota}`
  if ('groupId' in change) return `group/${change.groupId}`
  if ('role' in change) return `role/${change.role}`
  return 'connector' in change ? `connector/${change.connectUrl ?? ''}/${change.connector}` : null
}
