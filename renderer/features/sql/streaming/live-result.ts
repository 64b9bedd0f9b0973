/** The rows of a running query, as a table with one row per key and as a log of changes. */
import type { KsqlEvent } from '#contract/kafka/ksql'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'

/** The table and the log each keep this many rows. The oldest go first. */
export const MAX_LIVE_ROWS = 5_000

type EventOf<Type> = Extract<KsqlEvent, { type: Type }>

/** An immutable copy of a result. The newest rows of a live result come first. */
export interface ResultView {
  readonly columns: readonly SqlColumn[]
  readonly isTable: boolean
  readonly isLive: boolean
  readonly rows: readonly SqlRow[]
  /** Each row starts with `insert`, `update` or `delete`. */
  readonly changes: readonly SqlRow[]
  readonly changeCount: number
  readonly hasDroppedRows: boolean
}

export class LiveResult {
  readonly #header: EventOf<'columns'>
  readonly #rowsByKey = new Map<string | number, SqlRow>()
  #changes: SqlRow[] = []
  #changeCount = 0
  #hasDroppedRows = false

  constructor(header: EventOf<'columns'>) {
    this.#header = header
  }

  add(rows: EventOf<'rows'>['rows']): void {
    for (const { key: tableKey, cells, isDeleted } of rows) {
      const key = this.#header.isTable ? tableKey : this.#changeCount
      this.#changes.push([isDeleted ? 'delete' : this.#rowsByKey.has(key) ? 'update' : 'insert', ...cells])
      this.#changeCount += 1
      if (isDeleted) this.#rowsByKey.delete(key)
      else this.#rowsByKey.set(key, cells)
    }
    this.#changes = this.#changes.slice(-MAX_LIVE_ROWS)
    for (const key of this.#rowsByKey.keys()) {
      if (this.#rowsByKey.size <= MAX_LIVE_ROWS) break
      this.#rowsByKey.delete(key)
      this.#hasDroppedRows = true
    }
  }

  view(): ResultView {
    const { columns, isTable, isLive } = this.#header
    const windowOf = (key: string | number) => Number.parseInt(String(key), 10) || 0
    const entries = [...this.#rowsByKey]
    if (isTable) entries.sort(([left], [right]) => windowOf(left) - windowOf(right))
    const rows = entries.map(([, cells]) => cells)
    return {
      columns,
      isTable,
      isLive,
      rows: isLive ? rows.toReversed() : rows,
      changes: this.#changes.toReversed(),
      changeCount: this.#changeCount,
      hasDroppedRows: this.#hasDroppedRows,
    }
  }
}
