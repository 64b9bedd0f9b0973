/**
 * Plans the Compose file that starts the remaining services against the cluster. It moves the replaced services into a
 * profile that nobody activates, and removes them from the dependencies of the others.
 */
import path from 'node:path'
import { Document, isNode } from 'yaml'
import { isIpv4Address, isLoopbackAddress, isWildcardAddress } from '#broker/base'
import { MAX_LOCAL_BROKERS } from '#contract/kafka/local-cluster'
import { entriesOf, listOf, textOf } from '../compose-merge.ts'
import type { ComposeService } from '../compose-service.ts'
import type { ContainerAccess, DockerPlan } from './docker-plan.ts'
import { type FileCopy, type Redirection, redirectService } from './redirect-service.ts'
import { Redirector } from './redirector.ts'

const REPLACED_PROFILE = 'replaced-by-loupe'
/** The name that only Docker Desktop resolves by itself. */
const DOCKER_HOST_NAME = 'host.docker.internal'
/** Compose would merge these with the values of the project's files. */
const OVERRIDDEN_KEYS = ['profiles', 'depends_on', 'links', 'volumes_from']

export interface Override {
  readonly text: string
  /** By the paths that the text gives them. */
  readonly copies: ReadonlyMap<string, FileCopy>
  readonly remarks: readonly string[]
}

/** `folder` is where the file and the copies will be. */
export function planOverride(plan: DockerPlan, access: ContainerAccess, folder: string): Override {
  const copies = new Map<string, FileCopy>()
  const remarks: string[] = []
  const namesBySource = new Map<string, string[]>()
  const lostNames: string[] = []
  const clientNames = new Set<string>()
  // These names reach the cluster unchanged, because a broker of Loupe has their port.
  const ports = access.brokers.map((address) => address.split(':').at(-1))
  const brokerHosts = plan.replacedServices
    .flatMap(({ hostNames }) => hostNames)
    .filter((host) => ports.some((port) => typeof plan.targets.get(`${host}:${port}`) === 'number'))
  const entries = plan.services.map((service) => {
    const { name } = service
    const redirector = new Redirector(service, { plan, access, aliases: listAliases(service, plan) })
    const redirection = redirectService(service, redirector)
    const volumes = redirection.copies.map((copy) => {
      const source = path.join(folder, `${copies.size + 1}-${path.basename(copy.source)}`)
      copies.set(source, copy)
      namesBySource.set(copy.source, [...(namesBySource.get(copy.source) ?? []), name])
      return { type: 'bind', source: escapeDollars(source), target: escapeDollars(copy.target) }
    })
    remarks.push(...redirection.remarks.map((sentence) => `${name}: ${sentence}`))
    if (redirector.deadAddresses.size > 0)
      remarks.push(
        `${name}: it cannot reach ${[...redirector.deadAddresses].join(', ')}, because Loupe has no such port.`,
      )
    const isLost = isAddressHidden(service, redirection, plan)
    if (isLost) lostNames.push(name)
    // A container in the network of another one shares its hosts file.
    const owner = plan.services.find((each) => each.name === findNetworkOwner(service))
    if (isLost || hasAddress(redirection)) clientNames.add(owner?.name ?? name)
    return {
      service,
      fields: { ...detach(service, plan), ...redirection.fields, ...(volumes.length > 0 && { volumes }) },
    }
  })
  for (const [source, names] of namesBySource)
    remarks.push(
      `${names.join(', ')}: ${names.length > 1 ? 'each' : 'it'} gets a copy of ${source} with Loupe's addresses, which is rewritten at each start of the cluster.`,
    )
  if (lostNames.length > 0 && brokerHosts.length === 0)
    remarks.push(
      `${lostNames.join(', ')}: the file contains no Kafka address. Loupe does not serve an address that is in the image or in a mounted folder. Replace that address with ${access.brokers.join()}, or pass its port to loupe cluster --container-port.`,
    )
  const services = [
    ...entries.map(
      ({ service, fields }) =>
        [
          service.name,
          { ...fields, ...(clientNames.has(service.name) && planHosts(service, access, brokerHosts)) },
        ] as const,
    ),
    ...plan.replacedServices.map(({ name }) => [name, { profiles: [REPLACED_PROFILE] }] as const),
  ].filter(([, fields]) => Object.keys(fields).length > 0)
  return { text: formatOverride(services), copies, remarks }
}

