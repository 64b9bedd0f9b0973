import { MIB } from '../../base/index.ts'
import {
  boolean,
  className,
  clusterWide,
  type DefinitionOptions,
  int,
  list,
  listItems,
  long,
  MAX_INT32,
  MAX_LONG,
  password,
  string,
} from './definition.ts'

/** Definitions of the broker configs for listeners, connections, requests, security and metrics. */

function perBroker(options: DefinitionOptions = {}): DefinitionOptions {
  return { updateMode: 'per-broker', ...options }
}

const KEY_STORE_TYPES = ['JKS', 'PKCS12', 'PEM']

/** The network and security part of `brokerConfigs`. */
export const brokerNetworkConfigs = [
  list(
    'advertised.listeners',
    null,
    'Addresses that the broker advertises to clients, as a list of NAME://host:port. If unset, the addresses in the "listeners" config are used.',
    { canBeEmpty: false },
  ),
  list(
    'listeners',
    'PLAINTEXT://:9092',
    'Addresses on which the broker listens, as a list of NAME://host:port.',
    perBroker({ canBeEmpty: false }),
  ),
  string(
    'listener.security.protocol.map',
    'SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT',
    'Security protocol of each listener name.',
    perBroker({ firstRelease: '0.10.2' }),
  ),
  string('inter.broker.listener.name', null, 'Name of the listener for connections between brokers.', {
    firstRelease: '0.10.2',
  }),
  string(
    'security.inter.broker.protocol',
    'PLAINTEXT',
    'Security protocol for connections between brokers. Only used if inter.broker.listener.name is not set.',
    {
      oneOf: ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'],
      firstRelease: '0.9',
    },
  ),
  list('controller.listener.names', null, 'Names of the listeners that the controller uses.', {
    canBeEmpty: false,
    firstRelease: '3.0',
  }),
  string(
    'control.plane.listener.name',
    null,
    'Name of the listener for connections between the controller and brokers.',
    { listing: 'by-name', firstRelease: '2.2' },
  ),
  int(
    'socket.request.max.bytes',
    100 * MIB,
    'Maximum size of a request in bytes. The broker closes the connection of a client that sends a larger request.',
    {
      min: 1,
    },
  ),
  int(
    'socket.send.buffer.bytes',
    102_400,
    'Size of the send buffer of a socket; -1 means the default of the operating system.',
  ),
  int(
    'socket.receive.buffer.bytes',
    102_400,
    'Size of the receive buffer of a socket; -1 means the default of the operating system.',
  ),
  int(
    'socket.listen.backlog.size',
    50,
    'Maximum number of pending connections that the broker has not accepted yet.',
    {
      min: 1,
      firstRelease: '3.2',
    },
  ),
  long('connections.max.idle.ms', 600_000, 'Milliseconds after which an idle connection is closed.'),
  long(
    'connections.max.reauth.ms',
    0,
    'Milliseconds after which a SASL client must authenticate again; 0 means no limit.',
    {
      firstRelease: '2.2',
    },
  ),
  int(
    'connection.failed.authentication.delay.ms',
    100,
    'Milliseconds before a connection is closed after failed authentication.',
    { min: 0, firstRelease: '2.1' },
  ),
  int(
    'max.connections',
    MAX_INT32,
    'Maximum number of connections of the broker.',
    clusterWide({ min: 0, firstRelease: '2.4' }),
  ),
  int(
    'max.connections.per.ip',
    MAX_INT32,
    'Maximum number of connections from one IP address.',
    clusterWide({ min: 0 }),
  ),
  string(
    'max.connections.per.ip.overrides',
    '',
    'Per-IP connection limits, as a list of address:limit. They override max.connections.per.ip.',
    clusterWide({
      rule: {
        validValues: 'a list of address:limit, or empty',
        findProblem: (value) =>
          listItems(value).every((item) => /^.+:\d{1,9}$/.test(item))
            ? null
            : 'it must be a list of address:limit',
      },
    }),
  ),
  int(
    'max.connection.creation.rate',
    MAX_INT32,
    'Maximum number of new connections per second.',
    clusterWide({ min: 0, firstRelease: '2.7' }),
  ),
  int(
    'queued.max.requests',
    500,
    'Maximum number of queued requests. When this limit is reached, the network threads stop reading requests.',
    { min: 1 },
  ),
  long('queued.max.request.bytes', -1, 'Maximum total size of queued requests in bytes; -1 means no limit.', {
    firstRelease: '1.0',
  }),
  int(
    'num.network.threads',
    3,
    'Number of network threads. They receive requests and send responses.',
    clusterWide({ min: 1 }),
  ),
  int('num.io.threads', 8, 'Number of threads that process requests.', clusterWide({ min: 1 })),
  int('background.threads', 10, 'Number of threads for background tasks.', clusterWide({ min: 1 })),
  int(
    'request.timeout.ms',
    30_000,
    'Milliseconds that a broker waits for the response to a request that it has sent.',
  ),
  int('fetch.max.bytes', 55 * MIB, 'Maximum size of a fetch response in bytes.', {
    min: 1024,
    firstRelease: '2.5',
  }),
  int('max.incremental.fetch.session.cache.slots', 1_000, 'Maximum number of incremental fetch sessions.', {
    min: 0,
    firstRelease: '1.1',
  }),
  int(
    'max.request.partition.size.limit',
    2_000,
    'Maximum number of partitions in a response to DescribeTopicPartitions.',
    {
      min: 1,
      firstRelease: '3.8',
    },
  ),
  string(
    'authorizer.class.name',
    '',
    'Class of the authorizer, which checks the ACLs. If empty, all operations are allowed.',
    { firstRelease: '0.9' },
  ),
  className(
    'principal.builder.class',
    'org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder',
    'Class that creates the principal of a connection.',
    perBroker({ firstRelease: '0.9' }),
  ),
  string('super.users', '', 'Principals with all permissions, separated by semicolons.', {
    listing: 'by-name',
    firstRelease: '0.9',
  }),
  boolean(
    'allow.everyone.if.no.acl.found',
    false,
    'Whether all principals can access resources that have no ACLs.',
    { listing: 'by-name', firstRelease: '0.9' },
  ),
  boolean(
    'audit.log.enable',
    false,
    'Whether brokers write the decisions of the authorizer to the topic _audit_log. Only Loupe has this config.',
    { listing: 'by-name', firstRelease: '0.9' },
  ),
  list('early.start.listeners', null, 'Listeners that accept connections before the broker is ready.', {
    firstRelease: '3.3',
  }),
  list(
    'sasl.enabled.mechanisms',
    'GSSAPI',
    'Enabled SASL mechanisms for clients.',
    perBroker({ firstRelease: '0.10' }),
  ),
  string(
    'sasl.mechanism.inter.broker.protocol',
    'GSSAPI',
    'SASL mechanism for connections between brokers.',
    perBroker({ firstRelease: '0.10' }),
  ),
  string(
    'sasl.mechanism.controller.protocol',
    'GSSAPI',
    'SASL mechanism for connections to the controller.',
    {
      firstRelease: '3.0',
    },
  ),
  password(
    'sasl.jaas.config',
    null,
    'JAAS login module of a SASL listener, with its options. Loupe reads user_NAME for PLAIN, and keyTab and principal for GSSAPI.',
    perBroker({ firstRelease: '1.1' }),
  ),
  list(
    'sasl.kerberos.principal.to.local.rules',
    'DEFAULT',
    'Rules that map a Kerberos principal to a user name.',
    perBroker({ firstRelease: '0.9' }),
  ),
  int(
    'sasl.server.max.receive.size',
    524_288,
    'Maximum size in bytes of a SASL message from a client that is not yet authenticated.',
    {
      firstRelease: '3.4',
    },
  ),
  className(
    'sasl.server.callback.handler.class',
    null,
    'Class that handles the SASL callbacks of a listener.',
    {
      firstRelease: '2.0',
    },
  ),
  string(
    'sasl.oauthbearer.jwks.endpoint.url',
    null,
    'URL of the JSON Web Key Set that the broker uses to verify OAuth tokens. A file URL is allowed.',
    { firstRelease: '3.1' },
  ),
  boolean(
    'sasl.oauthbearer.allow.unverified.audience',
    false,
    'Whether a broker with a JWKS endpoint may run without an expected audience.',
  ),
  boolean(
    'sasl.oauthbearer.allow.unverified.issuer',
    false,
    'Whether a broker with a JWKS endpoint may run without an expected issuer.',
  ),
  list('sasl.oauthbearer.expected.audience', '', 'Accepted audiences of OAuth tokens.', {
    firstRelease: '3.1',
  }),
  string('sasl.oauthbearer.expected.issuer', null, 'Expected issuer of OAuth tokens.', {
    firstRelease: '3.1',
  }),
  string('sasl.oauthbearer.sub.claim.name', 'sub', 'OAuth token claim that contains the user name.', {
    firstRelease: '3.1',
  }),
  string(
    'ssl.client.auth',
    'none',
    'Whether TLS clients must authenticate with a certificate.',
    perBroker({ oneOf: ['required', 'requested', 'none'], firstRelease: '0.9' }),
  ),
  list(
    'ssl.cipher.suites',
    '',
    'Enabled TLS cipher suites. If empty, all suites of the runtime are enabled.',
    perBroker({ firstRelease: '0.9' }),
  ),
  list(
    'ssl.enabled.protocols',
    'TLSv1.2,TLSv1.3',
    'Enabled TLS versions.',
    perBroker({ firstRelease: '0.9' }),
  ),
  string('ssl.protocol', 'TLSv1.3', 'Preferred TLS version.', perBroker({ firstRelease: '0.9' })),
  string(
    'ssl.endpoint.identification.algorithm',
    'https',
    'Algorithm that verifies the host name in the certificate of a server. If empty, the host name is not verified.',
    perBroker({ firstRelease: '0.9' }),
  ),
  password('ssl.key.password', null, 'Password of the private key.', perBroker({ firstRelease: '0.9' })),
  string(
    'ssl.keystore.location',
    null,
    'File with the private key and the certificate.',
    perBroker({ firstRelease: '0.9' }),
  ),
  password('ssl.keystore.password', null, 'Password of the key store.', perBroker({ firstRelease: '0.9' })),
  string(
    'ssl.keystore.type',
    'JKS',
    'Format of the key store.',
    perBroker({ oneOf: KEY_STORE_TYPES, firstRelease: '0.9' }),
  ),
  password('ssl.keystore.key', null, 'Private key in PEM format.', perBroker({ firstRelease: '2.7' })),
  password(
    'ssl.keystore.certificate.chain',
    null,
    'Certificate chain in PEM format.',
    perBroker({ firstRelease: '2.7' }),
  ),
  string(
    'ssl.truststore.location',
    null,
    'File with the trusted certificates.',
    perBroker({ firstRelease: '0.9' }),
  ),
  password(
    'ssl.truststore.password',
    null,
    'Password of the trust store.',
    perBroker({ firstRelease: '0.9' }),
  ),
  string(
    'ssl.truststore.type',
    'JKS',
    'Format of the trust store.',
    perBroker({ oneOf: KEY_STORE_TYPES, firstRelease: '0.9' }),
  ),
  password(
    'ssl.truststore.certificates',
    null,
    'Trusted certificates in PEM format.',
    perBroker({ firstRelease: '2.7' }),
  ),
  string(
    'ssl.principal.mapping.rules',
    'DEFAULT',
    'Rules that map the distinguished name in a client certificate to a principal.',
    {
      firstRelease: '2.2',
    },
  ),
  list(
    'metric.reporters',
    'org.apache.kafka.common.metrics.JmxReporter',
    'Classes that receive metrics.',
    clusterWide(),
  ),
  int('metrics.num.samples', 2, 'Number of samples per metric.', { min: 1 }),
  long('metrics.sample.window.ms', 30_000, 'Length of one metrics sample in milliseconds.', { min: 1 }),
  string('metrics.recording.level', 'INFO', 'Level of detail of the recorded metrics.', {
    firstRelease: '0.10.2',
  }),
  int(
    'telemetry.max.bytes',
    MIB,
    'Maximum size in bytes of the metrics that a client pushes in one request.',
    { min: 1, firstRelease: '3.7' },
  ),
  int('quota.window.num', 11, 'Number of samples for client quotas.', { min: 1 }),
  int('quota.window.size.seconds', 1, 'Length of one sample for client quotas, in seconds.', { min: 1 }),
  int('replication.quota.window.num', 11, 'Number of samples for replication quotas.', { min: 1 }),
  int(
    'replication.quota.window.size.seconds',
    1,
    'Length of one sample for replication quotas, in seconds.',
    {
      min: 1,
    },
  ),
  int('controller.quota.window.num', 11, 'Number of samples for controller quotas.', {
    min: 1,
    firstRelease: '2.7',
  }),
  int('controller.quota.window.size.seconds', 1, 'Length of one sample for controller quotas, in seconds.', {
    min: 1,
    firstRelease: '2.7',
  }),
  long(
    'leader.replication.throttled.rate',
    MAX_LONG,
    'Maximum bytes per second that this broker sends to followers, for the replicas in leader.replication.throttled.replicas.',
    clusterWide({ listing: 'internal', min: 0 }),
  ),
  long(
    'follower.replication.throttled.rate',
    MAX_LONG,
    'Maximum bytes per second that this broker fetches from leaders, for the replicas in follower.replication.throttled.replicas.',
    clusterWide({ listing: 'internal', min: 0 }),
  ),
  long(
    'replica.alter.log.dirs.io.max.bytes.per.second',
    MAX_LONG,
    'Maximum bytes per second that a broker copies when it moves replicas between its log directories.',
    clusterWide({ listing: 'internal', min: 0, firstRelease: '1.1' }),
  ),
  int(
    'sasl.oauthbearer.clock.skew.seconds',
    30,
    'Seconds by which the clocks of the broker and the identity provider can differ.',
    { firstRelease: '3.1' },
  ),
]
