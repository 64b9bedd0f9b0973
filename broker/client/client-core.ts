/**
 * Sends requests, and manages the connections, metadata and coordinators of one client. The client's producers,
 * consumers and admin methods all share one `ClientCore`. Callers must retry failed requests themselves; `ClientCore`
 * retries only metadata requests.
 */

import { setMaxListeners } from 'node:events'
import { describeError, type Logger, silentLogger } from '../base/index.ts'
import { NO_BROKER } from '../model/index.ts'
import { describeQuorum } from '../protocol/generated/describe-quorum.ts'
import { type FindCoordinatorRequestInput, findCoordinator } from '../protocol/generated/find-coordinator.ts'
import { type MetadataResponse, metadata as metadataApi } from '../protocol/generated/metadata.ts'
import { type ApiCodec, type ErrorName, KafkaError } from '../protocol/index.ts'
import { parseBootstrapServers } from './bootstrap-servers.ts'
import { CallScope, DEFAULT_CALL_TIMEOUT_MS } from './call-scope.ts'
import type {
  BrokerAddress,
  CallOptions,
  ClusterMetadata,
  FollowerUse,
  KafkaClientOptions,
  LinkPace,
  TopicMetadata,
} from './client-types.ts'
import { type BrokerConnection, ConnectionPool, type Endpoint, SHARED_CONNECTION } from './connection-pool.ts'
import { COORDINATOR_KEY, Coordinators } from './coordinators.ts'
import { isKafkaError, throwIfError, UnreachableError, WithdrawnError } from './failures.ts'
import { FollowerRoutes } from './followers/follower-routes.ts'
import { addressOf, BrokerMonitor, closesNewConnections } from './health/broker-monitor.ts'
import type { BrokerStates, BrokerTrouble } from './health/broker-states.ts'
import { HeldThreads } from './health/held-threads.ts'
import { raceStaggered } from './health/race-staggered.ts'
import { CONFIRMED_MS, SecondOpinion } from './health/second-opinion.ts'
import { METADATA_MAX_AGE_MS, MetadataCache, type MetadataQuery } from './metadata-cache.ts'
import { dependencyOf, describesCluster, isDetail, isForwarded, isRead } from './request-kinds.ts'

/** Default time limit to open a connection. */
const DEFAULT_CONNECT_TIMEOUT_MS = 5_000
/** Default timeout for a request. */
const DEFAULT_REQUEST_TIMEOUT_MS = 15_000

/** A broker holds a forwarded request until the controller answers, and all later requests of its connection with it. */
const FORWARDED_CONNECTION = 'forwarded'
/** Reads of ZooKeeper wait behind each other, so they hold one thread together, and delay no other request. */
const ZOOKEEPER_CONNECTION = 'zookeeper'
/** A read that any broker can answer is sent to at most this many, if one after another turns out to be silent. */
const MAX_BROKERS_PER_READ = 4
const NO_TOPICS: MetadataQuery = { topics: [], allowAutoTopicCreation: false }

/** The destination and time limits of a request. */
export interface RequestOptions {
  readonly broker: number | 'any' | 'controller' | Endpoint
  readonly scope: CallScope
  /** Name of the connection to this broker. Default: the shared connection. Long polls use separate connections. */
  readonly connectionName?: string
  /** Upper limit for the negotiated API version. */
  readonly maxVersion?: number
  /** For a long poll, the maximum time that the broker may delay the response. It is added to the request timeout. */
  readonly waitMs?: number
  /** True if the caller compares the response with that of other brokers. */
  readonly checksSource?: boolean
  /** True if the broker answers without ZooKeeper, unlike other requests of this API. */
  readonly isFromMemory?: boolean
  /** Receives the address of each broker to which the request is sent. */
  readonly onSend?: (address: string) => void
}

