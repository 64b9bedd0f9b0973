/** Finds the records that the position of a mirror does not account for. The page, Verify and the drill all report them. */

import { partitionKey } from '#broker/base'
import type { TopicPartition } from '#broker/client'
import { LATEST_TIMESTAMP } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import type { ServerFinding } from '#contract/kafka/connect'
import { describeHeldRanges, waitForTransactions } from '../../engines/read/index.ts'
import type { MirrorView } from './mirror-view.ts'
import { onSide, REQUEST_TIMEOUT_MS, type SideTopics } from './read-sides.ts'
import type { Bounds } from './worker-contract.ts'

/** A transaction that ends sooner is ordinary traffic. */
const OPEN_TRANSACTION_MS = 5_000

interface Source {
  readonly topics: SideTopics
  readonly bounds: ReadonlyMap<string, Bounds>
}

/** Returns skipped and replaced topics, and the records that the source has deleted before the mirror reached them. */
export function findGaps(view: MirrorView, { topics, bounds }: Source): ServerFinding[] {
  const { names, listings } = view
  const skipped =
    listings.target === undefined
      ? []
      : names.explainSkippedTopics(topics.metadata.topics, listings.target.topics)
  const findings = topics.partitions.flatMap((partition) => findGap(view, partition, bounds))
  return [
    ...skipped.map((text) => ({ level: 'warning', text }) as const),
    // The partitions of a replaced topic have the same text.
    ...new Map(findings.map((finding) => [finding.text, finding])).values(),
  ]
}

function findGap(view: MirrorView, partition: TopicPartition, bounds: Source['bounds']): ServerFinding[] {
  const { call, names, listings } = view
  const { topic } = partition
  const remoteTopic = names.toRemoteTopic(topic)
  const replacedSide = view.findReplacedSide(partition)
  if (replacedSide !== undefined) {
    const text = `${replacedSide === 'source' ? topic : remoteTopic} was deleted on ${call[replacedSide].name} after the mirror had last copied it.`
    return [{ level: 'error', text, fix: 'When the mirror runs, it copies the topic from its start.' }]
  }
  const position = view.findPosition(partition)?.latest
  const { start = 0, highWatermark: end = Number.POSITIVE_INFINITY } =
    bounds.get(partitionKey(partition)) ?? {}
  // The stored position was read before the end, so it cannot be newer.
  const stored = call.storedPositions[partitionKey(partition)]?.offset ?? 0
  if (stored > start && listings.target?.mayHideTopics === false && !listings.target.topics.has(remoteTopic))
    return [
      {
        level: 'error',
        text: `The mirror has copied ${topic}, but ${call.target.name} has no topic ${remoteTopic}.`,
      },
    ]
  if (stored > end) {
    const text = `${topic}-${partition.partition} ends at offset ${end}, but the mirror has reached ${stored}.`
    const fix = 'If the topic was created again, its lag is wrong until the mirror starts over.'
    return [{ level: 'warning', text, fix }]
  }
  if (position === undefined || position >= start) return []
  const text = `Gap in ${topic}-${partition.partition}: the offsets ${position} to ${start - 1} were deleted on ${call.source.name} before they were copied.`
  return [{ level: 'error', text }]
}

/**
 * An open transaction hides all later records of its partition, also those that other producers have committed. Returns
 * the partitions in which one stays open, and a warning.
 * With `waits`, it watches a young one; otherwise a later call reports it.
 */
export async function findOpenTransactions(
  view: MirrorView,
  { topics, bounds }: Source,
  { waits }: { readonly waits: boolean },
): Promise<{ partitions: TopicPartition[]; findings: ServerFinding[] }> {
  const { clock } = systemRuntime
  const { memory, signal } = view
  const queries = topics.partitions
    .filter((partition) => bounds.has(partitionKey(partition)))
    .map(({ topic, partition }) => ({ topic, partition, timestampMs: LATEST_TIMESTAMP }))
  if (queries.length === 0) return { partitions: [], findings: [] }
  const { admin } = view.client('source')
  const lookUp = (isolation: 'readCommitted' | 'readUncommitted') =>
    onSide(view, 'source', () =>
      admin.listOffsets(queries, { signal, timeoutMs: REQUEST_TIMEOUT_MS, isolation }),
    )
  // In this order, only a transaction can keep the stable offset below the high watermark.
  const highWatermarks = await lookUp('readUncommitted')
  const held = (await lookUp('readCommitted')).flatMap(({ topic, partition, error, offset }, index) => {
    const key = partitionKey({ topic, partition })
    const to = highWatermarks[index]?.offset ?? -1
    if (error !== null || offset !== bounds.get(key)?.end || offset >= to) return []
    const known = memory.openTransactions.get(key)
    const sinceMs = known?.offset === offset ? known.sinceMs : clock.monotonicMs()
    return [{ topic, partition, key, offset, from: offset, to, sinceMs }]
  })
  memory.openTransactions = new Map(held.map((row) => [row.key, row]))
  const context = { admin, clock, signal }
  const old = held.filter(({ sinceMs }) => clock.monotonicMs() - sinceMs >= OPEN_TRANSACTION_MS)
  const young = waits ? held.filter((row) => !old.includes(row)) : []
  const partitions = [...old, ...(await waitForTransactions(young, context, OPEN_TRANSACTION_MS))]
  const fix = `Until it ends on ${view.call.source.name}, they cannot be read as committed, even if other producers wrote them.`
  const caveats = await describeHeldRanges(partitions, context)
  return { partitions, findings: caveats.map(({ message }) => ({ level: 'warning', text: message, fix })) }
}
