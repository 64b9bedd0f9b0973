/** TLS for the sockets of `node-network.ts`. `tls-client.ts` checks the servers of outgoing connections. */

import type net from 'node:net'
import tls from 'node:tls'
import { SECOND_MS } from '../../base/index.ts'
import { NetworkError, type TlsIdentity, type TlsServerOptions } from '../../base/runtime/index.ts'
import { NAMED_LIKE_CA } from '../../model/index.ts'
import { markAsTrustAnchors, toDistinguishedName } from '../../security/index.ts'

/** A client that does not complete the handshake in this time is disconnected. */
const HANDSHAKE_TIMEOUT_MS = 30 * SECOND_MS

/** Upgrades accepted sockets to TLS. */
export interface TlsAcceptor {
  accept(socket: net.Socket): void
  /** Replaces the certificate for new connections. @throws NetworkError TLS if the certificate is invalid. */
  replaceIdentity(identity: TlsIdentity): void
}

/**
 * Creates a `TlsAcceptor`. It calls `onSocket` for each connection that completes the handshake. @throws NetworkError
 * TLS for an invalid certificate.
 */
export function createTlsAcceptor(
  { identity, clientAuth, versions = [], onRejected }: TlsServerOptions,
  onSocket: (socket: tls.TLSSocket) => void,
): TlsAcceptor {
  const contextOf = (each: TlsIdentity) => ({
    ...secureContextOptions(each),
    ...(versions.length > 0 && { minVersion: versions[0], maxVersion: versions.at(-1) }),
  })
  const server = tls.createServer({
    ...contextOf(identity),
    requestCert: clientAuth !== 'none',
    rejectUnauthorized: clientAuth === 'required',
    handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
  })
  const reject = (error: NodeJS.ErrnoException, socket: tls.TLSSocket) => {
    socket.on('error', () => {}) // the connection has already failed
    socket.destroy()
    // Node reports a certificate that it has refused as a lost connection.
    const refusal: unknown = socket.authorizationError
    const cause = typeof refusal === 'string' ? Object.assign(new Error(refusal), { code: refusal }) : error
    onRejected(toTlsError(cause, socket.remoteAddress ?? 'A client')) // a closed socket might have no address
  }
  server.on('secureConnection', (socket) => {
    const hasCertificate = socket.getPeerX509Certificate() !== undefined
    if (hasCertificate && !socket.authorized) reject(socket.authorizationError, socket)
    else onSocket(socket)
  })
  server.on('tlsClientError', reject)
  return {
    accept: (socket) => void server.emit('connection', socket), // the documented way to pass a socket to the server
    replaceIdentity: (newIdentity) => server.setSecureContext(contextOf(newIdentity)),
  }
}

/** The key and certificates of a server. @throws NetworkError TLS if the key or a certificate is invalid. */
export function secureContextOptions(identity: TlsIdentity): tls.SecureContextOptions {
  const options = identityOptions(identity)
  createSecureContext(options)
  const { trustedCertificates } = identity
  // Node's servers ignore the option `allowPartialTrustChain`.
  return trustedCertificates === undefined
    ? options
    : { ...options, ca: markAsTrustAnchors(trustedCertificates) }
}

/** Converts an identity to Node's options. */
export function identityOptions(identity: TlsIdentity): tls.SecureContextOptions {
  const { pem, pkcs12, password, trustedCertificates } = identity
  return {
    minVersion: 'TLSv1.2',
    ...(pem === undefined ? {} : { key: pem, cert: pem }),
    ...(pkcs12 === undefined ? {} : { pfx: Buffer.from(pkcs12) }),
    ...(password === undefined ? {} : { passphrase: password }),
    ...(trustedCertificates === undefined ? {} : { ca: trustedCertificates }),
  }
}

/** @throws NetworkError TLS if the key or a certificate is invalid. */
export function createSecureContext(options: tls.SecureContextOptions): tls.SecureContext {
  try {
    return tls.createSecureContext(options)
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error)
    throw new NetworkError('TLS', `The TLS key or certificate is invalid: ${reason}`, { cause: error })
  }
}

/**
 * Describes why an outgoing TLS connection failed, and what to change. Returns null if the error is not a known TLS
 * error.
 */
