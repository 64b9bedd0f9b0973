/** Turns the flags of `loupe cluster` into settings, and checks their combinations. */

import type { ConnectOptions } from '#broker/ecosystem/connect/index'
import type { KsqlOptions } from '#broker/ecosystem/ksql/index'
import type { RestProxyOptions } from '#broker/ecosystem/rest-proxy/index'
import {
  type AdditionalListener,
  type ClusterProtocol,
  type ContainerOptions,
  checkConfigs,
  planListeners,
  type TimerProfile,
} from '#broker/launch'
import { KAFKA_RELEASES, type KafkaRelease, NEWEST_RELEASE, parseRelease } from '#broker/model'
import { KafkaError } from '#broker/protocol'
import { type Isolation, SECURITY_PROTOCOLS } from '#broker/server'
import type { FlagValues } from '../cli/flags.ts'
import type { ServerSettings } from '../engines/config-files/index.ts'
import type { DeploymentSource } from '../engines/project/index.ts'
import { defaultDataDirectory } from '../platform/data-directory.ts'
import { CLUSTER_PROGRAM } from './cluster-program.ts'
import { type ConnectFlags, toConnectOptions } from './connect-flags.ts'
import { toKsqlOptions } from './ksql-flags.ts'
import { parseDataDirectoryOption, parseFirstPortOption, parseIntegerOption, UsageError } from './options.ts'
import { parseFlags } from './parse-flags.ts'
import { type ProjectRequest, parseProjectRequest } from './project-flags.ts'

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

type Values = FlagValues<typeof CLUSTER_PROGRAM.flags>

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
  /** The flags that `connect` is made from. */
  readonly connectFlags: ConnectFlags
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
  /** Undefined if the flags ask for a cluster that belongs to no project. */
  readonly projectRequest: ProjectRequest | undefined
  readonly isForTests: boolean
  readonly demo: boolean
  readonly keepRequests: boolean | undefined
  readonly verbose: boolean
}

/** Returns the text to print for `--help` and `--version`. @throws UsageError. */
export function parseClusterFlags(
  argv: readonly string[],
  environment: NodeJS.ProcessEnv = {},
  project?: ServerSettings & { readonly racks?: readonly string[] },
): ClusterSettings | string {
  const hasSource = argv.some((text) => /^--(compose|server-properties)(=|$)/.test(text))
  const defaults = (argv.includes('--for-tests') ? TEST_FLAGS : []).filter(
    (flag) => !hasSource || !/^--(brokers|port)=/.test(flag),
  )
  const parsed = parseFlags([...defaults, ...argv], CLUSTER_PROGRAM)
  if (typeof parsed === 'string') return parsed
  const { values } = parsed
  if (values.ephemeral && values['data-dir'] !== undefined) {
    throw new UsageError('--ephemeral uses a temporary directory and cannot be combined with --data-dir.')
  }
  const { from } = values
  if (from !== undefined && values['data-dir'] !== undefined)
    throw new UsageError(
      '--from starts a new cluster in a temporary directory and cannot be combined with --data-dir.',
    )
  const brokers =
    values.brokers ??
    parseIntegerOption(String(project?.brokers ?? (from === undefined ? 3 : 1)), {
      name: 'brokers',
      min: 1,
      max: 9,
    })
  const port = parseFirstPortOption(values.port ?? (hasSource ? '0' : '9092'), brokers)
  const containers = parseContainerOptions(values)
  const source = parseSourceOptions(values, containers)
  const isEphemeral = values.ephemeral || from !== undefined
  const dataDir = isEphemeral ? null : parseDataDirectoryOption(values['data-dir'], defaultDataDirectory)
  const projectRequest = parseProjectRequest(values, { argv, source })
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
    profile: values.profile,
    isolation: values.isolation,
    logDirs: values['log-dirs'] ?? 1,
    racks: values.racks === undefined ? (project?.racks ?? []) : parseRacksOption(values.racks),
    otlp: parseOtlpOption(values.otlp),
    release: parseReleaseOption(values['kafka-version'] ?? project?.release ?? NEWEST_RELEASE),
    security: values.security,
    listeners: values.listener.map(parseListenerOption),
    containers: hasSource ? undefined : containers,
    source,
    from,
    configs: { ...project?.configs, ...parseConfigOptions(values.config) },
    apply: values.apply.length === 0 ? null : { paths: values.apply, brokerCount: values.brokers },
    controlPort: parseControlPortOption(values['control-port'], { port, brokerCount: brokers }),
    controlToken: parseControlToken(values, environment),
    hasRegistry: !values['no-registry'],
    connect: values['no-connect'] ? null : toConnectOptions(connectFlags, dataDir),
    connectFlags,
    ksql: values['no-ksql'] ? null : toKsqlOptions(values['ksql-functions'], dataDir),
    restProxy: values['no-rest-proxy'] ? null : { dialect: values['rest-proxy-dialect'] },
    projectRequest,
    isForTests: values['for-tests'],
    demo: values.demo,
    keepRequests: values['keep-requests'] || undefined,
    verbose: values.verbose,
  })
}

/** @throws UsageError. */
function parseSourceOptions(
  flags: Values,
  containers: ContainerOptions | undefined,
): DeploymentSource | undefined {
  const [kind, other] = (['compose', 'server-properties'] as const).filter((name) => flags[name].length > 0)
  if (kind === 'server-properties' && flags['compose-service'] !== undefined)
    throw new UsageError('--compose-service requires --compose.')
  if (kind === undefined) return undefined
  const clash =
    other ??
    (['brokers', 'security', 'listener'] as const).find((name) => [flags[name] ?? []].flat().length > 0) ??
    (Number(flags.port ?? 0) === 0 ? undefined : 'port')
  if (clash !== undefined)
    throw new UsageError(
      `--${clash} cannot be combined with --${kind}, whose files define the brokers and their listeners. --port 0 picks free ports.`,
    )
  return {
    kind,
    paths: flags[kind],
    hasFreePorts: flags.port !== undefined,
    service: flags['compose-service'],
    bindHost: flags.bind,
    containers,
  }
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

function parseContainerOptions(flags: Values): ContainerOptions | undefined {
  const { 'container-host': advertisedHost, 'container-port': port, 'container-bind': bindHost } = flags
  if (!flags.containers && (advertisedHost ?? port ?? bindHost) === undefined) return undefined
  return { advertisedHost, bindHost, port }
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
function parseConfigOptions(pairs: Values['config']): Readonly<Record<string, string>> {
  const entries = pairs.map(([name, text]) => {
    // A variable keeps a secret out of the list of processes.
    const variable = /^\$\{env:(\w+)\}$/.exec(text)?.[1]
    const value = variable === undefined ? text : process.env[variable]
    if (value === undefined)
      throw new UsageError(`--config: the environment variable ${variable} is not set.`)
    return [name, value] as const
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
function parseControlToken(flags: Values, environment: NodeJS.ProcessEnv): string | undefined {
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
  controlPort: number | undefined,
  brokerPorts: { readonly port: number; readonly brokerCount: number },
): number | null {
  if (controlPort === undefined) return null
  const brokerId = controlPort - brokerPorts.port + 1
  if (controlPort > 0 && brokerPorts.port > 0 && brokerId >= 1 && brokerId <= brokerPorts.brokerCount) {
    throw new UsageError(
      `--control-port ${controlPort} is the port of broker ${brokerId}: with --port ${brokerPorts.port} the brokers use the ports up to ${brokerPorts.port + brokerPorts.brokerCount - 1}.`,
    )
  }
  return controlPort
}
