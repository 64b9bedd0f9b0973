/**
 * Moves a group past a record, and past those between its commit and that one. The copies are written first, so a failure never loses a record. Kafka cannot take a copy
 * back, so all that could refuse the commit is checked before.
 */

import { describeError } from '#broker/base'
import { AppError } from '#contract/errors'
import { listResetPermissions } from '#contract/kafka/access'
import { requireResetResult, toResetInput } from '#logic/changes/single-change'
import { toTopicKey } from '../../engines/change/index.ts'
import { assertGroupIsEmpty, readPositions } from '../../engines/cluster/index.ts'
import { copyRecords } from './copy-skipped.ts'
import { collectRows, type InputOf, type RecoveryContext } from './recovery-context.ts'

export async function skipRecord(
  context: RecoveryContext,
  input: InputOf<'skipRecord'>,
  signal: AbortSignal,
) {
  const {
    connectionId,
    groupId,
    topic,
    partition,
    offset,
    expectedOffset,
    deadLetterTopic,
    recordCount = 1,
  } = input
  if (deadLetterTopic === topic)
    throw new AppError(
      'invalid-input',
      `The group would read the copy in ${topic} again. Choose another topic.`,
    )
  const group = await readPositions(
    context.access.client(connectionId),
    { groupId, additionalPartitions: [{ topic, partition }] },
    signal,
  )
  assertGroupIsEmpty(group, groupId)
  const position = group.positions.find((row) => row.topic === topic && row.partition === partition)
  const from = { type: 'offset', offset: Math.max(0, expectedOffset) } as const
  const { rows, problems } = await collectRows(
    context,
    {
      connectionId,
      topic,
      partitions: [partition],
      from,
      limit: recordCount,
      content: deadLetterTopic === null ? 'preview' : 'bytes',
    },
    signal,
  )
  const row = rows.at(-1)
  if (problems[0] !== undefined) throw new AppError('broker-error', `${problems[0]} Nothing was skipped.`)
  // Without a commit, the next record is the first of the log.
  const committedOffset = position?.committedOffset ?? null
  if (
    (committedOffset ?? position?.startOffset) !== expectedOffset ||
    rows.length !== recordCount ||
    row?.offset !== offset ||
    row.topicId !== input.topicId
  )
    throw new AppError(
      'invalid-input',
      `${topic}-${partition}@${offset} is no longer ${recordCount === 1 ? 'the next record' : `the last of the next ${recordCount} records`} of ${groupId}. Nothing was skipped.`,
    )
  if (deadLetterTopic !== null) {
    const permissions = listResetPermissions(groupId, [topic])
    const { problem } = await context.services.access.check({ connectionId, permissions }, { signal })
    if (problem !== null) throw new AppError('broker-error', `${problem} Nothing was skipped.`)
    await copyRecords(context, rows, { ...input, deadLetterTopic, signal })
  }
  const change = {
    connectionId,
    groupId,
    offsets: [
      {
        topic,
        partition,
        expectedOffset: committedOffset === null ? null : expectedOffset,
        offset: offset + 1,
      },
    ],
    reason: recordCount === 1 ? 'Skip one record' : `Skip ${recordCount} records`,
    ...(input.topicId && { identity: { [toTopicKey(topic)]: input.topicId } }),
  }
  // After a cancellation, the copies stay. The next attempt finds them, and does not write them again.
  return context.services.changes
    .apply(toResetInput(change), { signal })
    .then(requireResetResult)
    .catch((cause: unknown) => {
      if (deadLetterTopic === null) throw cause
      const isUnknown = cause instanceof AppError && cause.code === 'outcome-unknown'
      const message = `${recordCount === 1 ? 'The record was' : 'The records were'} copied to ${deadLetterTopic}, ${isUnknown ? 'and may be skipped' : 'but not skipped'}. ${describeError(cause)}`
      throw new AppError(isUnknown ? 'outcome-unknown' : 'broker-error', message, { cause })
    })
}
