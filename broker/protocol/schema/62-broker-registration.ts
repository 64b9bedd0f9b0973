import { features, listeners } from './registration-fields.ts'
import { api, array, bool, clampedInt64, int32, string, uuid } from './schema-dsl.ts'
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
    listeners,
    features,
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
