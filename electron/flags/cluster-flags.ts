/** The flags of `npm run cluster`. */
import {
  type AdditionalListener,
  CLUSTER_PROTOCOLS,
  type ClusterProtocol,
  type ConnectOptions,
  type ContainerOptions,
  checkConfigs,
  ISOLATIONS,
  type Isolation,
  KAFKA_RELEASES,
  KafkaError,
  type KafkaRelease,
  type KsqlOptions,
  NEWEST_RELEASE,
  parseRelease,
  planListeners,
  type RestProxyOptions,
  SECURITY_PROTOCOLS,
  TIMER_PROFILES,
  type TimerProfile,
} from '#broker'
import { DIALECTS } from '#broker/ecosystem/rest-proxy/index'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import { resolveProjectDirectory } from '../platform/project-clusters.ts'
import type { ServerSettings } from '../services/config-files/server-resources.ts'
import type { DeploymentSource } from '../services/shared/compose-files/read-deployment.ts'
import { toConnectOptions } from './connect-flags.ts'
import { toKsqlOptions } from './ksql-flags.ts'
import {
  parseDataDirectoryOption,
  parseFirstPortOption,
  parseIntegerOption,
  parseOptions,
  UsageError,
} from './options.ts'

const MAX_CONTROLLERS = 5
/** What `--for-tests` stands for. The first group of a test would otherwise wait for 50 new partitions. */
const TEST_FLAGS = [
  '--ephemeral',
  '--brokers=1',
  '--port=0',
  '--control-port=0',
  '--config=offsets.topic.num.partitions=3',
  '--config=transaction.state.log.num.partitions=3',
  '--config=share.coordinator.state.topic.num.partitions=3',
]

