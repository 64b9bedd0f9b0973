/**
 * Commands that create and delete topics and add partitions. The functions are pure: their result depends only on the
 * metadata image and the request. The response has a separate result for each topic.
 */

import { assert, findDuplicates, type Random } from '../../base/index.ts'
import type {
  CreatePartitionsRequest,
  CreatePartitionsRequestTopic,
  CreatePartitionsResponseResultInput,
} from '../../protocol/generated/create-partitions.ts'
import type {
  CreateTopicsRequest,
  CreateTopicsRequestTopic,
  CreateTopicsResponseConfigInput,
  CreateTopicsResponseTopicInput,
} from '../../protocol/generated/create-topics.ts'
import type {
  DeleteTopicsRequest,
  DeleteTopicsResponseResponseInput,
} from '../../protocol/generated/delete-topics.ts'
import { errorCode, KafkaError, type MetadataRecord, type Uuid, ZERO_UUID } from '../../protocol/index.ts'
import { checkConfigLength } from '../config/alter.ts'
import { describeTopicConfigs } from '../config/resolve.ts'
import { initialDirectoryId, isCordoned } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { METADATA_TOPIC } from '../metadata/metadata-batches.ts'
import { checkTopicName, collisionKey, hasNameOrId } from '../metadata/topic-name.ts'
import type { TopicImage } from '../metadata/topics.ts'
import { brokerConfigSources } from './config-commands.ts'
import { checkRecordCount, type Decision } from './decision.ts'
import { placeReplicas } from './placement.ts'

/** The settings and functions that topic commands need in addition to the request. */
export interface TopicCreationSettings {
  readonly defaultPartitionCount: number
  readonly defaultReplicationFactor: number
  readonly random: Random
  readonly newTopicId: () => Uuid
  /**
   * The topics that the reset of a test cluster has deleted, by name. Kafka gives every topic a new id. Loupe gives such a
   * topic its former id once, because some clients never follow a topic to a new id.
   */
  readonly formerTopics?: Map<string, { readonly topicId: Uuid; readonly leaderEpoch: number }> | undefined
  /** @throws KafkaError INVALID_CONFIG. */
  readonly checkConfigs: (configs: ReadonlyMap<string, string | null>) => void
  /** Static broker configs, which topics inherit. */
  readonly staticConfigs: ReadonlyMap<string, string>
}

/**
 * Creates topics. If a topic cannot be created, its result contains the error, and no metadata records are written for
 * that topic.
 */
export function createTopics(
  image: ClusterImage,
  request: CreateTopicsRequest,
  settings: TopicCreationSettings,
): Decision<readonly CreateTopicsResponseTopicInput[]> {
  const records: MetadataRecord[] = []
  const namesByCollisionKey = new Map<string, string>()
  for (const topic of image.topics.all()) namesByCollisionKey.set(collisionKey(topic.name), topic.name)
  const duplicateNames = findDuplicates(request.topics.map(({ name }) => name))
  // This check comes before any replica is placed, so that it bounds the memory that a request needs.
  checkRecordCount(
    request.topics
      .filter(({ name }) => !duplicateNames.has(name))
      .map(({ assignments, numPartitions }) =>
        Math.max(
          0,
          assignments.length || (numPartitions === -1 ? settings.defaultPartitionCount : numPartitions),
        ),
      )
      .reduce((sum, count) => sum + count, 0),
  )
  const response = onePerName(request.topics).map((topic): CreateTopicsResponseTopicInput => {
    try {
      if (duplicateNames.has(topic.name)) throw duplicateTopicError(topic.name)
      const createdTopic = createTopic(topic, { image, settings, namesByCollisionKey })
      records.push(...createdTopic.records)
      return {
        name: topic.name,
        topicId: createdTopic.topicId,
        errorCode: 0,
        errorMessage: null,
        numPartitions: createdTopic.partitionCount,
        replicationFactor: createdTopic.replicationFactor,
        configs: effectiveConfigs(image, settings, createdTopic.configs),
      }
    } catch (error) {
      return { name: topic.name, topicId: ZERO_UUID, ...errorFields(error), configs: [] }
    }
  })
  checkRecordCount(records.length)
  return { records: request.validateOnly ? [] : records, response }
}

function onePerName<Topic extends { readonly name: string }>(topics: readonly Topic[]): Topic[] {
  return [...new Map(topics.map((topic) => [topic.name, topic])).values()]
}

