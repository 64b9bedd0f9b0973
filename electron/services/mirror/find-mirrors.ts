/** Groups the connectors of a worker into mirrors, and finds the connections of their clusters. */
import { expectsMirrorRole, findMirrorRole } from '#broker/ecosystem/connect/index'
import type { ConnectionProfile } from '#contract/app/connections'
import type { Connector, ConnectorConfig, ServerFinding } from '#contract/kafka/connect'
import type { Mirror, MirrorAddress, MirrorSide } from '#contract/kafka/mirror'

export interface FoundMirror {
  readonly mirror: Mirror
  /** The config of the source connector, with the groups of the checkpoint connector. */
  readonly config: ConnectorConfig
  /** What is wrong between the connectors. */
  readonly findings: readonly ServerFinding[]
}

const ROLES = ['source', 'checkpoint', 'heartbeat'] as const

type Place = Omit<MirrorAddress, 'connector'>

/** Two connectors belong together if their aliases are equal, and their names too if that is not enough. */
export function findMirrors(
  connectors: readonly Connector[],
  profiles: readonly ConnectionProfile[],
  place: Place,
): FoundMirror[] {
  const withRole = (role: string) => connectors.filter(({ config }) => findMirrorRole(config) === role)
  const flowOf = ({ config }: Connector) => `${aliasOf(config, 'source')}->${aliasOf(config, 'target')}`
  const sources = withRole('source')
  const isOfSource = (checkpoint: Connector) =>
    sources.some(
      (source) =>
        flowOf(source) === flowOf(checkpoint) &&
        (toStem(source.name) === toStem(checkpoint.name) || !expects(source, 'checkpoint')),
    )
  const orphans = withRole('checkpoint').filter((each) => expects(each, 'source') && !isOfSource(each))
  const heads = [...sources, ...orphans]
  return heads.map((source) => {
    const isAlone = heads.filter((other) => flowOf(other) === flowOf(source)).length === 1
    const [checkpoint, heartbeat] = ['checkpoint', 'heartbeat'].map((role) => {
      const ofFlow = withRole(role).filter((other) => flowOf(other) === flowOf(source))
      return (
        ofFlow.find(({ name }) => toStem(name) === toStem(source.name)) ?? (isAlone ? ofFlow[0] : undefined)
      )
    })
    const groupSettings = Object.entries(checkpoint?.config ?? {}).filter(([name]) =>
      /^groups(\.|$)/.test(name),
    )
    const { config } = source
    const parts = { source: orphans.includes(source) ? undefined : source, checkpoint, heartbeat }
    return {
      config: { ...config, ...Object.fromEntries(groupSettings) },
      findings: compareTopics(source, checkpoint),
      mirror: {
        name: toStem(source.name) || source.name,
        connector: source.name,
        source: findSide('source', config, { profiles, place }),
        target: findSide('target', config, { profiles, place }),
        topics: config['topics'] ?? '.*',
        syncsGroupOffsets: checkpoint?.config['sync.group.offsets.enabled']?.trim().toLowerCase() === 'true',
        readsSourceOnly: config['offset-syncs.topic.location']?.trim() === 'target',
        missingRoles: ROLES.filter((role) => parts[role] === undefined && expects(source, role)),
        connectors: Object.values(parts).flatMap((each) =>
          each === undefined
            ? []
            : { name: each.name, state: each.state, failure: each.failure?.cause ?? null },
        ),
      },
    }
  })
}

function expects({ name, config }: Connector, role: (typeof ROLES)[number]): boolean {
  return expectsMirrorRole({ ...config, name }, role)
}

function compareTopics(source: Connector, checkpoint: Connector | undefined): ServerFinding[] {
  const topicsOf = ({ config }: Connector) => (config['topics'] ?? '.*').replaceAll(/\s/g, '')
  if (checkpoint === undefined || ['.*', topicsOf(source)].includes(topicsOf(checkpoint))) return []
  const text = `${checkpoint.name} selects other topics than ${source.name}, so some group offsets may not be translated.`
  return [{ level: 'warning', text, fix: 'Give both the same setting topics.' }]
}

function aliasOf(config: ConnectorConfig, side: 'source' | 'target'): string {
  return config[`${side}.cluster.alias`]?.trim() || side
}

/** Strimzi names the connectors `east->west.MirrorSourceConnector`. */
function toStem(name: string): string {
  return name.replace(/[-_.]?(mirror)?[-_]?(source|checkpoint|heartbeat)s?[-_]?(connector)?$/i, '')
}

function findSide(
  side: 'source' | 'target',
  config: ConnectorConfig,
  { profiles, place }: { readonly profiles: readonly ConnectionProfile[]; readonly place: Place },
): MirrorSide {
  const alias = aliasOf(config, side)
  const bootstrapServers = config[`${side}.cluster.bootstrap.servers`]?.trim() ?? ''
  if (bootstrapServers === '') return { alias, bootstrapServers, connectionId: place.connectionId }
  const addresses = new Set(toAddresses(bootstrapServers))
  const ids = profiles
    .filter((profile) => toAddresses(profile.bootstrapServers).some((address) => addresses.has(address)))
    .map(({ id }) => id)
  const chosen = profiles.find(({ id }) => id === place[`${side}Id`])
  const chosenId = chosen?.id
  // A local cluster has no address while it is stopped.
  if (chosen?.bootstrapServers === '') ids.push(chosen.id)
  // Java writes to the cluster of its worker, unless the producer has another address.
  const isOwn = side === 'target' && config['producer.override.bootstrap.servers'] === undefined
  const connectionId =
    [chosenId, place.connectionId].find((id) => id !== undefined && ids.includes(id)) ??
    ids[0] ??
    chosenId ??
    (isOwn ? place.connectionId : null)
  return { alias, bootstrapServers, connectionId }
}

function toAddresses(bootstrapServers: string): string[] {
  return (bootstrapServers.toLowerCase().match(/[^\s,]+/g) ?? []).map((address) =>
    address.replace(/^\w+:\/\//, '').replace(/^(127\.0\.0\.1|\[::1\]):/, 'localhost:'),
  )
}
