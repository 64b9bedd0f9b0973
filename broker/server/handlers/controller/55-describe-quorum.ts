import { type DescribeQuorumRequest, describeQuorum } from '../../../protocol/generated/describe-quorum.ts'
import { errorCode, KafkaError, ZERO_UUID } from '../../../protocol/index.ts'
import { METADATA_TOPIC } from '../../metadata/metadata-batches.ts'
import { controllerHandler } from './services.ts'

const UNKNOWN = -1

/**
 * DescribeQuorum (key 55) on the controller's listener, v0-v2: returns the leader, the voters and the
 * replication progress of each voter and observer.
 */
export const controllerDescribeQuorumHandler = controllerHandler({
  api: describeQuorum,
  versions: { min: 0, max: 2 },
  handle({ topics }, { services, session }) {
    if (!asksForMetadataLog(topics)) return { errorCode: 0, topics: topics.map(unknownTopic) }
    const { controller, clock } = services
    const { quorum } = controller
    if (!quorum.isLeader) throw new KafkaError('NOT_LEADER_OR_FOLLOWER')
    const nowMs = clock.nowMs()
    const monotonicNowMs = clock.monotonicMs()
    const toWallClockMs = (monotonicMs: number) =>
      Number.isFinite(monotonicMs) ? Math.round(nowMs - (monotonicNowMs - monotonicMs)) : UNKNOWN
    return {
      errorCode: 0,
      topics: [
        {
          topicName: METADATA_TOPIC,
          partitions: [
            {
              partitionIndex: 0,
              errorCode: 0,
              leaderId: quorum.leaderId ?? UNKNOWN,
              leaderEpoch: quorum.epoch,
              highWatermark: quorum.highWatermark,
              currentVoters: quorum.voters.map((replicaId) => {
                const progress = quorum.voterProgress(replicaId)
                const isSelf = replicaId === quorum.nodeId
                return {
                  replicaId,
                  replicaDirectoryId: ZERO_UUID,
                  logEndOffset: isSelf ? quorum.log.logEndOffset : (progress?.endOffset ?? UNKNOWN),
                  lastFetchTimestamp: isSelf
                    ? nowMs
                    : toWallClockMs(progress?.lastFetchMs ?? Number.NEGATIVE_INFINITY),
                  lastCaughtUpTimestamp: isSelf
                    ? nowMs
                    : toWallClockMs(progress?.lastCaughtUpMs ?? Number.NEGATIVE_INFINITY),
                }
              }),
              observers: [...quorum.observers()].map(([replicaId, progress]) => ({
                replicaId,
                replicaDirectoryId: ZERO_UUID,
                logEndOffset: progress.endOffset,
                lastFetchTimestamp: toWallClockMs(progress.lastFetchMs),
                lastCaughtUpTimestamp: toWallClockMs(progress.lastCaughtUpMs),
              })),
            },
          ],
        },
      ],
      nodes: services.voters().map(({ nodeId, host, port }) => ({
        nodeId,
        listeners: [{ name: session.listener, host, port }],
      })),
    }
  },
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})

function asksForMetadataLog([topic, ...otherTopics]: DescribeQuorumRequest['topics']): boolean {
  if (topic?.topicName !== METADATA_TOPIC || otherTopics.length > 0) return false
  return topic.partitions.length === 1 && topic.partitions[0]?.partitionIndex === 0
}

function unknownTopic({ topicName, partitions }: DescribeQuorumRequest['topics'][number]) {
  return {
    topicName,
    partitions: partitions.map(({ partitionIndex }) => ({
      partitionIndex,
      errorCode: errorCode('UNKNOWN_TOPIC_OR_PARTITION'),
      leaderId: 0,
      leaderEpoch: 0,
      highWatermark: 0,
      currentVoters: [],
      observers: [],
    })),
  }
}
