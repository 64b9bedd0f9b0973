import {
  type DescribeLogDirsResponsePartitionInput,
  type DescribeLogDirsResponseResultInput,
  type DescribeLogDirsResponseTopicInput,
  describeLogDirs,
} from '../../protocol/generated/describe-log-dirs.ts'
import { errorCode, KafkaError } from '../../protocol/index.ts'
import type { LogDirectory } from '../log/directories/log-directories.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/**
 * DescribeLogDirs (key 35), v1-v5: for each log directory, returns the size of each replica and the available disk
 * space.
 */
export const describeLogDirsHandler = brokerHandler({
  api: describeLogDirs,
  versions: { min: 1, max: 5 },
  async handle(request, { services, session }) {
    session.requireCluster('DESCRIBE')
    // The log of a new partition might not be open yet. A request for all topics waits until all logs are open. If the
    // request lists partitions, `find` opens their logs without waiting for the logs of other partitions.
    if (request.topics === null) await services.replicas.whenUpToDate()
    for (const { topic, partitions } of request.topics ?? []) {
      for (const partition of partitions) services.replicas.find(topic, partition)
    }
    const requestedPartitions =
      request.topics === null
        ? null
        : new Set(
            request.topics.flatMap(({ topic, partitions }) => partitions.map((index) => `${index} ${topic}`)),
          )
    const isRequested = ({ topic, partition }: PartitionLog) =>
      requestedPartitions === null || requestedPartitions.has(`${partition} ${topic}`)
    return {
      errorCode: 0,
      results: services.logs.all.map((directory) => describeDirectory(directory, services, isRequested)),
    }
  },
  fail: (error) => ({ errorCode: error.code, results: [] }),
})

function describeDirectory(
  { path, manager }: LogDirectory,
  services: BrokerServices,
  isRequested: (log: PartitionLog) => boolean,
): DescribeLogDirsResponseResultInput {
  const storageErrorResult = { errorCode: errorCode('KAFKA_STORAGE_ERROR'), logDir: path, topics: [] }
  if (manager === null) return storageErrorResult
  try {
    const { totalBytes, usableBytes } = manager.diskSpace()
    const topics = new Map<string, DescribeLogDirsResponsePartitionInput[]>()
    const addReplica = (log: PartitionLog, isFutureKey: boolean) => {
      const partitions = topics.getOrInsert(log.topic, [])
      partitions.push({
        partitionIndex: log.partition,
        partitionSize: log.sizeBytes,
        offsetLag: isFutureKey
          ? futureReplicaLag(log, services)
          : Math.max(0, log.highWatermark - log.logEndOffset),
        isFutureKey,
      })
    }
    for (const log of manager.logs()) if (isRequested(log)) addReplica(log, false)
    for (const log of manager.futureLogs.logs()) if (isRequested(log)) addReplica(log, true)
    return {
      errorCode: 0,
      logDir: path,
      topics: [...topics].map(toSortedTopicResult),
      totalBytes,
      usableBytes,
      isCordoned: services.logs.isCordoned(path),
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return storageErrorResult
  }
}

/** The number of records that the future replica has not copied yet. */
function futureReplicaLag(futureLog: PartitionLog, { replicas }: BrokerServices): number {
  const currentReplica = replicas.find(futureLog.topic, futureLog.partition)
  return currentReplica === undefined
    ? 0
    : Math.max(0, currentReplica.log.logEndOffset - futureLog.logEndOffset)
}

function toSortedTopicResult([name, partitions]: [
  string,
  DescribeLogDirsResponsePartitionInput[],
]): DescribeLogDirsResponseTopicInput {
  return { name, partitions: partitions.sort((a, b) => a.partitionIndex - b.partitionIndex) }
}