export const CLUSTER_HELP = `loupe cluster [options]      (in a checkout: npm run cluster -- [options])

  --brokers N       number of brokers, 1 to 9 (default: 3)
  --controllers N   number of voters in the KRaft quorum, 1 to 5 (default: 1); 3 voters tolerate one failure, 5 tolerate two
  --combined        the brokers with the lowest ids are also controllers. If you omit --combined and --controllers, an existing
                    data directory keeps its controllers
  --port PORT       port of broker 1; the other brokers use the next ports; 0 picks free ports (default: 9092)
  --data-dir DIR    data directory; the cluster is stored in its subfolder "cluster" (default: the app's data directory)
  --ephemeral       use a temporary directory and delete it at the end
  --for-tests       an ephemeral cluster that stops when stdin ends; by default with one broker, a control port and free ports
  --profile NAME    "kafka" (default): Kafka's default timeouts; "fast": a failed broker’s partitions have new leaders in about two seconds
  --isolation HOW   "thread" (default): all nodes run in one process; "process": one process for each node
  --log-dirs N      number of log directories per broker, 1 to 8 (default: 1)
  --racks A,B,C     racks, assigned to the brokers round-robin
  --otlp URL        push the metrics of each node to this OTLP/HTTP address
  --kafka-version V advertise the API versions and features of this Kafka release, 2.8 to 4.4 (default: 4.4)
  --security HOW    ssl, sasl_plaintext or sasl_ssl: clients need a certificate or a password; the JSON line contains
                    "clientProperties", a file with the settings for Kafka's tools
  --listener L      add a listener: NAME:PROTOCOL[:PORT[:ADVERTISED_HOST]]; repeat the flag for more. Without --security, the
                    protocol is PLAINTEXT
  --containers      containers can connect at host.docker.internal:19092, and reach the schema registry at port 18081; see
                    docs/guides/containers.md. Each of the next three flags implies --containers
  --container-host HOST  the name under which containers reach this machine (default: host.docker.internal)
  --container-port PORT  port of broker 1 for containers (default: --port plus 10000; for a file, see the report)
  --container-bind IP    listen for containers on this address instead of 127.0.0.1. Docker Engine on Linux needs it, usually
                    with 172.17.0.1. Anyone who can reach this address can access the cluster
  --config K=V      a broker config, for example audit.log.enable=true; repeat the flag for more configs
  --apply FILES     start with the topics, schemas, users and connectors of these YAML files or folders. A Strimzi Kafka
                    resource provides defaults for --brokers, --kafka-version and --config; see docs/guides/config-as-code.md
  --compose FILE    start the cluster of a Compose file: its brokers, ports, listeners, users, configs, topics and services; see
                    docs/guides/replace-docker-kafka.md. Repeat the flag for overrides. The cluster is ephemeral unless you
                    pass --keep-data or --data-dir; --port 0 picks free ports instead of the ports in the file
  --keep-data       keep the data and the ports of this project for its next start, in "projects" of the app's data directory
  --compose-service NAME    if the file defines several clusters, start the cluster of this broker (default: the first)
  --server-properties FILE  like --compose, but for a broker's properties file; repeat the flag for more brokers
  --bind IP         the listeners of these files bind to this address instead of 127.0.0.1, and advertise the files' host
                    names unchanged. Anyone who can reach this address can access the cluster
  --from FILE       start an ephemeral cluster (one broker by default) with the records, schemas and group offsets of this
                    .loupe file; see docs/guides/reproduce.md
  --control-port P  HTTP API on 127.0.0.1 to stop, kill, freeze, add and remove nodes, see docs/reference/control-port.md;
                    0 picks a free port and prints it in the JSON line
  --control-token T the control port requires the header "Authorization: Bearer T" (default: the environment variable
                    LOUPE_CONTROL_TOKEN, which other users cannot see in the process list)
  --no-registry     do not start the schema registry (port 8081, or the next free port)
  --no-connect      do not start Kafka Connect (port 8083, or the next free port)
  --connect-folder DIR   a folder whose files connectors may use, besides connect/files in the data directory; can be repeated
  --connect-plugins DIR  the folder with JavaScript plugins (default: connect/plugins in the data directory)
  --java-plugin SOURCE   add a Java plugin to Connect: a zip, jar, folder or GROUP:ARTIFACT:VERSION; can be repeated
  --kafka-home DIR       an Apache Kafka 4 installation to use for Java plugins, instead of downloading it
  --connect-env NAME     an environment variable that connector configs may use as \${env:NAME}; can be repeated
  --no-ksql         do not start streaming SQL (port 8088, or the next free port)
  --ksql-functions DIR   the folder with SQL functions in JavaScript (default: ksql/functions in the data directory)
  --no-rest-proxy   do not start the REST proxy (port 8082, or the next free port)
  --rest-proxy-dialect D   confluent (default) or strimzi
  --demo            create demo topics and produce records continuously
  --keep-requests   keep the newest requests of applications, for "loupe clients requests"
  --verbose         print the brokers' logs to stderr
  --version         print the version and exit
  --help            print this help and exit

When every broker accepts requests, one JSON line is printed to stdout:
  {"bootstrap":"127.0.0.1:9092,…","clusterId":"…","readyMs":…,
   "brokers":[{"id":1,"host":"127.0.0.1","port":9092,"pid":…,"dataDir":"…","metrics":"http://127.0.0.1:…"},…]}
with "schemaRegistry":"http://…" unless --no-registry is given, with "connect":"http://…" unless --no-connect is given,
with "ksql":"http://…" unless --no-ksql is given, with "restProxy":"http://…" unless --no-rest-proxy is given,
with "controlPort" if --control-port is given (and "controlToken" if a secured cluster has generated one), with
"clientProperties":"…" if --security is given, with "listeners":{"NAME":"127.0.0.1:…"} if --security or --listener is given,
with "containers":{"bootstrap":"…","schemaRegistry":"…"} if --containers is given, and with
"report":{"taken":[…],"leftOut":[…],"docker":[…]} if --compose or --server-properties is given.
The cluster runs until SIGINT or SIGTERM and then stops cleanly.
`

