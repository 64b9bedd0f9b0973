import { addOffsetsToTxn } from '../../protocol/generated/add-offsets-to-txn.ts'
import { KafkaError } from '../../protocol/index.ts'
import { partitionForKey } from '../replication/partition-for-key.ts'
import { OFFSETS_TOPIC } from './internal-topics.ts'
import { brokerHandler } from './services.ts'
import { compatibleErrorCode } from './transaction-errors.ts'

/** First version whose clients support PRODUCER_FENCED. */
const FIRST_VERSION_WITH_PRODUCER_FENCED = 2

const TRANSACTION_PROTOCOL_V1 = 1

/** AddOffsetsToTxn (key 25), v0-v4: adds the `__consumer_offsets` partition that stores a group to a transaction. */
export const addOffsetsToTxnHandler = brokerHandler({
  api: addOffsetsToTxn,
  versions: { min: 0, max: 4 },
  async handle(request, { services, session }) {
    session.require('WRITE', 'TRANSACTIONAL_ID', request.transactionalId)
    session.require('READ', 'GROUP', request.groupId)
    const partition = partitionForKey(services.image, OFFSETS_TOPIC, request.groupId)
    if (partition < 0) throw new KafkaError('COORDINATOR_NOT_AVAILABLE')
    await services.transactions.addPartitions(
      request.transactionalId,
      { producerId: request.producerId, producerEpoch: request.producerEpoch },
      {
        partitions: new Map([[OFFSETS_TOPIC, new Set([partition])]]),
        clientTransactionVersion: TRANSACTION_PROTOCOL_V1,
      },
    )
    return { errorCode: 0 }
  },
  fail: (error, _request, version) => ({
    errorCode: compatibleErrorCode(error, version >= FIRST_VERSION_WITH_PRODUCER_FENCED),
  }),
})
