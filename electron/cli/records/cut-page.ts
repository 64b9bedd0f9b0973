/** Makes a page of the rows of a scan. A search that reads likely places first can send more than its limit, and from beyond a gap. */

import { countOf } from '#broker/base'
import { type Caveat, incomplete } from '#contract/caveat'
import type { ReadEvent, ScanInput, ScanRange, WholeRecord } from '#contract/kafka/messages'
import { spanAll } from '#logic/records/offset-set'
import { toScanOrder } from '#logic/records/scan-order'

interface Page {
  readonly records: WholeRecord[]
  /** Each match that is not in `records` lies in these ranges. */
  readonly rest: ScanRange[]
  /** Says if unread matches can belong between the records. */
  readonly caveats: readonly Caveat[]
}

export function cutPage(
  rows: readonly WholeRecord[],
  { rest, gapsFromMs }: Pick<Extract<ReadEvent, { type: 'done' }>, 'rest' | 'gapsFromMs'>,
  { order, limit, ranges }: Pick<ScanInput, 'order' | 'limit' | 'ranges'>,
): Page {
  const sorted = toScanOrder(rows, order, Date.now())
  const records = sorted.slice(0, limit)
  const sign = order === 'newest' ? 1 : -1
  const isBeyondGap = ({ partition, offset, timestampMs }: WholeRecord) =>
    gapsFromMs === null ||
    (gapsFromMs !== undefined && sign * Number(timestampMs) < sign * gapsFromMs) ||
    rest.some((range) => !range.isTail && range.partition === partition && sign * range.from > sign * offset)
  const index = records.findIndex(isBeyondGap)
  const place =
    index === 0
      ? 'before and between these records'
      : `after the first ${countOf(index, 'record')}, between the others`
  const message = `This list may have gaps: matches that were not examined may belong ${place}. To get them, repeat the call with nextCursor as cursor. Do not continue from the last record.`
  return {
    records,
    rest: addRows(rest, sorted.slice(limit), order).flatMap((range) => clip(range, ranges)),
    caveats: index < 0 ? [] : [incomplete('limited', message)],
  }
}

/** No record of the page follows a row that was left out in its partition, so one range covers everything from that row on. */
function addRows(
  rest: readonly ScanRange[],
  rows: readonly WholeRecord[],
  order: ScanInput['order'],
): ScanRange[] {
  let ranges = [...rest]
  for (const [partition, own] of Map.groupBy(rows, (row) => row.partition)) {
    const span = spanAll(own.map(({ offset }) => ({ from: offset, to: offset + 1 })))
    const follows = (range: ScanRange) =>
      range.partition === partition && (order === 'newest' ? range.from < span.to : range.to > span.from)
    ranges = [
      ...ranges.filter((range) => !follows(range)),
      { partition, ...spanAll([span, ...ranges.filter(follows)]) },
    ]
  }
  return ranges
}

/** Earlier pages have covered the offsets between the ranges of a continued search. */
function clip(range: ScanRange, searched: ScanInput['ranges']): ScanRange[] {
  if (!searched) return [range]
  return searched
    .filter(({ partition, from, to }) => partition === range.partition && from < range.to && to > range.from)
    .map(({ from, to }) => ({ ...range, from: Math.max(from, range.from), to: Math.min(to, range.to) }))
}
