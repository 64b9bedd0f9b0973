import { type Disk, DiskError } from '../../base/runtime/index.ts'
import { PARTITION_METADATA_FILE } from './segments/segment-names.ts'

/**
 * Reads and writes the small text files of a log directory. These are the offset checkpoints,
 * `leader-epoch-checkpoint`, `partition.metadata` and `meta.properties`. They use Kafka's formats. The broker ignores
 * corrupt files. This is safe, because the log itself contains all acknowledged data.
 */

const CHECKPOINT_VERSION = 0
/** Maximum number of lines in a checkpoint file. The file has one line per replica on the broker. */
const MAX_CHECKPOINT_LINES = 1_000_000

/** The file with the recovery point of each partition. All records below the recovery point are synced to disk. */
export const RECOVERY_POINT_FILE = 'recovery-point-offset-checkpoint'
/** The file with the log start offset of each partition. */
export const LOG_START_OFFSET_FILE = 'log-start-offset-checkpoint'
/** The file with the first dirty (not yet compacted) offset of each partition. */
export const CLEANER_OFFSET_FILE = 'cleaner-offset-checkpoint'
/** The file with the high watermark of each partition. */
export const HIGH_WATERMARK_FILE = 'replication-offset-checkpoint'
/** This file exists only after a clean shutdown. */
export const CLEAN_SHUTDOWN_FILE = '.kafka_cleanshutdown'
/** The file that identifies the log directory, its node and its cluster. */
export const META_PROPERTIES_FILE = 'meta.properties'

/** Returns the content of an offset checkpoint. */
export function formatOffsetCheckpoint(offsets: Iterable<readonly [string, number]>): string {
  const lines: string[] = []
  for (const [name, offset] of offsets) {
    const separatorIndex = name.lastIndexOf('-')
    lines.push(`${name.slice(0, separatorIndex)} ${name.slice(separatorIndex + 1)} ${offset}`)
  }
  return `${CHECKPOINT_VERSION}\n${lines.length}\n${lines.map((line) => `${line}\n`).join('')}`
}

/** Parses an offset checkpoint into offsets by `topic-partition` name. Returns null if the text is corrupt. */
export function parseOffsetCheckpoint(text: string): Map<string, number> | null {
  const rows = parseRows(text, 3)
  if (rows === null) return null
  const offsets = new Map<string, number>()
  for (const [topic, partition, offset] of rows) {
    const value = parseWholeNumber(offset)
    if (topic === undefined || parseWholeNumber(partition) === null || value === null) return null
    offsets.set(`${topic}-${partition}`, value)
  }
  return offsets
}

/** An entry of `leader-epoch-checkpoint`. */
export interface EpochEntry {
  readonly epoch: number
  readonly startOffset: number
}

/** Returns the content of `leader-epoch-checkpoint`. */
export function formatEpochCheckpoint(entries: readonly EpochEntry[]): string {
  const lines = entries.map((entry) => `${entry.epoch} ${entry.startOffset}\n`)
  return `${CHECKPOINT_VERSION}\n${lines.length}\n${lines.join('')}`
}

/**
 * Parses `leader-epoch-checkpoint`. Returns null if the text is corrupt, or if the epochs or start offsets do not
 * increase.
 */
export function parseEpochCheckpoint(text: string): EpochEntry[] | null {
  const rows = parseRows(text, 2)
  if (rows === null) return null
  const entries: EpochEntry[] = []
  for (const row of rows) {
    const epoch = parseWholeNumber(row[0])
    const startOffset = parseWholeNumber(row[1])
    if (epoch === null || startOffset === null) return null
    const previousEntry = entries.at(-1)
    if (
      previousEntry !== undefined &&
      (previousEntry.epoch >= epoch || previousEntry.startOffset >= startOffset)
    )
      return null
    entries.push({ epoch, startOffset })
  }
  return entries
}

/** Writes `partition.metadata`, which contains the topic id of the partition directory. */
export function writePartitionMetadata(disk: Disk, directory: string, topicId: string): void {
  replaceWithoutSync(disk, disk.join(directory, PARTITION_METADATA_FILE), `version: 0\ntopic_id: ${topicId}`)
}

