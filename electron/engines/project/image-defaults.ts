/** What the known images do with their variables. Sources: the start scripts of each image. */
import type { ServiceName } from '#broker/launch'
import type { ComposeService } from './compose-service.ts'
import { findKafkaVersion } from './service-kinds.ts'

export type ReadVariable = (name: string) => string | undefined
type Entry = readonly [string, string]

export const BITNAMI_FOLDERS = [
  '/opt/bitnami/kafka/config',
  '/bitnami/kafka/config',
  '/opt/bitnami/kafka/conf',
]
const APACHE_FOLDER = '/mnt/shared/config'

/** Bitnami's image reads only these configs without the prefix `KAFKA_CFG_`. */
export const BITNAMI_ALIAS =
  /^KAFKA_((ADVERTISED_)?LISTENERS|(BROKER|NODE)_ID|CONTROLLER_QUORUM_VOTERS|PROCESS_ROLES|(DEFAULT|OFFSETS_TOPIC|TRANSACTION_STATE_LOG)_REPLICATION_FACTOR|DELETE_TOPIC_ENABLE|INTER_BROKER_LISTENER_NAME|LISTENER_SECURITY_PROTOCOL_MAP|LOG_(DIRS|FLUSH_INTERVAL_(MESSAGES|MS)|RETENTION_(BYTES|HOURS)|SEGMENT_BYTES)|MESSAGE_MAX_BYTES|NUM_((IO|NETWORK)_THREADS|PARTITIONS|RECOVERY_THREADS_PER_DATA_DIR)|SOCKET_\w+_BYTES|SSL_ENDPOINT_IDENTIFICATION_ALGORITHM|TRANSACTION_STATE_LOG_MIN_ISR|ZOOKEEPER_CONNECT(ION_TIMEOUT_MS)?)$/

const CONFLUENT_LOCAL: readonly Entry[] = Object.entries({
  'listener.security.protocol.map': 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT',
  listeners: 'PLAINTEXT://localhost:29092,CONTROLLER://localhost:29093,PLAINTEXT_HOST://0.0.0.0:9092',
  'advertised.listeners': 'PLAINTEXT://localhost:29092,PLAINTEXT_HOST://localhost:9092',
})

/** Kafka's sample `server.properties` has these, and so has `confluent-local`. */
const SINGLE_REPLICAS = {
  'offsets.topic.replication.factor': '1',
  'transaction.state.log.replication.factor': '1',
  'transaction.state.log.min.isr': '1',
}
const SINGLE_SHARE_REPLICAS = {
  'share.coordinator.state.topic.replication.factor': '1',
  'share.coordinator.state.topic.min.isr': '1',
}
const NO_REBALANCE_DELAY = { 'group.initial.rebalance.delay.ms': '0' }

/** The start script of Lenses' image sets these. */
const FAST_DATA_DEV = {
  ...SINGLE_REPLICAS,
  'group.initial.rebalance.delay.ms': '1000',
  'log.segment.bytes': '104857600',
}
/** Kafka's sample files, in `config` of its archive, or in `/etc/kafka` of Confluent's packages. */
const SAMPLE_FILE = /(?:^|\/)(?:config|etc\/kafka)\/(kraft\/)?(?:server|broker|reconfig-server)\.properties$/

interface BrokerStart {
  /** The file that the command passes to `kafka-server-start` itself. Null if the image's script starts the broker. */
  readonly directFile: string | null
  readonly hasOwnFile: boolean
  readonly hasVariables: boolean
}

