/**
 * Keeps the end offsets of a live tail up to date, so that it reports its real lag. Every fetch response contains the
 * end offset, but a tail that is behind does not fetch a partition until it has read the buffered records,
 * and the response of a busy broker can be late.
 */

import type { Clock } from '#broker/base'
import type { PartitionReader } from '#broker/client'
import { KafkaError, LATEST_TIMESTAMP } from '#broker/protocol'
import type { ScanInput } from '#contract/kafka/messages'
import { type OffsetSource, STATS_TIMEOUT_MS } from '../../cluster/index.ts'

/** Minimum time between two ListOffsets requests. */
const POLL_INTERVAL_MS = 1_000

interface EndOffsetPollerOptions {
  readonly client: OffsetSource
  readonly clock: Clock
  readonly isolation: ScanInput['isolation']
  readonly signal: AbortSignal
}

export class EndOffsetPoller {
  readonly #options: EndOffsetPollerOptions
  /** Monotonic time of the next request. It is infinite while a request is in flight. */
  #nextPollAtMs: number
  /** The answer to the latest poll. */
  #polled: { readonly reader: PartitionReader; readonly seekCount: number; readonly offset: number }[] = []

  constructor(options: EndOffsetPollerOptions) {
    this.#options = options
    this.#nextPollAtMs = options.clock.monotonicMs() + POLL_INTERVAL_MS
  }

  /** A fetch response that has crossed a slow link replaces the end offset with one that is seconds older. This undoes that. */
  reapply(): void {
    for (const { reader, seekCount, offset } of this.#polled)
      if (reader.seekCount === seekCount && reader.notBeforeMs !== Number.POSITIVE_INFINITY)
        reader.readableEndOffset = Math.max(reader.readableEndOffset ?? 0, offset)
  }

  pollIfDue(readers: readonly PartitionReader[]): void {
    if (this.#options.clock.monotonicMs() < this.#nextPollAtMs) return
    const healthyReaders = readers.filter(({ failingSinceMs }) => failingSinceMs === null)
    if (healthyReaders.length > 0) void this.#poll(healthyReaders)
  }

  async #poll(readers: readonly PartitionReader[]): Promise<void> {
    const { client, clock, isolation, signal } = this.#options
    const seekCounts = readers.map(({ seekCount }) => seekCount)
    this.#nextPollAtMs = Number.POSITIVE_INFINITY
    try {
      const results = await client.admin.listOffsets(
        readers.map(({ topic, partition }) => ({ topic, partition, timestampMs: LATEST_TIMESTAMP })),
        { isolation, signal, timeoutMs: STATS_TIMEOUT_MS },
      )
      this.#polled = readers.flatMap((reader, index) => {
        const result = results[index]
        return result?.error === null
          ? { reader, seekCount: seekCounts[index] ?? -1, offset: result.offset }
          : []
      })
      this.reapply()
    } catch (error) {
      this.#polled = []
      // Ignore Kafka errors here. If a partition is unreadable, its next fetch reports the error.
      if (!signal.aborted && !(error instanceof KafkaError)) throw error
    } finally {
      this.#nextPollAtMs = clock.monotonicMs() + POLL_INTERVAL_MS
    }
  }
}
