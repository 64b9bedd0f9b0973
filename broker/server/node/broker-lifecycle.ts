/**
 * Registers a broker with the controller, sends its heartbeats, and performs its controlled shutdown. The
 * controller decides whether the broker is fenced.
 */
import { type Clock, delay, describeError, type Logger, SECOND_MS } from '../../base/index.ts'
import { brokerHeartbeat } from '../../protocol/generated/broker-heartbeat.ts'
import { brokerRegistration } from '../../protocol/generated/broker-registration.ts'
import { type ErrorName, errorNameOf, KafkaError, type Uuid } from '../../protocol/index.ts'
import type { ControllerChannel } from '../handlers/controller-channel.ts'
import type { EndpointImage } from '../metadata/brokers.ts'
import { FEATURES } from '../metadata/features.ts'

/**
 * Milliseconds between heartbeats while the broker waits to be unfenced, or waits for its controlled shutdown to
 * finish.
 */
const FAST_HEARTBEAT_INTERVAL_MS = 5

/** Milliseconds before a failed registration is retried. */
const REGISTRATION_RETRY_MS = 100

/** Timeout for a heartbeat. After this time, the broker tries another controller. */
const HEARTBEAT_TIMEOUT_MS = 2 * SECOND_MS

/** initial.broker.registration.timeout.ms */
const REGISTRATION_TIMEOUT_MS = 60 * SECOND_MS

/**
 * Timeout for the controlled shutdown. After this time, the broker stops without a response from the
 * controller.
 */
const SHUTDOWN_TIMEOUT_MS = 5 * SECOND_MS

/** Heartbeat errors after which the broker registers again. */
const LOST_REGISTRATION_ERRORS: ReadonlySet<ErrorName> = new Set([
  'STALE_BROKER_EPOCH',
  'BROKER_ID_NOT_REGISTERED',
])

/** The data that a broker sends in its BrokerRegistration request. */
export interface BrokerIdentity {
  readonly brokerId: number
  readonly clusterId: string
  readonly incarnationId: Uuid
  /** The addresses of the broker. The first one is for connections between brokers. */
  readonly endpoints: readonly EndpointImage[]
  readonly rack: string | null
  /** The broker epoch of the last clean shutdown, or a value of `previous-broker-epoch.ts`. */
  readonly previousBrokerEpoch: number
  /** Returns the ids of the online log directories. */
  readonly onlineDirectories: () => readonly Uuid[]
  /** Returns the ids of the log directories that have failed. */
  readonly failedDirectories: () => readonly Uuid[]
  /** Returns the ids of the log directories that get no new replicas. */
  readonly cordonedDirectories: () => readonly Uuid[]
}

/** Keeps one broker registered with the controller. */
export class BrokerLifecycle {
  readonly #clock: Clock
  readonly #channel: ControllerChannel
  readonly #logger: Logger
  readonly #identity: BrokerIdentity
  readonly #heartbeatIntervalMs: number
  readonly #metadataOffset: () => number
  readonly #stopAbortController = new AbortController()
  #wakeHeartbeatLoop: () => void = () => {}
  #brokerEpoch = -1
  #isFenced = true

  constructor(options: {
    readonly clock: Clock
    readonly channel: ControllerChannel
    readonly logger: Logger
    readonly identity: BrokerIdentity
    /** broker.heartbeat.interval.ms */
    readonly heartbeatIntervalMs: number
    /** Returns the offset up to which this broker has replayed the metadata log. */
    readonly metadataOffset: () => number
  }) {
    this.#clock = options.clock
    this.#channel = options.channel
    this.#logger = options.logger
    this.#identity = options.identity
    this.#heartbeatIntervalMs = options.heartbeatIntervalMs
    this.#metadataOffset = options.metadataOffset
    this.#stopAbortController.signal.addEventListener('abort', () => this.#wakeHeartbeatLoop())
  }

  get brokerEpoch(): number {
    return this.#brokerEpoch
  }

  get isFenced(): boolean {
    return this.#isFenced
  }