/** Reads the topic id of a partition directory. Returns null when the file is missing or corrupt. */
export function readPartitionMetadata(disk: Disk, directory: string): string | null {
  const text = readTextIfExists(disk, disk.join(directory, PARTITION_METADATA_FILE))
  const match = text === null ? null : /^version: 0\r?\ntopic_id: ([A-Za-z0-9_-]{22})\s*$/.exec(text)
  return match?.[1] ?? null
}

/** The content of `meta.properties`, which identifies the log directory, its node and its cluster. */
export interface MetaProperties {
  readonly clusterId: string
  readonly nodeId: number
  readonly directoryId: string
}

/** Writes `meta.properties`. @throws DiskError. */
export function writeMetaProperties(disk: Disk, directory: string, properties: MetaProperties): void {
  const text =
    `version=1\ncluster.id=${properties.clusterId}\n` +
    `node.id=${properties.nodeId}\ndirectory.id=${properties.directoryId}\n`
  disk.replaceFile(disk.join(directory, META_PROPERTIES_FILE), Buffer.from(text))
}

/**
 * Reads `meta.properties`. Returns null when the file or one of the properties is missing.
 * @throws DiskError other than NOT_FOUND.
 */
export function readMetaProperties(disk: Disk, directory: string): MetaProperties | null {
  const text = readTextIfExists(disk, disk.join(directory, META_PROPERTIES_FILE))
  if (text === null) return null
  const values = new Map<string, string>()
  for (const line of text.split(/\r?\n/)) {
    const separatorIndex = line.indexOf('=')
    if (separatorIndex > 0 && !line.startsWith('#'))
      values.set(line.slice(0, separatorIndex).trim(), line.slice(separatorIndex + 1).trim())
  }
  const clusterId = values.get('cluster.id')
  const nodeId = parseWholeNumber(values.get('node.id'))
  const directoryId = values.get('directory.id')
  if (values.get('version') !== '1' || clusterId === undefined) return null
  return nodeId === null || directoryId === undefined ? null : { clusterId, nodeId, directoryId }
}

/** Reads a text file. Returns null when it does not exist. @throws DiskError other than NOT_FOUND. */
export function readTextIfExists(disk: Disk, path: string): string | null {
  try {
    return Buffer.from(disk.readFile(path)).toString('utf8')
  } catch (error) {
    if (error instanceof DiskError && error.code === 'NOT_FOUND') return null
    throw error
  }
}

/**
 * Replaces a file without an fsync. After a power failure, the file can be corrupt. Use this function only for files
 * that the broker can rebuild. Syncing one file per partition would make startup much slower.
 */
export function replaceWithoutSync(disk: Disk, path: string, content: string | Uint8Array): void {
  const temporaryPath = `${path}.tmp`
  disk.removeFile(temporaryPath)
  const file = disk.open(temporaryPath, { create: true })
  try {
    file.write([typeof content === 'string' ? Buffer.from(content) : content], 0)
  } finally {
    file.close()
  }
  disk.rename(temporaryPath, path)
}

function parseRows(text: string, columnCount: number): string[][] | null {
  const lines = text.split(/\r?\n/)
  // Without the last line break, a power failure may have cut off digits.
  if (lines[0] !== String(CHECKPOINT_VERSION) || lines.at(-1) !== '') return null
  const declaredRowCount = parseWholeNumber(lines[1])
  if (declaredRowCount === null || declaredRowCount > MAX_CHECKPOINT_LINES) return null
  const rows: string[][] = []
  for (const line of lines.slice(2)) {
    if (line === '') continue
    const row = line.split(' ')
    if (row.length !== columnCount) return null
    rows.push(row)
  }
  return rows.length === declaredRowCount ? rows : null
}

function parseWholeNumber(text: string | undefined): number | null {
  if (text === undefined || !/^\d{1,16}$/.test(text)) return null
  const value = Number(text)
  return Number.isSafeInteger(value) ? value : null
}
