/** Where an OAuth access token comes from. All sources are plain data, so they can be sent to a worker thread. */
import type { PinnedCertificate } from '../../base/runtime/index.ts'
import type { UserProgram } from './user-program.ts'

/** A secret that is in a file, or else given as text. A file is read for each token, because it can rotate. */
export interface Credential {
  readonly file: string
  readonly text: string
}

interface TokenEndpoint {
  /** `sasl.oauthbearer.token.endpoint.url` in Kafka. */
  readonly tokenUrl: string
  /** Space-separated scopes; empty for the default scope. */
  readonly scope: string
  readonly audience?: string
  /** Replaces the name `client_credentials`. */
  readonly grantType?: string
  /** PEM. Default: the certificates that the connection trusts. */
  readonly trustedCertificates?: string
  readonly pinnedCertificates?: readonly PinnedCertificate[]
}

/** The client credentials grant (RFC 6749, section 4.4; KIP-768), or the grant of a password or a refresh token. */
export interface OauthClientSettings extends TokenEndpoint {
  readonly clientId: string
  readonly clientSecret: string
  /**
   * Whether the id and the secret are URL-encoded in the header, as Java does it (KIP-1025). By default, they are encoded
   * too, except for `~!'()`: connections of Loupe 0.2.0 rely on that if their endpoint does not decode.
   */
  readonly isSecretEncoded?: boolean
  /** Whether a refused request is repeated with the default encoding, which Loupe 0.2.0 applied to all Java properties. */
  readonly triesDefaultEncoding?: boolean
  readonly user?: { readonly username: string; readonly password: string }
  readonly refreshToken?: Credential
}

/** The jwt-bearer grant (RFC 7523; KIP-1139). Its files are read for each token, because they rotate. */
export interface AssertionSettings extends TokenEndpoint {
  /** Contains a signed assertion, or the private key with which to sign one. If empty, `assertionText` does. */
  readonly assertionFile: string
  readonly assertionText?: string
  readonly passphrase: string
  /** JSON with `header` and `payload`. If empty, `templateText` can be such JSON. */
  readonly templateFile: string
  readonly templateText?: string
  readonly claims: Readonly<Record<string, string>>
  /** Defaults: 300, 60 and true. */
  readonly lifetimeSeconds?: number | undefined
  readonly notBeforeSeconds?: number | undefined
  readonly hasId?: boolean | undefined
  /** If set, the assertion replaces the secret in the client credentials grant (KIP-1258). */
  readonly asClient?: { readonly clientId: string; readonly assertionType?: string | undefined }
}

/** A token endpoint, a command that prints a token, or a token that somebody else keeps. */
export type TokenSource =
  OauthClientSettings | AssertionSettings | UserProgram | { readonly storedToken: Credential }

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
