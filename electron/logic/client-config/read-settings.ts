/** Extracts connection settings from a Kafka client configuration that the user has pasted. */

import { isStackOverflow } from '#broker/base'
import { SecurityProtocol } from '#contract/app/connections'
import type { SuppliedSetting } from '#contract/types/connection-checks'
import { markForAcceptance } from '../connections/local-actions.ts'
import { GOOGLE_LOGIN, toAzureLogin } from '../connections/token-presets.ts'
import { unwrapText } from '../files/text-file.ts'
import { clientSectionsFromBrokerConfigs } from './broker-entries.ts'
import type { ConfigEntries, ConfigSection } from './config-entries.ts'
import { isLoginSetting, readLogin } from './read-login.ts'
import { readSections } from './read-sections.ts'
import {
  applySetting,
  type CollectedSettings,
  clearPlaceholders,
  createEmptySettings,
} from './setting-readers.ts'
import { BOOTSTRAP_NAMES, splitClusters } from './split-clusters.ts'
import { listSuppliedSettings } from './supplied-settings.ts'

const MAX_TEXT_CHARACTERS = 200_000
/** Maximum number of clusters that the dialog offers. */
const MAX_CLUSTERS = 50

const EVENT_HUB_CONNECTION_STRING =
  /Endpoint=sb:\/\/([^/;\s"]+)\/?;SharedAccessKeyName=[^\s"'\\,]{0,1000}[^\s"'\\,;]/g

/** The start of an address such as `SASL_SSL://host:9093`, as cloud consoles show it. */
const SECURE_SCHEME = /\b(SASL_SSL|SASL_PLAINTEXT|SSL):\/\//g

/** A pasted setting that Loupe does not use. */
interface UnusedSetting {
  readonly name: string
  readonly reason: string
}

/**
 * The connection settings found in pasted text. A setting that is missing from the text leaves its form field
 * unchanged.
 */
export interface PastedSettings extends Readonly<CollectedSettings> {
  /** The name of the cluster, profile or service in the text. It can be empty. */
  readonly label: string
  readonly unused: readonly UnusedSetting[]
  readonly supplied: readonly SuppliedSetting[]
}

/** The settings of the first cluster in a text. If there are other clusters, the user must choose one. */
type PastedClusters = PastedSettings & { readonly otherClusters: readonly PastedSettings[] }

/** Returns null if the text contains no bootstrap servers and no security settings. */
export function readSettings(text: string): PastedClusters | { readonly problem: string } | null {
  if (text.length > MAX_TEXT_CHARACTERS)
    return { problem: 'This text is too long. Paste only the Kafka settings.' }
  try {
    const [firstCluster, ...otherClusters] = readClusters(normalizeText(text))
    if (otherClusters.length >= MAX_CLUSTERS)
      return { problem: `This text contains more than ${MAX_CLUSTERS} clusters. Paste only one of them.` }
    return firstCluster === undefined ? null : { ...firstCluster, otherClusters }
  } catch (error) {
    if (error instanceof SyntaxError) return { problem: error.message }
    if (isStackOverflow(error))
      return { problem: 'This text is nested too deeply. Paste only the Kafka settings.' }
    throw error
  }
}

/** Text from a web page has no-break spaces in its indentation and after its keys. */
function normalizeText(text: string): string {
  return unwrapText(text)
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/^[ \u00a0-]*([\w.][\w.-]*:[ \u00a0]+)?/gm, (start) => start.replaceAll('\u00a0', ' '))
}

function readClusters(text: string): readonly PastedSettings[] {
  const eventHubSections = [...text.matchAll(EVENT_HUB_CONNECTION_STRING)].map(
    ([connectionString, host = '']) => ({
      label: '',
      entries: eventHubEntries(connectionString, host),
    }),
  )
  const sections = /^\s*Endpoint=sb:/.test(text) ? [] : readSections(text)
  const brokerSections = clientSectionsFromBrokerConfigs(sections)
  const clusters = (brokerSections.length > 0 ? brokerSections : sections.flatMap(splitClusters)).map(
    toSettings,
  )
  if (eventHubSections.length > 0 && !clusters.some(({ secrets }) => secrets.password))
    return selectDistinct(eventHubSections.map(toSettings))
  if (
    sections.some(({ entries }) => entries.some(([name]) => name.includes('.'))) ||
    clusters.some(hasServers)
  )
    return selectDistinct(clusters)
  if (/security[._]protocol|sasl[._:]/i.test(text.replaceAll(SECURE_SCHEME, '')))
    throw new SyntaxError(
      'Loupe cannot read the security settings in this text. Paste only the configuration, without other text.',
    )
  return selectDistinct([toSettings({ label: '', entries: [['bootstrap.servers', text]] })])
}

function hasServers({ bootstrapServers }: PastedSettings): boolean {
  return bootstrapServers !== null
}

/** Drops the sections that describe no connection, and those that repeat the connection of another section. */
function selectDistinct(clusters: readonly PastedSettings[]): readonly PastedSettings[] {
  const isAnyComplete = clusters.some(hasServers)
  const usableClusters = clusters.filter(
    (cluster) =>
      hasServers(cluster) ||
      (Object.keys(cluster.security).length > 0 &&
        (!isAnyComplete || cluster.unused.some(({ name }) => /bootstrap|brokers/.test(name)))),
  )
  const groups = Map.groupBy(usableClusters, ({ bootstrapServers, schemaRegistry, security, secrets }) =>
    JSON.stringify([bootstrapServers, schemaRegistry, security, secrets]),
  )
  return [...groups.values()].flatMap(
    (group) => group.find(({ isReadOnly }) => isReadOnly) ?? group.slice(0, 1),
  )
}

