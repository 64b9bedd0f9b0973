/**
 * A table for authorization tests. For each API that requires authorization, it lists a sample request and the
 * permissions that Apache Kafka requires.
 */
import {
  type Acl,
  CLUSTER_RESOURCE_NAME,
  OPERATION,
  type Operation,
  PATTERN,
  PERMISSION,
  RESOURCE,
  type ResourceType,
} from '../security/acl.ts'
import { errorNameOf } from '../wire/kafka-error.ts'
import { ZERO_UUID } from '../wire/reader.ts'
import { encodeBatch } from '../wire/record-batch-records.ts'
import type { ErrorName } from '../wire/schema/errors.ts'

/** Permission to perform an operation on a resource, as `[operation, resourceType, resourceName]`. */
export type Permission = readonly [Operation, ResourceType, string]

/**
 * The test case for one API: a request, the permissions that it requires, and the error that the broker returns without
 * them.
 */
export interface AccessCase {
  readonly key: number
  readonly request: (topicId: string) => object
  readonly requiredPermissions: readonly Permission[]
  readonly deniedError: ErrorName
  readonly version?: number
}

const GROUP = 'shop'
const TRANSACTIONAL_ID = 'tx'
/** The topic that the sample requests refer to. */
export const TOPIC = 'orders'

const cluster = (operation: Operation): Permission => [operation, 'CLUSTER', CLUSTER_RESOURCE_NAME]
const topic = (operation: Operation): Permission => [operation, 'TOPIC', TOPIC]
const group = (operation: Operation): Permission => [operation, 'GROUP', GROUP]
const txn = (operation: Operation): Permission => [operation, 'TRANSACTIONAL_ID', TRANSACTIONAL_ID]

const partitions = [{ partitionIndex: 0 }]
const groupRequest = () => ({ groupId: GROUP, memberId: 'm' })
const shareStateRequest = (topicId: string) => ({
  groupId: GROUP,
  topics: [{ topicId, partitions: [{ partition: 0 }] }],
})

function onCluster(apiKey: number, operation: Operation, request: object = {}): AccessCase {
  return {
    key: apiKey,
    request: () => request,
    requiredPermissions: [cluster(operation)],
    deniedError: 'CLUSTER_AUTHORIZATION_FAILED',
  }
}

function onTopic(
  apiKey: number,
  operation: Operation,
  request: AccessCase['request'],
  additionalPermissions: readonly Permission[] = [],
): AccessCase {
  return {
    key: apiKey,
    request,
    requiredPermissions: [topic(operation), ...additionalPermissions],
    deniedError: 'TOPIC_AUTHORIZATION_FAILED',
  }
}

function onGroup(
  apiKey: number,
  operation: Operation,
  request: AccessCase['request'],
  additionalPermissions: readonly Permission[] = [],
): AccessCase {
  return {
    key: apiKey,
    request,
    requiredPermissions: [group(operation), ...additionalPermissions],
    deniedError: 'GROUP_AUTHORIZATION_FAILED',
  }
}

function onTransaction(
  apiKey: number,
  operation: Operation,
  request: object,
  additionalPermissions: readonly Permission[] = [],
): AccessCase {
  return {
    key: apiKey,
    request: () => ({ transactionalId: TRANSACTIONAL_ID, producerId: 0, producerEpoch: 0, ...request }),
    requiredPermissions: [txn(operation), ...additionalPermissions],
    deniedError: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  }
}

const records = encodeBatch({
  records: [{ key: null, value: Buffer.from('x'), timestampMs: 1_700_000_000_000, headers: [] }],
})
const configResource = { resourceType: 2, resourceName: TOPIC, configs: [], configurationKeys: null }