/** True if a client of Kafka must have its address elsewhere than in the file, such as in its image. */
export function hasHiddenAddress(plan: DockerPlan): boolean {
  const access = {
    advertisedHost: '',
    bindHost: '',
    brokers: Array.from({ length: MAX_LOCAL_BROKERS }, () => ':0'),
    urls: {},
  }
  return plan.clients.some((service) => {
    const redirector = new Redirector(service, { plan, access, aliases: listAliases(service, plan) })
    return isAddressHidden(service, redirectService(service, redirector), plan)
  })
}

function isAddressHidden(
  service: ComposeService,
  redirection: Redirection,
  { clients }: DockerPlan,
): boolean {
  return !hasAddress(redirection) && clients.includes(service) && !service.usesHostNetwork
}

function hasAddress({ fields, copies, remarks }: Redirection): boolean {
  return Object.keys(fields).length + copies.length + remarks.length > 0
}

/** Returns the keys that free a service from those that Docker does not start. */
function detach(service: ComposeService, plan: DockerPlan) {
  const isKept = (name: string) => plan.services.some((each) => each.name === name)
  const filter = (key: string) => {
    const items = listOf(service.fields[key]).map(textOf)
    const keptItems = items.filter((item) => item.startsWith('container:') || isKept(item.replace(/:.*/, '')))
    return keptItems.length < items.length && { [key]: keptItems }
  }
  // What a replaced service has waited for, its dependants still wait for. Their own conditions come last, and win.
  const visited = new Set<ComposeService>()
  const listWaits = (each: ComposeService | undefined): [string, unknown][] => {
    if (each === undefined || visited.has(each)) return []
    visited.add(each)
    const waits = entriesOf(each.fields['depends_on'])
    return [
      ...waits.flatMap(([name]) => listWaits(plan.replacedServices.find((other) => other.name === name))),
      ...waits
        .filter(([name]) => isKept(name))
        .map(([name, wait]): [string, unknown] => [
          name,
          { condition: 'service_started', ...Object.fromEntries(entriesOf(wait)) },
        ]),
    ]
  }
  const owner = findNetworkOwner(service)
  return {
    ...(!service.dependencies.every(isKept) && { depends_on: Object.fromEntries(listWaits(service)) }),
    ...filter('links'),
    ...filter('volumes_from'),
    ...(owner !== undefined && !isKept(owner) && { network_mode: '' }),
  }
}

function planHosts(
  { fields }: ComposeService,
  { advertisedHost, bindHost }: ContainerAccess,
  brokerHosts: readonly string[],
) {
  const hosts = fields['extra_hosts']
  const ownNames = (Array.isArray(hosts) ? hosts.map(textOf) : entriesOf(hosts).map(([name]) => name)).map(
    (entry) => entry.split(/[:=]/)[0],
  )
  const isLocal = isLoopbackAddress(bindHost) || isWildcardAddress(bindHost)
  const isResolved = isIpv4Address(advertisedHost) || (isLocal && advertisedHost !== DOCKER_HOST_NAME)
  const entries = [...new Set([...(isResolved ? [] : [advertisedHost]), ...brokerHosts])]
    .filter((name) => !ownNames.includes(name))
    .map((name) => `${name}:${isLocal ? 'host-gateway' : bindHost}`)
  return entries.length === 0 || textOf(fields['network_mode']).startsWith('container:')
    ? {}
    : { extra_hosts: entries }
}

/** Returns the service behind each name that only this container has for it. */
function listAliases(service: ComposeService, { replacedServices }: DockerPlan): Map<string, string> {
  const links = listOf(service.fields['links']).map((link) => textOf(link).split(':'))
  const owner = replacedServices.find(({ name }) => name === findNetworkOwner(service))
  return new Map([
    ...links.map(([name = '', alias = name]) => [alias, name] as const),
    ...(owner === undefined ? [] : ['localhost', '127.0.0.1'].map((host) => [host, owner.name] as const)),
  ])
}

function findNetworkOwner({ fields }: ComposeService): string | undefined {
  return /^service:(.+)/.exec(textOf(fields['network_mode']))?.[1]
}

function escapeDollars(text: string): string {
  return text.replaceAll('$', () => '$$')
}

function formatOverride(services: readonly (readonly [string, object])[]): string {
  const document = new Document({ services: Object.fromEntries(services) }, { aliasDuplicateObjects: false })
  document.commentBefore = ' Loupe writes this file at each start of the cluster.'
  for (const [name] of services)
    for (const key of [...OVERRIDDEN_KEYS, 'network_mode']) {
      const node = document.getIn(['services', name, key], true)
      if (isNode(node)) node.tag = key === 'network_mode' ? '!reset' : '!override'
    }
  return document.toString({ lineWidth: 0 })
}
