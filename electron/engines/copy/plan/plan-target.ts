/** Decides how a copy writes to a topic, and finds what the user should know first. */

import type { KafkaClient, OffsetRange, RegistryEndpoint } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { advice, approximate, type Caveat } from '#contract/caveat'
import type { CopyRule, TopicTarget } from '#contract/kafka/copy'
import { type TopicConfigs, type WritePlan, withPartitioner } from '#contract/types/write-plan'
import { detectPartitioner, MIN_KEYS, PARTITIONERS } from '../../cluster/index.ts'
import { CURRENT_TIME, readNewest, TopicRules } from '../../write/index.ts'
import type { Clients } from '../open-source.ts'
import type { SourceRecord } from '../source-record.ts'
import {
  describeTopic,
  MAX_NEW_PARTITIONS,
  planTransactions,
  readDefaultLimits,
  type TopicFacts,
} from '../target/target-topic.ts'
import type { Decisions, PlanCall, ResolvedSpec } from '../worker-contract.ts'
import { planEmptyWrite, planTargetWrite } from './plan-target-write.ts'

/** The configs that a new topic takes from its source, so that it accepts and keeps the same records. */
const COPIED_CONFIGS = ['cleanup.policy', 'max.message.bytes', 'retention.ms']
const MAX_COMPARED_KEYS = 200
const MAX_OLDEST_PARTITIONS = 16
const OLDEST_FETCH_BYTES = 16 * 1024
const OLDEST_TIMEOUT_MS = 8_000
/** Kafka's default of `retention.ms`. */
const DEFAULT_RETENTION_MS = 7 * 24 * 3_600_000
/** Matches `key = `, `key += ` and `[key, value] = `, but neither `value.key = ` nor a new variable. */
const KEY_ASSIGNMENT =
  /(?<![\w$.]|\b(?:const|let|var) )key\s*(?:[-+*/%]|\?\?|\|\||&&)?=(?![=>])|(?:^|[;{])[^\S\n\r\u2028\u2029]*\[(?=[\w\s,]*\bkey\b)[\w\s,]*\]\s*=(?!=)/m

interface InspectionContext {
  readonly client: KafkaClient
  readonly isTargetReadOnly: boolean
  readonly registry: RegistryEndpoint | null
  /** The plan that the user has seen. */
  readonly writePlan?: WritePlan | undefined
  readonly signal: AbortSignal
}

export interface InspectedTarget {
  readonly existing: TopicFacts | null
  readonly existingPlan: WritePlan | null
  /** Empty for a topic that exists. */
  readonly defaultLimits: TopicConfigs
  readonly hasTransactions: boolean
  readonly copyId: string | undefined
}

interface TargetContext extends InspectedTarget {
  readonly client: KafkaClient
  readonly spec: ResolvedSpec
  /** Null for a file. */
  readonly sourceTopic: TopicFacts | null
  readonly sample: readonly SourceRecord[]
  readonly isWholeSource: boolean
  readonly clients: Clients
  readonly sourceAddress: PlanCall['sourceAddress']
  readonly ranges: readonly OffsetRange[]
  readonly signal: AbortSignal
}

interface TargetPlan {
  readonly decisions: Pick<
    Decisions,
    'partitioning' | 'hasTransactions' | 'newTopic' | 'expiresInSource' | 'targetBefore'
  > & { readonly writePlan: WritePlan }
  readonly caveats: readonly Caveat[]
  readonly copyId: string | undefined
}

/** Reads what does not depend on the source, so that a plan can read its sample meanwhile. @throws KafkaError. */
export async function inspectTarget(
  target: TopicTarget,
  context: InspectionContext,
): Promise<InspectedTarget> {
  const { client, signal } = context
  const inspectTopic = async () => {
    const existing = await describeTopic(client, target.topic, signal)
    if (existing === null)
      return { existing, existingPlan: null, defaultLimits: await readDefaultLimits(client, signal) }
    const existingPlan = context.writePlan ?? (await planTargetWrite(target, { ...context, facts: existing }))
    return { existing, existingPlan, defaultLimits: {} }
  }
  const [topic, transactions] = await Promise.all([
    inspectTopic(),
    target.usesTransactions && !context.isTargetReadOnly
      ? planTransactions(client, signal)
      : { copyId: undefined, hasTransactions: target.usesTransactions },
  ])
  return { ...topic, ...transactions }
}

/** @throws AppError with code `refused` if the oldest record would expire; KafkaError. */
export async function planTopicTarget(target: TopicTarget, context: TargetContext): Promise<TargetPlan> {
  const { spec, sourceTopic, existing, existingPlan, hasTransactions, copyId } = context
  const name = target.topic
  const neededCount = countSourcePartitions(context)
  const { oldestMs, expiresInSource } = await measureAge(target, existing, context)
  const topic = existing ?? {
    partitionCount:
      target.partitionCount ??
      sourceTopic?.partitionCount ??
      Math.min(MAX_NEW_PARTITIONS, Math.max(1, neededCount)),
    configs: chooseConfigs(sourceTopic, oldestMs),
  }
  const configs = existing?.configs ?? { ...context.defaultLimits, ...topic.configs }
  const { partitioning, writePlan } = choosePartitioning(target, {
    ...context,
    neededCount,
    plan: existingPlan ?? planEmptyWrite(target, { ...topic, configs }),
  })
  const rules = openRules(name, configs, spec)
  // The sample has only the newest records of a topic. Its records pass the pipeline, which checks them.
  if (sourceTopic !== null && !context.isWholeSource && !expiresInSource && isUnfiltered(spec))
    rules.checkAge(oldestMs, [CURRENT_TIME])
  const isCountOpen =
    sourceTopic === null && neededCount > 0 && !context.isWholeSource && target.partitionCount === undefined
  const { source } = spec
  const isOwnSource =
    source.type === 'topic' &&
    source.topic === name &&
    (source.connectionId === target.connectionId ||
      (typeof existing?.topicId === 'string' && existing.topicId === sourceTopic?.topicId))
  const hasRecords = !writePlan.isEmpty && !writePlan.isBlind
  const notes = [
    isOwnSource
      ? `${name} is also the source. The copy ends at the records that exist at its start, so it cannot loop.`
      : hasRecords && `${name} already has records. These are added to them, even if they are the same.`,
    neededCount > topic.partitionCount &&
      target.partitioning === 'auto' &&
      `The source has ${neededCount} partitions, but ${name} has ${topic.partitionCount}. The records are partitioned by key.`,
    rules.usesAppendTime &&
      target.timestamps === 'keep' &&
      `${name} uses LogAppendTime, so the broker replaces the timestamps.`,
  ].filter((note) => note !== false)
  const warnings = [
    sourceTopic === null &&
      oldestMs >= 1e9 &&
      oldestMs < 1e10 &&
      'The timestamps look like seconds, but Kafka reads them as milliseconds, in 1970. The JavaScript rule “timestamp *= 1000” converts them.',
  ].filter((warning) => warning !== false)
  const checksKeys = rules.isCompacted && !writePlan.isBlind && spec.allow?.includes('outdated') !== true
  return {
    copyId,
    caveats: [
      ...warnings.map((message) => approximate('risk', message)),
      ...notes.map((note) => advice(note)),
    ],
    decisions: {
      partitioning,
      writePlan,
      expiresInSource,
      hasTransactions,
      newTopic: existing === null ? { ...topic, isCountOpen } : null,
      targetBefore: checksKeys ? await readEnds(hasRecords ? name : null, context) : undefined,
    },
  }
}

/** A key goes where the producers of the target put it. If the target does not show that, they are like those of the source. */
function choosePartitioning(
  target: TopicTarget,
  context: TargetContext & { readonly plan: WritePlan; readonly neededCount: number },
): { readonly partitioning: Decisions['partitioning']; readonly writePlan: WritePlan } {
  const { spec, sourceTopic, sample, plan, neededCount } = context
  const { partitionCount, reason, hasKeys } = plan.placement
  const showsPlaces = reason === 'chosen' || reason === 'detected' || (reason === 'default' && hasKeys)
  const keys = sample.flatMap((record) => {
    const key = record.partition === null ? null : record.key()
    return key?.length && record.partition !== null ? { key, partition: record.partition } : []
  })
  const distinctKeys = [...new Map(keys.map((each) => [each.key.toString('latin1'), each])).values()].slice(
    -MAX_COMPARED_KEYS,
  )
  const detection =
    distinctKeys.length < MIN_KEYS
      ? null
      : detectPartitioner(distinctKeys, sourceTopic?.partitionCount ?? neededCount)
  const sourcePartitioner = detection?.partitioner
  // An earlier copy of a topic whose partitions were added has its old keys in the same former partitions.
  const hasSamePast =
    detection?.fit === 'grown' &&
    sourcePartitioner === plan.placement.partitioner &&
    neededCount === partitionCount &&
    plan.placement.strayKeys.some(({ hasMoved }) => hasMoved)
  const writePlan = showsPlaces || hasKeys || plan.isBlind ? plan : withPartitioner(plan, sourcePartitioner)
  if (target.partitioning !== 'auto') return { partitioning: target.partitioning, writePlan }
  const { source } = spec
  const isNamed =
    source.type === 'topic' &&
    source.records?.some(({ targetPartition }) => targetPartition !== undefined) === true
  const home = PARTITIONERS[writePlan.placement.partitioner]
  const isAtHome = keys.every(({ key, partition }) => home(key, partitionCount) === partition)
  const keepsKeys = showsPlaces
    ? isAtHome && (context.isWholeSource || keys.length === 0)
    : (sourceTopic?.partitionCount ?? neededCount) === partitionCount ||
      (source.type === 'file' && (isAtHome || sourcePartitioner === undefined))
  const canKeep = neededCount > 0 && neededCount <= partitionCount && !spec.rules.some(changesKey)
  return { partitioning: canKeep && (isNamed || keepsKeys || hasSamePast) ? 'same' : 'key', writePlan }
}

/**
 * A topic keeps expired records until their whole segment has expired. Such records last as long in a target with at least the same
 * retention, so `expiresInSource` says that their age needs no check.
 */
async function measureAge(target: TopicTarget, existing: TopicFacts | null, context: TargetContext) {
  const { spec, sourceTopic, sample, isWholeSource, ranges, signal } = context
  if (target.timestamps === 'now') return { oldestMs: Number.POSITIVE_INFINITY, expiresInSource: false }
  const times = sample.flatMap(({ timestampMs }) => (timestampMs < 0 ? [] : Number(timestampMs)))
  const sourceRules = openRules('', sourceTopic?.configs ?? {}, spec)
  const rules = existing === null ? sourceRules : openRules(target.topic, existing.configs, spec)
  const expiresInSource =
    Number.isFinite(sourceRules.retentionMs) &&
    sourceRules.retentionMs <= rules.retentionMs &&
    times.some((timestampMs) => !rules.isExpired(timestampMs))
  const mayExpire =
    existing === null
      ? sourceTopic?.configs['retention.ms'] === undefined
      : Number.isFinite(rules.retentionMs)
  if (spec.source.type === 'topic' && !isWholeSource && !expiresInSource && mayExpire)
    await readNewest(context.clients.of(context.sourceAddress), spec.source.topic, {
      signal,
      timeoutMs: OLDEST_TIMEOUT_MS,
      fetchBytes: OLDEST_FETCH_BYTES,
      limit: () =>
        ranges
          .filter(({ from, to }) => to > from)
          .slice(0, MAX_OLDEST_PARTITIONS)
          .map((range) => ({ ...range, to: range.from + 1 })),
      onRecord: ({ timestampMs }) => {
        if (timestampMs >= 0) times.push(Number(timestampMs))
      },
    })
  return {
    oldestMs: times.reduce((oldest, time) => Math.min(oldest, time), Number.POSITIVE_INFINITY),
    expiresInSource,
  }
}

function openRules(
  topic: string,
  configs: TopicConfigs,
  { allow = [] }: Pick<ResolvedSpec, 'allow'>,
): TopicRules {
  return new TopicRules({ topic, configs, allow, nowMs: () => systemRuntime.clock.nowMs() })
}

function isUnfiltered({ filters, predicate, rules }: ResolvedSpec): boolean {
  return filters.length === 0 && predicate === '' && rules.every(({ action }) => action !== 'script')
}

/** `topic` is null for a target without records. */
async function readEnds(
  topic: string | null,
  { client, signal }: TargetContext,
): Promise<Decisions['targetBefore']> {
  const atMs = systemRuntime.clock.nowMs()
  const endOffsets: Record<string, number> = {}
  if (topic === null) return { atMs, endOffsets }
  await readNewest(client, topic, {
    signal,
    timeoutMs: OLDEST_TIMEOUT_MS,
    fetchBytes: 0,
    limit: (ranges) => {
      for (const { partition, to } of ranges) endOffsets[partition] = to
      return []
    },
    onRecord: () => {},
  })
  return { atMs, endOffsets }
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

function chooseConfigs(sourceTopic: TopicFacts | null, oldestMs: number): TopicConfigs {
  const configs = Object.entries(sourceTopic?.configs ?? {}).filter(([name]) => COPIED_CONFIGS.includes(name))
  const rules = openRules(
    '',
    { 'retention.ms': String(DEFAULT_RETENTION_MS), ...Object.fromEntries(configs) },
    {},
  )
  return { ...Object.fromEntries(configs), ...(rules.isExpired(oldestMs) && { 'retention.ms': '-1' }) }
}

export function changesKey(rule: CopyRule): boolean {
  if (rule.action === 'script') return KEY_ASSIGNMENT.test(rule.source)
  return 'target' in rule && (rule.target.type === 'key' || rule.target.type === 'keyField')
}
