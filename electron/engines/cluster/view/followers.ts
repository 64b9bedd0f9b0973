/** Reads from in-sync followers while a leader does not answer. Only what is shown or copied may use them. */

import type { Clock } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { formatNames } from '#broker/data'
import { advice, type Caveat, incomplete } from '#contract/caveat'
import type { OffsetSource } from './outage.ts'

/**
 * Returns a source whose offsets can come from followers. An end offset that may be too low is an error, so that no count or
 * lag takes it for exact. Do not base a reset or a deletion on this source.
 */
export function withFollowers(client: OffsetSource): OffsetSource {
  const { admin } = client
  return {
    metadata: (query) => client.metadata(query),
    get linkPace() {
      return client.linkPace ?? null
    },
    admin: {
      listOffsets: (queries, options) => admin.listOffsets(queries, { ...options, followerUse: 'confirmed' }),
      listGroupOffsets: (...args) => admin.listGroupOffsets(...args),
    },
  }
}

/** Call it when a read starts. The returned function gives one note if followers have answered for these topics since then. */
export function watchBypass(
  client: Partial<Pick<KafkaClient, 'findBypass'>>,
  topics: readonly string[],
  clock: Pick<Clock, 'nowMs'>,
): () => Caveat[] {
  const sinceMs = clock.nowMs()
  return () => {
    const { brokerIds = [], mayLackRecords } = client.findBypass?.(topics, sinceMs) ?? {}
    if (brokerIds.length === 0) return []
    const subject =
      brokerIds.length === 1
        ? `Broker ${brokerIds[0]} did not answer, so its`
        : `Brokers ${formatNames(brokerIds)} did not answer, so their`
    const text = `${subject} partitions were read from in-sync followers where possible.`
    return mayLackRecords
      ? [
          incomplete(
            'bypassed',
            `${text} The newest records in these partitions were not confirmed yet, so they were not read.`,
          ),
        ]
      : [advice(text, 'bypassed')]
  }
}
