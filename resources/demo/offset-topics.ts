/** Compaction skips the active segment, so the demo's commits would pile up for hours in these internal topics. */
import { DAY_MS } from '#broker/base'
import { AGE_LIMITS, type ServiceContext } from './claim-topics.ts'

const TOPICS = ['__consumer_offsets', '__transaction_state', 'connect-offsets']
const DEFAULT_SEGMENT_MS = String(7 * DAY_MS)

/** Sets or deletes a short `segment.ms` on those of the topics that exist. A value of the user stays. */
export async function changeOffsetSegments(
  { client: { admin }, signal }: ServiceContext,
  operation: 'set' | 'delete',
): Promise<void> {
  const name = 'segment.ms'
  const [expectedValue, value] =
    operation === 'set' ? [DEFAULT_SEGMENT_MS, AGE_LIMITS[name]] : [AGE_LIMITS[name], null]
  const queries = TOPICS.map((topic) => ({ type: 'topic' as const, name: topic, keys: [name] }))
  for (const topic of await admin.describeConfigs(queries, { signal }))
    if (topic.configs[0]?.value === expectedValue)
      await admin.alterConfigs(topic, [{ name, operation, value }], { signal })
}
