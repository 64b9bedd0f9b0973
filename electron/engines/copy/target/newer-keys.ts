/** Keeps a copy from replacing a newer value or a deletion in a compacted topic with an old record. */

import { countOf, MIB } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { RecordView } from '#broker/protocol'
import { advice, type Caveat } from '#contract/caveat'
import { type Choice, refusal } from '#contract/errors'
import { allowChoice } from '#contract/types/write-plan'
import { readNewest } from '../../write/index.ts'
import { LoadNeeded } from '../source-record.ts'
import type { Decisions } from '../worker-contract.ts'
import type { OwnProducers } from './own-producers.ts'
import type { TargetWatch } from './target-watch.ts'

const MAX_KEYS = 5_000_000
const PLAN_TIMEOUT_MS = 10_000
const RUN_TIMEOUT_MS = 3_600_000
const SKIP_OUTDATED: Choice = { label: 'Leave them out', option: 'skipOutdated', value: true }

interface NewerKeysOptions {
  readonly client: KafkaClient
  readonly topic: string
  readonly before: NonNullable<Decisions['targetBefore']>
  /** False if the copy gives its records the current time, so that their timestamps do not tell them from those of producers. */
  readonly keepsTimestamps: boolean
  /** A plan reads only what it can in a few seconds. */
  readonly isDryRun: boolean
  /** Present in a run. */
  readonly watch?: TargetWatch | undefined
  /** Present in a run. */
  readonly findAuthor?: OwnProducers['findAuthor'] | undefined
  readonly signal: AbortSignal
}

interface Origin {
  readonly producerId: number
  /** False if the offset shows that the copy has not written the record. */
  readonly mayBeOwn: boolean
}

export class NewerKeys {
  readonly #options: NewerKeysOptions
  /** The time of the newest record of each key, by its bytes as Latin-1. */
  readonly #times = new Map<string, number>()
  /** The same for the records that neither a producer id nor a timestamp attributes to the copy or to another producer. */
  readonly #anonymousTimes = new Map<string, number>()
  /** By key: true if all its records so far were left out. Only a plan needs it. */
  readonly #isKeyOutdated = new Map<string, boolean>()
  #readSinceMs = Number.POSITIVE_INFINITY
  #hasLeftOut = false

  constructor(options: NewerKeysOptions) {
    this.#options = options
  }

  get caveats(): Caveat[] {
    const message = `Records are left out if ${this.#options.topic} has a newer value or a deletion for their key. They count as filtered.`
    return this.#hasLeftOut ? [advice(message)] : []
  }

  /** @throws LoadNeeded; AppError with code `refused`. */
  isOutdated(key: Buffer, timestampMs: number): boolean {
    // Recent records need only the end of the target. A second read takes the rest, so that there is no third.
    if (timestampMs < this.#readSinceMs)
      throw new LoadNeeded(() => this.#read(Number.isFinite(this.#readSinceMs) ? 0 : timestampMs))
    return this.hasNewer(key, timestampMs)
  }

  /** Like `isOutdated`, for a record that has passed it before the last `catchUp`. */
  hasNewer(key: Buffer, timestampMs: number): boolean {
    if (this.#keyCount === 0) return false
    const text = key.toString('latin1')
    const isOutdated = (this.#times.get(text) ?? -1) > timestampMs
    if (!isOutdated && (this.#anonymousTimes.get(text) ?? -1) > timestampMs)
      throw this.#refuse(
        'tell the records of this copy, which have no producer id, from those of other producers',
      )
    this.#hasLeftOut ||= isOutdated
    if (this.#options.isDryRun)
      this.#isKeyOutdated.set(text, isOutdated && this.#isKeyOutdated.get(text) !== false)
    return isOutdated
  }

  /**
   * A restore can be meant to take changes back, or to fill gaps. An old record that the source itself replaces needs no choice.
   * @throws AppError with code `refused`.
   */
  checkChoice(): void {
    const size = [...this.#isKeyOutdated.values()].filter(Boolean).length
    if (size === 0) return
    throw refusal(
      `${this.#options.topic} is compacted, and has a newer value or a deletion for at least ${countOf(size, 'key')} of these records.`,
      [SKIP_OUTDATED, allowChoice('outdated')],
    )
  }

  /** Learns what producers have written during the run. @throws AppError; KafkaError. */
  async catchUp(): Promise<void> {
    await this.#options.watch?.catchUp((record, origin) => this.#add(record, origin, 0))
    if (this.#keyCount >= MAX_KEYS) throw this.#refuse('keep all its keys in memory')
  }

  async #read(sinceMs: number): Promise<void> {
    const { client, topic, before, isDryRun, watch, signal } = this.#options
    const wasEmpty = Object.keys(before.endOffsets).length === 0
    const isStillEmpty = wasEmpty && [...(watch?.starts.values() ?? [])].every((offset) => offset === 0)
    const { hasFailed } = isStillEmpty
      ? { hasFailed: false }
      : await readNewest(client, topic, {
          signal,
          sinceMs,
          timeoutMs: isDryRun ? PLAN_TIMEOUT_MS : RUN_TIMEOUT_MS,
          fetchBytes: MIB,
          skipsAborted: true,
          limit: (ranges) =>
            ranges
              .map((range) => ({
                ...range,
                to: Math.min(range.to, watch?.starts.get(range.partition) ?? range.to),
              }))
              .filter(({ from, to }) => from < to),
          onRecord: (record, partition, producerId) =>
            this.#add(
              record,
              { producerId, mayBeOwn: record.offset >= (before.endOffsets[partition] ?? 0) },
              sinceMs,
            ),
        })
    if (this.#keyCount >= MAX_KEYS) throw this.#refuse('keep all its keys in memory')
    // A login that creates a topic may lack the permission to read it.
    if (hasFailed && !isDryRun && !wasEmpty) throw this.#refuse('read it')
    this.#readSinceMs = sinceMs
  }

  get #keyCount(): number {
    return this.#times.size + this.#anonymousTimes.size
  }

  #add(record: RecordView, { producerId, mayBeOwn }: Origin, sinceMs: number): void {
    const { before, keepsTimestamps, findAuthor } = this.#options
    const author = findAuthor?.(producerId) ?? 'untracked'
    if (author === 'copy' || this.#keyCount >= MAX_KEYS) return
    const timestampMs = Number(record.timestampMs)
    const isOther = author === 'other' || !mayBeOwn || (keepsTimestamps && timestampMs >= before.atMs)
    if (!isOther && (keepsTimestamps || author === 'untracked')) return
    const times = isOther ? this.#times : this.#anonymousTimes
    const key = record.key()?.toString('latin1')
    if (key !== undefined && timestampMs > (times.get(key) ?? sinceMs)) times.set(key, timestampMs)
  }

  #refuse(action: string) {
    return refusal(
      `${this.#options.topic} is compacted, and Loupe could not ${action} to find the keys that have newer values.`,
      [allowChoice('outdated')],
    )
  }
}
