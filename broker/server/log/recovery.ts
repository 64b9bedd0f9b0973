import { assert, type Logger } from '../../base/index.ts'
import type { Disk } from '../../base/runtime/index.ts'
import { type BatchHeader, decodeMarker, type TransactionMarker } from '../../protocol/index.ts'
import type { LogConfig } from '../config/log-config.ts'
import type { FileHandles } from './file-handles.ts'
import type { OpenLogOptions } from './log-types.ts'
import { decodeProducerSnapshot } from './producers/producer-snapshot.ts'
import type { ProducerStates } from './producers/producer-state.ts'
import { OFFSET_INDEX_ENTRY_BYTES } from './segments/offset-index.ts'
import { MAX_RELATIVE_OFFSET, Segment } from './segments/segment.ts'
import {
  CLEANED_SUFFIX,
  DELETED_SUFFIX,
  parseSegmentFileName,
  SWAP_SUFFIX,
  segmentFileName,
} from './segments/segment-names.ts'
import { completeInterruptedSwaps } from './segments/segment-swap.ts'
import { TIME_INDEX_ENTRY_BYTES } from './segments/time-index.ts'
import type { TransactionIndex } from './segments/transaction-index.ts'

/**
 * Loads and recovers the segments of a partition directory. After a clean shutdown, recovery checks only the end of the
 * last segment. Otherwise, it reads all segments starting at the recovery point, truncates the log at the first corrupt
 * batch, and rebuilds the indexes and the producer state. After a process crash, the truncation removes no acknowledged
 * record, because a record is acknowledged only after it is fully written.
 */

/** Options for recovering a partition directory. */
export interface RecoveryOptions {
  readonly directory: string
  /** The listing of the directory. */
  readonly files: ReturnType<Disk['list']>
  readonly disk: Disk
  readonly handles: FileHandles
  readonly config: LogConfig
  readonly nowMs: number
  readonly logger: Logger
  readonly recoveryPoint: number
  readonly hadCleanShutdown: boolean
  readonly producers: ProducerStates
  readonly transactions: TransactionIndex
}

/**
 * Suffixes of files that a crash can leave behind. Recovery completes interrupted segment swaps, then deletes these
 * files.
 */
const UNFINISHED_FILE_SUFFIXES = [DELETED_SUFFIX, '.tmp', CLEANED_SUFFIX, SWAP_SUFFIX]

/**
 * Loads the valid segments of a directory, oldest first, and sets their end offsets. Returns an empty list for an
 * empty directory.
 * @throws DiskError.
 */
export function loadSegments(options: RecoveryOptions): Segment[] {
  const fileSizes = removeUnfinishedFiles(options)
  const snapshotOffsets = [...fileSizes.keys()].flatMap(
    (name) => parseSegmentFileName(name, 'snapshot') ?? [],
  )
  const segments = buildSegments(options, fileSizes)
  const syncedSegmentCount = options.hadCleanShutdown
    ? segments.length
    : countSyncedSegments(segments, options)
  for (const [index, segment] of segments.slice(0, syncedSegmentCount).entries()) {
    ensureIndexes(options, segment, fileSizes)
    const nextSegment = segments[index + 1]
    if (nextSegment !== undefined) segment.setNextOffset(nextSegment.baseOffset)
    else if (!segment.loadTail()) recoverSegment(options, segment, () => {})
  }
  const syncedSegments = segments.slice(0, syncedSegmentCount)
  const syncedEndOffset = segments[syncedSegmentCount]?.baseOffset ?? syncedSegments.at(-1)?.nextOffset ?? 0
  restoreProducers({ ...options, snapshotOffsets }, syncedSegments, syncedEndOffset)
  const recoveredSegments = recoverUnsyncedSegments(options, segments.slice(syncedSegmentCount))
  const allSegments = [...syncedSegments, ...recoveredSegments]
  const endOffset = allSegments.at(-1)?.nextOffset ?? 0
  const baseOffsets = new Set(allSegments.map((segment) => segment.baseOffset))
  const isStale = (offset: number) => offset > endOffset || (offset !== endOffset && !baseOffsets.has(offset))
  if (snapshotOffsets.some(isStale)) removeSnapshots(options.disk, options.directory, isStale)
  return allSegments
}

