/**
 * Reads keys and certificates from the files that Kafka's clients use: PEM, PKCS #12 and JKS. The format is detected
 * from the content, not from the file name.
 */
import { createHash, createPrivateKey, timingSafeEqual, X509Certificate } from 'node:crypto'
import type { TlsIdentity } from '../base/runtime/index.ts'
import { type Asn1, loadForge } from './forge.ts'

/** The magic number at the start of a JKS file. Source: JavaKeyStore of the JDK. */
const JKS_MAGIC = 0xfeed_feed

/** The JDK appends this text to the password before it computes the checksum of a JKS file. */
const JKS_CHECKSUM_TEXT = 'Mighty Aphrodite'

const SHA1_BYTES = 20

/**
 * The object ids of the PKCS #12 ciphers RC4 and RC2 in DER (RFC 7292, appendix C). OpenSSL 3 lacks them, but OpenSSL 1
 * and older versions of `keytool` encrypt certificates with RC2.
 */
const LEGACY_CIPHER_IDS = ['01', '02', '05', '06'].map((id) =>
  Buffer.from(`060a2a864886f70d010c01${id}`, 'hex'),
)

/** OpenSSL's trust settings in DER: `SEQUENCE { SEQUENCE { id-kp-clientAuth } }`. */
const TRUSTED_FOR_CLIENTS = Buffer.from('300c300a06082b06010505070302', 'hex')

/** The limit for the number of entries in a JKS file. It also limits the length of a certificate chain. */
const MAX_ENTRIES = 10_000

/** Thrown for an unreadable file or a wrong password. The caller puts the file name in front of the message. */
export class KeyStoreError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'KeyStoreError'
  }
}

/** The content of a key store or trust store file, and its password. An empty password is allowed. */
export interface KeyStoreFile {
  readonly bytes: Buffer
  readonly password: string
}

/** Returns the certificates of a trust store in PEM format. @throws KeyStoreError. */
export function readTrustStore(file: KeyStoreFile): string {
  const certificates = isPem(file)
    ? pemCertificates(file)
    : isJks(file)
      ? jksCertificates(file)
      : readPkcs12(file).certificates
  if (certificates.length === 0) throw new KeyStoreError('contains no certificate')
  return certificates.map(({ raw }) => toPem('CERTIFICATE', raw)).join('')
}

/**
 * Returns a private key with its certificates. An empty `keyPassword` means that the key uses the store password.
 * @throws KeyStoreError.
 */
export function readKeyStore(file: KeyStoreFile, keyPassword: string): TlsIdentity {
  const password = keyPassword === '' ? file.password : keyPassword
  if (isPem(file)) {
    const pem = file.bytes.toString('utf8')
    if (!/-----BEGIN (\w+ )*PRIVATE KEY-----/.test(pem)) throw new KeyStoreError('contains no private key')
    return { pem, password }
  }
  if (!isJks(file)) return pkcs12Identity({ bytes: file.bytes, password })
  const entry = readJks(file).find(({ key }) => key !== null)
  if (entry?.key === undefined || entry.key === null) throw new KeyStoreError('contains no private key')
  const key = toPem('PRIVATE KEY', decryptJksKey(entry.key, password))
  return { pem: key + entry.certificates.map(({ raw }) => toPem('CERTIFICATE', raw)).join('') }
}

/**
 * Marks each intermediate CA in `pem` as trusted for client certificates, in OpenSSL's format `TRUSTED CERTIFICATE`.
 * OpenSSL otherwise accepts only a chain that ends at a root CA, while Java trusts every certificate of a trust store.
 */
export function markAsTrustAnchors(pem: string): string {
  return pemCertificates({ bytes: Buffer.from(pem), password: '' })
    .map(({ raw, subject, issuer }) =>
      subject === issuer
        ? toPem('CERTIFICATE', raw)
        : toPem('TRUSTED CERTIFICATE', Buffer.concat([raw, TRUSTED_FOR_CLIENTS])),
    )
    .join('')
}

function isPem({ bytes }: KeyStoreFile): boolean {
  return bytes.includes('-----BEGIN ')
}

