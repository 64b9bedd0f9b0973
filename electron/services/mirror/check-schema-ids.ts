/** Finds schema ids that mean something else on the target. A mirror copies them as they are. */

import { describeError } from '#broker/base/logger'
import { partitionKey } from '#broker/base/partition-key'
import { compareSchemaId } from '#broker/registry-client/compare-schema-id'
import { incomplete, type WithCaveats } from '#contract/caveat'
import type { MirrorStatus } from '#contract/mirror'
import { openRegistry } from '../shared/payloads/open-registry.ts'
import type { MirrorView } from './mirror-view.ts'
import { fetchRanges, readBounds, type SideTopics } from './read-sides.ts'
import { refuseUnless } from './refuse-unless.ts'

const SAMPLE_RECORDS = 20
const MAX_SAMPLED_PARTITIONS = 200
const MAX_IDS = 100
const MAX_NAMED_IDS = 5
const LACKS_ID = 'lacks the schema id'
const HAS_OTHER_SCHEMA = 'has another schema with the id'
/** Confluent's wire format: a zero, then the id. */
const PREFIX_BYTES = 5

/** Looks at the newest records of each topic. A failure becomes a finding. */
export async function checkSchemaIds(
  view: MirrorView,
  topics: SideTopics,
): Promise<MirrorStatus['findings']> {
  const { source, target } = view.call
  const [from, to] = [source, target].map(({ address }) =>
    typeof address === 'string' ? null : address.schemaRegistry,
  )
  if (!from || from.url === to?.url) return []
  try {
    const registries = { source: openRegistry(from), target: to ? openRegistry(to) : null }
    const usesByProblem = new Map<string, string[]>()
    const missingSchemaIds: number[] = []
    const { value: ids, caveats } = await sampleIds(view, topics)
    for (const [id, topic] of [...ids].sort(([a], [b]) => a - b)) {
      const difference = await compareSchemaId(id, registries)
      if (difference === null) continue
      if (to && difference === 'missing') missingSchemaIds.push(id)
      const problem = difference === 'missing' ? LACKS_ID : HAS_OTHER_SCHEMA
      const subject = to
        ? `The registry of ${target.name} ${problem}`
        : `${target.name} has no registry for the schema id`
      usesByProblem.set(subject, [...(usesByProblem.get(subject) ?? []), `${id}, which ${topic} uses`])
    }
    const findings = [...usesByProblem].flatMap(([subject, uses]): MirrorStatus['findings'] => {
      const finding = {
        text: `${subject} ${uses.slice(0, MAX_NAMED_IDS).join('; ')}${uses.length > MAX_NAMED_IDS ? `; and ${uses.length - MAX_NAMED_IDS} more` : ''}.`,
        fix: 'Ids are copied as they are. Readers need a registry with the ids of the source.',
      }
      // A missing schema can be copied later, and no reader takes the records for something else meanwhile.
      if (subject.endsWith(HAS_OTHER_SCHEMA)) return refuseUnless(view, 'unreadable', finding)
      return [{ level: 'warning', ...finding, ...(subject.endsWith(LACKS_ID) && { missingSchemaIds }) }]
    })
    return [...findings, ...caveats.map(({ message: text }) => ({ level: 'warning', text }) as const)]
  } catch (error) {
    return [{ level: 'warning', text: `The schema ids cannot be compared: ${describeError(error)}` }]
  }
}

/** Returns one topic for each id. */
async function sampleIds(
  view: MirrorView,
  topics: SideTopics,
): Promise<WithCaveats<ReadonlyMap<number, string>>> {
  const partitions = topics.partitions
    .toSorted((a, b) => a.partition - b.partition)
    .slice(0, MAX_SAMPLED_PARTITIONS)
  const bounds = await readBounds(view, 'source', partitions)
  const ranges = partitions.map((partition) => {
    const { start = 0, end = 0 } = bounds.get(partitionKey(partition)) ?? {}
    return { ...partition, from: Math.max(start, end - SAMPLE_RECORDS), to: end }
  })
  const ids = new Map<number, string>()
  let hasMoreIds = false
  for await (const readers of fetchRanges(view, 'source', ranges))
    for (const reader of readers)
      reader.read((record) => {
        for (const bytes of [record.key(), record.value()]) {
          const id = bytes?.[0] === 0 && bytes.length > PREFIX_BYTES ? bytes.readInt32BE(1) : 0
          if (id > 0 && ids.size < MAX_IDS) ids.set(id, reader.topic)
          hasMoreIds ||= id > 0 && !ids.has(id)
        }
        return true
      })
  const countTopics = (list: typeof partitions) => new Set(list.map(({ topic }) => topic)).size
  const [sampledCount, topicCount] = [countTopics(partitions), countTopics([...topics.partitions])]
  const limits = [
    sampledCount < topicCount &&
      `The schema ids of only ${sampledCount} of the ${topicCount} topics were compared.`,
    hasMoreIds && `Only the first ${MAX_IDS} schema ids were compared.`,
  ]
  return {
    value: ids,
    caveats: limits.flatMap((text) => (typeof text === 'string' ? incomplete('limited', text) : [])),
  }
}
