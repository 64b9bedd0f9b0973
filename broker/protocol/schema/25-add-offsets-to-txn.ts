import { api, clampedInt64, int16, string } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const addOffsetsToTxn = api({
  key: 25,
  name: 'AddOffsetsToTxn',
  doc: 'Adds the committed offsets of a group to a transaction.',
  versions: '0-4',
  flexible: '3+',
  notes: {
    1: 'The response is sent before the client is throttled (KIP-219).',
    2: 'Adds the error PRODUCER_FENCED.',
    4: 'Adds the error TRANSACTION_ABORTABLE (KIP-890).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'INVALID_TXN_STATE',
    'INVALID_PRODUCER_ID_MAPPING',
    'INVALID_PRODUCER_EPOCH',
    'PRODUCER_FENCED',
    'CONCURRENT_TRANSACTIONS',
    'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
    'GROUP_AUTHORIZATION_FAILED',
    'TRANSACTION_ABORTABLE',
  ],
  request: {
    transactionalId: string('0+', 'The transactional id.'),
    producerId: clampedInt64('0+', 'The producer id.'),
    producerEpoch: int16('0+', 'The producer epoch.'),
    groupId: string('0+', 'The group id.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
  },
})