/** Returns the configs of an image that differ from the defaults of the newest Kafka, although the file does not name them. */
export function readUnsaidConfigs(service: ComposeService, start: BrokerStart): Record<string, string> {
  const { image } = service
  // The tag of Debezium's image is its own version.
  const isBefore4 =
    Number.parseInt(findKafkaVersion(service) ?? '4', 10) < 4 ||
    /debezium\/kafka:([0-2]\.|3\.[01]\b)/.test(image)
  // Kafka 4.0 has begun to refuse records that are more than an hour ahead (KIP-1030).
  const ofVersion = isBefore4 ? { 'log.message.timestamp.after.max.ms': '9223372036854775807' } : {}
  if (start.directFile === null) {
    if (image.includes('confluent-local')) return { ...ofVersion, ...SINGLE_REPLICAS, ...NO_REBALANCE_DELAY }
    if (image.includes('fast-data-dev')) return { ...ofVersion, ...FAST_DATA_DEV }
  }
  const sample = start.hasOwnFile ? null : findSampleFile(service, start)
  if (sample === null) return ofVersion
  // Only the sample for ZooKeeper turns the delay off, and Kafka 4.0 has replaced it with the one for KRaft.
  return {
    ...ofVersion,
    ...SINGLE_REPLICAS,
    ...(isBefore4 ? sample === 'usual' && NO_REBALANCE_DELAY : SINGLE_SHARE_REPLICAS),
  }
}

/**
 * Returns which of Kafka's sample files the broker starts with: `config/server.properties`, or one in `config/kraft`.
 * Confluent's images write a file with only the variables. Apache's does so too, unless there is no variable.
 */
function findSampleFile(
  { image, environment }: ComposeService,
  { directFile, hasVariables }: BrokerStart,
): 'usual' | 'kraft' | null {
  if (directFile !== null) {
    const match = SAMPLE_FILE.exec(directFile)
    return match && (match[1] === undefined ? 'usual' : 'kraft')
  }
  if (/(^|\/)apache\/kafka/.test(image)) return hasVariables ? null : 'kraft'
  if (image.includes('debezium')) return environment.all.get('CLUSTER_ID') ? 'kraft' : 'usual'
  return /bitnami|wurstmeister/.test(image) ? 'usual' : null
}

/** Returns the configs that an image sets, unless a variable names them. */
export function readImageConfigs(service: ComposeService, read: ReadVariable, isBitnami: boolean): Entry[] {
  const { image } = service
  if (isBitnami) return readBitnamiConfigs(service, read)
  // The names that the images of Debezium, Spotify and Lenses use.
  const others = Object.entries({
    ADVERTISED_HOST_NAME: 'advertised.host.name',
    ADVERTISED_HOST: 'advertised.host.name',
    ADV_HOST: 'advertised.host.name',
    ADVERTISED_PORT: 'advertised.port',
    BROKER_PORT: 'port',
    ZOOKEEPER_CONNECT: 'zookeeper.connect',
    BROKER_ID: 'broker.id',
    NODE_ID: 'node.id',
  })
  return [
    ...(image.includes('confluent-local') ? CONFLUENT_LOCAL : []),
    ...(/confluent|apache|wurstmeister/.test(image)
      ? []
      : others.flatMap(([variable, name]) => entryOf(name, read(variable)))),
    ...readConfluentSecrets(service, read),
  ]
}

/** Returns the places at which an image looks for a `server.properties`. */
export function listPropertiesFiles({ image, mounts }: ComposeService, isBitnami: boolean): string[] {
  const inFolders = (folders: readonly string[]) => folders.map((folder) => `${folder}/server.properties`)
  if (isBitnami) return inFolders(BITNAMI_FOLDERS)
  // Confluent's images write a file of their own.
  if (image.includes('confluent')) return []
  if (/(^|\/)apache\/kafka/.test(image)) return inFolders([APACHE_FOLDER, '/etc/kafka/docker'])
  return [
    ...[...mounts.all.keys()].filter((target) =>
      /\/(config|conf|kraft|kafka)\/server\.properties$/.test(target),
    ),
    ...inFolders([...BITNAMI_FOLDERS, APACHE_FOLDER]),
  ]
}

export function readImageClusterId({ image }: ComposeService, read: ReadVariable): string | undefined {
  if (image.includes('bitnami')) return read('KAFKA_KRAFT_CLUSTER_ID') || read('KAFKA_CLUSTER_ID')
  if (image.includes('confluent-local')) return read('CLUSTER_ID') || '4L6g3nShT-eMCtK--X86sw'
  if (/(^|\/)apache\/kafka/.test(image)) return read('CLUSTER_ID') || '5L6g3nShT-eMCtK--X86sw'
  return read('CLUSTER_ID') || (image.includes('confluent') ? undefined : read('KAFKA_KRAFT_CLUSTER_ID'))
}

