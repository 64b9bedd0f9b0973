/** Maps `security.protocol`, `sasl.*` and `ssl.*` to the settings of a secured network. */

import { describeError } from '../../base/index.ts'
import type { TlsClientOptions } from '../../base/runtime/index.ts'
import { splitJaas } from '../../data/index.ts'
import { type OauthSources, readExtensions, readOauthSettings } from '../../model/index.ts'
import { KeyStoreError, readKeyStore, readTrustStore } from '../../security/index.ts'
import { type RequiredOauthField, type TokenSource, toTokenSource } from '../../system/index.ts'
import type { SaslLogin } from '../connection/sasl-login.ts'
import type { ClientAccess } from '../connection/secured-network.ts'
import { invalidProperty, type PropertyReader } from './property-reader.ts'

/** Returns the content of a key store or trust store file. */
export type FileReader = (path: string) => Buffer

const JAAS = 'sasl.jaas.config'
const URL_ENCODE = 'sasl.oauthbearer.header.urlencode'
const MISSING_OAUTH_SETTINGS: Readonly<Record<RequiredOauthField, readonly [name: string, problem: string]>> =
  {
    tokenUrl: ['sasl.oauthbearer.token.endpoint.url', 'is required'],
    username: [JAAS, 'needs the option clientId for OAUTHBEARER'],
    password: [JAAS, 'needs the option clientSecret for OAUTHBEARER'],
    assertionFile: ['sasl.oauthbearer.assertion.private.key.file', 'is required'],
    grantUsername: [JAAS, 'needs the option oauth.password.grant.username'],
    grantSecret: [JAAS, 'needs the option oauth.password.grant.password'],
  }

/** Returns null for PLAINTEXT. @throws KafkaError INVALID_CONFIG. */
export function readClientAccess(
  properties: PropertyReader,
  readFile: FileReader | undefined,
): ClientAccess | null {
  const protocol = properties.choice('security.protocol', {
    PLAINTEXT: null,
    SSL: { hasSasl: false, hasTls: true },
    SASL_PLAINTEXT: { hasSasl: true, hasTls: false },
    SASL_SSL: { hasSasl: true, hasTls: true },
  })
  if (protocol === undefined || protocol === null) return null
  return {
    sasl: protocol.hasSasl ? readLogin(properties, readFile) : null,
    tls: protocol.hasTls ? readTls(properties, readFile) : null,
  }
}

function readLogin(properties: PropertyReader, readFile: FileReader | undefined): SaslLogin {
  const mechanism =
    properties.choice('sasl.mechanism', {
      PLAIN: 'PLAIN',
      'SCRAM-SHA-256': 'SCRAM-SHA-256',
      'SCRAM-SHA-512': 'SCRAM-SHA-512',
      OAUTHBEARER: 'OAUTHBEARER',
      GSSAPI: 'GSSAPI',
    }) ?? 'GSSAPI'
  const options = parseJaasOptions(properties.text(JAAS) ?? '')
  const unreadOptions = new Set(options.keys())
  const jaas = (name: string) => (unreadOptions.delete(name), options.get(name))
  const login =
    mechanism === 'OAUTHBEARER'
      ? {
          mechanism,
          client: readTokenSource(properties, jaas, readFile),
          extensions: readExtensions(options.keys(), jaas),
        }
      : readJaasLogin(mechanism, properties, jaas)
  for (const name of unreadOptions) properties.markUnread(`${JAAS}: ${name}`)
  return login
}

function readJaasLogin(
  mechanism: 'GSSAPI' | 'PLAIN' | 'SCRAM-SHA-256' | 'SCRAM-SHA-512',
  properties: PropertyReader,
  jaas: OauthSources['jaas'],
): SaslLogin {
  const requireOption = (name: string) => {
    const value = jaas(name)
    if (value === undefined) throw invalidProperty(JAAS, `needs the option ${name} for ${mechanism}`)
    return value
  }
  if (mechanism === 'GSSAPI') {
    if (jaas('keyTab') !== undefined)
      throw invalidProperty(
        JAAS,
        "names a keyTab, but Loupe's client uses the ticket cache. Run kinit instead",
      )
    return {
      mechanism,
      serviceName: jaas('serviceName') ?? properties.requiredText('sasl.kerberos.service.name'),
    }
  }
  const credentials = { username: requireOption('username'), password: requireOption('password') }
  if (mechanism === 'PLAIN') return { mechanism, ...credentials }
  return { mechanism, ...credentials, isDelegationToken: jaas('tokenauth')?.toLowerCase() === 'true' }
}

