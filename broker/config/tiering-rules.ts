import { isTrue, listItems } from './definition.ts'
import {
  type BrokerConfigSources,
  type ConfigValues,
  resolveBrokerConfig,
  resolveTopicConfig,
} from './resolve.ts'

/** The overrides of a resource before and after a change. */
export interface OverrideChange {
  readonly oldOverrides: ConfigValues
  readonly newOverrides: ConfigValues
}

/** Returns why tiered storage does not allow a change of topic configs, or null. Source: KIP-405, KIP-950. */
export function findTieringProblem(
  { oldOverrides, newOverrides }: OverrideChange,
  sources: BrokerConfigSources,
): string | null {
  const readConfig = (name: string) => resolveTopicConfig(name, newOverrides, sources)
  if (!isTrue(readConfig('remote.storage.enable'))) {
    if (
      !isTrue(oldOverrides.get('remote.storage.enable') ?? '') ||
      isTrue(readConfig('remote.log.delete.on.disable'))
    )
      return null
    return 'Turning off remote.storage.enable deletes the remote records. To confirm this, also set remote.log.delete.on.disable=true. To keep them readable, set remote.log.copy.disable=true instead'
  }
  if (!isTrue(resolveBrokerConfig('remote.log.storage.system.enable', sources) ?? ''))
    return 'remote.storage.enable needs the broker config remote.log.storage.system.enable=true'
  if (listItems(readConfig('cleanup.policy')).includes('compact'))
    return 'A compacted topic cannot use tiered storage: remote.storage.enable needs a cleanup.policy without compact'
  for (const name of ['retention.ms', 'retention.bytes']) {
    const [total, local] = [BigInt(readConfig(name).trim()), BigInt(readConfig(`local.${name}`).trim())]
    if (local === -2n || local === total) continue
    if (total >= 0n && (local === -1n || local > total))
      return `local.${name} (${local === -1n ? 'no limit' : local}) is larger than ${name} (${total})`
    if (isTrue(readConfig('remote.log.copy.disable')))
      return `With remote.log.copy.disable=true, new records stay local, so local.${name} must be -2 or equal to ${name}`
  }
  return null
}
