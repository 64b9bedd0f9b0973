/**
 * Opens the Connect clusters of a connection, and keeps passwords out of everything that Loupe stores or shows. A
 * typed password goes to the secret store and becomes `${loupe:NAME}`. The built-in runtime resolves this reference
 * itself; any other worker receives the password.
 *
 * The name of a stored password ends with its scope: a hash of its connector, setting and servers. It serves nothing
 * else. A password in an open editor has the scope `draft` until the config is staged or saved.
 */

import { createHash, randomBytes } from 'node:crypto'
import { listSecretParts } from '#broker/data'
import { hideSecrets } from '#broker/ecosystem/connect/index'
import { AppError } from '#contract/errors'
import { type ConnectorConfig, OWN_WORKER } from '#contract/kafka/connect'
import type { ConnectionId } from '#contract/values'
import {
  CONNECTOR_MASK,
  describeRecipient,
  listSecrets,
  replaceSecrets,
  STORED_SECRET,
} from '#logic/connect/connector-secrets'
import type { SecretStore } from '../../../store/secret-store.ts'
import type { ClusterAccess } from '../view/cluster-access.ts'
import { ConnectClient, type ConnectEndpoint } from './connect-client.ts'

/** For each connection. The built-in runtime has the same limit. */
const MAX_STORED_SECRETS = 1_000

const DRAFT_SCOPE = 'draft'
/** Staging a change also works while the worker is down. */
const TYPES_TIMEOUT_MS = 5_000
const PLUGIN_SETTING = /^(?:connector\.class|(\w+\.converter)|((?:transforms|predicates)\.[^.]+)\.type)$/

export interface ClusterAndConnectAccess extends ClusterAccess {
  /** Returns the Kafka Connect clusters of a connection. It contacts none of them. */
  connect(connectionId: ConnectionId): ConnectAccess
}

export class ConnectAccess {
  readonly #connectionId: ConnectionId
  readonly #store: SecretStore
  readonly #passwordSettings = new Set<string>()
  readonly #endpoints: () => readonly ConnectEndpoint[]

  constructor(connectionId: ConnectionId, store: SecretStore, endpoints: () => readonly ConnectEndpoint[]) {
    this.#connectionId = connectionId
    this.#store = store
    this.#endpoints = endpoints
  }

  /** @throws AppError with code `unsupported` or `not-found` if the connection does not have this URL. */
  open(url: string | undefined, signal: AbortSignal): ConnectClient {
    const endpoints = this.#endpoints().filter(({ isBuiltIn }) => url !== OWN_WORKER || isBuiltIn)
    if (endpoints.length === 0)
      throw new AppError(
        'unsupported',
        'The connection has no Kafka Connect URL. Add one in its settings, or pass --connect-url with --bootstrap.',
        { detail: { hasNoWorker: true } },
      )
    const withoutSlash = (text: string) => text.replace(/\/$/, '')
    const endpoint = endpoints.find(
      (each) => url === undefined || url === OWN_WORKER || withoutSlash(each.url) === withoutSlash(url),
    )
    if (endpoint === undefined)
      throw new AppError('not-found', `${url} is not one of the connection’s Kafka Connect URLs.`)
    return new ConnectClient(endpoint, signal)
  }

  /** Asks the worker which settings of these configs are passwords. The other methods then treat them so. */
  async loadTypes(
    client: ConnectClient,
    configs: readonly (ConnectorConfig | null | undefined)[],
  ): Promise<void> {
    for (const [setting, className] of configs.flatMap((config) => Object.entries(config ?? {}))) {
      const match = PLUGIN_SETTING.exec(setting)
      if (match === null || !/\w/.test(className)) continue
      const prefix = match[1] ?? match[2]
      for (const name of await client.readPasswordSettings(className.trim()))
        this.#passwordSettings.add(prefix === undefined ? name : `${prefix}.${name}`)
    }
  }

