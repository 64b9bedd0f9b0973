/**
 * The error codes of the protocol, with their meaning and whether a client can retry. `docs/reference/protocol.md`
 * lists their names.
 */

/** One row of the error table. */
export interface ErrorDefinition {
  /** The int16 code. */
  readonly code: number
  /** Whether the same request can succeed later. */
  readonly retriable: boolean
  /** One sentence that describes the error. */
  readonly description: string
}

/** Every error by its name, in the order of the codes. */
export const errors = {
  UNKNOWN_SERVER_ERROR: notRetriable(-1, 'The broker had an unexpected error.'),
  NONE: notRetriable(0, 'No error.'),
  OFFSET_OUT_OF_RANGE: notRetriable(1, 'The offset is outside the log of this partition.'),
  CORRUPT_MESSAGE: retriable(2, 'A batch has an invalid CRC, size or format.'),
  UNKNOWN_TOPIC_OR_PARTITION: retriable(3, 'The topic or partition does not exist on this broker.'),
  INVALID_FETCH_SIZE: notRetriable(4, 'The size in the fetch request is not valid.'),
  LEADER_NOT_AVAILABLE: retriable(5, 'The partition currently has no leader.'),
  NOT_LEADER_OR_FOLLOWER: retriable(6, 'This broker is not the leader, or has no replica of the partition.'),
  REQUEST_TIMED_OUT: retriable(7, 'The request timed out.'),
  BROKER_NOT_AVAILABLE: notRetriable(8, 'The broker is not available.'),
  REPLICA_NOT_AVAILABLE: retriable(9, 'The replica is not available on this broker.'),
  MESSAGE_TOO_LARGE: notRetriable(10, 'A batch is larger than the topic allows.'),
  STALE_CONTROLLER_EPOCH: notRetriable(11, 'The controller epoch is older than the current epoch.'),
  OFFSET_METADATA_TOO_LARGE: notRetriable(12, 'The metadata committed with an offset is too long.'),
  NETWORK_EXCEPTION: retriable(13, 'The connection was closed before the response arrived.'),
  COORDINATOR_LOAD_IN_PROGRESS: retriable(14, 'The coordinator is still loading its state.'),
  COORDINATOR_NOT_AVAILABLE: retriable(15, 'The coordinator is not available.'),
  NOT_COORDINATOR: retriable(16, 'This broker does not coordinate the group or transaction.'),
  INVALID_TOPIC_EXCEPTION: notRetriable(17, 'The topic name or the operation on this topic is not allowed.'),
  RECORD_LIST_TOO_LARGE: notRetriable(18, 'The total size of the batches exceeds the segment size.'),
  NOT_ENOUGH_REPLICAS: retriable(19, 'Fewer replicas are in sync than the topic requires.'),
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: retriable(
    20,
    'The batch was appended, but fewer replicas are in sync than the topic requires.',
  ),
  INVALID_REQUIRED_ACKS: notRetriable(21, 'The acks value is not -1, 0 or 1.'),
  ILLEGAL_GENERATION: notRetriable(22, 'The generation is not the current generation of the group.'),
  INCONSISTENT_GROUP_PROTOCOL: notRetriable(23, "The member supports none of the group's protocols."),
  INVALID_GROUP_ID: notRetriable(24, 'The group id is empty or not allowed.'),
  UNKNOWN_MEMBER_ID: notRetriable(25, 'The group has no member with this id.'),
  INVALID_SESSION_TIMEOUT: notRetriable(26, 'The session timeout is outside the allowed range.'),
  REBALANCE_IN_PROGRESS: notRetriable(27, 'The group is rebalancing; the member must rejoin.'),
  INVALID_COMMIT_OFFSET_SIZE: notRetriable(28, 'The committed offsets do not fit into one batch.'),
  TOPIC_AUTHORIZATION_FAILED: notRetriable(29, 'The principal is not authorized for the topic.'),
  GROUP_AUTHORIZATION_FAILED: notRetriable(30, 'The principal is not authorized for the group.'),
  CLUSTER_AUTHORIZATION_FAILED: notRetriable(31, 'The principal is not authorized for the cluster.'),
  INVALID_TIMESTAMP: notRetriable(32, 'The timestamp of a record is outside the accepted range.'),
  UNSUPPORTED_SASL_MECHANISM: notRetriable(33, 'The broker does not support this SASL mechanism.'),
  ILLEGAL_SASL_STATE: notRetriable(
    34,
    'The request is not allowed in the current state of the authentication.',
  ),
  UNSUPPORTED_VERSION: notRetriable(35, 'The version of the request is not supported.'),
  TOPIC_ALREADY_EXISTS: notRetriable(36, 'A topic with this name already exists.'),
  INVALID_PARTITIONS: notRetriable(37, 'The number of partitions is not valid.'),
  INVALID_REPLICATION_FACTOR: notRetriable(
    38,
    'The replication factor is not positive, or exceeds the number of registered brokers.',
  ),
  INVALID_REPLICA_ASSIGNMENT: notRetriable(39, 'The replica assignment is not valid.'),
  INVALID_CONFIG: notRetriable(40, 'A config name or value is not valid.'),
  NOT_CONTROLLER: retriable(41, 'This node is not the active controller.'),
  INVALID_REQUEST: notRetriable(42, 'The request is not valid.'),
  UNSUPPORTED_FOR_MESSAGE_FORMAT: notRetriable(43, 'The record format does not support this request.'),
  POLICY_VIOLATION: notRetriable(44, 'A policy of the cluster forbids the request.'),
  OUT_OF_ORDER_SEQUENCE_NUMBER: notRetriable(
    45,
    'The sequence number is not the next sequence number of the producer.',
  ),
  DUPLICATE_SEQUENCE_NUMBER: notRetriable(46, 'The batch with this sequence number was already appended.'),
  INVALID_PRODUCER_EPOCH: notRetriable(47, 'The producer epoch is older than the current epoch.'),
  INVALID_TXN_STATE: notRetriable(
    48,
    'The operation is not allowed in the current state of the transaction.',
  ),
  INVALID_PRODUCER_ID_MAPPING: notRetriable(49, 'The producer id does not belong to the transactional id.'),
  INVALID_TRANSACTION_TIMEOUT: notRetriable(50, 'The transaction timeout exceeds the allowed maximum.'),
  CONCURRENT_TRANSACTIONS: retriable(51, 'Another operation of this transaction is still running.'),
  TRANSACTION_COORDINATOR_FENCED: notRetriable(52, 'Another broker is now the transaction coordinator.'),
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: notRetriable(
    53,
    'The principal is not authorized for the transactional id.',
  ),
  SECURITY_DISABLED: notRetriable(54, 'The broker has no authorizer, so ACLs are not available.'),
  OPERATION_NOT_ATTEMPTED: notRetriable(
    55,
    'The operation was skipped after an earlier error in the same request.',
  ),
  KAFKA_STORAGE_ERROR: retriable(56, 'The disk that contains the partition has failed.'),
  LOG_DIR_NOT_FOUND: notRetriable(57, 'The broker has no such log directory.'),
  SASL_AUTHENTICATION_FAILED: notRetriable(58, 'The credentials were not accepted.'),
  UNKNOWN_PRODUCER_ID: notRetriable(59, 'The broker has no state for this producer id.'),
  REASSIGNMENT_IN_PROGRESS: notRetriable(60, 'The partition is being reassigned.'),
  DELEGATION_TOKEN_AUTH_DISABLED: notRetriable(61, 'Delegation tokens are disabled.'),
  DELEGATION_TOKEN_NOT_FOUND: notRetriable(62, 'The delegation token does not exist.'),
  DELEGATION_TOKEN_OWNER_MISMATCH: notRetriable(
    63,
    'The principal is neither the owner nor a renewer of the token.',
  ),
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: notRetriable(
    64,
    'Token requests are not allowed on this connection.',
  ),
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: notRetriable(65, 'The principal is not authorized for the token.'),
  DELEGATION_TOKEN_EXPIRED: notRetriable(66, 'The delegation token has expired.'),
  INVALID_PRINCIPAL_TYPE: notRetriable(67, 'The principal type is not supported.'),
  NON_EMPTY_GROUP: notRetriable(68, 'The group still has members.'),
  GROUP_ID_NOT_FOUND: notRetriable(69, 'The group does not exist.'),
  FETCH_SESSION_ID_NOT_FOUND: retriable(70, 'The fetch session does not exist on this broker.'),
  INVALID_FETCH_SESSION_EPOCH: retriable(71, 'The epoch of the fetch session is not the expected epoch.'),
  LISTENER_NOT_FOUND: retriable(
    72,
    'The leader has no listener with the same name as the listener that the client connected to.',
  ),
  TOPIC_DELETION_DISABLED: notRetriable(73, 'Topic deletion is disabled on this cluster.'),
  FENCED_LEADER_EPOCH: retriable(
    74,
    'The leader epoch in the request is older than the epoch on the broker.',
  ),
  UNKNOWN_LEADER_EPOCH: retriable(
    75,
    'The leader epoch in the request is newer than the epoch on the broker.',
  ),
  UNSUPPORTED_COMPRESSION_TYPE: notRetriable(76, 'The compression type is not supported.'),
  STALE_BROKER_EPOCH: notRetriable(77, 'The broker epoch is older than the registered epoch.'),
  OFFSET_NOT_AVAILABLE: retriable(78, 'The new leader does not know the high watermark yet.'),
  MEMBER_ID_REQUIRED: notRetriable(79, 'The member must join again with the member id from the response.'),
  PREFERRED_LEADER_NOT_AVAILABLE: retriable(80, 'The preferred leader is currently not available.'),
  GROUP_MAX_SIZE_REACHED: notRetriable(81, 'The group has reached its maximum size.'),
  FENCED_INSTANCE_ID: notRetriable(82, 'Another member uses this group instance id.'),
  ELIGIBLE_LEADERS_NOT_AVAILABLE: retriable(83, 'No eligible leader is available.'),
  ELECTION_NOT_NEEDED: retriable(84, 'The partition already has the requested leader.'),
  NO_REASSIGNMENT_IN_PROGRESS: notRetriable(85, 'The partition is not being reassigned.'),
  GROUP_SUBSCRIBED_TO_TOPIC: notRetriable(86, 'A group still subscribes to the topic.'),
  INVALID_RECORD: notRetriable(87, 'The broker rejected a record.'),
  UNSTABLE_OFFSET_COMMIT: retriable(88, 'An open transaction contains offsets that are not committed yet.'),
  THROTTLING_QUOTA_EXCEEDED: retriable(89, 'The client has exceeded its quota.'),
  PRODUCER_FENCED: notRetriable(90, 'A newer producer uses the same transactional id.'),
  RESOURCE_NOT_FOUND: notRetriable(91, 'A resource in the request does not exist.'),
  DUPLICATE_RESOURCE: notRetriable(92, 'The request contains the same resource twice.'),
  UNACCEPTABLE_CREDENTIAL: notRetriable(93, 'The credential does not meet the requirements.'),
  INCONSISTENT_VOTER_SET: notRetriable(94, 'The sender and the receiver have different voter sets.'),
  INVALID_UPDATE_VERSION: notRetriable(95, 'The update is based on an outdated version.'),
  FEATURE_UPDATE_FAILED: notRetriable(96, 'The feature level could not be changed.'),
  PRINCIPAL_DESERIALIZATION_FAILURE: notRetriable(
    97,
    'The principal in the forwarded request cannot be decoded.',
  ),
  SNAPSHOT_NOT_FOUND: notRetriable(98, 'The snapshot does not exist.'),
  POSITION_OUT_OF_RANGE: notRetriable(99, 'The position is outside the snapshot.'),
  UNKNOWN_TOPIC_ID: retriable(100, 'The topic id does not exist on this broker.'),
  DUPLICATE_BROKER_REGISTRATION: notRetriable(101, 'Another live broker is registered with this id.'),
  BROKER_ID_NOT_REGISTERED: notRetriable(102, 'No broker is registered with this id.'),
  INCONSISTENT_TOPIC_ID: retriable(103, 'The topic id does not match the topic id of the log.'),
  INCONSISTENT_CLUSTER_ID: notRetriable(104, 'The cluster id does not match.'),
  TRANSACTIONAL_ID_NOT_FOUND: notRetriable(105, 'The transactional id does not exist.'),
  FETCH_SESSION_TOPIC_ID_ERROR: retriable(106, 'The fetch session mixes topic names and topic ids.'),
  INELIGIBLE_REPLICA: notRetriable(107, 'A replica in the request is not eligible for the ISR.'),
  NEW_LEADER_ELECTED: notRetriable(
    108,
    'The partition was updated, and another broker has become its leader as a result.',
  ),
  OFFSET_MOVED_TO_TIERED_STORAGE: notRetriable(109, 'The offset has moved to remote storage.'),
  FENCED_MEMBER_EPOCH: notRetriable(110, 'The coordinator fenced the member. The member must rejoin.'),
  UNRELEASED_INSTANCE_ID: notRetriable(111, 'Another live member still uses the instance id.'),
  UNSUPPORTED_ASSIGNOR: notRetriable(112, 'The group does not support the assignor.'),
  STALE_MEMBER_EPOCH: notRetriable(113, 'The member epoch is out of date; retry with the current epoch.'),
  MISMATCHED_ENDPOINT_TYPE: notRetriable(114, 'The request was sent to the wrong type of endpoint.'),
  UNSUPPORTED_ENDPOINT_TYPE: notRetriable(115, 'The endpoint type is not supported.'),
  UNKNOWN_CONTROLLER_ID: notRetriable(116, 'The controller id does not exist.'),
  UNKNOWN_SUBSCRIPTION_ID: notRetriable(117, 'The telemetry subscription is out of date.'),
  TELEMETRY_TOO_LARGE: notRetriable(118, 'The pushed telemetry exceeds the allowed size.'),
  INVALID_REGISTRATION: notRetriable(119, 'The registration of the node is not valid.'),
  TRANSACTION_ABORTABLE: notRetriable(120, 'The transaction failed. The client can abort it and try again.'),
  INVALID_RECORD_STATE: notRetriable(
    121,
    'The record is in a state that does not allow this acknowledgement.',
  ),
  SHARE_SESSION_NOT_FOUND: retriable(122, 'The share session does not exist on this broker.'),
  INVALID_SHARE_SESSION_EPOCH: retriable(123, 'The epoch of the share session is not the expected epoch.'),
  FENCED_STATE_EPOCH: notRetriable(124, 'The state epoch of the share partition is out of date.'),
  INVALID_VOTER_KEY: notRetriable(125, 'The voter key does not match the voter key of the receiver.'),
  DUPLICATE_VOTER: notRetriable(126, 'The voter is already in the voter set.'),
  VOTER_NOT_FOUND: notRetriable(127, 'The voter is not in the voter set.'),
  INVALID_REGULAR_EXPRESSION: notRetriable(128, 'The regular expression is not valid.'),
  REBOOTSTRAP_REQUIRED: notRetriable(129, 'The client must reconnect to its bootstrap servers.'),
  STREAMS_INVALID_TOPOLOGY: notRetriable(130, 'The topology of the streams group is not valid.'),
  STREAMS_INVALID_TOPOLOGY_EPOCH: notRetriable(131, 'The topology epoch of the streams group is not valid.'),
  STREAMS_TOPOLOGY_FENCED: notRetriable(132, 'The topology epoch of the streams group is out of date.'),
  SHARE_SESSION_LIMIT_REACHED: retriable(133, 'The broker has reached the maximum number of share sessions.'),
  GROUP_DELETION_FAILED: notRetriable(134, 'The group could not be deleted.'),
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: notRetriable(
    135,
    'The description of the topology was not stored.',
  ),
  CONTROLLER_ID_NOT_REGISTERED: notRetriable(136, 'No controller has registered with this id.'),
} as const satisfies Readonly<Record<string, ErrorDefinition>>

/** The name of an error, as Kafka spells it. */
export type ErrorName = keyof typeof errors

function notRetriable(code: number, description: string): ErrorDefinition {
  return { code, retriable: false, description }
}

function retriable(code: number, description: string): ErrorDefinition {
  return { code, retriable: true, description }
}
