/** Turns the `Authorization` header of a caller of the REST proxy into logins at the brokers. */

import { type ClientAccess, createClientRuntime, RegistryClient, type SaslLogin } from '../../client/index.ts'
import { type FindLogins, type Login, ProxyError } from '../../ecosystem/rest-proxy/server.ts'
import type { ServiceContext } from '../../ecosystem/service.ts'
import { readTlsIdentity, securitySettingsFrom } from '../../server/index.ts'
import { type Credentials, parseAuthorization } from '../../system/index.ts'
import type { ServiceAccess } from './run-service.ts'

const PASSWORD_MECHANISMS = ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN'] as const

/** In a cluster without SASL, all callers share the access of the proxy. */
export function createLoginFinder(
  context: ServiceContext,
  { credentials, security, restProxy = {} }: ServiceAccess,
): FindLogins {
  const { schemaRegistry: endpoint, sharesLogin } = restProxy
  return async (authorization) => {
    // The registry of a local cluster checks the same users as its brokers.
    const registryEndpoint =
      endpoint &&
      (security ? { ...endpoint, authorization: authorization ?? null, oauth: undefined } : endpoint)
    const schemaRegistry = registryEndpoint
      ? new RegistryClient(createClientRuntime(null), registryEndpoint)
      : null
    const own: Login = {
      bootstrapServers: context.bootstrapServers,
      runtime: context.runtime,
      schemaRegistry,
    }
    if (
      security === undefined &&
      (!credentials?.sasl || (sharesLogin === true && authorization === undefined))
    )
      return [own]
    const caller = parseAuthorization(authorization ?? '')
    if (caller === null)
      throw new ProxyError(
        'unauthenticated',
        'Send the user name and the password of a Kafka user, or a bearer token.',
      )
    const loginWith = (access: ClientAccess): Login => ({ ...own, runtime: createClientRuntime(access) })
    if (security === undefined) {
      const mechanisms = [credentials?.sasl?.mechanism ?? '']
      return toSaslLogins(caller, mechanisms).map((sasl) => loginWith({ tls: null, ...credentials, sasl }))
    }
    const { saslListener, admin, configs } = security
    if (saslListener === null) {
      if ('password' in caller && (await context.security?.isValidPassword(caller.username, caller.password)))
        return [own]
      throw new ProxyError(
        'unauthenticated',
        'The cluster has no SASL listener, so the proxy accepts only the password of the user admin.',
      )
    }
    const settings = securitySettingsFrom({
      static: new Map(Object.entries(configs)),
      dynamicDefault: new Map(),
      dynamic: new Map(),
    })
    const { trustedCertificates = admin.authority } = readTlsIdentity(settings)
    // The brokers run on this machine, but a user's certificate can name any host.
    const tls = saslListener.protocol === 'SASL_SSL' ? { trustedCertificates, checksHostName: false } : null
    return toSaslLogins(caller, settings.saslMechanisms).map((sasl) => ({
      ...loginWith({ sasl, tls }),
      bootstrapServers: saslListener.servers.split(','),
    }))
  }
}

function toSaslLogins(caller: Credentials, mechanisms: readonly string[]): SaslLogin[] {
  const logins: SaslLogin[] =
    'token' in caller
      ? [{ mechanism: 'OAUTHBEARER', client: caller }]
      : PASSWORD_MECHANISMS.map((mechanism) => ({ mechanism, ...caller }))
  const possible = logins.filter(({ mechanism }) => mechanisms.includes(mechanism))
  if (possible.length > 0) return possible
  throw new ProxyError(
    'unauthenticated',
    `The cluster logs in with ${mechanisms.join(' or ')}, which takes no ${'token' in caller ? 'token' : 'password'}.`,
  )
}
