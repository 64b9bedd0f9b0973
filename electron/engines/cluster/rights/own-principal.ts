/** Finds the principal of a connection. Kafka has no request for it, so this follows DefaultKafkaPrincipalBuilder. */
import net from 'node:net'
import tls from 'node:tls'
import { decodeJwt } from 'jose'
import { describeError } from '#broker/base'
import type { TlsIdentity } from '#broker/base/runtime'
import { type ClientAccess, requestOauthToken } from '#broker/client'
import { parsePrincipalMapping, toDistinguishedName } from '#broker/security'
import { secureContextOptions, systemRuntime } from '#broker/system'

/** A value is null if it is not set, and undefined if it is hidden. Kafka hides secrets, and configs such as `super.users`. */
export type BrokerValues = ReadonlyMap<string, string | null | undefined>

export interface OwnPrincipal {
  /** Without `User:`. There are several if listeners have different rules, because a client does not know its listener. */
  readonly names: readonly string[]
  /** Why the principal may be another one, or null. */
  readonly doubt: string | null
}

const ANONYMOUS: OwnPrincipal = { names: ['ANONYMOUS'], doubt: null }

export async function findOwnPrincipal(
  access: ClientAccess | null,
  configs: BrokerValues,
): Promise<OwnPrincipal> {
  const { names, doubt } = await readLogin(access ?? { sasl: null, tls: null }, configs).catch(
    (error: unknown) => ({ names: [], doubt: describeError(error) }),
  )
  const customClass = [
    'principal.builder.class',
    ...(access?.sasl?.mechanism === 'OAUTHBEARER' ? ['oauthbearer.sasl.server.callback.handler.class'] : []),
  ]
    .flatMap((name) => listValues(configs, name, ''))
    .find((name) => name !== '' && !name.startsWith('org.apache.kafka.'))
  if (customClass !== undefined) return { names, doubt: `the brokers use ${customClass}` }
  return {
    names,
    doubt: doubt ?? (configs.has('principal.builder.class') ? null : 'the brokers do not show their rules'),
  }
}

async function readLogin(
  { sasl, tls: identity, proxy }: ClientAccess,
  configs: BrokerValues,
): Promise<OwnPrincipal> {
  if (sasl === null) return identity === null ? ANONYMOUS : readCertificate(identity, configs)
  if ('username' in sasl) return { names: [sasl.username], doubt: null }
  if (sasl.mechanism !== 'OAUTHBEARER') return { names: [], doubt: `it logs in with ${sasl.mechanism}` }
  const { clock, network } = systemRuntime
  const route = { clock, network, tls: identity ?? undefined, proxy: proxy ?? undefined }
  const claims = decodeJwt(await requestOauthToken(sasl, { nowMs: clock.nowMs(), route }))
  const names = listValues(configs, 'sasl.oauthbearer.sub.claim.name', 'sub')
    .map((claim) => claims[claim])
    .filter((name) => typeof name === 'string')
  return { names, doubt: names.length > 0 ? null : 'its token names no subject' }
}

function readCertificate(identity: TlsIdentity, configs: BrokerValues): OwnPrincipal {
  if (listValues(configs, 'ssl.client.auth', 'required').every((value) => value.toLowerCase() === 'none'))
    return ANONYMOUS
  // The socket never connects. It picks the certificate from a PEM or PKCS #12 key store, as a handshake does.
  const socket = new tls.TLSSocket(new net.Socket(), {
    secureContext: tls.createSecureContext(secureContextOptions(identity)),
  })
  const certificate = socket.getX509Certificate()
  socket.destroy()
  if (certificate === undefined) return ANONYMOUS
  const subject = toDistinguishedName(certificate)
  const names = listValues(configs, 'ssl.principal.mapping.rules', 'DEFAULT')
    .map(parsePrincipalMapping)
    .flatMap((toName) => toName(subject) ?? [])
  return {
    names: [...new Set(names)],
    doubt: names.length > 0 ? null : `the brokers may write ${subject} in another way`,
  }
}

/** Returns the value of the broker, and those of its listeners. */
function listValues(configs: BrokerValues, name: string, defaultValue: string): string[] {
  return [
    configs.get(name) ?? defaultValue,
    ...[...configs]
      .filter(([key]) => key.startsWith('listener.name.') && key.endsWith(`.${name}`))
      .map(([, value]) => value ?? defaultValue),
  ]
}
