import { type Disk, DiskError } from '../../base/runtime/index.ts'
import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import { iterateMetadataRecords, METADATA_TOPIC } from './metadata-batches.ts'
import { decodeSnapshot } from './snapshot-format.ts'

/**
 * Returns the ids of the topics of a stopped cluster, from the controller with the most recent log. Returns null if the
 * directories contain no metadata, or if it cannot be read. Changes no file.
 */
export function readStoredTopicIds(disk: Disk, dataDirectories: readonly string[]): Set<string> | null {
  try {
    const [latest] = dataDirectories
      .map((directory) => disk.join(directory, `${METADATA_TOPIC}-0`))
      .filter((directory) => disk.exists(directory))
      .map((directory) => readLog(disk, directory))
      .sort((a, b) => b.epoch - a.epoch || b.endOffset - a.endOffset)
    return latest !== undefined && latest.endOffset > 0 ? latest.topicIds : null
  } catch (error) {
    // The controller reports damaged files when it starts.
    if (error instanceof DiskError || error instanceof KafkaError) return null
    throw error
  }
}

function readLog(disk: Disk, directory: string) {
  const names = disk.list(directory).map(({ name }) => name)
  const read = (name: string) => Buffer.from(disk.readFile(disk.join(directory, name)))
  const topicIds = new Set<string>()
  const apply = (record: MetadataRecord) => {
    if (record.type === 'TopicRecord') topicIds.add(record.topicId)
    if (record.type === 'RemoveTopicRecord') topicIds.delete(record.topicId)
  }
  const snapshotName = names.findLast((name) => /^\d+-\d+\.checkpoint$/.test(name))
  let [endOffset = 0, epoch = 0] = snapshotName?.match(/\d+/g)?.map(Number) ?? []
  if (snapshotName !== undefined) decodeSnapshot(read(snapshotName)).forEach(apply)
  for (const name of names.filter((each) => each.endsWith('.log')))
    for (const entry of iterateMetadataRecords(read(name), endOffset)) {
      apply(entry.record)
      endOffset = entry.offset + 1
      epoch = entry.epoch
    }
  return { topicIds, endOffset, epoch }
}
