import { describeProducers } from '../../protocol/generated/describe-producers.ts'
import { KafkaError } from '../../protocol/index.ts'
import { checkTopicName } from '../metadata/topic-name.ts'
import { brokerHandler } from './services.ts'

/**
 * DescribeProducers (key 61), v0: returns the active producers of a partition and their open transactions. As in
 * Kafka, a follower responds too.
 */
export const describeProducersHandler = brokerHandler({
  api: describeProducers,
  versions: { min: 0, max: 0 },
  handle: (request, { services, session }) => ({
    topics: request.topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => {
        try {
          checkTopicName(name)
          session.require('READ', 'TOPIC', name)
          const partition = services.replicas.get(name, partitionIndex)
          return {
            partitionIndex,
            errorCode: 0,
            activeProducers: partition.log.producerStates().map((producer) => ({
              producerId: producer.producerId,
              producerEpoch: producer.producerEpoch,
              lastSequence: producer.lastSequence,
              lastTimestamp: producer.lastTimestampMs,
              coordinatorEpoch: producer.coordinatorEpoch,
              currentTxnStartOffset: producer.currentTransactionStartOffset,
            })),
          }
        } catch (error) {
          if (!(error instanceof KafkaError)) throw error
          return {
            partitionIndex,
            errorCode: error.code,
            errorMessage: error.message,
            activeProducers: [],
          }
        }
      }),
    })),
  }),
})
