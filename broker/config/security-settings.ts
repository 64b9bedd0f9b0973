import { isTrue, listItems, parseNumericValue } from './definition.ts'
import { type BrokerConfigSources, resolveBrokerConfig } from './resolve.ts'

/** The typed security configs of a broker. */
export interface BrokerSecuritySettings {
  readonly hasAuthorizer: boolean
  readonly hasAuditLog: boolean
  /** Principals such as `User:admin`. */
  readonly superUsers: readonly string[]
  readonly allowEveryoneIfNoAclFound: boolean
  readonly saslMechanisms: readonly string[]
  /** Maximum lifetime of a SASL session, after which the client must re-authenticate. 0 means no limit. */
  readonly maxReauthMs: number
  readonly failedAuthenticationDelayMs: number
  readonly maxBytesBeforeAuthentication: number
  readonly principalMappingRules: string
  readonly clientAuth: 'none' | 'requested' | 'required'
  readonly tls: TlsStoreSettings
  readonly oauth: OAuthSettings
  readonly tokens: DelegationTokenSettings
}

/** The settings of delegation tokens. */
export interface DelegationTokenSettings {
  /** Null if delegation tokens are disabled. */
  readonly secretKey: string | null
  readonly maxLifetimeMs: number
  readonly renewalPeriodMs: number
}

/**
 * The paths and passwords of the key store and the trust store. The format of a store is detected from its content.
 * Passwords can be empty.
 */
export interface TlsStoreSettings {
  readonly keyStore: string | null
  readonly keyStorePassword: string
  readonly keyPassword: string
  readonly trustStore: string | null
  readonly trustStorePassword: string
}

/** Settings for the validation of OAuth tokens. */
export interface OAuthSettings {
  /** The JWKS endpoint. If null, the broker accepts unsigned tokens. */
  readonly jwksUrl: string | null
  readonly audiences: readonly string[]
  readonly issuer: string | null
  readonly subjectClaim: string
}

/** Converts the security configs of a broker to typed values. */
export function securitySettingsFrom(sources: BrokerConfigSources): BrokerSecuritySettings {
  const text = (name: string) => resolveBrokerConfig(name, sources) ?? ''
  const textOrNull = (name: string) => resolveBrokerConfig(name, sources) || null
  const clientAuth = text('ssl.client.auth')
  return {
    hasAuthorizer: text('authorizer.class.name') !== '',
    hasAuditLog: isTrue(text('audit.log.enable')),
    superUsers: text('super.users')
      .split(';')
      .map((user) => user.trim())
      .filter((user) => user !== ''),
    allowEveryoneIfNoAclFound: isTrue(text('allow.everyone.if.no.acl.found')),
    saslMechanisms: listItems(text('sasl.enabled.mechanisms')),
    maxReauthMs: parseNumericValue(text('connections.max.reauth.ms')),
    failedAuthenticationDelayMs: parseNumericValue(text('connection.failed.authentication.delay.ms')),
    maxBytesBeforeAuthentication: parseNumericValue(text('sasl.server.max.receive.size')),
    principalMappingRules: text('ssl.principal.mapping.rules'),
    clientAuth: clientAuth === 'required' || clientAuth === 'requested' ? clientAuth : 'none',
    tls: {
      keyStore: textOrNull('ssl.keystore.location'),
      keyStorePassword: text('ssl.keystore.password'),
      keyPassword: text('ssl.key.password'),
      trustStore: textOrNull('ssl.truststore.location'),
      trustStorePassword: text('ssl.truststore.password'),
    },
    tokens: {
      secretKey: textOrNull('delegation.token.secret.key'),
      maxLifetimeMs: parseNumericValue(text('delegation.token.max.lifetime.ms')),
      renewalPeriodMs: parseNumericValue(text('delegation.token.expiry.time.ms')),
    },
    oauth: {
      jwksUrl: textOrNull('sasl.oauthbearer.jwks.endpoint.url'),
      audiences: listItems(text('sasl.oauthbearer.expected.audience')),
      issuer: textOrNull('sasl.oauthbearer.expected.issuer'),
      subjectClaim: text('sasl.oauthbearer.sub.claim.name'),
    },
  }
}
