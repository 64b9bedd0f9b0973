/** Decides which problems of a cluster need attention. */

import { formatBytes, formatDuration, formatInteger, formatNames, formatPercent, plural } from '#broker/data'
import { approximate, type Caveat } from '#contract/caveat'
import { formatFigure, numberOf } from '#contract/figure'
import type { Broker, ClusterSummary } from '#contract/kafka/brokers'
import type { AttentionItem } from '#contract/kafka/health'
import type { GroupStats } from '#contract/kafka/history'
import type { LocalNode } from '#contract/kafka/local-cluster'
import { type AlertListing, describeBound } from '#contract/kafka/metrics'
import type { ClusterMap } from '#contract/types/cluster-map'
import { resolveMetricDefinition } from '#contract/types/metric-catalog'
import { findFailedLogDirs, findSilentBrokers } from './broker-problems.ts'
import { capitalize, formatRoughDuration } from './forecast-text.ts'
import { createRowRule, rankRow } from './group-rows.ts'
import type { Absence, Since } from './lag-history.ts'
import { formatExactValue, formatValue } from './metric-value.ts'

const DISK_NOTICE_RATIO = 0.85
const DISK_CRITICAL_RATIO = 0.95

/** When a lagging group started to lag, and the latest period in which it had fewer members than usual. */
export interface LagHistory {
  readonly since: Since | null
  readonly absence: Absence | null
}

/** The facts that decide which problems a cluster has. */
export interface HealthFacts {
  readonly summary: ClusterSummary
  /** The nodes of the local cluster; empty for other clusters. */
  readonly nodes: readonly LocalNode[]
  /** The controllers that are down, if the quorum has lost its majority. Otherwise empty. */
  readonly lostControllers: readonly LocalNode[]
  readonly groups: readonly GroupStats[]
  readonly rules: AlertListing['rules']
  /** The answer of `health.services`. */
  readonly services?: { readonly items: readonly AttentionItem[] }
  /** What is not known. With any, the cluster is not known to be healthy. */
  readonly caveats?: readonly Caveat[]
}

/** The optional facts only add detail to the problems. */
export interface ClusterFacts extends HealthFacts {
  /** The leader, replicas and ISR of each partition. */
  readonly map?: ClusterMap | undefined
  readonly lagHistories?: ReadonlyMap<string, LagHistory>
  /** The earliest time at which a replica that is still out of sync left the ISR. Null if unknown. */
  readonly outOfSyncSinceMs?: number | null
  /** When Loupe saw the controller fence a broker, by its id. */
  readonly fencedSinceMs?: ReadonlyMap<number, number>
}

/** Returns the problems of a cluster, the most serious problem first. */
export function findAttentionItems(facts: ClusterFacts): readonly AttentionItem[] {
  const leaderless = leaderlessItems(facts)
  const underReplicated = [
    ...brokerItems(facts),
    ...findFailedLogDirs(facts.summary.brokers),
    ...outOfSyncItems(facts),
  ]
  const groups = groupItems(facts)
  const disks = diskItems(facts.summary.brokers)
  const services = [...(facts.services?.items ?? [])]
  // A rule is not listed again if its problem already has an item that is at least as serious.
  const itemsByMetric = new Map([
    ['offline_partitions', leaderless],
    ['under_replicated_partitions', underReplicated],
    ['disk_used', disks],
    ['group_stuck', groups],
    ['service_problems', services],
    ['remote_failing_replicas', services.filter(({ id }) => id.startsWith('tier-'))],
  ])
  const otherRules = facts.rules.filter(
    (rule) =>
      // These facts prove that the cluster answers.
      rule.metric !== 'cluster_unreachable' &&
      !isAboutListedGroup(rule, groups) &&
      !itemsByMetric.get(rule.metric)?.some(({ tone }) => tone === 'bad' || toneOf(rule) === 'notice'),
  )
  const items = [
    ...controllerItems(facts),
    ...leaderless,
    ...findSilentBrokers(facts.summary.brokers),
    ...underReplicated,
    ...services,
    ...ruleItems(otherRules),
    // The last sample of a group is outdated once its coordinator is silent.
    ...groups.filter(({ id }) => !services.some((item) => item.id === toSilentItemId(id))),
    ...disks,
  ]
  return [...items.filter(({ tone }) => tone === 'bad'), ...items.filter(({ tone }) => tone === 'notice')]
}

