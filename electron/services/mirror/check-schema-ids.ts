/** Finds schema ids that mean something else on the target. A mirror copies them as they are. */
import { describeError } from '#broker/base/logger'
import type { ServerFinding } from '#contract/connect'
import { partitionKey } from '../shared/cluster/read-offsets.ts'
import { RegistryClient } from '../shared/payloads/registry-client.ts'
import { nullIfNotFound } from '../shared/payloads/registry-reader.ts'
import type { MirrorView } from './mirror-view.ts'
import { fetchRanges, readBounds, type SideTopics } from './read-sides.ts'

const SAMPLE_RECORDS = 20
const MAX_SAMPLED_PARTITIONS = 200
const MAX_IDS = 100
/** Confluent's wire format: a zero, then the id. */
const PREFIX_BYTES = 5

/** Looks at the newest records of each topic. A failure becomes a finding. */
export async function checkSchemaIds(view: MirrorView, topics: SideTopics): Promise<ServerFinding[]> {
  const { source, target } = view.call
  const [from, to] = [source, target].map(({ address }) =>
    typeof address === 'string' ? null : address.schemaRegistry,
  )
  if (!from || from.url === to?.url) return []
  try {
    const [registry, remoteRegistry] = [new RegistryClient(from), to ? new RegistryClient(to) : null]
    const findings: ServerFinding[] = []
    for (const [id, topic] of [...(await sampleIds(view, topics))].sort(([a], [b]) => a - b)) {
      const schema = await nullIfNotFound(registry.schema(id))
      if (schema === null) continue
      const remote = remoteRegistry && (await nullIfNotFound(remoteRegistry.schema(id)))
      if (remote?.text.replaceAll(/\s/g, '') === schema.text.replaceAll(/\s/g, '')) continue
      const problem = remote === null ? 'lacks the schema id' : 'has another schema with the id'
      findings.push({
        level: 'warning',
        text: `${to ? `The registry of ${target.name} ${problem}` : `${target.name} has no registry for the schema id`} ${id}, which ${topic} uses.`,
        fix: 'Ids are copied as they are. Readers need a registry with the ids of the source.',
      })
    }
    return findings
  } catch (error) {
    return [{ level: 'warning', text: `The schema ids cannot be compared: ${describeError(error)}` }]
  }
}

/** Returns one topic for each id. */
async function sampleIds(view: MirrorView, topics: SideTopics): Promise<ReadonlyMap<number, string>> {
  const partitions = topics.partitions
    .toSorted((a, b) => a.partition - b.partition)
    .slice(0, MAX_SAMPLED_PARTITIONS)
  const bounds = await readBounds(view, 'source', partitions)
  const ranges = partitions.map((partition) => {
    const { start = 0, end = 0 } = bounds.get(partitionKey(partition)) ?? {}
    return { ...partition, from: Math.max(start, end - SAMPLE_RECORDS), to: end }
  })
  const ids = new Map<number, string>()
  for await (const readers of fetchRanges(view, 'source', ranges))
    for (const reader of readers)
      reader.read((record) => {
        for (const bytes of [record.key(), record.value()]) {
          const id = bytes?.[0] === 0 && bytes.length > PREFIX_BYTES ? bytes.readInt32BE(1) : 0
          if (id > 0 && ids.size < MAX_IDS) ids.set(id, reader.topic)
        }
        return true
      })
  return ids
}
