/**
 * Plans a local cluster that equals the one of Compose files or `server.properties` files. It only reads files: it
 * runs no command of theirs, and connects to no host that they name.
 *
 * Reading marks each key that it uses, and `left-over.ts` reports the rest. `shell/` evaluates scripts (ADR 33).
 * `broker/launch/deployment.ts` says how the listeners of a file stand beside Loupe's own.
 */
import { type ContainerOptions, findPortRange, type KafkaRelease } from '#broker'
import { isIpv4Address } from '#broker/base/ip-address'
import { type ListenerSettings, type ScramUser } from '#broker/cluster/node-security'
import { createContainerListener } from '#broker/launch/container-access'
import type { DeploymentAccess, DeploymentReport } from '#broker/launch/deployment'
import { standInPortOf } from '#broker/launch/stand-in-port'
import { SERVICE_NAMES, SERVICES } from '#broker/launch/start-services'
import type { Acl } from '#broker/security/acl'
import { plural } from '#contract/logic/text/format-number'
import type { BrokerDefinition } from './broker-definition.ts'
import { readLoopbackNames, refuse } from './local-files.ts'
import { Notes } from './notes.ts'
import { compareConfigs, planConfigs } from './plan-configs.ts'
import { planListeners } from './plan-listeners.ts'
import { planSecurityConfigs } from './plan-logins.ts'
import { describeDocker, type ServicePlan } from './plan-services.ts'
import type { SetupTopic } from './plan-setup.ts'
import { readCompose, readProperties } from './read-sources.ts'

/** The names of Loupe's own listeners. */
const OWN_NAMES: readonly string[] = ['INTERNAL', 'CONTROLLER', 'CONTAINERS']
const USUAL_PORT = 9_092

export interface DeploymentSource {
  readonly kind: 'compose' | 'server-properties'
  readonly paths: readonly string[]
  /** A broker of the wanted cluster, for Compose files with several. Default: the first that publishes a port. */
  readonly service?: string | undefined
  /** True to take free ports instead of those of the files, so that several clusters can run. */
  readonly hasFreePorts?: boolean | undefined
  /** The address of the files' listeners, which then advertise the files' names. Default: loopback. */
  readonly bindHost?: string | undefined
  /** Default: containers get a listener on loopback if a service stays with Docker. */
  readonly containers?: ContainerOptions | undefined
}

export interface Deployment extends DeploymentAccess, Omit<ServicePlan, 'ports'> {
  /** The absolute paths of the files that were read, without those that they include or extend. */
  readonly paths: readonly string[]
  readonly brokers: number
  /** The service of each broker, or its file for `server.properties`. The replicas of a service repeat its name. */
  readonly brokerNames: readonly string[]
  readonly release: KafkaRelease | undefined
  readonly racks: readonly string[]
  readonly configs: Record<string, string>
  /** The protocol of Loupe's own listener. */
  readonly security: 'sasl_plaintext' | undefined
  readonly topics: readonly SetupTopic[]
  readonly acls: readonly Acl[]
  /** True if Docker would keep the brokers' data. */
  readonly hasDataVolume: boolean
  /** Returns a sentence for each group of configs in which the running cluster differs from the image. */
  compareConfigs(actual: Readonly<Record<string, string>>): string[]
  /** The arguments are known after the start. `addresses` are those for containers. */
  describe(
    addresses?: Parameters<typeof describeDocker>[1],
    outcome?: {
      readonly refusedTopics?: readonly string[]
      readonly actualId?: string | undefined
      readonly isInApp?: boolean
    },
  ): DeploymentReport
}

/**
 * @throws AppError with code `invalid-input`, and a message that names the cause. If Compose files define no
 * broker, its `detail.hasNoBroker` is true.
 */