/** The lag and the delay of a group that has its own item are no further problems. */
function isAboutListedGroup(rule: AlertListing['rules'][number], groups: readonly AttentionItem[]): boolean {
  const { metric, breach } = rule
  if (!metric.startsWith('group_') || breach === null || breach.otherCount !== undefined) return false
  return toneOf(rule) === 'notice' && groups.some(({ id }) => id === toGroupItemId(breach.subject))
}

/** Includes rules that do not fire yet: the waiting time of a rule delays the notification, not the problem. */
function ruleItems(rules: AlertListing['rules']): AttentionItem[] {
  return rules.flatMap(({ id, name, metric, comparison, threshold, severity, state, breach }) => {
    if (breach === null) return []
    const definition = resolveMetricDefinition(metric)
    const unit = definition?.unit ?? 'count'
    const shortText = formatValue(breach.value, unit)
    // Close to the threshold, the short form could seem to be within it.
    const valueText =
      shortText === formatValue(threshold, unit)
        ? formatExactValue(Number(breach.value.toFixed(3)), unit)
        : shortText
    const subjectText = breach.subject === '' ? '' : `${breach.subject}: `
    const othersText = breach.otherCount === undefined ? '' : ` (and ${breach.otherCount} more)`
    const stateText = state === 'firing' ? 'The alert is firing' : 'The alert fires if this continues'
    return {
      id: `rule-${id}`,
      tone: toneOf({ state, severity }),
      title: name,
      reason: `${subjectText.replace(/^broker/, 'Broker')}“${definition?.title ?? metric}” ${breach.isPast ? 'was' : 'is'} ${describeBound(breach)}${valueText}, ${comparison} the limit of ${formatExactValue(threshold, unit)}${othersText}. ${stateText}`,
      since: toSince(breach.sinceMs),
      destination: { page: 'alerts' },
    }
  })
}

function toneOf({ state, severity }: Pick<AlertListing['rules'][number], 'state' | 'severity'>) {
  return state === 'firing' && severity === 'critical' ? 'bad' : 'notice'
}

/** Names the groups that are neither known to be behind, nor known to keep up. */
export function findUnknownDelays(groups: readonly GroupStats[]): Caveat[] {
  const hasRow = createRowRule(groups)
  const unknownGroups = groups.filter((group) => hasRow(group) === null)
  const delay = unknownGroups[0]?.delay
  if (delay === undefined || delay.kind === 'exact') return []
  const names = formatNames(
    unknownGroups.map(({ groupId }) => groupId),
    { maxCount: 2 },
  )
  return [approximate('unknown', `The delay of ${names} is not known yet. ${delay.reason}`)]
}

function controllerItems({ lostControllers }: ClusterFacts): AttentionItem[] {
  const [firstController] = lostControllers
  if (firstController === undefined) return []
  const ids = lostControllers.map(({ id }) => id)
  return [
    {
      id: 'controllers',
      tone: 'bad',
      title:
        ids.length === 1
          ? `Controller ${firstController.id} is down`
          : `Controllers ${formatNames(ids)} are down`,
      reason: 'Topics cannot be created or changed, and no leaders are elected',
      since: toSince(Math.min(...lostControllers.map(({ sinceMs }) => sinceMs))),
      destination: { page: 'localCluster' },
    },
  ]
}

/** The summary and the map are read at different times. The worse one counts, so that a page gives one number. */
export function countLeaderless({ summary, map }: Pick<ClusterFacts, 'summary' | 'map'>): number {
  return Math.max(summary.leaderlessCount, leaderlessPartitionNames(map).length)
}

function leaderlessItems({ summary, map }: ClusterFacts): AttentionItem[] {
  const names = map === undefined ? (summary.leaderlessNames ?? []) : leaderlessPartitionNames(map)
  const count = countLeaderless({ summary, map })
  if (count === 0) return []
  const unavailableSinceMs =
    (map?.unavailability?.openCount ?? 0) > 0 ? map?.unavailability?.sinceMs : undefined
  return [
    {
      id: 'leaders',
      tone: 'bad',
      title: `${plural(count, 'partition has', 'partitions have')} no leader`,
      reason:
        names.length === 0
          ? 'Reads and writes fail'
          : `Reads and writes fail: ${formatNames(names, { maxCount: 2, totalCount: count })}`,
      since: toSince(unavailableSinceMs ?? null),
      destination: { page: 'partitions' },
    },
  ]
}

