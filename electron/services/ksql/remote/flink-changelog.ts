/** Gives Flink's changes the keys that a live table needs. Flink has no keys: it takes a row back by repeating its values. */
import { createHash } from 'node:crypto'
import type { KsqlEvent } from '#contract/kafka/ksql'
import type { FlinkRow } from './flink-session.ts'

/** Far more than the UI shows. An update of an older row arrives as a new row. */
const MAX_TRACKED_ROWS = 50_000

type Rows = Extract<KsqlEvent, { type: 'rows' }>['rows']

export class FlinkChangelog {
  readonly #hashesById = new Map<number, string>()
  readonly #idsByHash = new Map<string, Set<number>>()
  #nextId = 0

  /** An update keeps the key of its row. UPDATE_BEFORE can also come alone, and is then a deletion. */
  apply(changes: readonly FlinkRow[]): Rows {
    const rows: Rows = []
    let replacedId: number | undefined
    for (const [index, { kind, cells }] of changes.entries()) {
      const hash = createHash('sha1').update(JSON.stringify(cells)).digest('base64')
      if (kind === 'INSERT' || kind === 'UPDATE_AFTER') {
        const id = replacedId ?? this.#nextId++
        replacedId = undefined
        this.#hashesById.set(id, hash)
        this.#idsByHash.set(hash, (this.#idsByHash.get(hash) ?? new Set<number>()).add(id))
        rows.push({ key: `0 ${id}`, cells, isDeleted: false })
        continue
      }
      const [id = this.#nextId++] = this.#idsByHash.get(hash) ?? []
      this.#forget(id)
      if (kind === 'UPDATE_BEFORE' && changes[index + 1]?.kind === 'UPDATE_AFTER') replacedId = id
      else rows.push({ key: `0 ${id}`, cells, isDeleted: true })
    }
    for (const id of this.#hashesById.keys()) {
      if (this.#hashesById.size <= MAX_TRACKED_ROWS) break
      this.#forget(id)
    }
    return rows
  }

  #forget(id: number): void {
    const hash = this.#hashesById.get(id) ?? ''
    const ids = this.#idsByHash.get(hash)
    this.#hashesById.delete(id)
    ids?.delete(id)
    if (ids?.size === 0) this.#idsByHash.delete(hash)
  }
}
