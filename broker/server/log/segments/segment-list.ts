import { assert } from '../../../base/index.ts'
import type { Segment } from './segment.ts'

/** The segments of a log, ordered by base offset. The list has at least one segment. The last segment is active. */
export class SegmentList {
  #segments: Segment[]

  constructor(segments: readonly Segment[]) {
    assert(segments.length > 0, 'a log must have at least one segment')
    this.#segments = [...segments]
    this.#checkOrder()
  }

  get count(): number {
    return this.#segments.length
  }

  get first(): Segment {
    return this.#segments[0] as Segment // the list is never empty
  }

  /** The active segment, which receives the appends. */
  get activeSegment(): Segment {
    return this.#segments[this.#segments.length - 1] as Segment // the list is never empty
  }

  get sizeBytes(): number {
    let sum = 0
    for (const segment of this.#segments) sum += segment.sizeBytes
    return sum
  }

  all(): readonly Segment[] {
    return this.#segments
  }

  /** Returns the last segment whose base offset is at or below `offset`, and all later segments. */
  fromOffset(offset: number): readonly Segment[] {
    let low = 0
    let high = this.#segments.length
    while (low < high) {
      const middle = (low + high) >>> 1
      const segment = this.#segments[middle] as Segment // `middle` is a valid index
      if (segment.baseOffset <= offset) low = middle + 1
      else high = middle
    }
    return this.#segments.slice(Math.max(0, low - 1))
  }

  push(segment: Segment): void {
    this.#segments = [...this.#segments, segment]
    this.#checkOrder()
  }

  /** Removes the `count` oldest segments. At least one segment remains. */
  removeOldest(count: number): readonly Segment[] {
    assert(count < this.#segments.length, 'the active segment must not be removed')
    const removedSegments = this.#segments.slice(0, count)
    this.#segments = this.#segments.slice(count)
    return removedSegments
  }

  /** Removes the segments that begin after `offset`. */
  removeAbove(offset: number): readonly Segment[] {
    const remainingSegments = this.#segments.filter((segment) => segment.baseOffset <= offset)
    assert(remainingSegments.length > 0, 'the first segment must not be removed')
    const removedSegments = this.#segments.slice(remainingSegments.length)
    this.#segments = remainingSegments
    return removedSegments
  }

  /** Replaces adjacent segments with one merged segment. */
  replaceAdjacent(oldSegments: readonly Segment[], segment: Segment): void {
    const firstOldSegment = oldSegments[0]
    assert(firstOldSegment !== undefined, 'at least one segment must be replaced')
    const firstIndex = this.#segments.indexOf(firstOldSegment)
    assert(firstIndex >= 0, 'the replaced segments must be part of the log')
    assert(
      oldSegments.every((oldSegment, index) => this.#segments[firstIndex + index] === oldSegment),
      'the replaced segments must be adjacent',
    )
    assert(firstIndex + oldSegments.length < this.#segments.length, 'the active segment must not be replaced')
    assert(segment.baseOffset === firstOldSegment.baseOffset, 'the base offset must not change')
    this.#segments = [
      ...this.#segments.slice(0, firstIndex),
      segment,
      ...this.#segments.slice(firstIndex + oldSegments.length),
    ]
  }

  /** Replaces all segments with `segment`. Returns the old segments. */
  replaceAll(segment: Segment): readonly Segment[] {
    const removedSegments = this.#segments
    this.#segments = [segment]
    return removedSegments
  }

  #checkOrder(): void {
    const lastSegment = this.#segments.at(-1)
    const previousSegment = this.#segments.at(-2)
    if (lastSegment === undefined || previousSegment === undefined) return
    assert(previousSegment.baseOffset < lastSegment.baseOffset, 'segments must be ordered by base offset')
  }
}