/** Offsets of the producer snapshots in a directory, ascending. @throws DiskError. */
export function listSnapshots(disk: Disk, directory: string): number[] {
  const offsets: number[] = []
  for (const { name } of disk.list(directory)) {
    const offset = parseSegmentFileName(name, 'snapshot')
    if (offset !== null) offsets.push(offset)
  }
  return offsets
}

/**
 * Deletes the snapshots for which `isStale` returns true.
 * @throws DiskError.
 */
export function removeSnapshots(disk: Disk, directory: string, isStale: (offset: number) => boolean): void {
  for (const offset of listSnapshots(disk, directory)) {
    if (isStale(offset)) disk.removeFile(disk.join(directory, segmentFileName(offset, 'snapshot')))
  }
}

/**
 * Restores the producer state (`producers`) as of `endOffset`. Loads the newest valid snapshot, then replays the
 * batches after it.
 * @throws DiskError.
 */
export function restoreProducers(
  options: Pick<RecoveryOptions, 'disk' | 'directory' | 'producers' | 'logger'> & {
    readonly snapshotOffsets?: readonly number[]
  },
  segments: readonly Segment[],
  endOffset: number,
): void {
  const { disk, directory, producers, snapshotOffsets = listSnapshots(disk, directory) } = options
  producers.clear()
  let startOffset = 0
  for (const offset of snapshotOffsets.toReversed()) {
    if (offset > endOffset) continue
    const path = disk.join(directory, segmentFileName(offset, 'snapshot'))
    const entries = decodeProducerSnapshot(Buffer.from(disk.readFile(path)))
    if (entries !== null) {
      producers.restore(entries)
      startOffset = offset
      break
    }
    options.logger.warn('ignored a corrupt producer snapshot', { path })
  }
  for (const segment of segments) {
    if (segment.nextOffset <= startOffset || segment.baseOffset >= endOffset) continue
    segment.walkHeadersFrom({ fromOffset: startOffset }, (header, position) => {
      if (header.baseOffset >= endOffset) return false
      if (header.baseOffset >= startOffset) producers.apply(header, readMarker(segment, header, position))
      return true
    })
  }
}

/** Returns the marker of a control batch in a segment, or null. */
function readMarker(segment: Segment, header: BatchHeader, position: number): TransactionMarker | null {
  if (!header.isControl) return null
  return decodeMarker(segment.read({ position, length: header.sizeBytes }), { ...header, position: 0 })
}

function removeUnfinishedFiles(options: RecoveryOptions): Map<string, number> {
  const hasSwap = options.files.some(({ name }) => name.endsWith(SWAP_SUFFIX))
  if (hasSwap) completeInterruptedSwaps(options.disk, options.directory, options.logger)
  const fileSizes = new Map<string, number>()
  for (const entry of hasSwap ? options.disk.list(options.directory) : options.files) {
    if (UNFINISHED_FILE_SUFFIXES.some((suffix) => entry.name.endsWith(suffix))) {
      options.disk.removeFile(options.disk.join(options.directory, entry.name))
    } else if (!entry.isDirectory) {
      fileSizes.set(entry.name, entry.sizeBytes)
    }
  }
  return fileSizes
}

function buildSegments(options: RecoveryOptions, fileSizes: ReadonlyMap<string, number>): Segment[] {
  const logFiles: { baseOffset: number; sizeBytes: number }[] = []
  for (const [name, sizeBytes] of fileSizes) {
    const baseOffset = parseSegmentFileName(name, 'log')
    if (baseOffset !== null) logFiles.push({ baseOffset, sizeBytes })
  }
  logFiles.sort((a, b) => a.baseOffset - b.baseOffset)
  const segments: Segment[] = []
  for (const [index, { baseOffset, sizeBytes }] of logFiles.entries()) {
    const { directory, disk, handles, nowMs } = options
    const endOffset = logFiles[index + 1]?.baseOffset
    // An empty segment at the end defines the log end offset. An unsynced one has lost its records in a power failure,
    // and must stay so that recovery finds the gap.
    const isSynced =
      endOffset !== undefined && (options.hadCleanShutdown || endOffset <= options.recoveryPoint)
    if (sizeBytes === 0 && isSynced) disk.removeFile(disk.join(directory, segmentFileName(baseOffset, 'log')))
    else segments.push(new Segment({ directory, baseOffset, disk, handles, createdMs: nowMs, sizeBytes }))
  }
  return segments
}

