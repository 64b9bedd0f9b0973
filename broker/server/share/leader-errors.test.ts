import { describe, expect, it } from 'vitest'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { asLeaderError } from './leader-errors.ts'

describe('asLeaderError', () => {
  it.each([
    ['FENCED_STATE_EPOCH', 'FENCED_STATE_EPOCH'],
    ['FENCED_LEADER_EPOCH', 'NOT_LEADER_OR_FOLLOWER'],
    ['NOT_LEADER_OR_FOLLOWER', 'NOT_LEADER_OR_FOLLOWER'],
    ['GROUP_ID_NOT_FOUND', 'GROUP_ID_NOT_FOUND'],
    ['UNKNOWN_TOPIC_OR_PARTITION', 'UNKNOWN_TOPIC_OR_PARTITION'],
  ] as const)('converts %s to %s', (name, expectedName) => {
    expect(asLeaderError(new KafkaError(name)).errorName).toBe(expectedName)
  })

  it.each([
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'COORDINATOR_LOAD_IN_PROGRESS',
    'BROKER_NOT_AVAILABLE',
    'NETWORK_EXCEPTION',
    'REQUEST_TIMED_OUT',
    'NOT_ENOUGH_REPLICAS',
    'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
    'KAFKA_STORAGE_ERROR',
    'LEADER_NOT_AVAILABLE',
  ] as const)('converts the retriable error %s to COORDINATOR_NOT_AVAILABLE', (name) => {
    const leaderError = asLeaderError(new KafkaError(name, 'why'))
    expect(leaderError.errorName).toBe('COORDINATOR_NOT_AVAILABLE')
    expect(leaderError.isRetriable).toBe(true)
    expect(leaderError.message).toContain('why')
  })

  it.each(['INVALID_REQUEST', 'UNSUPPORTED_VERSION', 'UNKNOWN_SERVER_ERROR'] as const)(
    'converts %s to UNKNOWN_SERVER_ERROR',
    (name) => {
      expect(asLeaderError(new KafkaError(name)).errorName).toBe('UNKNOWN_SERVER_ERROR')
    },
  )
})
