/**
 * Creates error responses for requests that the controller processes. Every topic, partition or resource in the request
 * receives the same error. Brokers and controllers use these functions.
 */
import type { AlterConfigsResponseResponse } from '../../protocol/generated/alter-configs.ts'
import type {
  AlterPartitionReassignmentsRequest,
  AlterPartitionReassignmentsResponseInput,
} from '../../protocol/generated/alter-partition-reassignments.ts'
import type {
  CreatePartitionsRequest,
  CreatePartitionsResponseInput,
} from '../../protocol/generated/create-partitions.ts'
import type {
  CreateTopicsRequest,
  CreateTopicsResponseInput,
} from '../../protocol/generated/create-topics.ts'
import type {
  DeleteTopicsRequest,
  DeleteTopicsResponseInput,
} from '../../protocol/generated/delete-topics.ts'
import type {
  ElectLeadersRequest,
  ElectLeadersResponseInput,
} from '../../protocol/generated/elect-leaders.ts'
import { type KafkaError, ZERO_UUID } from '../../protocol/index.ts'

/** Creates the error response of CreateTopics. */
export function failCreateTopics(error: KafkaError, request: CreateTopicsRequest): CreateTopicsResponseInput {
  return { topics: request.topics.map(({ name }) => ({ name, ...errorFields(error), configs: [] })) }
}

/** Creates the error response of DeleteTopics. */
export function failDeleteTopics(error: KafkaError, request: DeleteTopicsRequest): DeleteTopicsResponseInput {
  return {
    responses: topicsToDelete(request).map(({ name, topicId }) => ({ name, topicId, ...errorFields(error) })),
  }
}

/** Creates the error response of CreatePartitions. */
export function failCreatePartitions(
  error: KafkaError,
  request: CreatePartitionsRequest,
): CreatePartitionsResponseInput {
  return { results: request.topics.map(({ name }) => ({ name, ...errorFields(error) })) }
}

/** Creates the error response of AlterConfigs and IncrementalAlterConfigs. */
export function failAlterConfigs(
  error: KafkaError,
  request: {
    readonly resources: readonly { readonly resourceType: number; readonly resourceName: string }[]
  },
): { responses: AlterConfigsResponseResponse[] } {
  return {
    responses: request.resources.map(({ resourceType, resourceName }) => ({
      resourceType,
      resourceName,
      ...errorFields(error),
    })),
  }
}

/** Creates the error response of ElectLeaders. Sets the error at the top level and for each partition. */
export function failElectLeaders(error: KafkaError, request: ElectLeadersRequest): ElectLeadersResponseInput {
  const { errorCode, errorMessage } = errorFields(error)
  return {
    errorCode,
    replicaElectionResults: (request.topicPartitions ?? []).map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions.map((partitionId) => ({ partitionId, errorCode, errorMessage })),
    })),
  }
}

/** Creates the error response of AlterPartitionReassignments. */
export function failAlterReassignments(
  error: KafkaError,
  { topics }: AlterPartitionReassignmentsRequest,
): AlterPartitionReassignmentsResponseInput {
  return {
    ...errorFields(error),
    responses: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...errorFields(error) })),
    })),
  }
}

/**
 * Returns all topics of a DeleteTopics request. Up to v5, the request lists them in `topicNames`. v6 lists them in
 * `topics`.
 */
export function topicsToDelete(request: DeleteTopicsRequest): { name: string | null; topicId: string }[] {
  return [...request.topics, ...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID }))]
}

/** Returns the `errorCode` and `errorMessage` fields for a response. */
export function errorFields(error: KafkaError): { errorCode: number; errorMessage: string } {
  return { errorCode: error.code, errorMessage: error.message }
}