function brokerItems({ summary, nodes, map, fencedSinceMs }: ClusterFacts): AttentionItem[] {
  const fencedBrokers = summary.brokers.filter(({ isFenced }) => isFenced)
  // A partition whose only replica is on the broker is not under-replicated: it has no leader.
  const mayBeLeaderless =
    countLeaderless({ summary, map }) > 0 || fencedBrokers.length === summary.brokers.length
  return fencedBrokers.map(({ id, partitionCount }) => {
    const node = nodes.find((candidate) => candidate.id === id)
    // The state of a running node is as old as its start, which is not when it was fenced.
    const isRunning = node?.state === 'running'
    return {
      id: `broker-${id}`,
      tone: 'bad',
      title: `Broker ${id} is ${isRunning ? 'fenced' : 'down'}`,
      reason:
        partitionCount === 0
          ? 'The broker has no replicas'
          : mayBeLeaderless
            ? `${plural(partitionCount, 'replica is', 'replicas are')} offline`
            : `${plural(partitionCount, 'partition is', 'partitions are')} under-replicated`,
      since: toSince(isRunning ? null : (node?.sinceMs ?? fencedSinceMs?.get(id) ?? null)),
      destination: node === undefined ? { page: 'broker', brokerId: id } : { page: 'localCluster' },
    }
  })
}

/** The id of the problem that a service reports if a reassignment explains all replicas that are out of sync. */
export const REASSIGNMENT_ID = 'reassignment'

/** Reports replicas that are out of sync although their broker is up. */
function outOfSyncItems({ summary, map, outOfSyncSinceMs, services }: ClusterFacts): AttentionItem[] {
  if (services?.items.some(({ id }) => id === REASSIGNMENT_ID)) return []
  const laggingBrokers = summary.brokers.filter(
    ({ isFenced, outOfSyncCount }) => !isFenced && outOfSyncCount > 0,
  )
  const replicaCount = laggingBrokers.reduce((sum, { outOfSyncCount }) => sum + outOfSyncCount, 0)
  if (replicaCount === 0) return []
  const laggingBrokerIds = new Set(laggingBrokers.map(({ id }) => id))
  const names = partitionNames(map, ({ replicas, inSync }) =>
    replicas.some((id) => laggingBrokerIds.has(id) && !inSync.includes(id)),
  )
  const brokersText = `${laggingBrokers.length === 1 ? 'on broker' : 'on brokers'} ${formatNames([...laggingBrokerIds])}`
  const title =
    names.length === 0
      ? `${plural(replicaCount, 'replica is', 'replicas are')} out of sync`
      : `${plural(names.length, 'partition has', 'partitions have')} a replica out of sync`
  return [
    {
      id: 'out-of-sync',
      tone: 'notice',
      title,
      reason:
        names.length === 0
          ? capitalize(brokersText)
          : `${formatNames(names, { maxCount: 2 })}, ${brokersText}`,
      since: toSince(outOfSyncSinceMs ?? null),
      destination: { page: 'partitions' },
    },
  ]
}

/** Returns the id of the item that reports the verdict on a group. */
export function toGroupItemId(groupId: string): string {
  return `group-${groupId}`
}

/** Returns the id of the item that replaces that of a group while its coordinator does not answer. */
export function toSilentItemId(groupItemId: string): string {
  return `silent-${groupItemId}`
}

function groupItems({ groups, lagHistories }: ClusterFacts): AttentionItem[] {
  const byDelay = (a: GroupStats, b: GroupStats) => (numberOf(b.delay) ?? 0) - (numberOf(a.delay) ?? 0)
  return groups
    .filter(createRowRule(groups))
    .toSorted((a, b) => rankRow(a) - rankRow(b) || byDelay(a, b))
    .map((group) => {
      const { groupId, lag, delay, uncommittedText, verdict } = group
      const lagHistory = lagHistories?.get(groupId)
      const { stuckAt } = verdict
      const isStuck = verdict.kind === 'stuck'
      const isUnassigned = verdict.cause === 'unassigned'
      // Only a partition without a commit gives an upper bound.
      const isBehind = isStuck || delay.kind !== 'atMost'
      const delayText = formatFigure(delay, (seconds) => formatRoughDuration(seconds, delay.kind))
      const causes = [
        `${delayText} delay${stuckAt ? ` in ${stuckAt.topic}` : ''}`,
        absenceReason(lagHistory?.absence ?? null),
        verdict.reason,
      ]
      return {
        id: toGroupItemId(groupId),
        tone: 'notice',
        title: isStuck
          ? `${groupId} is stuck${stuckAt ? `: it has not advanced past offset ${stuckAt.offset} in partition ${stuckAt.partition}` : ''}`
          : isBehind
            ? `${groupId} is ${formatFigure(lag, (count) => plural(count, 'record'))} behind`
            : `${groupId} ${isUnassigned ? 'does not read all its partitions' : 'may be stuck'}`,
        reason: isBehind
          ? capitalize(causes.filter((text) => text !== '').join(', '))
          : isUnassigned
            ? `${uncommittedText} ${capitalize(verdict.reason)}`
            : `${uncommittedText} The delay is ${delayText}, or none if the consumer started at the end of the log`,
        // The history of the lag leaves out a partition without a commit.
        since: delay.kind === 'atMost' ? null : (lagHistory?.since ?? null),
        destination: { page: 'group', groupId, ...(isStuck && { tab: 'stuck' as const }) },
      }
    })
}