/** The shared state of one client. */
export class ClientCore {
  readonly runtime: KafkaClientOptions['runtime']
  readonly logger: Logger
  readonly requestTimeoutMs: number
  readonly includesAuthorizedOperations: boolean
  readonly linkPace: LinkPace | null
  readonly followerUse: FollowerUse
  /** Null without the option `brokerStates`. */
  readonly monitor: BrokerMonitor | null
  readonly followers = new FollowerRoutes(this)
  readonly pool: ConnectionPool
  readonly coordinators: Coordinators
  /** The transaction coordinators. `coordinators` contains the group coordinators. */
  readonly transactionCoordinators: Coordinators
  readonly #usesHiddenApis: boolean
  readonly #bootstrapEndpoints: readonly Endpoint[]
  readonly #metadata: MetadataCache
  readonly #heldThreads: HeldThreads | null = null
  readonly #secondOpinion: SecondOpinion | null = null
  readonly #closeController = new AbortController()
  #nextConnectionNumber = 1
  #checkedAtMs = Number.NEGATIVE_INFINITY

  /** @throws KafkaError INVALID_REQUEST for invalid bootstrap servers. */
  constructor(options: KafkaClientOptions) {
    this.runtime = options.runtime
    this.logger = options.logger ?? silentLogger
    this.requestTimeoutMs = options.requestTimeoutMs ?? DEFAULT_REQUEST_TIMEOUT_MS
    this.includesAuthorizedOperations = options.includesAuthorizedOperations ?? false
    this.#usesHiddenApis = options.usesHiddenApis ?? false
    this.linkPace = options.linkPace ?? null
    this.followerUse = options.followerUse ?? 'none'
    this.#bootstrapEndpoints = parseBootstrapServers(options.bootstrapServers)
    this.monitor = options.brokerStates ? this.#createMonitor(options.brokerStates) : null
    this.pool = new ConnectionPool({
      clientId: options.clientId,
      runtime: options.runtime,
      connectTimeoutMs: options.connectTimeoutMs ?? DEFAULT_CONNECT_TIMEOUT_MS,
      requestTimeoutMs: this.requestTimeoutMs,
      linkPace: this.linkPace,
      monitor: this.monitor,
    })
    if (this.monitor !== null) {
      const { monitor, pool } = this
      const { clock } = options.runtime
      this.#heldThreads = new HeldThreads({ states: monitor.states, clock, pool })
      this.#secondOpinion = new SecondOpinion({
        monitor,
        clock,
        isOpen: (endpoint) => pool.isOpen(endpoint, SHARED_CONNECTION),
        listBrokers: async (broker) =>
          (await this.#sendMetadata(NO_TOPICS, { broker, scope: this.scope() })).brokers,
      })
    }
    const coordinatorOptions = {
      runtime: this.runtime,
      send: (createRequest: (version: number) => FindCoordinatorRequestInput, scope: CallScope) =>
        this.request(findCoordinator, createRequest, { broker: 'any', scope }),
      addBroker: (broker: BrokerAddress) => this.#metadata.addBroker(broker),
    }
    this.coordinators = new Coordinators({ ...coordinatorOptions, keyType: COORDINATOR_KEY.GROUP })
    this.transactionCoordinators = new Coordinators({
      ...coordinatorOptions,
      keyType: COORDINATOR_KEY.TRANSACTION,
    })
    this.#metadata = new MetadataCache(
      options.runtime.clock,
      {
        send: (query) => this.#requestMetadata(query),
        onRefresh: () => this.monitor?.noteBrokerList(),
      },
      options.clusterId,
    )
  }

  #createMonitor(states: BrokerStates): BrokerMonitor {
    const { signal } = this.#closeController
    const bootstrapBrokers = this.#bootstrapEndpoints.map((each) => ({ ...each, brokerId: -1, rack: null }))
    const monitor = new BrokerMonitor({
      states,
      runtime: this.runtime,
      listBrokers: () => (this.#metadata.brokers.length > 0 ? this.#metadata.brokers : bootstrapBrokers),
      probe: (broker) => this.pool.probe(broker),
      signal,
    })
    const stopListening = states.onChange((change, isNew) => {
      if (!('trouble' in change) || change.trouble === null) return
      if (closesNewConnections(change.trouble)) return void this.#tryOpenConnection(change.trouble)
      // The reads are sent again: to a follower, or to a slow broker that has none.
      if (change.trouble.kind === 'silent' || (change.trouble.kind === 'slow' && isNew))
        this.pool.abandon(change.address, new UnreachableError(monitor.toError(change.trouble).message))
    })
    // Each connection that is being opened, and each probe, listens too.
    setMaxListeners(0, signal)
    signal.addEventListener('abort', stopListening, { once: true })
    return monitor
  }

  /** A proxy in front of a dead broker closes new connections too, so only a response shows that the broker is full. */
  async #tryOpenConnection({ address, kind }: BrokerTrouble): Promise<void> {
    const open = this.pool.findShared(address)
    if (open === undefined || kind !== 'silent') return
    try {
      await this.#sendMetadata(NO_TOPICS, { broker: open.endpoint, scope: this.scope() })
      const trouble = this.monitor?.states.troubleOf(address)
      if (trouble?.kind !== 'silent' || !closesNewConnections(trouble)) return
      this.monitor?.states.report({ address, trouble: { ...trouble, kind: 'full' } })
      open.connection.onClose(() => {
        const latest = this.monitor?.states.troubleOf(address)
        if (latest?.kind === 'full')
          this.monitor?.states.report({ address, trouble: { ...latest, kind: 'silent' } })
      })
    } catch {
      // The broker stays silent.
    }
  }

  /** Creates the `CallScope` (deadline and abort signal) for one client call. */
  scope(options: CallOptions = {}, defaultTimeoutMs = DEFAULT_CALL_TIMEOUT_MS): CallScope {
    const closeSignal = this.#closeController.signal
    const callSignal =
      options.signal && options.isSentOnce
        ? markWithdrawal(options.signal, () => scope.hasSentChange)
        : options.signal
    const signal = callSignal === undefined ? closeSignal : AbortSignal.any([closeSignal, callSignal])
    // Each request in flight listens until its response. Node can take many listeners for a leak, and print a warning.
    setMaxListeners(0, signal)
    const scope: CallScope = new CallScope({
      clock: this.runtime.clock,
      timeoutMs: options.timeoutMs ?? defaultTimeoutMs,
      linkPace: this.linkPace,
      isSentOnce: options.isSentOnce,
      signal,
    })
    return scope
  }

  /** Returns a unique connection name. */
  newConnectionName(purpose: string): string {
    const connectionName = `${purpose}-${this.#nextConnectionNumber}`
    this.#nextConnectionNumber += 1
    return connectionName
  }

  /**
   * Returns the cluster metadata, from the cache if possible. `fresh` forces a new Metadata request. Rejects with
   * BROKER_NOT_AVAILABLE if no broker can be reached.
   */
  metadata(
    query: {
      readonly topics?: readonly string[]
      readonly fresh?: boolean
      readonly maxAgeMs?: number
      readonly allowAutoTopicCreation?: boolean
    },
    scope: CallScope,
  ): Promise<ClusterMetadata> {
    const { topics, fresh = false, maxAgeMs = METADATA_MAX_AGE_MS, allowAutoTopicCreation = false } = query
    const metadataQuery = { allowAutoTopicCreation, ...(topics === undefined ? {} : { topics }) }
    const whenRead = this.#metadata.get(metadataQuery, fresh ? 0 : maxAgeMs)
    return scope.race(whenRead, 'Reading the metadata')
  }

  /** Returns the cached metadata of a topic. Never sends a request. */
  peekTopic(topic: string): TopicMetadata | undefined {
    return this.#metadata.peek(topic)
  }

  /** Marks the cached metadata as outdated. The next call of `metadata` sends a request. */
  invalidateMetadata(): void {
    this.#metadata.invalidate()
  }

  /**
   * Sends one request in the highest version that the client and the broker support. Returns the response, even if it
   * contains error codes. Rejects with UnreachableError if the client cannot connect to the broker. In that case, the
   * request was not sent. Rejects with NETWORK_EXCEPTION or REQUEST_TIMED_OUT if no response arrives. Rejects with
   * BROKER_NOT_AVAILABLE if `broker` is `'any'` and no broker is reachable.
   */
  async request<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    createRequest: (version: number) => ReqInput,
    options: RequestOptions,
  ): Promise<Res> {
    const mayAskAnother = this.monitor !== null && typeof options.broker === 'string' && isRead(api)
    if (options.broker === 'any' && !options.checksSource && describesCluster(api))
      await this.#forgetFencedBrokers(options.scope)
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.#requestOnce(api, createRequest, options)
      } catch (error) {
        if (!(mayAskAnother && error instanceof UnreachableError) || attempt >= MAX_BROKERS_PER_READ)
          throw error
      }
    }
  }

  /** Any broker can be one that the cluster has fenced, until metadata has shown that it is not. */
  async #forgetFencedBrokers(scope: CallScope): Promise<void> {
    if (this.monitor !== null && this.runtime.clock.monotonicMs() - this.#checkedAtMs >= CONFIRMED_MS)
      await this.metadata({ topics: [], fresh: true }, scope)
  }

  async #requestOnce<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    createRequest: (version: number) => ReqInput,
    options: RequestOptions,
  ): Promise<Res> {
    const { scope } = options
    scope.throwIfAbortedOrExpired(api.name)
    if (typeof options.broker === 'number' && isDetail(api)) this.monitor?.admitDetail(options.broker)
    const usualName = this.monitor !== null && isForwarded(api) ? FORWARDED_CONNECTION : SHARED_CONNECTION
    const connectionName = options.connectionName ?? usualName
    let openConnection = await this.open(options.broker, connectionName, scope)
    const { versions, address, endpoint } = openConnection
    const version =
      this.#usesHiddenApis && !versions.has(api)
        ? api.minVersion
        : versions.selectVersion(api, options.maxVersion)
    const dependency = options.isFromMemory
      ? null
      : dependencyOf(api, { hasQuorum: versions.has(describeQuorum) })
    const refusal = dependency && this.#heldThreads?.findRefusal(address, dependency)
    if (refusal) throw refusal
    const readsZooKeeper = dependency === 'zookeeper' && versions.hasAbility('zooKeeper')
    if (readsZooKeeper && this.monitor !== null && connectionName === SHARED_CONNECTION)
      openConnection = await this.pool.acquire(endpoint, ZOOKEEPER_CONNECTION, scope)
    const fullTimeoutMs = this.requestTimeoutMs + (options.waitMs ?? 0)
    const requestScope = this.linkPace === null ? null : this.scope({ timeoutMs: fullTimeoutMs })
    scope.signal.throwIfAborted()
    if (!isRead(api)) scope.hasSentChange = true
    options.onSend?.(address)
    const endWatch = this.monitor?.watch(address, options.waitMs)
    const heldThreads = this.#heldThreads
    const timeoutMs = this.linkPace?.adaptLimitMs(fullTimeoutMs) ?? fullTimeoutMs
    try {
      return await openConnection.connection.send(api, createRequest(version), {
        version,
        timeoutMs: Math.min(fullTimeoutMs, scope.remainingMs),
        signal: scope.signal,
        isRead: isRead(api),
        ...(dependency &&
          heldThreads && {
            watch: () => heldThreads.watch(openConnection, { apiName: api.name, dependency, timeoutMs }),
          }),
        ...(requestScope && { getExtensionMs: () => Math.min(requestScope.remainingMs, scope.remainingMs) }),
      })
    } catch (error) {
      const isTimeout = error instanceof KafkaError && error.errorName === 'REQUEST_TIMED_OUT'
      // With ZooKeeper, a later change waits behind the unanswered one, instead of holding another thread.
      if (
        connectionName === FORWARDED_CONNECTION &&
        dependency === null &&
        (isTimeout || scope.signal.aborted)
      )
        this.pool.retire(openConnection)
      scope.signal.throwIfAborted()
      // An unanswered request blocks all later requests on its connection. Close the connection if the request timeout
      // expired. Keep it open if the request failed because the call reached its deadline.
      if (isTimeout && scope.remainingMs > 0 && !heldThreads?.keep(openConnection.connection))
        openConnection.connection.close()
      throw error
    } finally {
      endWatch?.()
    }
  }

  /**
   * Returns the open connection to a broker, or opens one. Rejects with UnreachableError if the broker is unreachable.
   * If `broker` is `'any'` and no broker is reachable, rejects with BROKER_NOT_AVAILABLE instead.
   */
  async open(
    broker: RequestOptions['broker'],
    connectionName: string,
    scope: CallScope,
  ): Promise<BrokerConnection> {
    if (typeof broker === 'object') return this.pool.acquire(broker, connectionName, scope)
    if (broker === 'any') return this.#openAny(connectionName, scope)
    const endpoint = await this.#resolveEndpoint(broker, scope)
    // With KRaft, the metadata names a random broker as the controller. With ZooKeeper, another one answers NOT_CONTROLLER.
    if (broker === 'controller' && this.monitor?.states.troubleOf(addressOf(endpoint)))
      return this.#openAny(connectionName, scope)
    return this.pool.acquire(endpoint, connectionName, scope)
  }

  /** Fails all pending calls and closes all connections. */
  close(): void {
    const reason = new KafkaError('NETWORK_EXCEPTION', 'The client was closed')
    this.#closeController.abort(reason)
    this.pool.close(reason)
  }

  async #resolveEndpoint(broker: number | 'controller', scope: CallScope): Promise<Endpoint> {
    const findBroker = () => {
      const brokerId = broker === 'controller' ? this.#metadata.controllerId : broker
      return this.#metadata.brokers.find((candidate) => candidate.brokerId === brokerId)
    }
    const cachedBroker = findBroker()
    if (cachedBroker !== undefined) return cachedBroker
    await this.metadata({ topics: [], fresh: true }, scope)
    // Some other servers name no controller. Any broker then answers the request, or says that it cannot.
    const refreshedBroker = findBroker() ?? (broker === 'controller' ? this.#metadata.brokers[0] : undefined)
    if (refreshedBroker !== undefined) return refreshedBroker
    throw new UnreachableError(
      broker === 'controller'
        ? 'The cluster reports no controller'
        : `Broker ${broker} is down or is not part of the cluster`,
    )
  }

  async #openAny(connectionName: string, scope: CallScope): Promise<BrokerConnection> {
    const attempts = this.#candidateEndpoints(connectionName).map(
      (endpoint) => () => this.pool.acquire(endpoint, connectionName, scope),
    )
    try {
      return await raceStaggered(attempts, {
        clock: this.runtime.clock,
        staggerMs: this.monitor?.staggerMs ?? Number.POSITIVE_INFINITY,
        isFatal: (error) => !(error instanceof UnreachableError),
      })
    } catch (error) {
      if (!(error instanceof AggregateError)) throw error
      throw new KafkaError('BROKER_NOT_AVAILABLE', NO_BROKER + error.errors.map(describeError).join('; '))
    }
  }

  /**
   * Returns the brokers to try. Those that have answered recently come first, and among them those with an open connection.
   * The bootstrap servers follow the brokers.
   */
  #candidateEndpoints(connectionName: string): Endpoint[] {
    const brokers = [...this.#metadata.brokers]
    const startIndex = brokers.length === 0 ? 0 : this.runtime.random.below(brokers.length)
    const rotatedBrokers: Endpoint[] = [...brokers.slice(startIndex), ...brokers.slice(0, startIndex)]
    const isOpen = (endpoint: Endpoint) => this.pool.isOpen(endpoint, connectionName)
    const candidates = [
      ...rotatedBrokers.filter(isOpen),
      ...rotatedBrokers.filter((endpoint) => !isOpen(endpoint)),
      ...this.#bootstrapEndpoints,
    ]
    const endpoints = [...new Map(candidates.map((endpoint) => [addressOf(endpoint), endpoint])).values()]
    return this.monitor?.rank(endpoints) ?? endpoints
  }

  /** Sends a Metadata request. Tries another broker after a network error or a timeout, or if the first has been fenced. */
  async #requestMetadata(query: MetadataQuery): Promise<MetadataResponse> {
    // Allows time to try two brokers, in case the first one times out.
    const scope = this.scope({}, 2 * this.requestTimeoutMs)
    let dissenter: Endpoint | null = null
    for (let attempt = 1; ; attempt += 1) {
      try {
        let address = ''
        const onSend = (sentTo: string) => void (address = sentTo)
        const response = await this.#sendMetadata(query, {
          broker: dissenter ?? 'any',
          scope,
          onSend,
          checksSource: true,
        })
        dissenter = (await this.#secondOpinion?.findDissenter(address, response.brokers)) ?? null
        if (dissenter === null) this.#checkedAtMs = this.runtime.clock.monotonicMs()
        if (dissenter === null || attempt >= MAX_METADATA_ATTEMPTS) return response
      } catch (error) {
        const isLastAttempt = attempt >= MAX_METADATA_ATTEMPTS || scope.remainingMs <= 0
        if (!isKafkaError(error, NO_RESPONSE_ERRORS) || scope.signal.aborted || isLastAttempt) throw error
        dissenter = null
      }
    }
  }

  async #sendMetadata(query: MetadataQuery, options: RequestOptions): Promise<MetadataResponse> {
    const topics = query.topics?.map((name) => ({ name })) ?? null
    const response = await this.request(
      metadataApi,
      (version) => ({
        topics,
        ...(version >= FIRST_VERSION_WITH_AUTO_CREATION_FLAG
          ? { allowAutoTopicCreation: query.allowAutoTopicCreation }
          : {}),
        ...(this.includesAuthorizedOperations &&
          version >= FIRST_VERSION_WITH_AUTHORIZED_OPERATIONS && {
            includeTopicAuthorizedOperations: true,
          }),
      }),
      options,
    )
    throwIfError(response.errorCode)
    return response
  }
}

/** Errors that mean that a broker is down or does not respond. */
const NO_RESPONSE_ERRORS: ReadonlySet<ErrorName> = new Set<ErrorName>([
  'NETWORK_EXCEPTION',
  'REQUEST_TIMED_OUT',
])
/** Maximum number of brokers to try for one metadata request. */
const MAX_METADATA_ATTEMPTS = 4
/** First Metadata version with the field `allowAutoTopicCreation`. */
const FIRST_VERSION_WITH_AUTO_CREATION_FLAG = 4
/** First Metadata version with the field `includeTopicAuthorizedOperations`. */
const FIRST_VERSION_WITH_AUTHORIZED_OPERATIONS = 8

/** Returns a signal that aborts with `signal`. While no change has been sent, its reason is a `WithdrawnError`. */
function markWithdrawal(signal: AbortSignal, hasSentChange: () => boolean): AbortSignal {
  if (signal.aborted) return AbortSignal.abort(new WithdrawnError(signal.reason))
  const controller = new AbortController()
  setMaxListeners(0, signal) // each change of a plan listens
  signal.addEventListener(
    'abort',
    () => controller.abort(hasSentChange() ? signal.reason : new WithdrawnError(signal.reason)),
    { once: true },
  )
  return controller.signal
}
