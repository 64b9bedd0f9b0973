import { writeShareGroupState } from '../../protocol/generated/write-share-group-state.ts'
import { brokerHandler } from './services.ts'
import { processSharePartitions } from './share/state-results.ts'

/**
 * WriteShareGroupState (key 85), v0-v1. The leader of a share partition sends this request to store the partition's
 * delivery state, for example after acknowledgements.
 */
export const writeShareGroupStateHandler = brokerHandler({
  api: writeShareGroupState,
  versions: { min: 0, max: 1 },
  handle: (request, { services, session }) =>
    processSharePartitions(request, session, {
      process: async (key, { partition, stateBatches, ...change }) => {
        await services.share.coordinator.write(key, { ...change, batches: stateBatches })
        return { partition }
      },
      errorResult: (partition) => ({ partition }),
    }),
})
