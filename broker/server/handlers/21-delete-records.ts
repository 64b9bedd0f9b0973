import { deleteRecords } from '../../protocol/generated/delete-records.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { Partition } from '../replication/partition.ts'
import { isInternalTopic } from './internal-topics.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/** The low watermark in an error response. */
const NO_LOW_WATERMARK = -1

/**
 * DeleteRecords (key 21), v0-v2: advances the log start offset of partitions that this broker leads. Offset
 * -1 means the high watermark.
 */
export const deleteRecordsHandler = brokerHandler({
  api: deleteRecords,
  versions: { min: 0, max: 2 },
  async handle(request, { services, session }) {
    // If the request repeats a partition, its last offset counts.
    const offsetsByTopic = new Map<string, Map<number, number>>()
    for (const { name, partitions } of request.topics)
      for (const { partitionIndex, offset } of partitions)
        offsetsByTopic.set(
          name,
          (offsetsByTopic.get(name) ?? new Map<number, number>()).set(partitionIndex, offset),
        )
    const topics = [...offsetsByTopic].map(async ([name, offsets]) => ({
      name,
      partitions: await Promise.all(
        [...offsets].map(([partitionIndex, offset]) =>
          deleteRecordsBefore(services, {
            session,
            name,
            partitionIndex,
            offset,
            timeoutMs: request.timeoutMs,
          }),
        ),
      ),
    }))
    return { topics: await Promise.all(topics) } // concurrency is bounded by the request size
  },
})

async function deleteRecordsBefore(
  services: BrokerServices,
  deletion: {
    readonly session: Session
    readonly name: string
    readonly partitionIndex: number
    readonly offset: number
    readonly timeoutMs: number
  },
) {
  const { partitionIndex } = deletion
  try {
    deletion.session.require('DELETE', 'TOPIC', deletion.name)
    if (isInternalTopic(deletion.name)) {
      throw new KafkaError(
        'INVALID_TOPIC_EXCEPTION',
        `Records of internal topic ${deletion.name} cannot be deleted`,
      )
    }
    const partition = services.replicas.get(deletion.name, partitionIndex)
    const logStartOffset = partition.deleteRecordsBefore(deletion.offset)
    await waitForFollowers(services, { partition, logStartOffset, timeoutMs: deletion.timeoutMs })
    return { partitionIndex, lowWatermark: logStartOffset, errorCode: 0 }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { partitionIndex, lowWatermark: NO_LOW_WATERMARK, errorCode: error.code }
  }
}

/**
 * Resolves when all online replicas have reached this log start offset. Rejects with KafkaError after the timeout, or
 * if the leader changes.
 */
function waitForFollowers(
  services: BrokerServices,
  {
    partition,
    logStartOffset,
    timeoutMs,
  }: { readonly partition: Partition; readonly logStartOffset: number; readonly timeoutMs: number },
): Promise<void> {
  const { leaderEpoch } = partition
  const hasLeaderChanged = () => !partition.isLeader || partition.leaderEpoch !== leaderEpoch
  if (partition.lowWatermark >= logStartOffset) return Promise.resolve()
  return new Promise((resolve, reject) => {
    services.replicas.wait(
      {
        canComplete: () => partition.lowWatermark >= logStartOffset || hasLeaderChanged(),
        complete: () => {
          if (hasLeaderChanged()) reject(new KafkaError('NOT_LEADER_OR_FOLLOWER'))
          else if (partition.lowWatermark >= logStartOffset) resolve()
          else reject(new KafkaError('REQUEST_TIMED_OUT', 'Not all replicas have deleted the records yet'))
        },
      },
      { partitions: [partition], maxWaitMs: timeoutMs },
    )
  })
}
