/** Remembers the captured tables, and warns when rows appear, change or vanish without events. */
import { BoundedCache } from '../../../../base/bounded-cache.ts'
import type { Notes } from '../../plugin.ts'
import { toSnapshotAdvice } from './snapshot-requests.ts'

const PREFIX = 'table/'
/** Without this note, nothing is known about earlier runs. */
const STARTED_KEY = 'tables'
const MAX_STREAMED_TABLES = 100_000
/** A change within such a family keeps each value, or the database refuses it. */
const TYPE_FAMILIES = [
  /^(tiny|small|medium|big)?int(eger)?\b/,
  /^(var)?char|^(tiny|medium|long)?text/,
  /^enum/,
  /^set/,
]

/** A column at one time. */
export interface ColumnFacts {
  readonly name: string
  readonly type: string
  /** PostgreSQL's number, which outlasts a rename. MySQL has none. */
  readonly number: number | null
  readonly isCaptured: boolean
  /** True if adding it gives the existing rows a value. */
  readonly isFilled: boolean
}

/** A captured table at one time. */
export interface TableFacts {
  readonly path: readonly [string, string]
  /** Null in MySQL, whose log has the DDL instead. */
  readonly oid: number | null
  readonly isPublished: boolean
  /** Null if the catalog was not read since the table was created. */
  readonly columns: readonly ColumnFacts[] | null
  /** True if the stream began before the table had rows. */
  readonly isStreamedFromStart?: boolean
  /** True if only the stream has shown it so far. */
  readonly isUnlisted?: boolean
}

interface Listener {
  readonly warn: (text: string) => void
  /** Called with each warning that a snapshot repairs. */
  readonly onMissingRows: (id: string) => void
  readonly isCaptured: (path: TableFacts['path']) => boolean
}

/** The tables of one connector, across its runs. An id is `schema.table`. */
export class KnownTables {
  readonly #notes: Notes
  readonly #listener: Listener
  readonly #tables = new Map<string, TableFacts>()
  /** Null for a table that the stream has shown under several names. */
  readonly #streamedIds = new BoundedCache<number, string | null>(MAX_STREAMED_TABLES)
  readonly #streamedOids = new BoundedCache<string, number>(MAX_STREAMED_TABLES)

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
    return [...this.#tables.keys()]
  }

  find(id: string): TableFacts | undefined {
    return this.#tables.get(id)
  }

  /** Takes the tables as complete, because a snapshot of all follows, or because nothing is known. */
  reset(tables: readonly TableFacts[]): void {
    const ids = new Set(tables.map(({ path }) => path.join('.')))
    for (const id of this.ids) if (!ids.has(id)) this.#store(id, null)
    for (const table of tables) this.#store(table.path.join('.'), table)
    this.#notes.set(STARTED_KEY, '1')
  }

