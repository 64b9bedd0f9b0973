/** Allocates blocks of producer ids to brokers. Each id is allocated only once. */

import { KafkaError } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { Decision } from './decision.ts'

/** Number of producer ids per block, as in Kafka. */
export const PRODUCER_ID_BLOCK_SIZE = 1_000

/** A range of producer ids. */
export interface ProducerIdBlock {
  readonly firstProducerId: number
  readonly length: number
}

/**
 * Allocates the next block of producer ids to a broker. @throws KafkaError STALE_BROKER_EPOCH or
 * BROKER_ID_NOT_REGISTERED if the request does not match a current registration.
 */
export function allocateProducerIds(
  image: ClusterImage,
  request: { readonly brokerId: number; readonly brokerEpoch: number },
): Decision<ProducerIdBlock> {
  const broker = image.brokers.get(request.brokerId)
  if (broker === undefined) throw new KafkaError('BROKER_ID_NOT_REGISTERED')
  if (broker.brokerEpoch !== request.brokerEpoch) throw new KafkaError('STALE_BROKER_EPOCH')
  const firstProducerId = image.nextProducerId
  return {
    records: [
      {
        type: 'ProducerIdsRecord',
        brokerId: request.brokerId,
        brokerEpoch: request.brokerEpoch,
        nextProducerId: firstProducerId + PRODUCER_ID_BLOCK_SIZE,
      },
    ],
    response: { firstProducerId, length: PRODUCER_ID_BLOCK_SIZE },
  }
}
