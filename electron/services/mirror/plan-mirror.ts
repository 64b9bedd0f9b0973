/** Turns the form of a mirror into three connector configs, and finds what speaks against them. */

import { describeError } from '#broker/base'
import { parseProperties } from '#broker/data'
import {
  checkSharedTopic,
  explainIdleGroupSync,
  MirrorNames,
  toMirrorConfigs,
  withAllowances,
} from '#broker/ecosystem/connect/index'
import { AppError } from '#contract/errors'
import type { ConnectorConfig, ServerFinding } from '#contract/kafka/connect'
import type { MirrorSpec } from '#contract/kafka/mirror'
import type { ConnectionId } from '#contract/values'
import { maskSecrets } from '#logic/connect/connector-secrets'
import type { ClusterAddress, ConnectEndpoint } from '../../engines/cluster/index.ts'
import { toClientProperties, toRegistryProperties } from './client-properties.ts'
import type { FoundMirror } from './find-mirrors.ts'
import { SERVICE_TOPICS, toExclusions } from './to-exclusions.ts'
import { toRefusals } from './to-refusals.ts'
import type { Inspection } from './worker-contract.ts'

const LOOPBACK = /(^|\/\/|,)(localhost|127\.0\.0\.1|\[::1\])([:/]|$)/

export interface Surroundings {
  readonly workerId: ConnectionId
  readonly worker: ConnectEndpoint
  /** The settings `source.cluster.id` and `target.cluster.id`. */
  readonly clusterIds: ConnectorConfig
  readonly source: { readonly name: string; readonly address: ClusterAddress }
  readonly target: { readonly name: string; readonly address: ClusterAddress }
}

/** The configs contain passwords. @throws AppError with code `invalid-input`. */
export function draftMirror(spec: MirrorSpec, surroundings: Surroundings) {
  const { workerId, worker } = surroundings
  const findings: ServerFinding[] = []
  const settings = parseProperties(spec.settings.replace(/^\uFEFF/, ''))
  const toCluster = (side: 'source' | 'target') => {
    const { name, address } = surroundings[side]
    const prefix = `${side}.cluster.`
    const own = Object.entries(settings).flatMap(([key, value]) =>
      key.startsWith(prefix) ? [[key.slice(prefix.length), value]] : [],
    )
    const alias = spec[`${side}Alias`]
    if (worker.isBuiltIn === true && spec[`${side}Id`] === workerId && own.length === 0)
      return { alias, properties: {} }
    const client = toClientProperties(address)
    const properties: ConnectorConfig = { ...client.properties, ...Object.fromEntries(own) }
    for (const { setting, what } of client.lacking.filter((each) => properties[each.setting] === undefined))
      findings.push({
        level: 'error',
        text: `Loupe cannot pass the ${what} of ${name} on to the worker.`,
        fix: `Add ${prefix}${setting} to the further settings.`,
      })
    const servers = properties['bootstrap.servers'] ?? ''
    const fix = `If it needs another address, add ${prefix}bootstrap.servers to the further settings.`
    const warn = (text: string) => findings.push({ level: 'warning', text, fix })
    if (servers !== client.properties['bootstrap.servers'])
      findings.push({ level: 'warning', text: `Loupe cannot check that ${servers} is ${name}.` })
    else if (address.access?.proxy || Object.keys(address.access?.addressOverrides ?? {}).length > 0)
      warn(`The worker connects to ${name} without the proxy and the address overrides of the connection.`)
    else if (worker.isBuiltIn !== true && LOOPBACK.test(servers))
      warn(`A worker on another machine or in a container cannot reach ${name} at ${servers}.`)
    return { alias, properties }
  }
  const toList = (text: string) => text.split(/(?:(?<!\s)\s+)?,\s*/).filter(Boolean)
  const byRole = toMirrorConfigs({
    ...spec,
    source: toCluster('source'),
    target: toCluster('target'),
    topics: toList(spec.topics || '.*'),
    groups: toList(spec.groups || '.*'),
    isWorkerOnTarget: spec.targetId === workerId,
    settings: {
      ...(spec.readsSourceOnly ? { 'offset-syncs.topic.location': 'target' } : {}),
      ...surroundings.clusterIds,
      ...settings,
      ...toExclusions(spec, settings),
    },
  })
  const refuse = (text: string, fix: string) => findings.push({ level: 'error', text, fix })
  if (spec.sourceAlias === spec.targetAlias)
    refuse('The source and the target have the same alias.', 'Change one of them.')
  if (spec.isExactlyOnce && spec.targetId !== workerId)
    refuse(
      'Exactly-once needs a worker on the target.',
      `Create the mirror on the Connect page of ${surroundings.target.name}.`,
    )
  for (const name of ['name', 'connector.class'].filter((each) => each in settings))
    refuse(`The further settings cannot contain ${name}.`, 'It differs between the three connectors.')
  const names = readNames({ ...byRole.checkpoint, ...byRole.source })
  for (const text of [...explainIdleGroupSync(byRole.checkpoint), ...names.exclusionWarnings])
    findings.push({ level: 'warning', text })
  const source = withRegistries(byRole.source, surroundings)
  // A deleted source connector is created again from the settings of the others.
  const configs = Object.values(byRole).map((config) => withRegistries(config, surroundings))
  const masked = maskSecrets(source)
  const secrets = Object.keys(masked).filter((name) => masked[name] !== source[name])
  if (secrets.length > 0 && worker.isBuiltIn === true)
    findings.push({
      level: 'ok',
      text: 'The passwords stay in the secret store of the app. The configs refer to them.',
    })
  return {
    configs,
    config: byRole.source,
    names,
    findings,
    plainSecrets: worker.isBuiltIn === true ? [] : secrets,
  }
}

