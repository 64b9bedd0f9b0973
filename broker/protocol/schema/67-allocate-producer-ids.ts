import { api, clampedInt64, int32 } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const allocateProducerIds = api({
  key: 67,
  name: 'AllocateProducerIds',
  doc: 'Allocates a block of producer ids to a broker.',
  versions: '0',
  flexible: '0+',
  internal: true,
  errors: [
    'NOT_CONTROLLER',
    'STALE_BROKER_EPOCH',
    'BROKER_ID_NOT_REGISTERED',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    brokerId: int32('0+', 'The broker id.'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch.', { default: -1 }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    producerIdStart: clampedInt64('0+', 'First producer id of the block.'),
    producerIdLen: int32('0+', 'Number of producer ids in the block.'),
  },
})
