/**
 * The `connections` service. It gives all other services access to clusters: it keeps one Kafka client per connection
 * in use, and enforces the read-only and confirmation settings. The services connect to the local cluster over TCP,
 * like any other client.
 */
import { randomUUID } from 'node:crypto'
import { type ClientAccess, KafkaClient, type KafkaClientOptions, KafkaError, securedNetwork } from '#broker'
import type { Clock } from '#broker/base/clock'
import { describeError, type Logger } from '#broker/base/logger'
import type { HttpEndpoint } from '#broker/http/http-client'
import type { AppServices } from '#contract'
import {
  type ConnectionInput,
  type ConnectionProfile,
  type ConnectionState,
  NO_CONNECTION_SECURITY,
  SecretName,
  securityFolderOf,
} from '#contract/connections'
import { AppError } from '#contract/errors'
import { type MaskingRules } from '#contract/settings'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { MAX_PROFILES, type ProfileStore } from '../../store/profile-store.ts'
import { type SecretStore, withChanges } from '../../store/secret-store.ts'
import type { ClusterAccess, ClusterAddress, GuardedChange, RecordActivity } from '../cluster-access.ts'
import { watchEvents } from '../watch.ts'
import { clientAccessOf, registryAddressOf } from './client-access.ts'
import { connectionTransfer } from './connection-transfer.ts'
import { type BrokerAddress, diagnoseBrokers } from './diagnose-brokers.ts'
import { kafkaVersionOf } from './kafka-version.ts'
import { separateSecrets } from './separate-secrets.ts'
import { testConnection } from './test-connection.ts'

/** Time between health checks of a connection in use. */
const PROBE_INTERVAL_MS = 5_000

/** Timeout of one health check. */
const PROBE_TIMEOUT_MS = 4_000

/** A client is closed if it is not used for this time. */
const IDLE_CLOSE_MS = 10 * 60_000

const CLIENT_ID = 'loupe'

/** Errors that mean the cluster rejected the credentials. */
const AUTHENTICATION_ERRORS: ReadonlySet<string> = new Set([
  'SASL_AUTHENTICATION_FAILED',
  'UNSUPPORTED_SASL_MECHANISM',
])

interface OpenClient {
  readonly client: KafkaClient
  readonly bootstrapServers: string
  readonly access: ClientAccess | null
  /** The schema registry endpoint. It is cached, because building it reads key store files. */
  registry?: HttpEndpoint
  /** The brokers that the last successful health check found. */
  brokers: readonly BrokerAddress[]
  lastUsedMs: number
  /** The health check in progress. */
  probe: Promise<void> | null
  /**
   * True after the cluster has rejected the credentials. No request is sent until the user calls `retry`, because more
   * failed logins could lock the account.
   */
  isRejected: boolean
}

export interface ConnectionsOptions {
  readonly profiles: ProfileStore
  readonly secrets: SecretStore
  readonly runtime: KafkaClientOptions['runtime'] & { readonly clock: Clock }
  readonly logger: Logger
  /** Address of the local cluster; empty while it is stopped. */
  readonly localBootstrapServers: () => string
  /** The schema registry of the local cluster; null while it is not running. */
  readonly localSchemaRegistry: () => HttpEndpoint | null
  /** The folder with the client settings of the local cluster; undefined without security. */
  readonly localSecurityFolder: () => string | undefined
  /** The credentials for the local cluster; null without security. */
  readonly localAccess: () => ClientAccess | null
  /** Returns the masking rules, or undefined while masking is off. */
  readonly masking: () => MaskingRules | undefined
  readonly recordActivity: RecordActivity
}

export class Connections implements ClusterAccess {
  readonly #options: ConnectionsOptions
  readonly #openClients = new Map<ConnectionId, OpenClient>()
  readonly #states = new Map<ConnectionId, ConnectionState>()
  readonly #listeners = new Set<(state: ConnectionState) => void>()
  readonly #stopProbing: () => void
  /** Time of the last periodic health check. */
  #checkedAtMs: number

  constructor(options: ConnectionsOptions) {
    this.#options = options
    this.#checkedAtMs = options.runtime.clock.nowMs()
    this.#stopProbing = options.runtime.clock.every(PROBE_INTERVAL_MS, () => this.#probeAll())
  }

