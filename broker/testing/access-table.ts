/** A request for every API that needs a permission, and the ACLs that Apache Kafka requires for it. */
import {
  type Acl,
  CLUSTER_NAME,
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

/** An operation, and the type and name of a resource. */
export type Permission = readonly [Operation, ResourceType, string]

/** One API: a request, the ACLs that allow it, and the error without them. */
export interface Row {
  readonly key: number
  readonly request: (topicId: string) => object
  readonly needs: readonly Permission[]
  readonly denied: ErrorName
  readonly version?: number
}

const GROUP = 'shop'
const TXN = 'tx'
/** The topic of the requests. */
export const TOPIC = 'orders'

const cluster = (operation: Operation): Permission => [operation, 'CLUSTER', CLUSTER_NAME]
const topic = (operation: Operation): Permission => [operation, 'TOPIC', TOPIC]
const group = (operation: Operation): Permission => [operation, 'GROUP', GROUP]
const txn = (operation: Operation): Permission => [operation, 'TRANSACTIONAL_ID', TXN]

const partitions = [{ partitionIndex: 0 }]
const groupRequest = () => ({ groupId: GROUP, memberId: 'm' })
const stateRequest = (topicId: string) => ({
  groupId: GROUP,
  topics: [{ topicId, partitions: [{ partition: 0 }] }],
})

function onCluster(key: number, operation: Operation, request: object = {}): Row {
  return { key, request: () => request, needs: [cluster(operation)], denied: 'CLUSTER_AUTHORIZATION_FAILED' }
}

function onTopic(
  key: number,
  operation: Operation,
  request: Row['request'],
  needs: readonly Permission[] = [],
): Row {
  return { key, request, needs: [topic(operation), ...needs], denied: 'TOPIC_AUTHORIZATION_FAILED' }
}

function onGroup(
  key: number,
  operation: Operation,
  request: Row['request'],
  needs: readonly Permission[] = [],
): Row {
  return { key, request, needs: [group(operation), ...needs], denied: 'GROUP_AUTHORIZATION_FAILED' }
}

function onTransaction(
  key: number,
  operation: Operation,
  request: object,
  needs: readonly Permission[] = [],
): Row {
  return {
    key,
    request: () => ({ transactionalId: TXN, producerId: 0, producerEpoch: 0, ...request }),
    needs: [txn(operation), ...needs],
    denied: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  }
}

const records = encodeBatch({
  records: [{ key: null, value: Buffer.from('x'), timestampMs: 1_700_000_000_000, headers: [] }],
})
const configResource = { resourceType: 2, resourceName: TOPIC, configs: [], configurationKeys: null }

/** The requests, by API key. */
export const ROWS: readonly Row[] = [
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
  // Apache Kafka does not respond to an empty list of transactions.
  onCluster(24, 'CLUSTER_ACTION', {
    transactions: [
      {
        transactionalId: TXN,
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
      v3AndBelowTransactionalId: TXN,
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
    request: () => ({ transactionalIds: [TXN] }),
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
      ...stateRequest(topicId),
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

/** Returns the ACL that gives a permission to a principal. */
export function aclOf(principal: string, [operation, type, resourceName]: Permission): Acl {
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
export function denialsIn(response: unknown): Set<ErrorName> {
  return new Set(
    [...codesIn(response)].map(errorNameOf).filter((name) => name.endsWith('AUTHORIZATION_FAILED')),
  )
}

/** Finds the error codes in a response, except those that only mean that topic configs were withheld. */
function* codesIn(value: unknown, name = ''): Generator<number> {
  if (typeof value === 'number' && /errorCode$/i.test(name) && name !== 'topicConfigErrorCode') yield value
  if (typeof value !== 'object' || value === null || Buffer.isBuffer(value)) return
  for (const [key, child] of Object.entries(value)) yield* codesIn(child, key)
}
