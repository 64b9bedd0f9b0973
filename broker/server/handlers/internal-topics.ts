/** The internal topics of the cluster. */
import { OFFSETS_TOPIC } from '../group/offsets-topic.ts'
import { SHARE_STATE_TOPIC } from '../share/share-state-topic.ts'
import { TRANSACTIONS_TOPIC } from '../transaction/coordinator.ts'

export { OFFSETS_TOPIC, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC }

const INTERNAL_TOPICS: ReadonlySet<string> = new Set([OFFSETS_TOPIC, TRANSACTIONS_TOPIC, SHARE_STATE_TOPIC])

/** Returns true for an internal topic. Clients can consume from these topics, but cannot produce to them. */
export function isInternalTopic(name: string): boolean {
  return INTERNAL_TOPICS.has(name)
}
