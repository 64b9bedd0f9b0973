/**
 * Opens the Connect clusters of a connection, and keeps passwords out of everything that Loupe stores or shows. A
 * typed password goes to the secret store and becomes `${loupe:NAME}`. The built-in runtime resolves this reference
 * itself; any other worker receives the password.
 */
import { randomBytes } from 'node:crypto'
import { hideSecrets } from '#broker/ecosystem/connect/index'
import type { ConnectorConfig } from '#contract/connect'
import { AppError } from '#contract/errors'
import {
  CONNECTOR_MASK,
  listSecrets,
  maskSecrets,
  replaceSecrets,
  STORED_SECRET,
} from '#contract/logic/connector-secrets'
import type { ConnectionId } from '#contract/values'
import type { SecretStore } from '../../../store/secret-store.ts'
import type { ClusterAccess } from '../cluster/cluster-access.ts'
import { ConnectClient, type ConnectEndpoint } from './connect-client.ts'

/** For each connection. The built-in runtime has the same limit. */
const MAX_STORED_SECRETS = 1_000

export interface ClusterAndConnectAccess extends ClusterAccess {
  /** Returns the Kafka Connect clusters of a connection. It contacts none of them. */
  connect(connectionId: ConnectionId): ConnectAccess
}

export class ConnectAccess {
  readonly #connectionId: ConnectionId
  readonly #store: SecretStore
  readonly #endpoints: () => readonly ConnectEndpoint[]

  constructor(connectionId: ConnectionId, store: SecretStore, endpoints: () => readonly ConnectEndpoint[]) {
    this.#connectionId = connectionId
    this.#store = store
    this.#endpoints = endpoints
  }

  /** @throws AppError with code `unsupported` or `not-found` if the connection does not have this URL. */
  open(url: string | undefined, signal: AbortSignal): ConnectClient {
    const endpoints = this.#endpoints()
    if (endpoints.length === 0)
      throw new AppError(
        'unsupported',
        'The connection has no Kafka Connect URL. Add one in its settings, or pass --connect-url with --bootstrap.',
      )
    const withoutSlash = (text: string) => text.replace(/\/$/, '')
    const endpoint = endpoints.find(
      (each) => url === undefined || withoutSlash(each.url) === withoutSlash(url),
    )
    if (endpoint === undefined)
      throw new AppError('not-found', `${url} is not a Kafka Connect URL of the connection.`)
    return new ConnectClient(endpoint, signal)
  }

  /** Stores the passwords of a config, and returns it with references. A stored password never changes, so Undo works. */
  async storeSecrets(config: ConnectorConfig): Promise<ConnectorConfig> {
    const stored = this.#secrets()
    const added = new Map<string, string>()
    const result = replaceSecrets(config, (secret, setting) => {
      const prefix = `${config['name'] ?? 'connector'}.${setting}.`.replaceAll(/[^\w.-]/g, '_')
      const [name = prefix + randomBytes(3).toString('hex')] =
        [...stored].find(([each, value]) => each.startsWith(prefix) && value === secret) ?? []
      if (!stored.has(name)) added.set(name, secret)
      return `\${loupe:${name}}`
    })
    if (stored.size + added.size > MAX_STORED_SECRETS)
      throw new AppError(
        'invalid-input',
        `A connection keeps at most ${MAX_STORED_SECRETS} passwords of connectors. Use a reference such as \${file:PATH:KEY}.`,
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
   * @throws AppError with code `invalid-input` if a mask or a reference has no password.
   */
  unmask(config: ConnectorConfig, current: ConnectorConfig | null): ConnectorConfig {
    const masked = maskSecrets(current ?? {})
    const resolved = this.resolve(config)
    return mapValues(config, (value, name) => {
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
    return hideSecrets(text, listSecrets(this.resolve(config)))
  }

  #secrets(): ReadonlyMap<string, string> {
    return this.#store.connectorSecrets(this.#connectionId)
  }
}

function mapValues(config: ConnectorConfig, map: (value: string, name: string) => string): ConnectorConfig {
  return Object.fromEntries(Object.entries(config).map(([name, value]) => [name, map(value, name)]))
}
