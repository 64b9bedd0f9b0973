/**
 * The records that a copy without transactions has written since its last commit. A retry starts at that commit, and omits
 * them, because it would otherwise write the records of the healthy partitions again at each attempt.
 * Invariant: a record is listed only if all earlier records of its partition have arrived, so a retry keeps their order.
 */

import { type BatchRecord, BatchSendError, type OffsetRange, type SentBatch } from '#broker/client'
import { toRanges } from './offset-set.ts'

/** The records of one write. `idOf` names a record by its place in the source, which is the same in each run. */
export interface NamedRecords {
  readonly records: readonly BatchRecord[]
  readonly idOf: (index: number) => string
}

export class Arrivals {
  /** False if a tracked record can have arrived, and is not listed. */
  isComplete = true
  readonly #onListed: (ranges: readonly OffsetRange[]) => void
  /** The ids that earlier runs have written, and that this run has not reached. */
  readonly #idsAhead: Set<string>
  /** The ids that this run has written or omitted since the last commit. They are computed only after a failure. */
  #idLists: (() => string[])[] = []
  /** The ids and the partitions of the records that failed. */
  readonly #failures = new Set<string>()
  #whenTracked: Promise<void> = Promise.resolve()
  #hasUncommittedWrites: boolean

  /** `onListed` receives the offsets of the listed records in the target. */
  constructor(
    savedIds: readonly string[] | undefined,
    onListed: (ranges: readonly OffsetRange[]) => void = () => {},
  ) {
    this.#onListed = onListed
    this.#idsAhead = new Set(savedIds)
    this.#hasUncommittedWrites = savedIds !== undefined
  }

  omitArrived(write: NamedRecords): NamedRecords {
    if (this.#idsAhead.size === 0 || write.records.length === 0) return write
    const omittedIds: string[] = []
    const ids: string[] = []
    const records = write.records.filter((_, index) => {
      const id = write.idOf(index)
      const hasArrived = this.#idsAhead.delete(id)
      ;(hasArrived ? omittedIds : ids).push(id)
      return !hasArrived
    })
    this.#idLists.push(() => omittedIds)
    return { records, idOf: (index) => ids[index] ?? '' }
  }

  /** Call it in the order of the writes. */
  track({ records, idOf }: NamedRecords, sent: Promise<SentBatch>): void {
    this.#hasUncommittedWrites = true
    this.#whenTracked = this.#whenTracked.then(async () => {
      const { batch, error } = await sent.then(
        (result) => ({ batch: result, error: null }),
        (cause: unknown) =>
          cause instanceof BatchSendError
            ? { batch: cause.sent, error: cause }
            : { batch: null, error: null },
      )
      if (batch !== null && error === null && this.#failures.size === 0) {
        this.#idLists.push(listLater(records.length, idOf))
        this.#onListed(toRanges(batch))
        return
      }
      if (batch === null || error?.mayBeWritten) this.isComplete = false
      const offsets = records.map(() => -1)
      const ids: string[] = []
      for (const [index, { partition = null, key }] of records.entries()) {
        const id = idOf(index)
        // A record without a key and a partition has no order.
        const lane =
          partition === null ? (key === null ? id : `key ${key.toString('latin1')}`) : `${partition}`
        if (batch === null || error?.errorByIndex.has(index)) this.#failures.add(lane).add(id)
        else if (this.#failures.has(lane) || this.#failures.has(id)) this.isComplete = false
        else {
          ids.push(id)
          offsets[index] = batch.offsets[index] ?? -1
        }
      }
      this.#onListed(toRanges({ partitions: batch?.partitions ?? [], offsets }))
      this.#idLists.push(() => ids)
    })
  }

  /** Resolves when each write has an outcome. */
  get whenTracked(): Promise<void> {
    return this.#whenTracked
  }

  /** Call it when all writes have succeeded, before their checkpoint is saved. */
  async commit(): Promise<void> {
    await this.#whenTracked
    if (this.#idLists.length > 0) this.#hasUncommittedWrites = this.#idsAhead.size > 0
    this.#idLists = []
  }

  /** Returns undefined if nothing was sent after the last commit. A record with an unknown outcome is not listed. */
  list(): string[] | undefined {
    if (!this.#hasUncommittedWrites) return undefined
    return [...this.#idLists.flatMap((listIds) => listIds()), ...this.#idsAhead]
  }
}

/** A function of its own, so that the result does not keep the records in memory. */
function listLater(count: number, idOf: NamedRecords['idOf']): () => string[] {
  return () => Array.from({ length: count }, (_, index) => idOf(index))
}