  get service(): AppServices['connections'] {
    return {
      list: async () => this.profiles(),
      save: (input) => this.#save(input),
      ...connectionTransfer({
        profiles: () => this.profiles(),
        secretsOf: (id) => this.#options.secrets.get(id),
        save: (input) => this.#save(input),
      }),
      remove: async ({ connectionId }) => this.#remove(connectionId),
      test: (input, { signal }) => {
        const { id, secrets, ...settings } = separateSecrets(input)
        const saved = id === undefined ? {} : this.#options.secrets.get(id)
        const { runtime } = this.#options
        return testConnection({ ...settings, secrets: withChanges(saved, secrets), runtime, signal })
      },
      diagnose: ({ connectionId }, { signal }) => {
        const { access } = this.address(connectionId)
        return diagnoseBrokers(
          this.#addressesOf(connectionId),
          { runtime: this.#runtimeWith(access), signal },
          access,
        )
      },
      retry: async ({ connectionId }) => {
        const openClient = this.#openClients.get(connectionId)
        if (openClient !== undefined) openClient.isRejected = false
        this.client(connectionId)
        await this.#probe(connectionId)
        return this.#stateOf(connectionId)
      },
      watch: (_input, { signal }) => this.#watch(signal),
    }
  }

  client(connectionId: ConnectionId): KafkaClient {
    const { bootstrapServers, name } = this.#profile(connectionId)
    if (bootstrapServers === '') {
      throw new AppError('not-connected', `${name} is not running. Start it on the Local cluster page.`, {
        isRetriable: true,
      })
    }
    const openClient = this.#openClients.get(connectionId)
    if (openClient !== undefined && openClient.bootstrapServers === bootstrapServers) {
      openClient.lastUsedMs = this.#options.runtime.clock.monotonicMs()
      if (!openClient.isRejected) return openClient.client
      // The UI polls regularly, and each request would resend the rejected credentials.
      throw new AppError(
        'not-connected',
        this.#stateOf(connectionId).error ?? `${name} rejects the credentials.`,
      )
    }
    this.#close(connectionId)
    const access = this.#accessOf(connectionId)
    const client = new KafkaClient({
      bootstrapServers: serversOf({ bootstrapServers }),
      clientId: CLIENT_ID,
      runtime: this.#runtimeWith(access),
      logger: this.#options.logger.child(connectionId),
    })
    const lastUsedMs = this.#options.runtime.clock.monotonicMs()
    this.#openClients.set(connectionId, {
      client,
      bootstrapServers,
      access,
      brokers: [],
      lastUsedMs,
      probe: null,
      isRejected: false,
    })
    this.#emit({ ...this.#stateOf(connectionId), state: 'connecting', error: null })
    void this.#probe(connectionId)
    return client
  }

  address(connectionId: ConnectionId): ClusterAddress {
    this.client(connectionId) // this also starts the periodic checks of the connection
    const profile = this.#profile(connectionId)
    return {
      bootstrapServers: serversOf(profile),
      access: this.#openClients.get(connectionId)?.access ?? null,
      schemaRegistry: this.#registryOf(profile),
      securityFolder: securityFolderOf(profile),
      masking: this.#options.masking(),
    }
  }

  #registryOf({ id, schemaRegistry: url, security }: ConnectionProfile): HttpEndpoint | null {
    if (id === LOCAL_CONNECTION_ID) return this.#options.localSchemaRegistry()
    const openClient = this.#openClients.get(id)
    if (openClient === undefined || url === null) return null
    openClient.registry ??= registryAddressOf(url, security, this.#options.secrets.get(id))
    return openClient.registry
  }

  guard(change: GuardedChange): void {
    const { guard, name } = this.#profile(change.connectionId)
    const { confirmation } = change
    if (guard === 'readOnly') {
      throw new AppError(
        'read-only',
        `${name} is read-only. Change the mode of the connection to ${change.action}.`,
      )
    }
    const isConfirmed =
      guard === 'open' || (guard === 'ask' ? Boolean(confirmation) : confirmation === change.objectName)
    if (isConfirmed) return
    const instruction = guard === 'typed' ? `type its name, ${change.objectName}` : 'confirm it'
    throw new AppError('confirmation-required', `To ${change.action} on ${name}, ${instruction}.`, {
      detail: { guard, objectName: change.objectName },
    })
  }

  readonly record: RecordActivity = (entry) => this.#options.recordActivity(entry)

  /** The name of a connection. @throws AppError not-found. */
  nameOf(connectionId: ConnectionId): string {
    return this.#profile(connectionId).name
  }

  /** The connections whose clusters respond, and the local cluster while it runs. */
  connectedIds(): ConnectionId[] {
    return this.profiles()
      .filter(({ id, bootstrapServers }) =>
        id === LOCAL_CONNECTION_ID ? bootstrapServers !== '' : this.#stateOf(id).state === 'connected',
      )
      .map(({ id }) => id)
  }

  /** Returns the local cluster first, and then the saved connections by name. */
  profiles(): ConnectionProfile[] {
    const saved = this.#options.profiles.all().map((profile) => ({
      ...profile,
      savedSecrets: SecretName.options.filter((name) => name in this.#options.secrets.get(profile.id)),
    }))
    return [this.#localProfile(), ...saved]
  }

  /** Call this when the local cluster has started, stopped or changed its ports. */
  localClusterChanged(): void {
    const openClient = this.#openClients.get(LOCAL_CONNECTION_ID)
    const address = this.#options.localBootstrapServers()
    // Keep the client if one of its bootstrap servers is still valid: it discovers the other brokers from the metadata.
    if (openClient !== undefined && !sharesAddress(openClient.bootstrapServers, address))
      this.#close(LOCAL_CONNECTION_ID)
    if (address === '') this.#emit(idleState(LOCAL_CONNECTION_ID))
    else if (this.#stateOf(LOCAL_CONNECTION_ID).state !== 'connected') void this.#probe(LOCAL_CONNECTION_ID)
  }

  async dispose(): Promise<void> {
    this.#stopProbing()
    const clients = [...this.#openClients.values()].map(({ client }) => client.close())
    this.#openClients.clear()
    await Promise.all(clients) // bounded: one promise per open client
  }

  #localProfile(): ConnectionProfile {
    return {
      id: LOCAL_CONNECTION_ID,
      name: 'Local cluster',
      kind: 'local',
      bootstrapServers: this.#options.localBootstrapServers(),
      color: 0,
      environment: 'development',
      guard: 'open',
      schemaRegistry: this.#options.localSchemaRegistry()?.url ?? null,
      securityFolder: this.#options.localSecurityFolder(),
      security: NO_CONNECTION_SECURITY,
      savedSecrets: [],
    }
  }

  #profile(id: ConnectionId): ConnectionProfile {
    const profile = id === LOCAL_CONNECTION_ID ? this.#localProfile() : this.#options.profiles.get(id)
    if (profile === undefined)
      throw new AppError('not-found', `The connection ${id} does not exist. It may have been removed.`)
    return profile
  }

  /**
   * Returns the client settings. Marks the connection as failed if they are invalid.
   * @throws AppError invalid-input.
   */
  #accessOf(id: ConnectionId): ClientAccess | null {
    if (id === LOCAL_CONNECTION_ID) return this.#options.localAccess()
    try {
      return clientAccessOf(this.#profile(id).security, this.#options.secrets.get(id))
    } catch (error) {
      this.#emit({ ...idleState(id), state: 'failed', error: describeError(error) })
      throw error
    }
  }

  #runtimeWith(access: ClientAccess | null): ConnectionsOptions['runtime'] {
    const { runtime } = this.#options
    return access === null ? runtime : { ...runtime, network: securedNetwork(runtime, access) }
  }

  async #save(inputWithSecrets: ConnectionInput): Promise<ConnectionProfile> {
    const { secrets, ...input } = separateSecrets(inputWithSecrets)
    const { profiles } = this.#options
    if (input.id === LOCAL_CONNECTION_ID)
      throw new AppError(
        'invalid-input',
        'The local cluster cannot be edited here. Its settings are on the Local cluster page.',
      )
    if (input.id !== undefined) this.#profile(input.id)
    else if (profiles.all().length >= MAX_PROFILES)
      throw new AppError('invalid-input', `At most ${MAX_PROFILES} connections can be saved.`)
    const isTaken = this.profiles().some(
      (existingProfile) => existingProfile.name === input.name && existingProfile.id !== input.id,
    )
    if (isTaken)
      throw new AppError('invalid-input', `Another connection is already named ${input.name}.`, {
        detail: { path: 'name' },
      })
    const id = input.id ?? ConnectionId.parse(randomUUID())
    await this.#options.secrets.put(id, secrets)
    profiles.put({ ...input, id, kind: 'remote', savedSecrets: [] })
    this.#close(id)
    return this.profiles().find((profile) => profile.id === id) ?? this.#profile(id)
  }

  #remove(id: ConnectionId): Record<string, never> {
    if (id === LOCAL_CONNECTION_ID)
      throw new AppError('invalid-input', 'The local cluster cannot be removed.')
    this.#profile(id)
    this.#options.profiles.remove(id)
    this.#options.secrets.remove(id)
    this.#close(id)
    this.#states.delete(id)
    return {}
  }

  #close(id: ConnectionId): void {
    const openClient = this.#openClients.get(id)
    if (openClient === undefined) return
    this.#openClients.delete(id)
    openClient.client
      .close()
      .catch((error: unknown) =>
        this.#options.logger.warn('closing a client failed', { connection: id, error: describeError(error) }),
      )
    this.#emit(idleState(id))
  }

  async *#watch(signal: AbortSignal): AsyncGenerator<ConnectionState> {
    for (const { id } of this.profiles()) yield this.#stateOf(id)
    yield* watchEvents<ConnectionState>((listener) => {
      this.#listeners.add(listener)
      return () => void this.#listeners.delete(listener)
    }, signal)
  }

  #stateOf(id: ConnectionId): ConnectionState {
    return this.#states.get(id) ?? idleState(id)
  }

  #emit(state: ConnectionState): void {
    if (JSON.stringify(this.#states.get(state.id)) === JSON.stringify(state)) return
    this.#states.set(state.id, state)
    for (const listener of this.#listeners) listener(state)
  }

  /** Returns the known brokers, and the bootstrap servers that are not the address of a known broker. */
  #addressesOf(id: ConnectionId): readonly BrokerAddress[] {
    this.client(id)
    const brokers = this.#openClients.get(id)?.brokers ?? []
    const knownAddresses = new Set(brokers.map(({ address }) => address))
    const otherAddresses = serversOf(this.#profile(id)).filter((address) => !knownAddresses.has(address))
    return [...brokers, ...otherAddresses.map((address) => ({ brokerId: null, address }))]
  }

  #nextCheckMs(): number {
    const nowMs = this.#options.runtime.clock.nowMs()
    const sinceMs = nowMs - this.#checkedAtMs
    return nowMs + PROBE_INTERVAL_MS - (sinceMs % PROBE_INTERVAL_MS)
  }

  #probeAll(): void {
    this.#checkedAtMs = this.#options.runtime.clock.nowMs()
    const nowMs = this.#options.runtime.clock.monotonicMs()
    for (const [id, openClient] of this.#openClients) {
      if (nowMs - openClient.lastUsedMs > IDLE_CLOSE_MS) this.#close(id)
      else if (!openClient.isRejected) void this.#probe(id)
    }
  }

  /** Checks whether the cluster responds. Parallel calls share one check. */
  #probe(id: ConnectionId): Promise<void> {
    const openClient = this.#openClients.get(id)
    if (openClient === undefined) return Promise.resolve()
    openClient.probe ??= this.#checkHealth(id, openClient).finally(() => {
      openClient.probe = null
    })
    return openClient.probe
  }

  async #checkHealth(id: ConnectionId, openClient: OpenClient): Promise<void> {
    try {
      const cluster = await openClient.client.admin.describeCluster({ timeoutMs: PROBE_TIMEOUT_MS })
      if (this.#openClients.get(id) !== openClient) return
      openClient.isRejected = false
      openClient.brokers = cluster.brokers.map(({ brokerId, host, port }) => ({
        brokerId,
        address: `${host}:${port}`,
      }))
      this.#emit({
        id,
        state: 'connected',
        clusterId: cluster.clusterId,
        brokerCount: cluster.brokers.length,
        upBrokerCount: cluster.brokers.filter(({ isFenced }) => !isFenced).length,
        kafkaVersion: kafkaVersionOf(cluster.features),
        error: null,
        failingSinceMs: null,
        nextCheckMs: null,
      })
    } catch (error) {
      if (this.#openClients.get(id) !== openClient) return
      openClient.isRejected = error instanceof KafkaError && AUTHENTICATION_ERRORS.has(error.errorName)
      const previousState = this.#stateOf(id)
      const failingSinceMs =
        previousState.state === 'connected'
          ? this.#options.runtime.clock.nowMs()
          : previousState.failingSinceMs
      this.#emit({
        ...idleState(id),
        state: 'failed',
        error: describeError(error),
        failingSinceMs,
        nextCheckMs: openClient.isRejected ? null : this.#nextCheckMs(),
      })
    }
  }
}

function serversOf({ bootstrapServers }: Pick<ConnectionProfile, 'bootstrapServers'>): string[] {
  return bootstrapServers.split(',').map((server) => server.trim())
}

function idleState(id: ConnectionId): ConnectionState {
  return {
    id,
    state: 'idle',
    clusterId: null,
    brokerCount: 0,
    upBrokerCount: 0,
    kafkaVersion: null,
    error: null,
    failingSinceMs: null,
    nextCheckMs: null,
  }
}

function sharesAddress(addresses: string, otherAddresses: string): boolean {
  const otherSet = new Set(otherAddresses.split(','))
  return addresses.split(',').some((address) => address !== '' && otherSet.has(address))
}
