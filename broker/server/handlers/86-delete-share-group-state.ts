import { deleteShareGroupState } from '../../protocol/generated/delete-share-group-state.ts'
import { brokerHandler } from './services.ts'
import { processSharePartitions } from './share/state-results.ts'

/**
 * DeleteShareGroupState (key 86), v0. A broker sends this request to the share coordinator to delete the state of share
 * partitions. The request also succeeds if the state does not exist.
 */
export const deleteShareGroupStateHandler = brokerHandler({
  api: deleteShareGroupState,
  versions: { min: 0, max: 0 },
  handle: (request, { services, session }) =>
    processSharePartitions(request, session, {
      process: async (key, { partition }) => {
        await services.share.coordinator.remove(key)
        return { partition }
      },
      errorResult: (partition) => ({ partition }),
    }),
})
