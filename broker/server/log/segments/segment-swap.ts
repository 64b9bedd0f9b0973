import type { Logger } from '../../../base/index.ts'
import type { Disk } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { walkHeaders } from './batch-walk.ts'
import { SEGMENT_FILE_KINDS } from './segment.ts'
import {
  CLEANED_SUFFIX,
  parseSegmentFileName,
  type SegmentFileKind,
  SWAP_SUFFIX,
  segmentFileName,
} from './segment-names.ts'

/**
 * Replaces segments with a cleaned segment. After a crash at any point, the log has either the old segments or the
 * cleaned segment.
 *
 * 1. The cleaned files are written as `.cleaned` and synced.
 * 2. They are renamed to `.swap`. The log file is renamed last. This commits the replacement.
 * 3. The old segments are deleted, and the `.swap` files are renamed to their final names. Again, the log file is
 * renamed last.
 *
 * At startup, recovery deletes `.cleaned` files, and completes the replacement when it finds a `.log.swap` file. The
 * cleaned segment has the same kinds of index files as the first old segment. It ends at the same offset as the last
 * old segment. Source: Kafka's LocalLog.replaceSegments, LogLoader.
 */

/** The location of a segment's files. */
export interface SegmentLocation {
  readonly disk: Disk
  readonly directory: string
  readonly baseOffset: number
}

/**
 * Commits the replacement: renames `.cleaned` to `.swap`. @throws DiskError; in that case, the replacement is not
 * committed.
 */
export function commitSwap(location: SegmentLocation): void {
  renameAll(location, CLEANED_SUFFIX, SWAP_SUFFIX)
}

/**
 * Renames the files of a committed replacement to their final names.
 * @throws DiskError; in that case, recovery completes the replacement at the next startup.
 */
export function completeSwap(location: SegmentLocation): void {
  renameAll(location, SWAP_SUFFIX, '')
}

/** Deletes the files of an interrupted compaction pass. @throws DiskError. */
export function discardCleanedFiles(location: SegmentLocation): void {
  for (const suffix of [CLEANED_SUFFIX, SWAP_SUFFIX]) {
    for (const kind of SEGMENT_FILE_KINDS) location.disk.removeFile(pathOf(location, kind, suffix))
  }
}

/** Completes the committed replacements that a crash has interrupted. @throws DiskError. */
export function completeInterruptedSwaps(disk: Disk, directory: string, logger: Logger): void {
  for (const { name, sizeBytes } of disk.list(directory)) {
    const baseOffset = name.endsWith(SWAP_SUFFIX)
      ? parseSegmentFileName(name.slice(0, -SWAP_SUFFIX.length), 'log')
      : null
    if (baseOffset === null) continue
    const location = { disk, directory, baseOffset }
    const endOffset = readSwapEndOffset(location, sizeBytes)
    if (endOffset === null) {
      logger.error('deleted a corrupt cleaned segment', { path: disk.join(directory, name) })
      disk.removeFile(disk.join(directory, name))
      continue
    }
    removeSegmentsBetween(disk, directory, { from: baseOffset, to: endOffset })
    completeSwap(location)
    logger.info('completed the replacement with a cleaned segment', { directory, baseOffset })
  }
}

function renameAll(location: SegmentLocation, oldSuffix: string, newSuffix: string): void {
  for (const kind of SEGMENT_FILE_KINDS) {
    const path = pathOf(location, kind, oldSuffix)
    if (location.disk.exists(path)) location.disk.rename(path, pathOf(location, kind, newSuffix))
  }
}

/**
 * Deletes the segment files and producer snapshots whose base offset is strictly between `range.from` and `range.to`.
 */
function removeSegmentsBetween(
  disk: Disk,
  directory: string,
  range: { readonly from: number; readonly to: number },
): void {
  for (const { name } of disk.list(directory)) {
    for (const kind of [...SEGMENT_FILE_KINDS, 'snapshot'] as const) {
      const baseOffset = parseSegmentFileName(name, kind)
      if (baseOffset !== null && baseOffset > range.from && baseOffset < range.to)
        disk.removeFile(disk.join(directory, name))
    }
  }
}

/** End offset of the segment in a `.log.swap` file, or null when the file is incomplete. */
function readSwapEndOffset(location: SegmentLocation, sizeBytes: number): number | null {
  const file = location.disk.open(pathOf(location, 'log', SWAP_SUFFIX), { create: false })
  try {
    let endOffset: number | null = null
    const scannedBytes = walkHeaders(file, { from: 0, to: sizeBytes }, (header) => {
      endOffset = header.lastOffset + 1
    })
    return scannedBytes === sizeBytes ? endOffset : null
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return null
  } finally {
    file.close()
  }
}

function pathOf(location: SegmentLocation, kind: SegmentFileKind, suffix: string): string {
  return location.disk.join(location.directory, segmentFileName(location.baseOffset, kind) + suffix)
}
