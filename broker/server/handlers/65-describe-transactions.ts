import { describeTransactions } from '../../protocol/generated/describe-transactions.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { Transaction } from '../transaction/transaction.ts'
import { brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/** DescribeTransactions (key 65), v0: returns the state and the partitions of transactions. */
export const describeTransactionsHandler = brokerHandler({
  api: describeTransactions,
  versions: { min: 0, max: 0 },
  handle: ({ transactionalIds }, { services, session }) => ({
    transactionStates: transactionalIds.map((transactionalId) => {
      try {
        session.require('DESCRIBE', 'TRANSACTIONAL_ID', transactionalId)
        return describeTransaction(services.transactions.describe(transactionalId), session)
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        return {
          errorCode: error.code,
          transactionalId,
          transactionState: '',
          transactionTimeoutMs: 0,
          transactionStartTimeMs: 0,
          producerId: 0,
          producerEpoch: 0,
          topics: [],
        }
      }
    }),
  }),
})

/** Builds the result for one transaction. It omits the topics that the client is not authorized to describe. */
function describeTransaction(transaction: Transaction, session: Session) {
  return {
    errorCode: 0,
    transactionalId: transaction.transactionalId,
    transactionState: transaction.state,
    transactionTimeoutMs: transaction.timeoutMs,
    transactionStartTimeMs: transaction.startedAtMs,
    producerId: transaction.producerId,
    producerEpoch: transaction.producerEpoch,
    topics: [...transaction.partitions]
      .filter(([topic]) => session.authorize('DESCRIBE', 'TOPIC', topic))
      .map(([topic, partitions]) => ({ topic, partitions: [...partitions] })),
  }
}
