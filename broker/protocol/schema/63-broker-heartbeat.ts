import { api, array, bool, clampedInt64, int32, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const brokerHeartbeat = api({
  key: 63,
  name: 'BrokerHeartbeat',
  doc: 'Renews the registration of a broker. The response states whether the broker is fenced.',
  versions: '0-2',
  flexible: '0+',
  internal: true,
  notes: { 1: 'Adds offline log directories (KIP-858).', 2: 'Adds cordoned log directories (KIP-1066).' },
  errors: [
    'NOT_CONTROLLER',
    'STALE_BROKER_EPOCH',
    'BROKER_ID_NOT_REGISTERED',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    brokerId: int32('0+', 'The broker id.'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch.', { default: -1 }),
    currentMetadataOffset: clampedInt64('0+', 'The last metadata offset that the broker has applied.'),
    wantFence: bool('0+', 'Whether the broker requests to be fenced.'),
    wantShutDown: bool('0+', 'Whether the broker requests a controlled shutdown.'),
    offlineLogDirs: array(uuid(), '1+', 'Ids of the log directories that are offline.', {
      tag: 0,
      ignorable: true,
    }),
    cordonedLogDirs: array(
      uuid(),
      '2+',
      'Ids of the cordoned log directories, which accept no new replicas.',
      {
        tag: 1,
        ignorable: true,
      },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    isCaughtUp: bool('0+', 'Whether the broker has caught up with the metadata log.', { default: false }),
    isFenced: bool('0+', 'Whether the broker is fenced.', { default: true }),
    shouldShutDown: bool('0+', 'Whether the broker may shut down now.'),
  },
})