/** The parsed flags of `npm run cluster`. */
export interface ClusterSettings {
  readonly brokers: number
  /** If undefined, an existing cluster keeps its setting. */
  readonly controllers: number | undefined
  /** If undefined, an existing cluster keeps its setting. */
  readonly combined: true | undefined
  readonly port: number
  /** Null if the cluster uses a temporary directory (`--ephemeral`). */
  readonly dataDir: string | null
  readonly profile: TimerProfile
  readonly isolation: Isolation
  readonly logDirs: number
  readonly racks: readonly string[]
  readonly otlp: string | undefined
  readonly release: KafkaRelease
  /** Undefined for a cluster without security. */
  readonly security: ClusterProtocol | undefined
  readonly listeners: readonly AdditionalListener[]
  /** Undefined if containers have no access. */
  readonly containers: ContainerOptions | undefined
  readonly configs: Readonly<Record<string, string>>
  /** Null if the control port is disabled. */
  readonly controlPort: number | null
  /** Undefined if the control port requires no token. */
  readonly controlToken: string | undefined
  readonly hasRegistry: boolean
  /** Null with `--no-connect`. */
  readonly connect: ConnectOptions | null
  /** Null with `--no-ksql`. */
  readonly ksql: KsqlOptions | null
  /** Null with `--no-rest-proxy`. */
  readonly restProxy: RestProxyOptions | null
  /** Null without `--apply`. `brokerCount` is set only by `--brokers`. */
  readonly apply: { readonly paths: readonly string[]; readonly brokerCount: number | undefined } | null
  /** Undefined without `--compose` and `--server-properties`. */
  readonly source: DeploymentSource | undefined
  /** The path of an exact copy. */
  readonly from: string | undefined
  /** True with `--keep-data`. `dataDir` is then the project's. */
  readonly isProject: boolean
  readonly isForTests: boolean
  readonly demo: boolean
  readonly keepRequests: boolean | undefined
  readonly verbose: boolean
}