/** The caller decides which files may be read, so they are read here, once. */
function readTokenSource(
  properties: PropertyReader,
  jaas: OauthSources['jaas'],
  readFile: FileReader | undefined,
): TokenSource {
  const handler = 'sasl.login.callback.handler.class'
  if (/IAMOAuthBearer|GcpLoginCallback/.test(properties.peek(handler) ?? ''))
    throw invalidProperty(handler, 'names the login of a cloud, which only a saved connection supports')
  const { fields, secrets } = readOauthSettings({ config: (name) => properties.text(name), jaas })
  const read = (file: string): Buffer => {
    if (readFile === undefined)
      throw invalidProperty('The OAuth login', 'names a file, so the option readFile is required')
    try {
      return readFile(file)
    } catch (error) {
      throw invalidProperty('The OAuth login', `cannot read ${file}: ${describeError(error)}`, error)
    }
  }
  const { assertionFile, assertionTemplate, tokenTrustStore: store, ...others } = fields
  const trustedCertificates =
    store &&
    readTrustStore({
      bytes: store.includes('-----BEGIN ') ? Buffer.from(wrapPem(store)) : read(store),
      password: secrets.tokenTrustStorePassword ?? '',
    })
  const source = toTokenSource(
    {
      ...others,
      ...secrets,
      trustedCertificates,
      ...(assertionFile && { grantSecret: String(read(assertionFile)) }),
    },
    (field) => {
      throw invalidProperty(...MISSING_OAUTH_SETTINGS[field])
    },
  )
  // Kafka sends the secret as it is, and gives up. Loupe then tries it encoded, because stored mirrors rely on that.
  if ('clientId' in source && source.isSecretEncoded === false && properties.peek(URL_ENCODE) === undefined) {
    const login = source.clientId + source.clientSecret
    return { ...source, triesDefaultEncoding: encodeURIComponent(login) !== login }
  }
  return assertionTemplate ? { ...source, templateText: String(read(assertionTemplate)) } : source
}

/** Parses `MODULE FLAG name=value … ;`. */
function parseJaasOptions(config: string): Map<string, string> {
  const options = new Map<string, string>()
  if (config === '') return options
  const tokens = splitJaas(config)
  const syntaxError = invalidProperty(JAAS, 'must have the form: MODULE required name="value" … ;')
  if (tokens.pop()?.text !== ';' || tokens.length % 3 !== 2) throw syntaxError
  for (let index = 2; index < tokens.length; index += 3) {
    const [name, separator, value] = tokens.slice(index, index + 3)
    if (name === undefined || separator?.text !== '=' || value === undefined || /^["';=]$/.test(value.text))
      throw syntaxError
    options.set(name.text, value.value)
  }
  return options
}

function readTls(properties: PropertyReader, readFile: FileReader | undefined): TlsClientOptions {
  const loadStore = <Result>(
    store: 'ssl.keystore' | 'ssl.truststore',
    pemNames: readonly string[],
    parse: (file: Parameters<typeof readTrustStore>[0]) => Result,
  ): Result | null => {
    properties.text(`${store}.type`) // the content shows the type
    const password = properties.text(`${store}.password`) ?? ''
    const location = properties.text(`${store}.location`) ?? ''
    const pem = pemNames.flatMap((name) => properties.text(name) ?? []).join('\n')
    if (pem === '' && location === '') return null
    const name = pem === '' ? `${store}.location` : pemNames.join(' with ')
    if (pem === '' && readFile === undefined)
      throw invalidProperty(name, 'names a file, so the option readFile is required')
    try {
      const bytes = pem === '' && readFile !== undefined ? readFile(location) : Buffer.from(wrapPem(pem))
      return parse({ bytes, password })
    } catch (error) {
      throw invalidProperty(
        name,
        error instanceof KeyStoreError ? error.message : `cannot be read: ${describeError(error)}`,
        error,
      )
    }
  }
  const keyPassword = properties.text('ssl.key.password') ?? ''
  const identity = loadStore('ssl.keystore', ['ssl.keystore.key', 'ssl.keystore.certificate.chain'], (file) =>
    readKeyStore(file, keyPassword),
  )
  const trustedCertificates = loadStore('ssl.truststore', ['ssl.truststore.certificates'], readTrustStore)
  return {
    ...identity,
    ...(trustedCertificates === null ? {} : { trustedCertificates }),
    checksHostName: properties.text('ssl.endpoint.identification.algorithm') !== '',
  }
}

/** A PEM text from a properties file has no line breaks, but OpenSSL needs them. */
function wrapPem(pem: string): string {
  return pem.replaceAll(
    /(-----BEGIN [^-]+-----)([^-]*)(-----END [^-]+-----)\s*/g,
    (_, begin: string, body: string, end: string) =>
      `${begin}\n${body.replaceAll(/\s/g, '').replaceAll(/.{1,64}/g, '$&\n')}${end}\n`,
  )
}
