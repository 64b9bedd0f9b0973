/** Sorts the services of Compose files into the brokers of one cluster, its services, its set-up, and the rest. */
import { NEWEST_RELEASE } from '#broker'
import { MAX_LOCAL_BROKERS } from '#contract/local-cluster'
import { type BrokerDefinition, readKafkaService, readPropertiesFile } from './broker-definition.ts'
import { type ComposeService, readComposeFiles } from './compose-file.ts'
import { refuse } from './local-files.ts'
import type { Notes } from './notes.ts'
import {
  type AddressUse,
  addService,
  addServicePort,
  findAddressUses,
  type ServicePlan,
} from './plan-services.ts'
import { Setup } from './plan-setup.ts'
import { readRedpandaService } from './redpanda.ts'
import { findKafkaVersion, kindOf, toRelease } from './service-kinds.ts'
import { listCommands } from './shell-commands.ts'
import type { Variables } from './variables.ts'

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
  const { files, services, profiles } = readComposeFiles(paths, environment)
  const parts = selectProfiles(
    services.map(readPart),
    [...profiles, ...(services.find(({ name }) => name === chosenName)?.profiles.slice(0, 1) ?? [])],
    notes,
  )
  const candidates = parts.filter(({ broker }) => broker !== null && isBroker(broker))
  const chosen = candidates.find(({ service }) => service.name === chosenName)
  if (chosenName !== undefined && chosen === undefined)
    refuse(
      `No broker has the name ${chosenName}. The brokers are: ${candidates.map(({ service }) => service.name).join(', ') || 'none'}.`,
    )
  const first = chosen ?? candidates.find(({ broker }) => broker?.ports?.length !== 0) ?? candidates[0]
  if (first === undefined)
    return refuse(
      `${files.join(', ')} has no Kafka broker that Loupe recognises. Its services are: ${services.map(({ name, image }) => `${name} (${image || 'no image'})`).join(', ') || 'none'}. A service that is built needs KAFKA_ADVERTISED_LISTENERS.`,
    )
  const members = candidates.filter(
    (part) => part === first || peersOf(part).some((peer) => peersOf(first).includes(peer)),
  )
  const brokers = limitBrokers(
    members.flatMap(({ broker, service }) =>
      broker === null
        ? []
        : Array.from({ length: Math.min(service.replicaCount || 1, MAX_LOCAL_BROKERS + 1) }, () => broker),
    ),
    notes,
  )
  const setup = new Setup(brokers.length, notes)
  const plan: ServicePlan = { ports: {} }
  const targets = new Map<string, AddressUse['target']>()
  const others: ComposeService[] = []
  const strangers = candidates.filter((part) => !members.includes(part))
  const isStranger = (text: string) =>
    strangers.some(({ service }) =>
      service.hostNames.some((name) => text.split(/[\s,/=]/).some((word) => word.startsWith(`${name}:`))),
    )
  const unneeded: string[] = []
  for (const part of parts) {
    const { kind, service, commands, broker, servicePorts } = part
    const replace = (target: AddressUse['target']) => {
      for (const name of service.hostNames) targets.set(name, target)
      for (const problem of [...service.problems, ...(broker?.problems ?? [])])
        notes.leaveOut(`${service.name}: ${problem}`)
    }
    const isService =
      kind === 'schemaRegistry' || kind === 'connect' || kind === 'ksql' || kind === 'restProxy'
    if (strangers.includes(part))
      notes.leaveOut(
        `${service.name}: it belongs to another cluster, which --compose-service ${service.name} selects.`,
      )
    if (strangers.includes(part) || (isService && isStranger([...service.environment.values()].join(' '))))
      others.push(service)
    else if (isService) {
      addService(plan, { kind, service }, notes)
      replace(kind)
    } else if (
      kind === 'ui' ||
      (broker !== null && !members.includes(part)) ||
      (kind === 'zookeeper' && strangers.length === 0)
    )
      unneeded.push(service.name)
    else {
      const { isSetup, skipped } = setup.addCommands(
        service.name,
        commands.filter((words) => !isStranger(words.join(' '))),
      )
      if (broker === null && !(isSetup && (kind === 'tool' || skipped.length === 0))) {
        others.push(service)
        continue
      }
      setup.addVariable(service)
      replace('bootstrap')
      if (skipped.length > 0)
        notes.leaveOut(`${service.name}: Loupe runs no command, so it skips ${skipped.join(', ')}.`)
    }
    if (!members.includes(part)) continue
    for (const name of ['schemaRegistry', 'restProxy'] as const) {
      const containerPorts = servicePorts?.[name] ?? []
      if (containerPorts.length > 0) addServicePort(plan, name, { service, containerPorts })
      for (const port of containerPorts)
        for (const host of service.hostNames) targets.set(`${host}:${port}`, name)
    }
  }
  if (unneeded.length > 0)
    notes.leaveOut(`${unneeded.join(', ')}: not needed. Loupe has its own controller and its own UI.`)
  const version = findKafkaVersion(first.service)
  const release = version === null ? undefined : toRelease(version)
  if (version !== null && release !== version)
    notes.leaveOut(
      `The version ${version} of Kafka: Loupe acts as ${release ?? NEWEST_RELEASE}, the nearest that it knows.`,
    )
  return {
    brokers,
    release,
    setup,
    plan,
    takenPorts: services.flatMap(({ ports }) => ports.flatMap(({ host }) => host ?? [])),
    docker: { files, names: others.map(({ name }) => name), uses: findAddressUses(others, targets) },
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
      ![...properties.keys()].some((key) =>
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
    setup: new Setup(brokers.length, notes),
    plan: { ports: {} },
    takenPorts: [],
    docker: { files: [...files], names: [], uses: [] },
  }
}

function readPart(service: ComposeService) {
  const commands = listCommands(service)
  const kind = kindOf(service, commands)
  const redpanda = kind === 'redpanda' ? readRedpandaService(service, commands) : null
  const broker = kind === 'kafka' ? readKafkaService(service, commands) : (redpanda?.broker ?? null)
  return { service, commands, kind, broker, servicePorts: redpanda?.servicePorts }
}

/** Without an active profile that has a broker, Loupe takes the first profile that has one. */
function selectProfiles(parts: readonly Part[], chosen: readonly string[], notes: Notes): readonly Part[] {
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

function isBroker({ properties }: BrokerDefinition): boolean {
  return (properties.get('process.roles') || 'broker').includes('broker')
}

/** The brokers of one cluster name the same ZooKeeper or the same controllers. */
function peersOf({ broker, service }: Part): string[] {
  const [servers = '', root = ''] = [
    'zookeeper.connect',
    'controller.quorum.voters',
    'controller.quorum.bootstrap.servers',
  ]
    .map((name) => broker?.properties.get(name) ?? '')
    .join()
    .split('/')
  return servers
    .split(',')
    .map((server) => server.trim().replace(/^.*@|:\d+$/g, ''))
    .filter((host) => host !== '' && (service.usesHostNetwork || !/^(localhost|127\.0\.0\.1)$/.test(host)))
    .map((host) => `${host}/${root.replace(/,.*/, '')}`)
}

function limitBrokers(brokers: readonly BrokerDefinition[], notes: Notes): readonly BrokerDefinition[] {
  if (brokers.length > MAX_LOCAL_BROKERS)
    notes.leaveOut(`The brokers after the first ${MAX_LOCAL_BROKERS}, which is the limit of a local cluster.`)
  return brokers.slice(0, MAX_LOCAL_BROKERS)
}
