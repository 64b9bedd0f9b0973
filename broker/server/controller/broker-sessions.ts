/**
 * The sessions of all registered brokers, with the time of each broker's last heartbeat. The sessions are not part of
 * the metadata image. After a controller failover, each broker gets the full session timeout to send its first
 * heartbeat to the new controller.
 */
import type { Clock } from '../../base/index.ts'

/** The rest of the session of a broker that is known to be dead. With the election, a failover takes about two seconds. */
const KILLED_SESSION_MS = 1_500

/** The session of one incarnation of a broker. */
export interface BrokerSession {
  readonly brokerEpoch: number
  lastHeartbeatMs: number
  /** False once the broker's heartbeat connection has closed. */
  isConnected: boolean
  /** When the supervisor reported that it has killed this incarnation. */
  killedAtMs?: number
}

/** The broker sessions of the active controller. */
export class BrokerSessions {
  readonly #clock: Clock
  readonly #sessionTimeoutMs: number
  readonly #sessions = new Map<number, BrokerSession>()

  /** @param sessionTimeoutMs the value of `broker.session.timeout.ms`. */
  constructor(clock: Clock, sessionTimeoutMs: number) {
    this.#clock = clock
    this.#sessionTimeoutMs = sessionTimeoutMs
  }

  /** Records a heartbeat. The `connectionClosed` signal is aborted when the broker's connection closes. */
  recordHeartbeat(brokerId: number, brokerEpoch: number, connectionClosed: AbortSignal): void {
    const session: BrokerSession = {
      brokerEpoch,
      lastHeartbeatMs: this.#clock.monotonicMs(),
      isConnected: !connectionClosed.aborted,
    }
    const existingSession = this.#sessions.get(brokerId)
    if (existingSession?.brokerEpoch === brokerEpoch && existingSession.isConnected) {
      existingSession.lastHeartbeatMs = session.lastHeartbeatMs
      return
    }
    this.#sessions.set(brokerId, session)
    connectionClosed.addEventListener('abort', () => (session.isConnected = false), { once: true })
  }

  /** Starts a session for a broker that has not yet sent a heartbeat to this controller. */
  start(brokerId: number, brokerEpoch: number): void {
    this.#sessions.set(brokerId, {
      brokerEpoch,
      lastHeartbeatMs: this.#clock.monotonicMs(),
      isConnected: false,
    })
  }

  /** Shortens the sessions of brokers that the supervisor has killed. A broker that registers again gets a full one. */
  expireSoon(brokerIds: readonly number[]): void {
    for (const brokerId of brokerIds) {
      const session = this.#sessions.get(brokerId)
      if (session !== undefined) session.killedAtMs ??= this.#clock.monotonicMs()
    }
  }

  remove(brokerId: number): void {
    this.#sessions.delete(brokerId)
  }

  /**
   * Returns true if this incarnation of the broker may still be running. In Kafka, a broker counts as running
   * until its session expires. In Loupe, a broker counts as stopped as soon as its heartbeat connection closes, so that
   * a killed broker can register again immediately.
   */
  isAlive(brokerId: number): boolean {
    const session = this.#sessions.get(brokerId)
    return session !== undefined && session.isConnected && !this.#isExpired(session)
  }

  /** Returns the brokers whose last heartbeat is older than the session timeout. */
  expiredBrokerIds(): number[] {
    return [...this.#sessions].filter(([, session]) => this.#isExpired(session)).map(([brokerId]) => brokerId)
  }

  /** The time until the next session can expire. */
  msUntilNextExpiry(): number {
    const nowMs = this.#clock.monotonicMs()
    const remainingTimesMs = [...this.#sessions.values()].map((session) => this.#expiryMs(session) - nowMs)
    return Math.min(this.#sessionTimeoutMs, ...remainingTimesMs.filter((remainingMs) => remainingMs > 0))
  }

  #isExpired(session: BrokerSession): boolean {
    return this.#clock.monotonicMs() >= this.#expiryMs(session)
  }

  #expiryMs({ lastHeartbeatMs, killedAtMs, isConnected }: BrokerSession): number {
    const timeoutAtMs = lastHeartbeatMs + this.#sessionTimeoutMs
    // A late report can meet the next incarnation, which is connected.
    return killedAtMs === undefined || isConnected
      ? timeoutAtMs
      : Math.min(timeoutAtMs, killedAtMs + KILLED_SESSION_MS)
  }
}
