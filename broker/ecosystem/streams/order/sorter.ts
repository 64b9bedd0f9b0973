/**
 * Restores the order of one partition of a repartition topic that several processes write. Records leave by order time,
 * and then by offset. Each record that leaves has a resume point, from which a new sorter yields exactly that record and
 * those that have not left before it.
 */
import { assert, createMinHeap } from '../../../base/index.ts'
import type { OrderStamp } from './order-header.ts'

/** Offset metadata has at most 4 KiB. Marks pile up only while ever older records come after idle times. */
const MAX_MARKS = 64
/** Writers pause long before this, unless each of their records causes very many. */
export const MAX_HELD_RECORDS = 1_000_000

interface Place {
  readonly orderMs: number
  readonly offset: number
}

/** Says that all records before `endOffset` have left, up to and including this place. */
export interface Mark extends Place {
  readonly endOffset: number
}

/** Where to read again after a crash, and what to skip. */
export interface ResumePoint {
  readonly offset: number
  readonly marks: readonly Mark[]
}

const NO_MARKS: readonly Mark[] = []

/** Holds records until they are known to be next. */
export class Sorter<Item extends Place & Pick<OrderStamp, 'watermarkMs'>> {
  /** The newest claim of a writer. */
  watermarkMs = -1
  /** True if records had to leave early, because a limit was reached. */
  hasOverflowed = false
  readonly #byPlace = createMinHeap<Item>(isBefore)
  /** It keeps records that have left until they are at its top. */
  readonly #byOffset = createMinHeap<Item>((left, right) => left.offset < right.offset)
  readonly #emit: (item: Item, resumePoint: ResumePoint) => void
  #marks: readonly Mark[]
  /** Nothing leaves until all that the earlier owner had read is read again. */
  readonly #restoredEndOffset: number
  #endOffset = 0

  constructor(marks: readonly Mark[], emit: (item: Item, resumePoint: ResumePoint) => void) {
    this.#marks = marks
    this.#restoredEndOffset = Math.max(0, ...marks.map(({ endOffset }) => endOffset))
    this.#emit = emit
  }

  get size(): number {
    return this.#byPlace.length
  }

  /** The held record that leaves next. */
  get first(): Item | undefined {
    return this.#byPlace.peek()
  }

  add(item: Item): void {
    assert(item.offset >= this.#endOffset, 'records come in the order of their offsets')
    this.#endOffset = item.offset + 1
    if (!this.#hasLeft(item)) {
      this.#byPlace.push(item)
      this.#byOffset.push(item)
    }
    if (this.#endOffset < this.#restoredEndOffset) return
    this.watermarkMs = item.watermarkMs
    this.release(this.#endOffset, ({ orderMs }) => orderMs <= item.watermarkMs)
  }

  /** Lets records leave as long as `mayLeave` agrees. All records before `position` must have been added. */
  release(position: number, mayLeave: (item: Item) => boolean): void {
    if (position < this.#restoredEndOffset) return
    for (let item = this.first; item !== undefined; item = this.first) {
      if (!mayLeave(item)) {
        if (this.#marks.length < MAX_MARKS && this.size < MAX_HELD_RECORDS) return
        this.hasOverflowed = true
      }
      const resumePoint = this.resumePoint(position)
      const mark = { orderMs: item.orderMs, offset: item.offset, endOffset: position }
      this.#marks = [...resumePoint.marks.filter((other) => isBefore(mark, other)), mark]
      this.#byPlace.pop()
      for (let top = this.#byOffset.peek(); top && this.#hasLeft(top); top = this.#byOffset.peek())
        this.#byOffset.pop()
      if (this.size === 0) this.#marks = NO_MARKS
      this.#emit(item, resumePoint)
    }
  }

  /** Returns the resume point after all records that have left. */
  resumePoint(position: number): ResumePoint {
    const offset = this.#byOffset.peek()?.offset ?? position
    return {
      offset,
      marks: this.#marks.length === 0 ? NO_MARKS : this.#marks.filter(({ endOffset }) => endOffset > offset),
    }
  }

  #hasLeft(item: Item): boolean {
    return this.#marks.some((mark) => item.offset < mark.endOffset && !isBefore(mark, item))
  }
}

function isBefore(left: Place, right: Place): boolean {
  return left.orderMs === right.orderMs ? left.offset < right.offset : left.orderMs < right.orderMs
}
