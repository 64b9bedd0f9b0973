/**
 * Detects broker and topic config changes made by any client. Kafka has no change notifications, so the watcher polls
 * DescribeConfigs and compares the results.
 */
import { getDynamicConfigs, type KafkaClient } from '#broker/client'
import { formatNames } from '#broker/data'
import type { Metadata, UntimedEvent } from './admin-samples.ts'

/** Maximum number of brokers and topics per check. The next check continues with the rest. */
const RESOURCES_PER_CHECK = 200

type ConfigValues = ReadonlyMap<string, string | null>

export class ConfigWatcher {
  /**
   * The last known configs, keyed by resource label. The value is null if access was denied. The watcher does not
   * describe such a resource again, because the denials would fill the cluster's audit log.
   */
  readonly #configsByLabel = new Map<string, ConfigValues | null>()
  #nextResourceIndex = 0

  /** Checks the next batch of resources, and returns one event if any config has changed. Never rejects. */
  async check(
    { brokers, topics }: Metadata,
    describeConfigs: KafkaClient['admin']['describeConfigs'],
    resourceCount = RESOURCES_PER_CHECK,
  ): Promise<UntimedEvent[]> {
    const allResources = [
      ...brokers.map(({ brokerId }) => ({
        type: 'broker' as const,
        name: String(brokerId),
        omitsDetails: true,
      })),
      ...[...topics.keys()].sort().map((name) => ({ type: 'topic' as const, name, omitsDetails: true })),
    ]
    const labels = new Set(allResources.map(resourceLabel))
    for (const label of this.#configsByLabel.keys())
      if (!labels.has(label)) this.#configsByLabel.delete(label)
    const start = this.#nextResourceIndex < allResources.length ? this.#nextResourceIndex : 0
    this.#nextResourceIndex = start + resourceCount
    const resources = allResources
      .slice(start, this.#nextResourceIndex)
      .filter((resource) => this.#configsByLabel.get(resourceLabel(resource)) !== null)
    const results = await describeConfigs(resources).catch(() => []) // a later check will detect any change
    const changedResourceLabels = new Set<string>()
    const changedConfigNames = new Set<string>()
    for (const result of results) {
      const label = resourceLabel(result)
      if (result.error?.errorName.endsWith('AUTHORIZATION_FAILED')) this.#configsByLabel.set(label, null)
      if (result.error !== null) continue
      const after = new Map(getDynamicConfigs(result).map(({ name, value }) => [name, value]))
      const before = this.#configsByLabel.get(label) ?? after
      this.#configsByLabel.set(label, after)
      for (const name of [...before.keys(), ...after.keys()]) {
        if (before.get(name) === after.get(name)) continue
        changedResourceLabels.add(label)
        changedConfigNames.add(name)
      }
    }
    if (changedConfigNames.size === 0) return []
    return [
      {
        tone: 'neutral',
        text: `${formatNames(changedConfigNames, { maxCount: 1 })} changed for ${formatNames(changedResourceLabels, { maxCount: 1 })}`,
      },
    ]
  }
}

function resourceLabel({ type, name }: { readonly type: string; readonly name: string }): string {
  return `${type} ${name}`
}
