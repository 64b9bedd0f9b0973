/**
 * Reports what reading has not used. This file knows no case: whatever is unmarked is named, and only the list below
 * decides that something goes into the one line of what cannot matter.
 */
import { assert } from '#broker/base'
import type { ComposeService, Mount, PublishedPort } from './compose-service.ts'
import { listFolder } from './local-files.ts'
import type { Marked } from './marked.ts'
import type { Notes } from './notes.ts'

// Pattern cost: the patterns are the constants below, and they test names.
const anyOf = (...patterns: readonly string[]) => new RegExp(`^(${patterns.join('|')})$`)

/** What no client on this machine can notice. Add a name only if that is true for each of its values. */
export const CANNOT_MATTER = {
  key: anyOf(
    'version|name|x-.*|container_name|hostname|networks|volumes|links|extra_hosts|expose|depends_on|restart|labels',
    'user|platform|pull_policy|logging|tty|stdin_open|init|attach|stop_grace_period|stop_signal|ulimits|cpus|mem_(limit|reservation)',
    'deploy.(resources|restart_policy)|healthcheck.(interval|timeout|retries|start_period|start_interval)',
    'ports.(mode|name|app_protocol)|volumes.(read_only|bind|consistency)|(configs|secrets).(uid|gid|mode)|post_start.(user|privileged)',
  ),
  variable: anyOf(
    // Memory, logging and monitoring.
    String.raw`TZ|\w+_(HEAP|JVM_PERFORMANCE|GC_LOG|JMX)_OPTS|\w+_LOG4J_\w+|(\w+_)?JMX_(PORT|HOSTNAME)|BITNAMI_DEBUG|SCHEMA_REGISTRY_DEBUG`,
    // How the containers find each other, and log in there.
    String.raw`ALLOW_PLAINTEXT_LISTENER|KAFKA_ENABLE_KRAFT|KAFKA_(CONTROLLER|ZOOKEEPER)_(USER|PASSWORD|PROTOCOL)|KAFKA_CLIENT_LISTENER_NAME`,
    String.raw`SCHEMA_REGISTRY_KAFKASTORE_(CONNECTION_URL|S(ECURITY|ASL|SL)_\w+)|(\w+_)?BOOTSTRAP_SERVERS`,
    String.raw`(SCHEMA_REGISTRY|CONNECT|KSQL|KAFKA_REST)_(\w+_)?(HOST_NAME|SCHEMA_REGISTRY_URL|CONNECT_URL|ZOOKEEPER_CONNECT|REPLICATION_FACTOR)`,
    'CONNECT_INTERNAL_(KEY|VALUE)_CONVERTER',
  ),
  config: anyOf(
    String.raw`zookeeper\..+|log\.dirs?|controller\.quorum\.(voters|bootstrap\.servers)|(security\.)?inter\.broker\.(listener\.name|protocol)`,
    String.raw`sasl\.mechanism\.(inter\.broker|controller)\.protocol`,
    String.raw`(listener\.name\..+\.)?ssl\.((key|trust)store\.type|endpoint\.identification\.algorithm)`,
  ),
  option: anyOf(
    String.raw`\S+ -(Xm[sx]\w+|XX:.+|Dzookeeper\..+|Dlog4j.+)`,
    'kafka-storage (--ignore-formatted|-g|--standalone|--no-initial-controllers)',
    'redpanda --(smp|memory|reserve-memory|overprovisioned|check|default-log-level|unsafe-bypass-fsync|lock-memory)',
    'redpanda --((advertise-)?rpc-addr|advertise-pandaproxy-addr)',
  ),
  file: anyOf('/tmp/.+'),
}
const ADDRESS_VARIABLE = /_(SERVERS|URL|CONNECT)$/
const DATA_FOLDER = /(^\/bitnami(\/kafka)?|^\/kafka|^\/var\/lib\/(kafka|redpanda)|[/-](data|logs?))$/
const SYSTEM_MOUNT = /^\/(var\/run\/docker\.sock|etc\/(localtime|timezone)|.*\/[\w-]*log4j[\w.-]*)$/

