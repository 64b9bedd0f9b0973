/**
 * Moves a group past a record, and past those between its commit and that one. The copies are written first, so a failure never loses a record. Kafka cannot take a copy
 * back, so all that could refuse the commit is checked before.
 */

import { describeError } from '#broker/base/logger'
import { KIB, MIB } from '#broker/base/units'
import { listResetPermissions } from '#contract/access'
import type { ClusterChange } from '#contract/changes'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { requireDone, requireResetResult, toResetInput } from '#contract/logic/changes/single-change'
import { toTopicKey } from '../shared/changes/identity.ts'
import { toAppError } from '../shared/cluster/cluster-access.ts'
import { assertGroupIsEmpty } from '../shared/offsets/change-offsets.ts'
import { readPositions } from '../shared/offsets/group-positions.ts'
import type { HeaderRow } from '../shared/records/header-rows.ts'
import { fetchTopicMetadata } from '../shared/records/scan-ranges.ts'
import { NO_KEY_HEADER } from './dead-letter-headers.ts'
import {
  collectRows,
  type InputOf,
  type RecoveryContext,
  toBytes,
  toPayloadInput,
} from './recovery-context.ts'

type Input = InputOf<'skipRecord'>

/** A larger record may not fit the brokers' default limit, so a new topic gets a limit of its own. */
const LARGE_RECORD_BYTES = 256 * KIB
/** So many of the newest dead letters are searched for the copies of a skip that was undone, beside as many as it has. */
const SEARCHED_LETTERS = 200

export async function skipRecord(context: RecoveryContext, input: Input, signal: AbortSignal) {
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

type CopyInput = Input & { readonly deadLetterTopic: string; readonly signal: AbortSignal }

/** Creates the topic if it does not exist, and deletes it again if it stays empty. */
async function copyRecords(
  context: RecoveryContext,
  rows: readonly HeaderRow[],
  input: CopyInput,
): Promise<void> {
  const { connectionId, deadLetterTopic: topic, signal } = input
  const apply = (change: ClusterChange, callContext: CallContext) =>
    context.services.changes.apply({ connectionId, changes: [{ change }] }, callContext)
  // Look the topic up first, because a user who may write to it may lack the permission to create it.
  const lookUp = (name: string) =>
    fetchTopicMetadata(context.access.client(connectionId), name, { signal, isFresh: true })
  const isCreated = await lookUp(topic).then(
    () => false,
    async (error: unknown) => {
      const appError = toAppError(error, `Reading ${topic}`)
      if (!(appError instanceof AppError && appError.code === 'not-found')) throw error
      const replicationFactor = (await lookUp(input.topic)).partitions[0]?.replicas.length ?? 1
      const sizeBytes = Math.max(...rows.map((row) => row.sizeBytes))
      const configs = sizeBytes > LARGE_RECORD_BYTES ? { 'max.message.bytes': String(sizeBytes + MIB) } : {}
      requireDone(
        await apply(
          { type: 'createTopic', topic, partitionCount: 1, replicationFactor, configs },
          { signal },
        ),
      )
      return true
    },
  )
  const copiedKeys = isCreated ? new Set() : await findCopies(context, rows.length, input)
  let copiedCount = 0
  try {
    for (const row of rows) {
      if (!copiedKeys.has(toCopyKey(describeOrigin(row, input)))) await sendCopy(context, row, input)
      copiedCount += 1
    }
  } catch (cause) {
    // The user must see why the copy failed, also if the topic cannot be deleted.
    if (isCreated && copiedCount === 0)
      await apply({ type: 'deleteTopic', topic, onlyIfEmpty: true }, new AbortController()).catch(() => {})
    if (!(cause instanceof AppError)) throw cause
    const advice = cause.code === 'invalid-input' ? ' Choose another topic, or skip without a copy.' : ''
    const outcome =
      rows.length === 1
        ? 'The record was not skipped.'
        : `${copiedCount} of ${rows.length} records were copied, and none was skipped.`
    const message = `${cause.message} ${outcome}${advice}`
    throw new AppError(cause.code, message, { detail: cause.detail, cause })
  }
}

function describeOrigin(row: HeaderRow, { topic, groupId }: Input) {
  return {
    'original.topic': topic,
    'original.partition': row.partition,
    'original.offset': row.offset,
    'original.timestamp': row.timestampMs,
    'error.class': 'Skipped',
    'error.message': `Skipped for the group ${groupId}`,
  }
}

const COPY_KEY_HEADERS = [
  'original.topic',
  'original.partition',
  'original.offset',
  'original.timestamp',
  'error.message',
]

function toCopyKey(headers: Readonly<Record<string, unknown>>): string {
  return JSON.stringify(COPY_KEY_HEADERS.map((name) => String(headers[name])))
}

/** Returns the keys of the copies that an earlier attempt has left. Without the right to read them, they are written again. */
async function findCopies(
  context: RecoveryContext,
  recordCount: number,
  input: CopyInput,
): Promise<Set<string>> {
  const { connectionId, deadLetterTopic: topic, signal } = input
  const permissions = [{ operation: 'Read', topic }] as const
  const { problem } = await context.services.access.check(
    { connectionId, permissions: [...permissions] },
    { signal },
  )
  if (problem !== null) return new Set()
  const selection = {
    connectionId,
    topic,
    order: 'newest',
    limit: recordCount + SEARCHED_LETTERS,
    content: 'preview',
  } as const
  const { rows } = await collectRows(context, selection, signal)
  return new Set(
    rows.map(({ headers }) =>
      toCopyKey(Object.fromEntries(headers.map(({ key, value }) => [key, value.text]))),
    ),
  )
}

/** Tries again when the topic refuses the record as it is. Its configs would tell that before, but need a further right. */
async function sendCopy(
  context: RecoveryContext,
  row: HeaderRow,
  input: CopyInput & { readonly addsKey?: boolean; readonly isCompressed?: boolean },
): Promise<void> {
  const { connectionId, deadLetterTopic: topic, addsKey, isCompressed, signal } = input
  const { 'error.class': errorClass, 'error.message': message, ...origin } = describeOrigin(row, input)
  const addedHeaders = Object.entries({
    ...origin,
    ...(addsKey && { [NO_KEY_HEADER]: true }),
    'error.class': errorClass,
    'error.message': message,
  }).map(([key, value]) => ({ key, value: { type: 'text', text: String(value) } as const }))
  const key = addsKey ? Buffer.from(`${input.topic}-${row.partition}@${row.offset}`) : toBytes(row.key)
  try {
    await context.services.producing.send(
      {
        connectionId,
        topic,
        partition: null,
        key: toPayloadInput(key),
        value: toPayloadInput(toBytes(row.value)),
        headers: [
          ...row.headers.map((header) => ({ key: header.key, value: toPayloadInput(toBytes(header.value)) })),
          ...addedHeaders,
        ],
        timestampMs: null, // with an old timestamp, retention could delete the copy at once
        compression: isCompressed ? 'gzip' : 'none',
      },
      { signal },
    )
  } catch (error) {
    const errorName = error instanceof AppError ? error.detail?.['kafkaError'] : undefined
    // A compacted topic needs a key, and a limit applies to the compressed size, as it did in the record's own topic.
    if (errorName === 'INVALID_RECORD' && key === null)
      await sendCopy(context, row, { ...input, addsKey: true })
    else if (errorName === 'MESSAGE_TOO_LARGE' && !isCompressed)
      await sendCopy(context, row, { ...input, isCompressed: true })
    else throw error
  }
}
