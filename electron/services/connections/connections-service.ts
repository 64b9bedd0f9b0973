/**
 * The `connections` service. It gives all other services access to clusters: it keeps one `ClusterView` for each
 * connection that is in use. The services connect to the local cluster over TCP, like any other client.
 */

import { isDeepStrictEqual } from 'node:util'
import { delay, describeError } from '#broker/base'
import { type ClientAccess, createSecuredNetwork } from '#broker/client'
import { forgetAccessTokens, type HttpEndpoint } from '#broker/system'
import type { AppServices } from '#contract'
import {
  type ConnectionProfile,
  type ConnectionSecrets,
  getClientConfigFolder,
  SecretName,
} from '#contract/app/connections'
import type { MaskingRules } from '#contract/app/settings'
import { AppError } from '#contract/errors'
import type { ConnectionTraffic } from '#contract/types/traffic'
import { type ConnectionId, fromAssistantId, isLocalId, withoutVariant } from '#contract/values'
import {
  type ClusterAccess,
  type ClusterAddress,
  ClusterView,
  ConnectAccess,
  type ConnectEndpoint,
  type EngineService,
  type LocalConnection,
  logIn,
  type RecordActivity,
  type RecordAhead,
} from '../../engines/cluster/index.ts'
import { derivePlaceholderKey } from '../../engines/mask/index.ts'
import { mergeSecrets } from '../../store/secret-store.ts'
import {
  buildClientAccess,
  buildConnectEndpoints,
  buildEngineEndpoint,
  buildRegistryEndpoint,
} from './client-access.ts'
import { ConnectionStates } from './connection-states.ts'
import { createConnectionTransfer } from './connection-transfer.ts'
import { type BrokerAddress, diagnoseBrokers } from './diagnose-brokers.ts'
import { withGlue } from './glue-endpoint.ts'
import { HealthChecker } from './health-checker.ts'
import { KeepAwake } from './keep-awake.ts'
import { discoverClusters } from './kubernetes/discover-clusters.ts'
import {
  type ConnectionsOptions,
  createIdleState,
  haveCommonAddress,
  type OpenClient,
  splitBootstrapServers,
  toLocalProfile,
} from './open-client.ts'
import { ProfileWriter } from './profile-writer.ts'
import { RemoteTraffic } from './remote-traffic.ts'
import { runLoginPrograms } from './run-login-programs.ts'
import { separateSecrets } from './separate-secrets.ts'
import { TemporaryConnections } from './temporary-connections.ts'
import { testConnection } from './test-connection.ts'

/** A client is closed after it has been idle for this long. */
const IDLE_CLOSE_MS = 10 * 60_000

/** A remote connection that nothing needs for this long closes its sockets, and is no longer checked. */
const REST_AFTER_MS = 30_000

const TRAFFIC_INTERVAL_MS = 1_000
/** The first checks are closer together, so that the threads log in right after the cluster's first answer. */
const FIRST_CHECKS = { count: 20, intervalMs: 100 }

const CLIENT_ID = 'loupe'

