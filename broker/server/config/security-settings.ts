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
  readonly jaasConfig: string
  readonly kerberos: { readonly nameRules: readonly string[] }
  readonly delegationTokens: DelegationTokenSettings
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
  /** The URL of the JWKS endpoint. If null, the broker accepts unsigned tokens. */
  readonly jwksUrl: string | null
  readonly audiences: readonly string[]
  readonly issuer: string | null
  readonly allowsAnyAudience: boolean
  readonly allowsAnyIssuer: boolean
  readonly subjectClaim: string
  readonly clockSkewSeconds: number
}

/** Converts the security configs of a broker to typed values. */
export function securitySettingsFrom(sources: BrokerConfigSources): BrokerSecuritySettings {
  const readString = (name: string) => resolveBrokerConfig(name, sources) ?? ''
  const readStringOrNull = (name: string) => resolveBrokerConfig(name, sources) || null
  const clientAuth = readString('ssl.client.auth')
  return {
    hasAuthorizer: readString('authorizer.class.name') !== '',
    hasAuditLog: isTrue(readString('audit.log.enable')),
    superUsers: readString('super.users')
      .split(';')
      .map((user) => user.trim())
      .filter((user) => user !== ''),
    allowEveryoneIfNoAclFound: isTrue(readString('allow.everyone.if.no.acl.found')),
    saslMechanisms: listItems(readString('sasl.enabled.mechanisms')),
    maxReauthMs: parseNumericValue(readString('connections.max.reauth.ms')),
    failedAuthenticationDelayMs: parseNumericValue(readString('connection.failed.authentication.delay.ms')),
    maxBytesBeforeAuthentication: parseNumericValue(readString('sasl.server.max.receive.size')),
    principalMappingRules: readString('ssl.principal.mapping.rules'),
    clientAuth: clientAuth === 'required' || clientAuth === 'requested' ? clientAuth : 'none',
    tls: {
      keyStore: readStringOrNull('ssl.keystore.location'),
      keyStorePassword: readString('ssl.keystore.password'),
      keyPassword: readString('ssl.key.password'),
      trustStore: readStringOrNull('ssl.truststore.location'),
      trustStorePassword: readString('ssl.truststore.password'),
    },
    delegationTokens: {
      secretKey: readStringOrNull('delegation.token.secret.key'),
      maxLifetimeMs: parseNumericValue(readString('delegation.token.max.lifetime.ms')),
      renewalPeriodMs: parseNumericValue(readString('delegation.token.expiry.time.ms')),
    },
    jaasConfig: readString('sasl.jaas.config'),
    kerberos: {
      nameRules: listItems(readString('sasl.kerberos.principal.to.local.rules')),
    },
    oauth: {
      jwksUrl: readStringOrNull('sasl.oauthbearer.jwks.endpoint.url'),
      audiences: listItems(readString('sasl.oauthbearer.expected.audience')),
      issuer: readStringOrNull('sasl.oauthbearer.expected.issuer'),
      allowsAnyAudience: isTrue(readString('sasl.oauthbearer.allow.unverified.audience')),
      allowsAnyIssuer: isTrue(readString('sasl.oauthbearer.allow.unverified.issuer')),
      subjectClaim: readString('sasl.oauthbearer.sub.claim.name'),
      clockSkewSeconds: Number(readString('sasl.oauthbearer.clock.skew.seconds')),
    },
  }
}
