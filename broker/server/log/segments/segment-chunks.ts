import { assert } from '../../../base/index.ts'
import type { BatchHeader } from '../../../protocol/index.ts'
import { MAX_RELATIVE_OFFSET } from './segment.ts'

/** Consecutive batches that fit into one segment. The positions in `headers` are relative to `bytes`. */
export interface SegmentChunk {
  readonly bytes: Buffer
  readonly headers: readonly BatchHeader[]
}

/** Splits the batches that a follower fetched into chunks that each fit into one segment. Does not copy the bytes. */
export function splitIntoSegmentChunks(
  records: Buffer,
  headers: readonly BatchHeader[],
  segmentBytes: number,
): SegmentChunk[] {
  return groupBySegment(headers, segmentBytes).map((group) => {
    const firstHeader = group[0]
    const lastHeader = group.at(-1)
    assert(firstHeader !== undefined && lastHeader !== undefined, 'a chunk must contain at least one batch')
    return {
      bytes: records.subarray(firstHeader.position, lastHeader.position + lastHeader.sizeBytes),
      headers: group.map((header) => ({ ...header, position: header.position - firstHeader.position })),
    }
  })
}

function groupBySegment(headers: readonly BatchHeader[], segmentBytes: number): BatchHeader[][] {
  const groups: BatchHeader[][] = []
  let group: BatchHeader[] = []
  let groupBytes = 0
  for (const header of headers) {
    const firstHeader = group[0] ?? header
    const exceedsOffsetRange = header.lastOffset - firstHeader.baseOffset > MAX_RELATIVE_OFFSET
    if (group.length > 0 && (groupBytes + header.sizeBytes > segmentBytes || exceedsOffsetRange)) {
      groups.push(group)
      group = []
      groupBytes = 0
    }
    group.push(header)
    groupBytes += header.sizeBytes
  }
  if (group.length > 0) groups.push(group)
  return groups
}
