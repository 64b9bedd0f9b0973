/**
 * The SASL state of one connection. The client selects a mechanism (SaslHandshake) and then exchanges that mechanism's
 * messages with the broker (SaslAuthenticate). If the session has a limited lifetime, the client re-authenticates
 * before the session expires (KIP-368). Source: SaslServerAuthenticator.
 */
import { type Clock, delay, type Logger } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import {
  authenticationError,
  type SaslExchange,
  type SaslIdentity,
  type SaslMechanisms,
} from './mechanism.ts'

/** The SASL settings of a listener. */
export interface SaslSettings {
  readonly mechanisms: SaslMechanisms
  /** Returns the maximum session lifetime (connections.max.reauth.ms), or 0 for no limit. */
  readonly maxReauthMs: (username: string) => number
  /** Delay before the response to a failed authentication (connection.failed.authentication.delay.ms). */
  readonly failureDelayMs: number
  readonly clock: Clock
  readonly logger: Logger
}

/** The response to a message from the client. */
export interface SaslReply {
  readonly authBytes: Buffer
  /** Milliseconds until the client must re-authenticate, or 0 if the session does not expire. */
  readonly sessionLifetimeMs: number
}

/** Authenticates the client of one connection. */
export class SaslAuthentication {
  readonly #settings: SaslSettings
  /** IP address of the client. */
  readonly #clientAddress: string
  #identity: SaslIdentity | null = null
  #mechanismName: string | null = null
  #exchange: SaslExchange | null = null
  #sessionExpiresAtMs = Number.POSITIVE_INFINITY

  constructor(settings: SaslSettings, clientAddress: string) {
    this.#settings = settings
    this.#clientAddress = clientAddress
  }

  /** The authenticated user; null before the first authentication is complete. */
  get identity(): SaslIdentity | null {
    return this.#identity
  }

  /** The names of the enabled mechanisms. */
  get mechanismNames(): string[] {
    return [...this.#settings.mechanisms.keys()]
  }

  /**
   * Throws if the client is not authenticated, or if its session has expired. @throws KafkaError ILLEGAL_SASL_STATE.
   */
  requireAuthenticated(): void {
    if (this.#identity === null) {
      throw new KafkaError('ILLEGAL_SASL_STATE', 'The client sent a request before it was authenticated')
    }
    if (this.#settings.clock.nowMs() < this.#sessionExpiresAtMs) return
    throw new KafkaError('ILLEGAL_SASL_STATE', 'The session has expired: the client must authenticate again')
  }

  /** Selects the mechanism. @throws KafkaError UNSUPPORTED_SASL_MECHANISM, ILLEGAL_SASL_STATE. */
  selectMechanism(name: string): void {
    const isFirstAuthentication = this.#identity === null
    if (
      this.#exchange !== null ||
      (!isFirstAuthentication && this.#sessionExpiresAtMs === Number.POSITIVE_INFINITY)
    ) {
      throw new KafkaError('ILLEGAL_SASL_STATE', 'The client has already selected a SASL mechanism')
    }
    const mechanism = this.#settings.mechanisms.get(name)
    if (mechanism === undefined || (!isFirstAuthentication && name !== this.#mechanismName)) {
      const allowedMechanisms = isFirstAuthentication ? this.mechanismNames.join(', ') : this.#mechanismName
      const message = `The client requested the SASL mechanism ${name}, but the broker accepts only ${allowedMechanisms}`
      this.#settings.logger.warn('authentication failed', { client: this.#clientAddress, error: message })
      throw new KafkaError('UNSUPPORTED_SASL_MECHANISM', message)
    }
    this.#mechanismName = name
    this.#exchange = mechanism()
  }

  /**
   * Processes a SASL message from the client. Rejects with KafkaError SASL_AUTHENTICATION_FAILED or ILLEGAL_SASL_STATE.
   * The rejection is delayed by `failureDelayMs`, to slow down password guessing.
   */
  async authenticate(message: Buffer): Promise<SaslReply> {
    try {
      return await this.#process(message)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      const { logger, clock, failureDelayMs } = this.#settings
      const mechanism = this.#mechanismName ?? 'none'
      logger.warn('authentication failed', { client: this.#clientAddress, mechanism, error: error.message })
      if (failureDelayMs > 0) await delay(clock, failureDelayMs)
      throw error
    }
  }

  async #process(message: Buffer): Promise<SaslReply> {
    if (this.#exchange === null) {
      throw new KafkaError('ILLEGAL_SASL_STATE', 'The client must select a SASL mechanism first')
    }
    const { reply, identity } = await this.#exchange.next(message)
    if (identity === null) return { authBytes: reply, sessionLifetimeMs: 0 }
    this.#exchange = null
    const previousIdentity = this.#identity
    if (previousIdentity !== null && previousIdentity.username !== identity.username) {
      throw authenticationError(
        `Cannot change principals during re-authentication from ${previousIdentity.username} to ${identity.username}`,
      )
    }
    this.#identity = identity
    return { authBytes: reply, sessionLifetimeMs: this.#startSession(identity) }
  }

  /** Starts the session and returns its lifetime, or 0 if it is not limited. */
  #startSession({ username, expiresAtMs }: SaslIdentity): number {
    const nowMs = this.#settings.clock.nowMs()
    const maxReauthMs = this.#settings.maxReauthMs(username)
    const lifetimeLimitsMs = [
      ...(maxReauthMs > 0 ? [maxReauthMs] : []),
      ...(expiresAtMs === null ? [] : [Math.max(0, expiresAtMs - nowMs)]),
    ]
    const lifetimeMs = Math.min(...lifetimeLimitsMs)
    this.#sessionExpiresAtMs = nowMs + lifetimeMs
    return lifetimeLimitsMs.length === 0 ? 0 : lifetimeMs
  }
}
