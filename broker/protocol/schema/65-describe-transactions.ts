import { api, array, clampedInt64, int16, int32, int64, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const describeTransactions = api({
  key: 65,
  name: 'DescribeTransactions',
  doc: 'Describes transactions.',
  versions: '0',
  flexible: '0+',
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'TRANSACTIONAL_ID_NOT_FOUND',
    'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  ],
  request: { transactionalIds: array(string(), '0+', 'The transactional ids.') },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    transactionStates: array(
      struct({
        errorCode: errorCode('0+', 'the transaction'),
        transactionalId: string('0+', 'The transactional id.'),
        transactionState: string(
          '0+',
          'Transaction state: Empty, Ongoing, PrepareCommit, PrepareAbort, CompleteCommit or CompleteAbort.',
        ),
        transactionTimeoutMs: int32('0+', 'Transaction timeout, in ms.'),
        transactionStartTimeMs: clampedInt64(
          '0+',
          'Start time of the transaction, in ms since 1970, or -1 if no transaction is open.',
        ),
        producerId: int64('0+', 'The producer id.'),
        producerEpoch: int16('0+', 'The producer epoch.'),
        topics: array(
          struct({
            topic: string('0+', 'The topic name.'),
            partitions: array(int32(), '0+', 'The partitions.'),
          }),
          '0+',
          'The partitions in the transaction.',
        ),
      }),
      '0+',
      'The result for each transactional id.',
    ),
  },
})
