/** Reads key stores, trust stores and the keys that verify OAuth tokens from files. */
import fs from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { TlsIdentity } from '../base/network.ts'
import type { BrokerSecuritySettings } from '../config/security-settings.ts'
import type { TokenKeys } from '../security/sasl/oauthbearer.ts'
import { KafkaError } from '../wire/kafka-error.ts'

/** Reads the key and the certificates of a node. @throws KafkaError INVALID_CONFIG if a file is missing or its type is not supported. */
export function readTlsIdentity({ tls }: Pick<BrokerSecuritySettings, 'tls'>): TlsIdentity {
  if (tls.keyStore === null) {
    throw new KafkaError('INVALID_CONFIG', 'A listener with TLS requires ssl.keystore.location')
  }
  const isPem = tls.keyStoreType === 'PEM'
  if (!isPem && tls.keyStoreType !== 'PKCS12') throw unsupportedStore('ssl.keystore.type', tls.keyStoreType)
  if (tls.trustStore !== null && tls.trustStoreType !== 'PEM') {
    throw unsupportedStore('ssl.truststore.type', tls.trustStoreType)
  }
  const bytes = read('ssl.keystore.location', tls.keyStore)
  const password = tls.keyPassword ?? tls.keyStorePassword
  return {
    ...(isPem ? { pem: bytes.toString('utf8') } : { pkcs12: bytes }),
    ...(password === null ? {} : { password }),
    ...(tls.trustStore === null
      ? {}
      : { trusted: read('ssl.truststore.location', tls.trustStore).toString('utf8') }),
  }
}

/** Returns a fingerprint that changes when one of the files changes. */
export function versionOfFiles({ tls }: Pick<BrokerSecuritySettings, 'tls'>): string {
  return [tls.keyStore, tls.trustStore]
    .map((file) => (file === null ? null : fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs))
    .join()
}

/**
 * Returns the keys for OAuth tokens. A `file:` URL is read once. Null without a URL: the broker then accepts unsecured
 * tokens. @throws KafkaError INVALID_CONFIG.
 */
export function tokenKeysFrom(url: string | null): TokenKeys {
  if (url === null) return null
  if (!URL.canParse(url)) throw new KafkaError('INVALID_CONFIG', `${JWKS_CONFIG} is not a URL: ${url}`)
  if (new URL(url).protocol !== 'file:') return { url }
  try {
    return { jwks: JSON.parse(read(JWKS_CONFIG, fileURLToPath(url)).toString('utf8')) }
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    throw new KafkaError('INVALID_CONFIG', `${JWKS_CONFIG}: the file contains no JSON`, { cause: error })
  }
}

const JWKS_CONFIG = 'sasl.oauthbearer.jwks.endpoint.url'

/** @throws KafkaError INVALID_CONFIG. */
function read(config: string, file: string): Buffer {
  try {
    return fs.readFileSync(file)
  } catch (error) {
    throw new KafkaError('INVALID_CONFIG', `${config}: cannot read ${file}`, { cause: error })
  }
}

function unsupportedStore(config: string, type: string): KafkaError {
  const hint = 'Convert it with: keytool -importkeystore -deststoretype PKCS12'
  return new KafkaError('INVALID_CONFIG', `${config}=${type} is not supported. ${hint}`)
}

/** Reads the certificates that the node trusts, in PEM format. @throws KafkaError INVALID_CONFIG. */
export function trustedCertificates(configs: ReadonlyMap<string, string>): string {
  const file = configs.get('ssl.truststore.location')
  if (file === undefined) {
    throw new KafkaError('INVALID_CONFIG', 'TLS between brokers requires ssl.truststore.location')
  }
  return read('ssl.truststore.location', file).toString('utf8')
}
