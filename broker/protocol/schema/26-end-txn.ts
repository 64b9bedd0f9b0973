import { api, bool, clampedInt64, int16, string } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const endTxn = api({
  key: 26,
  name: 'EndTxn',
  doc: 'Commits or aborts a transaction.',
  versions: '0-5',
  flexible: '3+',
  notes: {
    1: 'The response is sent before the client is throttled (KIP-219).',
    2: 'Adds the error PRODUCER_FENCED.',
    4: 'Adds the error TRANSACTION_ABORTABLE (KIP-890).',
    5: 'The coordinator increases the producer epoch after every transaction (KIP-890).',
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
    'TRANSACTION_ABORTABLE',
  ],
  request: {
    transactionalId: string('0+', 'The transactional id.'),
    producerId: clampedInt64('0+', 'The producer id.'),
    producerEpoch: int16('0+', 'The producer epoch.'),
    committed: bool('0+', 'True to commit, false to abort.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    producerId: clampedInt64('5+', 'The producer id for the next transaction, or -1 if an error occurred.', {
      default: -1,
      ignorable: true,
    }),
    producerEpoch: int16('5+', 'The producer epoch for the next transaction, or -1 if an error occurred.', {
      default: -1,
      ignorable: true,
    }),
  },
})
