/** Sorts the services of Compose files into the brokers of one cluster, its services, its set-up, and the rest. */
import path from 'node:path'
import { SERVICE_NAMES, SERVICES } from '#broker/launch'
import { NEWEST_RELEASE } from '#broker/model'
import { MAX_LOCAL_BROKERS } from '#contract/kafka/local-cluster'
import {
  type BrokerDefinition,
  listBrokerIds,
  readKafkaService,
  readPropertiesFile,
} from './broker-definition.ts'
import { readComposeFiles } from './compose-file.ts'
import type { ComposeService } from './compose-service.ts'
import { type DockerPlan, listAddresses, type Target } from './docker/docker-plan.ts'
import { CANNOT_MATTER, formatPorts, reportLeftOver, sortUnused } from './left-over.ts'
import { refuse } from './local-files.ts'
import type { Notes } from './notes.ts'
import { addService, addServicePort, type ServicePlan, usesKafka } from './plan-services.ts'
import { readRedpandaService } from './redpanda.ts'
import { findKafkaVersion, kindOf, toRelease } from './service-kinds.ts'
import { OWN_HOSTS } from './steps/command.ts'
import { evaluateServices, type InitService } from './steps/evaluate-services.ts'
import type { Evaluate } from './steps/run-steps.ts'
import { ServiceSetup } from './steps/service-setup.ts'
import { Setup } from './steps/setup.ts'
import type { Variables } from './variables.ts'

/** What each node has for itself. */
const NODE_CONFIG = /listener|^(process\.roles|(node|broker)\.id)$/

type Part = ReturnType<typeof readPart>

