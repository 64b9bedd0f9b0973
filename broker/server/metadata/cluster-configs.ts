/**
 * The effective configs of a broker. They combine the static startup configs with the dynamic configs from the metadata
 * image. The values are typed and cached.
 */

import { type BrokerSettings, brokerSettingsFrom } from '../config/broker-settings.ts'
import { type GroupSettings, groupSettingsFrom } from '../config/group-settings.ts'
import {
  type BrokerConfigSources,
  type ConfigValues,
  NO_BROKER_CONFIGS,
  resolveBrokerConfig,
} from '../config/resolve.ts'
import { type TopicSettings, topicSettingsFrom } from '../config/topic-settings.ts'
import type { ClusterImage } from './cluster-image.ts'
import { ALL_BROKERS, CONFIG_RESOURCE } from './configs.ts'
import { featureLevel } from './features.ts'

/** The effective configs of a broker, its topics and its groups. */
export class ClusterConfigs {
  readonly #image: ClusterImage
  readonly #brokerId: number
  readonly #staticConfigs: ConfigValues
  #cachedBrokerSettings: BrokerSettings | null = null
  readonly #cachedTopicSettings = new Map<string, TopicSettings>()

  constructor(options: {
    readonly image: ClusterImage
    readonly brokerId: number
    readonly static: ConfigValues
  }) {
    this.#image = options.image
    this.#brokerId = options.brokerId
    this.#staticConfigs = options.static
  }

  /** The settings of this broker as typed values. */
  get broker(): BrokerSettings {
    this.#cachedBrokerSettings ??= brokerSettingsFrom(this.sources)
    return this.#cachedBrokerSettings
  }

  /** The raw config values of this broker, by source: static, dynamic cluster-wide default, and dynamic per-broker. */
  get sources(): BrokerConfigSources {
    const { configs } = this.#image
    return {
      static: this.#staticConfigs,
      dynamicDefault: clusterDefaults(this.#image, this.#staticConfigs),
      dynamic: configs.get(CONFIG_RESOURCE.BROKER, String(this.#brokerId)),
    }
  }

  /** The settings of a topic as typed values. */
  topic(name: string): TopicSettings {
    const cachedSettings = this.#cachedTopicSettings.get(name)
    if (cachedSettings !== undefined) return cachedSettings
    const settings = topicSettingsFrom(this.overrides(CONFIG_RESOURCE.TOPIC, name), this.sources)
    this.#cachedTopicSettings.set(name, settings)
    return settings
  }

  /** The settings of a group as typed values. */
  group(groupId: string): GroupSettings {
    return groupSettingsFrom(this.overrides(CONFIG_RESOURCE.GROUP, groupId), this.sources)
  }

  /** Returns the dynamic overrides of a resource. */
  overrides(resourceType: number, resourceName: string): ConfigValues {
    return this.#image.configs.get(resourceType, resourceName)
  }

  /**
   * Invalidates the cached settings that depend on a resource. Call this after a config change, or after a topic was
   * deleted.
   */
  invalidate(resourceType: number, resourceName: string): void {
    if (resourceType === CONFIG_RESOURCE.TOPIC) {
      this.#cachedTopicSettings.delete(resourceName)
      return
    }
    if (resourceType !== CONFIG_RESOURCE.BROKER) return
    this.#cachedBrokerSettings = null
    this.#cachedTopicSettings.clear()
  }
}

/** With eligible leader replicas (KIP-966), all brokers must have the same value of this config. */
export const MIN_ISR_CONFIG = 'min.insync.replicas'

/**
 * Returns the dynamic defaults of all brokers. With eligible leader replicas, they always contain `min.insync.replicas`.
 * Kafka stores the static value when the cluster is created. Loupe reads it each time, so that a start option still applies.
 */
export function clusterDefaults(image: ClusterImage, staticConfigs: ConfigValues): ConfigValues {
  const defaults = image.configs.get(CONFIG_RESOURCE.BROKER, ALL_BROKERS)
  if (defaults.has(MIN_ISR_CONFIG) || featureLevel(image, 'eligible.leader.replicas.version') === 0)
    return defaults
  const value = resolveBrokerConfig(MIN_ISR_CONFIG, { ...NO_BROKER_CONFIGS, static: staticConfigs })
  return new Map(defaults).set(MIN_ISR_CONFIG, value ?? '1')
}
