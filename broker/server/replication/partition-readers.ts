import { BoundedCache } from '../../base/index.ts'

const MAX_READERS = 1_000

interface Client {
  readonly clientId: string
  readonly softwareName: string
  /** The correlation id of its latest request. */
  lastCorrelationId: number
}

interface Reader extends Client {
  readonly firstFetchAtMs: number
  lastFetchAtMs: number
}

/** The open connections that have fetched a partition. Their consumers have, or had, a position in it. */
export class PartitionReaders {
  readonly #readers = new Map<AbortSignal, Reader>()
  readonly #lookupTimesByClientId = new BoundedCache<string, number>(MAX_READERS)

  /** `closed` aborts when the connection closes. */
  add(closed: AbortSignal, client: Client, nowMs: number): void {
    const reader = this.#readers.get(closed)
    if (reader !== undefined) {
      reader.lastFetchAtMs = nowMs
      reader.lastCorrelationId = client.lastCorrelationId
    } else if (this.list().length < MAX_READERS)
      this.#readers.set(closed, { ...client, firstFetchAtMs: nowMs, lastFetchAtMs: nowMs })
  }

  /** Notes a ListOffsets request, with which a consumer looks up its first position. */
  addLookup(clientId: string, nowMs: number): void {
    this.#lookupTimesByClientId.set(clientId, nowMs)
  }

  /** `lookupAtMs` is the time of the last lookup with the reader's client id, or 0. */
  list(): (Readonly<Reader> & { readonly lookupAtMs: number })[] {
    for (const closed of this.#readers.keys()) if (closed.aborted) this.#readers.delete(closed)
    return [...this.#readers.values()].map((reader) => ({
      ...reader,
      lookupAtMs: this.#lookupTimesByClientId.get(reader.clientId) ?? 0,
    }))
  }
}
