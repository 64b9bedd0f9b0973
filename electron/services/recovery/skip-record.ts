/** Moves a group past one record. The copy is written first, so a failure never loses the record. */

import { describeError } from '#broker/base/logger'
import { AppError } from '#contract/errors'
import { requireDone, requireResetResult, toResetInput } from '#contract/logic/single-change'
import { toTopicKey } from '../shared/changes/identity.ts'
import { toAppError } from '../shared/cluster/cluster-access.ts'
import { assertGroupIsEmpty } from '../shared/offsets/change-offsets.ts'
import { readPositions } from '../shared/offsets/group-positions.ts'
import type { HeaderRow } from '../shared/records/header-rows.ts'
import { fetchTopicMetadata } from '../shared/records/scan-ranges.ts'
import {
  collectRows,
  type InputOf,
  type RecoveryContext,
  toBytes,
  toPayloadInput,
} from './recovery-context.ts'

type Input = InputOf<'skipRecord'>

export async function skipRecord(context: RecoveryContext, input: Input, signal: AbortSignal) {
  const { connectionId, groupId, topic, partition, offset, expectedOffset, deadLetterTopic } = input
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
    { connectionId, topic, partitions: [partition], from, limit: 1, content: 'bytes' },
    signal,
  )
  const [row] = rows
  if (problems[0] !== undefined) throw new AppError('broker-error', `${problems[0]} Nothing was skipped.`)
  // Without a commit, the next record is the first of the log.
  const committedOffset = position?.committedOffset ?? null
  if (
    (committedOffset ?? position?.startOffset) !== expectedOffset ||
    row?.offset !== offset ||
    row.topicId !== input.topicId
  )
    throw new AppError(
      'invalid-input',
      `${topic}-${partition}@${offset} is no longer the next record of ${groupId}. Nothing was skipped.`,
    )
  if (deadLetterTopic !== null) await copyRecord(context, row, { ...input, deadLetterTopic, signal })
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
    reason: 'Skip one record',
    ...(input.topicId && { identity: { [toTopicKey(topic)]: input.topicId } }),
  }
  return context.services.changes
    .apply(toResetInput(change), { signal })
    .then(requireResetResult)
    .catch((cause: unknown) => {
      if (deadLetterTopic === null) throw cause
      const isUnknown = cause instanceof AppError && cause.code === 'outcome-unknown'
      const message = `The record was copied to ${deadLetterTopic}, ${isUnknown ? 'and may be skipped' : 'but not skipped'}. ${describeError(cause)}`
      throw new AppError(isUnknown ? 'outcome-unknown' : 'broker-error', message, { cause })
    })
}

async function copyRecord(
  { access, services }: RecoveryContext,
  row: HeaderRow,
  input: Input & { readonly deadLetterTopic: string; readonly signal: AbortSignal },
): Promise<void> {
  const { connectionId, deadLetterTopic: topic, signal } = input
  // Look the topic up first, because a user who may write to it may lack the permission to create it.
  const lookUp = (name: string) =>
    fetchTopicMetadata(access.client(connectionId), name, { signal, isFresh: true })
  await lookUp(topic).catch(async (error: unknown) => {
    const appError = toAppError(error, `Reading ${topic}`)
    if (!(appError instanceof AppError && appError.code === 'not-found')) throw error
    const replicationFactor = (await lookUp(input.topic)).partitions[0]?.replicas.length ?? 1
    const change = { type: 'createTopic', topic, partitionCount: 1, replicationFactor, configs: {} } as const
    requireDone(await services.changes.apply({ connectionId, changes: [{ change }] }, { signal }))
  })
  const addedHeaders = Object.entries({
    'original.topic': input.topic,
    'original.partition': row.partition,
    'original.offset': row.offset,
    'original.timestamp': row.timestampMs,
    'error.class': 'Skipped',
    'error.message': `Skipped for the group ${input.groupId}`,
  }).map(([key, value]) => ({ key, value: { type: 'text', text: String(value) } as const }))
  await services.producing.send(
    {
      connectionId,
      topic,
      partition: null,
      key: toPayloadInput(toBytes(row.key)),
      value: toPayloadInput(toBytes(row.value)),
      headers: [
        ...row.headers.map(({ key, value }) => ({ key, value: toPayloadInput(toBytes(value)) })),
        ...addedHeaders,
      ],
      timestampMs: null, // with an old timestamp, retention could delete the copy at once
      compression: 'none',
    },
    { signal },
  )
}