function duplicateTopicError(topic: string): KafkaError {
  return new KafkaError('INVALID_REQUEST', `Topic ${topic} appears more than once in the request`)
}

/** Returns all configs of a new topic, for the response of CreateTopics v5 and later (KIP-525). */
function effectiveConfigs(
  image: ClusterImage,
  settings: TopicCreationSettings,
  overrides: ReadonlyMap<string, string>,
): CreateTopicsResponseConfigInput[] {
  return describeTopicConfigs(overrides, brokerConfigSources(image, settings.staticConfigs)).map(
    (config) => ({
      name: config.name,
      // As in Kafka, this response repeats an override as it was written.
      value: overrides.get(config.name) ?? config.value,
      readOnly: config.isReadOnly,
      configSource: config.source,
      isSensitive: config.isSensitive,
    }),
  )
}

interface CreatedTopic {
  readonly records: readonly MetadataRecord[]
  readonly configs: ReadonlyMap<string, string>
  readonly topicId: Uuid
  readonly partitionCount: number
  readonly replicationFactor: number
}

function createTopic(
  topic: CreateTopicsRequestTopic,
  context: {
    readonly image: ClusterImage
    readonly settings: TopicCreationSettings
    readonly namesByCollisionKey: ReadonlyMap<string, string>
  },
): CreatedTopic {
  const { image, settings } = context
  checkTopicName(topic.name)
  if (topic.name === METADATA_TOPIC) {
    throw new KafkaError('INVALID_REQUEST', `Creation of internal topic ${METADATA_TOPIC} is prohibited.`)
  }
  if (image.topics.get(topic.name) !== undefined) {
    throw new KafkaError('TOPIC_ALREADY_EXISTS', `Topic '${topic.name}' already exists.`)
  }
  const collidingName = context.namesByCollisionKey.get(collisionKey(topic.name))
  if (collidingName !== undefined) {
    throw new KafkaError(
      'INVALID_TOPIC_EXCEPTION',
      `Topic '${topic.name}' collides with existing topic: ${collidingName}`,
    )
  }
  const configs = validateConfigs(topic, settings)
  const assignments = assignReplicas(topic, context)
  const { topicId, leaderEpoch } = settings.formerTopics?.get(topic.name) ?? {
    topicId: settings.newTopicId(),
    leaderEpoch: 0,
  }
  return {
    topicId,
    configs,
    partitionCount: assignments.length,
    replicationFactor: assignments[0]?.length ?? 0,
    records: [
      { type: 'TopicRecord', name: topic.name, topicId },
      ...[...configs].map(
        ([name, value]): MetadataRecord => ({
          type: 'ConfigRecord',
          resourceType: CONFIG_RESOURCE.TOPIC,
          resourceName: topic.name,
          name,
          value,
        }),
      ),
      ...assignments.map((replicas, partition) =>
        partitionRecord(image, { topicId, partition, replicas, leaderEpoch }),
      ),
    ],
  }
}

/** As in Kafka, the last value of a repeated config applies. @throws KafkaError INVALID_CONFIG. */
function validateConfigs(
  topic: CreateTopicsRequestTopic,
  settings: TopicCreationSettings,
): Map<string, string> {
  const configsWithoutValue = topic.configs.filter(({ value }) => value === null)
  const requestedConfigs = new Map(
    [...topic.configs, ...configsWithoutValue].map(({ name, value }) => [name, value]),
  )
  settings.checkConfigs(requestedConfigs)
  const configs = new Map<string, string>()
  for (const [name, value] of requestedConfigs) {
    assert(value !== null, 'checkConfigs has already rejected null values')
    checkConfigLength(name, value)
    configs.set(name, value)
  }
  return configs
}