function countSyncedSegments(segments: readonly Segment[], options: RecoveryOptions): number {
  // If the recovery point is exactly at the end of a segment, the indexes of that segment might not be synced, so
  // recover that segment too.
  const index = segments.findLastIndex((segment) => segment.baseOffset < options.recoveryPoint)
  return Math.max(0, index)
}

/** Rebuilds missing or invalid indexes. Retention needs the time index to determine the age of a closed segment. */
function ensureIndexes(
  options: RecoveryOptions,
  segment: Segment,
  fileSizes: ReadonlyMap<string, number>,
): void {
  if (segment.sizeBytes === 0) return
  const timeIndexBytes = fileSizes.get(segmentFileName(segment.baseOffset, 'timeindex')) ?? 0
  const offsetIndexBytes = fileSizes.get(segmentFileName(segment.baseOffset, 'index')) ?? 0
  const isUsable =
    timeIndexBytes > 0 &&
    timeIndexBytes % TIME_INDEX_ENTRY_BYTES === 0 &&
    offsetIndexBytes % OFFSET_INDEX_ENTRY_BYTES === 0
  if (!isUsable) recoverSegment(options, segment, () => {})
}

function recoverSegment(
  options: RecoveryOptions,
  segment: Segment,
  visit: (header: BatchHeader, bytes: Buffer) => void,
): number {
  const { indexIntervalBytes } = options.config
  const truncatedBytes = segment.recover({ indexIntervalBytes, visit })
  if (truncatedBytes > 0) {
    options.logger.warn('truncated a segment at an incomplete or corrupt batch', {
      path: segment.path,
      cutBytes: truncatedBytes,
      nextOffset: segment.nextOffset,
    })
  }
  return truncatedBytes
}

function recoverUnsyncedSegments(options: RecoveryOptions, segments: readonly Segment[]): Segment[] {
  const segmentsToKeep: Segment[] = []
  let foundCorruption = false
  for (const [index, segment] of segments.entries()) {
    const previousEndOffset = segmentsToKeep.at(-1)?.nextOffset ?? segment.baseOffset
    const offsetGap = segment.baseOffset - previousEndOffset
    // Each segment begins where the previous segment ends. A gap means that the previous segment has lost its
    // last batches.
    if (foundCorruption || (offsetGap !== 0 && offsetGap <= MAX_RELATIVE_OFFSET)) {
      foundCorruption = true
      options.logger.warn('deleted a segment that follows a corrupt segment', { path: segment.path })
      removeSegment(options.disk, segment)
      continue
    }
    options.transactions.deleteFile(segment.baseOffset)
    const truncatedBytes = recoverSegment(options, segment, (header, bytes) => {
      const marker = header.isControl ? decodeMarker(bytes, header) : null
      const endedTransaction = options.producers.apply(header, marker)
      if (endedTransaction?.isAborted === true) {
        const lastStableOffset = options.producers.lastStableOffsetAfter(endedTransaction)
        options.transactions.add(segment.baseOffset, { ...endedTransaction, lastStableOffset })
      }
    })
    if (index < segments.length - 1) segment.finishTimeIndex()
    foundCorruption = truncatedBytes > 0
    segmentsToKeep.push(segment)
  }
  assert(segments.length === 0 || segmentsToKeep.length > 0, 'recovery must keep at least the first segment')
  return segmentsToKeep
}

function removeSegment(disk: Disk, segment: Segment): void {
  segment.closeFiles()
  for (const kind of ['log', 'index', 'timeindex', 'snapshot', 'txnindex'] as const)
    disk.removeFile(segment.pathOf(kind))
}

/**
 * Returns the recovery point of a log that was just opened. After an unclean shutdown, it is one offset below the
 * checkpointed recovery point.
 */
export function initialRecoveryPoint(options: OpenLogOptions, logEndOffset: number): number {
  const syncedOffset = options.hadCleanShutdown
    ? (options.syncedOffset ?? logEndOffset)
    : Math.max(0, (options.recoveryPoint ?? 0) - 1)
  return Math.min(syncedOffset, logEndOffset)
}
