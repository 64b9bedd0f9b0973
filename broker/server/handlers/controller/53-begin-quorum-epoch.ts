import { beginQuorumEpoch } from '../../../protocol/generated/begin-quorum-epoch.ts'
import { errorCode, KafkaError } from '../../../protocol/index.ts'
import { toEpochResponse } from './epoch-response.ts'
import { checkSenderIsVoter } from './quorum-checks.ts'
import { controllerHandler } from './services.ts'

/** BeginQuorumEpoch (key 53) on the controller's listener, v0-v1: a new leader announces itself. */
export const beginQuorumEpochHandler = controllerHandler({
  api: beginQuorumEpoch,
  versions: { min: 0, max: 1 },
  handle(request, { services: { controller } }) {
    const partition = request.topics[0]?.partitions[0]
    if (partition === undefined)
      throw new KafkaError('INVALID_REQUEST', 'The request does not contain the metadata partition')
    checkSenderIsVoter(controller, { clusterId: request.clusterId, voterId: partition.leaderId })
    const isAccepted = controller.quorum.onBeginQuorumEpoch({
      epoch: partition.leaderEpoch,
      leaderId: partition.leaderId,
    })
    return toEpochResponse(controller.quorum, isAccepted ? 0 : errorCode('FENCED_LEADER_EPOCH'))
  },
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})