function isJks({ bytes }: KeyStoreFile): boolean {
  return bytes.length >= 4 && bytes.readUInt32BE(0) === JKS_MAGIC
}

function pemCertificates({ bytes }: KeyStoreFile): X509Certificate[] {
  const pemBlocks = bytes
    .toString('utf8')
    .match(
      /-----BEGIN (TRUSTED )?CERTIFICATE-----(?:(?!-----BEGIN)[\s\S])+?-----END (TRUSTED )?CERTIFICATE-----/g,
    )
  return (pemBlocks ?? []).map((text) => parseCertificate(text))
}

/** Converts a PKCS #12 file to PEM if Node.js lacks its cipher. */
function pkcs12Identity(file: KeyStoreFile): TlsIdentity {
  if (!LEGACY_CIPHER_IDS.some((id) => file.bytes.includes(id)))
    return { pkcs12: file.bytes, password: file.password }
  const { certificates, keys } = readPkcs12(file)
  const [key] = keys
  if (key === undefined) throw new KeyStoreError('contains no private key')
  const pem = toPem('PRIVATE KEY', key)
  const leaf = certificates.find((certificate) => certificate.checkPrivateKey(createPrivateKey(pem)))
  if (leaf === undefined) throw new KeyStoreError('contains no certificate for its private key')
  const chain = [leaf, ...certificates.filter((certificate) => certificate !== leaf)]
  return { pem: pem + chain.map(({ raw }) => toPem('CERTIFICATE', raw)).join('') }
}

/** Returns the certificates, and the private keys in PKCS #8 format. */
function readPkcs12({ bytes, password }: KeyStoreFile): { certificates: X509Certificate[]; keys: Buffer[] } {
  const { asn1, pkcs12, pki } = loadForge()
  const toDer = (value: Asn1) => Buffer.from(asn1.toDer(value).getBytes(), 'binary')
  try {
    const store = pkcs12.pkcs12FromAsn1(asn1.fromDer(bytes.toString('binary')), password)
    const bags = store.safeContents.flatMap(({ safeBags }) => safeBags)
    const findBags = (...names: string[]) =>
      bags.filter(({ type }) => names.some((name) => type === pki.oids[name]))
    // node-forge decodes only RSA keys and their certificates. For others, it returns only the ASN.1 structure.
    return {
      certificates: findBags('certBag').map((bag) =>
        parseCertificate(toDer(bag.cert ? pki.certificateToAsn1(bag.cert) : bag.asn1)),
      ),
      keys: findBags('pkcs8ShroudedKeyBag', 'keyBag').map((bag) =>
        toDer(bag.key ? pki.wrapRsaPrivateKey(pki.privateKeyToAsn1(bag.key)) : bag.asn1),
      ),
    }
  } catch (error) {
    if (error instanceof KeyStoreError) throw error
    if (error instanceof Error && /Unsupported OID/.test(error.message))
      throw new KeyStoreError('uses an unsupported cipher. Convert it with “keytool -importkeystore”', {
        cause: error,
      })
    const isWrongPassword = error instanceof Error && /password|MAC/i.test(error.message)
    throw new KeyStoreError(
      isWrongPassword ? 'cannot be opened: the password is incorrect' : 'is not a PEM, PKCS #12 or JKS file',
      {
        cause: error,
      },
    )
  }
}

interface JksEntry {
  /** The encrypted private key; null for a trusted certificate. */
  readonly key: Buffer | null
  readonly certificates: readonly X509Certificate[]
}

function jksCertificates(file: KeyStoreFile): X509Certificate[] {
  return readJks(file).flatMap(({ certificates }) => certificates)
}