export async function readDeployment(
  source: DeploymentSource,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<Deployment> {
  const { hasFreePorts = false, bindHost } = source
  for (const host of [bindHost, source.containers?.bindHost])
    if (host !== undefined && !isIpv4Address(host))
      refuse(`A listener binds to an IPv4 address such as 172.17.0.1, not to "${host}".`)
  const notes = new Notes()
  const variables = new Map(Object.entries(environment).map(([name, value = '']) => [name, value]))
  const { paths, brokers, release, setup, plan, portOwners, docker, hasDataVolume, reportRest } =
    source.kind === 'compose'
      ? readCompose(source, variables, notes)
      : readProperties(source.paths, variables, notes)
  const racks = describeBrokers(brokers, release, notes)
  const { listeners, inner } = planListeners(
    brokers,
    { hasFreePorts, bindHost, loopbackNames: readLoopbackNames(), portOwners },
    notes,
  )
  for (const listener of listeners) notes.take(describeListener(listener))
  const { ports, ...services } = plan
  for (const name of SERVICE_NAMES.filter((each) => ports[each] !== undefined)) {
    if (hasFreePorts) ports[name] = 0
    notes.take(
      `The ${SERVICES[name].name}, on ${ports[name] ? `port ${ports[name]}` : 'a free port'} and without a login.`,
    )
  }
  if (source.containers !== undefined || docker.hasOthers) {
    const usedPorts = [
      ...portOwners.keys(),
      ...listeners.flatMap((each) => each.brokers?.map(({ port }) => port) ?? []),
    ]
    const filePort = listeners[0]?.brokers?.[0]?.port || USUAL_PORT
    const port =
      source.containers?.port ??
      (hasFreePorts ? 0 : await findContainerPort(source, { count: brokers.length, filePort, usedPorts }))
    listeners.push({
      ...createContainerListener({ ...source.containers, port }, { ...inner, port }),
      logins: inner.logins,
      tls: inner.tls,
    })
  }
  const [first = refuse('The files have no broker.')] = brokers
  const hasAuthorizer = brokers.some(({ properties }) => properties.all.get('authorizer.class.name'))
  const isSecured = hasAuthorizer || listeners.some(({ protocol }) => protocol !== 'PLAINTEXT')
  const securityConfigs = isSecured ? planSecurityConfigs(brokers, notes) : {}
  const configs = { ...planConfigs(brokers, notes), ...securityConfigs }
  const { clusterId, imageConfigs = {} } = first
  if (brokers.some((each) => each.clusterId !== clusterId))
    notes.leaveOut(`The cluster ids of the brokers differ. All get that of ${first.name}.`)
  if (!isSecured && setup.scramUsers.length > 0) notes.leaveOut('The SCRAM users: no listener has SASL.')
  const scramUsers = isSecured ? [...listImageUsers(first, listeners), ...setup.scramUsers] : []
  describeUsers(listeners, scramUsers, notes)
  const topics = [...setup.topics.values()]
  if (setup.acls.length > 0 && hasAuthorizer) notes.take(`${plural(setup.acls.length, 'ACL')}.`)
  else if (setup.acls.length > 0) notes.leaveOut('The ACLs: the brokers have no authorizer.')
  reportRest()
  return {
    ...services,
    clusterId,
    paths,
    brokers: brokers.length,
    brokerNames: brokers.map(({ name }) => name),
    release,
    racks,
    configs,
    imageConfigs,
    hasDataVolume,
    compareConfigs: (actual) =>
      compareConfigs(
        actual,
        { ...imageConfigs, ...configs },
        { release, isRedpanda: 'loupe.auto.create.topics.wait' in imageConfigs },
      ),
    security: isSecured ? 'sasl_plaintext' : undefined,
    listeners: renameListeners(listeners, { ownName: isSecured ? 'SASL_PLAINTEXT' : 'PLAINTEXT' }),
    scramUsers,
    servicePorts: ports,
    topics,
    acls: hasAuthorizer ? setup.acls : [],
    describe: (addresses = {}, { refusedTopics = [], actualId = clusterId, isInApp } = {}) => {
      const names = topics.map(({ name }) => name).filter((name) => !refusedTopics.includes(name))
      const hasOtherId = clusterId !== undefined && actualId !== clusterId
      return {
        taken: [
          ...notes.taken,
          ...(clusterId === undefined || hasOtherId ? [] : [`The cluster id ${clusterId}.`]),
          ...(names.length === 0 ? [] : [`The topics ${names.join(', ')}.`]),
        ],
        leftOut: [
          ...(hasOtherId ? [`The cluster id ${clusterId}: the stored data has the id ${actualId}.`] : []),
          ...notes.leftOut,
        ],
        docker: describeDocker(docker, addresses, isInApp),
      }
    },
  }
}

/** Returns the racks. */
function describeBrokers(
  brokers: readonly BrokerDefinition[],
  release: KafkaRelease | undefined,
  notes: Notes,
): string[] {
  const racks = brokers.flatMap(({ properties }) => properties.use('broker.rack') || [])
  const hasRacks = racks.length === brokers.length
  notes.take(
    `${plural(brokers.length, 'broker')} (${brokers.map(({ name }) => name).join(', ')})${release ? `, as Kafka ${release}` : ''}${hasRacks ? `, in the racks ${racks.join(', ')}` : ''}.`,
  )
  if (!hasRacks && racks.length > 0) notes.leaveOut('broker.rack: not every broker has one.')
  const ids = brokers.map(
    ({ properties }, index) =>
      ['node.id', 'broker.id'].map((name) => properties.use(name)).find(Boolean) ?? String(index + 1),
  )
  if (ids.some((id, index) => id !== String(index + 1)))
    notes.leaveOut(`node.id (${ids.join(', ')}): Loupe numbers its brokers from 1.`)
  return hasRacks ? racks : []
}

function describeListener({ name, protocol, brokers = [], logins, tls }: ListenerSettings): string {
  const addresses = brokers.map(({ advertisedHost, port }) =>
    port === 0 ? `a free port of ${advertisedHost}` : `${advertisedHost}:${port}`,
  )
  return `The listener ${name} (${[protocol, ...(logins?.mechanisms ?? []), ...(tls && tls.clientAuth !== 'none' ? [`client certificate ${tls.clientAuth}`] : [])].join(', ')}) at ${[...new Set(addresses)].join(', ')}.`
}

function describeUsers(
  listeners: readonly ListenerSettings[],
  scramUsers: readonly ScramUser[],
  notes: Notes,
): void {
  const plainNames = new Set(listeners.flatMap(({ logins }) => Object.keys(logins?.plainUsers ?? {})))
  const scramNames = new Set(scramUsers.map(({ name }) => name))
  if (plainNames.size > 0) notes.take(`The PLAIN users ${[...plainNames].join(', ')}.`)
  if (scramNames.size > 0) notes.take(`The SCRAM users ${[...scramNames].join(', ')}.`)
  if (plainNames.size + scramNames.size === 0 && listeners.some(({ logins }) => logins !== undefined))
    notes.leaveOut('The users of SASL: the files define none that Loupe can read.')
}

function listImageUsers({ users }: BrokerDefinition, listeners: readonly ListenerSettings[]): ScramUser[] {
  return (['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)
    .filter((mechanism) => listeners.some(({ logins }) => logins?.mechanisms.includes(mechanism)))
    .flatMap((mechanism) => Object.entries(users).map(([name, password]) => ({ name, mechanism, password })))
}

/** Clients never see the name of a listener. One that Loupe needs for itself gets a suffix. */
function renameListeners(
  listeners: readonly ListenerSettings[],
  { ownName }: { readonly ownName: string },
): ListenerSettings[] {
  const usedNames = new Set([ownName, ...OWN_NAMES])
  return listeners.map((listener) => {
    if (listener.brokers === undefined) return listener
    let name = listener.name.replaceAll(/\W/g, '_')
    while (usedNames.has(name)) name += '_FILE'
    usedNames.add(name)
    return { ...listener, name }
  })
}

async function findContainerPort(
  { containers }: DeploymentSource,
  { count, filePort, usedPorts }: { count: number; filePort: number; usedPorts: readonly number[] },
): Promise<number> {
  const host = containers?.bindHost ?? '127.0.0.1'
  const overlaps = (first: number) => usedPorts.some((port) => port >= first && port < first + count)
  let firstPort = standInPortOf(filePort)
  while (overlaps(firstPort)) firstPort += 100
  const port = await findPortRange(host, { firstPort, count }).catch(() =>
    refuse(
      `Containers cannot connect, because ${host} is not an address of this machine. Start Docker first, or choose another address.`,
    ),
  )
  return overlaps(port) ? 0 : port
}