/** Returns `'help'` or `'version'` if the command should only print the help or the version. @throws UsageError. */
export function parseClusterFlags(
  argv: readonly string[],
  environment: NodeJS.ProcessEnv = {},
  project?: ServerSettings & { readonly racks?: readonly string[] },
): ClusterSettings | 'help' | 'version' {
  const hasSource = argv.some((text) => /^--(compose|server-properties)(=|$)/.test(text))
  const defaults = (argv.includes('--for-tests') ? TEST_FLAGS : []).filter(
    (flag) => !hasSource || !/^--(brokers|port)=/.test(flag),
  )
  const values = parseOptions([...defaults, ...repeatApplyFlag(argv)], {
    'for-tests': { type: 'boolean', default: false },
    apply: { type: 'string', multiple: true },
    compose: { type: 'string', multiple: true },
    'server-properties': { type: 'string', multiple: true },
    'compose-service': { type: 'string' },
    'keep-data': { type: 'boolean', default: false },
    bind: { type: 'string' },
    from: { type: 'string' },
    brokers: { type: 'string' },
    controllers: { type: 'string' },
    combined: { type: 'boolean', default: false },
    port: { type: 'string', default: hasSource ? undefined : '9092' },
    'data-dir': { type: 'string' },
    ephemeral: { type: 'boolean', default: false },
    profile: { type: 'string', default: 'kafka' },
    isolation: { type: 'string', default: 'thread' },
    'log-dirs': { type: 'string', default: '1' },
    racks: { type: 'string' },
    otlp: { type: 'string' },
    'kafka-version': { type: 'string', default: project?.release ?? NEWEST_RELEASE },
    security: { type: 'string' },
    listener: { type: 'string', multiple: true },
    containers: { type: 'boolean', default: false },
    'container-host': { type: 'string' },
    'container-port': { type: 'string' },
    'container-bind': { type: 'string' },
    config: { type: 'string', multiple: true },
    'control-port': { type: 'string' },
    'control-token': { type: 'string' },
    'no-registry': { type: 'boolean', default: false },
    'no-connect': { type: 'boolean', default: false },
    'connect-folder': { type: 'string', multiple: true },
    'java-plugin': { type: 'string', multiple: true },
    'kafka-home': { type: 'string' },
    'connect-plugins': { type: 'string' },
    'no-ksql': { type: 'boolean', default: false },
    'ksql-functions': { type: 'string' },
    'no-rest-proxy': { type: 'boolean', default: false },
    'rest-proxy-dialect': { type: 'string', default: 'confluent' },
    'connect-env': { type: 'string', multiple: true },
    demo: { type: 'boolean', default: false },
    'keep-requests': { type: 'boolean' },
    verbose: { type: 'boolean', default: false },
    version: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  })
  if (values.help) return 'help'
  if (values.version) return 'version'
  if (values.ephemeral && values['data-dir'] !== undefined) {
    throw new UsageError('--ephemeral uses a temporary directory and cannot be combined with --data-dir.')
  }
  const { from } = values
  if (from !== undefined && values['data-dir'] !== undefined)
    throw new UsageError(
      '--from starts a new cluster in a temporary directory and cannot be combined with --data-dir.',
    )
  const brokers = parseIntegerOption(
    values.brokers ?? String(project?.brokers ?? (from === undefined ? 3 : 1)),
    {
      name: 'brokers',
      min: 1,
      max: 9,
    },
  )
  const port = parseFirstPortOption(values.port ?? '0', brokers)
  const containers = parseContainerOptions(values)
  const source = parseSourceOptions(values, containers)
  const isEphemeral =
    values.ephemeral || from !== undefined || (hasSource && values['data-dir'] === undefined)
  const isProject = values['keep-data']
  const file = source?.paths[0]
  if (isProject && (file === undefined || values.ephemeral || (from ?? values['data-dir']) !== undefined))
    throw new UsageError(
      '--keep-data requires --compose or --server-properties, and cannot be combined with --data-dir, --ephemeral, --for-tests or --from.',
    )
  const ownDir = isEphemeral ? null : parseDataDirectoryOption(values['data-dir'], defaultDataDirectory)
  const dataDir =
    isProject && file !== undefined
      ? resolveProjectDirectory(defaultDataDirectory(), { file, service: source?.service })
      : ownDir
  const connectFlags = {
    folders: values['connect-folder'],
    pluginFolder: values['connect-plugins'],
    javaPlugins: values['java-plugin'],
    kafkaHome: values['kafka-home'],
    variables: values['connect-env'],
  }
  return checkListeners({
    brokers,
    controllers: parseControllersOption(values.controllers, { brokers, isCombined: values.combined }),
    combined: values.combined || undefined,
    port,
    dataDir,
    profile: parseChoiceOption(values.profile, 'profile', TIMER_PROFILES),
    isolation: parseChoiceOption(values.isolation, 'isolation', ISOLATIONS),
    logDirs: parseIntegerOption(values['log-dirs'], { name: 'log-dirs', min: 1, max: 8 }),
    racks: values.racks === undefined ? (project?.racks ?? []) : parseRacksOption(values.racks),
    otlp: parseOtlpOption(values.otlp),
    release: parseReleaseOption(values['kafka-version']),
    security:
      values.security === undefined
        ? undefined
        : parseChoiceOption(values.security, 'security', CLUSTER_PROTOCOLS),
    listeners: (values.listener ?? []).map(parseListenerOption),
    containers: hasSource ? undefined : containers,
    source,
    from,
    configs: { ...project?.configs, ...parseConfigOptions(values.config ?? []) },
    apply:
      values.apply === undefined
        ? null
        : { paths: values.apply, brokerCount: values.brokers === undefined ? undefined : brokers },
    controlPort: parseControlPortOption(values['control-port'], { port, brokerCount: brokers }),
    controlToken: parseControlToken(values, environment),
    hasRegistry: !values['no-registry'],
    connect: values['no-connect'] ? null : toConnectOptions(connectFlags, dataDir),
    ksql: values['no-ksql'] ? null : toKsqlOptions(values['ksql-functions'], dataDir),
    restProxy: values['no-rest-proxy']
      ? null
      : { dialect: parseChoiceOption(values['rest-proxy-dialect'], 'rest-proxy-dialect', DIALECTS) },
    isProject,
    isForTests: values['for-tests'],
    demo: values.demo,
    keepRequests: values['keep-requests'],
    verbose: values.verbose,
  })
}

