import { createPartitions } from '../../../protocol/generated/create-partitions.ts'
import { createPartitions as decide } from '../../controller/topic-commands.ts'
import { failCreatePartitions } from '../failures.ts'
import { controllerHandler } from './services.ts'

/** CreatePartitions (key 37) on the controller's listener, v0-v3. */
export const controllerCreatePartitionsHandler = controllerHandler({
  api: createPartitions,
  versions: { min: 0, max: 3 },
  handle: async (request, { services }) => ({
    results: await services.controller.submit((image) =>
      decide(image, request, services.topicCreationSettings),
    ),
  }),
  fail: failCreatePartitions,
})
