/** Where an OAuth access token comes from. All sources are plain data, so they can be sent to a worker thread. */
import type { UserProgram } from './user-program.ts'

/** The client credentials grant (RFC 6749, section 4.4; KIP-768). */
interface OauthClientSettings {
  /** `sasl.oauthbearer.token.endpoint.url` in Kafka. */
  readonly tokenUrl: string
  readonly clientId: string
  readonly clientSecret: string
  /** Space-separated scopes; empty for the default scope. */
  readonly scope: string
}

/** The jwt-bearer grant (RFC 7523; KIP-1139). Its files are read for each token, because they rotate. */
export interface AssertionSettings {
  readonly tokenUrl: string
  readonly scope: string
  /** Contains a signed assertion, or the private key with which to sign one. */
  readonly assertionFile: string
  readonly passphrase: string
  /** JSON with `header` and `payload`, or empty. */
  readonly templateFile: string
  readonly claims: Readonly<Record<string, string>>
}

/** A token endpoint, or a command that prints a token. */
export type TokenSource = OauthClientSettings | AssertionSettings | UserProgram

/** A token, and what its source says about it. */
export interface AccessToken {
  readonly token: string
  readonly expiresAtMs: number | null
  readonly account: string | null
}

/** The source has refused, so trying again does not help until the user acts. The message contains no token. */
export class TokenError extends Error {
  override readonly name = 'TokenError'
}
