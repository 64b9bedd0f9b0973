/** Authenticates clients of a service with the passwords, tokens and certificates that the brokers accept. */

import tls from 'node:tls'
import { describeError, SECOND_MS } from '../../base/index.ts'
import { NetworkError } from '../../base/runtime/index.ts'
import { type ClientAccess, createClientRuntime, parseAddress } from '../../client/index.ts'
import type { ServiceSecurity } from '../../ecosystem/service-guard.ts'
import { KafkaError } from '../../protocol/index.ts'
import { oauthBearerMechanism, parsePrincipalMapping } from '../../security/index.ts'
import {
  type BrokerSecuritySettings,
  type ClientSettings,
  limitNameRule,
  readTlsIdentity,
  type SecurityProtocol,
  securitySettingsFrom,
  tlsFilesFingerprint,
  tokenKeysFrom,
} from '../../server/index.ts'
import { HttpError, isSameSecret, peerNameOf, secureContextOptions } from '../../system/index.ts'

const LOGIN_TIMEOUT_MS = 5 * SECOND_MS

/** The cluster's security settings, in the form that is sent to the thread of a service. */
export interface ServiceSecuritySettings {
  readonly hasTls: boolean
  readonly admin: ClientSettings
  /** The listener that checks passwords of SCRAM users. Null if no listener uses SASL. */
  readonly saslListener: { readonly protocol: SecurityProtocol; readonly servers: string } | null
  /** The static configs of the brokers. */
  readonly configs: Readonly<Record<string, string>>
}

/**
 * Creates the authentication callbacks of a service. Loads the TLS certificates, and the keys for verifying OAuth
 * tokens. @throws KafkaError INVALID_CONFIG.
 */
export function createServiceSecurity({
  hasTls,
  admin,
  saslListener,
  configs,
}: ServiceSecuritySettings): ServiceSecurity {
  const settings = securitySettingsFrom({
    static: new Map(Object.entries(configs)),
    dynamicDefault: new Map(),
    dynamic: new Map(),
  })
  const mapPrincipal = limitNameRule(parsePrincipalMapping(settings.principalMappingRules))
  const createOAuthExchange = settings.saslMechanisms.includes('OAUTHBEARER')
    ? oauthBearerMechanism({ ...settings.oauth, keys: tokenKeysFrom(settings.oauth) })
    : null
  return {
    certificates: hasTls ? createCertificateReloader(settings) : undefined,
    authorizerSettings: settings.hasAuthorizer
      ? {
          superUsers: new Set(settings.superUsers),
          allowEveryoneIfNoAclFound: settings.allowEveryoneIfNoAclFound,
        }
      : null,
    userOfCertificate: (socket) => {
      const isAccepted =
        settings.clientAuth !== 'none' && socket instanceof tls.TLSSocket && socket.authorized
      const name = isAccepted ? peerNameOf(socket) : null
      return name === null ? null : mapPrincipal(name)
    },
    userOfToken: async (token) =>
      (await createOAuthExchange?.().next(Buffer.from(`n,,\x01auth=Bearer ${token}\x01\x01`)))?.identity
        ?.username ?? null,
    isValidPassword: async (username, password) => {
      if (username === admin.username && isSameSecret(password, admin.password)) return true
      if (saslListener === null) return false
      const { trustedCertificates = admin.authority } = readTlsIdentity(settings)
      // Skip the host name check: the brokers run on this machine, but a user-supplied certificate can name any host.
      const tlsOptions =
        saslListener.protocol === 'SASL_SSL' ? { trustedCertificates, checksHostName: false } : null
      for (const mechanism of ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN'] as const) {
        const access = { sasl: { mechanism, username, password }, tls: tlsOptions }
        if (settings.saslMechanisms.includes(mechanism) && (await canLogIn(saslListener.servers, access)))
          return true
      }
      return false
    },
  }
}

/**
 * Checks a password by logging in to a broker, because no Kafka API returns SCRAM credentials. @throws HttpError 503 if
 * no broker can check the password.
 */
async function canLogIn(servers: string, access: ClientAccess): Promise<boolean> {
  let lastError: unknown
  for (const server of servers.split(',')) {
    try {
      const connection = await createClientRuntime(access).network.connect({
        ...parseAddress(server),
        timeoutMs: LOGIN_TIMEOUT_MS,
      })
      connection.destroy()
      return true
    } catch (error) {
      const cause = error instanceof NetworkError ? error.cause : error
      if (cause instanceof KafkaError && cause.errorName === 'SASL_AUTHENTICATION_FAILED') return false
      lastError = error
    }
  }
  throw new HttpError(503, `No broker can check the password: ${describeError(lastError)}`)
}

function createCertificateReloader(settings: BrokerSecuritySettings): () => tls.SecureContextOptions {
  let fingerprint = tlsFilesFingerprint(settings)
  let certificates = secureContextOptions(readTlsIdentity(settings))
  return () => {
    try {
      const latestFingerprint = tlsFilesFingerprint(settings)
      if (latestFingerprint !== fingerprint) certificates = secureContextOptions(readTlsIdentity(settings))
      fingerprint = latestFingerprint
    } catch {
      // The last valid certificates stay in use. The brokers read the same files and log the problem.
    }
    return certificates
  }
}
