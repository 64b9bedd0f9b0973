/**
 * Validates the options of `startCluster` before the cluster opens any file. The types are checked at run time, because
 * callers in plain JavaScript can pass any value. An unknown config is an error.
 */

import path from 'node:path'
import { isIpAddress, isIpv4Address, isObject, isWildcardAddress } from '../base/index.ts'
import { DIALECTS } from '../ecosystem/rest-proxy/index.ts'
import { KAFKA_RELEASES, NEWEST_RELEASE, parseRelease } from '../model/index.ts'
import { KafkaError } from '../protocol/index.ts'
import {
  brokerConfigs,
  CONTROLLER_LISTENER,
  DataDirectory,
  findStaticConfigProblems,
  INTERNAL_LISTENER,
  ISOLATIONS,
  MAX_BROKERS,
  MAX_CONTROLLERS,
  MAX_LOG_DIRECTORIES,
  SECURITY_PROTOCOLS,
} from '../server/index.ts'
import { TIMER_PROFILES } from './timer-profiles.ts'

/** The names of all options of `startCluster`. Other names are rejected. */
const OPTION_NAMES: ReadonlySet<string> = new Set([
  'brokers',
  'controllers',
  'combined',
  'port',
  'dataDir',
  'ephemeral',
  'profile',
  'logDirs',
  'kafkaVersion',
  'isolation',
  'racks',
  'otlp',
  'configs',
  'logLevel',
  'keepRequests',
  'schemaRegistry',
  'connect',
  'ksql',
  'restProxy',
  'security',
  'listeners',
  'containers',
  'apply',
  'compose',
  'composeService',
  'serverProperties',
  'from',
])

/** The security protocols that clients can use to connect to a secured cluster. */
export const CLUSTER_PROTOCOLS = ['ssl', 'sasl_plaintext', 'sasl_ssl'] as const

/** One of `CLUSTER_PROTOCOLS`. */
export type ClusterProtocol = (typeof CLUSTER_PROTOCOLS)[number]

const LOG_LEVELS: readonly unknown[] = ['debug', 'info', 'warn', 'error']

const MAX_PORT = 65_535

const CONTAINER_OPTION_NAMES: readonly string[] = ['advertisedHost', 'bindHost', 'port']

const HOST_NAME_PATTERN = /^\w[\w.-]{0,252}$/

/**
 * Broker configs whose values are derived from other options. The cluster rejects these configs, because it would
 * overwrite their values.
 */
const CONFIGS_FROM_OPTIONS: ReadonlySet<string> = new Set([
  'node.id',
  'broker.id',
  'broker.rack',
  'process.roles',
  'listeners',
  'advertised.listeners',
  'listener.security.protocol.map',
  'controller.quorum.voters',
  'log.dir',
  'log.dirs',
])

/**
 * Validates the options. @throws KafkaError INVALID_REQUEST for an invalid option, INVALID_CONFIG for an invalid
 * config. The message contains the name of the option or config.
 */
export function checkStartOptions(options: unknown): void {
  if (!isObject(options)) {
    throw invalidOptionError(
      `The options must be an object, for example { brokers: 1 }, not ${describeValue(options)}`,
    )
  }
  for (const name of Object.keys(options)) {
    if (!OPTION_NAMES.has(name)) {
      throw invalidOptionError(`Unknown option "${name}". The options are ${[...OPTION_NAMES].join(', ')}`)
    }
  }
  checkNodeOptions(options)
  checkFileOptions(options)
  const { dataDir = '.', ephemeral = false, configs = {}, logLevel = 'warn', racks = [] } = options
  if (typeof dataDir !== 'string' || dataDir === '')
    throw invalidOptionError('dataDir must be the path of a folder')
  if (typeof ephemeral !== 'boolean') throw invalidOptionError('ephemeral must be true or false')
  const { schemaRegistry = false, connect = false, ksql = false, restProxy = false } = options
  for (const [name, value] of Object.entries({ connect, ksql, restProxy }))
    if (typeof value !== 'boolean' && typeof value !== 'object')
      throw invalidOptionError(`${name} must be true, false or an object`)
  if (isObject(restProxy)) checkChoice(restProxy['dialect'] ?? 'confluent', 'restProxy.dialect', DIALECTS)
  if (typeof schemaRegistry !== 'boolean') throw invalidOptionError('schemaRegistry must be true or false')
  checkChoice(options['keepRequests'] ?? false, 'keepRequests', [true, false])
  const { isolation = 'thread', profile = 'kafka' } = options
  checkChoice(logLevel, 'logLevel', LOG_LEVELS)
  checkChoice(isolation, 'isolation', ISOLATIONS)
  checkChoice(profile, 'profile', TIMER_PROFILES)
  const { kafkaVersion = NEWEST_RELEASE } = options
  if (typeof kafkaVersion !== 'string' || parseRelease(kafkaVersion) === null) {
    throw invalidOptionError(
      `kafkaVersion must be one of ${KAFKA_RELEASES.join(', ')}, not ${describeValue(kafkaVersion)}`,
    )
  }
  const { otlp } = options
  if (otlp !== undefined && !(typeof otlp === 'string' && /^https?:/.test(otlp) && URL.canParse(otlp)))
    throw invalidOptionError(`otlp must be an HTTP address, not ${describeValue(otlp)}`)
  if (!Array.isArray(racks) || !racks.every((rack) => typeof rack === 'string' && rack !== '')) {
    throw invalidOptionError(
      `racks must be a list of names, for example ['a', 'b', 'c'], not ${describeValue(racks)}`,
    )
  }
  checkConfigs(configs)
}

