/** The names are those of Kafka 4.4, librdkafka 2.16, strimzi-kafka-oauth 0.18 and aws-msk-iam-auth 2.4. */
import { expect, it } from 'vitest'
import { readSettings } from './read-settings.ts'
import { NOT_NEEDED_REASON, UNSUPPORTED_REASON } from './setting-readers.ts'

const words = (prefix: string, text: string) => text.split(/\s+/).map((name) => prefix + name)

const CONFIGS = [
  ...words('', 'security.providers enable.ssl.certificate.verification enable.sasl.oauthbearer.unsecure.jwt'),
  ...words('https.ca.', 'location pem'),
  ...words(
    'ssl.',
    `protocol provider providers cipher.suites enabled.protocols endpoint.identification.algorithm engine.factory.class
    key.password keymanager.algorithm trustmanager.algorithm secure.random.implementation keystore.certificate.chain
    keystore.key keystore.location keystore.password truststore.certificates truststore.location truststore.password
    ca.certificate.stores ca.location ca.pem certificate.location certificate.pem crl.location curves.list engine.id
    engine.location key.location key.pem sigalgs.list`,
  ),
  ...words(
    'sasl.',
    `username password client.callback.handler.class login.callback.handler.class login.class login.connect.timeout.ms
    login.read.timeout.ms login.refresh.buffer.seconds login.refresh.min.period.seconds login.refresh.window.factor
    login.refresh.window.jitter login.retry.backoff.max.ms login.retry.backoff.ms kerberos.keytab kerberos.kinit.cmd
    kerberos.min.time.before.relogin kerberos.principal kerberos.service.name kerberos.ticket.renew.jitter
    kerberos.ticket.renew.window.factor`,
  ),
  ...words(
    'sasl.oauthbearer.',
    `allow.unverified.audience allow.unverified.issuer assertion.claim.aud assertion.claim.exp.seconds assertion.claim.iss
    assertion.claim.jti.include assertion.claim.nbf.seconds assertion.claim.sub assertion.file assertion.template.file
    assertion.jwt.template.file assertion.private.key.file assertion.private.key.passphrase assertion.private.key.pem
    client.credentials.client.id client.credentials.client.secret client.id client.secret clock.skew.seconds config
    expected.audience expected.issuer extensions grant.type header.urlencode jwks.endpoint.url jwks.endpoint.refresh.ms
    jwks.endpoint.retry.backoff.ms jwks.endpoint.retry.backoff.max.ms jwt.retriever.class jwt.validator.class
    metadata.authentication.type scope token.endpoint.url`,
  ),
]
const JAAS_OPTIONS = [
  ...words(
    '',
    'username password tokenauth clientId clientSecret scope extension_a unsecuredLoginStringClaim_sub',
  ),
  ...words('', 'serviceName keyTab useKeyTab principal storeKey ticketCache renewTGT'),
  ...words('ssl.', 'truststore.location truststore.password keystore.location keystore.password'),
  ...words(
    'oauth.',
    `access.token access.token.location audience client.assertion client.assertion.location client.assertion.type
    client.credentials.grant.type client.id client.secret connect.timeout.seconds http.retries http.retry.pause.millis
    include.accept.header max.token.expiry.seconds password.grant.password password.grant.username read.timeout.seconds
    refresh.token refresh.token.location sasl.extension.a scope ssl.endpoint.identification.algorithm
    ssl.secure.random.implementation ssl.truststore.certificates ssl.truststore.location ssl.truststore.password
    token.endpoint.uri`,
  ),
  ...words(
    'aws',
    `AddDefaultProviders MaxBackOffTimeMs MaxRetries MskRegionProvider ProfileName RoleAccessKeyId RoleArn RoleExternalId
    RoleSecretAccessKey RoleSessionName RoleSessionToken ShouldUseFips StsRegion`,
  ),
]
const LOGINS = [
  ['PLAIN', 'PlainLoginModule', '', ''],
  ['SCRAM-SHA-512', 'ScramLoginModule', '', ''],
  ['GSSAPI', 'Krb5LoginModule', '', ''],
  ['AWS_MSK_IAM', 'IAMLoginModule', '', ''],
  ['OAUTHBEARER', 'OAuthBearerLoginModule', '', ''],
  ['OAUTHBEARER', 'OAuthBearerLoginModule', '', 'sasl.oauthbearer.assertion.claim.iss=a'],
  ['OAUTHBEARER', 'OAuthBearerLoginModule', '', 'sasl.oauthbearer.grant.type=jwt-bearer'],
  ['OAUTHBEARER', 'OAuthBearerLoginModule', 'oauth.token.endpoint.uri="a"', ''],
  ['OAUTHBEARER', 'OAuthBearerLoginModule', 'oauth.access.token="a"', ''],
]

