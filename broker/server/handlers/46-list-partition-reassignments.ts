import { listPartitionReassignments } from '../../protocol/generated/list-partition-reassignments.ts'
import { listReassignments } from '../metadata/reassignments.ts'
import { brokerHandler } from './services.ts'

/** ListPartitionReassignments (key 46), v0. Reads this broker's metadata image. */
export const listPartitionReassignmentsHandler = brokerHandler({
  api: listPartitionReassignments,
  versions: { min: 0, max: 0 },
  handle(request, { services, session }) {
    session.requireCluster('DESCRIBE')
    return { errorCode: 0, topics: listReassignments(services.image, request) }
  },
  fail: (error, { topics }) => ({
    errorCode: error.code,
    errorMessage: error.message,
    topics: (topics ?? []).map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({
        partitionIndex,
        replicas: [],
        addingReplicas: [],
        removingReplicas: [],
      })),
    })),
  }),
})
