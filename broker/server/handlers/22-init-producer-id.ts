import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { KafkaError } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'
import { compatibleErrorCode } from './transaction-errors.ts'

/** First request version that supports the PRODUCER_FENCED error. */
const FIRST_VERSION_WITH_PRODUCER_FENCED = 4

const NO_PRODUCER = { producerId: -1, producerEpoch: -1 }

/**
 * InitProducerId (key 22), v0-v5: assigns a producer id and epoch. A transactional producer fences all
 * earlier producers with the same transactional id. A client without a transactional id always gets a new producer id,
 * even if it sends its current id and epoch (KIP-360).
 */
export const initProducerIdHandler = brokerHandler({
  api: initProducerId,
  versions: { min: 0, max: 5 },
  async handle(request, { services, session }) {
    const { transactionalId } = request
    if (transactionalId !== null) session.require('WRITE', 'TRANSACTIONAL_ID', transactionalId)
    else if (!session.authorizeAny('WRITE', 'TOPIC')) session.requireCluster('IDEMPOTENT_WRITE')
    // A client must send both the producer id and the epoch, or neither.
    if ((request.producerId === -1) !== (request.producerEpoch === -1))
      throw new KafkaError('INVALID_REQUEST')
    if (transactionalId === null)
      return { errorCode: 0, producerId: await services.producerIds.next(), producerEpoch: 0 }
    const producer = await services.transactions.initProducer({
      transactionalId,
      timeoutMs: request.transactionTimeoutMs,
      expectedProducer: { producerId: request.producerId, producerEpoch: request.producerEpoch },
    })
    return { errorCode: 0, ...producer }
  },
  fail: (error, _request, version) => ({
    errorCode: compatibleErrorCode(error, version >= FIRST_VERSION_WITH_PRODUCER_FENCED),
    ...NO_PRODUCER,
  }),
})
