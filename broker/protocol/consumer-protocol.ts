import type { RecordCodec } from './codec.ts'
import {
  type ConsumerProtocolAssignment,
  type ConsumerProtocolAssignmentInput,
  consumerProtocolAssignment,
} from './generated/consumer-protocol-assignment.ts'
import {
  type ConsumerProtocolSubscription,
  type ConsumerProtocolSubscriptionInput,
  consumerProtocolSubscription,
} from './generated/consumer-protocol-subscription.ts'
import { KafkaError } from './kafka-error.ts'
import { Reader } from './reader.ts'
import { encodeVersioned } from './versioned-value.ts'

/**
 * Encodes and decodes the subscription and assignment messages that consumers embed as bytes in JoinGroup and SyncGroup
 * (Kafka's ConsumerProtocol). Each message starts with an int16 version. Messages with a newer, unknown version are
 * decoded as the latest known version, because new versions only add fields at the end.
 */

/** Encodes the subscription of a consumer. */
export function encodeConsumerSubscription(
  value: ConsumerProtocolSubscriptionInput,
  version = consumerProtocolSubscription.maxVersion,
): Buffer {
  return encodeVersioned(consumerProtocolSubscription, value, version)
}

/** Decodes the subscription of a consumer. @throws KafkaError INVALID_REQUEST. */
export function decodeConsumerSubscription(bytes: Buffer): ConsumerProtocolSubscription {
  return decode(consumerProtocolSubscription, bytes)
}

/**
 * Returns the subscribed topics of a consumer. Reads only the fields of version 0, because some clients declare a later
 * version but omit the fields that it adds.
 * @throws KafkaError INVALID_REQUEST.
 */
export function decodeSubscribedTopics(bytes: Buffer): readonly string[] {
  return decode(consumerProtocolSubscription, bytes, 0).topics
}

/** Encodes the assignment of one consumer. */
export function encodeConsumerAssignment(
  value: ConsumerProtocolAssignmentInput,
  version = consumerProtocolAssignment.maxVersion,
): Buffer {
  return encodeVersioned(consumerProtocolAssignment, value, version)
}

/** Decodes the assignment of a consumer. @throws KafkaError INVALID_REQUEST. */
export function decodeConsumerAssignment(bytes: Buffer): ConsumerProtocolAssignment {
  return decode(consumerProtocolAssignment, bytes)
}

function decode<Value>(
  codec: RecordCodec<Value, unknown>,
  bytes: Buffer,
  maxVersion = codec.maxVersion,
): Value {
  const reader = new Reader(bytes)
  const version = reader.int16()
  if (version < 0)
    throw new KafkaError('INVALID_REQUEST', 'A consumer protocol message has a negative version.')
  return codec.decode(reader, Math.min(version, maxVersion))
}