  /** Call it when the stream has passed the time at which `tables` were listed. */
  compare(tables: readonly TableFacts[]): void {
    const ids = new Set(tables.map(({ path }) => path.join('.')))
    for (const [id, { path, oid, isUnlisted }] of this.#tables) {
      // MySQL lists no table that the user may not read. Its log shows a drop.
      if (ids.has(id) || (isUnlisted && oid === null)) continue
      if (this.#listener.isCaptured(path)) this.noteRemoved(id)
      else this.#store(id, null)
    }
    for (const table of tables) {
      const id = table.path.join('.')
      const cause = this.#findCause(id, table)
      if (cause !== null) this.noteMissingRows(id, cause)
      this.#store(id, table)
    }
  }

  /** For a table whose rows all follow in the stream. */
  noteCreated(path: TableFacts['path']): void {
    const id = path.join('.')
    if (!this.#tables.has(id)) this.#store(id, { path, oid: null, isPublished: true, columns: null })
  }

  /**
   * For a captured table with events. It can be dropped before the next listing, and a copy then keeps its rows. Returns
   * true if it was unknown, so that a listing under way is outdated.
   */
  noteEvents(path: TableFacts['path'], oid: number | null): boolean {
    const id = path.join('.')
    if (this.#tables.has(id) || !this.#listener.isCaptured(path)) return false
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

  /** `cause` follows the name of the table. */
  noteMissingRows(id: string, cause: string): void {
    this.#listener.warn(`The table ${id} ${cause}. ${toSnapshotAdvice(id)}`)
    this.#listener.onMissingRows(id)
  }

  /** For each table that PostgreSQL's stream describes. Returns true if the catalog should be read again. */
  noteStreamed(oid: number, path: TableFacts['path']): boolean {
    const id = path.join('.')
    const isRenamed = this.#streamedIds.has(oid) && this.#streamedIds.get(oid) !== id
    this.#streamedIds.set(oid, isRenamed ? null : id)
    const [otherId] = [...this.#tables].find(([each, table]) => table.oid === oid && each !== id) ?? []
    if (otherId !== undefined)
      this.noteMissingRows(otherId, 'had another name for a time, so it can have rows without events')
    if (!this.#listener.isCaptured(path)) return otherId !== undefined
    const earlierOid = this.#streamedOids.get(id)
    if (oid !== (earlierOid ?? oid)) this.#warnOfRemoval(id)
    this.#streamedOids.set(id, oid)
    // A second description follows DDL.
    return earlierOid !== undefined || this.#tables.get(id)?.oid !== oid
  }

  #findCause(id: string, table: TableFacts): string | null {
    const known = this.#tables.get(id)
    if (known === undefined || known.isUnlisted || known.oid !== table.oid) {
      if (known !== undefined && known.oid !== table.oid) this.#warnOfRemoval(id)
      const oid = table.oid ?? 0
      if (table.isStreamedFromStart && (!this.#streamedIds.has(oid) || this.#streamedIds.get(oid) === id))
        return null
      return `${known === undefined || known.isUnlisted ? 'is new to the connector' : 'was replaced'}, so its existing rows have no events`
    }
    if (table.isPublished && !known.isPublished)
      return 'was not published for a time, so it can have rows without events'
    const name = known.columns && table.columns && findRewrittenColumn(known.columns, table.columns)
    return name ? `has a new or changed column ${name}, whose values in existing rows have no events` : null
  }

  #warnOfRemoval(id: string): void {
    this.#listener.warn(
      `The table ${id} was dropped, renamed or replaced. Its earlier rows get no delete events, so a copy keeps them.`,
    )
  }

  #store(id: string, table: TableFacts | null): void {
    if (table === null) this.#tables.delete(id)
    else this.#tables.set(id, table)
    this.#notes.set(PREFIX + id, table && JSON.stringify({ ...table, isStreamedFromStart: undefined }))
  }
}

function findRewrittenColumn(
  before: readonly ColumnFacts[],
  after: readonly ColumnFacts[],
): string | undefined {
  const oldColumns = new Map(before.map((column) => [column.name, column]))
  const names = new Set(after.map(({ name }) => name))
  return after.find(({ name, type, number, isCaptured, isFilled }) => {
    const old = oldColumns.get(name)
    if (!isCaptured) return false
    if (old !== undefined) return !old.isCaptured || old.number !== number || !keepsValues(old.type, type)
    return isFilled || before.some((each) => each.number === number && !names.has(each.name))
  })?.name
}

function keepsValues(oldType: string, newType: string): boolean {
  if (oldType === newType || TYPE_FAMILIES.some((family) => family.test(oldType) && family.test(newType)))
    return true
  const toBase = (type: string) => type.replace(/\(.*\)/, '')
  // Without a number, MySQL's times have whole seconds, and PostgreSQL's types have no limit.
  const toScale = (type: string) =>
    Number(/(\d+)\)/.exec(type)?.[1] ?? (/^(date)?time(stamp)?$/.test(type) ? 0 : Number.POSITIVE_INFINITY))
  return toBase(oldType) === toBase(newType) && toScale(newType) >= toScale(oldType)
}
