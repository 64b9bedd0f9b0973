/** Finds the reasons for which a Kafka tool may not reach the cluster in Docker. */
import { programOf } from '../known-programs.ts'
import { findKafkaVersion } from '../service-kinds.ts'
import { UNKNOWN } from '../shell/shell.ts'
import { type Command, OWN_HOSTS } from './command.ts'

type Request = Pick<Command, 'words' | 'options' | 'environment' | 'service' | 'cluster'>

/** `hosts` are those of the `addresses` that the command names. */
export function findAddressDoubt(
  request: Request,
  { hosts, addresses }: { readonly hosts: readonly string[]; readonly addresses: readonly string[] },
): string | null {
  return (
    (findObstacle(request, hosts) ?? findBadAddress(request, addresses))?.replaceAll(UNKNOWN, '…') ?? null
  )
}

/** Returns why the command may fail in Docker. */
function findObstacle(
  { words: [name = ''], environment, service, cluster }: Request,
  hosts: readonly string[],
): string | null {
  const { image, hostNames, usesHostNetwork } = service
  const isNear = usesHostNetwork || hostNames.some((each) => cluster.hostNames.includes(each))
  const known = [...cluster.hostNames, ...(isNear ? OWN_HOSTS : [])]
  if (hosts.length > 0 && !hosts.some((host) => known.includes(host)))
    return `the address ${hosts.join()}, which is no broker for this container`
  const isMissing = /^(docker\.io\/)?apache\/kafka:/.test(`${image}:`)
    ? !name.endsWith('.sh') || !(name.includes('/') || environment.has('PATH'))
    : (name.endsWith('.sh') ? /confluentinc\/cp-/ : /(bitnami\w{0,100}|wurstmeister)\/kafka/).test(image)
  return isMissing ? `the name ${name}, which its image may not have` : null
}

/** Returns why the command may reach no broker, although it names no wrong host. */
function findBadAddress(
  { words, options, environment, service, cluster }: Request,
  addresses: readonly string[],
): string | null {
  const { ports, hostNames } = cluster
  const program = programOf(words)
  if (ports === undefined || program === 'kafka-storage') return null
  if (options.all.has('--zookeeper')) {
    const isOld = /^[0-2]\./.test(findKafkaVersion(service) ?? '')
    return program === 'kafka-topics' && !isOld
      ? '--zookeeper, which kafka-topics lacks since Kafka 3.0'
      : null
  }
  if (addresses.length === 0) {
    const hasDefault =
      program === 'rpk'
        ? service.usesHostNetwork ||
          hostNames.includes(service.name) ||
          /RPK_|REDPANDA_|hosts=/.test([...environment.keys(), ...words].join())
        : words.some((word) => word.startsWith('--authorizer-properties'))
    return hasDefault ? null : 'a command without the address of a broker'
  }
  if (service.usesHostNetwork || options.all.has('--api-urls') || options.all.has('--bootstrap-controller'))
    return null
  const named = addresses.flatMap((text) => text.match(/(?<=:)\d+/g) ?? [])
  return named.length > 0 && !named.some((port) => ports.includes(port))
    ? `the port ${named.join()}, on which no broker listens`
    : null
}
