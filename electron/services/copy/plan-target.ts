/** Decides how a copy writes to a topic, and finds what the user should know first. */

import { type KafkaClient, partitionForKey, systemRuntime } from '#broker'
import { approximate, type Caveat } from '#contract/caveat'
import type { CopyRule, TopicTarget } from '#contract/copy'
import type { SourceRecord } from './source-record.ts'
import {
  describeTopic,
  findTransactionObstacle,
  MAX_NEW_PARTITIONS,
  readDefaultLimits,
  type TopicConfigs,
  type TopicFacts,
} from './target-topic.ts'
import type { Decisions, ResolvedSpec } from './worker-contract.ts'

/** The configs that a new topic takes from its source, so that it accepts and keeps the same records. */
const COPIED_CONFIGS = ['cleanup.policy', 'max.message.bytes', 'retention.ms']
/** Kafka's default of `retention.ms`. */
const DEFAULT_RETENTION_MS = 7 * 24 * 3_600_000
/** Matches `key = `, `key += ` and `[key, value] = `, but neither `value.key = ` nor a new variable. */
const KEY_ASSIGNMENT =
  /(?<![\w$.]|\b(?:const|let|var) )key\s*(?:[-+*/%]|\?\?|\|\||&&)?=(?![=>])|(?:^|[;{])[^\S\n\r\u2028\u2029]*\[(?=[\w\s,]*\bkey\b)[\w\s,]*\]\s*=(?!=)/m

interface TargetContext {
  readonly client: KafkaClient
  readonly spec: ResolvedSpec
  /** Null for a file. */
  readonly sourceTopic: TopicFacts | null
  readonly sample: readonly SourceRecord[]
  readonly isWholeSource: boolean
  readonly isTargetReadOnly: boolean
  readonly signal: AbortSignal
}

interface TargetPlan {
  readonly topic: Omit<TopicFacts, 'topicId'>
  readonly decisions: Pick<Decisions, 'partitioning' | 'hasTransactions' | 'newTopic'>
  readonly caveats: readonly Caveat[]
}

export async function planTopicTarget(target: TopicTarget, context: TargetContext): Promise<TargetPlan> {
  const { client, spec, sourceTopic, sample, signal } = context
  const name = target.topic
  const existing = await describeTopic(client, name, signal)
  let obstacle = target.usesTransactions ? null : 'Transactions are turned off'
  if (obstacle === null && !context.isTargetReadOnly) obstacle = await findTransactionObstacle(client, signal)
  const neededCount = countSourcePartitions(context)
  const hasPartitions = neededCount > 0
  const oldestMs = sample.reduce(
    (oldest, { timestampMs }) => (timestampMs < 0 ? oldest : Math.min(oldest, Number(timestampMs))),
    Number.POSITIVE_INFINITY,
  )
  const ageMs = target.timestamps === 'keep' ? systemRuntime.clock.nowMs() - oldestMs : 0
  const topic = existing ?? {
    partitionCount:
      target.partitionCount ??
      sourceTopic?.partitionCount ??
      Math.min(MAX_NEW_PARTITIONS, Math.max(1, neededCount)),
    configs: chooseConfigs(sourceTopic, ageMs),
  }
  const configs = existing?.configs ?? { ...(await readDefaultLimits(client, signal)), ...topic.configs }
  const fits = neededCount <= topic.partitionCount
  const { source } = spec
  const namesPartitions =
    source.type === 'file' ||
    source.records?.some(({ targetPartition }) => targetPartition !== undefined) === true
  // With another number of partitions, producers would send a key elsewhere than its copied records.
  const isAlike = namesPartitions || sourceTopic?.partitionCount === topic.partitionCount
  const canKeep = hasPartitions && fits && isAlike && !spec.rules.some(changesKey)
  const partitioning = target.partitioning === 'auto' ? (canKeep ? 'same' : 'key') : target.partitioning
  const isCountOpen =
    sourceTopic === null && hasPartitions && !context.isWholeSource && target.partitionCount === undefined
  const isOwnSource =
    source.type === 'topic' &&
    source.topic === name &&
    (source.connectionId === target.connectionId ||
      (typeof existing?.topicId === 'string' && existing.topicId === sourceTopic?.topicId))
  const usesAppendTime = configs['message.timestamp.type'] === 'LogAppendTime'
  const hashesTo = (count: number) =>
    sample.every((record) => {
      const key = record.partition === null ? null : record.key()
      return key === null || partitionForKey(key, count) === record.partition
    })
  const warnings = [
    obstacle !== null && `${obstacle}. After a crash or an outage, some records can arrive twice.`,
    isOwnSource &&
      `${name} is also the source. The copy ends at the records that exist at its start, so it cannot loop.`,
    source.type === 'file' &&
      target.partitioning === 'auto' &&
      canKeep &&
      hashesTo(neededCount) &&
      !hashesTo(topic.partitionCount) &&
      `The records keep the partitions that the file names, but ${name} has more partitions, so a producer can send the same keys to other ones. To prevent this, partition by key.`,
    !fits &&
      target.partitioning !== 'key' &&
      `The source has ${neededCount} partitions, but ${name} has ${topic.partitionCount}. ${partitioning === 'key' ? 'The records are partitioned by key.' : 'The records of the other partitions are skipped.'}`,
    sourceTopic === null &&
      ageMs > 0 &&
      oldestMs >= 1e9 &&
      oldestMs < 1e10 &&
      'The timestamps look like seconds, but Kafka reads them as milliseconds, in 1970. The JavaScript rule “timestamp *= 1000” converts them.',
    usesAppendTime &&
      target.timestamps === 'keep' &&
      `${name} uses LogAppendTime, so the broker replaces the timestamps.`,
  ].filter((warning) => warning !== false)
  const newTopic = existing === null ? { ...topic, isCountOpen } : null
  return {
    topic: { ...topic, configs },
    caveats: warnings.map((message) => approximate('risk', message)),
    decisions: { partitioning, hasTransactions: obstacle === null, newTopic },
  }
}

/** Returns 0 for a file without partitions. */
function countSourcePartitions({ spec: { source }, sourceTopic, sample }: TargetContext): number {
  const countOf = (partitions: readonly (number | null)[]) =>
    partitions.reduce<number>((count, partition) => Math.max(count, (partition ?? -1) + 1), 0)
  if (source.type === 'file') return countOf(sample.map(({ partition }) => partition))
  if (source.records !== undefined)
    return countOf(source.records.map(({ partition, targetPartition }) => targetPartition ?? partition))
  return countOf(source.partitions) || (sourceTopic?.partitionCount ?? 0)
}

function chooseConfigs(sourceTopic: TopicFacts | null, ageMs: number): TopicConfigs {
  const configs = Object.entries(sourceTopic?.configs ?? {}).filter(([name]) => COPIED_CONFIGS.includes(name))
  const retentionMs = Number(sourceTopic?.configs['retention.ms'] ?? DEFAULT_RETENTION_MS)
  return { ...Object.fromEntries(configs), ...(ageMs > retentionMs ? { 'retention.ms': '-1' } : {}) }
}

/** True if the rule always makes keys equal. */
export function mergesKeys(rule: CopyRule): boolean {
  if (rule.action === 'set') return rule.target.type === 'key'
  return rule.action === 'mask' && changesKey(rule)
}

export function changesKey(rule: CopyRule): boolean {
  if (rule.action === 'script') return KEY_ASSIGNMENT.test(rule.source)
  return 'target' in rule && (rule.target.type === 'key' || rule.target.type === 'keyField')
}
