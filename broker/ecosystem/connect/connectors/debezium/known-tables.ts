/** Remembers the captured tables, and warns when rows appear, change or vanish without events. */

import { BoundedCache } from '../../../../base/index.ts'
import type { Notes } from '../../plugin.ts'
import { toSnapshotAdvice } from './snapshot-requests.ts'
import { type Difference, findDifference, NOT_CAPTURED, type TableFacts } from './table-facts.ts'

const PREFIX = 'table/'
/** Without this note, nothing is known about earlier runs. */
const STARTED_KEY = 'tables'
const MAX_STREAMED_TABLES = 100_000
/** The descriptions of one table between two listings. Each new one asks for a listing, so there are few. */
const MAX_DESCRIPTIONS = 100
const MAX_FORMER_NAMES = 1_000

interface Listener {
  readonly warn: (text: string) => void
  /** Called with each warning that a snapshot repairs. */
  readonly onMissingRows: (id: string) => void
  readonly isCaptured: (path: TableFacts['path']) => boolean
}

/** The tables of one connector, across its runs. An id is `schema.table`. */
export class KnownTables {
  /** False until this run has had its first listing. */
  isListed = false
  readonly #notes: Notes
  readonly #listener: Listener
  readonly #tables = new Map<string, TableFacts>()
  /** Null for a table that the stream has shown under several names. */
  readonly #streamedIds = new BoundedCache<number, string | null>(MAX_STREAMED_TABLES)
  readonly #streamedOids = new BoundedCache<string, number>(MAX_STREAMED_TABLES)
  /** The lists of columns that PostgreSQL's stream has had since the last listing, by OID. */
  readonly #descriptions = new Map<number, (readonly string[])[]>()

  constructor(notes: Notes, listener: Listener) {
    this.#notes = notes
    this.#listener = listener
    for (const [key, value] of notes.entries)
      if (key.startsWith(PREFIX)) this.#tables.set(key.slice(PREFIX.length), JSON.parse(value))
  }

  get isBlank(): boolean {
    return !this.#notes.entries.has(STARTED_KEY)
  }