/**
 * The connector compares the ids of later records, for which it needs both registries. If it cannot get them, it must not
 * refuse the ids that the app has compared, and keeps comparing on the page of the mirror.
 */
function withRegistries(config: ConnectorConfig, surroundings: Surroundings): ConnectorConfig {
  const sides = (['source', 'target'] as const).map((side) => ({
    side,
    registry: surroundings[side].address.schemaRegistry,
  }))
  const settings = sides.flatMap(({ side, registry }) => {
    const prefix = `${side}.cluster.`
    const isKnown = `${prefix}schema.registry.url` in config || !(`${prefix}bootstrap.servers` in config)
    if (registry === null || isKnown) return []
    const properties = surroundings.worker.isBuiltIn === true ? toRegistryProperties(registry) : null
    return [properties && Object.entries(properties).map(([name, value]) => [prefix + name, value])]
  })
  if (!settings.includes(null))
    return { ...config, ...Object.fromEntries(settings.flatMap((each) => each ?? [])) }
  return sides.every(({ registry }) => registry !== null) ? withAllowances(config, ['unchecked']) : config
}

/** @throws AppError with code `invalid-input`. */
export function readNames(config: ConnectorConfig): MirrorNames {
  try {
    return new MirrorNames(config)
  } catch (cause) {
    throw new AppError('invalid-input', describeError(cause), { cause })
  }
}

/** Finds topics that would return to where they came from, or that another mirror already writes. */
export function findConflicts(
  {
    sourceId,
    targetId,
    sourceAlias,
    syncsGroupOffsets,
    config,
  }: MirrorSpec & { readonly config: ConnectorConfig },
  { topics, existingCopies }: Inspection,
  others: readonly FoundMirror[],
): ServerFinding[] {
  const mirrors = others.flatMap(({ mirror, config }) => {
    if (mirror.missingRoles.includes('source')) return []
    try {
      return [{ ...mirror, names: readNames(config) }]
    } catch {
      return [] // it has a policy in Java, whose names are unknown
    }
  })
  /** Returns the last mirror of a route on which the topic comes from the target. */
  const findRoute = (
    clusterId: ConnectionId | null,
    topic: string,
    unused: typeof mirrors,
  ): string | undefined =>
    unused.find((other) => {
      const origin = other.target.connectionId === clusterId ? other.names.toSourceTopic(topic) : null
      if (origin === null || other.source.connectionId === null) return false
      const rest = unused.filter((each) => each.target.connectionId !== clusterId)
      return (
        other.source.connectionId === targetId ||
        findRoute(other.source.connectionId, origin, rest) !== undefined
      )
    })?.name
  const isServiceTopic = new RegExp(`^(${SERVICE_TOPICS.replaceAll(',', '|')})$`)
  const activeMirrors = mirrors.filter(({ connectors }) => connectors[0]?.state !== 'STOPPED')
  const conflicts = topics.flatMap(({ topic, remoteTopic }): ServerFinding[] => {
    const loop = findRoute(sourceId, topic, activeMirrors)
    if (loop !== undefined)
      return [
        {
          level: 'error',
          text: `${topic} would go round in a loop, because the mirror ${loop} brings it from the target.`,
          fix: 'Leave it out, stop that mirror, or use prefixes and the same aliases in both.',
        },
      ]
    const twin = mirrors.find(
      ({ source, target, names }) =>
        source.connectionId === sourceId &&
        target.connectionId === targetId &&
        names.toSourceTopic(remoteTopic) === topic,
    )
    if (twin === undefined && remoteTopic === topic && isServiceTopic.test(topic))
      return toRefusals(config, [
        {
          allowance: 'shared-topics',
          text: `${topic} contains the state of a service. The same service on the target would treat the copies as its own state.`,
          fix: 'Leave it out, unless that service is stopped.',
        },
      ])
    return twin === undefined
      ? []
      : [
          {
            level: 'error',
            text: `The mirror ${twin.name} already copies ${topic} to ${remoteTopic}.`,
            fix: 'Leave it out, or each record arrives twice.',
          },
        ]
  })
  const otherWriters = activeMirrors.filter(
    ({ source, target }) => source.connectionId !== sourceId && target.connectionId === targetId,
  )
  // Only existing topics count, because the pattern of a mirror also matches names that its source lacks.
  const shared = existingCopies.flatMap((copy) =>
    otherWriters
      .filter(({ names }) => names.toSourceTopic(copy.remoteTopic) !== null)
      .flatMap((other) =>
        checkSharedTopic({
          ...copy,
          sourceAliases: [other.names.sourceAlias, sourceAlias],
          syncsGroups: syncsGroupOffsets || other.syncsGroupOffsets,
        }),
      ),
  )
  return [...conflicts, ...toRefusals(config, shared)]
}
