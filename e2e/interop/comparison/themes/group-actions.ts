/** The requests that apply to every type of group: offsets, listing, describing and deleting. */

import { addOffsetsToTxn } from '#broker/protocol/generated/add-offsets-to-txn'
import { consumerGroupDescribe } from '#broker/protocol/generated/consumer-group-describe'
import { deleteGroups } from '#broker/protocol/generated/delete-groups'
import { describeGroups } from '#broker/protocol/generated/describe-groups'
import { endTxn } from '#broker/protocol/generated/end-txn'
import { initProducerId } from '#broker/protocol/generated/init-producer-id'
import { listGroups } from '#broker/protocol/generated/list-groups'
import { offsetCommit } from '#broker/protocol/generated/offset-commit'
import { offsetDelete } from '#broker/protocol/generated/offset-delete'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { shareGroupDescribe } from '#broker/protocol/generated/share-group-describe'
import { txnOffsetCommit } from '#broker/protocol/generated/txn-offset-commit'
import { GROUPS, PARTITION_COUNT, waitForMarkers } from '../fixtures.ts'
import type { Action, Sequence, Topic } from '../sequence.ts'

/** How a member names itself when it commits offsets. */
export interface Committer {
  readonly memberId: string
  readonly epoch: number
  readonly instanceId?: string | null
}

const NO_MEMBER: Committer = { memberId: '', epoch: -1 }
const STATES = ['Stable', 'Empty', 'stable', ' Stable ', 'CompletingRebalance', 'Reconciling', 'Dead']

/** All sequences share the group with the empty id, so only requests that cannot see its state may name it. */
const KEEP_GROUP = { keep: ['groupId', 'groupsNames'] }

export function createGroupActions(
  s: Sequence,
  topics: readonly Topic[],
  pickMember: () => Committer | undefined,
): Action[] {
  const pickGroup = () => s.name(s.mostly('group', ...GROUPS))
  const pickPartition = () => s.mostly(0, 1, 1, PARTITION_COUNT)
  const pickCommitter = () => (s.chance(0.7) ? pickMember() : undefined) ?? NO_MEMBER
  const describe = () => ({ groupIds: s.some(pickGroup), includeAuthorizedOperations: s.chance(0.5) })
  const commit = () => {
    const { memberId, epoch, instanceId = null } = pickCommitter()
    // A commit without a member creates its group, even if no offset is stored. Kafka shows that group only after the
    // next write of any sequence, which depends on timing.
    const maxMetadataLength = memberId === '' ? 4_096 : 4_097
    const createPartition = () => ({
      partitionIndex: pickPartition(),
      committedOffset: s.below(9),
      committedLeaderEpoch: s.below(3) - 1,
      committedMetadata: s.mostly('note', null, 'x'.repeat(4_096), 'x'.repeat(maxMetadataLength)),
    })
    return s.ask(offsetCommit, {
      groupId: pickGroup(),
      memberId,
      generationIdOrMemberEpoch: s.mostly(epoch, epoch - 1),
      groupInstanceId: instanceId,
      topics: s.some(() => ({ ...s.pick(topics), partitions: s.some(createPartition) })),
    })
  }
  const deleteOffsets = () =>
    s.ask(offsetDelete, {
      groupId: pickGroup(),
      topics: [
        { name: s.pick(topics).name, partitions: s.some(() => ({ partitionIndex: pickPartition() })) },
      ],
    })
  const fetchOffsets = () => {
    const { memberId, epoch } = pickCommitter()
    const wanted = s.chance(0.3)
      ? null
      : s.some(() => ({ ...s.pick(topics), partitionIndexes: s.some(pickPartition) }))
    const request = {
      groupId: pickGroup(),
      topics: wanted?.map(({ name, partitionIndexes }) => ({ name, partitionIndexes })) ?? null,
      groups: s.some(() => ({
        groupId: pickGroup(),
        memberId: memberId || null,
        memberEpoch: epoch,
        topics: wanted,
      })),
      requireStable: s.chance(0.5),
    }
    return s.ask(offsetFetch, request, KEEP_GROUP)
  }
  const commitInTransaction = async () => {
    const { memberId, epoch, instanceId = null } = pickCommitter()
    const [transactionalId, toCoordinator] = [s.name('txn'), { brokerId: s.coordinators.transaction }]
    const { producerId, producerEpoch } = await s.call(
      initProducerId,
      { transactionalId, transactionTimeoutMs: 600_000 },
      toCoordinator,
    )
    const [producer, groupId] = [{ transactionalId, producerId, producerEpoch }, pickGroup()]
    await s.call(addOffsetsToTxn, { ...producer, groupId }, toCoordinator)
    const partitions = [{ partitionIndex: pickPartition(), committedOffset: 20 + s.below(9) }]
    const request = {
      ...producer,
      groupId,
      memberId,
      generationId: s.mostly(epoch, epoch - 1, -1),
      groupInstanceId: instanceId,
      topics: [{ ...s.pick(topics), partitions }],
    }
    await s.ask(txnOffsetCommit, request, { keep: ['transactionalId', 'producerId', 'producerEpoch'] })
    await s.pick([commit, fetchOffsets, deleteOffsets])()
    await s.call(endTxn, { ...producer, committed: s.chance(0.8) }, toCoordinator)
    await waitForMarkers(s)
  }
  return [
    { api: txnOffsetCommit, run: commitInTransaction },
    { api: offsetCommit, weight: 3, run: commit },
    { api: offsetFetch, weight: 2, run: fetchOffsets },
    { api: offsetDelete, run: deleteOffsets },
    {
      api: listGroups,
      run: () =>
        s.ask(listGroups, {
          statesFilter: s.chance(0.5) ? [] : s.some(() => s.pick(STATES)),
          typesFilter: s.chance(0.5)
            ? []
            : s.some(() => s.pick(['classic', 'Consumer', 'SHARE', 'streams', ' classic'])),
        }),
    },
    {
      api: describeGroups,
      run: () =>
        s.ask(describeGroups, { groups: s.some(pickGroup), includeAuthorizedOperations: s.chance(0.5) }),
    },
    { api: consumerGroupDescribe, run: () => s.ask(consumerGroupDescribe, describe()) },
    { api: shareGroupDescribe, run: () => s.ask(shareGroupDescribe, describe()) },
    { api: deleteGroups, run: () => s.ask(deleteGroups, { groupsNames: s.some(pickGroup) }, KEEP_GROUP) },
  ]
}
