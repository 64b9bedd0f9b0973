/** Sets committed offsets of a group. This is how a reset is applied, staged, and undone from the activity log. */

import { describeError, partitionKey } from '#broker/base'
import type { ClusterChange } from '#contract/kafka/changes'
import {
  type ChangeContext,
  type ChangeHandler,
  findReplacement,
  readIdentities,
  readOffsetsBack,
} from '../../../engines/change/index.ts'
import {
  checkOffsetsChange,
  checkSnapshot,
  formatKafkaCommand,
  formatOffsets,
  type GroupState,
  isRefusal,
  readPositions,
  toOffsetsChange,
  toSavedOffsets,
  toWantedOffsets,
} from '../../../engines/cluster/index.ts'
import { describeMoves, listOffsetLines } from '../describe-moves.ts'
import { listEarlierChanges } from '../earlier-changes.ts'

type Change = Extract<ClusterChange, { type: 'groupOffsets' }>

export const groupOffsets: ChangeHandler<Change> = {
  targetOf: ({ groupId, offsets }) =>
    `groupOffsets/${groupId}/${[...new Set(offsets.map(({ topic }) => topic))].join()}`,
  describe: async (changes, context) => {
    const descriptions = []
    for (const change of changes) {
      const { groupId, caveat } = change
      const { before, after, positions, isStreamsGroup, ...obstacles } = await readChange(change, context)
      descriptions.push({
        action: 'Set offsets',
        objectName: groupId,
        property: 'offsets',
        before: formatOffsets(before),
        after: formatOffsets(after),
        lines: listOffsetLines(before, after),
        consequence: describeMoves(positions, after),
        caveat,
        isPermanent: false,
        command: formatKafkaCommand(context.address, [
          isStreamsGroup ? 'kafka-streams-groups.sh' : 'kafka-consumer-groups.sh',
          '--group',
          groupId,
          '--reset-offsets',
          '--from-file',
          'offsets.csv',
          '--execute',
        ]),
        undo: toOffsetsChange(groupId, { from: after, to: before }),
        ...obstacles,
      })
    }
    return descriptions
  },
  apply: (change, context) => context.runner('offsets').setOffsets(change, context),
  readBack: async (change, { client, signal }) => {
    const { groupId, offsets, boundTo } = change
    const identityOf = await readIdentities(
      client,
      offsets.map(({ topic }) => topic),
      signal,
    )
    if (findReplacement(boundTo, identityOf()) !== null) return 'unclear'
    const before = toWantedOffsets({
      ...change,
      offsets: offsets.map((row) => ({ ...row, offset: row.expectedOffset })),
    })
    return readOffsetsBack(client, { groupId, before, after: toWantedOffsets(change) }, signal)
  },
}

/** Returns the group as these changes leave it. */
function afterChanges(groupState: GroupState, changes: readonly ClusterChange[]): GroupState {
  const offsets = new Map(
    changes
      .flatMap((change) => (change.type === 'groupOffsets' ? toWantedOffsets(change) : []))
      .map(({ offset, metadata, ...row }) => [partitionKey(row), { committedOffset: offset, metadata }]),
  )
  const positions = groupState.positions.map((row) => ({ ...row, ...offsets.get(partitionKey(row)) }))
  return { ...groupState, positions }
}

async function readChange(change: Change, { client, changes, isPreview, signal }: ChangeContext) {
  const { groupId, offsets } = change
  const groupState = afterChanges(
    await readPositions(client, { groupId, additionalPartitions: offsets, omitsRanges: !isPreview }, signal),
    listEarlierChanges(change, changes),
  )
  const findProblem = (candidate: Change) => {
    try {
      checkOffsetsChange(groupState, candidate)
      return null
    } catch (error) {
      return describeError(error)
    }
  }
  const values = {
    before: toSavedOffsets(groupState, offsets),
    after: toWantedOffsets(change),
    positions: groupState.positions,
    isStreamsGroup: groupState.isStreamsGroup,
  }
  // Kafka omits the offsets of a topic that the login may not describe, so they would pass for none.
  const { topics } = await client.metadata({
    topics: [...new Set(offsets.map(({ topic }) => topic))],
    signal,
  })
  const hidden = [...topics.values()].find(({ error }) => isRefusal(error))
  if (hidden) return { ...values, problem: `Your user is not authorized to describe ${hidden.name}.` }
  const problem = findProblem(change)
  if (problem === null || change.reason !== undefined) return { ...values, problem }
  // The user can go on without the partitions that were deleted.
  const after = checkSnapshot(groupState, values.after).changes
  if (after.length === 0) return { ...values, problem }
  const before = toSavedOffsets(groupState, after)
  const forcedChange = toOffsetsChange(groupId, { from: before, to: after })
  const omission = findProblem(toOffsetsChange(groupId, { from: values.before, to: values.after }))
  const conflict = [...new Set([problem, omission ?? problem])].join(' ')
  return { ...values, before, after, problem: findProblem(forcedChange), conflict, forcedChange }
}
