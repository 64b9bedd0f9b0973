/** Reads the certificate authorities that this machine trusts. Only a connection with TLS asks for them. */
import { X509Certificate } from 'node:crypto'
import fs from 'node:fs/promises'
import path from 'node:path'
import tls from 'node:tls'
import { describeError, MIB } from '../../base/index.ts'

const MAX_STORE_BYTES = 16 * MIB
const MAX_FOLDER_FILES = 2_000

/** Where Debian, Red Hat, SUSE and Alpine collect the trusted certificates. */
const LINUX_BUNDLES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
]

/** The authorities of a machine, in PEM format. */
export interface SystemCertificates {
  readonly certificates: readonly string[]
  /** Says for each source that could not be read why. It explains a certificate that is not trusted. */
  readonly problems: readonly string[]
}

/** Returns the public CAs of Node.js, those of the operating system, and those of NODE_EXTRA_CA_CERTS. Never rejects. */
export async function readSystemCertificates(environment: NodeJS.ProcessEnv): Promise<SystemCertificates> {
  const { NODE_EXTRA_CA_CERTS: extraFile, SSL_CERT_FILE: file, SSL_CERT_DIR: folders } = environment
  const problems: string[] = []
  const read = (source: string, pendingText: Promise<string>) =>
    pendingText.catch((error: unknown) => {
      problems.push(`Loupe cannot read ${source}: ${describeError(error)}`)
      return ''
    })
  const folderList = (folders?.split(path.delimiter) ?? []).filter(Boolean)
  // As in OpenSSL, SSL_CERT_FILE replaces the bundle of Linux.
  const readsStore = !file || process.platform !== 'linux'
  const machineTexts = await Promise.all([
    ...(readsStore ? [read('the certificates of the system', readStore())] : []),
    ...(file ? [read('SSL_CERT_FILE', readPemFile(file))] : []),
    ...folderList.map((folder) => read('SSL_CERT_DIR', readPemFolder(folder))),
    ...(extraFile ? [read('NODE_EXTRA_CA_CERTS', readPemFile(extraFile))] : []),
  ])
  // `default` also follows Node's own flags, such as --use-system-ca.
  const texts = [...tls.getCACertificates('default'), ...machineTexts]
  const byContent = new Map(texts.flatMap(splitPem).map((pem) => [pem.replaceAll(/\s/g, ''), pem]))
  return { certificates: [...byContent.values()], problems }
}

/** True for the certificate of a root CA, and false also for one that cannot be parsed. */
export function isRootCertificate(pem: string): boolean {
  try {
    const { subject, issuer } = new X509Certificate(pem)
    return subject === issuer
  } catch {
    return false // OpenSSL could not use it either
  }
}

/** OpenSSL reads all three labels. Red Hat's `ca-bundle.trust.crt` has `TRUSTED CERTIFICATE`. */
function splitPem(text: string): string[] {
  return text.match(/-----BEGIN ((?:TRUSTED |X509 )?CERTIFICATE)-----[^-]+-----END \1-----/g) ?? []
}

async function readStore(): Promise<string> {
  const { platform } = process
  if (platform !== 'darwin' && platform !== 'win32') {
    // Each distribution has only one of these files.
    for (const bundle of LINUX_BUNDLES)
      if (await fs.stat(bundle).catch(() => null)) return readPemFile(bundle)
    return ''
  }
  return tls.getCACertificates('system').join('\n')
}

async function readPemFile(file: string): Promise<string> {
  const stats = await fs.stat(file)
  // Reading a device or a pipe might never end.
  const text = stats.isFile() && stats.size <= MAX_STORE_BYTES ? await fs.readFile(file, 'utf8') : ''
  if (splitPem(text).length === 0) throw new TypeError(`${file} has no certificate in PEM format`)
  return text
}

/** Like OpenSSL, reads only the files that `openssl rehash` has named. */
async function readPemFolder(folder: string): Promise<string> {
  const names = (await fs.readdir(folder)).filter((name) => /^[\da-f]{8}\.\d+$/.test(name))
  let text = ''
  // A link can outlive its certificate.
  for (const name of names.slice(0, MAX_FOLDER_FILES))
    text += await readPemFile(path.join(folder, name)).catch(() => '')
  return text
}