export class Connections implements ClusterAccess {
  /** The Connect workers that this machine runs for saved connections. */
  readonly ownWorkers = new Map<ConnectionId, ConnectEndpoint>()
  readonly #options: ConnectionsOptions
  readonly #traffic = new Map<ConnectionId, RemoteTraffic>()
  readonly keepAwake = new KeepAwake()
  readonly #openClients = new Map<ConnectionId, OpenClient>()
  readonly #states: ConnectionStates = new ConnectionStates({
    roundMsOf: (id) => this.peek(id)?.roundMs ?? 0,
    listSilentBrokers: (id) => this.peek(id)?.silentBrokers ?? [],
    isTemporary: (id) => this.#temporaryConnections.get(id) !== undefined,
  })
  readonly #editListeners: ((connectionId: ConnectionId) => void)[] = []
  readonly #showListeners: ((address: ClusterAddress, signal: AbortSignal) => void)[] = []
  readonly #temporaryConnections = new TemporaryConnections()
  readonly #writer: ProfileWriter
  readonly #health: HealthChecker

  constructor(options: ConnectionsOptions) {
    this.#options = options
    this.#writer = new ProfileWriter(options, this, (id) => {
      this.#closeClient(id)
      for (const listener of this.#editListeners) listener(id)
    })
    this.#health = new HealthChecker({
      clock: options.runtime.clock,
      openClients: this.#openClients,
      states: this.#states,
      findLocal: (id) => this.#findLocal(id),
      onRound: () => this.#checkAllClients(),
    })
  }

  get service(): Omit<AppServices['connections'], 'uses'> {
    return {
      list: async () => this.profiles(),
      save: (input) => this.#save(input),
      ...createConnectionTransfer({
        profiles: () => this.profiles(),
        getSecrets: (id) => this.#options.secrets.get(id),
        save: (input) => this.#save(input),
      }),
      attach: async (input) => {
        const { profile, haveSecretsChanged } = this.#temporaryConnections.attach(input, this.profiles())
        if (haveSecretsChanged || this.#openClients.get(profile.id)?.areCredentialsRejected)
          this.#closeClient(profile.id)
        return profile
      },
      remove: async ({ connectionId }) => this.#remove(connectionId),
      test: (input, { signal }) => {
        const { id, secrets, ...settings } = separateSecrets(input)
        const savedSecrets = id === undefined ? {} : this.#secretsOf(id)
        const { runtime } = this.#options
        return testConnection({
          ...settings,
          supplied: input.supplied,
          secrets: mergeSecrets(savedSecrets, secrets),
          // The profile of a local cluster has no login, and this one must not go to another address.
          ...(id !== undefined &&
            isLocalId(id) &&
            settings.bootstrapServers === this.profileOf(id).bootstrapServers && {
              localAddress: this.address(id),
            }),
          runtime,
          signal,
        })
      },
      logIn: async ({ connectionId }, { signal }) => {
        const kubernetes = this.profileOf(connectionId).security.kubernetes
        await runLoginPrograms(this.address(connectionId).access, { kubernetes, signal })
        return {}
      },
      discover: (scope, { signal }) => discoverClusters({ ...scope, signal }),
      diagnose: ({ connectionId }, { signal }) => {
        const { access } = this.address(connectionId)
        return diagnoseBrokers(
          this.#addressesToDiagnose(connectionId),
          { runtime: this.#createRuntime(access), signal },
          access,
        )
      },
      retry: async ({ connectionId }) => {
        forgetAccessTokens()
        if (this.isDisconnected(connectionId)) this.#states.set(createIdleState(connectionId))
        this.#traffic.get(connectionId)?.order('connect')
        this.#traffic.get(connectionId)?.link.brokers.clear()
        await this.#writer.renewCredentials(connectionId)
        const openClient = this.#openClients.get(connectionId)
        if (openClient !== undefined) openClient.areCredentialsRejected = false
        this.client(connectionId).forget()
        await this.#health.check(connectionId)
        return this.#states.get(connectionId)
      },
      disconnect: async ({ connectionId }) => this.#disconnect(connectionId),
      keepHistory: async ({ connectionId, isOn }) => {
        const profile = this.#options.profiles.get(connectionId)
        if (profile === undefined)
          throw new AppError('not-found', 'History is available only for saved connections.')
        this.#options.profiles.put({ ...profile, keepsHistory: isOn })
        return {}
      },
      traffic: ({ connectionId }, { signal }) => this.#watchTraffic(connectionId, signal),
      watch: (_input, { signal }) => this.#states.watch(this.profiles(), signal),
    }
  }

  /** A window learns of a connection that a command has added from its first state. */
  async #save(input: Parameters<AppServices['connections']['save']>[0]): Promise<ConnectionProfile> {
    const profile = await this.#writer.save(input)
    this.#states.set(this.#states.get(profile.id))
    return profile
  }

  client(id: ConnectionId): ClusterView {
    const connectionId = fromAssistantId(id) ?? id
    const { bootstrapServers, name } = this.profileOf(connectionId)
    if (bootstrapServers === '') {
      throw new AppError('not-connected', `${name} is not running. Start it on the Local clusters page.`, {
        isRetriable: true,
      })
    }
    this.#throwIfDisconnected(connectionId)
    const openClient = this.#openClients.get(connectionId)
    if (openClient !== undefined && openClient.bootstrapServers === bootstrapServers) {
      openClient.lastUsedAtMs = this.#options.runtime.clock.monotonicMs()
      if (openClient.isResting) {
        openClient.isResting = false
        this.#startConnecting(connectionId)
      }
      if (!openClient.areCredentialsRejected) return openClient.client
      // Fail without contacting the cluster. The UI polls regularly, and each of its requests would send the rejected
      // credentials again.
      throw new AppError(
        'not-connected',
        this.#states.get(connectionId).error ?? `${name} rejects the credentials.`,
      )
    }
    this.#closeClient(connectionId)
    const access = this.#buildAccess(connectionId)
    this.#traffic.get(connectionId)?.renewLogin()
    const client = new ClusterView({
      link: isLocalId(connectionId) ? null : this.trafficOf(connectionId).link,
      onAclChange: () => {
        for (const openClient of this.#openClients.values()) openClient.client.noteAclChange()
      },
      bootstrapServers: splitBootstrapServers({ bootstrapServers }),
      clientId: CLIENT_ID,
      runtime: this.#createRuntime(access),
      logger: this.#options.logger.child(connectionId),
    })
    const lastUsedAtMs = this.#options.runtime.clock.monotonicMs()
    this.#openClients.set(connectionId, {
      client,
      bootstrapServers,
      access,
      brokers: [],
      lastUsedAtMs,
      isResting: false,
      pendingHealthCheck: null,
      areCredentialsRejected: false,
    })
    this.#startConnecting(connectionId)
    return client
  }

  /** Returns the view of a connection that has one, without connecting. */
  peek(id: ConnectionId): ClusterView | undefined {
    return this.#openClients.get(fromAssistantId(id) ?? id)?.client
  }

  /** Calls `listener` when a window shows a remote connection that has just been reached. */
  onShown(listener: (address: ClusterAddress, signal: AbortSignal) => void): void {
    this.#showListeners.push(listener)
  }

  /** True if windows have shown a remote connection, and none does. */
  isHidden(id: ConnectionId): boolean {
    return this.#traffic.get(id)?.isHidden === true
  }

  keepsHistory(id: ConnectionId): boolean {
    return this.#options.profiles.get(id)?.keepsHistory === true
  }

  connectKept(isKept: (id: ConnectionId) => boolean): void {
    for (const { id } of this.#options.profiles.all().filter((profile) => isKept(profile.id))) {
      try {
        this.client(id)
      } catch {
        // The state of the connection has the error.
      }
    }
  }

  isDisconnected(id: ConnectionId): boolean {
    return this.#states.get(id).state === 'disconnected'
  }

  /** True if the last check of an open connection has failed. */
  hasFailed(id: ConnectionId): boolean {
    return this.#states.get(id).state === 'failed'
  }

  trafficOf(id: ConnectionId): RemoteTraffic {
    const known = this.#traffic.get(id)
    if (known !== undefined) return known
    const traffic = new RemoteTraffic(this.#options.runtime.clock)
    this.#options.watchBrokers?.(traffic.link.brokers)
    traffic.link.brokers.onChange(() => this.#health.noteBrokerChange(id))
    this.#traffic.set(id, traffic)
    return traffic
  }

  #startConnecting(id: ConnectionId): void {
    this.#states.set({ ...this.#states.get(id), state: 'connecting', error: null })
    void this.#health.check(id)
  }

  #throwIfDisconnected(id: ConnectionId): void {
    if (this.isDisconnected(id))
      throw new AppError(
        'not-connected',
        `Loupe is disconnected from ${this.profileOf(id).name}. Choose Connect in the app.`,
      )
  }

  #disconnect(id: ConnectionId): Record<string, never> {
    if (this.profileOf(id).kind === 'local')
      throw new AppError(
        'invalid-input',
        'You cannot disconnect from a local cluster. Stop the cluster instead.',
      )
    for (const listener of this.#editListeners) listener(id)
    this.trafficOf(id).order('disconnect')
    this.#closeClient(id)
    this.#states.set({ ...createIdleState(id), state: 'disconnected' })
    return {}
  }

  async *#watchTraffic(id: ConnectionId, signal: AbortSignal): AsyncGenerator<ConnectionTraffic> {
    this.profileOf(id)
    signal.throwIfAborted()
    const traffic = this.trafficOf(id)
    signal.addEventListener('abort', traffic.show(), { once: true })
    let sent: ConnectionTraffic | undefined
    let wasConnected = false
    for (let checkCount = 0; !signal.aborted; checkCount += 1) {
      const current = traffic.read()
      const isConnected = this.#states.get(id).state === 'connected'
      if (isConnected && !wasConnected) {
        logIn(this.client(id), signal).catch(() => {}) // the first read reports a failure
        for (const listener of this.#showListeners) listener(this.address(id), signal)
      }
      wasConnected = isConnected
      this.#states.set(this.#states.get(id)) // a page needs the length of a round as soon as it is known
      if (!isDeepStrictEqual(current, sent)) yield current
      sent = current
      const intervalMs =
        !isConnected && checkCount < FIRST_CHECKS.count ? FIRST_CHECKS.intervalMs : TRAFFIC_INTERVAL_MS
      await delay(this.#options.runtime.clock, intervalMs, signal).catch(() => {}) // an abort ends the loop
    }
  }

  address(id: ConnectionId): ClusterAddress {
    const connectionId = fromAssistantId(id) ?? id
    const profile = this.profileOf(connectionId)
    const hasOnlyRegistry = profile.bootstrapServers === '' && !isLocalId(connectionId)
    if (!hasOnlyRegistry) this.client(connectionId) // this also starts the periodic health checks of the connection
    return withGlue({
      bootstrapServers: hasOnlyRegistry ? [] : splitBootstrapServers(profile),
      access: this.#openClients.get(connectionId)?.access ?? null,
      linkId: isLocalId(connectionId) ? undefined : this.trafficOf(connectionId).linkId,
      loginId: isLocalId(connectionId) ? undefined : this.trafficOf(connectionId).loginId,
      store: isLocalId(connectionId) ? undefined : this.#options.keptBatches?.addressOf(connectionId),
      schemaRegistry: this.#getRegistryEndpoint(profile),
      restoreId: this.#findLocal(withoutVariant(connectionId))?.host.restoreId,
      securityFolder: getClientConfigFolder(profile),
      masking: this.maskingFor(id),
      placeholderKey: this.#placeholderKeyFor(id),
      isAssistant: connectionId !== id,
    })
  }

  /** The user can join topics of several clusters. An assistant's placeholders hold for one, so no other can be used for a guess. */
  #placeholderKeyFor(id: ConnectionId): string | undefined {
    const plainId = fromAssistantId(id)
    if (this.maskingFor(id) === undefined) return undefined
    if (plainId === null) return derivePlaceholderKey('')
    const storedId = withoutVariant(plainId)
    return isLocalId(storedId) && this.#options.assistantsMayChange?.(storedId)
      ? undefined
      : derivePlaceholderKey(storedId)
  }

  connect(id: ConnectionId): ConnectAccess {
    const connectionId = fromAssistantId(id) ?? id
    return new ConnectAccess(connectionId, this.#options.secrets, () => {
      if (isLocalId(connectionId)) {
        const endpoint = this.#findLocal(connectionId)?.host.connectEndpoint ?? null
        return endpoint === null
          ? []
          : [{ appToken: this.#options.secrets.connectToken, ...endpoint, isBuiltIn: true }]
      }
      this.#throwIfDisconnected(connectionId)
      const cache: Pick<OpenClient, 'connect'> = this.#openClients.get(connectionId) ?? {}
      cache.connect ??= buildConnectEndpoints(
        this.profileOf(connectionId).security,
        this.#secretsOf(connectionId),
      )
      return cache.connect.concat(this.ownWorkers.get(connectionId) ?? [])
    })
  }

  /** Returns the streaming SQL server that the cluster has itself, or null. It has the login of the registry. */
  ksqlEndpoint(id: ConnectionId): HttpEndpoint | null {
    if (isLocalId(id)) return this.#findLocal(id)?.host.ksqlEndpoint ?? null
    const { ksqlUrl, profile, secrets = {} } = this.#temporaryConnections.get(id) ?? {}
    return ksqlUrl && profile ? buildRegistryEndpoint(ksqlUrl, profile.security, secrets) : null
  }

  /** Returns the ksqlDB server or the Flink service that the connection names, or null. */
  engineEndpoint(id: ConnectionId, service: EngineService): HttpEndpoint | null {
    this.#throwIfDisconnected(id)
    return buildEngineEndpoint(service, this.profileOf(id).security, this.#secretsOf(id))
  }

  /** Calls the listener when a saved connection is edited, disconnected or removed. */
  onEdit(listener: (connectionId: ConnectionId) => void): void {
    this.#editListeners.push(listener)
  }

  /** Returns the masking rules that apply to a connection id, or to the user if there is none. */
  maskingFor(id?: ConnectionId): MaskingRules | undefined {
    const plainId = id === undefined ? null : fromAssistantId(id)
    return this.#options.masking(
      plainId !== null && this.#temporaryConnections.get(plainId)?.isScratch !== true,
    )
  }

  #getRegistryEndpoint({ id, schemaRegistry: url, security }: ConnectionProfile): HttpEndpoint | null {
    if (isLocalId(id)) return this.#findLocal(id)?.host.registryEndpoint ?? null
    if (url === null) return null
    const cache: Pick<OpenClient, 'registry'> = this.#openClients.get(id) ?? {}
    cache.registry ??= buildRegistryEndpoint(url, security, this.#secretsOf(id))
    return cache.registry
  }

  #secretsOf(id: ConnectionId): ConnectionSecrets {
    return this.#temporaryConnections.get(id)?.secrets ?? this.#options.secrets.get(id)
  }

  readonly recordActivity: RecordActivity = (entry) => this.#options.recordActivity(entry)

  readonly recordAhead: RecordAhead = async (entries) => this.#options.recordAhead?.(entries)

  /**
   * Returns the ids of the connections that passed their last health check. Includes the local clusters that
   * run.
   */
  connectedIds(): ConnectionId[] {
    return this.profiles()
      .filter(({ id, bootstrapServers }) =>
        isLocalId(id) ? bootstrapServers !== '' : this.#states.get(id).state === 'connected',
      )
      .map(({ id }) => id)
  }

  /** Returns the local clusters first, and then the saved connections, sorted by name. */
  profiles(): ConnectionProfile[] {
    const savedProfiles = this.#options.profiles.all().map((profile) => ({
      ...profile,
      savedSecrets: SecretName.options.filter((name) => name in this.#options.secrets.get(profile.id)),
    }))
    return [...this.#options.listLocalClusters().map(toLocalProfile), ...savedProfiles]
  }

  /** Call this when a local cluster has started, stopped, changed its ports or been deleted. */
  handleLocalClusterChange(id: ConnectionId): void {
    const openClient = this.#openClients.get(id)
    const bootstrapServers = this.#findLocal(id)?.host.bootstrapServers
    if (bootstrapServers === undefined) return this.#forget(id)
    // Keep the client if one of its bootstrap servers is still valid, because the client discovers the other brokers
    // from the metadata.
    if (openClient !== undefined && !haveCommonAddress(openClient.bootstrapServers, bootstrapServers))
      this.#closeClient(id)
    if (bootstrapServers === '') this.#states.set(createIdleState(id))
    else if (this.#states.get(id).state !== 'connected') void this.#health.check(id)
  }

  async dispose(): Promise<void> {
    this.#health.stop()
    const closePromises = [...this.#openClients.values()].map(({ client }) => client.close())
    this.#openClients.clear()
    for (const traffic of this.#traffic.values()) traffic.close()
    await Promise.all(closePromises) // bounded: one promise per open client
  }

  #findLocal(id: ConnectionId): LocalConnection | undefined {
    return isLocalId(id) ? this.#options.listLocalClusters().find((cluster) => cluster.id === id) : undefined
  }

  /** @throws AppError with code `not-found`. */
  profileOf(id: ConnectionId): ConnectionProfile {
    const plainId = fromAssistantId(id)
    if (plainId !== null) return { ...this.profileOf(plainId), guard: 'readOnly' }
    const local = this.#findLocal(id)
    const profile = local
      ? toLocalProfile(local)
      : (this.#options.profiles.get(id) ?? this.#temporaryConnections.get(id)?.profile)
    if (profile === undefined)
      throw new AppError('not-found', `The connection ${id} does not exist. It may have been removed.`)
    return profile
  }

  /**
   * Returns the TLS, SASL and proxy settings of a connection. If the settings are invalid, marks the connection as
   * failed.
   * @throws AppError with code `invalid-input`.
   */
  #buildAccess(id: ConnectionId): ClientAccess | null {
    if (isLocalId(id)) return this.#findLocal(id)?.host.adminAccess ?? null
    try {
      return buildClientAccess(this.profileOf(id).security, this.#secretsOf(id))
    } catch (error) {
      this.#states.set({ ...createIdleState(id), state: 'failed', error: describeError(error) })
      throw error
    }
  }

  #createRuntime(access: ClientAccess | null): ConnectionsOptions['runtime'] {
    const { runtime } = this.#options
    return access === null ? runtime : { ...runtime, network: createSecuredNetwork(runtime, access) }
  }

  #remove(id: ConnectionId): Record<string, never> {
    if (isLocalId(id))
      throw new AppError('invalid-input', 'The connection of a local cluster cannot be removed.')
    this.profileOf(id)
    this.#options.profiles.remove(id)
    this.#forget(id)
    return {}
  }

  #forget(id: ConnectionId): void {
    this.#options.secrets.remove(id)
    this.#closeClient(id)
    this.#states.delete(id)
    this.#forgetTraffic(id)
    for (const listener of this.#editListeners) listener(id)
  }

  #forgetTraffic(id: ConnectionId): void {
    this.#traffic.get(id)?.close()
    this.#traffic.delete(id)
  }

  #closeClient(id: ConnectionId): void {
    this.#options.keptBatches?.forgetConnection(id)
    const openClient = this.#openClients.get(id)
    if (openClient === undefined) return
    this.#openClients.delete(id)
    openClient.client
      .close()
      .catch((error: unknown) =>
        this.#options.logger.warn('closing a client failed', { connection: id, error: describeError(error) }),
      )
    this.#states.set(createIdleState(id))
  }

  /** Returns the known brokers, and the bootstrap servers that are not the address of a known broker. */
  #addressesToDiagnose(id: ConnectionId): readonly BrokerAddress[] {
    this.client(id)
    const brokers = this.#openClients.get(id)?.brokers ?? []
    const knownAddresses = new Set(brokers.map(({ address }) => address))
    const otherAddresses = splitBootstrapServers(this.profileOf(id)).filter(
      (address) => !knownAddresses.has(address),
    )
    return [...brokers, ...otherAddresses.map((address) => ({ brokerId: null, address }))]
  }

  #checkAllClients(): void {
    const nowMs = this.#options.runtime.clock.monotonicMs()
    for (const [id, openClient] of this.#openClients) {
      const traffic = openClient.client.link === null ? undefined : this.#traffic.get(id)
      if (traffic && (traffic.isShown || this.keepAwake.isNeeded(id))) openClient.lastUsedAtMs = nowMs
      const idleMs = nowMs - openClient.lastUsedAtMs
      if (idleMs > IDLE_CLOSE_MS) this.#closeClient(id)
      else if (openClient.areCredentialsRejected) continue
      else if (traffic && (idleMs > REST_AFTER_MS || openClient.isResting)) {
        openClient.isResting = true
        traffic.order('rest')
        this.#states.set(createIdleState(id))
      } else void this.#health.check(id)
    }
    // Commands attach ever new connections, of which only the latest are kept.
    for (const id of this.#traffic.keys())
      if (!this.#openClients.has(id) && withoutVariant(id) !== id && !this.#temporaryConnections.get(id))
        this.#forgetTraffic(id)
  }
}
