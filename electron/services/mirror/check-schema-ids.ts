/** Finds schema ids that mean something else on the target. A mirror copies them as they are. */

import { describeError } from '#broker/base'
import { compareSchemaIds, readRegistrySettings, sampleSchemaIds } from '#broker/ecosystem/connect/index'
import type { MirrorStatus } from '#contract/kafka/mirror'
import { openRegistry } from '../../engines/decode/index.ts'
import type { MirrorView } from './mirror-view.ts'
import type { SideTopics } from './read-sides.ts'
import { toRefusals } from './to-refusals.ts'

const MAX_NAMED_IDS = 5

/**
 * Looks at the newest records of each topic. A failure becomes a finding. Ids that cannot be compared refuse a new mirror.
 * For an existing mirror they are a warning, because its connector decides whether it writes.
 */
export async function checkSchemaIds(
  view: MirrorView,
  topics: SideTopics,
  { isNew = false } = {},
): Promise<MirrorStatus['findings']> {
  const { config, target } = view.call
  const [from, to] = (['source', 'target'] as const).map((side) => {
    const { address } = view.call[side]
    return (typeof address === 'string' ? null : address.schemaRegistry) ?? readRegistrySettings(config, side)
  })
  if (from && from.url === to?.url) return []
  const toFindings = (problems: Parameters<typeof toRefusals>[1]) =>
    problems.flatMap((problem) =>
      toRefusals(config, [problem]).map((finding) =>
        isNew || problem.allowance !== 'unchecked'
          ? finding
          : ({ level: 'warning', text: problem.text } as const),
      ),
    )
  try {
    const sample = await sampleSchemaIds(view.checkedSide('source'), topics.partitions)
    const registries = { source: from ? openRegistry(from) : null, target: to ? openRegistry(to) : null }
    const { problems, missingIds } = await compareSchemaIds(registries, sample)
    const missing = {
      level: 'warning',
      text: `The registry of ${target.name} lacks the ${describeIds(missingIds)}.`,
      fix: 'Ids are copied as they are. Readers need a registry with the ids of the source.',
      missingSchemaIds: missingIds.map(({ id }) => id),
    } as const
    return [
      ...toFindings(problems),
      ...(missingIds.length > 0 ? [missing] : []),
      ...(from ? sample.limits.map((text) => ({ level: 'warning', text }) as const) : []),
    ]
  } catch (error) {
    const text = `The schema ids cannot be compared: ${describeError(error)}`
    return toFindings([{ allowance: 'unchecked', text, fix: 'Try again when the source answers.' }])
  }
}

/** For example `schema ids 4, 5 of payments and 6 of orders`. */
function describeIds(uses: readonly { readonly id: number; readonly topic: string }[]): string {
  const parts = [...Map.groupBy(uses.slice(0, MAX_NAMED_IDS), ({ topic }) => topic)].map(
    ([topic, topicUses]) => `${topicUses.map(({ id }) => id).join(', ')} of ${topic}`,
  )
  if (uses.length > MAX_NAMED_IDS) parts.push(`${uses.length - MAX_NAMED_IDS} more`)
  return `schema ${uses.length === 1 ? 'id' : 'ids'} ${parts.join(' and ')}`
}
