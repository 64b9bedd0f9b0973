/** Creates the security settings of listeners from the options and configs of a node. */

import { assert, type Clock, type Logger } from '../../../base/index.ts'
import type { TlsServerOptions } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import {
  AccessControl,
  type AuditListener,
  type FindScramUser,
  gssapiMechanism,
  oauthBearerMechanism,
  parseNameRules,
  parsePrincipalMapping,
  plainMechanism,
  readPlainUsers,
  type SaslMechanism,
  type SaslMechanisms,
  SCRAM_MECHANISMS,
  scramMechanism,
  scramUserForToken,
} from '../../../security/index.ts'
import {
  INTERNAL_LISTENER,
  type ListenerSettings,
  type NodeListener,
  type NodeSecurity,
  usesSasl,
  usesTls,
} from '../../cluster/node-security.ts'
import type { BrokerSecuritySettings } from '../../config/security-settings.ts'
import { NO_SECURITY, type SessionSecurity } from '../../handlers/session.ts'
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { limitNameRule } from './limit-name-rule.ts'
import { followServiceKeys, readTlsIdentity, tokenKeysFrom } from './security-files.ts'

interface SecurityContext {
  readonly clock: Clock
  readonly logger: Logger
  readonly settings: BrokerSecuritySettings
  readonly security: NodeSecurity | null
  readonly image: ClusterImage
  readonly access: AccessControl | null
}

/**
 * Returns the authorizer of a broker, or null if `authorizer.class.name` is empty. The internal user is a super user.
 */
export function createAccessControl(
  { settings, logger }: Pick<SecurityContext, 'settings' | 'logger'>,
  security: NodeSecurity | null,
  audit: AuditListener,
): AccessControl | null {
  if (!settings.hasAuthorizer) return null
  const internalPrincipals = security === null ? [] : [`User:${security.internal.username}`]
  return new AccessControl(
    {
      superUsers: new Set([...settings.superUsers, ...internalPrincipals]),
      allowEveryoneIfNoAclFound: settings.allowEveryoneIfNoAclFound,
    },
    logger,
    settings.hasAuditLog
      ? (event) => {
          if (!internalPrincipals.includes(event.principal)) audit(event)
        }
      : null,
  )
}

/** Returns true if only other nodes may connect to the listener. */
function isOnlyForNodes({ name }: NodeListener, security: NodeSecurity | null): boolean {
  return name === INTERNAL_LISTENER || name === security?.controller.name
}

/**
 * Creates the authentication and authorization settings for the connections of a listener. @throws KafkaError
 * INVALID_CONFIG.
 */
export function createSessionSecurity(
  listener: NodeListener & Pick<ListenerSettings, 'logins' | 'tls'>,
  context: SecurityContext,
): SessionSecurity {
  const { settings, security, access, clock, logger } = context
  if (security === null) return { ...NO_SECURITY, access }
  const { username, password } = security.internal
  const acceptsOnlyNodes = isOnlyForNodes(listener, security)
  const acceptsNodes = acceptsOnlyNodes || listener.name === security.interBroker.name
  const plainUsers = listener.logins?.plainUsers ?? readPlainUsers(settings.jaasConfig)
  const users = new Map(acceptsOnlyNodes ? [] : Object.entries({ ...security.users, ...plainUsers }))
  if (acceptsNodes) users.set(username, password)
  const mapPrincipal = limitNameRule(parsePrincipalMapping((listener.tls ?? settings).principalMappingRules))
  return {
    access,
    mapPrincipal: (name) => (acceptsNodes && name === `CN=${username}` ? username : mapPrincipal(name)),
    sasl: usesSasl(listener.protocol)
      ? {
          clock,
          logger,
          mechanisms: createSaslMechanisms(
            acceptsOnlyNodes ? ['PLAIN'] : (listener.logins?.mechanisms ?? settings.saslMechanisms),
            users,
            context,
          ),
          maxReauthMs: (user) => (user === username ? 0 : settings.maxReauthMs),
          failureDelayMs: settings.failedAuthenticationDelayMs,
        }
      : null,
  }
}

/**
 * Reads the certificates of a listener. Returns null if the listener does not use TLS. @throws KafkaError
 * INVALID_CONFIG.
 */
export function readListenerTls(
  listener: NodeListener & Pick<ListenerSettings, 'tls'>,
  { settings, security }: Pick<SecurityContext, 'settings' | 'security'>,
): Omit<TlsServerOptions, 'onRejected'> | null {
  if (security === null || !usesTls(listener.protocol)) return null
  const identity = readTlsIdentity({ tls: { ...settings.tls, ...listener.tls?.stores } })
  if (listener.tls !== undefined)
    return { identity, clientAuth: listener.tls.clientAuth, versions: listener.tls.versions }
  // As in Kafka, ssl.client.auth does not apply to SASL_SSL (KIP-684).
  if (usesSasl(listener.protocol)) return { identity, clientAuth: 'none' }
  const acceptsOnlyNodes = isOnlyForNodes(listener, security)
  if (!acceptsOnlyNodes && listener.name !== security.interBroker.name)
    return { identity, clientAuth: settings.clientAuth }
  assert(security.internal.tls !== undefined, 'a node that uses SSL must have a certificate')
  const { authority } = security.internal.tls
  return acceptsOnlyNodes
    ? { identity: { ...identity, trustedCertificates: authority }, clientAuth: 'required' }
    : {
        identity: { ...identity, trustedCertificates: [identity.trustedCertificates, authority].join('\n') },
        clientAuth: settings.clientAuth,
      }
}

/** @throws KafkaError INVALID_CONFIG for a mechanism that Loupe does not support. */
function createSaslMechanisms(
  names: readonly string[],
  users: ReadonlyMap<string, string>,
  { settings, image, clock }: SecurityContext,
): SaslMechanisms {
  const findScramUser = createScramUserLookup(image, settings.delegationTokens.secretKey, clock)
  const createMechanism = (name: string): SaslMechanism => {
    switch (name) {
      case 'PLAIN':
        return plainMechanism(users)
      case 'SCRAM-SHA-256':
      case 'SCRAM-SHA-512':
        return scramMechanism(name, findScramUser)
      case 'GSSAPI':
        return gssapiMechanism({
          clock,
          readKeys: followServiceKeys(settings.jaasConfig),
          toUsername: limitNameRule(parseNameRules(settings.kerberos.nameRules)),
        })
      case 'OAUTHBEARER':
        return oauthBearerMechanism({ ...settings.oauth, keys: tokenKeysFrom(settings.oauth) })
      default:
        throw new KafkaError(
          'INVALID_CONFIG',
          `sasl.enabled.mechanisms contains ${name}; Loupe supports PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER and GSSAPI`,
        )
    }
  }
  return new Map(names.map((name) => [name, createMechanism(name)]))
}

/** Returns a function that looks up SCRAM credentials and delegation tokens in the metadata image. */
function createScramUserLookup(
  { security }: ClusterImage,
  secretKey: string | null,
  clock: Clock,
): FindScramUser {
  return async (mechanismName, { username, isDelegationToken }) => {
    if (isDelegationToken) {
      if (secretKey === null) return null
      return scramUserForToken(security.tokens.get(username), {
        mechanism: mechanismName,
        secretKey,
        nowMs: clock.nowMs(),
      })
    }
    const credential = security.credential({ name: username, mechanism: SCRAM_MECHANISMS[mechanismName].id })
    if (credential === undefined) return null
    return { credential, identity: { username, expiresAtMs: null, isDelegationToken: false } }
  }
}
