/**
 * Checks the existing topics of the target before the first record. Kafka copies into any topic. Loupe does not, because
 * a copy cannot be taken back. The app, `loupe mirror` and the connector all call `findTargetProblems`.
 */
import pMap from 'p-map'
import { countOf } from '../../../../base/index.ts'
import type { ClusterMetadata, ConfigDescription, TopicPartition } from '../../../../client/index.ts'
import { keepsLess, readRetention } from '../../../../model/index.ts'
import { Settings } from '../../settings.ts'
import type { CheckedSides } from './checked-sides.ts'
import { type MirrorProblem, withoutAllowed } from './mirror-problem.ts'
import { CONFIG_SYNC_SETTINGS, readIntervalMs } from './mirror-settings.ts'
import { planConfigChanges } from './remote-topics.ts'
import { endsWithCopy, type FilledPartition, hasFirstRecord, mayHaveNewerValues } from './target-contents.ts'

const MAX_PARALLEL_TOPICS = 8

type Configs = readonly Pick<ConfigDescription, 'name' | 'value'>[]

/** What to check. */
export interface TargetCheck {
  /** The topics of the source. */
  readonly topics: readonly { readonly topic: string; readonly partitionCount: number }[]
  /** All topics of the source, including those that are not mirrored. */
  readonly sourceTopics: ClusterMetadata['topics']
  readonly targetMetadata: Pick<ClusterMetadata, 'topics'>
  /** True if the mirror has a stored position, so that the partition has passed these checks. */
  readonly hasPosition?: (partition: TopicPartition) => boolean
  /** False if another task copies the partition, and may be writing to it. */
  readonly isOwn?: (partition: TopicPartition) => boolean
}

/** Returns the problems that the config does not allow. `unchecked` means that a leader of the target has failed. */
export async function findTargetProblems(sides: CheckedSides, check: TargetCheck): Promise<MirrorProblem[]> {
  const { names, config, source, target } = sides
  const { targetMetadata, hasPosition = () => false, isOwn = () => true } = check
  const settings = new Settings(CONFIG_SYNC_SETTINGS, config)
  const copiesConfigs = readIntervalMs(settings, 'sync.topic.configs') !== null
  const pairs = check.topics.flatMap(({ topic, partitionCount }) => {
    const remoteTopic = names.toRemoteTopic(topic)
    const remoteCount = targetMetadata.topics.get(remoteTopic)?.partitions.length ?? 0
    const newPartitions = listPartitions(topic, partitionCount).filter((each) => !hasPosition(each))
    return remoteCount === 0 || newPartitions.length === 0
      ? []
      : { topic, remoteTopic, partitionCount, remoteCount, newPartitions }
  })
  const [sourceConfigs, targetConfigs] = await Promise.all([
    source.readConfigs(pairs.map(({ topic }) => topic)),
    target.readConfigs(pairs.map(({ remoteTopic }) => remoteTopic)),
  ])
  const checkPair = async (pair: (typeof pairs)[number]) => {
    const [own, remote] = [sourceConfigs.get(pair.topic), targetConfigs.get(pair.remoteTopic)]
    const changes = copiesConfigs && own && remote ? planConfigChanges({ settings }, own, remote) : []
    // A config that is removed gets a default, which is taken to be that of the source.
    const changed = own?.filter(({ name }) => changes.some((change) => change.name === name)) ?? []
    const [before, after] = [toRetention(remote), toRetention([...(remote ?? []), ...changed])]
    const isFirstCopy = pair.newPartitions.length === pair.partitionCount
    const hazards = listHazards(pair, {
      isFirstCopy,
      getsShorterRetention: keepsLess(after, before),
      keepsLessThanSource: !copiesConfigs && own !== undefined && keepsLess(before, toRetention(own)),
      replacesValues: after.isCompacted && !startsAtEnd(sides),
    })
    const failsBack = isFirstCopy && pair.remoteTopic === pair.topic && !startsAtEnd(sides)
    if (failsBack && names.hasRunInReverse(check.sourceTopics))
      hazards.ifFilled.push(describeFailback(pair.topic))
    const isCopiedHere = ({ partition }: TopicPartition) =>
      pair.newPartitions.some((each) => each.partition === partition && isOwn(each))
    const allowed = withoutAllowed(config, hazards.ifFilled)
    if (allowed.length === 0) return hazards.always
    const filled = await listFilled(sides, pair, before.usesAppendTime)
    if (filled === null) return [...hazards.always, describeUnchecked(pair.remoteTopic)]
    const problems = [...hazards.always]
    for (const problem of allowed) {
      const isHarmed = async (partition: FilledPartition) =>
        problem.allowance === 'duplicates'
          ? isCopiedHere(partition) && (await hasFirstRecord(sides, partition))
          : (problem.allowance !== 'outdated' ||
              (isCopiedHere(partition) && (await mayHaveNewerValues(sides, partition)))) &&
            !(await endsWithCopy(sides, partition))
      if (await hasAny(filled, isHarmed)) problems.push(problem)
    }
    return problems
  }
  return withoutAllowed(config, (await pMap(pairs, checkPair, { concurrency: MAX_PARALLEL_TOPICS })).flat())
}

