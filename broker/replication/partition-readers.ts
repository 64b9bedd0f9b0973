const MAX_READERS = 1_000

interface Reader {
  readonly clientId: string
  readonly softwareName: string
}

/** The open connections that have fetched a partition. Their consumers have a position in it. */
export class PartitionReaders {
  readonly #readers = new Map<AbortSignal, Reader>()

  /** `closed` aborts when the connection closes. */
  add(closed: AbortSignal, reader: Reader): void {
    if (!this.#readers.has(closed) && this.list().length < MAX_READERS) this.#readers.set(closed, reader)
  }

  list(): Reader[] {
    for (const closed of this.#readers.keys()) if (closed.aborted) this.#readers.delete(closed)
    return [...this.#readers.values()]
  }
}
