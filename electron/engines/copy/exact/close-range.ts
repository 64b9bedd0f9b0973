/**
 * A range of offsets can cut a transaction in two. This module adds the batches that make a `read_committed` consumer see
 * the copied records as it sees them in the source:
 *
 * - A transaction whose marker lies after the range gets a new marker, directly after the range.
 * - A transaction that is still open in the source stays open. If it began before the range, an empty batch stands for it.
 */

import { assert, delay } from '#broker/base'
import {
  type BatchHeader,
  decodeMarker,
  encodeMarkerBatch,
  type Int64,
  NO_TIMESTAMP,
  writeBaseOffset,
} from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { waitForTransactions } from '../../read/index.ts'
import { createEmptyBatch, type OffsetRange } from './edit-batch.ts'
import type { Reading, SourceBatch, SourceLog } from './source-log.ts'

const CHECK_INTERVAL_MS = 200
const MAX_PROBES = 100
/** No broker has given out this id. */
const UNSEEN_PRODUCER_ID = 999_999_999_999

/** Follows the batches of a range, in order. */
export class RangeEdges {
  readonly #log: SourceLog
  readonly #range: OffsetRange
  /** By producer id, in the order in which they began. `offset` is the first in the range. */
  readonly #openTransactions = new Map<Int64, { readonly offset: number; readonly header: BatchHeader }>()
  #nextOffset: number

  constructor(log: SourceLog, range: OffsetRange) {
    this.#log = log
    this.#range = range
    this.#nextOffset = range.startOffset
  }

  add({ bytes, header }: SourceBatch): void {
    const { producerId } = header
    assert(header.lastOffset >= this.#nextOffset, 'the batches of a range come in order, and once', {
      lastOffset: header.lastOffset,
    })
    this.#nextOffset = header.lastOffset + 1
    if (header.isControl) {
      if (decodeMarker(bytes, header) !== null) this.#openTransactions.delete(producerId)
    } else if (header.isTransactional) {
      const offset =
        this.#openTransactions.get(producerId)?.offset ?? Math.max(header.baseOffset, this.#range.startOffset)
      this.#openTransactions.set(producerId, { offset, header })
    }
  }

  /**
   * Returns the batches that go before and after the copied ones. `gap` is an empty batch at the last offset of the range, if
   * compaction has removed that record. Each batch of `head` and of `markers` takes one offset outside the range.
   */
  async close(reading: Reading): Promise<Record<'head' | 'gap' | 'markers', Buffer[]>> {
    const log = this.#log
    const { startOffset, endOffset } = this.#range
    const gap = this.#nextOffset < endOffset ? [createEmptyBatch(endOffset - 1)] : []
    if (startOffset === endOffset) return { head: [], gap, markers: [] }
    await this.#waitForTransactions(reading)
    const markers: Buffer[] = []
    for (const [producerId, { offset, header }] of this.#openTransactions) {
      if (offset >= log.lastStableOffset) continue
      const isCommit = !(await this.#isAborted(reading, { producerId, offset }))
      // Without a time, the marker changes no search by time.
      const marker = encodeMarkerBatch({
        ...header,
        isCommit,
        coordinatorEpoch: 0,
        timestampMs: NO_TIMESTAMP,
      })
      writeBaseOffset(marker, 0, endOffset + markers.length)
      markers.push(marker)
    }
    if (markers.length > 0)
      reading.notes.add(
        `A range of ${log.topic.name} ends inside a transaction. Its commit or abort marker follows the range, and takes one offset.`,
      )
    const { lastStableOffset } = log
    if (lastStableOffset < 0 || lastStableOffset >= endOffset) return { head: [], gap, markers }
    reading.notes.add(
      `${log.name} has an open transaction at offset ${lastStableOffset}. It stays open in the copy, so read_committed consumers stop there until you abort it under Transactions.`,
    )
    const isHeld = [...this.#openTransactions.values()].some(({ offset }) => offset === lastStableOffset)
    if (lastStableOffset >= startOffset || isHeld) return { head: [], gap, markers }
    reading.notes.add(`${log.name} starts one offset earlier, with an empty batch of that transaction.`)
    return { head: [createEmptyBatch(startOffset - 1, UNSEEN_PRODUCER_ID)], gap, markers }
  }

  async #waitForTransactions(reading: Reading): Promise<void> {
    const log = this.#log
    const { endOffset } = this.#range
    const isHeld = () => log.lastStableOffset >= 0 && log.lastStableOffset < endOffset
    // The response has the last stable offset.
    const refresh = () => log.fetch(reading, { offset: endOffset, maxBytes: 1, isolation: 'readCommitted' })
    if (isHeld()) await refresh()
    if (!isHeld()) return
    const range = {
      topic: log.topic.name,
      partition: log.partition,
      from: log.lastStableOffset,
      to: endOffset,
    }
    await waitForTransactions([range], {
      ...reading,
      admin: reading.client.admin,
      clock: systemRuntime.clock,
    })
    await refresh()
  }

  /** The broker lists the aborted transactions of the batches that it sends. */
  async #isAborted(
    reading: Reading,
    { producerId, offset }: { producerId: Int64; offset: number },
  ): Promise<boolean> {
    for (let probe = 0; probe < MAX_PROBES; probe += 1) {
      const { records, abortedTransactions } = await this.#log.fetch(reading, {
        offset,
        maxBytes: 1,
        isolation: 'readCommitted',
      })
      if (records.length > 0)
        return abortedTransactions.some(
          (each) => each.producerId === producerId && each.firstOffset <= offset,
        )
      await delay(systemRuntime.clock, CHECK_INTERVAL_MS, reading.signal)
    }
    throw new AppError(
      'timeout',
      `${this.#log.name} does not say how the transaction at offset ${offset} has ended.`,
    )
  }
}
