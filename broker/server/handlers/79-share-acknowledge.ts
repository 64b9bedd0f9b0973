import { shareAcknowledge } from '../../protocol/generated/share-acknowledge.ts'
import { KafkaError } from '../../protocol/index.ts'
import { FINAL_EPOCH, INITIAL_EPOCH } from '../share/share-sessions.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'
import { acknowledgeAuthorizedPartitions } from './share/access.ts'
import { parseRequestedPartitions, parseSessionMember } from './share/member.ts'
import {
  endpointsOfLeaders,
  groupByTopicId,
  leaderHint,
  NO_LEADER_HINT,
} from './share/partition-responses.ts'

/**
 * ShareAcknowledge (key 79), v1-v2: a member of a share group acknowledges records. The broker responds after the new
 * delivery state is stored. If any acknowledgement for a partition is invalid, the broker applies none of the
 * acknowledgements for that partition.
 */
export const shareAcknowledgeHandler = brokerHandler({
  api: shareAcknowledge,
  versions: { min: 1, max: 2 },
  async handle(request, context) {
    const { services } = context
    requireFeature(services.image, 'share.version')
    const member = parseSessionMember(request, context.session)
    const { shareSessionEpoch: epoch } = request
    if (epoch === INITIAL_EPOCH) throw new KafkaError('INVALID_SHARE_SESSION_EPOCH')
    if (epoch === FINAL_EPOCH) services.share.sessions.require(member)
    else services.share.sessions.update(member, epoch, { addedPartitions: [], removedPartitions: [] })
    const acknowledgeResults = await acknowledgeAuthorizedPartitions(context, {
      member,
      requestedPartitions: parseRequestedPartitions(request.topics),
      allowsRenew: request.isRenewAck,
    })
    if (epoch === FINAL_EPOCH) await services.share.closeSession(member)
    const partitionEntries = acknowledgeResults.map(({ partition, error }) => {
      const leader = leaderHint(partition, error, services)
      return {
        partition,
        leader,
        partitionResponse: {
          partitionIndex: partition.partition,
          errorCode: error?.code ?? 0,
          errorMessage: error?.message ?? null,
          currentLeader: leader ?? NO_LEADER_HINT,
        },
      }
    })
    return {
      errorCode: 0,
      acquisitionLockTimeoutMs: services.share.getGroupConfig(member.groupId).recordLockDurationMs,
      responses: groupByTopicId(partitionEntries),
      nodeEndpoints: endpointsOfLeaders(
        partitionEntries.map(({ leader }) => leader),
        context,
      ),
    }
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message, responses: [], nodeEndpoints: [] }),
})