/** Checks the option `containers`. @throws KafkaError INVALID_REQUEST. */
export function checkContainers(containers: unknown): void {
  if (containers === undefined || typeof containers === 'boolean') return
  if (isObject(containers) && Object.keys(containers).every((name) => CONTAINER_OPTION_NAMES.includes(name)))
    return
  throw invalidOptionError(
    `containers must be true, false or an object with ${CONTAINER_OPTION_NAMES.join(', ')}`,
  )
}

/** Checks the options `security` and `listeners`. @throws KafkaError INVALID_REQUEST. */
export function checkSecurity({
  security,
  listeners = [],
  brokers = 1,
}: Readonly<Record<string, unknown>>): void {
  if (security !== undefined) checkChoice(security, 'security', CLUSTER_PROTOCOLS)
  if (!Array.isArray(listeners)) throw invalidOptionError('listeners must be a list')
  const usedListenerNames = new Set<unknown>(
    typeof security === 'string' ? [security.toUpperCase()] : ['PLAINTEXT', CONTROLLER_LISTENER],
  )
  for (const listener of listeners) {
    const { name, protocol, port = 0, advertisedHost, bindHost } = isObject(listener) ? listener : {}
    if (typeof name !== 'string' || !/^[A-Z][A-Z0-9_]*$/.test(name) || usedListenerNames.has(name)) {
      throw invalidOptionError(
        `Each listener needs its own name in capital letters, for example EXTERNAL, not ${describeValue(name)}`,
      )
    }
    if (name === INTERNAL_LISTENER)
      throw invalidOptionError(
        `The listener ${name} is built in: set its protocol with security.inter.broker.protocol`,
      )
    usedListenerNames.add(name)
    checkChoice(protocol, `protocol of listener ${name}`, SECURITY_PROTOCOLS)
    checkWholeNumber(port, { name: `port of listener ${name}`, min: 0, max: MAX_PORT + 1 - Number(brokers) })
    if (security === undefined && protocol !== 'PLAINTEXT')
      throw invalidOptionError(
        `The protocol of listener ${name} requires the security option: without it, use PLAINTEXT`,
      )
    checkListenerHosts(name, { advertisedHost, bindHost })
  }
}

function checkListenerHosts(
  name: string,
  { advertisedHost, bindHost }: Readonly<Record<string, unknown>>,
): void {
  if (bindHost !== undefined && !(typeof bindHost === 'string' && isIpv4Address(bindHost))) {
    throw invalidOptionError(
      `The listener ${name} must bind to an IPv4 address such as 172.17.0.1, not ${describeValue(bindHost)}`,
    )
  }
  if (advertisedHost === undefined || advertisedHost === null) {
    if (bindHost === undefined) return
    throw invalidOptionError(`The listener ${name} has a bindHost, so it also needs an advertisedHost`)
  }
  const isHost =
    typeof advertisedHost === 'string' &&
    (HOST_NAME_PATTERN.test(advertisedHost) || isIpAddress(advertisedHost)) &&
    !isWildcardAddress(advertisedHost)
  if (isHost) return
  throw invalidOptionError(
    `The listener ${name} must advertise a host that clients can connect to, without a port, not ${describeValue(advertisedHost)}`,
  )
}

/**
 * Checks that an ephemeral cluster does not delete existing data. @throws KafkaError INVALID_REQUEST if
 * `dataDir` already contains a cluster.
 */
export function checkEphemeral(options: { readonly dataDir?: string; readonly ephemeral?: boolean }): void {
  if (options.dataDir === undefined || options.ephemeral !== true) return
  const existingFiles = DataDirectory.existingFiles(options.dataDir)
  if (existingFiles.length === 0) return
  throw invalidOptionError(
    `ephemeral would delete the existing cluster in ${path.resolve(options.dataDir)} (${existingFiles.join(', ')}): omit ephemeral to keep that cluster, or choose an empty dataDir`,
  )
}

/** Converts config values to text. @throws KafkaError INVALID_CONFIG. */
export function stringifyConfigs(
  configs: Readonly<Record<string, unknown>>,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(configs).map(([name, value]) => {
      const text = stringifyConfigValue(value)
      if (text !== null) return [name, text]
      throw invalidConfigError(
        `The value of configuration ${name} must be a string, a number, true or false, not ${describeValue(value)}`,
      )
    }),
  )
}

