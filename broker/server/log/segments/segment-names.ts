/** File names in a partition directory, in Kafka's format. */

/** The file that contains the topic id of the partition. */
export const PARTITION_METADATA_FILE = 'partition.metadata'
/** The file that contains the start offsets of the leader epochs. */
export const LEADER_EPOCH_FILE = 'leader-epoch-checkpoint'
/** Suffix of a segment file that will be deleted. */
export const DELETED_SUFFIX = '.deleted'

/** Suffix of a file that compaction is writing. After a crash, the file is deleted. */
export const CLEANED_SUFFIX = '.cleaned'
/**
 * Suffix of a fully written cleaned file that is ready to replace old segments. After a crash, log recovery completes
 * the replacement.
 */
export const SWAP_SUFFIX = '.swap'

/** File extensions of a segment. */
export type SegmentFileKind = 'log' | 'index' | 'timeindex' | 'snapshot' | 'txnindex'

/** Returns the name of a segment file: the base offset padded to 20 digits, with `kind` as the extension. */
export function segmentFileName(baseOffset: number, kind: SegmentFileKind): string {
  return `${String(baseOffset).padStart(20, '0')}.${kind}`
}

/**
 * Parses the base offset from a segment file name. Returns null if `name` is not a segment file with the extension
 * `kind`.
 */
export function parseSegmentFileName(name: string, kind: SegmentFileKind): number | null {
  const match = /^(\d{20})\.([a-z]+)$/.exec(name)
  if (match === null || match[2] !== kind) return null
  const baseOffset = Number(match[1])
  return Number.isSafeInteger(baseOffset) ? baseOffset : null
}

/** Name of a partition's directory. */
export function partitionDirectoryName(topic: string, partition: number): string {
  return `${topic}-${partition}`
}

/**
 * Parses the topic and partition from a directory name (see `PartitionFolders`). Returns null for any other directory, including the directories
 * of deleted partitions.
 */
export function parsePartitionDirectoryName(name: string): { topic: string; partition: number } | null {
  const match = /^([a-zA-Z0-9._-]{1,249})(?:\+\d+)?-(0|[1-9]\d{0,9})$/.exec(name)
  if (match?.[1] === undefined) return null
  const partition = Number(match[2])
  return partition <= 0x7fff_ffff ? { topic: match[1], partition } : null
}