/** Returns which records a topic with these configs keeps. Later entries win. */
export function toRetention(configs: Configs = []) {
  return readRetention(
    Object.fromEntries(configs.flatMap(({ name, value }) => (value === null ? [] : [[name, value]]))),
  )
}

interface TopicPair {
  readonly topic: string
  readonly remoteTopic: string
  readonly partitionCount: number
  readonly remoteCount: number
}

/** `ifFilled` applies only if the target contains records that are no copies. */
function listHazards(
  { topic, remoteTopic, partitionCount, remoteCount }: TopicPair,
  facts: Readonly<
    Record<'isFirstCopy' | 'getsShorterRetention' | 'keepsLessThanSource' | 'replacesValues', boolean>
  >,
): Record<'always' | 'ifFilled', MirrorProblem[]> {
  const always: MirrorProblem[] = []
  const ifFilled: MirrorProblem[] = []
  if (remoteCount > partitionCount || (remoteCount < partitionCount && facts.isFirstCopy))
    (remoteCount > partitionCount ? always : ifFilled).push({
      allowance: 'moved-keys',
      text: `${remoteTopic} has ${countOf(remoteCount, 'partition')}, but ${topic} has ${partitionCount}, so a key would be in different partitions.`,
      fix: 'Mirror into a topic that does not exist yet.',
    })
  if (facts.replacesValues)
    ifFilled.push({
      allowance: 'outdated',
      text: `${remoteTopic} already contains records, and with compaction a copy can replace a newer value.`,
      fix: 'Mirror into an empty topic.',
    })
  if (facts.isFirstCopy && facts.getsShorterRetention)
    ifFilled.push({
      allowance: 'expired',
      text: `${remoteTopic} already contains records, which the retention or the cleanup policy of ${topic} would delete.`,
      fix: 'Mirror into an empty topic, or set sync.topic.configs.enabled=false.',
    })
  if (facts.isFirstCopy && facts.keepsLessThanSource)
    always.push({
      allowance: 'expired',
      text: `${remoteTopic} would delete copies that ${topic} keeps, because its retention or its cleanup policy differs.`,
      fix: 'Change these configs, or let the mirror copy them.',
    })
  return { always, ifFilled }
}

function describeFailback(topic: string): MirrorProblem {
  return {
    allowance: 'duplicates',
    text: `A mirror has run in the opposite direction, so ${topic} would receive its own records again.`,
    fix: 'Use prefixes, mirror into an empty topic, or set consumer.auto.offset.reset=latest to copy only the records from now on.',
  }
}

function describeUnchecked(remoteTopic: string): MirrorProblem {
  const text = `The records of ${remoteTopic} cannot be checked, because a leader does not return its offsets.`
  return { allowance: 'unchecked', text, fix: 'Try again when all its partitions are online.' }
}

/** Returns null if a leader fails. */
async function listFilled(
  { target }: CheckedSides,
  { topic, remoteTopic, partitionCount, remoteCount }: TopicPair,
  usesAppendTime: boolean,
): Promise<FilledPartition[] | null> {
  const ranges = await target.readRanges(listPartitions(remoteTopic, Math.min(partitionCount, remoteCount)))
  if (ranges.includes(null)) return null
  return ranges.flatMap((remote, partition) =>
    remote !== null && remote.from < remote.to ? { topic, partition, remote, usesAppendTime } : [],
  )
}

/** Such a mirror copies only records that are newer than all existing records. The later prefixes win. */
function startsAtEnd({ config }: CheckedSides): boolean {
  const values = ['source.cluster.', 'consumer.', 'source.cluster.consumer.', 'source.consumer.'].flatMap(
    (prefix) => config[`${prefix}auto.offset.reset`] ?? [],
  )
  return values.at(-1)?.trim().toLowerCase() === 'latest'
}

function listPartitions(topic: string, count: number): TopicPartition[] {
  return Array.from({ length: count }, (_, partition) => ({ topic, partition }))
}

async function hasAny<Item>(
  items: readonly Item[],
  test: (item: Item) => Promise<boolean>,
): Promise<boolean> {
  for (const item of items) if (await test(item)) return true
  return false
}
