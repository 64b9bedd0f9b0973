/** The rules that a broker applies to a change of its dynamic configs. Source: Kafka's DynamicBrokerConfig and KafkaConfig. */

import { MIB } from '../../base/index.ts'
import { LISTENER_PREFIX } from './broker-configs.ts'
import { listItems } from './definition.ts'
import { type BrokerConfigSources, resolveBrokerConfig, resolveTopicConfig } from './resolve.ts'
import { findLocalRetentionProblems } from './topic-rules.ts'

/** One change can at most halve or double these. */
const THREAD_COUNTS = [
  'background.threads',
  'log.cleaner.threads',
  'num.io.threads',
  'num.network.threads',
  'num.recovery.threads.per.data.dir',
  'num.replica.fetchers',
  'remote.log.manager.copier.thread.pool.size',
  'remote.log.manager.expiration.thread.pool.size',
  'remote.log.manager.follower.thread.pool.size',
  'remote.log.reader.threads',
]

/** These can be 0 only in the static configs. */
const CONNECTION_LIMITS = ['max.connections', 'max.connection.creation.rate']

/** Kafka switches a running listener to another store. Loupe refuses that, because it follows only the first files. */
const STORE_FILES = ['ssl.keystore.location', 'ssl.truststore.location']

/** Yields a message for each rule that is broken if the configs of a broker change from `before` to `after`. */
export function* findBrokerProblems(
  before: BrokerConfigSources,
  after: BrokerConfigSources,
): Generator<string> {
  const read = (name: string) => resolveBrokerConfig(name, after) ?? ''
  const readTopicDefault = (name: string) => resolveTopicConfig(name, new Map(), after)
  const dynamicNames = new Set([...after.dynamic.keys(), ...after.dynamicDefault.keys()])
  for (const name of dynamicNames) {
    const baseName = name.replace(LISTENER_PREFIX, '')
    if (CONNECTION_LIMITS.includes(baseName) && Number(read(name)) === 0) yield `${name} must be at least 1`
    const storeFile = STORE_FILES.includes(baseName) ? after.static.get(baseName) : undefined
    if (storeFile !== undefined && read(name) !== storeFile)
      yield `${name} cannot change to ${read(name)} while this cluster runs. Replace the content of the current file, or restart the cluster with another ${baseName}`
    // Kafka also limits the step of a removal. Loupe does not, because earlier versions have stored any count.
    if (!THREAD_COUNTS.includes(baseName)) continue
    const [oldCount, count] = [
      Number(resolveBrokerConfig(name, before) ?? resolveBrokerConfig(baseName, before)),
      Number(read(name)),
    ]
    const [min, max] = [Math.max(1, Math.floor(oldCount / 2)), Math.max(1, oldCount * 2)]
    if (count < min || count > max)
      yield `${name} can change from ${oldCount} only to a value from ${min} to ${max}, not to ${count}`
  }
  const bufferBytes = read('log.cleaner.dedupe.buffer.size')
  if (Math.floor(Number(bufferBytes) / Number(read('log.cleaner.threads'))) <= MIB)
    yield `log.cleaner.dedupe.buffer.size (${bufferBytes}) must be more than 1 MiB for each cleaner thread`
  if (Number(readTopicDefault('segment.ms')) < 1)
    yield `log.roll.ms (${read('log.roll.ms')}) must be at least 1`
  if (Number(readTopicDefault('segment.jitter.ms')) < 0)
    yield `log.roll.jitter.ms (${read('log.roll.jitter.ms')}) must be at least 0`
  if (read('max.connections.per.ip') === '0' && read('max.connections.per.ip.overrides') === '')
    yield 'max.connections.per.ip can be 0 only together with max.connections.per.ip.overrides'
  yield* findLocalRetentionProblems(readTopicDefault, 'log.')
  for (const protocol of ['consumer', 'share', 'streams']) {
    const name = (bound: string) => `group.${protocol}.${bound}assignment.interval.ms`
    const [min = 0, value = 0, max = 0] = ['min.', '', 'max.'].map((bound) => Number(read(name(bound))))
    if (value < min || value > max) yield `${name('')} (${value}) must be from ${min} to ${max}`
  }
  yield* findListenerProblems(listItems(read('listeners')), listItems(read('listener.security.protocol.map')))
  const cordonedPaths = listItems(read('cordoned.log.dirs'))
  if (cordonedPaths.join() === '*') return
  for (const path of cordonedPaths)
    if (!listItems(read('log.dirs')).includes(path))
      yield `cordoned.log.dirs must be * alone, or a part of log.dirs (${read('log.dirs')}), which does not contain ${path}`
}

function* findListenerProblems(
  listeners: readonly string[],
  protocols: readonly string[],
): Generator<string> {
  for (const entry of protocols)
    if (!/:\s*(?:SASL_)?(?:PLAINTEXT|SSL)$/i.test(entry))
      yield `${entry} in listener.security.protocol.map is not of the form NAME:PROTOCOL`
  for (const listener of listeners) {
    const [, name] = /^(.+):\/\/[\w\-%.:[\]]*:-?\d+$/.exec(listener) ?? []
    if (name === undefined) yield `The listener ${listener} is not of the form NAME://host:port`
    else if (!protocols.some((entry) => entry.toUpperCase().startsWith(`${name.toUpperCase()}:`)))
      yield `listener.security.protocol.map has no protocol for the listener ${name}`
  }
}
