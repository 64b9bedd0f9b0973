/** Selects the configs of another cluster that a local cluster can take. */

import { findNearestName } from '#broker/data'
import { checkConfigs } from '#broker/launch'
import type { KafkaRelease } from '#broker/model'
import { KafkaError } from '#broker/protocol'
import { brokerConfigs } from '#broker/server'
import type { BrokerDefinition } from './broker-definition.ts'
import { CANNOT_MATTER, sortUnused } from './left-over.ts'
import type { Notes } from './notes.ts'

const REPLICA_CONFIG = /replication\.factor$|min\.isr$|^min\.insync\.replicas$/
/** Strimzi ignores most of these too. The files of a project must not change who reaches the cluster, or where it writes. */
const DEPLOYMENT_CONFIG =
  /^(listener|advertised\.|inter\.broker\.listener|controller\.listener|sasl\.|ssl\.|security\.|authorizer\.|super\.users|remote\.log\.|rsm\.|rlmm\.|strimzi\.|inter\.broker\.protocol)|\.(dirs?|path|file)$/
/** The one config whose default differs from Kafka's. It has no effect until a topic asks for tiered storage. */
const TIERED_CONFIG = 'remote.log.storage.system.enable'
const SKIPPED_CONFIGS = [
  [/^confluent\./, 'It belongs to Confluent Platform.'],
  [/^(listener\.name|sasl|ssl)\./, 'No open listener uses it.'],
] as const

/** Returns the value, or the number of brokers if the value asks for more replicas. */
export function limitReplicas(name: string, value: string, brokerCount: number): string {
  return REPLICA_CONFIG.test(name) && Number(value) > brokerCount ? String(brokerCount) : value
}

/** True for a config that decides who reaches the cluster, or where it writes. */
export function isDeploymentConfig(name: string): boolean {
  return DEPLOYMENT_CONFIG.test(name)
}

/** Returns null for a config that a local cluster takes. */
export function findReasonToSkip(name: string, value: string): string | null {
  if (DEPLOYMENT_CONFIG.test(name)) return 'It belongs to the deployment.'
  if (!brokerConfigs.has(name)) {
    const nearestName = findNearestName(name, [...brokerConfigs.keys()])
    return nearestName === null ? 'Loupe does not have this config.' : `Did you mean ${nearestName}?`
  }
  try {
    checkConfigs({ [name]: value })
    return null
  } catch (error) {
    if (error instanceof KafkaError) return error.message
    throw error
  }
}

/**
 * Applies or reports each config that the other plans have not used. All brokers of a local cluster have the same
 * configs: those of the first broker that sets them.
 */
export function planConfigs(brokers: readonly BrokerDefinition[], notes: Notes): Record<string, string> {
  const configs: Record<string, string> = {}
  const skipped: { name: string; reason: string }[] = []
  const lists = brokers.map(({ properties }) => properties)
  for (const name of sortUnused(lists, (each) => CANNOT_MATTER.config.test(each), notes)) {
    const values = lists.map((properties) => properties.use(name))
    const text = values.find((each) => each !== undefined) ?? ''
    const value = limitReplicas(name, text, brokers.length)
    const reason =
      SKIPPED_CONFIGS.find(([pattern]) => pattern.test(name))?.[1] ?? findReasonToSkip(name, value)
    if (reason === null) configs[name] = value
    const remark = [
      reason,
      value !== text && `It is lowered to ${brokers.length}, the number of brokers.`,
      new Set(values).size > 1 &&
        'It differs between the brokers. Loupe uses the first value for all of them.',
      brokerConfigs.get(name)?.hasEffect === false && 'It has no effect in Loupe.',
    ].find((each) => typeof each === 'string')
    if (remark !== undefined) skipped.push({ name, reason: remark })
  }
  const takenNames = Object.keys(configs).filter((name) => brokerConfigs.get(name)?.hasEffect !== false)
  if (takenNames.length > 0) notes.take(`Broker configs: ${takenNames.join(', ')}.`)
  for (const [reason, items] of Map.groupBy(skipped, (item) => item.reason))
    notes.leaveOut(`${items.map(({ name }) => name).join(', ')}: ${reason}`)
  return configs
}

/**
 * Names the configs in which a running cluster differs from its files and their image: those of flags, and the replicas
 * of internal topics, which Loupe lowers to the number of brokers. Redpanda lowers them too.
 */
export function compareConfigs(
  actual: Readonly<Record<string, string>>,
  planned: Readonly<Record<string, string>>,
  { release, isRedpanda }: { readonly release: KafkaRelease | undefined; readonly isRedpanda: boolean },
): string[] {
  // Share groups are on by default from Kafka 4.2.
  const hasShareGroups = release === undefined || release >= '4.2'
  const differences = Object.entries(actual).flatMap(([name, value]) => {
    const definition = brokerConfigs.get(name)
    const expected = planned[name] ?? definition?.default
    if (definition === undefined || definition.isSensitive || DEPLOYMENT_CONFIG.test(name)) return []
    if (value === expected || (name.startsWith('share.') && (isRedpanda || !hasShareGroups))) return []
    const isLowered =
      /^(offsets|transaction|share)\./.test(name) && REPLICA_CONFIG.test(name) && !(name in planned)
    return isLowered && isRedpanda
      ? []
      : [{ isLowered, text: `${name} is ${value} instead of ${expected ?? 'unset'}` }]
  })
  const lines = [...Map.groupBy(differences, ({ isLowered }) => isLowered)].map(([isLowered, items]) => {
    const list = items.map(({ text }) => text).join(', ')
    return isLowered
      ? `${list}. With too few brokers, Apache Kafka cannot create these internal topics, and the features that need them fail.`
      : `${list}, because of the options used for this start.`
  })
  return (actual[TIERED_CONFIG] ?? 'true') === 'true' && !isRedpanda
    ? [...lines, `${TIERED_CONFIG} is true instead of false, so that topics can use tiered storage.`]
    : lines
}
