import { KafkaError } from '../../protocol/index.ts'

/**
 * Converts a share coordinator error to the error that the partition leader returns to group members. A retriable error
 * becomes COORDINATOR_NOT_AVAILABLE, and the records remain acquired by the same member. Unexpected errors become
 * UNKNOWN_SERVER_ERROR.
 *
 * Source: SharePartition.fetchPersisterError. Unlike Loupe, Kafka returns UNKNOWN_SERVER_ERROR for retriable errors.
 */
export function asLeaderError(error: KafkaError): KafkaError {
  switch (error.errorName) {
    case 'NOT_LEADER_OR_FOLLOWER':
    case 'GROUP_ID_NOT_FOUND':
    case 'UNKNOWN_TOPIC_OR_PARTITION':
    case 'FENCED_STATE_EPOCH':
    case 'COORDINATOR_NOT_AVAILABLE':
      return error
    case 'FENCED_LEADER_EPOCH':
      return new KafkaError('NOT_LEADER_OR_FOLLOWER', error.message, { cause: error })
    default: {
      // For example NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, NETWORK_EXCEPTION and REQUEST_TIMED_OUT.
      const isRetriable = error.isRetriable || error.errorName === 'BROKER_NOT_AVAILABLE'
      const name = isRetriable ? 'COORDINATOR_NOT_AVAILABLE' : 'UNKNOWN_SERVER_ERROR'
      return new KafkaError(name, error.message, { cause: error })
    }
  }
}
