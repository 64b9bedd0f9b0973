/** The `.loupe` file with which a cluster starts: `loupe cluster --from`, and the library's option `from`. */

import { loadCopy, restoreCopy } from '#broker/launch'
import { type LocalCluster, openCopyFile } from '#broker/server'
import { describeCopy } from '#logic/copies/describe-copy'
import { summarizeCopy } from '../engines/cluster/index.ts'

export type StartCopy = Awaited<ReturnType<typeof openStartCopy>>

/** Checks the file before anything starts. @throws KafkaError. */
export async function openStartCopy(path: string) {
  const file = await openCopyFile(path)
  const { topics, group, registry } = file.manifest
  return {
    topicNames: new Set(topics.map(({ name }) => name)),
    logStarts: topics.flatMap(({ name, partitions }) =>
      partitions.map(({ startOffset }, partition) => ({ topic: name, partition, offset: startOffset })),
    ),
    groupId: group?.id,
    needsRegistry: registry.schemas.length > 0 || registry.highestId > 0,
    /** What the file contains and lacks. A colleague's file must not send escape sequences to the terminal. */
    lines: describeCopy(summarizeCopy(file)).map((line) => line.replace(/\p{Cc}/gu, ' ')),
    load: (cluster: LocalCluster) => loadCopy(cluster, file),
    restore: (cluster: LocalCluster, deleteTopics: (names: readonly string[]) => Promise<void>) =>
      restoreCopy(cluster, file, deleteTopics),
  }
}
