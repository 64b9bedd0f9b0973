import type { Disk } from '../../../base/runtime/index.ts'
import { readPartitionMetadata } from '../checkpoint.ts'
import { readRemoteCheckpoint } from './remote-checkpoint.ts'
import { parseManifestNames } from './remote-segment.ts'
import type { RemoteStore } from './remote-store.ts'
import { lacksAllSegments, listSegments } from './stored-segments.ts'

interface StoppedCluster {
  readonly logDirectories: readonly string[]
  /** The topics that exist, or null if they are unknown. */
  readonly topicIds: ReadonlySet<string> | null
}

/**
 * Compares a store with the log directories of stopped brokers. Returns for each partition with a remote part, such as
 * `orders-0`, whether the store contains any of it. Rejects with DiskError or KafkaError.
 */
export async function checkStoredLogs(
  store: RemoteStore,
  disk: Disk,
  { logDirectories, topicIds }: StoppedCluster,
): Promise<Map<string, boolean>> {
  const isStoredByName = new Map<string, boolean>()
  for (const root of logDirectories.filter((each) => disk.exists(each)))
    for (const { name, isDirectory } of disk.list(root)) {
      const partition = /-(\d+)$/.exec(name)?.[1]
      if (!isDirectory || partition === undefined || isStoredByName.get(name)) continue
      const directory = disk.join(root, name)
      const topicId = readPartitionMetadata(disk, directory)
      const segments = parseManifestNames(readRemoteCheckpoint(disk, directory)?.manifestNames ?? [])
      if (topicId === null || segments.length === 0) continue
      // A broker that was down still has the files of the topics that were deleted meanwhile.
      if (topicIds?.has(topicId) === false) continue
      const listing = await listSegments(store, { topicId, partition: Number(partition) })
      isStoredByName.set(name, !lacksAllSegments(listing, segments))
    }
  return isStoredByName
}
