/**
 * A table for authorization tests. For each API that requires authorization, it lists a sample request and the
 * permissions that Apache Kafka requires.
 */

import { errorNameOf } from '../protocol/kafka-error.ts'
import { ZERO_UUID } from '../protocol/reader.ts'
import { encodeBatch } from '../protocol/record-batch-records.ts'
import type { ErrorName } from '../protocol/schema/errors.ts'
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

/** Permission to perform an operation on a resource, as `[operation, resourceType, resourceName]`. */
export type Permission = readonly [Operation, ResourceType, string]

/**
 * The test case for one API: a request, the permissions that it requires, and the error that the broker returns if they
 * are missing.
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

const clusterPermission = (operation: Operation): Permission => [operation, 'CLUSTER', CLUSTER_RESOURCE_NAME]
const topicPermission = (operation: Operation): Permission => [operation, 'TOPIC', TOPIC]
const groupPermission = (operation: Operation): Permission => [operation, 'GROUP', GROUP]
const transactionPermission = (operation: Operation): Permission => [
  operation,
  'TRANSACTIONAL_ID',
  TRANSACTIONAL_ID,
]

const partitions = [{ partitionIndex: 0 }]
const groupRequest = () => ({ groupId: GROUP, memberId: 'm' })
const shareStateRequest = (topicId: string) => ({
  groupId: GROUP,
  topics: [{ topicId, partitions: [{ partition: 0 }] }],
})

function clusterCase(apiKey: number, operation: Operation, request: object = {}): AccessCase {
  return {
    key: apiKey,
    request: () => request,
    requiredPermissions: [clusterPermission(operation)],
    deniedError: 'CLUSTER_AUTHORIZATION_FAILED',
  }
}

function topicCase(
  apiKey: number,
  operation: Operation,
  request: AccessCase['request'],
  additionalPermissions: readonly Permission[] = [],
): AccessCase {
  return {
    key: apiKey,
    request,
    requiredPermissions: [topicPermission(operation), ...additionalPermissions],
    deniedError: 'TOPIC_AUTHORIZATION_FAILED',
  }
}

function groupCase(
  apiKey: number,
  operation: Operation,
  request: AccessCase['request'],
  additionalPermissions: readonly Permission[] = [],
): AccessCase {
  return {
    key: apiKey,
    request,
    requiredPermissions: [groupPermission(operation), ...additionalPermissions],
    deniedError: 'GROUP_AUTHORIZATION_FAILED',
  }
}

function transactionCase(
  apiKey: number,
  operation: Operation,
  request: object,
  additionalPermissions: readonly Permission[] = [],
): AccessCase {
  return {
    key: apiKey,
    request: () => ({ transactionalId: TRANSACTIONAL_ID, producerId: 0, producerEpoch: 0, ...request }),
    requiredPermissions: [transactionPermission(operation), ...additionalPermissions],
    deniedError: 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  }
}

const records = encodeBatch({
  records: [{ key: null, value: Buffer.from('x'), timestampMs: 1_700_000_000_000, headers: [] }],
})
const configResource = { resourceType: 2, resourceName: TOPIC, configs: [], configurationKeys: null }

/** The test cases, sorted by API key. */
export const ACCESS_CASES: readonly AccessCase[] = [
  topicCase(0, 'WRITE', (topicId) => ({
    transactionalId: null,
    acks: 1,
    timeoutMs: 1_000,
    topicData: [{ topicId, partitionData: [{ index: 0, records }] }],
  })),
  topicCase(1, 'READ', (topicId) => ({
    maxWaitMs: 0,
    minBytes: 0,
    sessionEpoch: -1,
    topics: [{ topicId, partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 100 }] }],
  })),
  topicCase(2, 'DESCRIBE', () => ({
    replicaId: -1,
    isolationLevel: 0,
    topics: [{ name: TOPIC, partitions: [{ partitionIndex: 0, timestamp: -1 }] }],
  })),
  topicCase(3, 'DESCRIBE', () => ({ topics: [{ name: TOPIC }] })),
  groupCase(
    8,
    'READ',
    (topicId) => ({
      ...groupRequest(),
      topics: [{ topicId, partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] }],
    }),
    [topicPermission('READ')],
  ),
  groupCase(
    9,
    'DESCRIBE',
    (topicId) => ({
      groups: [{ groupId: GROUP, topics: [{ topicId, partitionIndexes: [0] }] }],
    }),
    [topicPermission('DESCRIBE')],
  ),
  groupCase(10, 'DESCRIBE', () => ({ keyType: 0, coordinatorKeys: [GROUP] })),
  groupCase(11, 'READ', () => ({
    ...groupRequest(),
    sessionTimeoutMs: 10_000,
    protocolType: 'consumer',
    protocols: [],
  })),
  groupCase(12, 'READ', groupRequest),
  groupCase(13, 'READ', () => ({ groupId: GROUP, members: [{ memberId: 'm' }] })),
  groupCase(14, 'READ', () => ({
    ...groupRequest(),
    protocolType: 'consumer',
    protocolName: 'range',
    assignments: [],
  })),
  groupCase(15, 'DESCRIBE', () => ({ groups: [GROUP] })),
  topicCase(19, 'CREATE', () => ({
    topics: [{ name: TOPIC, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }],
    timeoutMs: 1_000,
  })),
  topicCase(20, 'DELETE', () => ({ topics: [{ name: TOPIC, topicId: ZERO_UUID }], timeoutMs: 1_000 })),
  topicCase(21, 'DELETE', () => ({
    topics: [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset: 0 }] }],
    timeoutMs: 1_000,
  })),
  transactionCase(22, 'WRITE', { transactionTimeoutMs: 600_000, producerId: -1, producerEpoch: -1 }),
  topicCase(23, 'DESCRIBE', () => ({
    replicaId: -1,
    topics: [{ topic: TOPIC, partitions: [{ partition: 0, leaderEpoch: 0 }] }],
  })),
  // The request needs at least one transaction, because Apache Kafka never responds if the list is empty.
  clusterCase(24, 'CLUSTER_ACTION', {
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
    ...transactionCase(24, 'WRITE', {}, [topicPermission('WRITE')]),
    request: () => ({
      v3AndBelowTransactionalId: TRANSACTIONAL_ID,
      v3AndBelowTopics: [{ name: TOPIC, partitions: [0] }],
    }),
    version: 3,
  },
  transactionCase(25, 'WRITE', { groupId: GROUP }, [groupPermission('READ')]),
  transactionCase(26, 'WRITE', { committed: true }),
  clusterCase(27, 'CLUSTER_ACTION', {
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
  {
    ...transactionCase(
      28,
      'WRITE',
      {
        groupId: GROUP,
        topics: [
          { name: TOPIC, partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] },
        ],
      },
      [groupPermission('READ'), topicPermission('READ')],
    ),
    version: 5,
  },
  clusterCase(29, 'DESCRIBE', {
    resourceTypeFilter: 1,
    resourceNameFilter: null,
    patternTypeFilter: 1,
    principalFilter: null,
    hostFilter: null,
    operation: 1,
    permissionType: 1,
  }),
  clusterCase(30, 'ALTER', {
    creations: [
      { resourceType: 2, resourceName: '', principal: 'User:x', host: '*', operation: 3, permissionType: 3 },
    ],
  }),
  clusterCase(31, 'ALTER', {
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
  topicCase(32, 'DESCRIBE_CONFIGS', () => ({ resources: [configResource] })),
  topicCase(33, 'ALTER_CONFIGS', () => ({ resources: [configResource], validateOnly: true })),
  clusterCase(34, 'ALTER', { dirs: [{ path: '/x', topics: [{ name: 'missing', partitions: [0] }] }] }),
  clusterCase(35, 'DESCRIBE', { topics: [{ topic: TOPIC, partitions: [0] }] }),
  topicCase(37, 'ALTER', () => ({
    topics: [{ name: TOPIC, count: 1, assignments: null }],
    timeoutMs: 1_000,
    validateOnly: true,
  })),
  groupCase(42, 'DELETE', () => ({ groupsNames: [GROUP] })),
  clusterCase(43, 'ALTER', { electionType: 0, topicPartitions: [], timeoutMs: 1_000 }),
  topicCase(44, 'ALTER_CONFIGS', () => ({ resources: [configResource], validateOnly: true })),
  clusterCase(45, 'ALTER', { timeoutMs: 1_000, topics: [] }),
  clusterCase(46, 'DESCRIBE', { timeoutMs: 1_000, topics: null }),
  groupCase(
    47,
    'DELETE',
    () => ({
      groupId: GROUP,
      topics: [{ name: TOPIC, partitions }],
    }),
    [topicPermission('READ')],
  ),
  clusterCase(48, 'DESCRIBE_CONFIGS', { components: [], strict: false }),
  clusterCase(49, 'ALTER_CONFIGS', { entries: [{ entity: [], ops: [] }], validateOnly: true }),
  clusterCase(50, 'DESCRIBE', { users: [{ name: 'billing' }] }),
  clusterCase(51, 'ALTER', { deletions: [{ name: 'missing', mechanism: 1 }], upsertions: [] }),
  clusterCase(55, 'DESCRIBE', { topics: [{ topicName: '__cluster_metadata', partitions }] }),
  clusterCase(57, 'ALTER', { timeoutMs: 1_000, featureUpdates: [], validateOnly: true }),
  topicCase(61, 'READ', () => ({ topics: [{ name: TOPIC, partitionIndexes: [0] }] })),
  clusterCase(64, 'ALTER', { brokerId: 99 }),
  {
    ...transactionCase(65, 'DESCRIBE', {}),
    request: () => ({ transactionalIds: [TRANSACTIONAL_ID] }),
  },
  groupCase(68, 'READ', () => ({ ...groupRequest(), memberEpoch: -1 })),
  groupCase(69, 'DESCRIBE', () => ({ groupIds: [GROUP], includeAuthorizedOperations: false })),
  clusterCase(74, 'DESCRIBE_CONFIGS', { resourceTypes: [] }),
  topicCase(75, 'DESCRIBE', () => ({ topics: [{ name: TOPIC }], responsePartitionLimit: 10, cursor: null })),
  groupCase(76, 'READ', () => ({ ...groupRequest(), memberEpoch: -1 })),
  groupCase(77, 'DESCRIBE', () => ({ groupIds: [GROUP], includeAuthorizedOperations: false })),
  groupCase(78, 'READ', () => ({
    ...groupRequest(),
    shareSessionEpoch: -1,
    topics: [],
    forgottenTopicsData: [],
  })),
  groupCase(79, 'READ', () => ({ ...groupRequest(), shareSessionEpoch: -1, topics: [] })),
  clusterCase(80, 'ALTER', {
    clusterId: null,
    timeoutMs: 1_000,
    voterId: 1,
    voterDirectoryId: ZERO_UUID,
    listeners: [],
  }),
  clusterCase(81, 'ALTER', { clusterId: null, voterId: 1, voterDirectoryId: ZERO_UUID }),
  ...[83, 84, 85, 86, 87].map((key) => ({
    ...clusterCase(key, 'CLUSTER_ACTION'),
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
  groupCase(
    90,
    'DESCRIBE',
    () => ({ groups: [{ groupId: GROUP, topics: [{ topicName: TOPIC, partitions: [0] }] }] }),
    [topicPermission('DESCRIBE')],
  ),
  groupCase(88, 'READ', () => ({ ...groupRequest(), memberEpoch: 1, endpointInformationEpoch: 0 })),
  groupCase(89, 'DESCRIBE', () => ({ groupIds: [GROUP], includeAuthorizedOperations: true })),
  groupCase(91, 'READ', () => ({ groupId: GROUP, topics: [] })),
  groupCase(92, 'DELETE', () => ({ groupId: GROUP, topics: [] })),
  groupCase(93, 'READ', () => ({
    ...groupRequest(),
    topologyEpoch: 0,
    topologyDescription: { subtopologies: [], globalStores: [] },
  })),
  clusterCase(94, 'ALTER', { controllerId: 99 }),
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
