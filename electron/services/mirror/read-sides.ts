/** Reads the topics, offsets and groups that a mirror selects on one side. Results use the topic names of the source. */

import { partitionKey, SeededRandom } from '#broker/base'
import {
  type ClusterMetadata,
  type Isolation,
  type PartitionRange,
  pollRanges,
  type TopicPartition,
} from '#broker/client'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { type Caveat, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { listGroupsOfAllCoordinators, toAppError } from '../../engines/cluster/index.ts'
import type { MirrorView, SideName } from './mirror-view.ts'
import type { Bounds, GroupOffsets } from './worker-contract.ts'

export const REQUEST_TIMEOUT_MS = 8_000
const FETCH_WAIT_MS = 100
const MAX_OPEN_PARTITIONS = 32
/** Further topics and groups are left out, and the result says so. */
const MAX_PARTITIONS = 10_000
const MAX_GROUPS = 500

/** A partition that does not exist. */
export const NO_BOUNDS: Bounds = { start: 0, end: 0, highWatermark: 0 }

export interface SideTopics {
  readonly metadata: ClusterMetadata
  /** The partition count of each topic, sorted by name. */
  readonly counts: ReadonlyMap<string, number>
  readonly partitions: readonly TopicPartition[]
  /** True if a topic that is absent can exist, because the login may not describe it. */
  readonly mayHideTopics: boolean
  readonly caveats: readonly Caveat[]
}

/** Starts the message of an error with the name of the side. */
export async function onSide<Result>(view: MirrorView, side: SideName, read: () => Promise<Result>) {
  try {
    return await read()
  } catch (error) {
    throw error instanceof AppError ? error : toAppError(error, `Reading ${view.call[side].name}`)
  }
}

export function toSideTopic({ names }: MirrorView, side: SideName, topic: string): string {
  return side === 'source' ? topic : names.toRemoteTopic(topic)
}

/** Leaves out the heartbeats that a mirror copies in any case. */
export async function readTopics(view: MirrorView, side: SideName): Promise<SideTopics> {
  const { names, signal } = view
  const [metadata, hidden] = await onSide(view, side, () =>
    Promise.all([
      view.client(side).metadata({ fresh: true, signal, timeoutMs: REQUEST_TIMEOUT_MS }),
      view.client(side).rights.findHidden(['topics'], signal),
    ]),
  )
  view.listings[side] = { topics: metadata.topics, mayHideTopics: hidden.length > 0 }
  const counts = new Map<string, number>()
  const partitions: TopicPartition[] = []
  let omittedCount = 0
  for (const { name, partitions: own } of [...metadata.topics.values()].sort((a, b) =>
    a.name.localeCompare(b.name),
  )) {
    const topic = side === 'source' ? name : names.toSourceTopic(name)
    if (topic === null || !names.selectsTopic(topic)) continue
    if (partitions.length + own.length > MAX_PARTITIONS) omittedCount += 1
    else {
      counts.set(topic, own.length)
      for (let partition = 0; partition < own.length; partition += 1) partitions.push({ topic, partition })
    }
  }
  const { name } = view.call[side]
  // A mirror that names its topics lacks none if all of them are visible.
  const seesAll = (view.call.config['topics'] ?? '.*').split(',').every((topic) => counts.has(topic.trim()))
  const caveats = seesAll ? [] : hidden.map(({ code, message }) => incomplete(code, `${name}: ${message}`))
  if (omittedCount > 0)
    caveats.push(
      incomplete(
        'limited',
        `${omittedCount} topics of ${name} are left out. Loupe reads at most ${MAX_PARTITIONS} partitions of a mirror.`,
      ),
    )
  return { metadata, counts, partitions, mayHideTopics: hidden.length > 0, caveats }
}

/** Says why a topic that the target does not list is not called missing. */
export function explainUnseenCopy({ names, call }: MirrorView, topic: string): string {
  return `${names.toRemoteTopic(topic)} does not exist on ${call.target.name}, or your user is not authorized to describe it.`
}

/** By `partitionKey`. A partition whose leader does not answer is absent. */
export async function readBounds(
  view: MirrorView,
  side: SideName,
  partitions: readonly TopicPartition[],
): Promise<ReadonlyMap<string, Bounds>> {
  if (partitions.length === 0) return new Map()
  const lookUp = (timestampMs: number, isolation: Isolation = 'readCommitted') =>
    view.client(side).admin.listOffsets(
      partitions.map(({ topic, partition }) => ({
        topic: toSideTopic(view, side, topic),
        partition,
        timestampMs,
      })),
      { signal: view.signal, timeoutMs: REQUEST_TIMEOUT_MS, isolation },
    )
  const [starts, ends, highWatermarks] = await onSide(view, side, () =>
    Promise.all([
      lookUp(EARLIEST_TIMESTAMP),
      lookUp(LATEST_TIMESTAMP),
      lookUp(LATEST_TIMESTAMP, 'readUncommitted'),
    ]),
  )
  return new Map(
    partitions.flatMap((partition, index) => {
      const [start, end, high] = [starts[index], ends[index], highWatermarks[index]]
      return start?.error === null && end?.error === null && high?.error === null
        ? [
            [
              partitionKey(partition),
              { start: start.offset, end: end.offset, highWatermark: Math.max(end.offset, high.offset) },
            ],
          ]
        : []
    }),
  )
}

/**
 * Returns the groups that have offsets in the topics of the mirror. A broker that has just started can list too few, so
 * the offsets of `knownIds` are read in any case. With `findsExcluded`, it also names such groups that the mirror leaves out.
 */
export function readGroups(
  view: MirrorView,
  side: SideName,
  {
    knownIds = [],
    findsExcluded = false,
  }: { knownIds?: readonly string[] | undefined; findsExcluded?: boolean } = {},
) {
  const { names, signal } = view
  const options = { signal, timeoutMs: REQUEST_TIMEOUT_MS }
  return onSide(view, side, async () => {
    const { admin } = view.client(side)
    const [listing, hidden] = await Promise.all([
      listGroupsOfAllCoordinators(view.client(side), options),
      view.client(side).rights.findHidden(['groups'], signal),
    ])
    const consumerGroups = listing.groups.filter(({ protocolType }) =>
      /^(consumer|streams|)$/.test(protocolType),
    )
    const groups = consumerGroups.filter(({ groupId }) => names.copiesGroup(groupId))
    const groupIds = new Set([...knownIds, ...groups.map(({ groupId }) => groupId)].sort())
    const otherIds = findsExcluded
      ? consumerGroups
          .map(({ groupId }) => groupId)
          .filter((id) => !groupIds.has(id))
          .sort()
      : []
    const allResults = await admin.listGroupOffsets([...groupIds, ...otherIds].slice(0, MAX_GROUPS), options)
    const results = allResults.filter(({ groupId }) => groupIds.has(groupId))
    const offsets: GroupOffsets = allResults.flatMap(({ groupId, partitions }) => {
      const entries = partitions.flatMap(({ topic: name, partition, offset }) => {
        const topic = side === 'source' ? name : names.toSourceTopic(name)
        return topic === null || !names.copiesTopic(topic) || offset < 0
          ? []
          : [[partitionKey({ topic, partition }), Number(offset)] as const]
      })
      return entries.length === 0 ? [] : [[groupId, Object.fromEntries(entries)] as const]
    })
    const { name } = view.call[side]
    const failedCount = results.filter(({ error }) => error !== null).length + listing.failedBrokers.length
    return {
      offsets: offsets.filter(([groupId]) => groupIds.has(groupId)),
      excludedGroupIds: offsets.map(([groupId]) => groupId).filter((groupId) => !groupIds.has(groupId)),
      isComplete:
        hidden.length + listing.failedBrokers.length === 0 &&
        groupIds.size + otherIds.length <= MAX_GROUPS &&
        allResults.every(({ error }) => error === null),
      activeGroupIds: groups
        .filter(({ state }) => !/^(empty|dead|)$/i.test(state))
        .map(({ groupId }) => groupId),
      caveats: [
        ...hidden.map(({ code, message }) => incomplete(code, `${name}: ${message}`)),
        ...(groupIds.size > MAX_GROUPS
          ? [incomplete('limited', `Only the first ${MAX_GROUPS} groups of ${name} are read.`)]
          : []),
        ...(failedCount > 0 ? [incomplete('unreadable', `Some groups of ${name} cannot be read.`)] : []),
      ],
    }
  })
}

/** Waits for the leaders of `__consumer_offsets`. Until a broker leads a partition, it lists none of its groups. */
export async function waitForCoordinators(
  view: MirrorView,
  side: SideName,
  { metadata }: SideTopics,
): Promise<void> {
  const topic = '__consumer_offsets'
  const queries = metadata.topics
    .get(topic)
    ?.partitions.map(({ partition }) => ({ topic, partition, timestampMs: LATEST_TIMESTAMP }))
  if (queries === undefined) return
  await onSide(view, side, () =>
    view.client(side).admin.listOffsets(queries, { signal: view.signal, timeoutMs: REQUEST_TIMEOUT_MS }),
  )
}

/** Fetches committed records. The ranges have the topic names of their side. */
export function fetchRanges(view: MirrorView, side: SideName, ranges: readonly PartitionRange[]) {
  return pollSide(view.client(side), ranges, { signal: view.signal, isolation: 'readCommitted' })
}

export function pollSide(
  source: Parameters<typeof pollRanges>[0],
  ranges: readonly PartitionRange[],
  options: { readonly signal: AbortSignal; readonly isolation: Isolation },
) {
  return pollRanges(source, ranges, {
    runtime: { clock: systemRuntime.clock, random: new SeededRandom(0) },
    ...options,
    maxWaitMs: FETCH_WAIT_MS,
    maxFailureMs: REQUEST_TIMEOUT_MS,
    maxOpenPartitions: MAX_OPEN_PARTITIONS,
    outOfRange: 'continue',
    onFailure: (_partition, { error, isPermanent }) => (isPermanent ? error : 'retry'),
  })
}

/** Returns the effective configs of topics. A topic whose configs cannot be read is absent. */
export async function readTopicConfigs(view: MirrorView, side: SideName, topics: readonly string[]) {
  const resources = topics.map((topic) => ({ type: 'topic', name: toSideTopic(view, side, topic) }) as const)
  const results = await onSide(view, side, () =>
    view
      .client(side)
      .admin.describeConfigs(resources, { signal: view.signal, timeoutMs: REQUEST_TIMEOUT_MS }),
  )
  return new Map(
    topics.flatMap((topic, index) => {
      const result = results[index]
      return result?.error === null
        ? [[topic, new Map(result.configs.map((entry) => [entry.name, entry]))]]
        : []
    }),
  )
}
