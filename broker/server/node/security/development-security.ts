/**
 * Creates the passwords, certificates and client config files of a secured local cluster. The files are
 * created at the first start, in the folder `security` of the data directory. Only their owner can read them.
 */
import { randomBytes, X509Certificate } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { DAY_MS, isIpAddress } from '../../../base/index.ts'
import {
  type CertificateWithKey,
  createAuthority,
  createCertificate,
  toKeyStore,
  toTrustStore,
} from '../../../security/index.ts'
import { replaceFileSync } from '../../../system/index.ts'
import { SECURITY_FOLDER } from '../../cluster/data-directory.ts'
import type { ClusterSecurity, ScramUser, SecurityProtocol } from '../../cluster/node-security.ts'
import type { ListenerLayout } from '../listener-layout.ts'

/** A certificate is replaced this long before it expires. */
const RENEWAL_MARGIN_MS = 30 * DAY_MS

const PASSWORD_BYTES = 18

/** The super user. */
const ADMIN_USER = 'admin'

/** If the generated client config files omit the password, they refer to this environment variable instead. */
const PASSWORD_VARIABLE = 'KAFKA_PASSWORD'

const INTERNAL_USER = 'loupe-internal'

/** Stores the generated passwords of a cluster as a single string. */
export interface PasswordStore {
  read(): string | null
  write(passwords: string): void
}

/**
 * Creates any missing passwords, certificates and client config files. `dataDirectory` is the directory of the cluster.
 */
export function prepareSecurity(options: {
  readonly dataDirectory: string
  readonly layout: ListenerLayout
  /** If set, passwords are saved in this store and are not written to the security folder. */
  readonly passwordStore?: PasswordStore | undefined
  /** The name of the super user. Default: `admin`. */
  readonly username?: string | undefined
  readonly scramUsers?: readonly ScramUser[] | undefined
}): ClusterSecurity {
  const { layout, passwordStore, username = ADMIN_USER, scramUsers } = options
  const folder = path.resolve(options.dataDirectory, SECURITY_FOLDER)
  fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
  const files = new SecretFiles(folder)
  const passwords = files.loadOrCreatePasswords(passwordStore)
  const authority = files.loadOrCreateCertificate('ca', (nowMs) =>
    createAuthority('Loupe development CA', nowMs),
  )
  const advertisedHosts = layout.listeners
    .flatMap((listener) => [listener, ...(listener.brokers ?? [])])
    .flatMap(({ advertisedHost }) => advertisedHost ?? [])
  const hosts = [...new Set(['localhost', '127.0.0.1', '::1', os.hostname(), ...advertisedHosts])]
  files.loadOrCreateCertificate(
    'broker',
    (nowMs) => createCertificate(authority, { commonName: 'broker', hosts, nowMs }),
    { issuer: authority, hosts: advertisedHosts },
  )
  const adminCertificate = files.loadOrCreateCertificate(
    'admin',
    (nowMs) => createCertificate(authority, { commonName: username, hosts: [], nowMs }),
    { issuer: authority },
  )
  const password = passwords.admin
  files.write('truststore.p12', toTrustStore(authority.certificate, password))
  files.write('admin.p12', toKeyStore(adminCertificate, authority.certificate, password))
  const login = { username, password: passwordStore === undefined ? password : null }
  files.write('kcat.conf', kcatConfig(layout.protocol, login, folder))
  const client = { username, password, authority: authority.certificate, ...adminCertificate }
  const properties = clientProperties(layout.protocol, login, folder)
  return {
    client: { ...client, propertiesFile: files.write('client.properties', properties) },
    storeBootstrapServers: (servers) =>
      void files.write('client.properties', `bootstrap.servers=${servers}\n${properties}`),
    security: {
      ...layout,
      internal: {
        username: INTERNAL_USER,
        password: passwords.internal,
        tls: [layout.interBroker.protocol, layout.controller.protocol].includes('SSL')
          ? createInternalCertificate()
          : undefined,
      },
      users: { [username]: password },
      scramUsers,
    },
    configs: {
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'super.users': `User:${username}`,
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
      'delegation.token.secret.key': passwords.tokenSecret,
      'ssl.client.auth': 'requested',
      'ssl.principal.mapping.rules': 'RULE:^CN=([^,]+).*$/$1/,DEFAULT',
      'ssl.keystore.location': path.join(folder, 'broker.pem'),
      'ssl.truststore.location': path.join(folder, 'ca.pem'),
    },
  }
}

/**
 * Creates the in-memory certificate with which nodes authenticate to each other. A separate CA signs it, so that a
 * client cannot pose as a node.
 */
function createInternalCertificate() {
  const nowMs = Date.now()
  const authority = createAuthority('Loupe internal CA', nowMs)
  const { key, certificate } = createCertificate(authority, { commonName: INTERNAL_USER, hosts: [], nowMs })
  return { pem: key + certificate, authority: authority.certificate }
}

/** The password is null if the files must not contain it. */
interface Login {
  readonly username: string
  readonly password: string | null
}

