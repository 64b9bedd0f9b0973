/** Estimates how long a query reads. The speed of one cluster says nothing about another, which can be behind a slow VPN. */

/** The speed is measured only when a query reads at least this many records. */
const MIN_MEASURED_RECORDS = 10_000
/** The speed of a local cluster until it has been measured. */
const ASSUMED_RECORDS_PER_MS = 300
const ASSUMED_BYTES_PER_MS = 30_000

/** Undefined for the local clusters. */
type LinkId = string | undefined

export class ReadSpeed {
  #last: { readonly linkId: LinkId; readonly msPerRecord: number } | null = null

  /** `linkIds` has an entry for each topic of the query. */
  note(linkIds: readonly LinkId[], read: { readonly recordCount: number; readonly elapsedMs: number }): void {
    if (read.recordCount >= MIN_MEASURED_RECORDS && new Set(linkIds).size === 1)
      this.#last = { linkId: linkIds[0], msPerRecord: read.elapsedMs / read.recordCount }
  }

  /** Returns null for a remote cluster whose speed is unknown. */
  estimateMs(
    linkId: LinkId,
    size: { readonly recordCount: number; readonly sizeBytes: number | null },
  ): number | null {
    if (this.#last !== null && this.#last.linkId === linkId) return size.recordCount * this.#last.msPerRecord
    if (linkId !== undefined) return null
    return size.recordCount / ASSUMED_RECORDS_PER_MS + (size.sizeBytes ?? 0) / ASSUMED_BYTES_PER_MS
  }
}
