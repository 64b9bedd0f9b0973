/** Checks both clusters before a mirror starts. */

import type { ClusterMetadata } from '#broker/client'
import { findTargetProblems, toRetention } from '#broker/ecosystem/connect/index'
import { listMessages } from '#contract/caveat'
import type { ServerFinding } from '#contract/kafka/connect'
import { isSameCluster } from '../../engines/cluster/index.ts'
import { checkSchemaIds } from './check-schema-ids.ts'
import type { MirrorView } from './mirror-view.ts'
import { readBounds, readTopicConfigs, readTopics, type SideTopics } from './read-sides.ts'
import { toRefusals } from './to-refusals.ts'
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
  const sides = {
    names,
    config: call.config,
    source: view.checkedSide('source'),
    target: view.checkedSide('target'),
  }
  const [problems, comparison, ofSchemas] = await Promise.all([
    findTargetProblems(sides, {
      topics,
      sourceTopics: source.metadata.topics,
      targetMetadata: target.metadata,
    }),
    compareTopics(view, source, target),
    checkSchemaIds(view, source, { isNew: true }),
  ])
  const mistaken = names.findMistakenCopies(source.metadata.topics, target.metadata.topics)
  const otherTopics = new Map(source.metadata.topics)
  for (const { topic } of mistaken) otherTopics.delete(topic)
  const warnings = [
    ...(topics.length === 0 && mistaken.length === 0
      ? [`No topic of ${call.source.name} matches yet.`]
      : names.explainAbsentTopics(source.metadata.topics)),
    ...names.explainSkippedTopics(otherTopics, target.metadata.topics),
    ...listMessages([...source.caveats, ...target.caveats]),
  ]
  return {
    topics,
    existingCopies: comparison.existingCopies,
    findings: [
      ...warnings.map((text) => ({ level: 'warning', text }) as const),
      ...mistaken.map(({ text, fix }) => ({ level: 'error', text, fix }) as const),
      ...toRefusals(call.config, problems),
      ...comparison.findings,
      ...ofSchemas,
    ],
  }
}

/** Its findings refuse nothing. */
async function compareTopics(
  view: MirrorView,
  source: SideTopics,
  target: SideTopics,
): Promise<Omit<Inspection, 'topics'>> {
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
  const existingCopies = topics
    .filter((topic) => target.counts.has(topic))
    .map((topic) => ({
      remoteTopic: view.names.toRemoteTopic(topic),
      isCompacted: [configs, remoteConfigs].some(
        (side) => toRetention([...(side.get(topic)?.values() ?? [])]).isCompacted,
      ),
    }))
  const allFindings = topics.flatMap((topic) => {
    const remoteTopic = view.names.toRemoteTopic(topic)
    const findings: ServerFinding[] = []
    const warn = (text: string, fix: string) => findings.push({ level: 'warning', text, fix })
    if (filledTopics.has(topic)) warn(`${remoteTopic} already contains records.`, 'The copies follow them.')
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
  return { existingCopies, findings: allFindings }
}

/** NaN if the user may not read the configs of brokers. */
async function readBrokerLimit(view: MirrorView, { brokers }: ClusterMetadata): Promise<number> {
  const resources = brokers
    .slice(0, 1)
    .map(({ brokerId }) => ({ type: 'broker', name: String(brokerId) }) as const)
  const [result] = await view.client('target').admin.describeConfigs(resources, { signal: view.signal })
  return Number(result?.configs.find(({ name }) => name === 'message.max.bytes')?.value ?? Number.NaN)
}
