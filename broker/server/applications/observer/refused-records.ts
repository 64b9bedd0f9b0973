/** Finds out whether a client sends the records of a refused write again. It reads records only while it waits. */
import { BoundedCache, MINUTE_MS } from '../../../base/index.ts'
import type { Exchange } from './observed-client.ts'
import { listDigests, type WrittenBatch } from './written-batch.ts'

const MAX_WRITERS = 64
const MAX_DIGESTS = 20_000
/** Librdkafka gives up last, after 5 minutes. */
const MAX_WAIT_MS = 5 * MINUTE_MS
/** After these, the retry goes to another broker, or the refusal has its own finding. */
const UNFOLLOWED_ERRORS = /LEADER|UNKNOWN_TOPIC|STORAGE|TOO_LARGE|AUTHORIZATION/

/** The refused records of one broker, by application and topic. Equal records count as one. */
export class RefusedRecords {
  readonly #writers = new BoundedCache<string, { readonly digests: Set<number>; atMs: number }>(MAX_WRITERS)

  noteRefusal(exchange: Exchange, batch: WrittenBatch, error: string): void {
    // A transaction that aborts is repeated with other records, or not at all.
    if (batch.header.isTransactional || UNFOLLOWED_ERRORS.test(error)) return
    const { tallies } = exchange
    const writer = this.#writers.getOrCreate(keyOf(exchange, batch), () => ({ digests: new Set(), atMs: 0 }))
    const { size } = writer.digests
    writer.atMs = tallies.nowMs
    for (const digest of listDigests(batch, MAX_DIGESTS))
      if (writer.digests.size < MAX_DIGESTS) writer.digests.add(digest)
    tallies.count('refused', batch.topic, error).amount += writer.digests.size - size
  }

  noteWrite(exchange: Exchange, batch: WrittenBatch): void {
    if (this.#writers.size === 0) return
    const key = keyOf(exchange, batch)
    const writer = this.#writers.get(key)
    if (writer === undefined) return
    const count = listDigests(batch, MAX_DIGESTS).filter((digest) => writer.digests.delete(digest)).length
    if (count > 0) exchange.tallies.count('resent', batch.topic).amount += count
    if (writer.digests.size === 0 || exchange.tallies.nowMs - writer.atMs > MAX_WAIT_MS)
      this.#writers.delete(key)
  }
}

function keyOf({ connection }: Exchange, { topic }: WrittenBatch): string {
  return `${topic} ${connection.client.identity.origin}`
}