/** Returns the ports in the container of the services that an image runs beside its broker. */
export function readImageServices(
  { image }: ComposeService,
  read: ReadVariable,
): Partial<Record<ServiceName, number[]>> {
  const portOf = (name: string, fallback: number) =>
    [Number(/(?<!\d)\d+$/.exec(read(name) ?? '')?.[0] ?? fallback)].filter(Boolean)
  if (image.includes('confluent-local')) return { restProxy: portOf('KAFKA_REST_LISTENERS', 8_082) }
  if (!image.includes('fast-data-dev')) return {}
  return {
    schemaRegistry: portOf('REGISTRY_PORT', 8_081),
    restProxy: portOf('REST_PORT', 8_082),
    connect: portOf('CONNECT_PORT', 8_083),
  }
}

export function readBitnamiUsers(read: ReadVariable): Record<string, string> {
  const list = (name: string) => (read(`${name}S`) ?? read(name))?.split(/[,;]/)
  const passwords = list('KAFKA_CLIENT_PASSWORD') ?? ['bitnami']
  const brokerUser = read('KAFKA_INTER_BROKER_USER')
  return Object.fromEntries([
    ...(brokerUser ? entryOf(brokerUser, read('KAFKA_INTER_BROKER_PASSWORD')) : []),
    ...(list('KAFKA_CLIENT_USER') ?? ['user']).flatMap((user, index) =>
      entryOf(user.trim(), passwords[index]?.trim()),
    ),
  ])
}

/** The images skip a variable without a value. */
export function entryOf(name: string, value: string | undefined): Entry[] {
  return value ? [[name, value]] : []
}

/** The images of Confluent and Apache read key stores, and files with their passwords, from one folder. */
function readConfluentSecrets(service: ComposeService, read: ReadVariable): Entry[] {
  const locate = (variable: string) => {
    const name = read(`KAFKA_SSL_${variable}`)
    return name && `/etc/kafka/secrets/${name}`
  }
  return ['KEYSTORE', 'KEY', 'TRUSTSTORE'].flatMap((store) => [
    ...entryOf(`ssl.${store.toLowerCase()}.location`, locate(`${store}_FILENAME`)),
    ...entryOf(
      `ssl.${store.toLowerCase()}.password`,
      service.readFile(locate(`${store}_CREDENTIALS`) ?? '')?.trim(),
    ),
  ])
}

function readBitnamiConfigs(service: ComposeService, read: ReadVariable): Entry[] {
  const listeners = [...service.environment.all]
    .filter(([name]) => /_LISTENER(S|_SECURITY_PROTOCOL_MAP)$/.test(name))
    .join()
  const stores = ['keystore', 'truststore'].flatMap((store) => {
    const name = BITNAMI_FOLDERS.map((folder) => `${folder}/certs/kafka.${store}.jks`).find(
      (each) => service.findFile(each) !== null,
    )
    return [
      ...entryOf(`ssl.${store}.location`, name),
      ...entryOf(`ssl.${store}.password`, name && read('KAFKA_CERTIFICATE_PASSWORD')),
    ]
  })
  const ownClientAuths = [...service.environment.all.keys()].flatMap((variable) => {
    const listener = /^KAFKA_TLS_(\w+)_CLIENT_AUTH$/.exec(variable)?.[1]?.toLowerCase()
    return listener ? entryOf(`listener.name.${listener}.ssl.client.auth`, read(variable)) : []
  })
  return [
    ...stores,
    ...ownClientAuths,
    ...(/SSL/i.test(listeners)
      ? entryOf('ssl.client.auth', read('KAFKA_TLS_CLIENT_AUTH') || 'required')
      : []),
    ...(/SASL/i.test(listeners)
      ? entryOf('sasl.enabled.mechanisms', 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512')
      : []),
  ]
}
