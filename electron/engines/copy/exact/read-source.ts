/** Reads the group and the topics of a copy. A consumer's rights are enough, and a note names what they do not show. */

import { type GroupDescription, throwFirstError } from '#broker/client'
import { int64ToJson, type KafkaError } from '#broker/protocol'
import {
  CONFIG_SOURCES,
  type CopyManifest,
  canCopyConfig,
  canCopyTopic,
  MAX_COPY_PARTITIONS,
  topicConfigs,
} from '#broker/server'
import { AppError } from '#contract/errors'
import { readGroupsWithOffsets } from '../../cluster/index.ts'
import { type Reading, SourceLog, type SourceTopic } from './source-log.ts'

export type CopiedGroup = NonNullable<CopyManifest['group']>

/** A partition of the source, with the offsets that its log has. */
export interface SourcePartition {
  readonly log: SourceLog
  readonly logStartOffset: number
  readonly highWatermark: number
}

export interface ReadTopic extends SourceTopic {
  readonly replicationFactor: number
  readonly configs: Record<string, string>
  readonly partitions: readonly SourcePartition[]
}

/** `topics` also has those that the group reads without a commit. */
export async function readGroup(
  { client, signal }: Reading,
  id: string,
): Promise<{ group: CopiedGroup; topics: string[]; description: GroupDescription }> {
  const [found] = await readGroupsWithOffsets(client, [id], { signal })
  const error = found?.error ?? found?.offsets.find((each) => each.error !== null)?.error
  if (found === undefined || error?.errorName === 'GROUP_ID_NOT_FOUND' || found.group.state === 'Dead')
    throw new AppError('not-found', `The group ${id} does not exist.`)
  if (error) throw error
  const offsets = found.offsets.flatMap(({ topic, partition, offset, metadata }) =>
    offset === null ? [] : { topic, partition, offset: int64ToJson(offset), metadata },
  )
  const assigned = found.group.members.flatMap(({ assignment }) => assignment)
  return {
    group: { id, isShare: found.group.kind === 'share', offsets },
    topics: [...new Set([...offsets, ...assigned].map(({ topic }) => topic))].sort(),
    description: found.group,
  }
}

/** A topic in `optional` that cannot be read is left out with a note. Any other fails the copy. */
export async function readTopics(
  reading: Reading,
  { names, optional }: Readonly<Record<'names' | 'optional', readonly string[]>>,
): Promise<ReadTopic[]> {
  const { client, signal, notes } = reading
  const leaveOut = (name: string, reason: string) => {
    if (!optional.includes(name))
      throw new AppError('invalid-input', `The topic ${name} cannot be copied: ${reason}.`)
    notes.add(`The topic ${name} is left out: ${reason}.`)
    return []
  }
  const allowed = names.flatMap((name) =>
    canCopyTopic(name) ? name : leaveOut(name, 'the local cluster keeps its own state under this name'),
  )
  const metadata = await client.metadata({ topics: allowed, fresh: true, signal })
  const topics = allowed.flatMap((name) => {
    const topic = metadata.topics.get(name)
    return topic?.error === null ? topic : leaveOut(name, describeTopicError(topic?.error))
  })
  const partitions = topics.flatMap(({ name, partitions: each }) =>
    each.map(({ partition }) => ({ topic: name, partition })),
  )
  if (partitions.length > MAX_COPY_PARTITIONS)
    throw new AppError('invalid-input', `A copy contains at most ${MAX_COPY_PARTITIONS} partitions.`)
  const listOffsets = async (timestampMs: number) => {
    const results = await client.admin.listOffsets(
      partitions.map((each) => ({ ...each, timestampMs })),
      { signal },
    )
    return new Map(
      throwFirstError(results).map(({ topic, partition, offset }) => [`${topic}-${partition}`, offset]),
    )
  }
  const [starts, ends, described] = await Promise.all([
    listOffsets(-2),
    listOffsets(-1),
    client.admin.describeConfigs(
      topics.map(({ name }) => ({ type: 'topic', name, omitsDetails: true })),
      { signal },
    ),
  ])
  const cache = { sizeBytes: 0 }
  return topics.map(({ name, topicId, partitions: each }) => {
    const configs = selectConfigs(
      described.find((result) => result.name === name),
      notes,
    )
    const isCompacted = configs['cleanup.policy']?.includes('compact') === true
    const usesAppendTime = configs['message.timestamp.type'] === 'LogAppendTime'
    const topic: SourceTopic = { name, topicId, isCompacted, usesAppendTime, cache, pace: null }
    return {
      ...topic,
      configs,
      replicationFactor: Math.max(1, each[0]?.replicas.length ?? 1),
      partitions: each.map(({ partition }) => {
        const highWatermark = ends.get(`${name}-${partition}`) ?? 0
        const logStartOffset = Math.min(highWatermark, starts.get(`${name}-${partition}`) ?? 0)
        return { log: new SourceLog(topic, partition), logStartOffset, highWatermark }
      }),
    }
  })
}

function describeTopicError(error: KafkaError | undefined): string {
  if (error === undefined || error.errorName === 'UNKNOWN_TOPIC_OR_PARTITION') return 'it does not exist'
  if (error.errorName === 'TOPIC_AUTHORIZATION_FAILED') return 'this login may not see it'
  throw error
}

/** What the source's brokers set for all topics becomes a config of the topic, unless it is Kafka's default. */
function selectConfigs(
  described: Awaited<ReturnType<Reading['client']['admin']['describeConfigs']>>[number] | undefined,
  notes: Set<string>,
): Record<string, string> {
  if (described === undefined) return {}
  const { name: topic, error, configs } = described
  if (error !== null && !error.errorName.endsWith('AUTHORIZATION_FAILED')) throw error
  if (error !== null)
    notes.add(
      `This login may not read the configs of ${topic}. The copy has the defaults, and is not compacted. If the topic is a lookup table, copy it whole.`,
    )
  const selected: Record<string, string> = {}
  for (const { name, value, sourceId } of configs) {
    const isOwn = sourceId === CONFIG_SOURCES.DYNAMIC_TOPIC
    if (value === null || (!isOwn && value === topicConfigs.get(name)?.default)) continue
    if (canCopyConfig(name, value)) selected[name] = value
    else if (isOwn)
      notes.add(`The topic config ${name} is left out, because it does not apply to a local cluster.`)
  }
  return selected
}
