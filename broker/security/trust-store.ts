/**
 * Writes a PKCS #12 trust store for Java. Java loads a certificate that has no private key only if the certificate has
 * the attribute `trustedKeyUsage`, which node-forge cannot write. Source: RFC 7292, and PKCS12KeyStore of the JDK.
 */
import { createHmac, randomBytes } from 'node:crypto'
import { type Asn1, loadForge } from './forge.ts'

/** ASN.1 object ids. Oracle defines `trustedKeyUsage`, and RFC 5280 defines `anyExtendedKeyUsage`. */
const OID = {
  data: '1.2.840.113549.1.7.1',
  certificateBag: '1.2.840.113549.1.12.10.1.3',
  x509Certificate: '1.2.840.113549.1.9.22.1',
  friendlyName: '1.2.840.113549.1.9.20',
  sha1: '1.3.14.3.2.26',
  trustedKeyUsage: '2.16.840.1.113894.746875.1.1',
  anyExtendedKeyUsage: '2.5.29.37.0',
} as const

const SALT_BYTES = 20
const MAC_ITERATIONS = 10_000
const SHA1_BYTES = 20

/** The ID byte that makes the key derivation produce a MAC key (RFC 7292, appendix B.3). */
const MAC_KEY_ID = 3

/** Returns a trust store with one certificate. `certificate` must be in PEM format. */
export function toTrustStore(certificate: string, password: string): Buffer {
  const bag = sequence(
    oid(OID.certificateBag),
    contextSpecific(
      sequence(
        oid(OID.x509Certificate),
        contextSpecific(
          octets(der(loadForge().pki.certificateToAsn1(loadForge().pki.certificateFromPem(certificate)))),
        ),
      ),
    ),
    asn1Node(loadForge().asn1.Type.SET, [
      attribute(OID.friendlyName, asn1Node(loadForge().asn1.Type.BMPSTRING, 'loupe-ca')),
      attribute(OID.trustedKeyUsage, oid(OID.anyExtendedKeyUsage)),
    ]),
  )
  const authenticatedSafe = der(sequence(contentInfo(der(sequence(bag)))))
  const salt = randomBytes(SALT_BYTES)
  const key = loadForge().pkcs12.generateKey(
    password,
    loadForge().util.createBuffer(salt.toString('binary')),
    MAC_KEY_ID,
    MAC_ITERATIONS,
    SHA1_BYTES,
  )
  const mac = createHmac('sha1', Buffer.from(key.getBytes(), 'binary'))
    .update(authenticatedSafe, 'binary')
    .digest('binary')
  const macData = sequence(
    sequence(sequence(oid(OID.sha1), asn1Node(loadForge().asn1.Type.NULL, '')), octets(mac)),
    octets(salt.toString('binary')),
    integer(MAC_ITERATIONS),
  )
  return Buffer.from(der(sequence(integer(3), contentInfo(authenticatedSafe), macData)), 'binary')
}

function asn1Node(type: Asn1['type'], value: string | Asn1[]): Asn1 {
  return loadForge().asn1.create(loadForge().asn1.Class.UNIVERSAL, type, typeof value !== 'string', value)
}

function sequence(...children: Asn1[]): Asn1 {
  return asn1Node(loadForge().asn1.Type.SEQUENCE, children)
}

function contextSpecific(child: Asn1): Asn1 {
  return loadForge().asn1.create(loadForge().asn1.Class.CONTEXT_SPECIFIC, 0, true, [child])
}

function oid(id: string): Asn1 {
  return asn1Node(loadForge().asn1.Type.OID, loadForge().asn1.oidToDer(id).getBytes())
}

function octets(bytes: string): Asn1 {
  return asn1Node(loadForge().asn1.Type.OCTETSTRING, bytes)
}

function integer(value: number): Asn1 {
  return asn1Node(loadForge().asn1.Type.INTEGER, loadForge().asn1.integerToDer(value).getBytes())
}

function attribute(id: string, value: Asn1): Asn1 {
  return sequence(oid(id), asn1Node(loadForge().asn1.Type.SET, [value]))
}

function contentInfo(bytes: string): Asn1 {
  return sequence(oid(OID.data), contextSpecific(octets(bytes)))
}

/**
 * Encodes a value as DER. The result is a string with one character per byte, which is how node-forge represents bytes.
 */
function der(value: Asn1): string {
  return loadForge().asn1.toDer(value).getBytes()
}