interface CertificateRequirements {
  /** The CA that must have signed the certificate. Omit it for the CA itself. */
  readonly issuer?: CertificateWithKey
  /** The hosts for which the certificate must be valid. */
  readonly hosts?: readonly string[]
}

/** Returns true if the certificate meets the requirements and does not expire soon. */
function isUsable(certificate: X509Certificate, { issuer, hosts = [] }: CertificateRequirements): boolean {
  return (
    (issuer === undefined || certificate.verify(new X509Certificate(issuer.certificate).publicKey)) &&
    Date.parse(certificate.validTo) - Date.now() > RENEWAL_MARGIN_MS &&
    hosts.every((host) => (isIpAddress(host) ? certificate.checkIP(host) : certificate.checkHost(host)))
  )
}

/** The files in the security folder. */
class SecretFiles {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
  }

  /** Writes a file that only the owner can read. Returns its path. */
  write(name: string, content: string | Buffer): string {
    const file = path.join(this.#folder, name)
    replaceFileSync(file, content, { mode: 0o600 })
    return file
  }

  /**
   * Returns the saved passwords, or creates them. If `store` is given, saves them there and deletes the `passwords`
   * file.
   */
  loadOrCreatePasswords(store: PasswordStore | undefined): {
    readonly admin: string
    readonly internal: string
    readonly tokenSecret: string
  } {
    const newPassword = () => randomBytes(PASSWORD_BYTES).toString('base64url')
    const [admin = newPassword(), internal = newPassword(), tokenSecret = newPassword()] =
      (this.#readIfExists('passwords') ?? store?.read())?.split('\n') ?? []
    const text = [admin, internal, tokenSecret].join('\n')
    if (store === undefined) this.write('passwords', text)
    else {
      if (text !== store.read()) store.write(text)
      fs.rmSync(path.join(this.#folder, 'passwords'), { force: true })
    }
    return { admin, internal, tokenSecret }
  }

  /**
   * Returns the stored certificate, or creates a new one if it is missing or unusable. `NAME.key` contains the key, and
   * `NAME.pem` contains the key and the certificate. `ca.pem` omits the key, because clients receive that file.
   */
  loadOrCreateCertificate(
    name: string,
    create: (nowMs: number) => CertificateWithKey,
    requirements: CertificateRequirements = {},
  ): CertificateWithKey {
    const nowMs = Date.now()
    const storedPem = this.#readIfExists(`${name}.pem`)
    const key = this.#readIfExists(`${name}.key`)
    if (storedPem !== null && key !== null && isUsable(new X509Certificate(storedPem), requirements)) {
      return { key, certificate: new X509Certificate(storedPem).toString() }
    }
    const newCertificate = create(nowMs)
    this.write(`${name}.key`, newCertificate.key)
    this.write(
      `${name}.pem`,
      name === 'ca' ? newCertificate.certificate : `${newCertificate.key}${newCertificate.certificate}`,
    )
    return newCertificate
  }

  #readIfExists(name: string): string | null {
    const file = path.join(this.#folder, name)
    return fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : null
  }
}

/**
 * Returns the content of a properties file for Kafka's Java client. That client supports PEM files since Kafka 2.7, and
 * environment variables since 3.5 (KIP-887).
 */
function clientProperties(protocol: SecurityProtocol, { username, password }: Login, folder: string): string {
  const file = (name: string) => path.join(folder, name).replaceAll('\\', '/')
  const isSasl = protocol !== 'SSL'
  const loginModule = 'org.apache.kafka.common.security.scram.ScramLoginModule'
  return [
    ...(password === null
      ? [
          `# Set the environment variable ${PASSWORD_VARIABLE}. Requires Kafka 3.5 or later.`,
          'config.providers=env',
          'config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider',
        ]
      : []),
    `security.protocol=${protocol}`,
    ...(isSasl
      ? [
          'sasl.mechanism=SCRAM-SHA-512',
          `sasl.jaas.config=${loginModule} required username="${username}" password="${password ?? `\${env:${PASSWORD_VARIABLE}}`}";`,
        ]
      : ['ssl.keystore.type=PEM', `ssl.keystore.location=${file('admin.pem')}`]),
    ...(protocol === 'SASL_PLAINTEXT'
      ? []
      : ['ssl.truststore.type=PEM', `ssl.truststore.location=${file('ca.pem')}`]),
    '',
  ].join('\n')
}

/** Returns the content of a librdkafka config file, for use with `kcat -F`. */
function kcatConfig(protocol: SecurityProtocol, { username, password }: Login, folder: string): string {
  return [
    `security.protocol=${protocol}`,
    `ssl.ca.location=${path.join(folder, 'ca.pem')}`,
    ...(protocol === 'SSL'
      ? ['certificate', 'key'].map((part) => `ssl.${part}.location=${path.join(folder, 'admin.pem')}`)
      : [
          'sasl.mechanism=SCRAM-SHA-512',
          `sasl.username=${username}`,
          password === null
            ? `# Add to the command: -X sasl.password="$${PASSWORD_VARIABLE}"`
            : `sasl.password=${password}`,
        ]),
    '',
  ].join('\n')
}