/** @throws UsageError. */
function parseSourceOptions(
  flags: Readonly<
    Partial<
      Record<'compose' | 'server-properties', string[]> &
        Record<'compose-service' | 'bind' | 'port' | 'brokers' | 'security', string>
    >
  > & { readonly listener?: unknown },
  containers: ContainerOptions | undefined,
): DeploymentSource | undefined {
  const [kind, other] = (['compose', 'server-properties'] as const).filter(
    (name) => flags[name] !== undefined,
  )
  if (kind !== 'compose' && flags['compose-service'] !== undefined)
    throw new UsageError('--compose-service requires --compose.')
  if (kind === undefined) {
    if (flags.bind === undefined) return undefined
    throw new UsageError('--bind requires --compose or --server-properties.')
  }
  const clash =
    other ??
    (['brokers', 'security', 'listener'] as const).find((name) => flags[name] !== undefined) ??
    (Number(flags.port ?? 0) === 0 ? undefined : 'port')
  if (clash !== undefined)
    throw new UsageError(
      `--${clash} cannot be combined with --${kind}, whose files define the brokers and their listeners. --port 0 picks free ports.`,
    )
  return {
    kind,
    paths: flags[kind] ?? [],
    hasFreePorts: flags.port !== undefined,
    service: flags['compose-service'],
    bindHost: flags.bind,
    containers,
  }
}

/** A shell turns `--apply *.yaml` into one flag with several values. */
function repeatApplyFlag(argv: readonly string[]): string[] {
  let flagIndex = -1
  return argv.flatMap((text, index) => {
    if (text.startsWith('-')) flagIndex = index
    return argv[flagIndex] === '--apply' && index > flagIndex + 1 ? ['--apply', text] : [text]
  })
}

/** @throws UsageError. */
function parseListenerOption(text: string): AdditionalListener {
  const [, name, protocolName, port = 0, advertisedHost] =
    /^(\w+):(\w+)(?::(\d+)(?::(.+))?)?$/.exec(text) ?? []
  const protocol = SECURITY_PROTOCOLS.find((candidate) => candidate === protocolName?.toUpperCase())
  if (name === undefined || protocol === undefined)
    throw new UsageError(`--listener expects a name and a protocol such as EXTERNAL:SASL_SSL, not "${text}".`)
  return { name, protocol, port: Number(port), ...(advertisedHost === undefined ? {} : { advertisedHost }) }
}

/** @throws UsageError. */
function parseContainerOptions(flags: {
  readonly containers: boolean
  readonly 'container-host'?: string | undefined
  readonly 'container-port'?: string | undefined
  readonly 'container-bind'?: string | undefined
}): ContainerOptions | undefined {
  const { 'container-host': advertisedHost, 'container-port': port, 'container-bind': bindHost } = flags
  if (!flags.containers && (advertisedHost ?? port ?? bindHost) === undefined) return undefined
  return {
    advertisedHost,
    bindHost,
    port:
      port === undefined
        ? undefined
        : parseIntegerOption(port, { name: 'container-port', min: 0, max: 65_535 }),
  }
}

/** @throws UsageError. */
function checkListeners(settings: ClusterSettings): ClusterSettings {
  if (settings.security === undefined && settings.listeners.some(({ protocol }) => protocol !== 'PLAINTEXT'))
    throw new UsageError('--listener requires --security for protocols other than PLAINTEXT.')
  try {
    planListeners(settings)
  } catch (error) {
    throw error instanceof KafkaError ? new UsageError(`${error.message}.`) : error
  }
  return settings
}

/** @throws UsageError. */
function parseChoiceOption<Choice extends string>(
  text: string,
  name: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((candidate) => candidate === text)
  if (choice === undefined) throw new UsageError(`--${name} must be ${choices.join(' or ')}, not "${text}".`)
  return choice
}

/** @throws UsageError. */
function parseReleaseOption(text: string): KafkaRelease {
  const release = parseRelease(text)
  if (release === null) {
    throw new UsageError(`--kafka-version must be one of ${KAFKA_RELEASES.join(', ')}, not "${text}".`)
  }
  return release
}

