/** Decides what a new mirror leaves out. In a config, an exclusion replaces the default. In the form, it adds to the default. */

import { DEFAULT_EXCLUSIONS, splitList } from '#broker/ecosystem/connect/index'
import type { ConnectorConfig } from '#contract/kafka/connect'
import type { MirrorSpec } from '#contract/kafka/mirror'

/** The registry, Connect and streaming SQL of the target would take copies of these topics for their own state. */
export const SERVICE_TOPICS =
  '_schemas,connect-(configs|offsets|status),_loupe-.*,_confluent.*,.*ksql_processing_log'
/** The groups of queries, whose offsets are of no use without their state. */
const SERVICE_GROUPS = '_loupe-.*,_confluent.*'

/** Returns the exclusion settings. A default is dropped only if the user both selects what it matches and sets the exclusion. */
export function toExclusions(
  { topics, groups }: Pick<MirrorSpec, 'topics' | 'groups'>,
  settings: ConnectorConfig,
): ConnectorConfig {
  const kinds = [
    { name: 'topics', selection: topics, services: topics === '' ? SERVICE_TOPICS : '' },
    { name: 'groups', selection: groups, services: groups === '' ? SERVICE_GROUPS : '' },
    { name: 'config.properties', selection: '', services: '' },
  ] as const
  const entries = kinds.flatMap(({ name, selection, services }) => {
    // The former name takes precedence in a connector.
    const setting = `${name}.blacklist` in settings ? `${name}.blacklist` : `${name}.exclude`
    if (services === '' && !(setting in settings)) return []
    const defaults = splitList(DEFAULT_EXCLUSIONS[name]).filter((pattern) =>
      // Pattern cost: the defaults are constants with at most one repetition.
      splitList(selection).every((entry) => !new RegExp(`^(${pattern})$`).test(entry)),
    )
    return [[setting, [...defaults, services, settings[setting]].filter(Boolean).join(',')]]
  })
  return Object.fromEntries(entries)
}
