/** The APIs that a fault rule can match, and the errors that Kafka can return for each. */

/** What the requests of an API name, and how they can fail. */
export interface FaultApi {
  readonly scopes: readonly ('topic' | 'partition' | 'group')[]
  readonly errors: readonly string[]
}

/** Stands for the HTTP calls of the schema registry. */
export const REGISTRY_API = 'Registry'

/** The statuses with which the registry can fail. */
export const REGISTRY_STATUSES: readonly number[] = [401, 403, 429, 500, 502, 503, 504]

const PARTITION = [
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'TOPIC_AUTHORIZATION_FAILED',
  'KAFKA_STORAGE_ERROR',
]
const COORDINATOR = ['COORDINATOR_NOT_AVAILABLE', 'NOT_COORDINATOR', 'COORDINATOR_LOAD_IN_PROGRESS']
const GROUP = [...COORDINATOR, 'GROUP_AUTHORIZATION_FAILED']
const GENERATION = [
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'GROUP_AUTHORIZATION_FAILED',
  'UNKNOWN_MEMBER_ID',
  'ILLEGAL_GENERATION',
  'REBALANCE_IN_PROGRESS',
]
const TRANSACTION = [...COORDINATOR, 'CONCURRENT_TRANSACTIONS', 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED']
const TOPIC_CHANGE = ['REQUEST_TIMED_OUT', 'NOT_CONTROLLER', 'TOPIC_AUTHORIZATION_FAILED']

/** An error that promises an effect, such as NOT_ENOUGH_REPLICAS_AFTER_APPEND, is missing, because a refusal has none. */
export const FAULT_APIS: ReadonlyMap<string, FaultApi> = new Map(
  Object.entries<FaultApi>({
    Produce: {
      scopes: ['topic', 'partition'],
      errors: [
        ...PARTITION,
        'NOT_ENOUGH_REPLICAS',
        'REQUEST_TIMED_OUT',
        'MESSAGE_TOO_LARGE',
        'RECORD_LIST_TOO_LARGE',
        'CORRUPT_MESSAGE',
        'INVALID_RECORD',
        'INVALID_PRODUCER_EPOCH',
        'OUT_OF_ORDER_SEQUENCE_NUMBER',
        'UNKNOWN_SERVER_ERROR',
      ],
    },
    Fetch: {
      scopes: ['topic', 'partition'],
      errors: [
        ...PARTITION,
        'OFFSET_OUT_OF_RANGE',
        'FENCED_LEADER_EPOCH',
        'UNKNOWN_LEADER_EPOCH',
        'CORRUPT_MESSAGE',
        'UNKNOWN_SERVER_ERROR',
      ],
    },
    ListOffsets: { scopes: ['topic', 'partition'], errors: [...PARTITION, 'LEADER_NOT_AVAILABLE'] },
    Metadata: { scopes: ['topic'], errors: [] },
    OffsetCommit: {
      scopes: ['topic', 'partition', 'group'],
      errors: [
        ...GENERATION,
        'COORDINATOR_LOAD_IN_PROGRESS',
        'REQUEST_TIMED_OUT',
        'OFFSET_METADATA_TOO_LARGE',
      ],
    },
    OffsetFetch: { scopes: ['group'], errors: GROUP },
    FindCoordinator: { scopes: ['group'], errors: ['COORDINATOR_NOT_AVAILABLE'] },
    JoinGroup: {
      scopes: ['group'],
      errors: [...GROUP, 'UNKNOWN_MEMBER_ID', 'GROUP_MAX_SIZE_REACHED', 'INCONSISTENT_GROUP_PROTOCOL'],
    },
    SyncGroup: { scopes: ['group'], errors: GENERATION },
    Heartbeat: { scopes: ['group'], errors: GENERATION },
    LeaveGroup: { scopes: ['group'], errors: GROUP },
    ConsumerGroupHeartbeat: {
      scopes: ['group'],
      errors: [...GROUP, 'UNKNOWN_MEMBER_ID', 'FENCED_MEMBER_EPOCH'],
    },
    StreamsGroupHeartbeat: {
      scopes: ['group'],
      errors: [...GROUP, 'UNKNOWN_MEMBER_ID', 'FENCED_MEMBER_EPOCH'],
    },
    ShareGroupHeartbeat: { scopes: ['group'], errors: [...GROUP, 'UNKNOWN_MEMBER_ID'] },
    ShareFetch: { scopes: ['group'], errors: ['GROUP_AUTHORIZATION_FAILED'] },
    ShareAcknowledge: { scopes: ['group'], errors: ['GROUP_AUTHORIZATION_FAILED'] },
    InitProducerId: { scopes: [], errors: TRANSACTION },
    AddPartitionsToTxn: { scopes: [], errors: [...TRANSACTION, 'INVALID_TXN_STATE'] },
    AddOffsetsToTxn: {
      scopes: ['group'],
      errors: [...TRANSACTION, 'PRODUCER_FENCED', 'GROUP_AUTHORIZATION_FAILED'],
    },
    TxnOffsetCommit: {
      scopes: ['topic', 'partition', 'group'],
      errors: [...GROUP, 'UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION', 'INVALID_PRODUCER_EPOCH'],
    },
    EndTxn: { scopes: [], errors: [...TRANSACTION, 'PRODUCER_FENCED', 'INVALID_TXN_STATE'] },
    CreateTopics: { scopes: ['topic'], errors: [...TOPIC_CHANGE, 'POLICY_VIOLATION'] },
    DeleteTopics: { scopes: [], errors: TOPIC_CHANGE },
    [REGISTRY_API]: { scopes: [], errors: [] },
  }),
)