function assignReplicas(
  topic: CreateTopicsRequestTopic,
  context: {
    readonly image: ClusterImage
    readonly settings: TopicCreationSettings
  },
): readonly (readonly number[])[] {
  const { image, settings } = context
  if (topic.assignments.length > 0) {
    if (topic.numPartitions !== -1 || topic.replicationFactor !== -1) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'The request has a replica assignment, so it must not also set the number of partitions or the replication factor',
      )
    }
    const sortedAssignments = [...topic.assignments].sort((a, b) => a.partitionIndex - b.partitionIndex)
    sortedAssignments.forEach((assignment, index) => {
      if (assignment.partitionIndex !== index) {
        throw new KafkaError('INVALID_REPLICA_ASSIGNMENT', 'Partitions must be numbered from 0 without gaps')
      }
    })
    return validateAssignments(
      image,
      sortedAssignments.map((assignment) => assignment.brokerIds),
    )
  }
  const replicationFactor =
    topic.replicationFactor === -1 ? settings.defaultReplicationFactor : topic.replicationFactor
  if (replicationFactor <= 0) {
    throw new KafkaError('INVALID_REPLICATION_FACTOR', 'Replication factor must be larger than 0.')
  }
  const partitionCount = topic.numPartitions === -1 ? settings.defaultPartitionCount : topic.numPartitions
  if (partitionCount <= 0)
    throw new KafkaError('INVALID_PARTITIONS', 'Number of partitions must be larger than 0.')
  return placeReplicas({
    brokers: [...image.brokers.values()],
    firstPartition: 0,
    partitionCount,
    replicationFactor,
    random: settings.random,
  })
}

/** @throws KafkaError INVALID_REPLICA_ASSIGNMENT. */
function validateAssignments(
  image: ClusterImage,
  assignments: readonly (readonly number[])[],
  replicationFactor = assignments[0]?.length ?? 0,
): readonly (readonly number[])[] {
  for (const replicas of assignments) {
    checkReplicaList(image, replicas)
    if (replicas.length !== replicationFactor) {
      throw new KafkaError(
        'INVALID_REPLICA_ASSIGNMENT',
        'All partitions must have the same number of replicas',
      )
    }
  }
  return assignments
}

/** Checks the replicas that a client has chosen for a partition. @throws KafkaError INVALID_REPLICA_ASSIGNMENT. */
export function checkReplicaList(image: ClusterImage, replicas: readonly number[]): void {
  const invalid = (message: string) => new KafkaError('INVALID_REPLICA_ASSIGNMENT', message)
  if (replicas.length === 0) throw invalid('The replica list is empty')
  if (new Set(replicas).size < replicas.length)
    throw invalid('The replica list contains a broker more than once')
  for (const brokerId of replicas) {
    const broker = image.brokers.get(brokerId)
    if (broker === undefined) throw invalid(`Broker ${brokerId} is not registered`)
    if (isCordoned(broker)) throw invalid(`All log directories of broker ${brokerId} are cordoned`)
  }
}

/** Creates the PartitionRecord for a new partition. All live replicas start in the ISR, because the log is empty. */
function partitionRecord(
  image: ClusterImage,
  partition: {
    readonly topicId: Uuid
    readonly partition: number
    readonly replicas: readonly number[]
    readonly leaderEpoch?: number
  },
): MetadataRecord {
  const liveReplicas = partition.replicas.filter(
    (brokerId) => image.brokers.get(brokerId)?.isFenced === false,
  )
  const leader = liveReplicas[0]
  if (leader === undefined) {
    throw new KafkaError('INVALID_REPLICA_ASSIGNMENT', 'None of the assigned brokers is available')
  }
  return {
    type: 'PartitionRecord',
    partitionId: partition.partition,
    topicId: partition.topicId,
    replicas: [...partition.replicas],
    isr: liveReplicas,
    removingReplicas: [],
    addingReplicas: [],
    leader,
    leaderRecoveryState: 0,
    leaderEpoch: Math.max(partition.leaderEpoch ?? 0, image.restore.record.firstLeaderEpoch),
    partitionEpoch: 0,
    directories: partition.replicas.map((brokerId) => initialDirectoryId(image.brokers.get(brokerId))),
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
  }
}

/** Deletes topics by name or by id. A topic that the request contains twice, in any form, is refused and stays. */
export function deleteTopics(
  image: ClusterImage,
  request: DeleteTopicsRequest,
): Decision<readonly DeleteTopicsResponseResponseInput[]> {
  const entries = [...request.topics, ...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID }))]
  const keyOf = ({ name, topicId }: (typeof entries)[number]) => (name === null ? topicId : `name ${name}`)
  const malformedEntries = entries.filter((entry) => !hasNameOrId(entry))
  const validEntries = entries.filter(hasNameOrId)
  const duplicateKeys = findDuplicates(validEntries.map(keyOf))
  const entriesByKey = new Map(validEntries.map((entry) => [keyOf(entry), entry]))
  const response: DeleteTopicsResponseResponseInput[] = malformedEntries.map((entry) => ({
    ...entry,
    ...errorFields(new KafkaError('INVALID_REQUEST', 'Use either the name or the id of a topic')),
  }))
  const records: MetadataRecord[] = []
  for (const [key, { name, topicId }] of entriesByKey) {
    try {
      if (duplicateKeys.has(key)) throw duplicateTopicError(name ?? topicId)
      const topic = requireTopic(image, name, topicId)
      const result = { name: topic.name, topicId: topic.topicId, errorCode: 0, errorMessage: null }
      if (!entriesByKey.has(name === null ? `name ${topic.name}` : topic.topicId)) {
        records.push({ type: 'RemoveTopicRecord', topicId: topic.topicId })
        response.push(result)
      } else if (name !== null || duplicateKeys.has(`name ${topic.name}`)) {
        // The name and the id get one result together, unless the name has its own.
        response.push({ ...result, ...errorFields(duplicateTopicError(topic.name)) })
      }
    } catch (error) {
      response.push({ name, topicId, ...errorFields(error) })
    }
  }
  return { records, response }
}

