/**
 * The options with which Flink reaches the brokers and the registry of a connection. In the SQL that the user sees, a placeholder
 * stands for each secret. The back end fills it in just before it sends the statement.
 */
import type { ClientAccess } from '#broker/client'
import { type FlinkTarget, quoteText, tokenize } from '#broker/ecosystem/ksql/index'
import { AppError } from '#contract/errors'
import type { ConnectionId } from '#contract/values'
import type { KsqlAccess } from '../ksql-servers.ts'

// biome-ignore lint/suspicious/noTemplateCurlyInString: the form of Connect's secret references
const PLACEHOLDER = '${loupe:secret}'
/** `flink-sql-connector-kafka` contains the Kafka client under this name. */
const SECURITY_PACKAGE = 'org.apache.flink.kafka.shaded.org.apache.kafka.common.security'
const BOOTSTRAP_OPTION = 'properties.bootstrap.servers'

type Options = Record<string, string>

export class FlinkLogin {
  readonly target: FlinkTarget
  readonly warnings: string[] = []
  /** The texts that no answer of Flink may show. */
  readonly secrets: string[] = []
  /** By the end of the option's name. */
  readonly #secretOptions: Options = {}

  constructor(access: KsqlAccess, connectionId: ConnectionId) {
    const { bootstrapServers, access: client, schemaRegistry } = access.address(connectionId)
    const { flinkBootstrapServers } = access.profileOf(connectionId).security
    const kafka: Options = { [BOOTSTRAP_OPTION]: flinkBootstrapServers || bootstrapServers.join(',') }
    if (client?.sasl || client?.tls)
      kafka['properties.security.protocol'] =
        `${client.sasl ? 'SASL_' : ''}${client.tls ? 'SSL' : 'PLAINTEXT'}`
    if (client?.sasl) Object.assign(kafka, this.#saslOptions(client.sasl))
    if (client?.tls) Object.assign(kafka, this.#tlsOptions(client.tls))
    if (schemaRegistry?.oauth)
      this.warnings.push(
        'Loupe cannot pass the OAuth login of the registry on to Flink. Open the SQL in the editor, and add the options that your Flink uses.',
      )
    this.target = {
      kafka,
      registry: schemaRegistry && {
        url: schemaRegistry.url,
        ...this.#registryOptions(schemaRegistry.authorization),
      },
    }
  }

  /** @throws AppError if the statement would send a secret to other servers than those of the connection. */
  fillIn(statement: string): string {
    const options = tokenize(statement).flatMap((token, index, tokens) =>
      token.kind === 'string' && tokens[index - 1]?.raw === '='
        ? [{ ...token, name: tokens[index - 2]?.text ?? '' }]
        : [],
    )
    const isOurs = (name: string, value: string | undefined) => {
      const found = options.filter((option) => option.name === name)
      return found.length > 0 && found.every(({ text }) => text === value)
    }
    return options
      .filter(({ text }) => text === PLACEHOLDER)
      .reduceRight((sql, { name, span }) => {
        const [, prefix, rest = name] = /^(.*avro-confluent\.)(.*)$/.exec(name) ?? []
        const secret = Object.hasOwn(this.#secretOptions, rest) ? this.#secretOptions[rest] : undefined
        const hasAddress =
          prefix === undefined
            ? rest.startsWith('properties.') && isOurs(BOOTSTRAP_OPTION, this.target.kafka[BOOTSTRAP_OPTION])
            : !rest.startsWith('properties.') && isOurs(`${prefix}url`, this.target.registry?.['url'])
        if (secret !== undefined && hasAddress)
          return sql.slice(0, span.start) + quoteText(secret) + sql.slice(span.end)
        throw new AppError(
          'invalid-input',
          `Loupe has no secret for the option ${name}. It fills in only the login of this connection, and only in a table with the connection's addresses.`,
        )
      }, statement)
  }

  #hide(name: string, value: string): Options {
    this.#secretOptions[name] = value
    return { [name]: PLACEHOLDER }
  }

  #saslOptions(login: NonNullable<ClientAccess['sasl']>): Options {
    const mechanism = { 'properties.sasl.mechanism': login.mechanism }
    const jaas = (module: string, fields: Options, secret: string) => {
      const escape = (text: string) => text.replaceAll(/["\\]/g, '\\$&')
      const pairs = Object.entries(fields).map(([name, value]) => `${name}="${escape(value)}"`)
      this.secrets.push(escape(secret), secret)
      const config = `${SECURITY_PACKAGE}.${module}LoginModule required ${pairs.join(' ')};`
      return { ...mechanism, ...this.#hide('properties.sasl.jaas.config', config) }
    }
    if ('password' in login) {
      const { username, password } = login
      return jaas(
        login.mechanism === 'PLAIN' ? 'plain.Plain' : 'scram.Scram',
        { username, password },
        password,
      )
    }
    this.warnings.push(
      `Loupe cannot pass a login with ${login.mechanism} on to Flink. Open the SQL in the editor, and add the sasl options that your Flink uses.`,
    )
    return mechanism
  }

  #tlsOptions({
    trustedCertificates,
    pem,
    pkcs12,
    checksHostName,
  }: NonNullable<ClientAccess['tls']>): Options {
    if (pem !== undefined || pkcs12 !== undefined)
      this.warnings.push(
        'Your client certificate stays on this machine. Open the SQL in the editor, and add the ssl.keystore options of a certificate that Flink can read.',
      )
    return {
      ...(trustedCertificates !== undefined && {
        'properties.ssl.truststore.type': 'PEM',
        ...this.#hide('properties.ssl.truststore.certificates', trustedCertificates),
      }),
      ...(checksHostName === false && { 'properties.ssl.endpoint.identification.algorithm': '' }),
    }
  }

  #registryOptions(authorization: string | null): Options {
    if (authorization === null) return {}
    const value = authorization.replace(/^\w+ /, '')
    if (authorization.startsWith('Bearer ')) {
      this.secrets.push(value)
      return { 'bearer-auth.credentials-source': 'STATIC_TOKEN', ...this.#hide('bearer-auth.token', value) }
    }
    const userInfo = Buffer.from(value, 'base64').toString()
    this.secrets.push(userInfo.slice(userInfo.indexOf(':') + 1))
    return { 'basic-auth.credentials-source': 'USER_INFO', ...this.#hide('basic-auth.user-info', userInfo) }
  }
}
