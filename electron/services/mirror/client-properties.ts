/** Writes a connection as the properties of a Java client, for the config of a connector. */
import { type ClientAccess, type OauthLogin, toConfluentUrl } from '#broker/client'
import type { HttpEndpoint, OauthClientSettings } from '#broker/system'
import type { ConnectorConfig } from '#contract/kafka/connect'
import type { ClusterAddress } from '../../engines/cluster/index.ts'

const SECURITY_PACKAGE = 'org.apache.kafka.common.security'

/** `lacking` names a setting that the user must supply, and what it is for. */
export function toClientProperties({ bootstrapServers, access }: ClusterAddress) {
  const { sasl = null, tls = null } = access ?? {}
  const properties: ConnectorConfig = {
    'bootstrap.servers': bootstrapServers.join(','),
    ...(sasl === null && tls === null
      ? {}
      : { 'security.protocol': `${sasl === null ? '' : 'SASL_'}${tls === null ? 'PLAINTEXT' : 'SSL'}` }),
    ...(sasl === null ? {} : { 'sasl.mechanism': sasl.mechanism, ...toLogin(sasl) }),
    ...(tls === null ? {} : toTls(tls)),
  }
  const lacking: { setting: string; what: string }[] = []
  if (sasl?.mechanism === 'AWS_MSK_IAM')
    lacking.push({ setting: 'sasl.jaas.config', what: 'AWS credentials' })
  if (sasl?.mechanism === 'OAUTHBEARER' && !hasPlainSecret(sasl.client))
    lacking.push({
      setting: 'sasl.jaas.config',
      what: 'clientId' in sasl.client ? 'OAuth settings' : 'token command or assertion',
    })
  if (tls?.pkcs12 !== undefined)
    lacking.push({ setting: 'ssl.keystore.location', what: 'PKCS #12 key store' })
  return { properties, lacking }
}

/** Returns null if the registry needs more than a user name and a password. */
export function toRegistryProperties({
  url,
  authorization,
  oauth,
  tls,
  proxy,
  loginHeaders = {},
}: HttpEndpoint): ConnectorConfig | null {
  const [, login] = /^Basic (.+)$/.exec(authorization ?? '') ?? []
  const hasTlsSettings = Object.values(tls ?? {}).some((value) => value !== undefined)
  const hasOtherLogin =
    (authorization !== null && login === undefined) || Object.keys(loginHeaders).length > 0
  if (oauth || proxy || hasTlsSettings || hasOtherLogin) return null
  return {
    'schema.registry.url': toConfluentUrl(url),
    ...(login && { 'basic.auth.user.info': Buffer.from(login, 'base64').toString() }),
  }
}

function toLogin(login: NonNullable<ClientAccess['sasl']>): ConnectorConfig {
  if (login.mechanism === 'AWS_MSK_IAM') return {}
  if (login.mechanism === 'GSSAPI')
    return {
      'sasl.kerberos.service.name': login.serviceName,
      'sasl.jaas.config': 'com.sun.security.auth.module.Krb5LoginModule required useTicketCache=true;',
    }
  if (login.mechanism !== 'OAUTHBEARER') {
    const { username, password } = login
    if (login.mechanism === 'PLAIN') return toJaas('plain.Plain', { username, password })
    return toJaas('scram.Scram', {
      username,
      password,
      ...(login.isDelegationToken && { tokenauth: 'true' }),
    })
  }
  if (!hasPlainSecret(login.client)) return {}
  const { tokenUrl, clientId, clientSecret, scope, isSecretEncoded } = login.client
  const credentials = clientId + clientSecret
  const extensions = (login.extensions ?? []).map((pair) => `extension_${pair}`.split(/=(.*)/s, 2))
  return {
    'sasl.oauthbearer.token.endpoint.url': tokenUrl,
    ...(/[^\w.*-]/.test(credentials) && {
      'sasl.oauthbearer.header.urlencode': String(
        isSecretEncoded ?? encodeURIComponent(credentials) !== credentials,
      ),
    }),
    'sasl.login.callback.handler.class': `${SECURITY_PACKAGE}.oauthbearer.OAuthBearerLoginCallbackHandler`,
    ...toJaas('oauthbearer.OAuthBearer', {
      clientId,
      clientSecret,
      ...(scope ? { scope } : {}),
      ...Object.fromEntries(extensions),
    }),
  }
}

/** Kafka's own handler, which every worker has, knows no other login with a secret. */
function hasPlainSecret(source: OauthLogin['client']): source is OauthClientSettings {
  if (!('clientId' in source)) return false
  const { audience, grantType, user, refreshToken, trustedCertificates } = source
  return (audience ?? grantType ?? user ?? refreshToken ?? trustedCertificates) === undefined
}

function toJaas(module: string, options: Readonly<Record<string, string>>): ConnectorConfig {
  // `$` is escaped too. Otherwise a password could look like a reference, which is neither stored nor masked.
  const escape = (text: string) =>
    text.replaceAll(/["\\$\r\n]/g, (character) => `\\${character.charCodeAt(0).toString(8).padStart(3, '0')}`)
  const pairs = Object.entries(options).map(([name, value]) => `${name}="${escape(value)}"`)
  return { 'sasl.jaas.config': `${SECURITY_PACKAGE}.${module}LoginModule required ${pairs.join(' ')};` }
}

function toTls({
  pem,
  password,
  trustedCertificates,
  checksHostName,
}: NonNullable<ClientAccess['tls']>): ConnectorConfig {
  const findBlocks = (type: string) =>
    pem
      ?.match(new RegExp(`-----BEGIN ${type}-----(?:(?!-----BEGIN)[^])*?-----END ${type}-----`, 'g'))
      ?.join('\n') ?? ''
  const key = findBlocks('[A-Z ]*PRIVATE KEY')
  return {
    ...(trustedCertificates === undefined
      ? {}
      : { 'ssl.truststore.type': 'PEM', 'ssl.truststore.certificates': trustedCertificates }),
    ...(key === ''
      ? {}
      : {
          'ssl.keystore.type': 'PEM',
          'ssl.keystore.key': key,
          'ssl.keystore.certificate.chain': findBlocks('CERTIFICATE'),
        }),
    ...(password && key.includes('ENCRYPTED') ? { 'ssl.key.password': password } : {}),
    ...(checksHostName === false ? { 'ssl.endpoint.identification.algorithm': '' } : {}),
  }
}
