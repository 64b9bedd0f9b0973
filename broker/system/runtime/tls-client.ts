/** Decides whether an outgoing TLS connection has reached a trusted server. */

import { createHash, X509Certificate } from 'node:crypto'
import net from 'node:net'
import tls from 'node:tls'
import { BoundedCache } from '../../base/index.ts'
import {
  type ServerCertificate,
  type TlsClientOptions,
  UnknownCertificateError,
} from '../../base/runtime/index.ts'
import { isRootCertificate, readSystemCertificates, type SystemCertificates } from './system-certificates.ts'
import { systemClock } from './system-clock.ts'
import { createSecureContext, identityOptions } from './tls-sockets.ts'

/** OpenSSL's errors for a chain that ends at no trusted CA. */
const UNKNOWN_ISSUER_CODES = /SELF_SIGNED|UNABLE_TO_GET_ISSUER|UNABLE_TO_VERIFY|CERT_SIGNATURE_FAILURE/

const MAX_CONTEXTS = 16

/** OpenSSL parses every authority for each new context, so connections with the same settings share one. */
const contexts = new BoundedCache<string, tls.SecureContext>(MAX_CONTEXTS)

let pendingSystemCertificates: Promise<SystemCertificates> | undefined

/** The settings of one outgoing connection. */
export interface TlsClient {
  /** With these options, Node accepts every server. Nothing may be written before `verify` has passed. */
  readonly options: tls.ConnectionOptions
  /** Call it after the handshake. Returns why the server is not trusted, or null. */
  verify(socket: tls.TLSSocket): Error | null
}

/**
 * Unless `checksHostName` is false, the server certificate must match one of the `hosts`. The first host is sent as
 * the SNI name, unless it is an IP address. `address` is the `host:port` that a pinned certificate names.
 * @throws NetworkError TLS if the key or a certificate of the client is invalid.
 */
export async function prepareTlsClient(
  settings: TlsClientOptions,
  { hosts, address }: { readonly hosts: readonly [string, ...string[]]; readonly address: string },
): Promise<TlsClient> {
  const { checksHostName = true, pinnedCertificates = [] } = settings
  const trustsSystem = settings.trustsSystem ?? settings.trustedCertificates === undefined
  const system = trustsSystem
    ? await (pendingSystemCertificates ??= readSystemCertificates(process.env))
    : null
  const [serverName] = hosts
  const hasPin = pinnedCertificates.some((pin) => pin.address === address)
  const checkNames = (socket: tls.TLSSocket) => {
    const errors = hosts.map((host) => tls.checkServerIdentity(host, socket.getPeerCertificate()))
    return checksHostName && !errors.includes(undefined) ? (errors[0] ?? null) : null
  }
  return {
    options: {
      secureContext: getContext(settings, system),
      ...(net.isIP(serverName) === 0 ? { servername: serverName } : {}),
      rejectUnauthorized: false,
      checkServerIdentity: () => undefined,
    },
    verify: (socket) => {
      if (isCheckOff() && !hasPin) return null
      const nameError = checkNames(socket)
      if (socket.authorized) return nameError
      const certificate = readCertificate(socket)
      // Electron's BoringSSL does not look at the dates of a certificate whose issuer it does not know.
      const code = (certificate && checkDates(certificate)) ?? String(socket.authorizationError)
      if (certificate === undefined || !UNKNOWN_ISSUER_CODES.test(code))
        return Object.assign(new Error(`The certificate of ${address} is not valid (${code})`), { code })
      const fingerprint = certificate.fingerprint256
      // Brokers can share a certificate, and a load balancer shows those of all brokers. It must then name the host.
      const isPinned = pinnedCertificates.some(
        (pin) => pin.fingerprint === fingerprint && (pin.address === address || nameError === null),
      )
      if (isPinned) return null
      const advice = hasPin
        ? `${address} shows another certificate than the one that you have trusted: check it with the test in the connection's settings`
        : `${address} has a certificate that this client does not trust: add its CA certificate to the trust store (ssl.truststore.location)`
      return new UnknownCertificateError([advice, ...(system?.problems ?? [])].join('. '), {
        ...describeCertificate(certificate),
        address,
        fingerprint,
        subject: toShortName(certificate.subject),
        names: certificate.subjectAltName ?? '',
        hasChanged: hasPin,
      })
    },
  }
}

/** Returns the server certificate of an outgoing connection, or null if the connection does not use TLS. */
export function certificateOf(socket: net.Socket): ServerCertificate | null {
  const certificate = socket instanceof tls.TLSSocket ? readCertificate(socket) : undefined
  if (certificate === undefined) return null
  return { ...describeCertificate(certificate), ...(isCheckOff() && { isCheckOff: true }) }
}

/** Node's own switch. A program can set it at any time, so it is read for each connection. */
function isCheckOff(): boolean {
  return process.env['NODE_TLS_REJECT_UNAUTHORIZED'] === '0'
}

/** In the Electron of the tests, each call of `getPeerX509Certificate` removes a certificate from the chain. */
function readCertificate(socket: tls.TLSSocket): X509Certificate | undefined {
  const { raw }: Partial<tls.PeerCertificate> = socket.getPeerCertificate()
  return raw && new X509Certificate(raw)
}

function checkDates({ validFrom, validTo }: X509Certificate): string | null {
  const nowMs = systemClock.nowMs()
  if (nowMs < Date.parse(validFrom)) return 'CERT_NOT_YET_VALID'
  return nowMs > Date.parse(validTo) ? 'CERT_HAS_EXPIRED' : null
}

function describeCertificate({ issuer, validTo }: X509Certificate): ServerCertificate {
  return { issuer: toShortName(issuer), validUntilMs: Date.parse(validTo) }
}

/** Node gives no text for an empty name. */
function toShortName(name = ''): string {
  return /^(?:CN|O)=(.+)$/m.exec(name.split('\n').reverse().join('\n'))?.[1] ?? name
}

function getContext(settings: TlsClientOptions, system: SystemCertificates | null): tls.SecureContext {
  const { pem, pkcs12, password, trustedCertificates } = settings
  const key = createHash('sha256')
    .update(JSON.stringify([pem, password, trustedCertificates, system === null]))
    .update(pkcs12 ?? '')
    .digest('hex')
  return contexts.getOrCreate(key, () => {
    const authorities = system?.certificates ?? []
    return createSecureContext({
      ...identityOptions(settings),
      // As in Java, a chain can end at any certificate of the trust store, such as an intermediate CA. That must not
      // apply to the intermediate CAs that a system merely knows.
      ...(trustedCertificates === undefined
        ? { ca: [...authorities] }
        : {
            ca: [trustedCertificates, ...authorities.filter(isRootCertificate)],
            allowPartialTrustChain: true,
          }),
    })
  })
}
