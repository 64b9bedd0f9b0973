/** Reads security files: key stores, trust stores and OAuth verification keys. */
import fs from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { TlsIdentity } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import {
  KeyStoreError,
  readKeyStore,
  readKeytab,
  readTrustStore,
  type ServiceKey,
  type TokenKeys,
} from '../../../security/index.ts'
import type { BrokerSecuritySettings, OAuthSettings } from '../../config/security-settings.ts'

/** Reads the key and the certificates of a node from PEM, PKCS #12 or JKS files. @throws KafkaError INVALID_CONFIG. */
export function readTlsIdentity({ tls }: Pick<BrokerSecuritySettings, 'tls'>): TlsIdentity {
  if (tls.keyStore === null) {
    throw new KafkaError('INVALID_CONFIG', 'A listener with TLS requires ssl.keystore.location')
  }
  const identity = readStoreFile('ssl.keystore.location', tls.keyStore, (bytes) =>
    readKeyStore({ bytes, password: tls.keyStorePassword }, tls.keyPassword),
  )
  return tls.trustStore === null
    ? identity
    : { ...identity, trustedCertificates: readTrustedCertificates({ tls }) }
}

/** Returns a fingerprint that changes when the key store or the trust store changes. */
export function tlsFilesFingerprint({ tls }: Pick<BrokerSecuritySettings, 'tls'>): string {
  return [tls.keyStore, tls.trustStore]
    .map((file) => (file === null ? null : fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs))
    .join()
}

/**
 * Returns the keys that verify OAuth tokens. A `file:` URL is read once. Returns null if no URL is set: the broker then
 * accepts unsecured tokens. @throws KafkaError INVALID_CONFIG.
 */
export function tokenKeysFrom(settings: OAuthSettings): TokenKeys {
  const { jwksUrl: url } = settings
  if (url === null) return null
  for (const [claim, isDecided] of [
    ['audience', settings.audiences.length > 0 || settings.allowsAnyAudience],
    ['issuer', settings.issuer !== null || settings.allowsAnyIssuer],
  ] as const)
    if (!isDecided)
      throw new KafkaError(
        'INVALID_CONFIG',
        `${JWKS_CONFIG} requires sasl.oauthbearer.expected.${claim}. To accept the tokens of any ${claim}, set sasl.oauthbearer.allow.unverified.${claim}=true`,
      )
  if (!URL.canParse(url)) throw new KafkaError('INVALID_CONFIG', `${JWKS_CONFIG} is not a URL: ${url}`)
  if (new URL(url).protocol !== 'file:') return { url }
  try {
    return { jwks: JSON.parse(readConfiguredFile(JWKS_CONFIG, fileURLToPath(url)).toString('utf8')) }
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    throw new KafkaError('INVALID_CONFIG', `${JWKS_CONFIG}: the file is not valid JSON`, { cause: error })
  }
}

/**
 * Returns a function that reads the keytab of a JAAS config as it is at that moment, so that new keys need no restart.
 * @throws KafkaError INVALID_CONFIG if the keytab is unusable at the start; the function SASL_AUTHENTICATION_FAILED.
 */
export function followServiceKeys(jaasConfig: string): () => ServiceKey[] {
  readServiceKeys(jaasConfig)
  return () => {
    try {
      return readServiceKeys(jaasConfig)
    } catch (cause) {
      // The client has not logged in, so it does not learn the path.
      const message = "The broker's keytab can no longer be read, or has no AES key for its principal"
      throw new KafkaError('SASL_AUTHENTICATION_FAILED', message, { cause })
    }
  }
}

function readServiceKeys(jaasConfig: string): ServiceKey[] {
  const readOption = (name: string) =>
    new RegExp(`\\b${name}\\s*=\\s*(["']?)(.+?)\\1(?=[\\s;]|$)`).exec(jaasConfig)?.[2]
  const [file, principal = '*'] = [readOption('keyTab'), readOption('principal')]
  if (file === undefined)
    throw new KafkaError('INVALID_CONFIG', 'GSSAPI requires keyTab="FILE" in sasl.jaas.config')
  const keys = readKeytab(readConfiguredFile('sasl.jaas.config', file)).filter((key) =>
    ['*', key.principal, key.principal.split('@')[0]].includes(principal),
  )
  if (keys.length === 0)
    throw new KafkaError(
      'INVALID_CONFIG',
      `sasl.jaas.config: ${file} is not a keytab with an AES key for the principal ${principal}`,
    )
  return keys
}

const JWKS_CONFIG = 'sasl.oauthbearer.jwks.endpoint.url'

/** @throws KafkaError INVALID_CONFIG. */
function readConfiguredFile(configName: string, file: string): Buffer {
  try {
    return fs.readFileSync(file)
  } catch (error) {
    throw new KafkaError('INVALID_CONFIG', `${configName}: cannot read ${file}`, { cause: error })
  }
}

function readStoreFile<Result>(configName: string, file: string, parse: (bytes: Buffer) => Result): Result {
  try {
    return parse(readConfiguredFile(configName, file))
  } catch (error) {
    if (!(error instanceof KeyStoreError)) throw error
    throw new KafkaError('INVALID_CONFIG', `${configName}: ${file} ${error.message}`, { cause: error })
  }
}

/** Returns the certificates that the node trusts, in PEM format. @throws KafkaError INVALID_CONFIG. */
export function readTrustedCertificates({ tls }: Pick<BrokerSecuritySettings, 'tls'>): string {
  if (tls.trustStore === null) {
    throw new KafkaError('INVALID_CONFIG', 'TLS between brokers requires ssl.truststore.location')
  }
  return readStoreFile('ssl.truststore.location', tls.trustStore, (bytes) =>
    readTrustStore({ bytes, password: tls.trustStorePassword }),
  )
}
