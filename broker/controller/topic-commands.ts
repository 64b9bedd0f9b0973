/**
 * Commands that create and delete topics and add partitions. The functions are pure: their result depends only on the
 * metadata image and the request. The response has a separate result for each topic.
 */
import { assert } from '../base/assert.ts'
import type { Random } from '../base/random.ts'
import { describeTopicConfigs } from '../config/resolve.ts'
import { initialDirectoryId } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { METADATA_TOPIC } from '../metadata/metadata-batches.ts'
import { checkTopicName, collisionKey } from '../metadata/topic-name.ts'
import type { TopicImage } from '../metadata/topics.ts'
import type {
  CreatePartitionsRequest,
  CreatePartitionsRequestTopic,
  CreatePartitionsResponseResultInput,
} from '../wire/generated/create-partitions.ts'
import type {
  CreateTopicsRequest,
  CreateTopicsRequestTopic,
  CreateTopicsResponseConfigInput,
  CreateTopicsResponseTopicInput,
} from '../wire/generated/create-topics.ts'
import type {
  DeleteTopicsRequest,
  DeleteTopicsResponseResponseInput,
} from '../wire/generated/delete-topics.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'
import { type Uuid, ZERO_UUID } from '../wire/reader.ts'
import { brokerConfigSources, checkConfigLength } from './config-commands.ts'
import type { Decision } from './decision.ts'
import { placeReplicas } from './placement.ts'

/** Maximum number of partitions that one request can create. This limit bounds the memory that a request needs. */
export const MAX_PARTITIONS_PER_REQUEST = 10_000

/** The settings and functions that topic commands need in addition to the request. */
export interface TopicCreationSettings {
  readonly defaultPartitionCount: number
  readonly defaultReplicationFactor: number
  readonly random: Random
  readonly newTopicId: () => Uuid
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
  const occurrencesByName = new Map<string, number>()
  for (const topic of request.topics)
    occurrencesByName.set(topic.name, (occurrencesByName.get(topic.name) ?? 0) + 1)
  let remainingPartitionLimit = MAX_PARTITIONS_PER_REQUEST

