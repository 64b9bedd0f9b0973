/** Turns a broker's service or its properties file into what Kafka would read as its `server.properties`. */
import path from 'node:path'
import { parseProperties } from '#broker/data'
import type { ServiceName } from '#broker/launch'
import type { ComposeService, PublishedPort } from './compose-service.ts'
import {
  BITNAMI_ALIAS,
  BITNAMI_FOLDERS,
  entryOf,
  listPropertiesFiles,
  readBitnamiUsers,
  readImageClusterId,
  readImageConfigs,
  readImageServices,
  readUnsaidConfigs,
} from './image-defaults.ts'
import { isConfiguring, isServerStart, programOf } from './known-programs.ts'
import { isFile, readText } from './local-files.ts'
import { Marked, readOptions } from './marked.ts'
import { type Call, UNKNOWN } from './shell/shell.ts'
import type { Variables } from './variables.ts'

/** The variables of the images that are no configs of Kafka. */
const IMAGE_VARIABLE =
  /^KAFKA_((\w+_)?OPTS|JMX_\w+|LOG4J_\w+|TOOLS_\w+|REST_\w+|CREATE_TOPICS\w*|ENABLE_KRAFT|KRAFT_\w+|CLUSTER_ID|(CLIENT|INTER_BROKER|CONTROLLER|ZOOKEEPER)_(USERS?|PASSWORDS?)|CLIENT_LISTENER_NAME|CERTIFICATE_PASSWORD|TLS_\w+|SSL_\w+_(FILENAME|CREDENTIALS))$/
const JAAS_OPTION = '-Djava.security.auth.login.config'

export interface BrokerDefinition {
  readonly name: string
  readonly properties: Marked<string>
  /** The configs that its image sets although the file does not, where they differ from Kafka's defaults. */
  readonly imageConfigs?: Readonly<Record<string, string>>
  readonly clusterId?: string | undefined
  /** Null if the broker listens on this machine itself. */
  readonly ports: Marked<PublishedPort> | null
  /** Planning notes here why a port of the container stays closed. */
  readonly portCauses: Map<number, string>
  /** The ports in the container of the services that its image has built in. */
  readonly servicePorts?: Partial<Record<ServiceName, readonly number[]>>
  /** The text of its JAAS file, or ''. */
  readonly jaasText: string
  /** The users that its image creates, for each enabled mechanism. */
  readonly users: Readonly<Record<string, string>>
  /** Returns the file on this machine for a path in its configs, or null. */
  readonly findFile: (name: string) => string | null
}

/** As for Kafka, `KAFKA_OPTS` can name a JAAS file. @throws AppError with code `invalid-input`. */
export function readPropertiesFile(file: string, environment: Variables): BrokerDefinition {
  const jaasFile = readJavaOptions(environment.get('KAFKA_OPTS') ?? '').use(JAAS_OPTION)
  const folder = path.dirname(path.resolve(file))
  return {
    name: path.basename(file),
    properties: new Marked(readProperties(readText(file))),
    ports: null,
    portCauses: new Map(),
    jaasText: jaasFile === undefined ? '' : readText(jaasFile),
    users: {},
    // Kafka usually runs in the folder above `config`.
    findFile: (name) =>
      [folder, path.dirname(folder)].map((each) => path.resolve(each, name)).find(isFile) ?? null,
  }
}

