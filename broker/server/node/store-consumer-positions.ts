import type { Logger } from '../../base/index.ts'
import { type Disk, DiskError } from '../../base/runtime/index.ts'
import { CONSUMER_POSITIONS_FILE, encodeConsumerPositions, libraryOf } from '../../model/index.ts'
import type { GroupCoordinator } from '../group/coordinator.ts'
import type { ReplicaManager } from '../replication/replica-manager.ts'

/** librdkafka numbers the requests to each broker from 1, and the Java client has one counter for all brokers. */
const FIRST_LIBRDKAFKA_CORRELATION_ID = 1

/** Writes the `ConsumerPositions` of a broker that is about to stop. A disk error is only logged. */
export function storeConsumerPositions(
  { replicas, groups }: { readonly replicas: ReplicaManager; readonly groups: GroupCoordinator },
  { disk, directory, logger }: { readonly disk: Disk; readonly directory: string; readonly logger: Logger },
): void {
  const readers = [...replicas.partitions()].flatMap(({ topic, partition, log, readers }) =>
    (readers?.list() ?? []).map(({ clientId, softwareName, lastCorrelationId }) => {
      const library = libraryOf(softwareName)
      const correlationId =
        library === null
          ? -1
          : { java: lastCorrelationId, librdkafka: FIRST_LIBRDKAFKA_CORRELATION_ID }[library]
      return { clientId, correlationId, topic, partition, endOffset: log.highWatermark }
    }),
  )
  const commits = groups.listCommitsWithoutMembers()
  const members = groups.listMembers()
  const path = disk.join(directory, CONSUMER_POSITIONS_FILE)
  try {
    if (readers.length + commits.length + members.length > 0)
      disk.replaceFile(path, Buffer.from(encodeConsumerPositions([{ readers, commits, members }])))
    else if (disk.exists(path)) disk.removeFile(path)
  } catch (error) {
    if (!(error instanceof DiskError)) throw error
    logger.warn('cannot store the positions of the consumers', { reason: error.message })
  }
}
