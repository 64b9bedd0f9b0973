/** Runs the checks of `LogMarks` for a `RecordReader`: decides when a log is in doubt, and reads the answers to the probes. */
import { KafkaError, tryReadBatchHeader } from '../../protocol/index.ts'
import type { FetchedPartition } from '../client-types.ts'
import type { BatchMark, LogMarks } from './log-marks.ts'

/** If no fetch was open at a broker for this long, it can have restarted without making one fail. */
const MAX_UNWATCHED_MS = 1_000

/** A fetch that looks for a known batch. */
export interface Probe {
  readonly mark: BatchMark
  readonly offset: number
}

/** Counts, for each broker, how often the reader has lost sight of it. */
export class BrokerContacts {
  readonly #brokers = new Map<number, { openCount: number; answeredAtMs: number; breakCount: number }>()

  /** Returns a text that changes whenever a log on this broker can have been replaced unnoticed. */
  describe(
    { leaderId, leaderEpoch }: { readonly leaderId: number; readonly leaderEpoch: number },
    nowMs: number,
  ): string {
    const broker = this.#brokers.get(leaderId)
    if (broker?.openCount === 0 && nowMs - broker.answeredAtMs > MAX_UNWATCHED_MS) {
      broker.breakCount += 1
      broker.answeredAtMs = nowMs
    }
    return `${leaderId} ${leaderEpoch} ${broker?.breakCount ?? 0}`
  }

  noteSent(leaderId: number): void {
    const broker = this.#brokers.get(leaderId) ?? { openCount: 0, answeredAtMs: 0, breakCount: 0 }
    broker.openCount += 1
    this.#brokers.set(leaderId, broker)
  }

  noteEnded(
    leaderId: number,
    { hasFailed, nowMs }: { readonly hasFailed: boolean; readonly nowMs: number },
  ): void {
    const broker = this.#brokers.get(leaderId)
    if (broker === undefined) return
    broker.openCount -= 1
    broker.answeredAtMs = nowMs
    if (hasFailed) broker.breakCount += 1
  }
}

/** Returns the fetch that must precede the next fetch of records, or null. */
export function findProbe(marks: LogMarks | null): Probe | null {
  const mark = marks?.probe ?? null
  if (mark === null) return null
  // Only OFFSET_OUT_OF_RANGE proves that a log is shorter, and a fetch at its very end does not get that error.
  return { mark, offset: marks?.asksForEnd ? mark.lastOffset + 1 : mark.baseOffset }
}

/** Takes the response to a probe. Returns an error if the broker cannot tell yet. */
export function applyProbe(
  marks: LogMarks,
  { mark, offset }: Probe,
  response: FetchedPartition,
): KafkaError | null {
  if (offset !== mark.baseOffset) {
    marks.asksForEnd = false
    if (response.highWatermark > mark.baseOffset) return null
    return new KafkaError('OFFSET_NOT_AVAILABLE', `The partition ends before offset ${offset}`)
  }
  if (response.records.length > 0) marks.noteProbe(mark, tryReadBatchHeader(response.records))
  // Otherwise, the partitions before it have filled the response, or its batch is larger. It then leads the next fetch.
  else marks.asksForEnd = response.highWatermark <= offset
  return null
}
