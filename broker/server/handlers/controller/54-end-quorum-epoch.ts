import { endQuorumEpoch } from '../../../protocol/generated/end-quorum-epoch.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { toEpochResponse } from './epoch-response.ts'
import { checkSenderIsVoter } from './quorum-checks.ts'
import { controllerHandler } from './services.ts'

/** EndQuorumEpoch (key 54) on the controller's listener, v0-v1: the leader of the quorum resigns. */
export const endQuorumEpochHandler = controllerHandler({
  api: endQuorumEpoch,
  versions: { min: 0, max: 1 },
  handle(request, { services: { controller } }) {
    const partition = request.topics[0]?.partitions[0]
    if (partition === undefined)
      throw new KafkaError('INVALID_REQUEST', 'The request does not contain the metadata partition')
    checkSenderIsVoter(controller, { clusterId: request.clusterId, voterId: partition.leaderId })
    controller.quorum.onEndQuorumEpoch(partition.leaderEpoch)
    return toEpochResponse(controller.quorum, 0)
  },
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})
