import { endTxn } from '../../protocol/generated/end-txn.ts'
import { TRANSACTION_V2 } from '../transaction/transaction.ts'
import { brokerHandler } from './services.ts'
import { compatibleErrorCode } from './transaction-errors.ts'

/** First version in which each transaction increases the producer epoch (KIP-890). */
const FIRST_VERSION_WITH_EPOCH_BUMP = 5

/** First version whose clients support PRODUCER_FENCED. */
const FIRST_VERSION_WITH_PRODUCER_FENCED = 2

const TRANSACTION_PROTOCOL_V1 = 1

/**
 * EndTxn (key 26), v0-v5: commits or aborts a transaction. The response is sent when the coordinator has stored the
 * decision. The coordinator writes the transaction markers afterwards. From v5 onwards, the response contains the next
 * producer epoch (KIP-890).
 */
export const endTxnHandler = brokerHandler({
  api: endTxn,
  versions: { min: 0, max: 5 },
  async handle(request, { services, session, version }) {
    session.require('WRITE', 'TRANSACTIONAL_ID', request.transactionalId)
    const nextProducer = await services.transactions.endTransaction(
      request.transactionalId,
      { producerId: request.producerId, producerEpoch: request.producerEpoch },
      {
        isCommit: request.committed,
        clientTransactionVersion:
          version >= FIRST_VERSION_WITH_EPOCH_BUMP ? TRANSACTION_V2 : TRANSACTION_PROTOCOL_V1,
      },
    )
    return version >= FIRST_VERSION_WITH_EPOCH_BUMP ? { errorCode: 0, ...nextProducer } : { errorCode: 0 }
  },
  fail: (error, _request, version) => ({
    errorCode: compatibleErrorCode(error, version >= FIRST_VERSION_WITH_PRODUCER_FENCED),
  }),
})
