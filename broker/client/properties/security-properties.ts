/** Maps `security.protocol`, `sasl.*` and `ssl.*` to the settings of a secured network. */
import { describeError } from '../../base/logger.ts'
import type { TlsClientOptions } from '../../base/network.ts'
import type { SaslLogin } from '../../net/sasl-login.ts'
import type { ClientAccess } from '../../net/secured-network.ts'
import { KeyStoreError, readKeyStore, readTrustStore } from '../../security/key-store.ts'
import { invalidProperty, type PropertyReader } from './property-reader.ts'

/** Returns the content of a key store or trust store file. */
export type FileReader = (path: string) => Buffer

const JAAS = 'sasl.jaas.config'
/** A quoted string, a comment, a separator, or a word. */
const JAAS_TOKEN = /"((?:\\.|[^\\"])*)"|'((?:\\.|[^\\'])*)'|(\/\/[^\n]*|\/\*.*?\*\/)|[^\s"';=]+|\S/gs
/** The escapes of java.io.StreamTokenizer, with which Kafka reads the JAAS config. */
const JAAS_ESCAPE = /\\([0-3][0-7]{2}|[0-7]{1,2}|.)/gs
const ESCAPE_LETTERS = 'abtnvfr'
/** The character code of `\a`. The codes of the other letters follow it in order. */
const FIRST_ESCAPE_CODE = 7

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
    sasl: protocol.hasSasl ? readLogin(properties) : null,
    tls: protocol.hasTls ? readTls(properties, readFile) : null,
  }
}

function readLogin(properties: PropertyReader): SaslLogin {
  const mechanism =
    properties.choice('sasl.mechanism', {
      PLAIN: 'PLAIN',
      'SCRAM-SHA-256': 'SCRAM-SHA-256',
      'SCRAM-SHA-512': 'SCRAM-SHA-512',
      OAUTHBEARER: 'OAUTHBEARER',
      GSSAPI: 'GSSAPI',
    }) ?? 'GSSAPI'
  const options = parseJaasOptions(properties.text(JAAS) ?? '')
  const requireOption = (name: string) => {
    const value = options.get(name)
    if (value === undefined) throw invalidProperty(JAAS, `needs the option ${name} for ${mechanism}`)
    return value
  }
  if (mechanism === 'GSSAPI') {
    if (options.has('keyTab'))
      throw invalidProperty(
        JAAS,
        "names a keyTab, but Loupe's client uses the ticket cache. Run kinit instead",
      )
    return {
      mechanism,
      serviceName: options.get('serviceName') ?? properties.requiredText('sasl.kerberos.service.name'),
    }
  }
  if (mechanism === 'OAUTHBEARER') {
    const client = {
      tokenUrl: properties.requiredText('sasl.oauthbearer.token.endpoint.url'),
      clientId: properties.text('sasl.oauthbearer.client.credentials.client.id') ?? requireOption('clientId'),
      clientSecret:
        properties.text('sasl.oauthbearer.client.credentials.client.secret') ?? requireOption('clientSecret'),
      scope: properties.text('sasl.oauthbearer.scope') ?? options.get('scope') ?? '',
    }
    const extensions = [...options].flatMap(([name, value]) =>
      name.startsWith('extension_') ? [`${name.slice('extension_'.length)}=${value}`] : [],
    )
    return { mechanism, client, extensions }
  }
  const credentials = { username: requireOption('username'), password: requireOption('password') }
  if (mechanism === 'PLAIN') return { mechanism, ...credentials }
  return { mechanism, ...credentials, isDelegationToken: options.get('tokenauth')?.toLowerCase() === 'true' }
}

/** Parses `MODULE FLAG name=value … ;`. */
function parseJaasOptions(config: string): Map<string, string> {
  const options = new Map<string, string>()
  if (config === '') return options
  const tokens = [...config.matchAll(JAAS_TOKEN)].filter((token) => token[3] === undefined)
  const syntaxError = invalidProperty(JAAS, 'must have the form: MODULE required name="value" … ;')
  if (tokens.pop()?.[0] !== ';' || tokens.length % 3 !== 2) throw syntaxError
  for (let index = 2; index < tokens.length; index += 3) {
    const [name, separator, value] = tokens.slice(index, index + 3)
    if (name === undefined || separator?.[0] !== '=' || value === undefined || /^["';=]$/.test(value[0]))
      throw syntaxError
    options.set(name[0], (value[1] ?? value[2])?.replaceAll(JAAS_ESCAPE, resolveEscape) ?? value[0])
  }
  return options
}

function resolveEscape(_match: string, escaped: string): string {
  if (/^[0-7]/.test(escaped)) return String.fromCharCode(Number.parseInt(escaped, 8))
  const letterIndex = ESCAPE_LETTERS.indexOf(escaped)
  return letterIndex < 0 ? escaped : String.fromCharCode(FIRST_ESCAPE_CODE + letterIndex)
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
