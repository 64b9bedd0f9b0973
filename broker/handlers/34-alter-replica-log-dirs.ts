import { alterReplicaLogDirs } from '../wire/generated/alter-replica-log-dirs.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/** AlterReplicaLogDirs (key 34), v1-v2: moves replicas of this broker to another log directory. */
export const alterReplicaLogDirsHandler = brokerHandler({
  api: alterReplicaLogDirs,
  versions: { min: 1, max: 2 },
  handle(request, { services, session }) {
    session.requireCluster('ALTER')
    const resultsByTopic = new Map<string, { partitionIndex: number; errorCode: number }[]>()
    for (const { path, topics: requestedTopics } of request.dirs) {
      for (const { name, partitions } of requestedTopics) {
        const partitionResults = resultsByTopic.get(name) ?? []
        resultsByTopic.set(name, partitionResults)
        for (const partitionIndex of partitions) {
          partitionResults.push({
            partitionIndex,
            errorCode: moveReplica(services, { name, partitionIndex, path }),
          })
        }
      }
    }
    return { results: [...resultsByTopic].map(([topicName, partitions]) => ({ topicName, partitions })) }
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
  { replicas }: BrokerServices,
  replica: { readonly name: string; readonly partitionIndex: number; readonly path: string },
): number {
  try {
    replicas.moveToDirectory(replica.name, replica.partitionIndex, replica.path)
    return 0
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return errorCode(error.errorName)
  }
}
