import { METADATA_TOPIC } from '../../metadata/metadata-batches.ts'
import { beginQuorumEpoch } from '../../wire/generated/begin-quorum-epoch.ts'
import { errorCode, KafkaError } from '../../wire/kafka-error.ts'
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
    const partitionErrorCode = isAccepted ? 0 : errorCode('FENCED_LEADER_EPOCH')
    const { leaderId, epoch } = controller.quorum
    return {
      errorCode: 0,
      topics: [
        {
          topicName: METADATA_TOPIC,
          partitions: [
            {
              partitionIndex: 0,
              errorCode: partitionErrorCode,
              leaderId: leaderId ?? -1,
              leaderEpoch: epoch,
            },
          ],
        },
      ],
    }
  },
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})