/** Converts a config value to text. Returns null if the value is not valid. */
function stringifyConfigValue(value: unknown): string | null {
  if (typeof value === 'string') return value
  return typeof value === 'boolean' || Number.isFinite(value) ? String(value) : null
}

function checkFileOptions(options: Readonly<Record<string, unknown>>): void {
  for (const name of ['apply', 'compose', 'serverProperties'])
    if (![options[name] ?? []].flat().every((each) => typeof each === 'string' && each !== ''))
      throw invalidOptionError(`${name} must be the path of a file or folder, or a list of paths`)
  const { from, dataDir } = options
  if (from !== undefined && (typeof from !== 'string' || from === ''))
    throw invalidOptionError('from must be the path of a .loupe file')
  if (from !== undefined && typeof dataDir === 'string' && DataDirectory.existingFiles(dataDir).length > 0)
    throw invalidOptionError(`from starts a new cluster, but ${path.resolve(dataDir)} contains one`)
  const isSet = (name: string) => options[name] !== undefined
  if (isSet('composeService') && !isSet('compose'))
    throw invalidOptionError('composeService requires compose')
  const [source, ...others] = ['compose', 'serverProperties'].filter(isSet)
  if (source === undefined) return
  const [clash] = [
    ...others,
    ...['brokers', 'security', 'listeners'].filter(isSet),
    ...(options['port'] ? ['port'] : []),
  ]
  if (clash !== undefined)
    throw invalidOptionError(
      `${clash} cannot be combined with ${source}, whose files give the brokers and their listeners. port: 0 selects free ports`,
    )
}

function checkNodeOptions(options: Readonly<Record<string, unknown>>): void {
  const { brokers = 1, port = 0, controllers = 1, combined = false, logDirs = 1 } = options
  checkWholeNumber(logDirs, { name: 'logDirs', min: 1, max: MAX_LOG_DIRECTORIES })
  checkWholeNumber(controllers, { name: 'controllers', min: 1, max: MAX_CONTROLLERS })
  checkWholeNumber(brokers, { name: 'brokers', min: 1, max: MAX_BROKERS })
  checkWholeNumber(port, { name: 'port', min: 0, max: MAX_PORT + 1 - Number(brokers) })
  if (typeof combined !== 'boolean') throw invalidOptionError('combined must be true or false')
  if (combined && Number(controllers) > Number(brokers)) {
    throw invalidOptionError(
      `If combined is true, controllers can be at most ${String(brokers)}, the number of brokers`,
    )
  }
}

/** Checks the names and values of static broker configs. @throws KafkaError INVALID_CONFIG. */
export function checkConfigs(configs: unknown): void {
  if (!isObject(configs)) {
    throw invalidOptionError(
      `configs must be an object of broker configs by name, not ${describeValue(configs)}`,
    )
  }
  for (const name of Object.keys(configs)) {
    if (CONFIGS_FROM_OPTIONS.has(name)) {
      throw invalidConfigError(`${name} cannot be set, because other options of the cluster determine it`)
    }
  }
  // Report unknown names before invalid values, because a wrong name is the most likely mistake.
  const unknownNames = Object.keys(configs).filter((name) => !brokerConfigs.has(name))
  const configEntries =
    unknownNames.length > 0
      ? unknownNames.map((name) => [name, ''] as const)
      : Object.entries(stringifyConfigs(configs))
  const problems = findStaticConfigProblems(new Map(configEntries))
  if (problems.length > 0) throw invalidConfigError(problems.join('; '))
}

function checkChoice(value: unknown, name: string, choices: readonly unknown[]): void {
  if (choices.includes(value)) return
  const choicesText = choices.length === 2 ? choices.join(' or ') : `one of ${choices.join(', ')}`
  throw invalidOptionError(`${name} must be ${choicesText}, not ${describeValue(value)}`)
}

function checkWholeNumber(
  value: unknown,
  { name, min, max }: { readonly name: string; readonly min: number; readonly max: number },
): void {
  if (Number.isInteger(value) && Number(value) >= min && Number(value) <= max) return
  throw invalidOptionError(
    `${name} must be a whole number from ${min} to ${max}, not ${describeValue(value)}`,
  )
}

/** Returns true for objects that are not arrays. */
/** Describes a value for an error message. */
function describeValue(value: unknown): string {
  if (Array.isArray(value)) return 'a list'
  if (typeof value === 'object' && value !== null) return 'an object'
  return typeof value === 'string' ? `"${value}"` : String(value)
}

function invalidOptionError(message: string): KafkaError {
  return new KafkaError('INVALID_REQUEST', message)
}

function invalidConfigError(message: string): KafkaError {
  return new KafkaError('INVALID_CONFIG', message)
}
