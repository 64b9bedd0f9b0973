/** Sets committed offsets of a group. This is how a reset is staged, and how it is undone from the activity log. */
import { int64FromJson } from '#broker/base/int64'
import { describeError } from '#broker/base/logger'
import type { ClusterChange } from '#contract/changes'
import { AppError } from '#contract/errors'
import type { ChangeContext, ChangeHandler } from '../shared/cluster/change-handler.ts'
import {
  assertGroupIsEmpty,
  assertNoNewCommits,
  changeOffsets,
  checkSnapshot,
  formatOffsets,
  toOffsetsChange,
  toSavedOffsets,
} from '../shared/cluster/change-offsets.ts'
import { formatKafkaCommand } from '../shared/cluster/cluster-access.ts'
import { readPositions } from '../shared/cluster/group-positions.ts'

type Change = Extract<ClusterChange, { type: 'groupOffsets' }>

export const groupOffsets: ChangeHandler<Change> = {
  targetOf: ({ groupId, offsets }) =>
    `groupOffsets/${groupId}/${[...new Set(offsets.map(({ topic }) => topic))].join()}`,
  describe: async (changes, context) => {
    const descriptions = []
    for (const change of changes) {
      const { groupId } = change
      const { before, after, problem } = await readChange(change, context)
      descriptions.push({
        action: 'Set offsets',
        objectName: groupId,
        property: 'offsets',
        before: formatOffsets(before),
        after: formatOffsets(after),
        consequence: 'The consumers continue at the new offsets, so they skip records or read them again.',
        isPermanent: false,
        command: formatKafkaCommand(context.address, [
          'kafka-consumer-groups.sh',
          '--group',
          groupId,
          '--reset-offsets',
          '--from-file',
          'offsets.csv',
          '--execute',
        ]),
        undo: toOffsetsChange(groupId, { from: after, to: before }),
        problem,
      })
    }
    return descriptions
  },
  apply: async (change, context) => {
    const { groupState, after } = await readChange(change, context)
    const results = await changeOffsets(context.client, {
      groupId: change.groupId,
      positions: groupState,
      changes: after,
      clock: context.clock,
    })
    const failures = results.filter(({ error }) => error !== null)
    if (failures.length > 0)
      throw new AppError(
        'broker-error',
        `${failures.length} of ${results.length} partitions failed: ${failures[0]?.error}`,
      )
  },
}

async function readChange({ groupId, offsets }: Change, { client, signal }: ChangeContext) {
  const groupState = await readPositions(client, { groupId, additionalPartitions: offsets }, signal)
  const after = offsets.map(({ topic, partition, offset, metadata }) => ({
    topic,
    partition,
    offset: offset === null ? null : int64FromJson(offset),
    metadata,
  }))
  let problem = checkSnapshot(groupState, after).rejectedChanges[0]?.reason ?? null
  try {
    assertGroupIsEmpty(groupState, groupId)
    assertNoNewCommits(groupState, {
      savedOffsets: after,
      expectedOffsets: offsets.map((row) => ({ ...row, committedOffset: row.expectedOffset })),
    })
  } catch (error) {
    problem = describeError(error)
  }
  return { groupState, before: toSavedOffsets(groupState, after), after, problem }
}