function readJks({ bytes, password }: KeyStoreFile): JksEntry[] {
  const content = bytes.subarray(0, -SHA1_BYTES)
  const checksum = createHash('sha1')
    .update(encodeUtf16Be(password))
    .update(JKS_CHECKSUM_TEXT)
    .update(content)
    .digest()
  // Without a password, Java reads the certificates and skips the integrity check.
  if (password !== '' && !checksum.equals(bytes.subarray(-SHA1_BYTES)))
    throw new KeyStoreError('cannot be opened: the password is incorrect, or the file is damaged')
  const reader = new JksReader(content)
  try {
    reader.skip(4)
    const version = reader.readUint32()
    return Array.from({ length: reader.readCount() }, () => reader.readEntry(version))
  } catch (error) {
    if (error instanceof KeyStoreError) throw error
    throw new KeyStoreError('is a damaged JKS file', { cause: error })
  }
}

/** Reads the values of a JKS file. Throws RangeError on a read past the end. */
class JksReader {
  readonly #bytes: Buffer
  #position = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  readEntry(version: number): JksEntry {
    const tag = this.readUint32()
    this.#skipString()
    this.skip(8) // the creation time
    if (tag === 2) return { key: null, certificates: [this.#readCertificate(version)] }
    if (tag !== 1) throw new KeyStoreError('contains an unknown kind of entry')
    const key = this.#readBytes(this.readUint32())
    return {
      key,
      certificates: Array.from({ length: this.readCount() }, () => this.#readCertificate(version)),
    }
  }

  readCount(): number {
    const count = this.readUint32()
    if (count > MAX_ENTRIES) throw new RangeError('too many entries')
    return count
  }

  readUint32(): number {
    return this.#readBytes(4).readUInt32BE(0)
  }

  skip(count: number): void {
    this.#readBytes(count)
  }

  #readCertificate(version: number): X509Certificate {
    if (version > 1) this.#skipString() // the certificate type, which is always X.509
    return parseCertificate(this.#readBytes(this.readUint32()))
  }

  #skipString(): void {
    this.skip(this.#readBytes(2).readUInt16BE(0))
  }

  #readBytes(count: number): Buffer {
    const end = this.#position + count
    if (end > this.#bytes.length) throw new RangeError('the file is too short')
    const bytes = this.#bytes.subarray(this.#position, end)
    this.#position = end
    return bytes
  }
}

/** Decrypts a private key of a JKS file. Source: KeyProtector of the JDK. */
function decryptJksKey(encryptedKey: Buffer, password: string): Buffer {
  const encryptedKeyInfo = loadForge().asn1.fromDer(encryptedKey.toString('binary'))
  const [, encryptedData] = Array.isArray(encryptedKeyInfo.value) ? encryptedKeyInfo.value : []
  const bytes = Buffer.from(typeof encryptedData?.value === 'string' ? encryptedData.value : '', 'binary')
  const passwordBytes = encodeUtf16Be(password)
  const encryptedKeyBytes = bytes.subarray(SHA1_BYTES, -SHA1_BYTES)
  const key = Buffer.alloc(encryptedKeyBytes.length)
  let keystream = bytes.subarray(0, SHA1_BYTES)
  for (const [index, byte] of encryptedKeyBytes.entries()) {
    if (index % SHA1_BYTES === 0)
      keystream = createHash('sha1').update(passwordBytes).update(keystream).digest()
    key[index] = byte ^ (keystream[index % SHA1_BYTES] ?? 0)
  }
  const checksum = createHash('sha1').update(passwordBytes).update(key).digest()
  const expectedChecksum = bytes.subarray(-SHA1_BYTES)
  if (expectedChecksum.length === SHA1_BYTES && timingSafeEqual(checksum, expectedChecksum)) return key
  throw new KeyStoreError('cannot be opened: the private key password is incorrect')
}

/** Encodes text as UTF-16BE, which is how Java encodes JKS passwords. */
function encodeUtf16Be(text: string): Buffer {
  return Buffer.from(text, 'utf16le').swap16()
}

function parseCertificate(source: string | Buffer): X509Certificate {
  try {
    return new X509Certificate(source)
  } catch (error) {
    throw new KeyStoreError('contains an invalid certificate', { cause: error })
  }
}

function toPem(label: string, der: Buffer): string {
  const lines = der.toString('base64').match(/.{1,64}/g) ?? []
  return `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n`
}
