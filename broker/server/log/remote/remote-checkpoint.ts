/**
 * The file in a partition directory that describes the log below its first local segment. It is synced before a local
 * segment is deleted, because recovery cannot rebuild its content from the remaining segments.
 */
import type { Disk } from '../../../base/runtime/index.ts'
import { replaceWithoutSync } from '../checkpoint.ts'
import type { LeaderEpochs } from '../leader-epochs.ts'
import { segmentFileName } from '../segments/segment-names.ts'
import type { LogState } from './remote-segment.ts'
import { sealJson, unsealJson } from './sealed-json.ts'

const FILE_NAME = 'remote-log-checkpoint'

/** The remote part of a log, and the state of the log at `localStartOffset`. */
export interface RemoteCheckpoint extends LogState {
  readonly logStartOffset: number
  /** The base offset of the first local segment. */
  readonly localStartOffset: number
  readonly manifestNames: readonly string[]
}

interface LogFiles {
  readonly disk: Disk
  readonly directory: string
  readonly epochs: LeaderEpochs
}

/** Null empties the file, because a power failure could undo its removal. @throws DiskError. */
export function writeRemoteCheckpoint(
  { disk, directory }: LogFiles,
  checkpoint: RemoteCheckpoint | null,
): void {
  disk.replaceFile(disk.join(directory, FILE_NAME), sealJson({ checkpoint }))
}

/** Returns null for a log without a remote part. @throws DiskError, KafkaError CORRUPT_MESSAGE. */
export function readRemoteCheckpoint(disk: Disk, directory: string): RemoteCheckpoint | null {
  const path = disk.join(directory, FILE_NAME)
  if (!disk.exists(path)) return null
  // The cast is safe, because the version and the checksum match.
  const { checkpoint } = unsealJson(Buffer.from(disk.readFile(path)), path) as {
    checkpoint: RemoteCheckpoint | null
  }
  return checkpoint
}

/**
 * Reads the checkpoint, and makes the other files agree with it. Call it before the segments are loaded.
 * @throws DiskError, KafkaError CORRUPT_MESSAGE.
 */
export function recoverRemoteCheckpoint(files: LogFiles): RemoteCheckpoint | null {
  const { disk, directory } = files
  const checkpoint = readRemoteCheckpoint(disk, directory)
  if (checkpoint === null) return null
  const firstName = segmentFileName(checkpoint.localStartOffset, 'log')
  const entries = disk.list(directory).filter(({ name }) => /^\d{20}\./.test(name))
  // If a power failure has emptied the first segment, the later ones follow a gap.
  const hasFirstSegment = entries.some(({ name, sizeBytes }) => name === firstName && sizeBytes > 0)
  for (const { name } of entries) {
    if (!hasFirstSegment || Number.parseInt(name, 10) < checkpoint.localStartOffset)
      disk.removeFile(disk.join(directory, name))
  }
  disk.open(disk.join(directory, firstName), { create: true }).close()
  restoreLogState(files, checkpoint)
  return checkpoint
}

/** Writes the leader epochs and the producer snapshot of a checkpoint to their own files. @throws DiskError. */
export function restoreLogState({ disk, directory, epochs }: LogFiles, checkpoint: RemoteCheckpoint): void {
  const path = disk.join(directory, segmentFileName(checkpoint.localStartOffset, 'snapshot'))
  const snapshot = Buffer.from(checkpoint.producers, 'base64')
  // An intact log opens without a write, and so also on a full disk.
  if (!disk.exists(path) || !snapshot.equals(disk.readFile(path))) replaceWithoutSync(disk, path, snapshot)
  epochs.replaceBelow(checkpoint.localStartOffset, checkpoint.epochs)
}
