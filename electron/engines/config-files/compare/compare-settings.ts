/** Compares what applies to a whole cluster: the default compatibility level of its registry, and its broker configs. */

import { describeError } from '#broker/base'
import { type OpenFields, readSubjectSettings } from '#broker/client'
import { brokerConfigs } from '#broker/server'
import { nullIfStatus } from '#broker/system'
import { advice, type Caveat, incomplete } from '#contract/caveat'
import type { ClusterDifference } from '#contract/kafka/config-files'
import { findBrokerValue, normalize } from '../../cluster/index.ts'
import { type BrokerConfigs, readBrokerConfigs } from '../read-broker-configs.ts'
import { type LiveCluster, openRegistry } from '../read-live-state.ts'
import { nameOf, type Sides } from './read-both.ts'
import { formatFields } from './split-schema-difference.ts'

interface Comparison {
  readonly differences: ClusterDifference[]
  readonly caveats: Caveat[]
}

/** These differ between any two nodes or sites, or while the balancer runs. */
const SITE_CONFIG =
  /^(broker\.(id|rack)|node\.id|process\.roles)$|^(rsm\.|ssl\.(key|trust)|sasl\.oauthbearer\.(expected|assertion|client)\.)|listener|\.(dirs?|path|url|voters|servers|per\.ip\.overrides|throttled\.rate)$/

/** Such a config applies only if the one in milliseconds is not set. */
const COARSE_CONFIG = /^log\..*\.(minutes|hours)$/
const NOT_SET = 'not set'

export async function compareSettings(clusters: Sides<LiveCluster>): Promise<Comparison> {
  const result: Comparison = { differences: [], caveats: [] }
  await compareLevels(clusters, result)
  const read = async (cluster: LiveCluster) => {
    const { brokers, problem } = await readBrokerConfigs(cluster)
    // It is no gap, because hosted clusters never show them.
    if (problem !== null)
      result.caveats.push(advice(`Broker configs are left out. ${nameOf(cluster)}: ${problem}`))
    return problem === null ? brokers : null
  }
  const [source, target] = await Promise.all([read(clusters.source), read(clusters.target)])
  if (source === null || target === null) return result
  const { differences, oneSidedCount } = diffBrokerConfigs({ source, target })
  result.differences.push(...differences)
  if (oneSidedCount > 0)
    result.caveats.push(
      advice(`Broker configs that only one cluster reports are left out: ${oneSidedCount}.`),
    )
  return result
}

/** Only known configs are compared, because that of a vendor can be a secret or belong to one node. */
export function diffBrokerConfigs({ source, target }: Sides<readonly BrokerConfigs[]>): {
  differences: ClusterDifference[]
  oneSidedCount: number
} {
  const names = [...brokerConfigs.keys()].filter(
    (name) => !SITE_CONFIG.test(name) && !COARSE_CONFIG.test(name),
  )
  const countSides = (name: string) =>
    [source, target].filter((side) => side.every(({ values }) => values.get(name) !== undefined)).length
  const differences = names
    .filter((name) => countSides(name) === 2)
    .flatMap((name) => diffBrokerConfig(name, { source, target }))
  return { differences, oneSidedCount: names.filter((name) => countSides(name) === 1).length }
}

/** Returns one row for all brokers of the target, or, if they are not alike, one for each that differs. */
function diffBrokerConfig(
  config: string,
  { source, target }: Sides<readonly BrokerConfigs[]>,
): ClusterDifference[] {
  const read = ({ values }: BrokerConfigs) =>
    normalize(findBrokerValue(config, (name) => values.get(name))) || NOT_SET
  const isUniform = (brokers: readonly BrokerConfigs[]) => new Set(brokers.map(read)).size === 1
  const format = (brokers: readonly BrokerConfigs[]) =>
    [
      ...new Set(
        brokers.map((each) => (isUniform(brokers) ? read(each) : `${read(each)} on broker ${each.brokerId}`)),
      ),
    ].join(', ')
  const value = format(source)
  const isDynamic =
    value !== NOT_SET &&
    brokerConfigs.get(config)?.updateMode === 'cluster-wide' &&
    !target.some(({ readOnlyNames }) => readOnlyNames.includes(config))
  const note = isUniform(source)
    ? isDynamic
      ? null
      : 'Change it in server.properties.'
    : 'The source brokers have different values.'
  const toRow = (brokerId: number | null, current: string): ClusterDifference => ({
    kind: 'broker',
    name: brokerId === null ? 'brokers' : `broker ${brokerId}`,
    property: config,
    source: value,
    target: current,
    change: note === null ? { type: 'brokerConfig', brokerId, config, value } : null,
    note,
    isRemoval: false,
  })
  const isShared =
    !isUniform(source) || (isUniform(target) && !target.some(({ ownNames }) => ownNames.includes(config)))
  return (
    isShared ? [toRow(null, format(target))] : target.map((each) => toRow(each.brokerId, read(each)))
  ).filter((row) => row.target !== value)
}

async function compareLevels(
  clusters: Sides<LiveCluster>,
  { differences, caveats }: Comparison,
): Promise<void> {
  const both = [clusters.source, clusters.target]
  if (!both.every(({ kinds }) => kinds.includes('schema'))) return // `readBoth` has a note about a missing registry
  const [source, target] = await Promise.all(
    both.map(async (cluster) => {
      const prefix = `The default compatibility level is left out. ${nameOf(cluster)}:`
      try {
        const call = { subject: null, signal: cluster.context.signal }
        const settings = await nullIfStatus([403], readSubjectSettings(openRegistry(cluster).client, call))
        if (settings === null) caveats.push(advice(`${prefix} The connection is not authorized to read it.`))
        return settings && { level: settings.level ?? 'BACKWARD', others: formatDefaults(settings.others) }
      } catch (error) {
        cluster.context.signal.throwIfAborted()
        caveats.push(incomplete('unreadable', `${prefix} ${describeError(error)}`))
        return null
      }
    }),
  )
  if (!source || !target) return
  if (source.others !== target.others)
    differences.push({
      kind: 'registry',
      name: 'schema registry',
      property: 'default settings',
      source: source.others,
      target: target.others,
      change: null,
      isRemoval: false,
      note: 'Change them with PUT /config of the registry.',
    })
  if (source.level !== target.level)
    differences.push({
      kind: 'registry',
      name: 'schema registry',
      property: 'default compatibility',
      source: source.level,
      target: target.level,
      change: { type: 'schemaCompatibility', subject: null, level: source.level },
      isRemoval: false,
      note: 'The default compatibility applies to every subject without its own level.',
    })
}

/** Some registries list a default that is off, and others omit it. */
function formatDefaults(settings: OpenFields): string | null {
  return formatFields(Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== false)))
}