  const response = request.topics.map((topic): CreateTopicsResponseTopicInput => {
    try {
      if ((occurrencesByName.get(topic.name) ?? 0) > 1) {
        throw new KafkaError('INVALID_REQUEST', `Topic ${topic.name} appears more than once in the request`)
      }
      const createdTopic = createTopic(topic, {
        image,
        settings,
        namesByCollisionKey,
        remainingPartitionLimit,
      })
      namesByCollisionKey.set(collisionKey(topic.name), topic.name)
      remainingPartitionLimit -= createdTopic.partitionCount
      if (!request.validateOnly) records.push(...createdTopic.records)
      return {
        name: topic.name,
        topicId: request.validateOnly ? ZERO_UUID : createdTopic.topicId,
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
  return { records, response }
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
      value: config.value,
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
    readonly remainingPartitionLimit: number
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
  const topicId = settings.newTopicId()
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
      ...assignments.map((replicas, partition) => partitionRecord(image, { topicId, partition, replicas })),
    ],
  }
}

/** @throws KafkaError INVALID_REQUEST for a duplicate config, or INVALID_CONFIG for an invalid one. */
function validateConfigs(
  topic: CreateTopicsRequestTopic,
  settings: TopicCreationSettings,
): Map<string, string> {
  const requestedConfigs = new Map(topic.configs.map((config) => [config.name, config.value]))
  if (requestedConfigs.size < topic.configs.length) {
    throw new KafkaError('INVALID_REQUEST', `A config of topic ${topic.name} appears more than once`)
  }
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
    readonly remainingPartitionLimit: number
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
    if (topic.assignments.length > context.remainingPartitionLimit) throw tooManyPartitionsError()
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
  const partitionCount = topic.numPartitions === -1 ? settings.defaultPartitionCount : topic.numPartitions
  if (partitionCount <= 0)
    throw new KafkaError('INVALID_PARTITIONS', 'Number of partitions must be larger than 0.')
  if (partitionCount > context.remainingPartitionLimit) throw tooManyPartitionsError()
  const replicationFactor =
    topic.replicationFactor === -1 ? settings.defaultReplicationFactor : topic.replicationFactor
  if (replicationFactor <= 0) {
    throw new KafkaError('INVALID_REPLICATION_FACTOR', 'Replication factor must be larger than 0.')
  }
  return placeReplicas({
    brokers: [...image.brokers.values()],
    firstPartition: 0,
    partitionCount,
    replicationFactor,
    random: settings.random,
  })
}

function tooManyPartitionsError(): KafkaError {
  return new KafkaError(
    'POLICY_VIOLATION',
    `One request can create at most ${MAX_PARTITIONS_PER_REQUEST} partitions`,
  )
}

/** @throws KafkaError INVALID_REPLICA_ASSIGNMENT. */
function validateAssignments(
  image: ClusterImage,
  assignments: readonly (readonly number[])[],
  replicationFactor = assignments[0]?.length ?? 0,
): readonly (readonly number[])[] {
  for (const replicas of assignments) {
    if (replicas.length === 0)
      throw new KafkaError('INVALID_REPLICA_ASSIGNMENT', 'A partition has no replicas')
    if (replicas.length !== replicationFactor) {
      throw new KafkaError(
        'INVALID_REPLICA_ASSIGNMENT',
        'All partitions must have the same number of replicas',
      )
    }
    if (new Set(replicas).size !== replicas.length) {
      throw new KafkaError(
        'INVALID_REPLICA_ASSIGNMENT',
        'The replica list of a partition contains a broker more than once',
      )
    }
    const unregisteredBrokerId = replicas.find((brokerId) => !image.brokers.has(brokerId))
    if (unregisteredBrokerId !== undefined) {
      throw new KafkaError('INVALID_REPLICA_ASSIGNMENT', `Broker ${unregisteredBrokerId} is not registered`)
    }
  }
  return assignments
}

/** Creates the PartitionRecord for a new partition. All live replicas start in the ISR, because the log is empty. */
function partitionRecord(
  image: ClusterImage,
  partition: { readonly topicId: Uuid; readonly partition: number; readonly replicas: readonly number[] },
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
    leaderEpoch: 0,
    partitionEpoch: 0,
    directories: partition.replicas.map((brokerId) => initialDirectoryId(image.brokers.get(brokerId))),
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
  }
}

/** Deletes topics by name or by id. */
export function deleteTopics(
  image: ClusterImage,
  request: DeleteTopicsRequest,
): Decision<readonly DeleteTopicsResponseResponseInput[]> {
  const requestedTopics =
    request.topics.length > 0
      ? request.topics
      : request.topicNames.map((name) => ({ name: name as string | null, topicId: ZERO_UUID }))
  const records: MetadataRecord[] = []
  const seenTopicIds = new Set<Uuid>()
  const response = requestedTopics.map(({ name, topicId }): DeleteTopicsResponseResponseInput => {
    try {
      const topic = requireTopic(image, name, topicId)
      if (seenTopicIds.has(topic.topicId))
        throw new KafkaError('INVALID_REQUEST', 'The request contains the topic more than once')
      seenTopicIds.add(topic.topicId)
      records.push({ type: 'RemoveTopicRecord', topicId: topic.topicId })
      return { name: topic.name, topicId: topic.topicId, errorCode: 0, errorMessage: null }
    } catch (error) {
      return { name, topicId, ...errorFields(error) }
    }
  })
  return { records, response }
}

function requireTopic(image: ClusterImage, name: string | null, topicId: Uuid): TopicImage {
  if (name !== null && topicId !== ZERO_UUID) {
    throw new KafkaError('INVALID_REQUEST', 'Use either the name or the id of a topic, not both')
  }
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
  const occurrencesByName = new Map<string, number>()
  for (const topic of request.topics)
    occurrencesByName.set(topic.name, (occurrencesByName.get(topic.name) ?? 0) + 1)
  let remainingPartitionLimit = MAX_PARTITIONS_PER_REQUEST
  const response = request.topics.map((topic): CreatePartitionsResponseResultInput => {
    try {
      if ((occurrencesByName.get(topic.name) ?? 0) > 1) {
        throw new KafkaError('INVALID_REQUEST', `Topic ${topic.name} appears more than once in the request`)
      }
      const newPartitionRecords = addPartitions(image, topic, {
        random: settings.random,
        remainingPartitionLimit,
      })
      remainingPartitionLimit -= newPartitionRecords.length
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
  { random, remainingPartitionLimit }: { readonly random: Random; readonly remainingPartitionLimit: number },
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
  if (addedCount > remainingPartitionLimit) {
    throw new KafkaError(
      'INVALID_PARTITIONS',
      `One request can add at most ${MAX_PARTITIONS_PER_REQUEST} partitions`,
    )
  }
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
