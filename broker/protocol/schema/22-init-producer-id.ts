import { api, clampedInt64, int16, int32, string } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const initProducerId = api({
  key: 22,
  name: 'InitProducerId',
  doc: 'Assigns a producer id and a producer epoch.',
  versions: '0-5',
  flexible: '2+',
  notes: {
    1: 'The response is sent before the client is throttled (KIP-219).',
    3: 'The producer can request a new epoch (KIP-360).',
    4: 'Adds the error PRODUCER_FENCED.',
    5: 'Adds the error TRANSACTION_ABORTABLE (KIP-890).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'INVALID_TRANSACTION_TIMEOUT',
    'CONCURRENT_TRANSACTIONS',
    'INVALID_PRODUCER_EPOCH',
    'PRODUCER_FENCED',
    'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
    'CLUSTER_AUTHORIZATION_FAILED',
    'INVALID_REQUEST',
  ],
  request: {
    transactionalId: string('0+', 'The transactional id, or null if the producer is not transactional.', {
      nullable: '0+',
    }),
    transactionTimeoutMs: int32(
      '0+',
      'Transaction timeout, in ms. The coordinator aborts a transaction that stays open longer than this.',
    ),
    producerId: clampedInt64('3+', 'The current producer id, or -1 if there is none.', { default: -1 }),
    producerEpoch: int16('3+', 'The current producer epoch, or -1 if there is none.', { default: -1 }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    producerId: clampedInt64('0+', 'The producer id, or -1 if an error occurred.', { default: -1 }),
    producerEpoch: int16('0+', 'The producer epoch.'),
  },
})
