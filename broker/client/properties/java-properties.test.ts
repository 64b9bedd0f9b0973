import { X509Certificate } from 'node:crypto'
import { rootCertificates } from 'node:tls'
import { expect, it } from 'vitest'
import { fromJavaProperties } from './java-properties.ts'

const login = (jaas: string, mechanism = 'PLAIN') => ({
  'security.protocol': 'sasl_plaintext',
  'sasl.mechanism': mechanism,
  'sasl.jaas.config': jaas,
})

it('maps producer properties, lets a later prefix override, and lists what it ignores', () => {
  const mapped = fromJavaProperties(
    {
      'bootstrap.servers': 'a:1, b:2',
      'producer.acks': 'ALL',
      'producer.override.linger.ms': 0,
      'producer.linger.ms': 50,
      'delivery.timeout.ms': '9223372036854775807',
      'compression.type': 'lz4',
      'transactional.id': 't',
      retries: 3,
    },
    { prefixes: ['', 'producer.', 'producer.override.'] },
  )
  const options = { compression: 'lz4', lingerMs: 0, deliveryTimeoutMs: 2 ** 31 - 1 }
  expect(mapped).toEqual({
    client: { bootstrapServers: ['a:1', 'b:2'], clientId: 'loupe' },
    access: null,
    producer: { ...options, acks: -1 },
    transactionalProducer: { ...options, transactionalId: 't' },
    consumer: {},
    ignored: ['retries'],
  })
})

it('maps consumer properties', () => {
  const { consumer } = fromJavaProperties({
    'group.id': 'g',
    'enable.auto.commit': true,
    'isolation.level': 'read_committed',
    'max.poll.interval.ms': 9_000,
    'max.partition.fetch.bytes': 10,
    'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
  })
  expect(consumer).toEqual({
    groupId: 'g',
    autoCommitIntervalMs: 5_000,
    isolation: 'readCommitted',
    maxPollIntervalMs: 9_000,
    rebalanceTimeoutMs: 9_000,
    partitionFetchMaxBytes: 10,
    assignors: ['cooperative-sticky'],
  })
})

it.each([
  [
    login(String.raw`M required /* x=1 */ username = ann password="a;b=\"c\"\\\t\101//";`),
    { username: 'ann', password: 'a;b="c"\\\tA//' },
  ],
  [
    login(`M required username='id' password='' tokenauth="true";`, 'SCRAM-SHA-512'),
    { password: '', isDelegationToken: true },
  ],
  [login('M required useTicketCache=true serviceName="kafka";', 'GSSAPI'), { serviceName: 'kafka' }],
  [
    {
      ...login('M required clientId="c" clientSecret="s" extension_pool="p";', 'OAUTHBEARER'),
      'sasl.oauthbearer.token.endpoint.url': 'https://example.com/token',
    },
    { client: { clientId: 'c', clientSecret: 's', scope: '' }, extensions: ['pool=p'] },
  ],
])('reads the login of %j', (properties, sasl) => {
  expect(fromJavaProperties(properties).access).toMatchObject({ sasl, tls: null })
})

it('reads a trust store from a file, or from PEM text on one line', () => {
  const [pem = ''] = rootCertificates
  for (const store of [
    { 'ssl.truststore.location': 'ca.pem' },
    { 'ssl.truststore.certificates': pem.replaceAll('\n', ' ') },
  ]) {
    const properties = { ...store, 'security.protocol': 'SSL', 'ssl.endpoint.identification.algorithm': '' }
    const tls = fromJavaProperties(properties, { readFile: () => Buffer.from(pem) }).access?.tls
    expect(new X509Certificate(tls?.trustedCertificates ?? '').fingerprint).toBe(
      new X509Certificate(pem).fingerprint,
    )
    expect(tls?.checksHostName).toBe(false)
  }
})

it.each([
  [{ 'linger.ms': '5s' }, 'linger.ms must be a whole number'],
  [{ acks: 2 }, 'acks must be'],
  [{ acks: 1, 'transactional.id': 't' }, 'transactional.id requires acks=all'],
  [{ 'partitioner.class': 'com.example.Mine' }, 'partitioner.class is not supported'],
  [{ 'group.protocol': 'consumer' }, 'group.protocol must be classic'],
  [{ 'partition.assignment.strategy': 'Mine' }, 'names Mine'],
  [{ 'security.protocol': 'SSL', 'ssl.keystore.location': 'a.jks' }, 'ssl.keystore.location names a file'],
  [login('M required username="ann";'), 'needs the option password'],
  [
    login('M required username="ann" password="secret;'),
    /^sasl.jaas.config must have the form: [^:]*"value" … ;$/,
  ],
  [login('M required keyTab="a";', 'GSSAPI'), 'ticket cache'],
])('refuses %j', (properties, message) => {
  expect(() => fromJavaProperties(properties)).toThrow(message)
})
