/** Writes the records that a skip passes to a dead letter topic, each one once. */

import { randomUUID } from 'node:crypto'
import { KIB, MIB } from '#broker/base'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import type { Allowance } from '#contract/types/write-plan'
import { requireDone } from '#logic/changes/single-change'
import { withGracePeriod } from '../../engines/change/index.ts'
import { toAppError } from '../../engines/cluster/index.ts'
import { fetchTopicMetadata, type HeaderRow } from '../../engines/read/index.ts'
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
/** A slow link must carry a batch within the producer's timeout. */
const MAX_BATCH_BYTES = MIB
const MAX_BATCHED_RECORD_BYTES = 64 * KIB

type CopyInput = Input & { readonly deadLetterTopic: string; readonly signal: AbortSignal }
type SendInput = CopyInput & { readonly addsKey: boolean }

/** Creates the topic if it does not exist, and deletes it again if it stays empty. */
export async function copyRecords(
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
  let pending = rows.filter((row) => !copiedKeys.has(toCopyKey(describeOrigin(row, input))))
  let addsKey = false
  try {
    while (pending.length > 0) {
      signal.throwIfAborted()
      const batch = takeBatch(pending)
      const refused = batch.length === 1 ? batch : await sendCopies(context, batch, { ...input, addsKey })
      pending = [...refused, ...pending.slice(batch.length)]
      if (refused[0] === undefined) continue
      // A record that is sent alone tells why the topic refuses it.
      if (await sendCopy(context, refused[0], { ...input, addsKey })) addsKey = true
      pending.shift()
    }
  } catch (cause) {
    const copiedCount = rows.length - pending.length
    // The user must see why the copy failed, also if the topic cannot be deleted.
    const isLeft =
      isCreated &&
      (copiedCount > 0 ||
        (await withGracePeriod({ signal, clock: context.clock, isUndo: true }, (lateSignal) =>
          apply({ type: 'deleteTopic', topic, onlyIfEmpty: true }, { signal: lateSignal }),
        )
          .then(requireDone)
          .then(
            () => false,
            () => true,
          )))
    if (!(cause instanceof AppError)) throw cause
    const advice = cause.code === 'invalid-input' ? ' Choose another topic, or skip without a copy.' : ''
    const isUnsure = cause.detail['mayBeWritten'] === true
    const outcome =
      rows.length === 1
        ? 'The record was not skipped.'
        : `${isUnsure ? 'At least ' : ''}${copiedCount} of ${rows.length} records were copied, and none was skipped.`
    const message = `${cause.message} ${outcome}${isLeft ? ` The new topic ${topic} was not deleted.` : ''}${advice}`
    if (cause.code === 'cancelled' && (copiedCount > 0 || isLeft))
      throw new AppError('broker-error', message, { cause })
    throw cause.withMessage(message)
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

/** A large record is sent alone, so that it keeps its place if the topic takes it only at the second attempt. */
function takeBatch(rows: readonly HeaderRow[]): HeaderRow[] {
  let sizeBytes = 0
  const endIndex = rows.findIndex((row) => {
    sizeBytes += row.sizeBytes
    return row.sizeBytes > MAX_BATCHED_RECORD_BYTES || sizeBytes > MAX_BATCH_BYTES
  })
  return rows.slice(0, endIndex < 0 ? rows.length : Math.max(1, endIndex))
}

function toCopy(row: HeaderRow, input: SendInput) {
  const addsKey = input.addsKey && row.key.kind === 'null'
  const { 'error.class': errorClass, 'error.message': message, ...origin } = describeOrigin(row, input)
  const addedHeaders = Object.entries({
    ...origin,
    ...(addsKey && { [NO_KEY_HEADER]: true }),
    'error.class': errorClass,
    'error.message': message,
  }).map(([key, value]) => ({ key, value: { type: 'text', text: String(value) } as const }))
  const key = addsKey ? Buffer.from(`${input.topic}-${row.partition}@${row.offset}`) : toBytes(row.key)
  return {
    partition: null,
    key: toPayloadInput(key),
    value: toPayloadInput(toBytes(row.value)),
    headers: [
      ...row.headers.map((header) => ({ key: header.key, value: toPayloadInput(toBytes(header.value)) })),
      ...addedHeaders,
    ],
    timestampMs: null, // with an old timestamp, retention could delete the copy at once
  }
}

/** A dead letter is usually unlike the other records, and must keep its bytes. */
const AS_IT_IS: Allowance[] = ['unreadable', 'placeholders', 'unchecked']

/** Returns the rows that were surely not written. */
async function sendCopies(
  context: RecoveryContext,
  rows: readonly HeaderRow[],
  input: SendInput,
): Promise<HeaderRow[]> {
  const { connectionId, deadLetterTopic: topic, signal } = input
  const records = rows.map((row) => toCopy(row, input))
  const { problem, refusedIndexes } = await context.services.producing.sendBatch(
    {
      connectionId,
      topic,
      records,
      allow: AS_IT_IS,
      feedId: randomUUID(),
      isLast: true,
      compression: 'none',
    },
    { signal },
  )
  if (problem === null) return []
  if (refusedIndexes === undefined)
    throw new AppError('broker-error', problem.message, { detail: { mayBeWritten: true } })
  const refused = new Set(refusedIndexes)
  return rows.filter((_, index) => refused.has(index))
}

/**
 * Tries again when the topic refuses the record as it is. Its configs would tell that before, but need a further right.
 * Returns true if the topic is known to need keys.
 */
async function sendCopy(
  context: RecoveryContext,
  row: HeaderRow,
  input: SendInput & { readonly isCompressed?: boolean },
): Promise<boolean> {
  const { connectionId, deadLetterTopic: topic, addsKey, isCompressed, signal } = input
  const copy = toCopy(row, input)
  try {
    await context.services.producing.send(
      { connectionId, topic, ...copy, allow: AS_IT_IS, compression: isCompressed ? 'gzip' : 'none' },
      { signal },
    )
    return addsKey
  } catch (error) {
    const errorName = error instanceof AppError ? error.detail?.['kafkaError'] : undefined
    // A compacted topic needs a key, and a limit applies to the compressed size, as it did in the record's own topic.
    if (errorName === 'INVALID_RECORD' && copy.key.type === 'null')
      return sendCopy(context, row, { ...input, addsKey: true })
    if (errorName === 'MESSAGE_TOO_LARGE' && !isCompressed)
      return sendCopy(context, row, { ...input, isCompressed: true })
    throw error
  }
}
