/** Checks both clusters before a mirror starts. */

import type { ClusterMetadata } from '#broker'
import { countOf } from '#broker/base/count-of'
import type { MirrorAllowance } from '#broker/ecosystem/connect/index'
import { listMessages } from '#contract/caveat'
import type { ServerFinding } from '#contract/connect'
import { isSameCluster } from '../shared/cluster/is-same-cluster.ts'
import { TopicRules } from '../shared/payloads/topic-rules.ts'
import { checkSchemaIds } from './check-schema-ids.ts'
import type { MirrorView } from './mirror-view.ts'
import { readBounds, readTopicConfigs, readTopics, type SideTopics } from './read-sides.ts'
import { refuseUnless } from './refuse-unless.ts'
import type { Inspection } from './worker-contract.ts'

const SIZE_LIMIT = 'max.message.bytes'
/** The source of a config that the topic sets itself. A mirror copies only those. */
const TOPIC_CONFIG = 1

export async function inspectSides(view: MirrorView): Promise<Inspection> {
  const { names, call } = view
  const [source, target] = await Promise.all([readTopics(view, 'source'), readTopics(view, 'target')])
  if (isSameCluster(source.metadata, target.metadata)) {
    const text = `A cluster cannot be mirrored onto itself: ${call.source.name} and ${call.target.name} are the same cluster.`
    return { topics: [], existingCopies: [], findings: [{ level: 'error', text }] }
  }
  const topics = [...source.counts].map(([topic, partitionCount]) => ({
    topic,
    remoteTopic: names.toRemoteTopic(topic),
    partitionCount,
  }))
  const findings = await Promise.all([compareTopics(view, source, target), checkSchemaIds(view, source)])
  const warnings = [
    ...(topics.length === 0
      ? [`No topic of ${call.source.name} matches yet.`]
      : names.explainAbsentTopics(source.metadata.topics)),
    ...names.explainSkippedTopics(source.metadata.topics, target.metadata.topics),
    ...listMessages([...source.caveats, ...target.caveats]),
  ]
  return {
    topics,
    existingCopies: topics.flatMap(({ topic, remoteTopic }) => (target.counts.has(topic) ? remoteTopic : [])),
    findings: [...warnings.map((text) => ({ level: 'warning', text }) as const), ...findings.flat()],
  }
}

async function compareTopics(
  view: MirrorView,
  source: SideTopics,
  target: SideTopics,
): Promise<ServerFinding[]> {
  const topics = [...source.counts.keys()]
  const remotePartitions = target.partitions.filter(({ topic }) => source.counts.has(topic))
  const [configs, remoteConfigs, remoteBounds, brokerLimit] = await Promise.all([
    readTopicConfigs(view, 'source', topics),
    readTopicConfigs(
      view,
      'target',
      topics.filter((topic) => target.counts.has(topic)),
    ),
    readBounds(view, 'target', remotePartitions),
    readBrokerLimit(view, target.metadata),
  ])
  const filledTopics = new Set(
    [...remoteBounds].flatMap(([key, { start, end }]) => (end > start ? key.split('/', 1) : [])),
  )
  const copiesConfigs = view.call.config['sync.topic.configs.enabled']?.trim().toLowerCase() !== 'false'
  return [...source.counts].flatMap(([topic, count]) => {
    const remoteTopic = view.names.toRemoteTopic(topic)
    const findings: ServerFinding[] = []
    const warn = (text: string, fix: string) => findings.push({ level: 'warning', text, fix })
    const remoteCount = target.counts.get(topic) ?? count
    const refuse = (allowance: MirrorAllowance, text: string, fix: string) =>
      findings.push(...refuseUnless(view, allowance, { text, fix }))
    const isFilled = filledTopics.has(topic)
    if (remoteCount > count || (remoteCount < count && isFilled))
      refuse(
        'moved-keys',
        `${remoteTopic} has ${countOf(remoteCount, 'partition')}, but ${topic} has ${count}, so a key would be in different partitions.`,
        'Mirror into a topic that does not exist yet.',
      )
    const [own, remote] = [toRules(topic, configs.get(topic)), toRules(remoteTopic, remoteConfigs.get(topic))]
    const setsRetention = copiesConfigs && configs.get(topic)?.get('retention.ms')?.sourceId === TOPIC_CONFIG
    if (isFilled && (remote.isCompacted || (own.isCompacted && copiesConfigs)))
      refuse(
        'outdated',
        `${remoteTopic} already contains records, and with compaction a copy can replace a newer value.`,
        'Mirror into an empty topic.',
      )
    else if (isFilled && setsRetention && own.retentionMs < remote.retentionMs)
      refuse(
        'expired',
        `${remoteTopic} already contains records, and would get the shorter retention of ${topic}.`,
        'Mirror into an empty topic, or set sync.topic.configs.enabled=false.',
      )
    else if (isFilled) warn(`${remoteTopic} already contains records.`, 'The copies follow them.')
    if (
      !copiesConfigs &&
      configs.has(topic) &&
      (remote.retentionMs < own.retentionMs || (remote.isCompacted && !own.isCompacted))
    )
      refuse(
        'expired',
        `${remoteTopic} would delete copies that ${topic} keeps, because its retention or its cleanup policy differs.`,
        'Change these configs, or let the mirror copy them.',
      )
    const limit = configs.get(topic)?.get(SIZE_LIMIT)
    const isCopied = limit?.sourceId === TOPIC_CONFIG && (copiesConfigs || !target.counts.has(topic))
    const remoteLimit = Number(
      remoteConfigs.get(topic)?.get(SIZE_LIMIT)?.value ?? (isCopied ? limit.value : brokerLimit),
    )
    if (remoteLimit < Number(limit?.value))
      warn(
        `${remoteTopic} accepts ${remoteLimit} bytes, but ${topic} accepts ${limit?.value}.`,
        isCopied
          ? `The mirror raises ${SIZE_LIMIT}.`
          : `A larger record stops the mirror. Raise ${SIZE_LIMIT} on the target.`,
      )
    return findings
  })
}

/** A topic that does not exist, or whose configs cannot be read, has no limits. */
function toRules(topic: string, entries: ReadonlyMap<string, { readonly value: string | null }> = new Map()) {
  const configs = Object.fromEntries(
    [...entries].flatMap(([name, { value }]) => (value === null ? [] : [[name, value]])),
  )
  return new TopicRules({ topic, configs, allow: [], nowMs: Date.now })
}

/** NaN if the user may not read the configs of brokers. */
async function readBrokerLimit(view: MirrorView, { brokers }: ClusterMetadata): Promise<number> {
  const resources = brokers
    .slice(0, 1)
    .map(({ brokerId }) => ({ type: 'broker', name: String(brokerId) }) as const)
  const [result] = await view.client('target').admin.describeConfigs(resources, { signal: view.signal })
  return Number(result?.configs.find(({ name }) => name === 'message.max.bytes')?.value ?? Number.NaN)
}
