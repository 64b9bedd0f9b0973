/** Turns a broker's service or its properties file into what Kafka would read as its `server.properties`. */
import path from 'node:path'
import { parseProperties } from '#broker/base/java-properties'
import { type ComposeService, findMountedFile, type PublishedPort } from './compose-file.ts'
import { isFile, readText } from './local-files.ts'
import { flagValues } from './shell-commands.ts'
import type { Variables } from './variables.ts'

/** The variables of the images that are no configs of Kafka. */
const IMAGE_VARIABLE =
  /^KAFKA_((\w+_)?OPTS|JMX_\w+|LOG4J_\w+|TOOLS_\w+|CREATE_TOPICS\w*|ENABLE_KRAFT|KRAFT_\w+|CLUSTER_ID|(CLIENT|INTER_BROKER|CONTROLLER|ZOOKEEPER)_(USERS?|PASSWORDS?)|CLIENT_LISTENER_NAME|CERTIFICATE_PASSWORD|TLS_\w+|SSL_\w+_(FILENAME|CREDENTIALS))$/
/** The names that the images of Debezium, Spotify and Lenses use. */
const OTHER_VARIABLES = {
  ADVERTISED_HOST_NAME: 'advertised.host.name',
  ADVERTISED_HOST: 'advertised.host.name',
  ADV_HOST: 'advertised.host.name',
  ADVERTISED_PORT: 'advertised.port',
  ZOOKEEPER_CONNECT: 'zookeeper.connect',
  BROKER_ID: 'broker.id',
}
const JAAS_OPTION = /-Djava\.security\.auth\.login\.config=["']?([^\s"']+)/
const PROPERTIES_FILES = [
  '/bitnami/kafka/config/server.properties',
  '/opt/bitnami/kafka/config/server.properties',
  '/mnt/shared/config/server.properties',
]
const BITNAMI_FOLDERS = ['/opt/bitnami/kafka/config', '/bitnami/kafka/config', '/opt/bitnami/kafka/conf']

export interface BrokerDefinition {
  readonly name: string
  readonly properties: ReadonlyMap<string, string>
  /** Null if the broker listens on this machine itself. */
  readonly ports: readonly PublishedPort[] | null
  /** The text of its JAAS file, or ''. */
  readonly jaasText: string
  /** The users that its image creates, for each enabled mechanism. */
  readonly users: Readonly<Record<string, string>>
  /** Returns the file on this machine for a path in its configs, or null. */
  readonly findFile: (name: string) => string | null
  readonly problems: readonly string[]
}

/** As for Kafka, `KAFKA_OPTS` can name a JAAS file. @throws AppError with code `invalid-input`. */
export function readPropertiesFile(file: string, environment: Variables): BrokerDefinition {
  const jaasFile = JAAS_OPTION.exec(environment.get('KAFKA_OPTS') ?? '')?.[1]
  const folder = path.dirname(path.resolve(file))
  return {
    name: path.basename(file),
    properties: new Map(readProperties(file)),
    ports: null,
    jaasText: jaasFile === undefined ? '' : readText(jaasFile),
    users: {},
    // Kafka usually runs in the folder above `config`.
    findFile: (name) =>
      [folder, path.dirname(folder)].map((each) => path.resolve(each, name)).find(isFile) ?? null,
    problems: [],
  }
}

/** `commands` are those of the service's script. @throws AppError with code `invalid-input`. */
export function readKafkaService(
  service: ComposeService,
  commands: readonly (readonly string[])[],
): BrokerDefinition {
  const { environment, image } = service
  const findFile = (name: string) =>
    findMountedFile(service, name) ??
    // A relative path depends on the working directory of the image.
    (name.startsWith('/')
      ? null
      : (service.mounts.map(([, source]) => path.join(source, name)).find(isFile) ?? null))
  const isBitnami =
    /bitnami/.test(image) ||
    (image === '' && [...environment.keys()].some((name) => name.startsWith('KAFKA_CFG_')))
  const start = commands.find((words) => words.some((word) => word.includes('kafka-server-start'))) ?? []
  const file = [
    ...start.filter((word) => word.endsWith('.properties')),
    ...service.mounts.map(([target]) => target).filter((target) => target.endsWith('/server.properties')),
    ...PROPERTIES_FILES,
  ]
    .map(findFile)
    .find((each) => each !== null)
  const variables = [...environment].filter(
    ([name]) => name.startsWith('KAFKA_') && !IMAGE_VARIABLE.test(name),
  )
  const readsPrefix = isBitnami || !/confluent|apache|wurstmeister/.test(image)
  const properties = new Map([
    ...(isBitnami ? readBitnamiDefaults(service) : readConfluentSecrets(service)),
    ...(file === undefined ? [] : readProperties(file)),
    ...Object.entries(OTHER_VARIABLES).flatMap(([variable, name]) =>
      entryOf(name, environment.get(variable)),
    ),
    ...variables
      .toSorted(([a], [b]) => Number(a.startsWith('KAFKA_CFG_')) - Number(b.startsWith('KAFKA_CFG_')))
      .flatMap(([name, value]) =>
        entryOf(toConfigName(name.replace(readsPrefix ? /^KAFKA_(CFG_)?/ : /^KAFKA_/, '')), value.trim()),
      ),
    ...flagValues(start, '--override').flatMap((pair) => Object.entries(parseProperties(pair))),
  ])
  const jaasName = JAAS_OPTION.exec([...environment.values()].join(' '))?.[1]
  const jaasFile = [jaasName ?? [], BITNAMI_FOLDERS.map((folder) => `${folder}/kafka_jaas.conf`)]
    .flat()
    .map(findFile)
    .find((each) => each !== null)
  // Some commands write the file with `echo` or `cat`.
  const writtenJaas = [commands.flat().join(' '), service.command.join(' ')].find((text) =>
    text.includes('LoginModule'),
  )
  return {
    name: service.name,
    properties,
    ports: service.usesHostNetwork ? null : service.ports,
    jaasText: jaasFile === undefined ? (writtenJaas ?? '').replaceAll(/\\[nt]/g, ' ') : readText(jaasFile),
    users: isBitnami && jaasFile === undefined ? readBitnamiUsers(service) : {},
    findFile,
    problems:
      jaasName !== undefined && (jaasFile ?? writtenJaas) === undefined
        ? [`Its JAAS file ${jaasName} is not mounted from a file of this machine, so its users are missing.`]
        : [],
  }
}

/** In a variable, `_` stands for a dot, `__` for an underscore and `___` for a hyphen. */
export function toConfigName(variable: string): string {
  return variable.toLowerCase().replaceAll(/_{1,3}/g, ({ length }) => ' ._-'.charAt(length))
}

function readProperties(file: string) {
  return Object.entries(parseProperties(readText(file))).map(([name, value]) => [name, value.trim()] as const)
}

/** The images of Confluent and Apache read key stores, and files with their passwords, from one folder. */
function readConfluentSecrets(service: ComposeService) {
  const locate = (variable: string) => {
    const name = service.environment.get(`KAFKA_SSL_${variable}`)
    return name && `/etc/kafka/secrets/${name}`
  }
  return ['KEYSTORE', 'KEY', 'TRUSTSTORE'].flatMap((store) => {
    const file = findMountedFile(service, locate(`${store}_CREDENTIALS`) ?? '')
    return [
      ...entryOf(`ssl.${store.toLowerCase()}.location`, locate(`${store}_FILENAME`)),
      ...entryOf(`ssl.${store.toLowerCase()}.password`, file === null ? undefined : readText(file).trim()),
    ]
  })
}

function readBitnamiDefaults(service: ComposeService) {
  const stores = ['keystore', 'truststore'].flatMap((store) => {
    const name = BITNAMI_FOLDERS.map((folder) => `${folder}/certs/kafka.${store}.jks`).find(
      (each) => findMountedFile(service, each) !== null,
    )
    return [
      ...entryOf(`ssl.${store}.location`, name),
      ...entryOf(`ssl.${store}.password`, name && service.environment.get('KAFKA_CERTIFICATE_PASSWORD')),
    ]
  })
  return [
    ...stores,
    ...entryOf('ssl.client.auth', service.environment.get('KAFKA_TLS_CLIENT_AUTH')),
    ...entryOf('sasl.enabled.mechanisms', 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512'),
  ]
}

function readBitnamiUsers({ environment }: ComposeService): Record<string, string> {
  const read = (name: string) => (environment.get(`${name}S`) ?? environment.get(name))?.split(/[,;]/)
  const passwords = read('KAFKA_CLIENT_PASSWORD') ?? ['bitnami']
  const brokerUser = environment.get('KAFKA_INTER_BROKER_USER')
  return Object.fromEntries([
    ...(brokerUser ? entryOf(brokerUser, environment.get('KAFKA_INTER_BROKER_PASSWORD')) : []),
    ...(read('KAFKA_CLIENT_USER') ?? ['user']).flatMap((user, index) =>
      entryOf(user.trim(), passwords[index]?.trim()),
    ),
  ])
}

/** The images skip a variable without a value. */
function entryOf(name: string, value: string | undefined): (readonly [string, string])[] {
  return value ? [[name, value]] : []
}