  /** Returns the config without its passwords. */
  mask(config: ConnectorConfig): ConnectorConfig {
    return replaceSecrets(config, () => CONNECTOR_MASK, this.#passwordSettings)
  }

  /** Stores the passwords of a config, and returns it with references. A stored password never changes, so Undo works. */
  async storeSecrets(config: ConnectorConfig, { isDraft = false } = {}): Promise<ConnectorConfig> {
    const signal = AbortSignal.timeout(TYPES_TIMEOUT_MS)
    await Promise.allSettled(
      this.#endpoints().map((endpoint) => this.loadTypes(new ConnectClient(endpoint, signal), [config])),
    )
    const stored = this.#secrets()
    const added = new Map<string, string>()
    const toReference = (secret: string, setting: string) => {
      const prefix = toNamePrefix(config, setting)
      const suffix = `-${isDraft ? DRAFT_SCOPE : this.#scopeOf(config, setting)}`
      const [name = prefix + randomBytes(6).toString('hex') + suffix] =
        [...stored].find(
          ([each, value]) => each.startsWith(prefix) && each.endsWith(suffix) && value === secret,
        ) ?? []
      if (!stored.has(name)) added.set(name, secret)
      return `\${loupe:${name}}`
    }
    const result = mapValues(replaceSecrets(config, toReference, this.#passwordSettings), (value, setting) =>
      value.replace(STORED_SECRET, (reference, name: string) => {
        const secret = stored.get(name)
        return !isDraft && secret !== undefined && readScope(name) === DRAFT_SCOPE
          ? toReference(secret, setting)
          : reference
      }),
    )
    if (stored.size + added.size > MAX_STORED_SECRETS)
      throw new AppError(
        'invalid-input',
        `A connection can store at most ${MAX_STORED_SECRETS} connector passwords. Use a reference such as \${file:PATH:KEY}.`,
      )
    for (const [name, secret] of added) await this.#store.putConnectorSecret(this.#connectionId, name, secret)
    return result
  }

  /** Replaces the references that the secret store knows. */
  resolve(config: ConnectorConfig): ConnectorConfig {
    const stored = this.#secrets()
    return mapValues(config, (value) =>
      value.replace(STORED_SECRET, (reference, name: string) => stored.get(name) ?? reference),
    )
  }

  /**
   * Replaces each mask with the password of the current config.
   * @throws AppError with code `invalid-input` if a mask or a reference has no password, or one for something else.
   */
  unmask(config: ConnectorConfig, current: ConnectorConfig | null): ConnectorConfig {
    const masked = this.mask(current ?? {})
    const resolved = this.resolve(config)
    return mapValues(config, (value, name) => {
      if (!this.#isInScope(config, name, current))
        throw new AppError(
          'invalid-input',
          `The password in ${name} was saved for another connector or server. Enter it again.`,
        )
      if (value === masked[name]) return current?.[name] ?? value
      if (value.includes(CONNECTOR_MASK) || value === '[hidden]' || resolved[name]?.match(STORED_SECRET))
        throw new AppError('invalid-input', `Loupe does not have the password in ${name}. Enter it again.`)
      return value
    })
  }

  /** Returns an unmasked config in the form that this worker needs. */
  async prepare(client: ConnectClient, config: ConnectorConfig): Promise<ConnectorConfig> {
    if (client.endpoint.isBuiltIn !== true) return this.resolve(config)
    const text = JSON.stringify(config)
    const used = [...this.#secrets()].filter(([name]) => text.includes(name))
    if (used.length > 0)
      await client.send({ method: 'PUT', path: 'loupe/secrets', body: Object.fromEntries(used) })
    return config
  }

  /** Removes the passwords of a config from a message or a trace. */
  hide(text: string, config: ConnectorConfig): string {
    const resolved = this.resolve(config)
    return hideSecrets(text, [
      ...listSecrets(resolved, this.#passwordSettings),
      ...Object.entries(resolved).flatMap(([name, value]) => listSecretParts(name, value)),
    ])
  }

  #scopeOf(config: ConnectorConfig, setting: string): string {
    const text = JSON.stringify([config['name'], setting, describeRecipient(this.mask(config), setting)])
    return createHash('sha256').update(text).digest('hex').slice(0, 16)
  }

  #isInScope(config: ConnectorConfig, setting: string, current: ConnectorConfig | null): boolean {
    const value = config[setting] ?? ''
    const hasSameRecipient = () =>
      current === null ||
      describeRecipient(this.mask(config), setting) === describeRecipient(this.mask(current), setting)
    if (value.includes(CONNECTOR_MASK) && !hasSameRecipient()) return false
    // The runtime also accepts `${loupe:PATH:NAME}`.
    return [...value.matchAll(/\$\{loupe:([^}]*)/g)].every(([, path = '']) => {
      const name = path.slice(path.lastIndexOf(':') + 1)
      const scope = readScope(name)
      if (scope === DRAFT_SCOPE || !this.#secrets().has(name)) return true
      if (scope !== undefined) return scope === this.#scopeOf(config, setting)
      // Earlier releases stored no scope.
      return (
        (name.startsWith(toNamePrefix(config, setting)) || current?.[setting]?.includes(name) === true) &&
        hasSameRecipient()
      )
    })
  }

  #secrets(): ReadonlyMap<string, string> {
    return this.#store.connectorSecrets(this.#connectionId)
  }
}

function toNamePrefix(config: ConnectorConfig, setting: string): string {
  return `${config['name'] ?? 'connector'}.${setting}.`.replaceAll(/[^\w.-]/g, '_')
}

function readScope(name: string): string | undefined {
  return /-(\w+)$/.exec(name)?.[1]
}

function mapValues(config: ConnectorConfig, map: (value: string, name: string) => string): ConnectorConfig {
  return Object.fromEntries(Object.entries(config).map(([name, value]) => [name, map(value, name)]))
}
