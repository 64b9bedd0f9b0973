/**
 * The sessions of all registered brokers, with the time of each broker's last heartbeat. The sessions are not part of
 * the metadata image. After a controller failover, each broker gets the full session timeout to send its first
 * heartbeat to the new controller.
 */
import type { Clock } from '../base/clock.ts'

/** The session of one incarnation of a broker. */
export interface BrokerSession {
  readonly brokerEpoch: number
  lastHeartbeatMs: number
  /** False once the broker's heartbeat connection has closed. */
  isConnected: boolean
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
    const agesMs = [...this.#sessions.values()].map(({ lastHeartbeatMs }) => nowMs - lastHeartbeatMs)
    return this.#sessionTimeoutMs - Math.max(0, ...agesMs.filter((ageMs) => ageMs < this.#sessionTimeoutMs))
  }

  #isExpired(session: BrokerSession): boolean {
    return this.#clock.monotonicMs() - session.lastHeartbeatMs >= this.#sessionTimeoutMs
  }
}