/** The test cases, sorted by API key. */
export const ACCESS_CASES: readonly AccessCase[] = [
  onTopic(0, 'WRITE', (topicId) => ({
    transactionalId: null,
    acks: 1,
    timeoutMs: 1_000,
    topicData: [{ topicId, partitionData: [{ index: 0, records }] }],
  })),
  onTopic(1, 'READ', (topicId) => ({
    maxWaitMs: 0,
    minBytes: 0,
    sessionEpoch: -1,
    topics: [{ topicId, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100 }] }],
  })),
  onTopic(2, 'DESCRIBE', () => ({
    replicaId: -1,
    isolationLevel: 0,
    topics: [{ name: TOPIC, partitions: [{ partitionIndex: 0, timestamp: -1 }] }],
  })),
  onTopic(3, 'DESCRIBE', () => ({ topics: [{ name: TOPIC }] })),
  onGroup(
    8,
    'READ',
    (topicId) => ({
      ...groupRequest(),
      topics: [{ topicId, partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] }],
    }),
    [topic('READ')],
  ),
  onGroup(
    9,
    'DESCRIBE',
    (topicId) => ({
      groups: [{ groupId: GROUP, topics: [{ topicId, partitionIndexes: [0] }] }],
    }),
    [topic('DESCRIBE')],
  ),
  onGroup(10, 'DESCRIBE', () => ({ keyType: 0, coordinatorKeys: [GROUP] })),
  onGroup(11, 'READ', () => ({
    ...groupRequest(),
    sessionTimeoutMs: 10_000,
    protocolType: 'consumer',
    protocols: [],
  })),
  onGroup(12, 'READ', groupRequest),
  onGroup(13, 'READ', () => ({ groupId: GROUP, members: [{ memberId: 'm' }] })),
  onGroup(14, 'READ', () => ({
    ...groupRequest(),
    protocolType: 'consumer',
    protocolName: 'range',
    assignments: [],
  })),
  onGroup(15, 'DESCRIBE', () => ({ groups: [GROUP] })),
  onTopic(19, 'CREATE', () => ({
    topics: [{ name: TOPIC, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }],
    timeoutMs: 1_000,
  })),
  onTopic(20, 'DELETE', () => ({ topics: [{ name: TOPIC, topicId: ZERO_UUID }], timeoutMs: 1_000 })),
  onTopic(21, 'DELETE', () => ({
    topics: [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset: 0 }] }],
    timeoutMs: 1_000,
  })),
  onTransaction(22, 'WRITE', { transactionTimeoutMs: 600_000, producerId: -1, producerEpoch: -1 }),
  onTopic(23, 'DESCRIBE', () => ({
    replicaId: -1,
    topics: [{ topic: TOPIC, partitions: [{ partition: 0, leaderEpoch: 0 }] }],
  })),
  // The request needs at least one transaction, because Apache Kafka never responds if the list is empty.
  onCluster(24, 'CLUSTER_ACTION', {
    transactions: [
      {
        transactionalId: TRANSACTIONAL_ID,
        producerId: 1,
        producerEpoch: 0,
        verifyOnly: true,
        topics: [{ name: TOPIC, partitions: [0] }],
      },
    ],
  }),
  {
    ...onTransaction(24, 'WRITE', {}, [topic('WRITE')]),
    request: () => ({
      v3AndBelowTransactionalId: TRANSACTIONAL_ID,
      v3AndBelowTopics: [{ name: TOPIC, partitions: [0] }],
    }),
    version: 3,
  },
  onTransaction(25, 'WRITE', { groupId: GROUP }, [group('READ')]),
  onTransaction(26, 'WRITE', { committed: true }),
  onCluster(27, 'CLUSTER_ACTION', {
    markers: [
      {
        producerId: 1,
        producerEpoch: 0,
        transactionResult: true,
        coordinatorEpoch: 0,
        topics: [{ name: 'missing', partitionIndexes: [0] }],
      },
    ],
  }),
  onTransaction(
    28,
    'WRITE',
    {
      groupId: GROUP,
      topics: [
        { name: TOPIC, partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] },
      ],
    },
    [group('READ'), topic('READ')],
  ),
  onCluster(29, 'DESCRIBE', {
    resourceTypeFilter: 1,
    resourceNameFilter: null,
    patternTypeFilter: 1,
    principalFilter: null,
    hostFilter: null,
    operation: 1,
    permissionType: 1,
  }),
  onCluster(30, 'ALTER', {
    creations: [
      { resourceType: 2, resourceName: '', principal: 'User:x', host: '*', operation: 3, permissionType: 3 },
    ],
  }),
  onCluster(31, 'ALTER', {
    filters: [
      {
        resourceTypeFilter: 2,
        resourceNameFilter: 'missing',
        principalFilter: null,
        hostFilter: null,
        operation: 1,
        permissionType: 1,
      },
    ],
  }),
  onTopic(32, 'DESCRIBE_CONFIGS', () => ({ resources: [configResource] })),
  onTopic(33, 'ALTER_CONFIGS', () => ({ resources: [configResource], validateOnly: true })),
  onCluster(34, 'ALTER', { dirs: [{ path: '/x', topics: [{ name: 'missing', partitions: [0] }] }] }),
  onCluster(35, 'DESCRIBE', { topics: [{ topic: TOPIC, partitions: [0] }] }),
  onTopic(37, 'ALTER', () => ({
    topics: [{ name: TOPIC, count: 1, assignments: null }],
    timeoutMs: 1_000,
    validateOnly: true,
  })),
  onGroup(42, 'DELETE', () => ({ groupsNames: [GROUP] })),
  onCluster(43, 'ALTER', { electionType: 0, topicPartitions: [], timeoutMs: 1_000 }),
  onTopic(44, 'ALTER_CONFIGS', () => ({ resources: [configResource], validateOnly: true })),
  onCluster(45, 'ALTER', { timeoutMs: 1_000, topics: [] }),
  onCluster(46, 'DESCRIBE', { timeoutMs: 1_000, topics: null }),
  onGroup(
    47,
    'DELETE',
    () => ({
      groupId: GROUP,
      topics: [{ name: TOPIC, partitions }],
    }),
    [topic('READ')],
  ),
  onCluster(48, 'DESCRIBE_CONFIGS', { components: [], strict: false }),
  onCluster(49, 'ALTER_CONFIGS', { entries: [{ entity: [], ops: [] }], validateOnly: true }),
  onCluster(50, 'DESCRIBE', { users: [{ name: 'billing' }] }),
  onCluster(51, 'ALTER', { deletions: [{ name: 'missing', mechanism: 1 }], upsertions: [] }),
  onCluster(55, 'DESCRIBE', { topics: [{ topicName: '__cluster_metadata', partitions }] }),
  onCluster(57, 'ALTER', { timeoutMs: 1_000, featureUpdates: [], validateOnly: true }),
  onTopic(61, 'READ', () => ({ topics: [{ name: TOPIC, partitionIndexes: [0] }] })),
  onCluster(64, 'ALTER', { brokerId: 99 }),
  {
    ...onTransaction(65, 'DESCRIBE', {}),
    request: () => ({ transactionalIds: [TRANSACTIONAL_ID] }),
  },
  onGroup(68, 'READ', () => ({ ...groupRequest(), memberEpoch: -1 })),
  onGroup(69, 'DESCRIBE', () => ({ groupIds: [GROUP], includeAuthorizedOperations: false })),
  onCluster(74, 'DESCRIBE_CONFIGS', { resourceTypes: [] }),
  onTopic(75, 'DESCRIBE', () => ({ topics: [{ name: TOPIC }], responsePartitionLimit: 10, cursor: null })),
  onGroup(76, 'READ', () => ({ ...groupRequest(), memberEpoch: -1 })),
  onGroup(77, 'DESCRIBE', () => ({ groupIds: [GROUP], includeAuthorizedOperations: false })),
  onGroup(78, 'READ', () => ({
    ...groupRequest(),
    shareSessionEpoch: -1,
    topics: [],
    forgottenTopicsData: [],
  })),
  onGroup(79, 'READ', () => ({ ...groupRequest(), shareSessionEpoch: -1, topics: [] })),
  onCluster(80, 'ALTER', {
    clusterId: null,
    timeoutMs: 1_000,
    voterId: 1,
    voterDirectoryId: ZERO_UUID,
    listeners: [],
  }),
  onCluster(81, 'ALTER', { clusterId: null, voterId: 1, voterDirectoryId: ZERO_UUID }),
  ...[83, 84, 85, 86, 87].map((key) => ({
    ...onCluster(key, 'CLUSTER_ACTION'),
    request: (topicId: string) => ({
      ...shareStateRequest(topicId),
      topics: [
        {
          topicId,
          partitions: [
            {
              partition: 0,
              leaderEpoch: 0,
              stateEpoch: 0,
              startOffset: 0,
              deliveryCompleteCount: 0,
              stateBatches: [],
            },
          ],
        },
      ],
    }),
  })),
  onGroup(
    90,
    'DESCRIBE',
    () => ({ groups: [{ groupId: GROUP, topics: [{ topicName: TOPIC, partitions: [0] }] }] }),
    [topic('DESCRIBE')],
  ),
  onGroup(91, 'READ', () => ({ groupId: GROUP, topics: [] })),
  onGroup(92, 'DELETE', () => ({ groupId: GROUP, topics: [] })),
]

/** Returns the ALLOW ACL that grants a permission to a principal. */
export function toAllowAcl(principal: string, [operation, type, resourceName]: Permission): Acl {
  return {
    resourceType: RESOURCE[type],
    resourceName,
    patternType: PATTERN.LITERAL,
    principal,
    host: '*',
    operation: OPERATION[operation],
    permissionType: PERMISSION.ALLOW,
  }
}

/** Returns the names of the authorization errors in a response. */
export function authorizationErrorsIn(response: unknown): Set<ErrorName> {
  return new Set(
    [...errorCodesIn(response)].map(errorNameOf).filter((name) => name.endsWith('AUTHORIZATION_FAILED')),
  )
}

/**
 * Yields all error codes in a response except `topicConfigErrorCode`, which only means that the topic configs were
 * omitted.
 */
function* errorCodesIn(value: unknown, name = ''): Generator<number> {
  if (typeof value === 'number' && /errorCode$/i.test(name) && name !== 'topicConfigErrorCode') yield value
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return
  for (const [key, child] of Object.entries(value)) yield* errorCodesIn(child, key)
}
