/** The types that every server-side SASL mechanism implements. */
import { KafkaError } from '../../protocol/index.ts'

/** The result of a successful authentication. */
export interface SaslIdentity {
  readonly username: string
  /** Time at which the credentials expire, in milliseconds since 1970. Null if they do not expire. */
  readonly expiresAtMs: number | null
  /** True if the client authenticated with a delegation token. */
  readonly isDelegationToken: boolean
}

/** The response to one message from the client. `identity` is null until the authentication is complete. */
export interface SaslStep {
  readonly reply: Buffer
  readonly identity: SaslIdentity | null
}

/** One SASL exchange. Call `next` with each client message, in order. */
export interface SaslExchange {
  /** Rejects with KafkaError SASL_AUTHENTICATION_FAILED. The error message is sent to the client. */
  next(message: Buffer): Promise<SaslStep>
}

/** A SASL mechanism: a factory that creates a new exchange for each authentication. */
export type SaslMechanism = () => SaslExchange

/** The mechanisms of a listener by name, for example `SCRAM-SHA-256`. */
export type SaslMechanisms = ReadonlyMap<string, SaslMechanism>

/** Creates the error of a failed authentication. */
export function authenticationError(message: string): KafkaError {
  return new KafkaError('SASL_AUTHENTICATION_FAILED', message)
}

/** An empty reply. */
export const EMPTY_REPLY = Buffer.alloc(0)
