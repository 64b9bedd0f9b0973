import { vote } from '../../../protocol/generated/vote.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { METADATA_TOPIC } from '../../metadata/metadata-batches.ts'
import { checkSenderIsVoter } from './quorum-checks.ts'
import { controllerHandler } from './services.ts'

/** Vote (key 52) on the controller's listener, v0-v2: a candidate asks this controller for its vote. */
export const voteHandler = controllerHandler({
  api: vote,
  versions: { min: 0, max: 2 },
  handle(request, { services: { controller } }) {
    const partition = request.topics[0]?.partitions[0]
    if (partition === undefined)
      throw new KafkaError('INVALID_REQUEST', 'The request does not contain the metadata partition')
    checkSenderIsVoter(controller, { clusterId: request.clusterId, voterId: partition.replicaId })
    const vote = controller.quorum.onVoteRequest({
      epoch: partition.replicaEpoch,
      candidateId: partition.replicaId,
      logEnd: { endOffset: partition.lastOffset, lastEpoch: partition.lastOffsetEpoch },
      isPreVote: partition.preVote,
    })
    return {
      errorCode: 0,
      topics: [
        {
          topicName: METADATA_TOPIC,
          partitions: [
            {
              partitionIndex: 0,
              errorCode: 0,
              leaderId: vote.leaderId ?? -1,
              leaderEpoch: vote.epoch,
              voteGranted: vote.isGranted,
            },
          ],
        },
      ],
    }
  },
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})
