import { array, clampedInt64, int8, int16, int32, message, string, struct } from '../schema-dsl.ts'

/** The state of a transactional id. */
export const transactionLogValue = message({
  name: 'TransactionLogValue',
  doc: 'The state of a transactional id.',
  versions: '0-1',
  flexible: '1+',
  notes: {
    1: 'Adds the previous and next producer ids, and the version of the transaction protocol (KIP-890).',
  },
  fields: {
    producerId: clampedInt64('0+', 'The producer id.'),
    producerEpoch: int16('0+', 'The producer epoch.'),
    transactionTimeoutMs: int32(
      '0+',
      'Transaction timeout, in ms. The coordinator aborts a transaction that stays open longer than this.',
    ),
    transactionStatus: int8(
      '0+',
      'Transaction state: 0 Empty, 1 Ongoing, 2 PrepareCommit, 3 PrepareAbort, 4 CompleteCommit, 5 CompleteAbort, 6 Dead.',
    ),
    transactionPartitions: array(
      struct({
        topic: string('0+', 'The topic name.'),
        partitionIds: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The partitions in the transaction, or null if there are none.',
      { nullable: '0+' },
    ),
    transactionLastUpdateTimestampMs: clampedInt64('0+', 'Time of the last state change, in ms since 1970.'),
    transactionStartTimestampMs: clampedInt64(
      '0+',
      'Start time of the transaction, in ms since 1970, or -1 if no transaction is open.',
    ),
    previousProducerId: clampedInt64(
      '1+',
      'The previous producer id, or -1. The coordinator assigns a new id when the producer epoch would overflow.',
      {
        tag: 0,
        default: -1,
        ignorable: true,
      },
    ),
    nextProducerId: clampedInt64('1+', 'The next producer id, or -1 if there is none.', {
      tag: 1,
      default: -1,
      ignorable: true,
    }),
    clientTransactionVersion: int16('1+', 'Version of the transaction protocol that the client uses.', {
      tag: 2,
      default: 0,
      ignorable: true,
    }),
  },
})
