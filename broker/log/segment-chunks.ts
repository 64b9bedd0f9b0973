import { assert } from '../base/assert.ts'
import type { BatchHeader } from '../wire/record-batch.ts'
import { MAX_RELATIVE_OFFSET } from './segment.ts'

/** Consecutive batches that fit into one segment. The positions in `headers` are relative to `bytes`. */
export interface SegmentChunk {
  readonly bytes: Buffer
  readonly headers: readonly BatchHeader[]
}

/** Splits the batches that a follower fetched into chunks that each fit into one segment. Does not copy the bytes. */
export function splitBySegment(
  records: Buffer,
  headers: readonly BatchHeader[],
  segmentBytes: number,
): SegmentChunk[] {
  return groupBySegment(headers, segmentBytes).map((group) => {
    const first = group[0]
    const last = group.at(-1)
    assert(first !== undefined && last !== undefined, 'a group contains a batch')
    return {
      bytes: records.subarray(first.position, last.position + last.sizeBytes),
      headers: group.map((header) => ({ ...header, position: header.position - first.position })),
    }
  })
}

function groupBySegment(headers: readonly BatchHeader[], segmentBytes: number): BatchHeader[][] {
  const groups: BatchHeader[][] = []
  let group: BatchHeader[] = []
  let groupBytes = 0
  for (const header of headers) {
    const first = group[0] ?? header
    const exceedsOffsetRange = header.lastOffset - first.baseOffset > MAX_RELATIVE_OFFSET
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
