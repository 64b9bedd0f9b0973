import { alterPartition } from '../../../protocol/generated/alter-partition.ts'
import { alterPartitions } from '../../controller/isr-commands.ts'
import { controllerHandler } from './services.ts'

/**
 * AlterPartition (key 56) on the controller's listener, v2-v3: partition leaders send this request to change the ISR.
 */
export const alterPartitionHandler = controllerHandler({
  api: alterPartition,
  versions: { min: 2, max: 3 },
  handle: async (request, { services: { controller } }) => ({
    errorCode: 0,
    topics: await controller.submit((image) =>
      alterPartitions(image, request, controller.currentElectionPolicy()),
    ),
  }),
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})
