import { initializeShareGroupState } from '../../protocol/generated/initialize-share-group-state.ts'
import { brokerHandler } from './services.ts'
import { processSharePartitions } from './share/state-results.ts'

/**
 * InitializeShareGroupState (key 83), v0. A broker sends this request to the share coordinator to create or reset the
 * state of share partitions.
 */
export const initializeShareGroupStateHandler = brokerHandler({
  api: initializeShareGroupState,
  versions: { min: 0, max: 0 },
  handle: (request, { services, session }) =>
    processSharePartitions(request, session, {
      process: async (key, { partition, stateEpoch, startOffset }) => {
        await services.share.coordinator.initialize(key, { stateEpoch, startOffset })
        return { partition }
      },
      errorResult: (partition) => ({ partition }),
    }),
})
