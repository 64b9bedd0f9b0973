/**
 * Computes the outcome of EndTxn and InitProducerId requests from the stored state of a transaction. The functions are
 * pure. Source: Kafka's TransactionCoordinator and TransactionMetadata.
 */
import { KafkaError } from '../../protocol/index.ts'
import {
  belongsToProducer,
  isEnding,
  isEpochExhausted,
  MAX_EPOCH,
  NO_VALUE,
  type ProducerIdentity,
  type Transaction,
} from './transaction.ts'

/**
 * The producer id and epoch for an InitProducerId response. `producerId` is null if the coordinator must allocate a new
 * id.
 */
export interface NextIdentity {
  readonly producerId: number | null
  readonly producerEpoch: number
  readonly lastProducerEpoch: number
}

/** The identity for a transactional id that starts over with a new producer id. */
export const NEW_IDENTITY: NextIdentity = { producerId: null, producerEpoch: 0, lastProducerEpoch: NO_VALUE }

/**
 * Decides how to handle an EndTxn request. Returns `'end'` if the coordinator must end the transaction. Returns
 * `'ended'` if the request is a retry and the transaction has already completed.
 * @throws KafkaError CONCURRENT_TRANSACTIONS while a change is in progress or markers are being written,
 * INVALID_PRODUCER_ID_MAPPING, PRODUCER_FENCED, INVALID_TXN_STATE.
 */
export function decideEndTxn(
  transaction: Transaction,
  producer: ProducerIdentity,
  endRequest: {
    readonly isCommit: boolean
    readonly bumpsEpoch: boolean
    readonly hasPendingChange: boolean
  },
): 'end' | 'ended' {
  const isChangeInProgress = endRequest.hasPendingChange || isEnding(transaction)
  if (endRequest.bumpsEpoch) {
    // Check this first: the client might already be using the next producer id, which is valid only after the markers
    // are written.
    if (isChangeInProgress) throw new KafkaError('CONCURRENT_TRANSACTIONS')
    return decideEndTxnWithEpochBump(transaction, producer, endRequest.isCommit)
  }
  requireProducer(transaction, producer)
  if (isChangeInProgress) throw new KafkaError('CONCURRENT_TRANSACTIONS')
  if (transaction.state === 'Ongoing') return 'end'
  if (transaction.state === completedStateFor(endRequest.isCommit)) return 'ended'
  throw invalidStateError(transaction)
}

/**
 * Decides how to handle EndTxn with transaction version 2. Ending a transaction bumps the epoch, so a retry carries the
 * current epoch minus 1.
 */
function decideEndTxnWithEpochBump(
  transaction: Transaction,
  producer: ProducerIdentity,
  isCommit: boolean,
): 'end' | 'ended' {
  const { state, producerId, previousProducerId, producerEpoch } = transaction
  const isRetryAfterEpochOverflow =
    previousProducerId === producer.producerId &&
    producer.producerEpoch === MAX_EPOCH - 1 &&
    producerEpoch === 0
  if (producerId !== producer.producerId && !isRetryAfterEpochOverflow) {
    throw new KafkaError('INVALID_PRODUCER_ID_MAPPING')
  }
  const hasEnded = state === 'CompleteCommit' || state === 'CompleteAbort'
  const isRetry = isRetryAfterEpochOverflow || producerEpoch === producer.producerEpoch + 1
  if (hasEnded && isRetry) {
    if (state === completedStateFor(isCommit)) return 'ended'
    throw invalidStateError(transaction)
  }
  if (!belongsToProducer(transaction, producer)) throw new KafkaError('PRODUCER_FENCED')
  // A producer that has added no partitions has no open transaction. It can abort, but it cannot commit.
  if (state === 'Ongoing' || !isCommit) return 'end'
  throw invalidStateError(transaction)
}

/**
 * Checks the producer id of an InitProducerId request. If the client sends a producer id, it must be the current
 * producer id, or the previous producer id together with an exhausted epoch. @param clientIdentity the current producer
 * id and epoch of the client, or -1 for both. @throws KafkaError PRODUCER_FENCED.
 */
export function requireKnownProducerId(transaction: Transaction, clientIdentity: ProducerIdentity): void {
  const { producerId, previousProducerId } = transaction
  if (clientIdentity.producerId === NO_VALUE || clientIdentity.producerId === producerId) return
  if (clientIdentity.producerId === previousProducerId && isEpochExhausted(clientIdentity.producerEpoch))
    return
  throw new KafkaError('PRODUCER_FENCED')
}

/**
 * Returns the next producer id and epoch for an existing transactional id. Call this after `requireKnownProducerId`.
 * @param clientIdentity the current producer id and epoch of the client, or -1 for both. @throws KafkaError
 * PRODUCER_FENCED.
 */
export function decideNextIdentity(transaction: Transaction, clientIdentity: ProducerIdentity): NextIdentity {
  const { producerId, producerEpoch, lastProducerEpoch } = transaction
  const hasClientIdentity = clientIdentity.producerId !== NO_VALUE
  if (hasClientIdentity && !belongsToProducer(transaction, clientIdentity)) {
    const isRetry = lastProducerEpoch !== NO_VALUE && clientIdentity.producerEpoch === lastProducerEpoch
    if (!isRetry) throw new KafkaError('PRODUCER_FENCED')
    return { producerId, producerEpoch, lastProducerEpoch }
  }
  const lastEpochField = { lastProducerEpoch: hasClientIdentity ? producerEpoch : NO_VALUE }
  if (isEpochExhausted(producerEpoch)) return { ...lastEpochField, producerId: null, producerEpoch: 0 }
  return { ...lastEpochField, producerId, producerEpoch: producerEpoch + 1 }
}

/**
 * Checks that the transaction belongs to the producer. @throws KafkaError INVALID_PRODUCER_ID_MAPPING, PRODUCER_FENCED.
 */
export function requireProducer(transaction: Transaction, producer: ProducerIdentity): void {
  if (transaction.producerId !== producer.producerId) throw new KafkaError('INVALID_PRODUCER_ID_MAPPING')
  if (transaction.producerEpoch !== producer.producerEpoch) throw new KafkaError('PRODUCER_FENCED')
}

function completedStateFor(isCommit: boolean): Transaction['state'] {
  return isCommit ? 'CompleteCommit' : 'CompleteAbort'
}

function invalidStateError({ state }: Transaction): KafkaError {
  return new KafkaError('INVALID_TXN_STATE', `The transaction is in state ${state}`)
}
