import { readShareGroupState } from '../../protocol/generated/read-share-group-state.ts'
import { brokerHandler } from './services.ts'
import { processSharePartitions } from './share/state-results.ts'

/**
 * ReadShareGroupState (key 84), v0. The leader of a share partition sends this request to load the partition's state
 * from the share coordinator.
 */
export const readShareGroupStateHandler = brokerHandler({
  api: readShareGroupState,
  versions: { min: 0, max: 0 },
  handle: (request, { services, session }) =>
    processSharePartitions(request, session, {
      process: async (key, { partition, leaderEpoch }) => {
        const { stateEpoch, startOffset, batches } = await services.share.coordinator.read(key, leaderEpoch)
        return { partition, stateEpoch, startOffset, stateBatches: batches }
      },
      errorResult: (partition) => ({ partition, stateEpoch: 0, startOffset: 0, stateBatches: [] }),
    }),
})
