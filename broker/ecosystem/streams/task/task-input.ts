import { assert } from '../../../base/index.ts'
import type { Deserializer } from '../serdes/serde.ts'
import type { InputRecord } from './input-record.ts'
import type { Step } from './step.ts'
import type { SourceSpec } from './step-node.ts'
import type { TaskContext, TopicRef } from './task-context.ts'

/** A source step, and what it has read from the first record of the queue. */
interface Source {
  readonly step: Step
  readonly spec: SourceSpec
  key: unknown
  value: unknown
  /** -1 if the source has dropped the record. */
  timestampMs: number
}

/** The queue of one input partition. It decodes its first record early, because the task orders its inputs by time. */
export class TaskInput {
  readonly topic: TopicRef
  /** The order time of the last record, or -1. */
  timeMs = -1
  /** The highest timestamp that was processed, also if it is ahead of the machine's clock. */
  highestMs = -1
  /** True for a table that is read before its time, which must therefore not move the task's. */
  isReadAhead = false
  /** True for a table of a join. A row of it takes the place of the oldest fetched one behind it, so that it hides none. */
  looksAhead = false
  /** The timestamp of the last record that was not ahead of the machine's clock. */
  lastMs = -1
  /** A timestamp that becomes the order time when the machine's clock reaches it. */
  #awaitedMs = Number.POSITIVE_INFINITY
  readonly #context: TaskContext
  readonly #sources: Source[] = []
  #records: InputRecord[] = []
  /** With `looksAhead`, the lowest time from each record on. */
  #lowestTimes: number[] = []
  #headIndex = 0
  #headTimestampMs: number | null = null

  constructor(topic: TopicRef, context: TaskContext) {
    this.topic = topic
    this.#context = context
  }

  get size(): number {
    return this.#records.length - this.#headIndex
  }

  get head(): InputRecord | undefined {
    return this.#records[this.#headIndex]
  }

  get sources(): readonly SourceSpec[] {
    return this.#sources.map(({ spec }) => spec)
  }

  addSource(step: Step, spec: SourceSpec): void {
    this.#sources.push({ step, spec, key: null, value: null, timestampMs: -1 })
  }

  /** Appends records. The queue can keep the array. */
  add(records: InputRecord[]): void {
    this.#records = this.size === 0 ? records : this.#records.slice(this.#headIndex).concat(records)
    this.#headIndex = 0
    if (!this.looksAhead) return
    let lowestMs = Number.POSITIVE_INFINITY
    this.#lowestTimes = this.#records
      .toReversed()
      .map((record) => (lowestMs = Math.min(lowestMs, this.#peekTime(record))))
      .reverse()
  }

  push(record: InputRecord): void {
    if (this.#headIndex > this.size) this.add([])
    this.#records.push(record)
  }

  /** Returns the time of the first record, or -1 if the sources drop it. */
  headTimestampMs(): number {
    if (this.#headTimestampMs !== null) return this.#headTimestampMs
    const record = this.head
    assert(record !== undefined, 'the queue has a record')
    this.#context.enter(record)
    let timestampMs = -1
    for (const source of this.#sources) {
      const { step } = source
      step.counts.inCount += 1
      if (step.isTimed()) step.time(decode.bind(null, source, record))
      else decode(source, record)
      if (timestampMs < 0) timestampMs = source.timestampMs
    }
    this.#headTimestampMs = timestampMs
    return timestampMs
  }

  /** Returns the order time of the first record, which is the highest time of the partition so far, unless that is in the future. */
  headOrderMs(): number {
    const timestampMs = this.#placeOf(this.headTimestampMs())
    const isPast = timestampMs <= this.#context.clock.aheadFromMs
    return timestampMs > this.timeMs && isPast && !this.#isTooFarAhead(timestampMs)
      ? timestampMs
      : this.timeMs
  }

  #placeOf(timestampMs: number): number {
    return this.looksAhead
      ? Math.min(timestampMs, this.#lowestTimes[this.#headIndex] ?? timestampMs)
      : timestampMs
  }

  /** Reports no error, because the record is decoded again in its turn. */
  #peekTime(record: InputRecord): number {
    const spec = this.#sources[0]?.spec
    try {
      const timeMs =
        spec?.timestamp?.(deserialize(spec.key, record.key), deserialize(spec.value, record.value), {
          ...record,
          streamTimeMs: this.#context.streamTimeMs,
          report: () => {},
        }) ?? record.timestampMs
      return timeMs >= 0 ? timeMs : Number.POSITIVE_INFINITY
    } catch {
      return Number.POSITIVE_INFINITY
    }
  }

  /** A time that cannot be written does not move the partition, because all later records would have to wait for it. */
  #isTooFarAhead(timestampMs: number): boolean {
    return Boolean(this.#context.host.checkStateTime?.(timestampMs))
  }

  processHead(): void {
    const timestampMs = this.headTimestampMs()
    const record = this.head
    assert(record !== undefined, 'the queue has a record')
    const context = this.#context
    this.#moveTime(record, timestampMs)
    this.#headTimestampMs = null
    this.#headIndex += 1
    if (this.size === 0) this.add([])
    context.enter(record)
    for (const source of this.#sources)
      if (source.timestampMs >= 0) source.step.forward(source.key, source.value, source.timestampMs, null)
  }

  #moveTime(record: InputRecord, timestampMs: number): void {
    const context = this.#context
    const { clock } = context
    const isAhead = timestampMs > clock.aheadFromMs
    if (!isAhead) this.lastMs = timestampMs
    if (this.#awaitedMs < clock.aheadFromMs) {
      this.timeMs = Math.max(this.timeMs, this.#awaitedMs)
      this.#awaitedMs = Number.POSITIVE_INFINITY
    }
    if (timestampMs > this.timeMs && !this.#isTooFarAhead(timestampMs)) {
      if (timestampMs > this.highestMs) this.highestMs = timestampMs
      if (isAhead) this.#awaitedMs = Math.min(this.#awaitedMs, timestampMs)
      else this.timeMs = Math.max(this.timeMs, this.#placeOf(timestampMs))
      if (this.isReadAhead) return
      if (timestampMs > context.streamTimeMs) context.streamTimeMs = timestampMs
      if (isAhead && timestampMs > clock.aheadMs) clock.aheadMs = timestampMs
    }
    if (this.isReadAhead) return
    clock.ownMs = this.topic.isInternal ? (record.ownMs ?? Number.POSITIVE_INFINITY) : this.timeMs
    clock.trust(record.orderMs ?? this.timeMs)
  }
}

function decode(source: Source, record: InputRecord): void {
  const { step, spec } = source
  let part: 'key' | 'value' | null = 'key'
  source.key = null
  source.value = null
  source.timestampMs = -1
  try {
    source.key = deserialize(spec.key, record.key)
    part = 'value'
    source.value = deserialize(spec.value, record.value)
    part = null
    const timestampMs =
      spec.timestamp === undefined
        ? record.timestampMs
        : spec.timestamp(source.key, source.value, step.at(record.timestampMs))
    if (Number.isSafeInteger(timestampMs) && timestampMs >= 0) source.timestampMs = timestampMs
    else step.drop({ type: 'invalid-timestamp' }, { ...source, timestampMs })
  } catch (error) {
    const stage = part === null ? 'process' : 'deserialize'
    step.fail({ stage, error, part }, { ...source, timestampMs: record.timestampMs })
  }
}

function deserialize(deserializer: Deserializer<unknown>, bytes: Buffer | null): unknown {
  return bytes === null ? null : (deserializer.deserialize(bytes) ?? null)
}
