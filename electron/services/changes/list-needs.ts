/** The permissions that a change needs. The brokers check new topics and configs with `validateOnly` instead. */
import { listResetPermissions } from '#contract/kafka/access'
import type { ClusterChange } from '#contract/kafka/changes'
import { ROLE_TOPIC } from '#contract/kafka/roles'
import { addedBy } from '#logic/changes/reassignment'
import type { Need } from '../../engines/cluster/index.ts'

export function listNeeds(change: ClusterChange): Need[] {
  switch (change.type) {
    case 'createAcl':
    case 'deleteAcl':
    case 'setPassword':
    case 'deleteUser':
      return [{ operation: 'Alter' }]
    case 'role':
      return [{ operation: 'Alter' }, { operation: 'Write', topic: ROLE_TOPIC }]
    case 'quota':
      return [{ operation: 'AlterConfigs' }]
    case 'addPartitions':
      return [{ operation: 'Alter', topic: change.topic }]
    case 'deleteTopic':
      return [{ operation: 'Delete', topic: change.topic, isImpliedByCluster: true }]
    case 'deleteRecords':
      return [{ operation: 'Delete', topic: change.topic }]
    case 'groupOffsets': {
      const { groupId: group, offsets, reason } = change
      if (offsets.every(({ offset }) => offset === null)) return [{ operation: 'Delete', group }]
      const topics = [...new Set(offsets.map(({ topic }) => topic))]
      // An undo restores the topics that it can, and names the others.
      return listResetPermissions(group, reason === undefined && topics.length > 1 ? [] : topics)
    }
    case 'reassign': {
      // A run sets throttles for the replicas that it copies, and restores them when it ends or is cancelled.
      const throttles = change.moves
        .filter((move) => addedBy(move).length > 0)
        .flatMap(({ topic }): Need[] => [{ operation: 'AlterConfigs' }, { operation: 'AlterConfigs', topic }])
      return [{ operation: 'Alter' }, ...throttles]
    }
    default:
      return []
  }
}
