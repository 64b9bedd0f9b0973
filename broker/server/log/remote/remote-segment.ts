/**
 * A segment in the remote tier, and the names of its objects. The name of a manifest contains the whole
 * `RemoteSegment`, so that one listing describes a partition. Names are in lower case, for folders that ignore case.
 */
import { type Int64, int64FromJson } from '../../../protocol/index.ts'
import type { EpochEntry } from '../checkpoint.ts'

/** The offsets [baseOffset, endOffset). */
export interface OffsetRange {
  readonly baseOffset: number
  readonly endOffset: number
}

/** Identifies a copy. The names of all its objects start with these fields. */
export interface CopyId extends OffsetRange {
  /** The epoch of the leader that made the copy. */
  readonly copyEpoch: number
  /** Random hexadecimal digits. */
  readonly id: string
}

/** A complete copy. */
export interface RemoteSegment extends CopyId {
  /** The `id` of the preceding segment in the log of the leader, or `0`. */
  readonly previousId: string
  /** Two logs that agree in the offset, epoch and checksum of a batch also agree in all earlier batches. */
  readonly lastBatchEpoch: number
  readonly lastBatchCrc: number
  readonly sizeBytes: number
  readonly copiedAtMs: number
  /** -1 if the records have no timestamps. */
  readonly maxTimestampMs: Int64
  /** The first record with that timestamp, or -1. Tools ask for it often, so it must not need the store. */
  readonly maxTimestampOffset: number
}

/** What a replica needs to continue a log at an offset without the earlier batches. */
export interface LogState {
  readonly epochs: readonly EpochEntry[]
  /** A producer snapshot in base64. */
  readonly producers: string
}

/** An object that contains whole batches. */
export interface Chunk extends OffsetRange {
  readonly crc: number
  readonly maxTimestampMs: number | string
  /** The aborted transactions with records in this chunk, even if their marker is in a later segment. */
  readonly aborted: readonly (readonly [
    producerId: number | string,
    firstOffset: number,
    lastOffset: number,
  ])[]
}

/** The object that completes a copy. */
export interface Manifest {
  readonly chunks: readonly Chunk[]
  readonly endState: LogState
}

/** Returns the prefix of all keys of a topic. */
export function topicPrefix(topicId: string): string {
  return `${Buffer.from(topicId, 'base64url').toString('hex')}/`
}

/** Returns the prefix of the manifests or of the chunks of a partition. */
export function partitionPrefix(
  log: { readonly topicId: string; readonly partition: number },
  kind: 'manifests' | 'chunks',
): string {
  return `${topicPrefix(log.topicId)}${log.partition}/${kind}/`
}

/** Returns the name of the chunk with the given index. */
export function chunkName(copy: CopyId, index: number): string {
  return `${formatCopyId(copy)}_${index}.log`
}

/** Returns the name of the manifest of a segment. */
export function manifestName(segment: RemoteSegment): string {
  const { previousId, lastBatchEpoch, lastBatchCrc, sizeBytes, copiedAtMs, maxTimestampMs } = segment
  const fields = [
    previousId,
    lastBatchEpoch,
    lastBatchCrc,
    sizeBytes,
    copiedAtMs,
    maxTimestampMs,
    segment.maxTimestampOffset,
  ]
  return `${formatCopyId(segment)}_${fields.join('_')}.v1`
}

/** Parses the name of a chunk or a manifest. Returns null for any other name. */
export function parseCopyId(name: string): CopyId | null {
  const [, baseOffset, endOffset, copyEpoch, id] = /^(\d+)_(\d+)_(\d+)_([\da-f]+)_/.exec(name) ?? []
  if (id === undefined) return null
  return { baseOffset: Number(baseOffset), endOffset: Number(endOffset), copyEpoch: Number(copyEpoch), id }
}

/** Returns the segments that `names` describe, and ignores all other names. */
export function parseManifestNames(names: readonly string[]): RemoteSegment[] {
  return names.flatMap((name) => {
    const copy = parseCopyId(name)
    const [, previousId, epoch, crc, sizeBytes, copiedAtMs, maxTimestampMs, maxTimestampOffset] =
      /^(?:[\da-f]+_){4}([\da-f]+)_(-?\d+)_(\d+)_(\d+)_(\d+)_(-?\d+)_(-?\d+)\.v1$/.exec(name) ?? []
    if (copy === null || previousId === undefined || maxTimestampMs === undefined) return []
    return {
      ...copy,
      previousId,
      lastBatchEpoch: Number(epoch),
      lastBatchCrc: Number(crc),
      sizeBytes: Number(sizeBytes),
      copiedAtMs: Number(copiedAtMs),
      maxTimestampMs: int64FromJson(maxTimestampMs),
      maxTimestampOffset: Number(maxTimestampOffset),
    }
  })
}

function formatCopyId({ baseOffset, endOffset, copyEpoch, id }: CopyId): string {
  return `${baseOffset}_${endOffset}_${copyEpoch}_${id}`
}