function requireTopic(image: ClusterImage, name: string | null, topicId: Uuid): TopicImage {
  if (name !== null) {
    const topic = image.topics.get(name)
    if (topic === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
    return topic
  }
  const topic = image.topics.getById(topicId)
  if (topic === undefined) throw new KafkaError('UNKNOWN_TOPIC_ID')
  return topic
}

/** Adds partitions to topics. */
export function createPartitions(
  image: ClusterImage,
  request: CreatePartitionsRequest,
  settings: Pick<TopicCreationSettings, 'random'>,
): Decision<readonly CreatePartitionsResponseResultInput[]> {
  const records: MetadataRecord[] = []
  const duplicateNames = findDuplicates(request.topics.map(({ name }) => name))
  checkRecordCount(
    request.topics
      .filter(({ name }) => !duplicateNames.has(name))
      .map(({ name, count }) => Math.max(0, count - (image.topics.get(name)?.partitions.length ?? count)))
      .reduce((sum, count) => sum + count, 0),
  )
  const response = onePerName(request.topics).map((topic): CreatePartitionsResponseResultInput => {
    try {
      if (duplicateNames.has(topic.name)) throw duplicateTopicError(topic.name)
      const newPartitionRecords = addPartitions(image, topic, settings.random)
      if (!request.validateOnly) records.push(...newPartitionRecords)
      return { name: topic.name, errorCode: 0, errorMessage: null }
    } catch (error) {
      return { name: topic.name, ...errorFields(error) }
    }
  })
  return { records, response }
}

function addPartitions(
  image: ClusterImage,
  request: CreatePartitionsRequestTopic,
  random: Random,
): readonly MetadataRecord[] {
  const topic = image.topics.get(request.name)
  if (topic === undefined) throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
  const currentCount = topic.partitions.length
  if (request.count === currentCount) {
    throw new KafkaError('INVALID_PARTITIONS', `Topic already has ${currentCount} partition(s).`)
  }
  if (request.count < currentCount) {
    throw new KafkaError(
      'INVALID_PARTITIONS',
      `The topic ${request.name} currently has ${currentCount} partition(s); ${request.count} would not be an increase.`,
    )
  }
  const addedCount = request.count - currentCount
  const firstPartition = topic.partitions[0]
  assert(firstPartition !== undefined, 'a topic has at least one partition')
  const assignments =
    request.assignments === null
      ? placeReplicas({
          brokers: [...image.brokers.values()],
          firstPartition: currentCount,
          partitionCount: addedCount,
          replicationFactor: firstPartition.replicas.length,
          random,
        })
      : validateAssignments(
          image,
          request.assignments.map((assignment) => assignment.brokerIds),
          firstPartition.replicas.length,
        )
  if (assignments.length !== addedCount) {
    throw new KafkaError(
      'INVALID_REPLICA_ASSIGNMENT',
      `The request adds ${addedCount} partitions, but has replica assignments for ${assignments.length} partitions`,
    )
  }
  return assignments.map((replicas, index) =>
    partitionRecord(image, { topicId: topic.topicId, partition: currentCount + index, replicas }),
  )
}

/**
 * Converts a KafkaError to the `errorCode` and `errorMessage` fields of a response. Any error other than KafkaError is
 * a bug and is rethrown.
 */
export function errorFields(error: unknown): { readonly errorCode: number; readonly errorMessage: string } {
  if (!(error instanceof KafkaError)) throw error
  return { errorCode: errorCode(error.errorName), errorMessage: error.message }
}
