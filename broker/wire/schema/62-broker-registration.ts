import { api, array, bool, clampedInt64, int16, int32, string, struct, uint16, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const brokerRegistration = api({
  key: 62,
  name: 'BrokerRegistration',
  doc: 'Registers a broker with the controller.',
  versions: '0-4',
  flexible: '0+',
  internal: true,
  notes: {
    1: 'Supports brokers that migrate from ZooKeeper.',
    2: 'Adds log directories (KIP-858).',
    3: 'Adds the previous broker epoch (KIP-966).',
    4: 'Allows features whose minimum level is 0.',
  },
  errors: [
    'DUPLICATE_BROKER_REGISTRATION',
    'INCONSISTENT_CLUSTER_ID',
    'INVALID_REGISTRATION',
    'UNSUPPORTED_VERSION',
    'NOT_CONTROLLER',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    brokerId: int32('0+', 'The broker id.'),
    clusterId: string('0+', 'The cluster id of the broker.'),
    incarnationId: uuid('0+', 'Random id that the broker generates at each start.'),
    listeners: array(
      struct({
        name: string('0+', 'The listener name.'),
        host: string('0+', 'The host name.'),
        port: uint16('0+', 'The port.'),
        securityProtocol: int16('0+', 'Security protocol: 0 PLAINTEXT, 1 SSL, 2 SASL_PLAINTEXT, 3 SASL_SSL.'),
      }),
      '0+',
      'Listeners of the broker.',
    ),
    features: array(
      struct({
        name: string('0+', 'The feature name.'),
        minSupportedVersion: int16('0+', 'The minimum supported level.'),
        maxSupportedVersion: int16('0+', 'The maximum supported level.'),
      }),
      '0+',
      'The features that the broker supports.',
    ),
    rack: string('0+', 'Rack of the broker, or null.', { nullable: '0+' }),
    isMigratingZkBroker: bool('1+', 'Whether the broker is migrating from ZooKeeper. Always false.', {
      default: false,
    }),
    logDirs: array(uuid(), '2+', 'Ids of the online log directories.', { ignorable: true }),
    previousBrokerEpoch: clampedInt64(
      '3+',
      'Broker epoch before the last clean shutdown, or -1 if the shutdown was not clean.',
      {
        default: -1,
        ignorable: true,
      },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch, or -1 if an error occurred.', { default: -1 }),
  },
})
