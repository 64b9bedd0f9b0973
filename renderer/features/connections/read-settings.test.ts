import { describe, expect, it } from 'vitest'
import { readSettings } from '#logic/client-config/read-settings'
import { recognizedSettingNames } from './recognized-setting-names.ts'

function read(text: string) {
  const result = readSettings(text)
  return result !== null && 'problem' in result ? expect.unreachable(result.problem) : result
}

const JAAS = 'org.apache.kafka.common.security.plain.PlainLoginModule required'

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
    expect(read(text)?.bootstrapServers).toBe(expected)
  })

  it.each(['', 'localhost', 'acks=all', 'http://example.org/', '{"a":1}'])('returns null for %j', (text) => {
    expect(read(text)).toBeNull()
  })

  it.each([
    'spring:\n  kafka:\n    bootstrap-servers: a:9092\n    jaas:\n      options:\n        username: ann\n        password: s3cret',
    'KAFKA_BROKERS=a:9092\nKAFKA_SSL=true\nKAFKA_USERNAME=ann\nKAFKA_PASSWORD=s3cret\nREDIS_PASSWORD=other',
    'bootstrap.servers=a:9092\nsasl.username=${app.user:nobody}\nsasl.password=${SECRET}\napp.user=ann\nSECRET=s3cret',
  ])('finds the login in %j', (text) => {
    expect(read(text)).toMatchObject({
      security: { protocol: 'SASL_SSL', username: 'ann' },
      secrets: { password: 's3cret' },
    })
  })

  it('reads the config that a Java client logs at its start', () => {
    const settings = read(`13:02:11.412 INFO ConsumerConfig : ConsumerConfig values:
      bootstrap.servers = [a:9092, b:9092]
      sasl.jaas.config = [hidden]
      sasl.mechanism = SCRAM-SHA-512
      security.protocol = SASL_SSL
      ssl.truststore.location = null`)
    expect(settings?.bootstrapServers).toBe('a:9092,b:9092')
    expect(settings?.security).toEqual({ protocol: 'SASL_SSL', mechanism: 'SCRAM-SHA-512' })
    expect(settings?.unused).toEqual([
      { name: 'sasl.jaas.config', reason: expect.stringContaining('placeholder') },
    ])
  })

  it('reads a Java client.properties, and lists the unused settings', () => {
    const settings = read(`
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
      label: '',
      supplied: [],
      otherClusters: [],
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

  it.each([
    'spring.kafka.bootstrap-servers=a:9092\nspring.kafka.properties[security.protocol]=SASL_SSL\nspring.kafka.properties.[sasl.mechanism]=SCRAM-SHA-256',
    'spring:\n  kafka:\n    bootstrap-servers: a:9092\n    properties:\n      "[security.protocol]": SASL_SSL\n      "[sasl.mechanism]": SCRAM-SHA-256',
  ])('reads Spring’s names in brackets in %j', (text) => {
    expect(read(text)).toEqual(
      read('bootstrap.servers=a:9092\nsecurity.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-256'),
    )
  })

  it('reads a Spring application.yml', () => {
    const settings = read(`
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
    const settings = read(`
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
    const settings = read(`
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
    expect(read(text)).toMatchObject({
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
    expect(read(text)?.security).toMatchObject(security)
  })

  it('reads the options of kcat', () => {
    const settings = read(
      'kcat -b a:9093 -X security.protocol=sasl_ssl -X sasl.mechanisms=PLAIN \\\n -X sasl.username=KEY -X "sasl.password=a b" -L',
    )
    expect(settings).toMatchObject({
      bootstrapServers: 'a:9093',
      security: { protocol: 'SASL_SSL', mechanism: 'PLAIN', username: 'KEY' },
      secrets: { password: 'a b' },
    })
  })

  it('reads the settings of a cloud service with a schema registry', () => {
    const settings = read(`bootstrap.servers=pkc-1.eu.example:9092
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
    expect(read(text)).toMatchObject({
      bootstrapServers: 'shop.servicebus.windows.net:9093',
      security: { protocol: 'SASL_SSL', mechanism: 'PLAIN', username: '$ConnectionString' },
      secrets: { password: text },
    })
  })

  it('reads OAuth client credentials and the login module of Amazon MSK', () => {
    const oauthSettings = read(`security.protocol=SASL_SSL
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
    const mskSettings = read(`security.protocol=SASL_SSL
sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;`)
    expect(mskSettings?.security.mechanism).toBe('AWS_MSK_IAM')
  })

  it.each([
    ['sasl.mechanism=NTLM', 'Loupe does not support NTLM'],
    ['security.protocol=TLS', 'TLS is not a security protocol'],
    ['sasl.kerberos.keytab=/a.keytab', 'Loupe does not support this setting'],
    ['sasl.password={{ API_SECRET }}', 'has a placeholder. Enter the value below'],
  ])('reports why the setting %s is not used', (line, reason) => {
    expect(read(`bootstrap.servers=a:1\n${line}`)?.unused).toMatchObject([{ reason }])
  })
})

describe('escaping', () => {
  const properties = (options: string) => `bootstrap.servers=a:1\nsasl.jaas.config=${JAAS} ${options};\n`
  const compose = (line: string) =>
    `services:\n  ui:\n    environment:\n      KAFKA_BROKERS: a:1\n      ${line}`

  it.each([
    [properties(String.raw`username="u" password="ab\\"cd"`), 'ab"cd'],
    [properties(String.raw`username="u" password="ab\\\\cd"`), 'ab\\cd'],
    [properties(String.raw`username=\"u\" password=\"made-up\"`), 'made-up'],
    [properties('username="u" password="gr\\u00fcn"'), 'grün'],
    [properties('password="a$$b //c;" username="password=x"'), 'a$$b //c;'],
    [properties('username="u" \\\r\n  password="p"').replace('config=', 'config : '), 'p'],
    ['bootstrap.servers=a:1\n# ends with \\\nsasl.password=ab\\tcd', 'ab\\tcd'],
    ['bootstrap.servers=a:1\nsasl.password="p"', '"p"'],
    ['bootstrap.servers = "a:1"\nsasl.password = "a\\"b"', 'a"b'],
    [`KafkaClient {\n ${JAAS}\n // password="old"\n username="u"\n password="a\\"b";\n};`, 'a"b'],
    [`kafka:\n  brokers: a:1\n  sasl.jaas.config: '${JAAS} password="it''s\\"$$";'`, `it's"$$`],
    [compose(`KAFKA_SASL_JAAS_CONFIG: '${JAAS} username="u" password="ab$$cd";'`), 'ab$cd'],
    [compose('KAFKA_SASL_PASSWORD: ${PASSWORD:-p}$${x}'), 'p${x}'],
    ['- KAFKA_BROKERS=a:1\n- KAFKA_SASL_PASSWORD="a$$b"', '"a$b"'],
    [String.raw`kcat -b a:1 -X sasl.password="a\"b\$c"'$d'\ e`, 'a"b$c$d e'],
    [String.raw`export KAFKA_BROKERS=a:1 KAFKA_SASL_PASSWORD='it'\''s' # test`, "it's"],
    ["KAFKA_BROKERS=a:1\nKAFKA_SASL_PASSWORD='a$b #c' # test", 'a$b #c'],
    [String.raw`{'bootstrap.servers': 'a:1', 'sasl.password': 'a\\n\'b'}`, "a\\n'b"],
    [`p.put(SaslConfigs.SASL_JAAS_CONFIG, "${JAAS} " +\n "password=\\"a\\\\\\"b\\";");`, 'a"b'],
  ])('reads the password in %j', (text, password) => {
    expect(read(text)?.secrets.password).toBe(password)
  })

  it.each([
    compose('KAFKA_SASL_PASSWORD: ab$cd'),
    'kcat -b a:1 -X sasl.password="ab$CD"',
    properties('username="u" password="${file:/secrets.properties:password}"'),
    properties('username="u" password="ab"cd"'),
    "{'bootstrap.servers': 'a:1', 'sasl.password': os.environ['PASSWORD']}",
    'kafka:\n  brokers: a:1\n  sasl.password: !vault abc',
  ])('leaves the password of %j to the user', (text) => {
    expect(read(text)?.secrets.password ?? '').toBe('')
    expect(read(text)?.unused).toContainEqual({
      name: expect.any(String),
      reason: expect.stringContaining('below'),
    })
  })

  it('keeps a Windows path with single backslashes', () => {
    expect(read('ssl.truststore.location=C:\\tls\\new.jks')?.security.trustStore).toBe('C:\\tls\\new.jks')
  })

  it('reads the profile and the role of Amazon MSK', () => {
    const roleArn = 'arn:aws:iam::123456789012:role/reader'
    const options = `awsProfileName="shop" awsRoleArn="${roleArn}" awsRoleSessionName="me" awsStsRegion="eu-west-1"`
    expect(read(`sasl.jaas.config=IAMLoginModule required ${options};`)?.security).toMatchObject({
      awsProfile: 'shop',
      awsRoleArn: roleArn,
      awsRoleSessionName: 'me',
      awsStsRegion: 'eu-west-1',
    })
  })
})

describe('several clusters', () => {
  const describeClusters = (text: string) => {
    const first = read(text)
    return (first === null ? [] : [first, ...first.otherClusters]).map(
      ({ label, bootstrapServers, secrets }) =>
        [label, bootstrapServers, secrets.password].filter(Boolean).join(' '),
    )
  }

  it.each([
    'kafka:\n  clusters:\n    - name: prod\n      bootstrapServers: p:1\n      properties:\n        sasl.password: s\n    - name: dev\n      bootstrapServers: d:1',
    'K_0_NAME=prod\nK_0_BOOTSTRAPSERVERS=p:1\nK_1_NAME=dev\nK_1_BOOTSTRAPSERVERS=d:1\nK_0_PROPERTIES_SASL_PASSWORD=s',
    'connections:\n  prod:\n    properties:\n      bootstrap.servers: p:1\n      sasl.password: s\n  dev:\n    properties:\n      bootstrap.servers: d:1',
    'spring:\n  application.name: shop\n---\nspring:\n  config.activate.on-profile: prod\n  kafka:\n    bootstrap-servers: p:1\n    sasl.password: s\n---\nspring:\n  profiles: dev\n  kafka.bootstrap-servers: d:1',
    'spring.profiles=prod\nbootstrap.servers=p:1\nsasl.password=s\n#---\nspring.profiles=dev\nbootstrap.servers=d:1',
    '%prod.kafka.bootstrap.servers=p:1\n%dev.kafka.bootstrap.servers=d:1\n%prod.kafka.sasl.password=s',
    '[prod]\nbootstrap.servers=p:1\nsasl.password=s\n[dev]\nbootstrap.servers=d:1',
    'services:\n  prod:\n    environment: [BROKERS=p:1, SASL_PASSWORD=s]\n  dev:\n    environment: [BROKERS=d:1]\n  db:\n    environment: [SASL_PASSWORD=x]',
  ])('keeps the password with its cluster in %j', (text) => {
    expect(describeClusters(text)).toEqual(['prod p:1 s', 'dev d:1'])
  })

  it.each([
    ['kcat -b p:1 -X sasl.password=s\nkcat -b d:1', ['p:1 s', 'd:1']],
    ['bootstrap.servers=d:1\n\nbootstrap.servers=p:1\nsasl.password=s', ['d:1', 'p:1 s']],
    ['k.bootstrap.servers=p:1\nk.sasl.password=s\nk.backup.bootstrap.servers=d:1', ['p:1 s', 'backup d:1']],
    [
      'k.consumer.bootstrap.servers=p:1\nk.producer.bootstrap.servers=p:1\nk.sasl.password=s',
      ['consumer p:1 s'],
    ],
    [
      'kafka:\n  brokers: d:1\n  sasl.password: s\n---\nspring.profiles: prod\nkafka.brokers: p:1',
      ['default d:1 s', 'prod p:1 s'],
    ],
    [
      `services:${['a', 'b'].map((name, index) => `\n  ${name}:\n    environment: [CLUSTER_ID=${name}, 'KAFKA_ADVERTISED_LISTENERS=H://localhost:${index + 1}']`).join('')}`,
      ['a localhost:1', 'b localhost:2'],
    ],
  ])('finds the clusters of %j', (text, clusters) => {
    expect(describeClusters(text)).toEqual(clusters)
  })

  it('refuses to guess to which of two clusters a password belongs', () => {
    expect(readSettings('bootstrap.servers=d:1\nsasl.password=s\nbootstrap.servers=p:1')).toEqual({
      problem: expect.stringContaining('Paste one cluster at a time'),
    })
  })
})

describe('YAML', () => {
  it('reads a file with a Maven placeholder', () => {
    const text =
      'spring:\n  profiles:\n    active: @spring.profile@\n  kafka:\n    bootstrap-servers: a:1\n    security.protocol: SSL'
    expect(read(text)).toMatchObject({ bootstrapServers: 'a:1', security: { protocol: 'SSL' } })
  })

  it('reads text that was copied from a web page or a chat', () => {
    const text = '```yaml\nkafka:\n\u00a0 brokers:\u00a0a:1\n\u00a0 security.protocol: SSL\n```'
    expect(read(text)).toMatchObject({ bootstrapServers: 'a:1', security: { protocol: 'SSL' } })
  })

  it('selects the listener on the published port, also from a merged anchor', () => {
    const text = `x-common: &common
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,HOST:SSL
services:
  kafka:
    ports: ["29092:29092"]
    environment:
      <<: *common
      KAFKA_ADVERTISED_LISTENERS: IN://kafka:9092,HOST://host.docker.internal:29092`
    expect(read(text)).toMatchObject({ bootstrapServers: 'localhost:29092', security: { protocol: 'SSL' } })
  })

  it.each([
    ['Use this\nkafka:\n  brokers: a:1\n  security.protocol: SSL', 'not valid YAML in line 1'],
    ['Connect to a:1 with security.protocol SSL', 'cannot read the security settings'],
    ['a: [', 'not valid YAML in line 1'],
    ['kafka:\n  brokers: a:1\n\tsecurity.protocol: SSL', 'not valid YAML in line 3'],
    ['kafka:\n  brokers: a:1\n  brokers: b:1', 'A key appears twice'],
    ['kafka:\n  brokers: a:1\n  sasl.password: *made-up', 'starts with *'],
  ])('says that %j is invalid', (text, problem) => {
    expect(readSettings(text)).toEqual({ problem: expect.stringContaining(problem) })
  })
})

const SCRAM_JAAS =
  'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="u" password="p";'

it.for([
  [`sasl.mechanism=SCRAM-SHA-512\n${SCRAM_JAAS}`, 'security.protocol=SASL_SSL'],
  [`security.protocol=SASL_SSL\n${SCRAM_JAAS}`, 'sasl.mechanism=SCRAM-SHA-256'],
  ['sasl.username=u\nsasl.password=p', 'security.protocol=SASL_SSL,sasl.mechanism=PLAIN'],
  ['security.protocol=SSL\nssl.truststore.location=/etc/ca.pem', 'ssl.truststore.type=PEM'],
  [
    `security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n${SCRAM_JAAS}\nbasic.auth.user.info=a:b`,
    'basic.auth.credentials.source=USER_INFO',
  ],
  [
    `security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\n${SCRAM_JAAS}\nssl.truststore.location=ca.jks`,
    '',
  ],
  ['security.protocol=SSL\nssl.ca.location=/etc/ca.pem', ''],
  ['acks=all', ''],
])('names the settings that it supplies for %s', ([text, expected]) => {
  const settings = readSettings(`bootstrap.servers=kafka:9093\n${text}`)
  const supplied = settings !== null && 'supplied' in settings ? settings.supplied : null
  expect(supplied?.map(({ name, value }) => `${name}=${value}`).join()).toBe(expected)
})
