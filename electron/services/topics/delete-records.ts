/** Deletes the records before an offset, in partitions of one topic. */

import { assert, type Clock } from '#broker/base'
import type { KafkaError } from '#broker/protocol'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import {
  combineErrors,
  findReplacement,
  readIdentities,
  requireApplied,
  runCheckedRequest,
  sentOnce,
  toTopicKey,
} from '../../engines/change/index.ts'
import { type ClusterAccess, formatItemError, readStartAndEndOffsets } from '../../engines/cluster/index.ts'

/** @throws AppError unless the result of each partition is known. */
export async function deleteRecords(
  access: ClusterAccess,
  { connectionId, name: topic, topicId, partitions }: Parameters<AppServices['topics']['deleteRecords']>[0],
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
) {
  const client = access.client(connectionId)
  client.forget()
  const bounds = await readStartAndEndOffsets(
    client,
    partitions.map(({ partition }) => ({ topic, partition })),
    signal,
  )
  // The request has no topic id, so this check is the last thing that is read.
  const identity = (await readIdentities(client, [topic], signal))()
  const replacement = findReplacement(topicId ? { [toTopicKey(topic)]: topicId } : {}, identity)
  if (replacement !== null) throw new AppError('invalid-input', `${replacement} Nothing was deleted.`)
  const replies = new Map<number, { readonly lowWatermark?: number; readonly error: KafkaError | null }>()
  // "All records" becomes an offset, so that a repeated request deletes no later ones.
  const rows = partitions.flatMap(({ partition, beforeOffset }, index) => {
    const { start, end } = bounds[index] ?? {}
    assert(start !== undefined && end !== undefined, 'every partition has offsets or an error')
    const error = start.error ?? end.error
    if (error !== null) replies.set(partition, { error })
    return error === null
      ? [{ partition, startOffset: start.offset, beforeOffset: beforeOffset < 0 ? end.offset : beforeOffset }]
      : []
  })
  const after = `${rows.length} of ${partitions.length} partitions`
  const outcome = await runCheckedRequest(access, {
    clock,
    signal,
    // There is no command of one line, because kafka-delete-records.sh needs a JSON file.
    entry: { connectionId, action: 'Delete records', objectName: topic, before: null, after, command: null },
    request: { kind: 'deleteRecords', identity, topic, partitions: rows },
    send: async () => {
      const offsets = rows.map(({ partition, beforeOffset }) => ({ partition, offset: beforeOffset }))
      const results = await client.admin.deleteRecords(topic, offsets, sentOnce(signal))
      for (const result of results) replies.set(result.partition, result)
      const unsentErrors = [...replies.values()].flatMap(({ lowWatermark, error }) =>
        lowWatermark === undefined ? new AppError('broker-error', String(formatItemError(error))) : [],
      )
      return combineErrors([...results.map(({ error }) => error), ...unsentErrors], 'Delete records')
    },
  })
  const hasReplies = outcome.state === 'not-applied' && outcome.cause !== undefined && replies.size > 0
  if (!hasReplies) requireApplied(outcome)
  const rowByPartition = new Map(rows.map((row) => [row.partition, row]))
  return partitions.map(({ partition }) => {
    const { lowWatermark, error = null } = replies.get(partition) ?? {}
    const row = rowByPartition.get(partition)
    if (error === null && lowWatermark !== undefined) return { partition, startOffset: lowWatermark, error }
    return hasReplies || row === undefined
      ? { partition, startOffset: null, error: formatItemError(error) ?? 'Not deleted.' }
      : { partition, startOffset: Math.max(row.startOffset, row.beforeOffset), error: null }
  })
}
