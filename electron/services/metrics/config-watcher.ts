/**
 * Detects config changes, whichever client made them. Kafka does not announce them, so the watcher compares the results
 * of DescribeConfigs.
 */
import { dynamicConfigsOf, type KafkaClient } from '#broker'
import type { Metadata, UntimedEvent } from './admin-samples.ts'

/** Maximum number of brokers and topics per check. The next check continues with the rest. */
const RESOURCES_PER_CHECK = 200

type Values = ReadonlyMap<string, string | null>

export class ConfigWatcher {
  /**
   * The last known configs, keyed by resource label. The value is null if access was denied. Such a resource is not
   * requested again, because the denials would fill the cluster's audit log.
   */
  readonly #configsByLabel = new Map<string, Values | null>()
  #position = 0

  /** Returns at most one event. Never rejects. */
  async check(
    { brokers, topics }: Metadata,
    describe: KafkaClient['admin']['describeConfigs'],
  ): Promise<UntimedEvent[]> {
    const all = [
      ...brokers.map(({ brokerId }) => ({ type: 'broker' as const, name: String(brokerId), isBrief: true })),
      ...[...topics.keys()].sort().map((name) => ({ type: 'topic' as const, name, isBrief: true })),
    ]
    const labels = new Set(all.map(labelOf))
    for (const label of this.#configsByLabel.keys())
      if (!labels.has(label)) this.#configsByLabel.delete(label)
    const start = this.#position < all.length ? this.#position : 0
    this.#position = start + RESOURCES_PER_CHECK
    const resources = all
      .slice(start, this.#position)
      .filter((one) => this.#configsByLabel.get(labelOf(one)) !== null)
    const results = await describe(resources).catch(() => []) // a later check will detect any change
    const changedLabels = new Set<string>()
    const changedNames = new Set<string>()
    for (const result of results) {
      const label = labelOf(result)
      if (result.error?.errorName.endsWith('AUTHORIZATION_FAILED')) this.#configsByLabel.set(label, null)
      if (result.error !== null) continue
      const after = new Map(dynamicConfigsOf(result).map(({ name, value }) => [name, value]))
      const before = this.#configsByLabel.get(label) ?? after
      this.#configsByLabel.set(label, after)
      for (const name of [...before.keys(), ...after.keys()]) {
        if (before.get(name) === after.get(name)) continue
        changedLabels.add(label)
        changedNames.add(name)
      }
    }
    if (changedNames.size === 0) return []
    return [{ tone: 'neutral', text: `${shortList(changedNames)} changed for ${shortList(changedLabels)}` }]
  }
}

function labelOf({ type, name }: { readonly type: string; readonly name: string }): string {
  return `${type} ${name}`
}

function shortList([first = '', ...others]: ReadonlySet<string>): string {
  return others.length === 0 ? first : `${first} and ${others.length} more`
}
