/** The rules between the configs of a topic. Source: Kafka's LogConfig, KIP-405 and KIP-950. */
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

/** Yields a message for each rule that a change of topic configs breaks. */
export function* findTopicProblems(
  { oldOverrides, newOverrides }: OverrideChange,
  sources: BrokerConfigSources,
): Generator<string> {
  const read = (name: string) => resolveTopicConfig(name, newOverrides, sources)
  const [minLag, maxLag] = [read('min.compaction.lag.ms'), read('max.compaction.lag.ms')]
  if (BigInt(minLag.trim()) > BigInt(maxLag.trim()))
    yield `min.compaction.lag.ms (${minLag}) is larger than max.compaction.lag.ms (${maxLag})`
  if (!isTrue(read('remote.storage.enable'))) {
    if (
      isTrue(oldOverrides.get('remote.storage.enable') ?? '') &&
      !isTrue(read('remote.log.delete.on.disable'))
    )
      yield 'Turning off remote.storage.enable deletes the remote records. To confirm this, also set remote.log.delete.on.disable=true. To keep them readable, set remote.log.copy.disable=true instead'
    return
  }
  if (!isTrue(resolveBrokerConfig('remote.log.storage.system.enable', sources) ?? ''))
    yield 'remote.storage.enable needs the broker config remote.log.storage.system.enable=true'
  if (listItems(read('cleanup.policy')).includes('compact'))
    yield 'A compacted topic cannot use tiered storage: remote.storage.enable needs a cleanup.policy without compact'
  yield* findLocalRetentionProblems(read, '')
  if (!isTrue(read('remote.log.copy.disable'))) return
  for (const name of ['retention.ms', 'retention.bytes'])
    if (!['-2', read(name)].includes(read(`local.${name}`)))
      yield `With remote.log.copy.disable=true, new records stay local, so local.${name} must be -2 or equal to ${name}`
}

/**
 * Checks that the copy lag is within the local retention, and that the local retention is within the total one.
 * @param prefix `log.` if the messages must name the broker configs.
 */
export function* findLocalRetentionProblems(
  readTopicConfig: (name: string) => string,
  prefix: '' | 'log.',
): Generator<string> {
  const read = (name: string) => BigInt(readTopicConfig(name).trim())
  for (const unit of ['ms', 'bytes']) {
    const total = read(`retention.${unit}`)
    const local = read(`local.retention.${unit}`) === -2n ? total : read(`local.retention.${unit}`)
    const lag = read(`remote.copy.lag.${unit}`)
    if (total >= 0n && (local === -1n || local > total))
      yield `${prefix}local.retention.${unit} (${local === -1n ? 'no limit' : local}) is larger than ${prefix}retention.${unit} (${total})`
    if (local >= 0n && lag > local)
      yield `${prefix}remote.copy.lag.${unit} (${lag}) is larger than the local retention (${local})`
  }
}