export function describeTlsFailure({
  code = '',
  message,
  cert,
}: NodeJS.ErrnoException & { readonly cert?: tls.PeerCertificate }): string | null {
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    const names = cert?.subjectaltname ?? message.replace(/^.*altnames?: /i, '')
    return `has a certificate for another host name (${names}): connect with a name from the certificate, or turn off host name verification`
  }
  // Words of Node.
  const isClosedEarly = code === 'ECONNRESET' && message.includes('before secure TLS connection')
  return CLIENT_ERROR_HINTS.find(([pattern]) => pattern.test(isClosedEarly ? 'CLOSED' : code))?.[1] ?? null
}

/**
 * Descriptions of errors on outgoing connections, by OpenSSL or Node error code. Each completes a sentence that starts
 * with the broker address.
 */
const CLIENT_ERROR_HINTS: readonly (readonly [RegExp, string])[] = [
  [/CERT_HAS_EXPIRED/, 'has an expired certificate: renew it on the broker (ssl.keystore.location)'],
  [
    /INVALID_PURPOSE/,
    'has a certificate that is not for servers: replace it on the broker (ssl.keystore.location)',
  ],
  [/CERT_NOT_YET_VALID/, 'has a certificate that is not valid yet: check the clock of this machine'],
  [
    /CERTIFICATE_REQUIRED|HANDSHAKE_FAILURE|BAD_CERTIFICATE|UNKNOWN_CA|CERTIFICATE_UNKNOWN/,
    'requires a certificate from the client, or does not trust the client certificate (ssl.keystore.location)',
  ],
  [
    /^CLOSED$|WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|HTTP_REQUEST/,
    'does not use TLS on this port: set the security protocol to PLAINTEXT or SASL_PLAINTEXT, or connect to a TLS port',
  ],
]

/**
 * Returns the client certificate's distinguished name in RFC 2253 format, as Kafka uses it: `CN=alice,O=shop`. Returns
 * null if the client sent no certificate.
 */
export function peerNameOf(socket: tls.TLSSocket): string | null {
  const certificate = socket.getPeerX509Certificate()
  if (certificate?.subject === undefined) return null
  try {
    return toDistinguishedName(certificate)
  } catch {
    // OpenSSL also accepts malformed and oversized subjects. Such a client gets OpenSSL's form of its name.
    return certificate.subject.split('\n').reverse().join()
  }
}

function toTlsError(error: NodeJS.ErrnoException, clientAddress: string): NetworkError {
  const hint = SERVER_ERROR_HINTS.find(([pattern]) => pattern.test(error.code ?? ''))?.[1]
  return new NetworkError(
    'TLS',
    `${clientAddress} ${hint ?? `failed the TLS handshake (${error.code ?? error.message})`}`,
    {
      cause: error,
    },
  )
}

/**
 * Descriptions of errors on incoming connections, by OpenSSL or Node error code. Each completes a sentence that starts
 * with the client address.
 */
const SERVER_ERROR_HINTS: readonly (readonly [RegExp, string])[] = [
  [
    /WRONG_VERSION_NUMBER|HTTP_REQUEST|PACKET_LENGTH_TOO_LONG|UNSUPPORTED_PROTOCOL/,
    'does not use TLS on a TLS port: set security.protocol of the client to SSL or SASL_SSL',
  ],
  [
    /ECONNRESET|UNKNOWN_CA|CERTIFICATE_UNKNOWN|BAD_CERTIFICATE/,
    'aborted the TLS handshake: it might not trust the certificate of the broker (ssl.truststore.location)',
  ],
  [
    /DID_NOT_RETURN_A_CERTIFICATE/,
    'sent no certificate, but this listener requires one (ssl.keystore.location)',
  ],
  [
    /DEPTH_ZERO_SELF_SIGNED/,
    `sent a certificate that is self-signed, or ${NAMED_LIKE_CA}. Unlike Java, Loupe then needs this certificate itself in its trust store. Give it another name than its CA`,
  ],
  [
    /SELF_SIGNED|UNABLE_TO|CERT_/,
    'sent a certificate that this broker does not trust, or that has expired (ssl.keystore.location)',
  ],
  [/HANDSHAKE_TIMEOUT/, 'did not complete the TLS handshake in time'],
]