function toSettings({ label, entries, nestedNames = [] }: ConfigSection): PastedSettings {
  const settings = createEmptySettings()
  // Loupe uses the same trust store and key store for Kafka and the schema registry. The registry settings are read
  // first, so that the Kafka client settings take precedence.
  const registryRank = ([name]: ConfigEntries[number]) => Number(name.includes('schema.registry.'))
  const unused: UnusedSetting[] = []
  const sortedEntries = entries.toSorted((a, b) => registryRank(b) - registryRank(a))
  for (const [name, value] of sortedEntries.filter(([each]) => !isLoginSetting(each))) {
    const reason = applySetting(name, value, settings)
    if (reason !== undefined) unused.push({ name, reason })
  }
  const loginEntries = sortedEntries.filter(([name]) => isLoginSetting(name))
  for (const [name, reason] of readLogin(loginEntries, settings)) unused.push({ name, reason })
  for (const name of nestedNames) unused.push({ name, reason: 'Loupe does not read the items of this list' })
  clearPlaceholders(settings)
  const supplied = [...addImpliedSettings(settings, entries), ...listSuppliedSettings(settings, entries)]
  addCloudLogin(settings)
  return { ...settings, security: markForAcceptance(settings.security), label, unused, supplied }
}

/** The switches of kafkactl and Redpanda Console for the brokers, and not those for a registry. */
const BROKER_SWITCH = /^(?:kafka\.|contexts\.[^.]+\.)?(tls|sasl)\.enabled$/

/** Applications name the switch KAFKA_SSL. */
const toSwitch = (name: string) => (name === 'kafka.ssl' ? 'tls.enabled' : name)

/**
 * Infers missing settings: the security protocol (rpk has no such setting), and the AWS region from an MSK host name.
 * Returns the protocol if nothing in the text turns it on.
 */
function addImpliedSettings(
  { bootstrapServers, security }: CollectedSettings,
  entries: ConfigEntries,
): SuppliedSetting[] {
  const isSwitchedOff = (part: 'tls' | 'sasl') =>
    entries.some(([name, value]) => BROKER_SWITCH.exec(toSwitch(name))?.[1] === part && value === 'false')
  const usesSasl = (security.mechanism ?? security.username) !== undefined && !isSwitchedOff('sasl')
  if (isSwitchedOff('tls')) security.protocol ??= usesSasl ? 'SASL_PLAINTEXT' : 'PLAINTEXT'
  const hasTls = entries.some(([name, value]) => /(^|\.)tls\./.test(toSwitch(name)) && value !== 'false')
  if (hasTls) security.protocol ??= usesSasl ? 'SASL_SSL' : 'SSL'
  const region = /\.kafka(?:-serverless)?\.([\w-]+)\.amazonaws\./.exec(bootstrapServers ?? '')?.[1]
  if (region !== undefined) security.region ??= region
  const isProtocolStated = security.protocol !== undefined
  // Default to TLS, so that the password is not sent in plain text.
  if (usesSasl) security.protocol ??= 'SASL_SSL'
  const servers =
    entries.findLast(([name]) => BOOTSTRAP_NAMES.some((known) => name.endsWith(known)))?.[1] ?? ''
  const [firstScheme] = servers.matchAll(SECURE_SCHEME)
  if (firstScheme !== undefined) security.protocol ??= SecurityProtocol.parse(firstScheme[1])
  // An address alone is no configuration of a client.
  return isProtocolStated || security.protocol === undefined || entries.length === 1
    ? []
    : [{ name: 'security.protocol', value: security.protocol }]
}

/** Applications log in to Google and Azure with a library. A person uses the command of that cloud. */
function addCloudLogin({ bootstrapServers, security }: CollectedSettings): void {
  const servers = bootstrapServers ?? ''
  // Google's examples for librdkafka name a helper on localhost as the token endpoint.
  const lacksSource =
    security.mechanism === 'OAUTHBEARER' &&
    security.tokenSource !== 'token' &&
    (security.tokenUrl === undefined || security.tokenUrl.startsWith('localhost:'))
  if (security.tokenSource === 'google' || (lacksSource && /\.managedkafka\..{0,253}\.goog:/.test(servers)))
    Object.assign(security, GOOGLE_LOGIN, { tokenUrl: '', username: '' })
  else if (lacksSource && servers.includes('.servicebus.')) Object.assign(security, toAzureLogin(servers))
}

/**
 * Azure Event Hubs uses SASL PLAIN. The user name is `$ConnectionString`, and the password is the connection string.
 */
function eventHubEntries(connectionString: string, host: string): ConfigEntries {
  return [
    ['bootstrap.servers', `${host}:9093`],
    ['security.protocol', 'SASL_SSL'],
    ['sasl.mechanism', 'PLAIN'],
    ['sasl.username', '$ConnectionString'],
    ['sasl.password', connectionString],
  ]
}