  /**
   * Registers the broker. Rejects with KafkaError if the controller returns a non-retriable error or does not
   * respond in time.
   */
  async register(): Promise<void> {
    const deadlineMs = this.#clock.monotonicMs() + REGISTRATION_TIMEOUT_MS
    for (;;) {
      try {
        await this.#registerOnce()
        return
      } catch (error) {
        const isFatal = !(error instanceof KafkaError) || error.errorName === 'INCONSISTENT_CLUSTER_ID'
        if (isFatal || this.#clock.monotonicMs() >= deadlineMs) throw error
        this.#logger.warn('registration rejected', { error: describeError(error) })
        await delay(this.#clock, REGISTRATION_RETRY_MS, this.#stopAbortController.signal)
      }
    }
  }

  /**
   * Sends heartbeats until the controller unfences the broker. Retries failed heartbeats. Rejects with
   * KafkaError after `REGISTRATION_TIMEOUT_MS`.
   */
  async waitUntilUnfenced(): Promise<void> {
    const deadlineMs = this.#clock.monotonicMs() + REGISTRATION_TIMEOUT_MS
    for (;;) {
      let pauseMs = FAST_HEARTBEAT_INTERVAL_MS
      try {
        await this.#sendHeartbeatRequest({ wantShutDown: false })
        if (!this.#isFenced) return
      } catch (error) {
        if (!(error instanceof KafkaError) || this.#clock.monotonicMs() >= deadlineMs) throw error
        await this.#handleHeartbeatError(error)
        pauseMs = REGISTRATION_RETRY_MS
      }
      await delay(this.#clock, pauseMs, this.#stopAbortController.signal)
    }
  }

  /**
   * Sends heartbeats until `shutDown` or `stopWithoutControlledShutdown` is called. The promise rejects only because of
   * a bug.
   */
  async run(): Promise<void> {
    while (!this.#stopAbortController.signal.aborted) {
      await this.#waitUntilHeartbeatIsDue()
      if (this.#stopAbortController.signal.aborted) return
      try {
        await this.#sendHeartbeatRequest({ wantShutDown: false })
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        await this.#handleHeartbeatError(error)
      }
    }
  }

  /**
   * Handles a failed heartbeat. Registers the broker again if the error shows that its registration is missing or
   * stale.
   */
  async #handleHeartbeatError(error: KafkaError): Promise<void> {
    this.#logger.warn('heartbeat failed', { error: describeError(error) })
    if (LOST_REGISTRATION_ERRORS.has(error.errorName)) await this.#registerOnce().catch(() => {}) // the next failed heartbeat retries the registration
  }

  /** Sends the next heartbeat immediately, for example to report a failed log directory. */
  triggerHeartbeat(): void {
    this.#wakeHeartbeatLoop()
  }

  #waitUntilHeartbeatIsDue(): Promise<void> {
    return new Promise((resolve) => {
      // `after` would wait longer in a thread that stalls, while the controller's time may go on.
      const cancel = this.#clock.every(this.#heartbeatIntervalMs, () => this.#wakeHeartbeatLoop())
      this.#wakeHeartbeatLoop = () => {
        cancel()
        resolve()
      }
    })
  }

  /**
   * Performs a controlled shutdown. Sends heartbeats until the controller has moved this broker's partition leadership
   * to other brokers, or until the timeout expires.
   */
  async shutDown(): Promise<void> {
    this.#stopAbortController.abort()
    const timeoutAbortController = new AbortController()
    const timeout = delay(this.#clock, SHUTDOWN_TIMEOUT_MS, timeoutAbortController.signal).catch(() => {}) // The delay is aborted if the shutdown finishes before the timeout.
    try {
      await Promise.race([this.#requestShutdown(timeoutAbortController.signal), timeout])
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#logger.warn('stopping before the controller has moved all leaders', {
        error: describeError(error),
      })
    } finally {
      timeoutAbortController.abort()
    }
  }

  /**
   * Stops the heartbeats without notifying the controller. The controller fences the broker when the broker’s session
   * expires.
   */
  stopWithoutControlledShutdown(reason: string): void {
    this.#stopAbortController.abort()
    this.#logger.info('stopping without a controlled shutdown', { reason })
  }

  async #requestShutdown(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      if (await this.#sendHeartbeatRequest({ wantShutDown: true })) return
      await delay(this.#clock, FAST_HEARTBEAT_INTERVAL_MS)
    }
  }

  async #registerOnce(): Promise<void> {
    const { brokerId, clusterId, incarnationId, endpoints, rack, onlineDirectories } = this.#identity
    const response = await this.#channel.send(brokerRegistration, {
      brokerId,
      clusterId,
      incarnationId,
      listeners: endpoints,
      features: FEATURES.map(({ name, min, max }) => ({
        name,
        minSupportedVersion: min,
        maxSupportedVersion: max,
      })),
      rack,
      logDirs: onlineDirectories(),
      previousBrokerEpoch: this.#identity.previousBrokerEpoch,
    })
    if (response.errorCode !== 0) throw new KafkaError(errorNameOf(response.errorCode))
    this.#brokerEpoch = response.brokerEpoch
  }

  async #sendHeartbeatRequest({ wantShutDown }: { readonly wantShutDown: boolean }): Promise<boolean> {
    const response = await this.#channel.send(
      brokerHeartbeat,
      {
        brokerId: this.#identity.brokerId,
        brokerEpoch: this.#brokerEpoch,
        currentMetadataOffset: this.#metadataOffset(),
        wantFence: false,
        wantShutDown,
        offlineLogDirs: this.#identity.failedDirectories(),
        cordonedLogDirs: this.#identity.cordonedDirectories(),
      },
      { timeoutMs: HEARTBEAT_TIMEOUT_MS },
    )
    if (response.errorCode !== 0) throw new KafkaError(errorNameOf(response.errorCode))
    if (this.#isFenced !== response.isFenced) {
      this.#logger.info(response.isFenced ? 'fenced' : 'unfenced', { brokerEpoch: this.#brokerEpoch })
    }
    this.#isFenced = response.isFenced
    return response.shouldShutDown
  }
}