/** `calls` are the programs of the service's script. @throws AppError with code `invalid-input`. */
export function readKafkaService(service: ComposeService, calls: readonly Call[]): BrokerDefinition {
  const { image, problems } = service
  const starts = calls.filter(({ words }) => isServerStart(words))
  const start = starts.find(({ isTaken }) => isTaken) ?? starts[0]
  if (start?.doubt)
    problems.add(`Doubtful, because of ${start.doubt}: the settings with which its broker starts.`)
  // A script can change the variables before the image reads them.
  const configuring = calls.find(({ words }) => isConfiguring(words))
  const environment = (configuring ?? start)?.environment ?? service.environment.all
  const read = (name: string) => {
    service.environment.use(name)
    return environment.get(name)
  }
  const isBitnami =
    image.includes('bitnami') ||
    (image === '' && [...environment.keys()].some((name) => name.startsWith('KAFKA_CFG_')))
  // A relative path depends on the working directory of the image.
  const locate = (name: string) =>
    name.startsWith('/')
      ? [name]
      : [service.workingFolder, ...service.mounts.all.keys()].map((folder) =>
          path.posix.resolve('/', folder, name),
        )
  const readFirst = (names: readonly string[]) =>
    findFirst(names.flatMap(locate), (name) => service.readFile(name))
  const { options, operands, list } = readOptions(
    start?.words.slice(1).filter((word) => word !== '-daemon') ?? [],
    /^$/,
  )
  service.options.push([programOf(start?.words ?? []), options])
  const isDirect = programOf(start?.words ?? []) === 'kafka-server-start' && configuring === undefined
  const text = readFirst(isDirect ? operands : [...operands, ...listPropertiesFiles(service, isBitnami)])
  if (isDirect && text === undefined)
    problems.add(`Its file ${operands[0]} is in the image, so Loupe reads the variables instead.`)
  // Bitnami's image takes a mounted file instead of its variables.
  const readsVariables = text === undefined || !(isDirect || isBitnami)
  const names = [...environment.keys()].filter(
    (name) =>
      name.startsWith('KAFKA_') &&
      !IMAGE_VARIABLE.test(name) &&
      (!image.includes('bitnami') || name.startsWith('KAFKA_CFG_') || BITNAMI_ALIAS.test(name)),
  )
  const prefix = /confluent|apache|wurstmeister/.test(image) ? /^KAFKA_/ : /^KAFKA_(CFG_)?/
  const entries = [
    ...(readsVariables ? readImageConfigs(service, read, isBitnami) : []),
    ...readProperties(text ?? ''),
    ...(readsVariables ? names : [])
      .toSorted((a, b) => Number(a.startsWith('KAFKA_CFG_')) - Number(b.startsWith('KAFKA_CFG_')))
      .flatMap((name) => entryOf(toConfigName(name.replace(prefix, '')), read(name)?.trim())),
    ...list('--override').flatMap(readProperties),
  ]
  const properties = new Marked(withoutUnknown(entries, problems))
  const javaOptions = readJavaOptions(['KAFKA_OPTS', 'EXTRA_ARGS', 'JAVA_TOOL_OPTIONS'].map(read).join(' '))
  service.options.push(['Java', javaOptions])
  const jaasName = javaOptions.use(JAAS_OPTION)
  const jaasText = readFirst(
    [jaasName ?? [], BITNAMI_FOLDERS.map((folder) => `${folder}/kafka_jaas.conf`)].flat(),
  )
  if (jaasName !== undefined && jaasText === undefined)
    problems.add(
      `Its JAAS file ${jaasName} is not mounted from a file of this machine, so its users are missing.`,
    )
  if (jaasText?.includes(UNKNOWN)) problems.add('Doubtful: its JAAS file, which a command writes or changes.')
  if (image.includes('fast-data-dev') && read('SAMPLEDATA') !== '0')
    problems.add('The topics with sample data that its image creates.')
  const format = calls.find(({ words }) => programOf(words) === 'kafka-storage' && words.includes('format'))
  const formatId = readOptions(format?.words ?? [], /^$/).last('-t', '--cluster-id')
  // With ZooKeeper, an image ignores the id.
  const clusterId = properties.all.has('zookeeper.connect')
    ? undefined
    : (formatId ?? readImageClusterId(service, read))
  return {
    name: service.name,
    properties,
    imageConfigs: readUnsaidConfigs(service, {
      directFile: isDirect ? (operands[0] ?? '') : null,
      hasOwnFile: text !== undefined,
      hasVariables: names.length > 0,
    }),
    clusterId: clusterId?.includes(UNKNOWN) ? undefined : clusterId?.trim() || undefined,
    ports: service.usesHostNetwork ? null : service.ports,
    portCauses: new Map(),
    servicePorts: readImageServices(service, read),
    // The `echo` of most images' sh turns these into white space.
    jaasText: (jaasText ?? '').replaceAll(/("[^"]*")|\\[nt]/g, (_, quoted?: string) => quoted ?? '\n'),
    users: isBitnami && (isDirect || readsVariables) && jaasText === undefined ? readBitnamiUsers(read) : {},
    findFile: (name) => findFirst(locate(name), (each) => service.findFile(each)) ?? null,
  }
}

/** Returns the id that the file gives each broker. */
export function listBrokerIds(brokers: readonly BrokerDefinition[]): string[] {
  return brokers.map(
    ({ properties }, index) =>
      ['node.id', 'broker.id'].map((name) => properties.use(name)).find(Boolean) ?? String(index + 1),
  )
}

/** In a variable, `_` stands for a dot, `__` for an underscore and `___` for a hyphen. */
export function toConfigName(variable: string): string {
  return variable.toLowerCase().replaceAll(/_{1,3}/g, ({ length }) => ' ._-'.charAt(length))
}

function readProperties(text: string) {
  return Object.entries(parseProperties(text)).map(([name, value]) => [name, value.trim()] as const)
}

function readJavaOptions(text: string): Marked<string> {
  const words = text.match(/[^\s"']+/g) ?? []
  return new Marked(words.map((word) => word.split(/=(.*)/s)).map(([name = '', value = '']) => [name, value]))
}

/** An unknown host is taken for this machine. Other unknown values are left out. */
function withoutUnknown(entries: readonly (readonly [string, string])[], problems: Set<string>) {
  return entries.flatMap(([name, value]) => {
    if (!(name + value).includes(UNKNOWN)) return [[name, value] as const]
    problems.add(
      `Doubtful: ${name.includes(UNKNOWN) ? 'its properties file' : name}, which only a running container knows.`,
    )
    const text = value.replaceAll(`//${UNKNOWN}:`, '//localhost:')
    return (name + text).includes(UNKNOWN) ? [] : [[name, text] as const]
  })
}

/** Stops at the first result, because reading a file marks it as used. */
function findFirst(names: readonly string[], read: (name: string) => string | null): string | undefined {
  for (const name of names) {
    const result = read(name)
    if (result !== null) return result
  }
  return undefined
}
