/** Decides where the copy of a partition continues, and reports what has happened to it since the last record. */

import pMap from 'p-map'
import type { TopicPartition } from '../../../../client/index.ts'
import { MIRROR_GAP_PHRASES as GAP } from '../../../../model/index.ts'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '../../../../protocol/index.ts'
import type { OffsetFields } from '../../plugin.ts'
import { LOOKUP_TIMEOUT_MS, type Mirror } from './mirror-sides.ts'
import { hasDiverged } from './record-mark.ts'

const MAX_PARALLEL_PROBES = 16

/** A partition of the source whose topic exists on the target. An id is null before Kafka 2.8. */
export interface CopiedPartition extends TopicPartition {
  readonly topicId: string | null
  readonly remoteTopic: string
  readonly remoteTopicId: string | null
  /** True if it has appeared while the task runs. */
  readonly isNew?: boolean
}

/** Where reading begins. */
export interface Start {
  readonly offset: number
  /** A group from here to `offset` continues at the first record that is copied. */
  readonly fromOffset: number
  /** True if this is the stored position. */
  readonly isStored: boolean
  /** The mark of the last record that was copied. */
  readonly lastRecord?: string
}

/** Returns the key of a partition's offset. Java compares its bytes, so the order of the fields matters. */
export function toSourcePartition({ names }: Mirror, { topic, partition }: TopicPartition): OffsetFields {
  return { cluster: names.sourceAlias, partition, topic }
}

/** Returns one entry per partition; null if its leader does not answer. */
export async function findStarts(
  mirror: Mirror,
  partitions: readonly CopiedPartition[],
  readOffset: (partition: TopicPartition) => OffsetFields | null,
): Promise<(Start | null)[]> {
  if (partitions.length === 0) return []
  const { source, context, warn } = mirror
  const lookUp = (timestampMs: number) =>
    source.client.admin.listOffsets(
      partitions.map(({ topic, partition }) => ({ topic, partition, timestampMs })),
      { signal: context.signal, timeoutMs: LOOKUP_TIMEOUT_MS },
    )
  const [starts, ends] = await source.explain(
    'cannot read the offsets of',
    Promise.all([lookUp(EARLIEST_TIMESTAMP), lookUp(LATEST_TIMESTAMP)]),
  )
  const results = partitions.map((partition, index) => {
    const [start, end] = [starts[index], ends[index]]
    const error = start?.error ?? end?.error
    if (error?.isRetriable === false)
      warn(`${partition.topic}-${partition.partition} is not copied yet: ${error.message}`)
    if (error || start === undefined || end === undefined) return null
    return chooseStart(mirror, partition, {
      stored: readOffset(partition),
      start: start.offset,
      end: end.offset,
    })
  })
  const check = async (partition: CopiedPartition, index: number) => {
    const { lastRecord, offset } = results[index] ?? {}
    const isDiverged = lastRecord !== undefined && (await hasDiverged(mirror, partition, lastRecord))
    if (isDiverged === null) results[index] = null
    if (isDiverged !== true) return
    warn(
      `${partition.topic}-${partition.partition}${GAP.diverged}${source.label}: it has other records before offset ${offset} than those that were copied. It is copied again from its start, so ${partition.remoteTopic} repeats records, and keeps those that the source has lost.`,
    )
    results[index] = { offset: starts[index]?.offset ?? 0, fromOffset: 0, isStored: false }
  }
  await pMap(partitions, check, { concurrency: MAX_PARALLEL_PROBES })
  return results
}

function chooseStart(
  { source, target, warn, reportLoss }: Mirror,
  { topic, partition, topicId, remoteTopic, remoteTopicId, isNew }: CopiedPartition,
  { stored, start, end }: { stored: OffsetFields | null; start: number; end: number },
): Start {
  const beginning = { offset: start, fromOffset: 0, isStored: false }
  if (stored === null) {
    // Kafka applies `latest` to a new partition too. Loupe does not, because its first records would be lost.
    if (isNew || source.consumerOptions.autoOffsetReset !== 'latest') return beginning
    if (start < end) warn(`Earlier records of ${topic} are left out, because auto.offset.reset is latest.`)
    return { offset: end, fromOffset: end, isStored: false }
  }
  const offset = Number(stored['offset'] ?? -1) + 1
  const hasChanged = (field: string, id: string | null) => id !== null && (stored[field] ?? id) !== id
  if (hasChanged('topicId', topicId)) {
    warn(
      `The topic ${topic}${GAP.recreated}${source.label}, with the id ${topicId}. Its records are copied from the start, and follow the earlier ones in ${remoteTopic}.`,
    )
    return beginning
  }
  if (hasChanged('remoteTopicId', remoteTopicId)) {
    warn(`The topic ${remoteTopic}${GAP.deleted}${target.label}. ${topic} is copied again from its start.`)
    return beginning
  }
  if (offset < start) {
    reportLoss(
      `Gap in ${topic}-${partition}: the offsets ${offset} to ${start - 1}${GAP.skipped}${source.label} before they were copied. The mirror continues at ${start}.`,
    )
    return { offset: start, fromOffset: offset, isStored: false }
  }
  const lastRecord = String(stored['lastRecord'])
  const markedOffset = Number.parseInt(lastRecord, 10)
  const mark = start <= markedOffset && markedOffset < offset ? { lastRecord } : {}
  if (offset <= end) return { offset, fromOffset: offset, isStored: true, ...mark }
  warn(
    `${topic}-${partition} ends at offset ${end} on ${source.label}, but the mirror had reached ${offset}. The partition ${GAP.truncated}, so it is copied again from its start.`,
  )
  return beginning
}