it.each(LOGINS)(
  'uses or names each security setting beside %s, %s %s%s',
  (mechanism, module, options, line) => {
    const read = (option: string, config: string) => {
      const settings = readSettings(`bootstrap.servers=a:1\nsasl.mechanism=${mechanism}\n${line}
sasl.jaas.config=a.${module} required ${options} ${option};\n${config}`)
      if (settings === null || 'problem' in settings) throw new TypeError('the config is readable')
      return settings
    }
    const base = read('', '')
    const isDropped = (name: string, { security, secrets, unused }: typeof base) =>
      JSON.stringify([security, secrets]) === JSON.stringify([base.security, base.secrets]) &&
      !unused.some((each) => each.name.endsWith(name) && each.reason !== NOT_NEEDED_REASON)
    expect([
      ...CONFIGS.filter((name) => isDropped(name, read('', `${name}=true`))),
      ...JAAS_OPTIONS.filter((name) => isDropped(name, read(`${name}="true"`, ''))),
    ]).toEqual([])
  },
)

it.each([
  `{"Kafka": {"BootstrapServers": "a:1", "SecurityProtocol": "SaslSsl", "SaslMechanism": "ScramSha512",
    "SaslUsername": "ann", "SaslPassword": "p,w", "SslCaLocation": "ca.pem", "SslCipherSuites": "x"}}`,
  `var config = new ProducerConfig {
    BootstrapServers = "a:1", SecurityProtocol = SecurityProtocol.SaslSsl,
    SaslMechanism = SaslMechanism.ScramSha512,
    SaslUsername = "ann",
    SaslPassword = "p,w",
    SslCaLocation = @"ca.pem",
  };
  config.SslCipherSuites = "x";`,
  `spark.readStream.format("kafka").option("kafka.bootstrap.servers", "a:1")
    .option("kafka.security.protocol", "SASL_SSL").option('kafka.sasl.mechanism', 'SCRAM-SHA-512')
    .option("kafka.sasl.jaas.config", "kafkashaded.ScramLoginModule required username='ann' password='p,w';")
    .option("kafka.ssl.truststore.location", "ca.pem").option("kafka.ssl.cipher.suites", "x").load()`,
])('reads the login of .NET or Spark in %s', (text) => {
  expect(readSettings(text)).toMatchObject({
    bootstrapServers: 'a:1',
    security: { protocol: 'SASL_SSL', mechanism: 'SCRAM-SHA-512', username: 'ann', trustStore: 'ca.pem' },
    secrets: { password: 'p,w' },
    unused: [{ name: expect.stringMatching(/ssl\.cipher\.suites$/), reason: UNSUPPORTED_REASON }],
  })
})

it('reads the OAuth login of .NET, and takes no variable for a secret', () => {
  const text = `new ConsumerConfig { BootstrapServers = "a:1", SaslMechanism = SaslMechanism.OAuthBearer,
    SaslOauthbearerClientId = "app", SaslOauthbearerClientSecret = settings.Secret, SaslOauthbearerScope = $"{api}/all",
    SaslOauthbearerTokenEndpointUrl = "https://login.example.org" }`
  expect(readSettings(text)).toMatchObject({
    security: { mechanism: 'OAUTHBEARER', username: 'app', scope: '', tokenUrl: 'https://login.example.org' },
    secrets: { password: '' },
    unused: [{ name: 'sasl.oauthbearer.client.secret' }, { name: 'sasl.oauthbearer.scope' }],
  })
})

it.each([
  ['SASL_SSL://h:9093', 'SASL_SSL'],
  ['bootstrap.servers=SSL://h:9093', 'SSL'],
  ['bootstrap.servers=SSL://h:9093\nsecurity.protocol=SASL_SSL', 'SASL_SSL'],
])('takes the protocol from the address, unless a setting names it: %s', (text, protocol) => {
  expect(readSettings(text)).toMatchObject({ bootstrapServers: 'h:9093', security: { protocol } })
})

it('reads a call of kafka-python that has several arguments in a line', () => {
  const call = `KafkaConsumer('t', bootstrap_servers=['h:1', "g:2"], security_protocol='SASL_SSL',
    sasl_mechanism='PLAIN', sasl_plain_username='a', sasl_plain_password='b, ssl_x=#c')`
  expect(readSettings(call)).toMatchObject({
    bootstrapServers: 'h:1,g:2',
    security: { protocol: 'SASL_SSL', mechanism: 'PLAIN', username: 'a' },
    secrets: { password: 'b, ssl_x=#c' },
    unused: [],
  })
})

it.each([
  ['kcat -F kcat.conf -b h:1 -L', 'does not open this file'],
  ['kafka-topics.sh --bootstrap-server h:1 --command-config c.properties', 'does not open this file'],
  ['bootstrap.servers=h:1\nsasl.jaas.config=PlainLoginModule required\n password="b";', 'backslash'],
  ['bootstrap.servers=h:1\nssl.ca.location=probe', NOT_NEEDED_REASON],
])('says what it leaves out of %s', (text, reason) => {
  expect(readSettings(text)).toMatchObject({ unused: [{ reason: expect.stringContaining(reason) }] })
})