/** @throws UsageError. */
function parseControllersOption(
  text: string | undefined,
  { brokers, isCombined }: { readonly brokers: number; readonly isCombined: boolean },
): number | undefined {
  if (text === undefined) return undefined
  return parseIntegerOption(text, {
    name: 'controllers',
    min: 1,
    max: isCombined ? Math.min(MAX_CONTROLLERS, brokers) : MAX_CONTROLLERS,
    condition: isCombined ? ` with --combined and ${brokers} brokers` : '',
  })
}

/** @throws UsageError. */
function parseConfigOptions(pairs: readonly string[]): Readonly<Record<string, string>> {
  const entries = pairs.map((pair) => {
    const separatorIndex = pair.indexOf('=')
    if (separatorIndex < 1) throw new UsageError(`--config expects name=value, not "${pair}".`)
    // A variable keeps a secret out of the list of processes.
    const text = pair.slice(separatorIndex + 1)
    const variable = /^\$\{env:(\w+)\}$/.exec(text)?.[1]
    const value = variable === undefined ? text : process.env[variable]
    if (value === undefined)
      throw new UsageError(`--config: the environment variable ${variable} is not set.`)
    return [pair.slice(0, separatorIndex), value] as const
  })
  const configs = Object.fromEntries(entries)
  try {
    checkConfigs(configs)
  } catch (error) {
    throw error instanceof KafkaError ? new UsageError(`--config: ${error.message}`) : error
  }
  return configs
}

/**
 * Returns a hint if the controller count is even, because a quorum with one controller fewer tolerates the same number
 * of failures. Returns null for an odd count.
 */
export function evenQuorumHint(controllerCount: number): string | null {
  if (controllerCount % 2 === 1) return null
  const toleratedCount = controllerCount / 2 - 1
  const failures = toleratedCount === 1 ? '1 failure' : `${toleratedCount} failures`
  return `With ${controllerCount - 1} or ${controllerCount} controllers, the cluster tolerates ${failures}. With ${controllerCount + 1}, it tolerates ${toleratedCount + 1}.`
}

/** @throws UsageError. */
function parseOtlpOption(text: string | undefined): string | undefined {
  if (text === undefined || (/^https?:/.test(text) && URL.canParse(text))) return text
  throw new UsageError(`--otlp expects an address such as http://localhost:4318/v1/metrics, not "${text}".`)
}

/** @throws UsageError for an empty rack name. */
function parseRacksOption(text: string): readonly string[] {
  const racks = text.split(',').map((rack) => rack.trim())
  if (racks.includes(''))
    throw new UsageError(`--racks expects comma-separated names such as a,b,c, not "${text}".`)
  return racks
}

/**
 * An empty token is an error, because it usually comes from an unset shell variable and would leave the port open.
 * @throws UsageError.
 */
function parseControlToken(
  flags: { readonly 'control-port'?: string | undefined; readonly 'control-token'?: string | undefined },
  environment: NodeJS.ProcessEnv,
): string | undefined {
  const flagToken = flags['control-token']
  if (flags['control-port'] === undefined) {
    if (flagToken === undefined) return undefined
    throw new UsageError('--control-token requires --control-port.')
  }
  const token = flagToken ?? environment['LOUPE_CONTROL_TOKEN']
  if (token === undefined || /^[!-~]{1,1000}$/.test(token)) return token
  const source = flagToken === undefined ? 'LOUPE_CONTROL_TOKEN' : '--control-token'
  throw new UsageError(`${source} must consist of 1 to 1,000 ASCII characters without spaces.`)
}

/** Returns null if `--control-port` is not given. @throws UsageError if a broker uses this port. */
function parseControlPortOption(
  text: string | undefined,
  brokerPorts: { readonly port: number; readonly brokerCount: number },
): number | null {
  if (text === undefined) return null
  const controlPort = parseIntegerOption(text, { name: 'control-port', min: 0, max: 65_535 })
  const brokerId = controlPort - brokerPorts.port + 1
  if (controlPort > 0 && brokerPorts.port > 0 && brokerId >= 1 && brokerId <= brokerPorts.brokerCount) {
    throw new UsageError(
      `--control-port ${controlPort} is the port of broker ${brokerId}: with --port ${brokerPorts.port} the brokers use the ports up to ${brokerPorts.port + brokerPorts.brokerCount - 1}.`,
    )
  }
  return controlPort
}
