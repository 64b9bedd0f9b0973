/**
 * Creates certificates for development: a private certificate authority (CA), and certificates that this CA signs.
 * Node.js generates the keys; node-forge writes the certificates and the PKCS #12 files.
 */
import { generateKeyPairSync, randomBytes } from 'node:crypto'
import { DAY_MS, isIpAddress } from '../base/index.ts'
import { type Asn1, loadForge } from './forge.ts'

const KEY_BITS = 2_048
const AUTHORITY_LIFETIME_MS = 3_650 * DAY_MS

/**
 * Lifetime of a certificate that the CA issues. Some clients reject certificates that are valid for more than 825 days.
 */
const CERTIFICATE_LIFETIME_MS = 820 * DAY_MS

/** A certificate and its private key in PEM format. */
export interface CertificateWithKey {
  readonly certificate: string
  readonly key: string
}

/** Creates a certificate authority. */
export function createAuthority(commonName: string, nowMs: number): CertificateWithKey {
  return createKeyAndCertificate({
    commonName,
    expiresAtMs: nowMs + AUTHORITY_LIFETIME_MS,
    nowMs,
    issuer: null,
    extensions: [
      { name: 'basicConstraints', cA: true, critical: true },
      { name: 'keyUsage', keyCertSign: true, cRLSign: true, critical: true },
    ],
  })
}

/**
 * Creates a certificate that is valid for both server and client authentication. `hosts` contains host names and IP
 * addresses.
 */
export function createCertificate(
  issuer: CertificateWithKey,
  {
    commonName,
    hosts,
    nowMs,
  }: { readonly commonName: string; readonly hosts: readonly string[]; readonly nowMs: number },
): CertificateWithKey {
  const altNames = hosts.map((host) => (isIpAddress(host) ? { type: 7, ip: host } : { type: 2, value: host }))
  return createKeyAndCertificate({
    commonName,
    expiresAtMs: nowMs + CERTIFICATE_LIFETIME_MS,
    nowMs,
    issuer,
    extensions: [
      { name: 'basicConstraints', cA: false },
      { name: 'keyUsage', digitalSignature: true, keyEncipherment: true },
      { name: 'extKeyUsage', serverAuth: true, clientAuth: true },
      ...(altNames.length === 0 ? [] : [{ name: 'subjectAltName', altNames }]),
    ],
  })
}

/**
 * Returns a PKCS #12 key store that contains the private key and its certificate chain. Java and browsers can read it.
 */
export function toKeyStore(identity: CertificateWithKey, caCertificate: string, password: string): Buffer {
  const store = loadForge().pkcs12.toPkcs12Asn1(
    loadForge().pki.privateKeyFromPem(identity.key),
    [identity.certificate, caCertificate].map((pem) => loadForge().pki.certificateFromPem(pem)),
    password,
    { algorithm: 'aes256', friendlyName: 'loupe' },
  )
  return toBuffer(store)
}

function createKeyAndCertificate(options: {
  readonly commonName: string
  readonly nowMs: number
  readonly expiresAtMs: number
  /** The CA that signs the certificate, or null to self-sign it. */
  readonly issuer: CertificateWithKey | null
  readonly extensions: readonly object[]
}): CertificateWithKey {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', {
    modulusLength: KEY_BITS,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  })
  const certificate = loadForge().pki.createCertificate()
  certificate.publicKey = loadForge().pki.publicKeyFromPem(publicKey)
  certificate.serialNumber = `01${randomBytes(15).toString('hex')}` // the serial number must be positive
  certificate.validity.notBefore = new Date(options.nowMs - DAY_MS) // allows for clock skew
  certificate.validity.notAfter = new Date(options.expiresAtMs)
  const subject = [{ name: 'commonName', value: options.commonName }]
  certificate.setSubject(subject)
  const issuer = options.issuer && loadForge().pki.certificateFromPem(options.issuer.certificate)
  certificate.setIssuer(issuer?.subject.attributes ?? subject)
  // Strict clients, such as Python 3.13, require both key identifiers (RFC 5280). A stored CA can lack its own.
  const issuerKeyId = issuer?.verifySubjectKeyIdentifier()
    ? issuer.generateSubjectKeyIdentifier().getBytes()
    : null
  certificate.setExtensions([
    ...options.extensions,
    { name: 'subjectKeyIdentifier' },
    ...(issuerKeyId === null ? [] : [{ name: 'authorityKeyIdentifier', keyIdentifier: issuerKeyId }]),
  ])
  certificate.sign(
    loadForge().pki.privateKeyFromPem(options.issuer?.key ?? privateKey),
    loadForge().md.sha256.create(),
  )
  return { certificate: loadForge().pki.certificateToPem(certificate), key: privateKey }
}

function toBuffer(value: Asn1): Buffer {
  return Buffer.from(loadForge().asn1.toDer(value).getBytes(), 'binary')
}
