/** Creates the security settings of listeners from the options and configs of a node. */
import type { Clock } from '../base/clock.ts'
import type { Logger } from '../base/logger.ts'
import type { ListenerSettings, NodeSecurity } from '../cluster/node-security.ts'
import type { BrokerSecuritySettings } from '../config/security-settings.ts'
import { NO_SECURITY, type SessionSecurity } from '../handlers/session.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { AccessControl, type Audit } from '../security/access-control.ts'
import { loginWithToken } from '../security/delegation-tokens.ts'
import { parsePrincipalMapping } from '../security/principal-mapping.ts'
import type { SaslSettings } from '../security/sasl/authentication.ts'
import type { SaslMechanism, SaslMechanisms } from '../security/sasl/mechanism.ts'
import { oauthBearerMechanism } from '../security/sasl/oauthbearer.ts'
import { plainMechanism } from '../security/sasl/plain.ts'
import { type FindScramLogin, SCRAM_MECHANISMS, scramMechanism } from '../security/sasl/scram.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { tokenKeysFrom } from './security-files.ts'

interface SecurityContext {
  readonly clock: Clock
  readonly logger: Logger
  readonly settings: BrokerSecuritySettings
}

/**
 * Returns the authorizer of a broker, or null if `authorizer.class.name` is empty. The internal user is a super user.
 */
export function createAccessControl(
  { settings, logger }: Pick<SecurityContext, 'settings' | 'logger'>,
  security: NodeSecurity | null,
  audit: Audit,
): AccessControl | null {
  if (!settings.hasAuthorizer) return null
  const internalUsers = security === null ? [] : [`User:${security.internal.username}`]
  return new AccessControl(
    {
      superUsers: new Set([...settings.superUsers, ...internalUsers]),
      allowsWithoutAcl: settings.allowsWithoutAcl,
    },
    logger,
    settings.hasAuditLog
      ? (event) => {
          if (!internalUsers.includes(event.principal)) audit(event)
        }
      : null,
  )
}

/** The SASL settings of the internal listener and of the controller's listener. They accept only the internal user. */
export function internalSasl(
  { internal }: NodeSecurity,
  context: Omit<SecurityContext, 'settings'>,
): SaslSettings {
  const users = new Map([[internal.username, internal.password]])
  return {
    ...context,
    mechanisms: new Map([['PLAIN', plainMechanism(users)]]),
    maxReauthMs: () => 0,
    failureDelayMs: 0,
  }
}

/** The security settings for the clients of a listener. @throws KafkaError INVALID_CONFIG. */
export function clientSecurity(
  { protocol }: Pick<ListenerSettings, 'protocol'>,
  context: SecurityContext & {
    readonly security: NodeSecurity | null
    readonly image: ClusterImage
    readonly access: AccessControl | null
  },
): SessionSecurity {
  const { settings, security, access } = context
  if (security === null) return { ...NO_SECURITY, access }
  const isSasl = protocol === 'SASL_PLAINTEXT' || protocol === 'SASL_SSL'
  return {
    access,
    mapPrincipal: parsePrincipalMapping(settings.principalMappingRules),
    sasl: isSasl
      ? {
          clock: context.clock,
          logger: context.logger,
          mechanisms: mechanismsOf(settings, security, context),
          maxReauthMs: () => settings.maxReauthMs,
          failureDelayMs: settings.failedAuthenticationDelayMs,
        }
      : null,
  }
}

/** @throws KafkaError INVALID_CONFIG for a mechanism that Loupe does not support. */
function mechanismsOf(
  settings: BrokerSecuritySettings,
  { users }: NodeSecurity,
  { image, clock }: { readonly image: ClusterImage; readonly clock: Clock },
): SaslMechanisms {
  const find = scramLogins(image, settings.tokens.secretKey, clock)
  const create = (name: string): SaslMechanism => {
    switch (name) {
      case 'PLAIN':
        return plainMechanism(new Map(Object.entries(users)))
      case 'SCRAM-SHA-256':
      case 'SCRAM-SHA-512':
        return scramMechanism(name, find)
      case 'OAUTHBEARER':
        return oauthBearerMechanism({ ...settings.oauth, keys: tokenKeysFrom(settings.oauth.keysUrl) })
      default:
        throw new KafkaError(
          'INVALID_CONFIG',
          `sasl.enabled.mechanisms contains ${name}; Loupe supports PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 and OAUTHBEARER`,
        )
    }
  }
  return new Map(settings.saslMechanisms.map((name) => [name, create(name)]))
}

/** Finds credentials in the metadata image. */
function scramLogins({ security }: ClusterImage, secretKey: string | null, clock: Clock): FindScramLogin {
  return async (name, { username, isToken }) => {
    if (isToken) {
      if (secretKey === null) return null
      return loginWithToken(security.tokens.get(username), {
        mechanism: name,
        secretKey,
        nowMs: clock.nowMs(),
      })
    }
    const credential = security.credential({ name: username, mechanism: SCRAM_MECHANISMS[name].id })
    if (credential === undefined) return null
    return { credential, identity: { username, expiresAtMs: null, isToken: false } }
  }
}
