import { alterPartitionReassignments } from '../../../protocol/generated/alter-partition-reassignments.ts'
import { alterReassignments } from '../../controller/reassignment-commands.ts'
import { failAlterReassignments } from '../failures.ts'
import { controllerHandler } from './services.ts'

/** AlterPartitionReassignments (key 45) on the controller's listener, v0-v1. */
export const controllerAlterPartitionReassignmentsHandler = controllerHandler({
  api: alterPartitionReassignments,
  versions: { min: 0, max: 1 },
  handle: async (request, { services: { controller } }) => ({
    errorCode: 0,
    allowReplicationFactorChange: request.allowReplicationFactorChange || request.topics.length === 0, // as in Kafka
    responses: await controller.submit((image) =>
      alterReassignments(image, request, controller.currentElectionPolicy()),
    ),
  }),
  fail: failAlterReassignments,
})