  get ids(): string[] {
    return [...this.#tables.keys()].filter((id) => this.find(id))
  }

  find(id: string): TableFacts | undefined {
    const table = this.#tables.get(id)
    return table?.isLeftOut ? undefined : table
  }

  /** Call it before `reset` if a copy can exist. A snapshot of all tables repairs each difference but its further rows. */
  warnOfKeptRows(tables: readonly TableFacts[]): void {
    const tablesById = new Map(tables.map((table) => [table.path.join('.'), table]))
    for (const [id, known] of this.#tables) {
      if (known.isEmpty || known.isUndelivered || !this.#listener.isCaptured(known.path)) continue
      const table = tablesById.get(id)
      if (table === undefined || table.oid !== known.oid) this.#warnOfRemoval(id)
      else if (known.isLeftOut || findDifference(known, table, [])?.keepsRows) this.#warnOfCopy(id)
    }
  }

  /** Takes the tables as complete, because a snapshot of all follows, or because nothing is known. */
  reset(tables: readonly TableFacts[]): void {
    const ids = new Set(tables.map(({ path }) => path.join('.')))
    // A copy still has the rows of a table that is left out.
    for (const [id, known] of this.#tables)
      if (!ids.has(id))
        this.#store(id, this.#listener.isCaptured(known.path) ? null : { ...known, isLeftOut: true })
    for (const table of tables) this.#store(table.path.join('.'), table)
    this.#notes.set(STARTED_KEY, '1')
    this.isListed = true
  }

  /** Call it at the start of a run, which can end before its first listing. */
  noteSettings(isColumnCaptured: (name: string) => boolean): void {
    for (const [id, table] of this.#tables) {
      const columns = table.columns?.map((column) => ({
        ...column,
        isCaptured: column.isCaptured && isColumnCaptured(`${id}.${column.name}`),
      }))
      const isLeftOut = table.isLeftOut || !this.#listener.isCaptured(table.path)
      this.#store(id, { ...table, columns: columns ?? null, ...(isLeftOut && { isLeftOut }) })
    }
  }

  /** Call it when the stream has passed the time at which `tables` were listed. */
  compare(tables: readonly TableFacts[]): void {
    const ids = new Set(tables.map(({ path }) => path.join('.')))
    // MySQL lists no table that the user may not read. Its log shows a drop.
    for (const [id, { path, oid, isUnlisted }] of this.#tables)
      if (!ids.has(id) && !(isUnlisted && oid === null) && this.#listener.isCaptured(path))
        this.noteRemoved(id)
    for (const table of tables) {
      const id = table.path.join('.')
      const known = this.#tables.get(id)
      const descriptions = this.#descriptions.get(table.oid ?? 0) ?? []
      const difference = this.#findDifference(table, descriptions)
      const names = (facts: TableFacts | undefined) => facts?.columns?.map(({ name }) => name) ?? []
      const earlierNames = new Set([...(known?.formerNames ?? []), ...names(known), ...descriptions.flat()])
      const formerNames = [...earlierNames].filter((name) => !names(table).includes(name))
      this.#store(id, {
        ...table,
        ...(known?.isEmpty && difference === null && { isEmpty: true }),
        ...(!table.isPublished && (known === undefined || known.isUndelivered) && { isUndelivered: true }),
        ...(formerNames.length > 0 && { formerNames: formerNames.slice(-MAX_FORMER_NAMES) }),
      })
      if (difference !== null) this.noteDifference(id, difference)
    }
    this.#descriptions.clear()
    this.isListed = true
  }

  /** For a table that MySQL's log creates, or names by a rename. */
  noteCreated(path: TableFacts['path'], { isEmpty }: { readonly isEmpty: boolean }): void {
    const id = path.join('.')
    if (!this.#tables.has(id)) this.#store(id, { path, oid: null, isPublished: true, columns: null, isEmpty })
  }

  /** For what the stream or a snapshot shows between two listings. */
  update(id: string, facts: Partial<TableFacts>): void {
    const table = this.#tables.get(id)
    if (table !== undefined) this.#store(id, { ...table, ...facts })
  }

  /**
   * For a captured table with events. It can be dropped before the next listing, and a copy then keeps its rows. Returns
   * true if it was unknown, so that a listing under way is outdated.
   */
  noteEvents(path: TableFacts['path'], oid: number | null): boolean {
    const id = path.join('.')
    const known = this.#tables.get(id)
    if (known?.isEmpty) this.#store(id, { ...known, isEmpty: false })
    if (known !== undefined || !this.#listener.isCaptured(path)) return false
    this.#store(id, { path, oid, isPublished: true, columns: null, isUnlisted: true })
    return true
  }

  /** For a table that was dropped, or has another name now. */
  noteRemoved(id: string): void {
    if (!this.#tables.has(id)) return
    this.#warnOfRemoval(id)
    this.#notes.withdrawWarnings(toSnapshotAdvice(id))
    this.#store(id, null)
  }

  /** Does nothing for a table that is not captured, or has never had a row. */
  noteDifference(id: string, { cause, keepsRows }: Difference): void {
    const table = this.find(id)
    if (table === undefined || table.isEmpty) return
    this.#listener.warn(`The table ${id} ${cause}. ${toSnapshotAdvice(id)}`)
    if (keepsRows) this.#warnOfCopy(id)
    this.#listener.onMissingRows(id)
  }

  /** For each table that PostgreSQL's stream describes. Returns true if a listing under way is outdated. */
  noteStreamed(oid: number, path: TableFacts['path'], columnNames: readonly string[]): boolean {
    const id = path.join('.')
    const isRenamed = this.#streamedIds.has(oid) && this.#streamedIds.get(oid) !== id
    this.#streamedIds.set(oid, isRenamed ? null : id)
    const [otherId] = [...this.#tables].find(([each, table]) => table.oid === oid && each !== id) ?? []
    if (otherId !== undefined)
      this.noteDifference(otherId, {
        cause: 'had another name for a time, so it can have rows without events',
        keepsRows: true,
      })
    if (!this.#listener.isCaptured(path)) return otherId !== undefined
    const earlierOid = this.#streamedOids.get(id)
    if (oid !== (earlierOid ?? oid)) this.#warnOfRemoval(id)
    this.#streamedOids.set(id, oid)
    const descriptions = this.#descriptions.get(oid) ?? []
    if (descriptions.some((names) => names.join() === columnNames.join())) return false
    this.#descriptions.set(oid, [...descriptions, columnNames].slice(-MAX_DESCRIPTIONS))
    return true
  }

  #findDifference(table: TableFacts, descriptions: readonly (readonly string[])[]): Difference | null {
    const id = table.path.join('.')
    const known = this.#tables.get(id)
    if (known?.isLeftOut) return NOT_CAPTURED
    if (known !== undefined && !known.isUnlisted && known.oid === table.oid)
      return findDifference(known, table, descriptions)
    if (known !== undefined && known.oid !== table.oid) this.#warnOfRemoval(id)
    const oid = table.oid ?? 0
    if (table.isStreamedFromStart && (!this.#streamedIds.has(oid) || this.#streamedIds.get(oid) === id))
      return findDifference({ ...table, columns: null }, table, descriptions)
    const event = known === undefined || known.isUnlisted ? 'is new to the connector' : 'was replaced'
    return { cause: `${event}, so its existing rows have no events` }
  }

  #warnOfCopy(id: string): void {
    this.#listener.warn(
      `A copy of ${id} can have rows that the table no longer has, because they got no delete events. A snapshot does not remove them: empty the copy before it.`,
    )
  }

  #warnOfRemoval(id: string): void {
    this.#listener.warn(
      `The table ${id} was dropped, renamed or replaced. Its earlier rows get no delete events, so a copy keeps them.`,
    )
  }

  #store(id: string, table: TableFacts | null): void {
    if (table === null) this.#tables.delete(id)
    else this.#tables.set(id, table)
    const isStored = (key: string) => key !== 'isStreamedFromStart' && key !== 'sameFiles'
    this.#notes.set(
      PREFIX + id,
      table && JSON.stringify(table, (key, value) => (isStored(key) ? value : undefined)),
    )
  }
}
