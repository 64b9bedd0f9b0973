import { readShareGroupStateSummary } from '../../protocol/generated/read-share-group-state-summary.ts'
import { brokerHandler } from './services.ts'
import { processSharePartitions } from './share/state-results.ts'

/**
 * ReadShareGroupStateSummary (key 87), v0-v1. A broker sends this request to read the start offsets of a share group.
 */
export const readShareGroupStateSummaryHandler = brokerHandler({
  api: readShareGroupStateSummary,
  versions: { min: 0, max: 1 },
  handle: (request, { services, session }) =>
    processSharePartitions(request, session, {
      process: async (key, { partition }) => ({
        partition,
        ...(await services.share.coordinator.summarize(key)),
      }),
      errorResult: (partition) => ({ partition, stateEpoch: 0, leaderEpoch: 0, startOffset: 0 }),
    }),
})