/** Says that members were missing for a time, or is empty. */
export function absenceReason(absence: Absence | null): string {
  if (absence === null || !absence.isOver) return ''
  const { memberCount, usualMemberCount, fromMs, toMs } = absence
  const missingCount = usualMemberCount - memberCount
  const duration = formatDuration(Math.round((toMs - fromMs) / 1_000) * 1_000)
  if (memberCount === 0) return `had no members for ${duration}`
  return `${missingCount} of ${plural(usualMemberCount, 'member')} ${missingCount === 1 ? 'was' : 'were'} absent for ${duration}`
}

/**
 * Reports disks that are nearly full. Brokers with the same host, disk size and use are reported together, because they
 * usually share one disk.
 */
function diskItems(brokers: readonly Broker[]): AttentionItem[] {
  const byDisk = new Map<
    string,
    {
      readonly ids: number[]
      readonly usableBytes: number
      readonly usedRatio: number
      readonly path: string | undefined
    }
  >()
  for (const { id, host, fullestDisk, ...sums } of brokers) {
    const diskTotalBytes = fullestDisk?.totalBytes ?? sums.diskTotalBytes
    const diskUsableBytes = fullestDisk?.usableBytes ?? sums.diskUsableBytes
    if (diskTotalBytes === null || diskUsableBytes === null || diskTotalBytes === 0) continue
    const usedRatio = 1 - diskUsableBytes / diskTotalBytes
    if (usedRatio < DISK_NOTICE_RATIO) continue
    const key = `${host}/${diskTotalBytes}/${Math.floor(usedRatio * 100)}`
    const disk = byDisk.get(key)
    if (disk === undefined)
      byDisk.set(key, { ids: [id], usableBytes: diskUsableBytes, usedRatio, path: fullestDisk?.path })
    else disk.ids.push(id)
  }
  return [...byDisk.values()].map(({ ids, usableBytes, usedRatio, path }) => ({
    id: `disk-${ids[0]}`,
    tone: usedRatio >= DISK_CRITICAL_RATIO ? 'bad' : 'notice',
    title: `Disk of ${ids.length === 1 ? 'broker' : 'brokers'} ${formatNames(ids)} is ${formatPercent(usedRatio)} full`,
    reason: `${formatBytes(usableBytes)} free${path === undefined ? '' : ` in ${path}`}`,
    since: null,
    destination: ids.length === 1 ? { page: 'broker', brokerId: ids[0] ?? 0 } : { page: 'brokers' },
  }))
}

function leaderlessPartitionNames(map: ClusterMap | undefined): string[] {
  const downBrokerIds = new Set((map?.brokers ?? []).filter(({ isDown }) => isDown).map(({ id }) => id))
  return partitionNames(map, ({ leaderId }) => leaderId < 0 || downBrokerIds.has(leaderId))
}

type MapPartition = ClusterMap['topics'][number]['partitions'][number]

function partitionNames(
  map: ClusterMap | undefined,
  predicate: (partition: MapPartition) => boolean,
): string[] {
  return (map?.topics ?? []).flatMap(({ name, partitions }) =>
    partitions.filter(predicate).map(({ partition }) => `${name}-${partition}`),
  )
}

/** Describes the state of all partitions in one sentence. */
export function describePartitionHealth({
  brokers,
  partitionCount,
  leaderlessCount,
  underReplicatedCount,
}: ClusterSummary): string {
  if (partitionCount === 0) return `${plural(brokers.length, 'broker')} up, no partitions yet`
  if (leaderlessCount > 0)
    return `${formatInteger(partitionCount - leaderlessCount)} of ${plural(partitionCount, 'partition')} have a leader`
  const subjectText =
    partitionCount === 1 ? 'The partition has' : `All ${formatInteger(partitionCount)} partitions have`
  return underReplicatedCount > 0
    ? `${subjectText} a leader`
    : `${subjectText} a leader, all replicas in sync`
}

function toSince(timeMs: number | null): Since | null {
  return timeMs === null ? null : { timeMs, isBeforeHistory: false }
}
