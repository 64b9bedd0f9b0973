import { alterReplicaLogDirs } from '../../protocol/generated/alter-replica-log-dirs.ts'
import { errorCode, KafkaError } from '../../protocol/index.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/** AlterReplicaLogDirs (key 34), v1-v2: moves replicas of this broker to another log directory. */
export const alterReplicaLogDirsHandler = brokerHandler({
  api: alterReplicaLogDirs,
  versions: { min: 1, max: 2 },
  handle(request, { services, session }) {
    session.requireCluster('ALTER')
    // As in Kafka, the last directory of a repeated partition applies.
    const moves = request.dirs.flatMap(({ path, topics }) =>
      topics.flatMap(({ name, partitions }) =>
        partitions.map((partitionIndex) => ({ name, partitionIndex, path })),
      ),
    )
    const lastMoves = new Map(moves.map((move) => [`${move.partitionIndex} ${move.name}`, move])).values()
    const movesByTopic = Map.groupBy(lastMoves, ({ name }) => name)
    return {
      results: Array.from(movesByTopic, ([topicName, topicMoves]) => ({
        topicName,
        partitions: topicMoves.map((move) => ({
          partitionIndex: move.partitionIndex,
          errorCode: moveReplica(services, move),
        })),
      })),
    }
  },
  fail: (error, { dirs }) => ({
    results: dirs.flatMap(({ topics }) =>
      topics.map(({ name, partitions }) => ({
        topicName: name,
        partitions: partitions.map((partitionIndex) => ({ partitionIndex, errorCode: error.code })),
      })),
    ),
  }),
})

function moveReplica(
  { replicas, logs }: BrokerServices,
  replica: { readonly name: string; readonly partitionIndex: number; readonly path: string },
): number {
  try {
    if (logs.isCordoned(logs.getByPath(replica.path).path)) return errorCode('INVALID_REPLICA_ASSIGNMENT')
    replicas.moveToDirectory(replica.name, replica.partitionIndex, replica.path)
    return 0
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return errorCode(error.errorName)
  }
}