/** Sorts what is unused into the line of what cannot matter, and the names that it returns. */
export function sortUnused<Value>(
  lists: readonly Marked<Value>[],
  cannotMatter: (name: string, value: Value) => boolean,
  notes: Notes,
): string[] {
  const names = lists.flatMap((list) => {
    const harmless = list.listUnused().filter(([name, value]) => cannotMatter(name, value))
    const others = list.listUnused().filter(([name, value]) => !cannotMatter(name, value))
    assert(
      list.usedCount + harmless.length + others.length === list.all.size,
      'each thing of a file is used or reported',
    )
    for (const [name] of harmless) notes.withoutEffect.add(name)
    return others.map(([name]) => name)
  })
  return [...new Set(names)]
}

/**
 * Call this last. `portCauses` says why a port of the container stays closed, where the plan knows it. `ownHosts` are the
 * names of what Loupe replaces: an address of anything else matters, because Loupe's service does not connect to it.
 */
export function reportLeftOver(
  service: ComposeService,
  {
    portCauses,
    ownHosts,
  }: { readonly portCauses: ReadonlyMap<number, string>; readonly ownHosts: readonly string[] },
  notes: Notes,
): void {
  const sort = (kind: keyof typeof CANNOT_MATTER, lists: readonly Marked<unknown>[], prefix = '') =>
    sortUnused(lists, (name) => CANNOT_MATTER[kind].test(prefix + name), notes)
  const isElsewhere = (addresses: string) =>
    addresses
      .split(',')
      .map((text) => text.replaceAll(/^[\s"']*(\w+:\/\/)?|[:/].*/gs, ''))
      .every((host) => host !== '' && !ownHosts.includes(host))
  // The cluster's data directory has the effect of such a volume.
  service.mounts.useWhere((target, { isNamedVolume = false }) => isNamedVolume && DATA_FOLDER.test(target))
  const unused = Object.entries({
    key: sort('key', service.keys),
    variable: sortUnused(
      [service.environment],
      (name, value) =>
        CANNOT_MATTER.variable.test(name) && !(ADDRESS_VARIABLE.test(name) && isElsewhere(value)),
      notes,
    ),
    mount: sortUnused([service.mounts], isEmptyOrSystemMount, notes),
    'written file': sort('file', [service.writtenFiles]),
    option: service.options.flatMap(([program, options]) =>
      sort('option', [options], `${program} `).map((name) => `${name} of ${program}`),
    ),
  }).flatMap(([kind, names]) =>
    names.length === 0 ? [] : `the ${kind}${names.length > 1 ? 's' : ''} ${[...new Set(names)].join(', ')}`,
  )
  for (const problem of service.problems) notes.leaveOutOf(service.name, problem)
  if (unused.length > 0) notes.leaveOutOf(service.name, `Loupe does not use ${unused.join('; ')}.`)
  const openPorts = new Set(service.ports.all.values())
  const closedPorts = service.ports.listUnused().map(([, port]) => port)
  for (const port of closedPorts) openPorts.delete(port)
  const findCause = ({ container, protocol }: PublishedPort) => {
    if (protocol !== 'tcp') return 'Loupe opens only TCP ports'
    const twin = [...openPorts].find((each) => each.container === container)
    if (twin !== undefined) return `Loupe opens only one port for the container's port ${container}`
    return portCauses.get(container) ?? 'Loupe has no listener or service for it'
  }
  for (const [cause, ports] of Map.groupBy(closedPorts, findCause))
    notes.leaveOutOf(service.name, `No connection on ${formatPorts(ports)}: ${cause}.`)
  for (const { address, host } of openPorts)
    if (!/^(|0\.0\.0\.0|127\.0\.0\.1|localhost)$/.test(address))
      notes.leaveOutOf(
        service.name,
        `The address ${address} of port ${host}: only --bind chooses an address.`,
      )
}

export function formatPorts(ports: readonly PublishedPort[]): string {
  const numbers = [...new Set(ports.map(({ host, container }) => host ?? container))]
  return `port${numbers.length > 1 ? 's' : ''} ${numbers.join(', ')}`
}

/** A data folder of this machine that has files can hold topics, which Loupe does not take. */
function isEmptyOrSystemMount(target: string, { source }: Mount): boolean {
  return SYSTEM_MOUNT.test(target) || (DATA_FOLDER.test(target) && !(source && listFolder(source)?.length))
}
