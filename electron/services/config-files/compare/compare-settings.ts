/** Compares what applies to a whole cluster: the default compatibility level of its registry, and its broker configs. */
import { describeError } from '#broker/base/logger'
import { brokerConfigs } from '#broker/config/broker-configs'
import type { ClusterDifference } from '#contract/config-files'
import { normalize } from '../diff-states.ts'
import { type BrokerValues, readBrokerConfigs } from '../read-broker-configs.ts'
import { type LiveCluster, openRegistry } from '../read-live-state.ts'
import { nameOf, type Sides } from './read-both.ts'

interface Comparison {
  readonly differences: ClusterDifference[]
  readonly gaps: string[]
  readonly notes: string[]
}

/** These differ between any two nodes or sites, or while the balancer runs. */
const SITE_CONFIG =
  /^(broker\.(id|rack)|node\.id|process\.roles)$|^(rsm\.|ssl\.(key|trust)|sasl\.oauthbearer\.expected\.)|listener|\.(dirs?|url|voters|servers|per\.ip\.overrides|throttled\.rate)$/

/** Such a config applies only if the one in milliseconds is not set. */
const COARSE_CONFIG = /^log\..*\.(minutes|hours)$/
const MS_PER_UNIT = { minutes: 60_000, hours: 3_600_000 }

export async function compareSettings(clusters: Sides<LiveCluster>): Promise<Comparison> {
  const result: Comparison = { differences: [], gaps: [], notes: [] }
  await compareLevels(clusters, result)
  const read = async (cluster: LiveCluster) => {
    const { values, problem } = await readBrokerConfigs(cluster)
    // It is no gap, because nothing of it could be promoted.
    if (problem !== null) result.notes.push(`Broker configs are left out. ${nameOf(cluster)}: ${problem}`)
    return problem === null ? values : null
  }
  const [source, target] = await Promise.all([read(clusters.source), read(clusters.target)])
  if (source === null || target === null) return result
  const { differences, oneSidedCount } = diffBrokerConfigs({ source, target })
  result.differences.push(...differences)
  if (oneSidedCount > 0)
    result.notes.push(`Broker configs that only one side reports are left out: ${oneSidedCount}.`)
  return result
}

/** Only known configs are compared, because that of a vendor can be a secret or belong to one node. */
export function diffBrokerConfigs({ source, target }: Sides<BrokerValues>): {
  differences: ClusterDifference[]
  oneSidedCount: number
} {
  const names = [...brokerConfigs.keys()].filter(
    (name) => !SITE_CONFIG.test(name) && !COARSE_CONFIG.test(name),
  )
  const countSides = (name: string) => [source, target].filter((side) => side.get(name) !== undefined).length
  const differences = names
    .filter((name) => countSides(name) === 2)
    .map(
      (property): ClusterDifference => ({
        kind: 'broker',
        name: 'brokers',
        property,
        source: readEffectiveValue(source, property),
        target: readEffectiveValue(target, property),
        change: null,
        note: 'Staged changes cannot set broker configs. Use kafka-configs or server.properties.',
      }),
    )
    .filter((row) => normalize(row.source) !== normalize(row.target))
  return { differences, oneSidedCount: names.filter((name) => countSides(name) === 1).length }
}

/** It is never null, which would mean that promoting removes something. */
function readEffectiveValue(values: BrokerValues, name: string): string {
  const [coarseValue] = Object.entries(MS_PER_UNIT).flatMap(([unit, factor]) => {
    const text = values.get(name.replace(/\.ms$/, `.${unit}`))
    return text ? String(Math.max(-1, Number(text) * factor)) : [] // any negative retention means no limit
  })
  return values.get(name) || coarseValue || 'not set'
}

async function compareLevels(
  clusters: Sides<LiveCluster>,
  { differences, gaps, notes }: Comparison,
): Promise<void> {
  const both = [clusters.source, clusters.target]
  if (!both.every(({ kinds }) => kinds.includes('schema'))) return // `readBoth` has a note about a missing registry
  const [source, target] = await Promise.all(
    both.map(async (cluster) => {
      const prefix = `The default compatibility level is left out. ${nameOf(cluster)}:`
      try {
        const level = await openRegistry(cluster).globalLevel(cluster.context.signal)
        if (level === null) notes.push(`${prefix} The connection may not read it.`)
        return level
      } catch (error) {
        cluster.context.signal.throwIfAborted()
        gaps.push(`${prefix} ${describeError(error)}`)
        return null
      }
    }),
  )
  if (source && target && source !== target)
    differences.push({
      kind: 'registry',
      name: 'schema registry',
      property: 'default compatibility',
      source,
      target,
      change: { type: 'schemaCompatibility', subject: null, level: source },
      note: 'The default compatibility applies to every subject without its own level.',
    })
}