/** @throws AppError with code `invalid-input`. */
export function readCompose(
  {
    paths,
    service: chosenName,
  }: { readonly paths: readonly string[]; readonly service?: string | undefined },
  environment: Variables,
  notes: Notes,
) {
  const { files, envFiles, variables, services, profiles, project, unreadFiles, repeatedKeys } =
    readComposeFiles(paths, environment)
  for (const place of repeatedKeys)
    notes.leaveOut(`${place}: this key occurs twice, which Compose refuses. Loupe takes the last value.`)
  for (const file of unreadFiles)
    notes.leaveOut(
      `${path.basename(file)}: you named another file. Name the folder to get the files that "docker compose up" reads.`,
    )
  const serviceNames = services.flatMap(({ hostNames }) => hostNames)
  const parts = selectRunning(
    services.map((service) => readPart(service, serviceNames)),
    [...profiles, ...(services.find(({ name }) => name === chosenName)?.profiles.slice(0, 1) ?? [])],
    notes,
  )
  const { first, members, controllers, strangers, ownZookeepers } =
    selectCluster(parts, chosenName) ??
    refuse(
      [
        `${files.join(', ')} has no Kafka broker that Loupe recognises. Its services are: ${services.map(({ name, image }) => `${name} (${image || 'no image'})`).join(', ') || 'none'}. A service that is built needs KAFKA_ADVERTISED_LISTENERS.`,
        ...notes.leftOut,
      ].join(' '),
      { hasNoBroker: true },
    )
  const brokers = limitBrokers(
    members.flatMap(({ broker, service }) =>
      broker === null
        ? []
        : Array.from({ length: Math.min(service.replicaCount, MAX_LOCAL_BROKERS + 1) }, () => broker),
    ),
    notes,
  )
  const namesOf = (list: readonly Part[]) => list.flatMap(({ service }) => service.hostNames)
  const cluster = {
    brokerIds: listBrokerIds(brokers),
    hasAuthorizer: brokers.some(({ properties }) => properties.all.get('authorizer.class.name')),
    hostNames: namesOf(
      parts.filter(
        (part) => (part.broker !== null || part.kind === 'zookeeper') && !strangers.includes(part),
      ),
    ),
    ports: brokers.flatMap(listInnerPorts),
    strangerNames: namesOf(strangers),
    strangerAddresses: strangers
      .flatMap(listOuterAddresses)
      .filter((text) => !members.flatMap(listOuterAddresses).includes(text)),
    serviceNames,
  }
  const usesStranger = ({ service }: Part) =>
    [...service.environment.all.values()]
      .flatMap((text) => text.split(/[\s,=]|:\/\//))
      .some(
        (word) =>
          cluster.strangerAddresses.includes(word) ||
          cluster.strangerNames.some((name) => word.startsWith(`${name}:`)),
      )
  const servers = SERVICE_NAMES.map((name) => {
    const candidates = parts.filter((part) => part.kind === name && !usesStranger(part))
    return (
      candidates.find(({ service }) => service.ports.all.size > 0 || service.usesHostNetwork) ?? candidates[0]
    )
  })
  const hasWorker = servers.some((part) => part?.kind === 'connect')
  for (const controller of controllers) reportController(controller, first, notes)
  const plan: ServicePlan = { ports: {} }
  const targets = new Map<string, Target>()
  const addTargets = (service: ComposeService, ports: readonly number[], target: Target) => {
    for (const address of listAddresses(service, ports)) targets.set(address, target)
  }
  // The commands of a first start decide what each service is, so that its role does not depend on the stored data.
  const firstSetup = new Setup()
  const initServices: InitService[] = []
  let hasSteps = false
  const roles = new Map<Part, 'replaced' | 'unneeded' | 'docker'>()
  for (const part of inStartOrder(parts)) {
    const { kind, service, broker } = part
    const serviceKind = SERVICE_NAMES.find((name) => name === kind)
    if (strangers.includes(part) && broker !== null && isBroker(broker))
      notes.leaveOutOf(
        service.name,
        `it belongs to another cluster, which --compose-service ${service.name} selects.`,
      )
    roles.set(part, 'docker')
    if (strangers.includes(part) || (serviceKind && usesStranger(part))) continue
    const setup = new ServiceSetup(service, cluster, firstSetup)
    const isMember = members.includes(part)
    const isServer = serviceKind !== undefined && servers.includes(part) && !plan.ports[serviceKind]
    if (isServer)
      addTargets(
        service,
        addService(plan, { kind: serviceKind, service, calls: setup.calls, hasWorker }, notes),
        serviceKind,
      )
    else if (serviceKind) notes.leaveOutOf(service.name, `Loupe runs one ${SERVICES[serviceKind].name}.`)
    if ((broker !== null && !isMember) || ownZookeepers.includes(part)) roles.set(part, 'unneeded')
    else if (
      serviceKind
        ? isServer
        : isMember || (setup.isSetup && (kind === 'tool' || (setup.isComplete && service.command.length > 0)))
    )
      roles.set(part, 'replaced')
    if (broker !== null && brokers.includes(broker))
      addTargets(service, listInnerPorts(broker).map(Number), brokers.indexOf(broker))
    if (isMember) setup.addTopicsOfVariable()
    service.options.push(...setup.options)
    initServices.push({
      service,
      isBroker: isMember,
      isReported: setup.isSetup || kind === 'tool' || roles.get(part) === 'replaced',
    })
    hasSteps ||= setup.usesTools
    for (const name of isMember ? SERVICE_NAMES : []) {
      const containerPorts = broker?.servicePorts?.[name] ?? []
      if (containerPorts.length > 0)
        addServicePort(plan, name, { service, containerPorts, portCauses: broker?.portCauses })
      addTargets(service, containerPorts, name)
    }
  }
  const having = (role: string) => parts.filter((part) => roles.get(part) === role)
  const unneeded = having('unneeded').map(({ service: { name, ports } }) =>
    ports.all.size === 0 ? name : `${name} (${formatPorts([...ports.all.values()])})`,
  )
  if (unneeded.length > 0) notes.leaveOut(`${unneeded.join(', ')}: not needed. Loupe has its own controller.`)
  const version = findKafkaVersion(first.service)
  const release = version === null ? undefined : toRelease(version)
  if (version !== null && release !== version)
    notes.leaveOut(
      `The version ${version} of Kafka: Loupe acts as ${release ?? NEWEST_RELEASE}, the nearest that it knows.`,
    )
  for (const { service } of members.filter((each) => each.service.image !== first.service.image))
    notes.leaveOutOf(service.name, `Its own image. All brokers act as the version of ${first.service.name}.`)
  const others = having('docker')
  const evaluate: Evaluate = (start) => evaluateServices(initServices, cluster, start)
  const docker: DockerPlan = {
    files: files.map((file) => path.resolve(file)),
    envFiles,
    variables,
    services: others.map(({ service }) => service),
    clients: others
      .filter((part) => !strangers.includes(part) && isConcerned(part, parts))
      .map(({ service }) => service),
    replacedServices: [...having('replaced'), ...having('unneeded')].map(({ service }) => service),
    targets,
  }
  return {
    brokers,
    release,
    hasAuthorizer: cluster.hasAuthorizer,
    formatUsers: firstSetup.formatUsers,
    hasSteps,
    evaluate,
    plan,
    portOwners: new Map(
      services.flatMap(({ name, ports }) =>
        [...ports.all.values()].map(({ host }) => [host ?? 0, name] as const),
      ),
    ),
    docker,
    /** Call this after all plans. */
    reportRest: () => {
      // This key only declares volumes. The report of a service names its unused mounts.
      project.use('volumes')
      const keys = sortUnused([project], (name) => CANNOT_MATTER.key.test(name), notes)
      if (keys.length > 0) notes.leaveOut(`Loupe does not use ${keys.join(', ')} at the top of the file.`)
      const ownHosts = [
        ...namesOf([...having('replaced'), ...having('unneeded')]),
        ...cluster.hostNames,
        ...OWN_HOSTS,
      ]
      for (const { service, broker } of having('replaced'))
        reportLeftOver(service, { portCauses: broker?.portCauses ?? new Map(), ownHosts }, notes)
    },
  }
}

/** Each file describes one node. @throws AppError with code `invalid-input`. */
export function readProperties(
  files: readonly string[],
  environment: Variables,
  notes: Notes,
): ReturnType<typeof readCompose> {
  const nodes = files.map((file) => readPropertiesFile(file, environment))
  for (const { name, properties } of nodes)
    if (
      ![...properties.all.keys()].some((key) =>
        /^((advertised\.)?listeners|(broker|node)\.id|log\.dirs?|zookeeper\.connect|num\.partitions)$/.test(
          key,
        ),
      )
    )
      refuse(
        `${name} is not the configuration of a broker: it has none of listeners, node.id, broker.id and log.dirs.`,
      )
  const brokers = limitBrokers(nodes.filter(isBroker), notes)
  if (brokers.length === 0) refuse(`${files.join(', ')} describes no broker: process.roles lacks "broker".`)
  return {
    brokers,
    release: undefined,
    hasAuthorizer: brokers.some(({ properties }) => properties.all.get('authorizer.class.name')),
    formatUsers: [],
    hasSteps: false,
    evaluate: () => ({ setup: new Setup(), remarks: [] }),
    plan: { ports: {} },
    portOwners: new Map(),
    docker: {
      files: files.map((file) => path.resolve(file)),
      envFiles: [],
      variables: environment,
      services: [],
      clients: [],
      replacedServices: [],
      targets: new Map(),
    },
    reportRest: () => {},
  }
}

/** The scripts are evaluated once before the cluster is known, because they tell what the service is. */
function readPart(service: ComposeService, serviceNames: readonly string[]) {
  const { calls } = new ServiceSetup(service, {
    brokerIds: ['1'],
    hasAuthorizer: true,
    hostNames: serviceNames,
    strangerNames: [],
    serviceNames,
  })
  const kind = kindOf(service, calls)
  if (kind === 'redpanda') return { service, kind, broker: readRedpandaService(service, calls) }
  return { service, kind, broker: kind === 'kafka' ? readKafkaService(service, calls) : null }
}

/** True for the parts of Kafka, and their clients. */
function isConcerned({ kind, service }: Part, parts: readonly Part[]): boolean {
  const hostNames = parts.flatMap((part) =>
    ['other', 'ui', 'zookeeper'].includes(part.kind) ? [] : part.service.hostNames,
  )
  return kind !== 'other' || usesKafka(service, hostNames)
}

/** Without an active profile that has a broker, Loupe takes the first profile that has one. */
function selectRunning(all: readonly Part[], chosen: readonly string[], notes: Notes): readonly Part[] {
  const parts = all.filter(({ service }) => service.replicaCount > 0)
  for (const { service } of all.filter((part) => !parts.includes(part)))
    notes.leaveOutOf(service.name, 'It has 0 replicas, so it does not run.')
  const select = (names: readonly string[]) =>
    parts.filter(
      ({ service: { profiles } }) =>
        profiles.length === 0 || profiles.some((name) => names.includes(name) || names.includes('*')),
    )
  const hasBroker = (list: readonly Part[]) => list.some(({ broker }) => broker !== null)
  const fallback = hasBroker(select(chosen))
    ? []
    : (parts.find(({ broker }) => broker !== null)?.service.profiles.slice(0, 1) ?? [])
  for (const name of fallback) notes.take(`The profile ${name}, which has the broker.`)
  const selected = select([...chosen, ...fallback])
  const names = parts.filter((part) => !selected.includes(part)).map(({ service }) => service.name)
  if (names.length > 0)
    notes.leaveOut(`${names.join(', ')}: in a profile that COMPOSE_PROFILES does not name.`)
  return selected
}

function selectCluster(parts: readonly Part[], chosenName: string | undefined) {
  const candidates = parts.filter(({ broker }) => broker !== null && isBroker(broker))
  const chosen = candidates.find(({ service }) => service.name === chosenName)
  if (chosenName !== undefined && chosen === undefined)
    refuse(
      `No broker has the name ${chosenName}. The brokers are: ${candidates.map(({ service }) => service.name).join(', ') || 'none'}.`,
    )
  const first = chosen ?? candidates.find(({ broker }) => broker?.ports?.all.size !== 0) ?? candidates[0]
  if (first === undefined) return undefined
  const peers = new Map(
    parts.filter(({ broker }) => broker !== null).map((part) => [part, peersOf(part, parts)]),
  )
  // The loop also visits the nodes that it adds.
  const nodes = new Set([first])
  for (const node of nodes)
    for (const [part, names] of peers)
      if (names.some((name) => peers.get(node)?.includes(name))) nodes.add(part)
  const members = candidates.filter((part) => nodes.has(part))
  const others =
    members.length === candidates.length ? [] : [...peers.keys()].filter((part) => !nodes.has(part))
  const isNamedBy = (list: readonly Part[], { service }: Part) =>
    list.some((part) => peers.get(part)?.some((name) => name.startsWith(`${service.name}/`)))
  const zookeepers = parts.filter(
    (part) => part.kind === 'zookeeper' && isNamedBy(others, part) && !isNamedBy(members, part),
  )
  const controllers = [...peers.keys()].filter((part) => !members.includes(part) && !others.includes(part))
  const ownZookeepers = parts.filter((part) => part.kind === 'zookeeper' && !isNamedBy(others, part))
  return { first, members, controllers, strangers: [...others, ...zookeepers], ownZookeepers }
}

/** A controller's own configs can decide, such as `num.partitions` for a topic that an admin client creates. */
function reportController({ service, broker }: Part, first: Part, notes: Notes): void {
  const names = [...(broker?.properties.all ?? [])]
    .filter(([name, value]) => first.broker?.properties.all.get(name) !== value)
    .map(([name]) => name)
    .filter((name) => !CANNOT_MATTER.config.test(name) && !NODE_CONFIG.test(name))
  if (names.length > 0)
    notes.leaveOutOf(service.name, `Its own ${names.join(', ')}. Loupe takes only the configs of brokers.`)
}

/** The addresses of a node that do not have its name. */
function listOuterAddresses({ service, broker }: Part): string[] {
  const ports =
    service.usesHostNetwork && broker
      ? listInnerPorts(broker)
      : [...service.ports.all.values()].flatMap(({ host }) => host ?? [])
  return [
    ...['localhost', '127.0.0.1', 'host.docker.internal'].flatMap((host) =>
      ports.map((port) => `${host}:${port}`),
    ),
    ...(broker?.properties.all.get('zookeeper.connect')?.match(/(?<![^,])[^,]+\/.+/) ?? []),
  ]
}

/** A service comes after those that it depends on. */
function inStartOrder(parts: readonly Part[]): Part[] {
  const seen = new Set<Part>()
  const visit = (part: Part): Part[] => {
    if (seen.has(part)) return []
    seen.add(part)
    return [
      ...parts.filter(({ service }) => part.service.dependencies.includes(service.name)).flatMap(visit),
      part,
    ]
  }
  return parts.flatMap(visit)
}

function listInnerPorts({ properties: { all } }: BrokerDefinition): string[] {
  const listeners = `${all.get('listeners') ?? ''},${all.get('advertised.listeners') ?? ''}`
  return listeners.match(/(?<=:)\d+/g) ?? [all.get('port') ?? '9092']
}

function isBroker({ properties }: BrokerDefinition): boolean {
  return (properties.use('process.roles') || 'broker').includes('broker')
}

/** The nodes of one cluster name the same ZooKeeper, the same controllers, or each other. Each result is `SERVER/ROOT`. */
function peersOf(part: Part, parts: readonly Part[]): string[] {
  const { broker, service } = part
  const [servers = '', root = ''] = [
    'zookeeper.connect',
    'controller.quorum.voters',
    'controller.quorum.bootstrap.servers',
  ]
    .map((name) => broker?.properties.all.get(name) ?? '')
    .join()
    .split('/')
  const names = servers.split(',').flatMap((text) => {
    const address = text.trim().replace(/^.*@/, '')
    const [host = '', port = '2181'] = address.split(':')
    if (host === '' || (!service.usesHostNetwork && OWN_HOSTS.includes(host))) return []
    // A service has several names, and a host outside the file can have several servers.
    return (
      [part, ...parts].find((each) => each.service.hostNames.includes(host))?.service.name ??
      `${host}:${port}`
    )
  })
  return [`${service.name}/`, ...names.map((name) => `${name}/${root.replace(/,.*/, '')}`)]
}

function limitBrokers(brokers: readonly BrokerDefinition[], notes: Notes): readonly BrokerDefinition[] {
  if (brokers.length > MAX_LOCAL_BROKERS)
    notes.leaveOut(`The brokers after the first ${MAX_LOCAL_BROKERS}, which is the limit of a local cluster.`)
  return brokers.slice(0, MAX_LOCAL_BROKERS)
}
