/**
 * Plans a local cluster that equals the one of Compose files or `server.properties` files. It only reads files: it
 * runs no command of theirs, and connects to no host that they name.
 *
 * Reading marks each key that it uses, and `left-over.ts` reports the rest. `shell/` evaluates scripts (ADR 33),
 * `steps/` gives their commands an effect, and `docker/` prepares the services that Loupe does not run.
 * `broker/launch/deployment.ts` says how the listeners of a file stand beside Loupe's own.
 */

import { isIpv4Address } from '#broker/base'
import { plural } from '#broker/data'
import {
  type ContainerOptions,
  createContainerListener,
  type DeploymentAccess,
  type DeploymentReport,
  SERVICE_NAMES,
  SERVICES,
} from '#broker/launch'
import { answersRemovedVersions, type KafkaRelease } from '#broker/model'
import type { ListenerSettings, ScramUser } from '#broker/server'
import { type BrokerDefinition, listBrokerIds } from './broker-definition.ts'
import type { DockerPlan } from './docker/docker-plan.ts'
import { planContainerListener } from './docker/plan-container-listener.ts'
import { readLoopbackNames, refuse } from './local-files.ts'
import { Notes } from './notes.ts'
import { compareConfigs, planConfigs } from './plan-configs.ts'
import { planListeners } from './plan-listeners.ts'
import { planSecurityConfigs } from './plan-logins.ts'
import { type ServicePlan } from './plan-services.ts'
import { readCompose, readProperties } from './read-sources.ts'
import { describeIgnoredSettings, describeSteps } from './steps/describe-steps.ts'
import type { Evaluation } from './steps/evaluate-services.ts'
import type { Evaluate } from './steps/run-steps.ts'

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
  /**
   * True unless the cluster is for tests. If a service that stays with Docker uses Kafka, that listener then binds to the
   * bridge of Docker Engine on Linux, and can take the port that the broker has in its container.
   */
  readonly expectsContainers?: boolean | undefined
}

export interface Deployment
  extends DeploymentAccess,
    Omit<ServicePlan, 'ports' | 'compatibility' | 'registersWithIdOnly'> {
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
  /** False if no command of the files uses the cluster. */
  readonly hasSteps: boolean
  /** Evaluates the commands of the files against a state of the cluster. Default: an empty cluster. */
  readonly evaluate: Evaluate
  readonly docker: DockerPlan
  /** Returns a sentence for each group of configs in which the running cluster differs from the image. */
  compareConfigs(actual: Readonly<Record<string, string>>): string[]
  /** Without the `outcome` of a start, it describes a new cluster that accepts every step. */
  describe(outcome?: {
    readonly evaluation?: Evaluation | undefined
    readonly actualId?: string | undefined
    readonly hasStoredData?: boolean
  }): Omit<DeploymentReport, 'docker'>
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
  const {
    brokers,
    release,
    hasAuthorizer,
    formatUsers,
    hasSteps,
    evaluate,
    plan,
    portOwners,
    docker,
    reportRest,
  } =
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
  if (source.containers !== undefined || docker.services.length > 0) {
    const usedPorts = [
      ...portOwners.keys(),
      ...listeners.flatMap((each) => each.brokers?.map(({ port }) => port) ?? []),
    ]
    const filePort = listeners[0]?.brokers?.[0]?.port || USUAL_PORT
    const containers = await planContainerListener(docker, source, {
      brokerCount: brokers.length,
      filePort,
      innerPort: inner.port,
      usedPorts,
    })
    listeners.push({
      ...createContainerListener(containers, { ...inner, port: containers.port }),
      logins: inner.logins,
      tls: inner.tls,
    })
  }
  const [first = refuse('The files have no broker.')] = brokers
  const isSecured = hasAuthorizer || listeners.some(({ protocol }) => protocol !== 'PLAINTEXT')
  const securityConfigs = isSecured ? planSecurityConfigs(brokers, notes) : {}
  const configs = { ...planConfigs(brokers, notes), ...securityConfigs }
  const { clusterId, imageConfigs = {} } = first
  if (brokers.some((each) => each.clusterId !== clusterId))
    notes.leaveOut(`The cluster ids of the brokers differ. All get that of ${first.name}.`)
  if (!isSecured && formatUsers.length > 0) notes.leaveOut('The SCRAM users: no listener has SASL.')
  const scramUsers = isSecured ? [...listImageUsers(first, listeners), ...formatUsers] : []
  const plainNames = new Set(listeners.flatMap(({ logins }) => Object.keys(logins?.plainUsers ?? {})))
  if (plainNames.size > 0) notes.take(`The PLAIN users ${[...plainNames].join(', ')}.`)
  reportRest()
  return {
    ...services,
    clusterId,
    paths: docker.files,
    brokers: brokers.length,
    brokerNames: brokers.map(({ name }) => name),
    release,
    racks,
    configs,
    imageConfigs,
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
    hasSteps,
    evaluate,
    docker,
    describe: ({ evaluation = evaluate(), actualId = clusterId, hasStoredData = false } = {}) => {
      const { setup, remarks } = evaluation
      const hasOtherId = clusterId !== undefined && actualId !== clusterId
      const scramNames = [...new Set(scramUsers.map(({ name }) => name))].join(', ')
      const hasUsers =
        plainNames.size +
          scramUsers.length +
          setup.steps.filter(({ kind }) => kind === 'set-password').length >
        0
      return {
        taken: [
          ...notes.taken,
          ...(scramNames === '' || hasStoredData ? [] : [`The SCRAM users ${scramNames}.`]),
          ...(clusterId === undefined || hasOtherId ? [] : [`The cluster id ${clusterId}.`]),
          ...describeSteps(setup),
        ],
        leftOut: [
          ...(hasOtherId ? [`The cluster id ${clusterId}: the stored data has the id ${actualId}.`] : []),
          ...(scramNames !== '' && hasStoredData
            ? [
                `The SCRAM users ${scramNames}: the file creates them only with new data, so the stored users stay as they are.`,
              ]
            : []),
          ...(!hasUsers && !hasStoredData && listeners.some(({ logins }) => logins !== undefined)
            ? ['The users of SASL: the files define none that Loupe can read.']
            : []),
          ...describeIgnoredSettings(setup),
          ...notes.listLeftOut(remarks),
        ],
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
  const limit =
    release && answersRemovedVersions(release)
      ? ' Old clients can use every request version, except for Produce and Fetch with the record formats from before Kafka 0.11.'
      : ''
  notes.take(
    `${plural(brokers.length, 'broker')} (${brokers.map(({ name }) => name).join(', ')})${release ? `, as Kafka ${release}` : ''}${hasRacks ? `, in the racks ${racks.join(', ')}` : ''}.${limit}`,
  )
  if (!hasRacks && racks.length > 0) notes.leaveOut('broker.rack: not every broker has one.')
  const ids = listBrokerIds(brokers)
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
