import { describe, expect, it } from 'vitest'
import { readSettings } from './read-settings.ts'
import { recognizedSettingNames } from './recognized-setting-names.ts'

describe('readSettings', () => {
  it.each([
    ['a:9092,b:9093', 'a:9092,b:9093'],
    ['a:9092\nb:9093\n', 'a:9092,b:9093'],
    ['bootstrap.servers=a.example.org:9092', 'a.example.org:9092'],
    ['security.protocol=PLAINTEXT\nbootstrap.servers=a:9092,\\\n  b:9092\nacks=all', 'a:9092,b:9092'],
    ['  "bootstrap.servers": "a:9092",', 'a:9092'],
    ['kcat -b localhost:9092 -L', 'localhost:9092'],
    ['props.put("bootstrap.servers", "a:9092");', 'a:9092'],
    ['spring.kafka.bootstrap-servers: ${SERVERS:a:9092}\n---\nother: profile', 'a:9092'],
    ['services:\n  kafka:\n    image: apache/kafka:4\n    ports:\n      - 9092:9092', 'localhost:9092'],
    [
      'services:\n  r:\n    command:\n      - --advertise-kafka-addr in://r:9092,out://localhost:19092\n      - --smp 1',
      'localhost:19092',
    ],
    ['PLAINTEXT://a:9092', 'a:9092'],
    ['[::1]:9092', '[::1]:9092'],
    ["conf = {'bootstrap.servers': 'a:9092', 'client.id': socket.gethostname()}", 'a:9092'],
  ])('finds the bootstrap servers in %j', (text, expected) => {
    expect(readSettings(text)?.bootstrapServers).toBe(expected)
  })

  it.each(['', 'localhost', 'acks=all', 'http://example.org/', 'a: [', '{"a":1}'])(
    'returns null for %j',
    (text) => {
      expect(readSettings(text)).toBeNull()
    },
  )

  it('reads a Java client.properties, and lists the unused settings', () => {
    const settings = readSettings(`
      # production
      bootstrap.servers=kafka-1.shop.example:9093,\\
        kafka-2.shop.example:9093
      security.protocol=SASL_SSL
      sasl.mechanism=SCRAM-SHA-512
      sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\
        username="billing" password="p=w;d";
      ssl.truststore.location=/etc/kafka/shop-ca.p12
      ssl.truststore.password=changeit
      interceptor.classes=shop.audit.Trace
      acks=all`)
    expect(settings).toEqual({
      bootstrapServers: 'kafka-1.shop.example:9093,kafka-2.shop.example:9093',
      schemaRegistry: null,
      security: {
        protocol: 'SASL_SSL',
        mechanism: 'SCRAM-SHA-512',
        username: 'billing',
        trustStore: '/etc/kafka/shop-ca.p12',
      },
      secrets: { password: 'p=w;d', trustStorePassword: 'changeit' },
      unused: [
        { name: 'interceptor.classes', reason: 'only for Java' },
        { name: 'acks', reason: 'not needed for a connection' },
      ],
    })
    expect(settings && recognizedSettingNames(settings).join(', ')).toBe(
      '2 servers, SASL_SSL, SCRAM-SHA-512, user billing, password, trusted certificates',
    )
  })

  it('reads a Spring application.yml', () => {
    const settings = readSettings(`
spring:
  kafka:
    bootstrap-servers: [a:9093, b:9093]
    ssl:
      trust-store-location: file:/etc/ca.jks
    properties:
      security.protocol: SASL_SSL
      sasl:
        mechanism: PLAIN
        jaas.config: org.apache.kafka.common.security.plain.PlainLoginModule required username='u' password='p';`)
    expect(settings).toMatchObject({
      bootstrapServers: 'a:9093,b:9093',
      security: { protocol: 'SASL_SSL', mechanism: 'PLAIN', username: 'u', trustStore: '/etc/ca.jks' },
      secrets: { password: 'p' },
    })
  })

  it('reads the environment variables in a Docker Compose file', () => {
    const settings = readSettings(`
services:
  ui:
    environment:
      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: kafka:29092
      KAFKA_CLUSTERS_0_PROPERTIES_SECURITY_PROTOCOL: SASL_PLAINTEXT
      KAFKA_CLUSTERS_0_PROPERTIES_SASL_MECHANISM: PLAIN`)
    expect(settings).toMatchObject({
      bootstrapServers: 'kafka:29092',
      security: { protocol: 'SASL_PLAINTEXT', mechanism: 'PLAIN' },
    })
  })

  it('selects the `localhost` listener in a Docker Compose file', () => {
    const settings = readSettings(`
services:
  one:
    environment:
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://one:29092,HOST://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:SASL_PLAINTEXT
  two:
    environment:
      - KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://two:29092,HOST://localhost:9093
  connect:
    environment:
      CONNECT_BOOTSTRAP_SERVERS: one:29092`)
    expect(settings).toMatchObject({
      bootstrapServers: 'localhost:9092,localhost:9093',
      security: { protocol: 'SASL_PLAINTEXT' },
    })
  })

  it.each([
    'rpk topic list -X brokers=a:1 -X tls.enabled=true -X sasl.mechanism=SCRAM-SHA-256 -X user=u -X pass="007"',
    'kafka_api:\n  brokers: [a:1]\n  tls: {}\n  sasl:\n    user: u\n    password: 007\n    mechanism: SCRAM-SHA-256',
    'KafkaProducer(\n bootstrap_servers=["a:1"],\n security_protocol="SASL_SSL",\n sasl_plain_username="u",\n sasl_plain_password="007",\n)',
  ])('reads the SASL credentials from %j', (text) => {
    expect(readSettings(text)).toMatchObject({
      bootstrapServers: 'a:1',
      security: { protocol: 'SASL_SSL', username: 'u' },
      secrets: { password: '007' },
    })
  })

  it.each([
    [
      'ssl.key.location=/service.key\nssl.certificate.location=/service.cert',
      { keyStore: '/service.cert', keyFile: '/service.key' },
    ],
    ['b-1.shop.c2.kafka.eu-west-1.amazonaws.com:9098', { region: 'eu-west-1' }],
    ["sasl.jaas.config=OAuthBearerLoginModule required extension_pool='p-1';", { extensions: 'pool=p-1' }],
    [
      'ssl.truststore.location=C\\:\\\\ca.jks\nschema.registry.ssl.truststore.location=/other',
      { trustStore: 'C:\\ca.jks' },
    ],
    [
      'ssl.truststore.certificates=-----BEGIN X----- \\\n AB \\\n -----END X-----',
      { trustStore: '-----BEGIN X-----\nAB\n-----END X-----' },
    ],
  ])('reads the security settings from %j', (text, security) => {
    expect(readSettings(text)?.security).toMatchObject(security)
  })

  it('reads the options of kcat', () => {
    const settings = readSettings(
      'kcat -b a:9093 -X security.protocol=sasl_ssl -X sasl.mechanisms=PLAIN \\\n -X sasl.username=KEY -X "sasl.password=a b" -L',
    )
    expect(settings).toMatchObject({
      bootstrapServers: 'a:9093',
      security: { protocol: 'SASL_SSL', mechanism: 'PLAIN', username: 'KEY' },
      secrets: { password: 'a b' },
    })
  })

  it('reads the settings of a cloud service with a schema registry', () => {
    const settings = readSettings(`bootstrap.servers=pkc-1.eu.example:9092
security.protocol=SASL_SSL
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username='KEY' password='SECRET';
sasl.mechanism=PLAIN
schema.registry.url=https://psrc-1.eu.example
basic.auth.credentials.source=USER_INFO
basic.auth.user.info=RKEY:RSECRET`)
    expect(settings).toMatchObject({
      schemaRegistry: 'https://psrc-1.eu.example',
      security: { username: 'KEY', registryUsername: 'RKEY' },
      secrets: { password: 'SECRET', registryPassword: 'RSECRET' },
    })
  })

  it('reads the connection string of Azure Event Hubs', () => {
    const text = 'Endpoint=sb://shop.servicebus.windows.net/;SharedAccessKeyName=Root;SharedAccessKey=abc='
    expect(readSettings(text)).toMatchObject({
      bootstrapServers: 'shop.servicebus.windows.net:9093',
      security: { protocol: 'SASL_SSL', mechanism: 'PLAIN', username: '$ConnectionString' },
      secrets: { password: text },
    })
  })

  it('reads OAuth client credentials and the login module of Amazon MSK', () => {
    const oauthSettings = readSettings(`security.protocol=SASL_SSL
sasl.mechanism=OAUTHBEARER
sasl.oauthbearer.token.endpoint.url=https://idp.example/token
sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId="app" clientSecret="s" scope="kafka";`)
    expect(oauthSettings).toMatchObject({
      security: {
        mechanism: 'OAUTHBEARER',
        username: 'app',
        scope: 'kafka',
        tokenUrl: 'https://idp.example/token',
      },
      secrets: { password: 's' },
    })
    const mskSettings = readSettings(`security.protocol=SASL_SSL
sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;`)
    expect(mskSettings?.security.mechanism).toBe('AWS_MSK_IAM')
  })

  it.each([
    ['sasl.mechanism=NTLM', 'Loupe does not support NTLM'],
    ['security.protocol=TLS', 'TLS is not a security protocol'],
    ['sasl.kerberos.keytab=/a.keytab', 'Loupe does not support this setting'],
    ['sasl.password={{ API_SECRET }}', 'has a placeholder. Enter the value below'],
  ])('reports why the setting %s is not used', (line, reason) => {
    expect(readSettings(`bootstrap.servers=a:1\n${line}`)?.unused).toMatchObject([{ reason }])
  })
})
