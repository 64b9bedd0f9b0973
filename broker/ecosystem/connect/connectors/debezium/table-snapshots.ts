/**
 * Takes a snapshot of single tables while the stream of changes goes on. It needs no lock, and writes nothing to the database.
 *
 * A table is read in chunks, between the batches of the stream. A chunk is never older than the events that Kafka has
 * before it, so it cannot overwrite a row with an old value. It can be newer than the events that follow it. Those
 * events then repeat what the chunk has shown, and leave each row at the same value.
 *
 * Only one table is read at a time. Its progress is stored only after Kafka has acknowledged its rows, so a restart
 * repeats a chunk, and never skips one.
 */
import { assert, BoundedCache } from '../../../../base/index.ts'
import { writeReadableJson } from '../../../../data/serde/index.ts'
import { describeCause, RetriableError } from '../../errors.ts'
import type { ConnectRecord, Notes, SourceBatch, SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { createNameFilter, findCustomKey } from './capture-settings.ts'
import { KnownTables } from './known-tables.ts'
import { REQUEST_PREFIX, toSnapshotAdvice } from './snapshot-requests.ts'
import type { TableFacts } from './table-facts.ts'

const PROGRESS_PREFIX = 'progress/'
/** This note holds the topic prefix once the connector has delivered records. A reset of the offsets does not remove it. */
const DELIVERED_KEY = 'delivered-v1'
const PROGRESS_LOG_INTERVAL_MS = 30_000
const MAX_CHANGED_KEYS = 100_000
/** DDL can make the query of one chunk fail. */
const MAX_CHUNK_ATTEMPTS = 3

/** MySQL logs a transaction a moment before other sessions see it, and cannot say when they do. */
export const COMMIT_MARGIN_MS = 1_000

/** The key of the last row of a chunk. It has no names if the table has no usable key; the next chunk is then the whole table. */
export interface Cursor {
  readonly names: readonly string[]
  readonly values: readonly string[]
}

/** What a snapshot needs of a database. */
export interface TableReader {
  readonly isCaptured: (path: TableFacts['path']) => boolean
  /** With `isForSnapshot`, PostgreSQL first adds the tables to the publication, so that their changes are streamed. */
  listTables(isForSnapshot: boolean): Promise<TableFacts[]>
  /** Returns the next rows after `cursor`, and then the cursor for the next chunk, or null at the end. */
  readChunk(table: TableFacts, cursor: Cursor | null): AsyncGenerator<ConnectRecord[], Cursor | null>
}

/** What a snapshot needs of the stream. */
export interface StreamPosition {
  /** Returns a function that says whether the stream has passed all that is committed now. */
  markLogEnd(): Promise<() => boolean>
  /**
   * Says whether queries already see every transaction that the stream has delivered. If a database cannot tell, a chunk
   * leaves out the rows that the stream has delivered during the snapshot, because their events are at least as new.
   */
  isVisible?(): Promise<boolean>
  /** Returns a batch with the current offset. */
  takeBatch(): SourceBatch
}

interface Progress {
  readonly request: string
  readonly cursor: Cursor | null
  readonly rowCount: number
}

/** A run passes through these phases in this order. */
type Phase =
  /** The stream has not yet passed the moment of the request. */
  | { readonly name: 'awaiting-stream' }
  | { readonly name: 'reading'; readonly startAtMs: number }
  /** All rows are sent. The run ends when Kafka has acknowledged them. */
  | { readonly name: 'awaiting-commit' }

/** The snapshot of one table. */
interface Run {
  readonly id: string
  readonly changedKeys: BoundedCache<string, true>
  phase: Phase
  progress: Progress
  logAtMs: number
  failureCount: number
}

/** The snapshots and the known tables of one run of a task. */
export class TableSnapshots {
  readonly tables: KnownTables
  readonly notes: Notes
  /** True if the next chunk is due at once, so that the stream must not wait for changes. */
  isBusy = false
  readonly #settings: Settings
  readonly #context: SourceContext
  readonly #reader: TableReader
  readonly #runs = new Map<string, Run>()
  #listing: { readonly tables: TableFacts[]; readonly runs: Run[]; readonly isPassed: () => boolean } | null =
    null
  #isListingDue = true
  /** Each of these functions stores the progress of one chunk. It is called when Kafka has acknowledged the chunk's records. */
  readonly #writtenSteps: (() => void)[] = []

  constructor(settings: Settings, context: SourceContext, reader: TableReader) {
    this.#settings = settings
    this.#context = context
    this.#reader = reader
    this.notes = context.notes ?? { entries: new Map(), set: () => {}, withdrawWarnings: () => {} }
    this.tables = new KnownTables(this.notes, {
      warn: (text) => context.warn(text),
      isCaptured: reader.isCaptured,
      onMissingRows: (id) => this.#forget(id),
    })
    const acknowledgedSteps: (() => void)[] = []
    context.beforeCommit(async () => void acknowledgedSteps.push(...this.#writtenSteps.splice(0)))
    context.onCommitted(() => {
      if (!this.#hasDelivered()) this.notes.set(DELIVERED_KEY, settings.text('topic.prefix'))
      for (const step of acknowledgedSteps.splice(0)) step()
    })
  }

  /**
   * Call it before the first snapshot of all tables, or before the stream. `ignoresOffset` is true if the stream will not
   * start at a stored offset, and no other warning says so.
   */
  async start(isContinued: boolean, { ignoresOffset }: { readonly ignoresOffset: boolean }): Promise<void> {
    if (isContinued && !this.tables.isBlank)
      return this.tables.noteSettings(createNameFilter(this.#settings, 'column'))
    const tables = await this.#reader.listTables(false)
    if (this.#hasDelivered()) {
      if (ignoresOffset)
        this.#context.warn(
          'The connector did not continue at its last offset, so changes in between can lack events. A copy can keep rows that were deleted then, and a snapshot does not remove them.',
        )
      this.tables.warnOfKeptRows(tables)
    }
    this.tables.reset(tables)
    this.#isListingDue = false
  }

  #hasDelivered(): boolean {
    return this.notes.entries.get(DELIVERED_KEY) === this.#settings.text('topic.prefix')
  }

  /** Reads the catalog again soon. Pass `isOutdated` after DDL, to discard a listing that was read before it. */
  checkTables({ isOutdated = false } = {}): void {
    this.#isListingDue = true
    if (isOutdated) this.#listing = null
  }

  /** Call it with the records of the stream, if it has no `isVisible`. */
  noteChanges(records: readonly ConnectRecord[]): void {
    const run = this.#findCurrentRun()
    if (run?.phase.name !== 'reading') return
    // Several rows can share a key that the user has chosen.
    if (findCustomKey(this.#settings, run.id, []) !== null) return
    for (const record of records) if (record.key.value !== null) run.changedKeys.set(toRowId(record), true)
  }

  /** Does the next piece of work. Call it when all records of the stream are yielded. */
  async *step(stream: StreamPosition): AsyncGenerator<SourceBatch> {
    const { clock } = this.#context
    this.isBusy = false
    const run = this.#findRun()
    await this.#compareTables(stream, run?.phase.name === 'awaiting-stream' ? [run] : [])
    if (run === undefined || this.#runs.get(run.id) !== run) return
    if (run.phase.name !== 'reading' || clock.monotonicMs() < run.phase.startAtMs) return
    if ((await stream.isVisible?.()) === false) return
    const table = this.tables.find(run.id)
    try {
      if (table === undefined) this.#fail(run, 'The connector does not capture such a table.')
      else yield* this.#readChunk(run, table, stream)
    } catch (error) {
      if (error instanceof RetriableError) throw error
      run.failureCount += 1
      if (run.failureCount >= MAX_CHUNK_ATTEMPTS) this.#fail(run, describeCause(error))
    }
    this.isBusy = true
  }

  #findCurrentRun(): Run | undefined {
    const runs = [...this.#runs.values()].filter(({ phase }) => phase.name !== 'awaiting-commit')
    assert(runs.length <= 1, 'tables are read one after the other', { count: runs.length })
    return runs[0]
  }

  /** Drops the runs whose request was withdrawn or replaced. Returns the current run, or starts the next requested one. */
  #findRun(): Run | undefined {
    const { entries } = this.notes
    for (const [id, { progress }] of this.#runs)
      if (entries.get(REQUEST_PREFIX + id) !== progress.request) {
        if (!entries.has(REQUEST_PREFIX + id)) this.#context.log(`The snapshot of ${id} was cancelled.`)
        this.#forget(id)
      }
    const current = this.#findCurrentRun()
    if (current !== undefined) return current
    for (const [key, request] of entries) {
      if (!key.startsWith(REQUEST_PREFIX) || this.#runs.has(key.slice(REQUEST_PREFIX.length))) continue
      const id = key.slice(REQUEST_PREFIX.length)
      const stored: Progress | null = JSON.parse(entries.get(PROGRESS_PREFIX + id) ?? 'null')
      const progress = stored?.request === request ? stored : { request, cursor: null, rowCount: 0 }
      const changedKeys = new BoundedCache<string, true>(MAX_CHANGED_KEYS)
      const run: Run = {
        id,
        changedKeys,
        phase: { name: 'awaiting-stream' },
        progress,
        logAtMs: 0,
        failureCount: 0,
      }
      this.#runs.set(id, run)
      return run
    }
    return undefined
  }

  /**
   * Lists the tables, and compares them with the known ones when the stream has reached the moment of that listing. A new
   * run waits for such a listing. Otherwise, events of an earlier table with the same name could follow its rows.
   */
  async #compareTables(stream: StreamPosition, waitingRuns: Run[]): Promise<void> {
    if (this.#listing === null && (this.#isListingDue || waitingRuns.length > 0)) {
      this.#isListingDue = false
      const tables = await this.#reader.listTables(waitingRuns.length > 0)
      this.#listing = { tables, runs: waitingRuns, isPassed: await stream.markLogEnd() }
    }
    if (!this.#listing?.isPassed()) return
    const { tables, runs } = this.#listing
    this.#listing = null
    this.tables.compare(tables)
    const startAtMs = this.#context.clock.monotonicMs() + (stream.isVisible ? 0 : COMMIT_MARGIN_MS)
    for (const run of runs) {
      assert(run.phase.name === 'awaiting-stream', 'a run starts to read once', { phase: run.phase.name })
      run.phase = { name: 'reading', startAtMs }
    }
  }

  async *#readChunk(run: Run, table: TableFacts, stream: StreamPosition): AsyncGenerator<SourceBatch> {
    const { clock } = this.#context
    const { id, changedKeys } = run
    let { rowCount } = run.progress
    if (clock.monotonicMs() >= run.logAtMs) {
      this.#context.log(
        `The snapshot of ${id} ${rowCount === 0 ? 'starts' : `has read ${rowCount} rows so far`}.`,
      )
      run.logAtMs = clock.monotonicMs() + PROGRESS_LOG_INTERVAL_MS
    }
    if (table.isUndelivered) this.tables.update(id, { isUndelivered: false })
    const pages = this.#reader.readChunk(table, run.progress.cursor)
    let page = await pages.next()
    for (; !page.done; page = await pages.next()) {
      rowCount += page.value.length
      yield {
        records:
          changedKeys.size === 0
            ? page.value
            : page.value.filter((record) => !changedKeys.has(toRowId(record))),
      }
    }
    const progress = { ...run.progress, cursor: page.value, rowCount }
    run.progress = progress
    run.failureCount = 0
    if (progress.cursor === null) {
      run.phase = { name: 'awaiting-commit' }
      changedKeys.clear()
    }
    this.#writtenSteps.push(() => this.#saveProgress(run, progress))
    yield stream.takeBatch()
  }

  #saveProgress(run: Run, progress: Progress): void {
    const { id } = run
    if (this.#runs.get(id) !== run || this.notes.entries.get(REQUEST_PREFIX + id) !== progress.request) return
    if (progress.cursor !== null) return this.notes.set(PROGRESS_PREFIX + id, JSON.stringify(progress))
    assert(run.phase.name === 'awaiting-commit', 'a snapshot is complete only after its last chunk')
    this.notes.withdrawWarnings(toSnapshotAdvice(id))
    this.#context.log(`The snapshot of ${id} is complete. Rows: ${progress.rowCount}.`)
    this.notes.set(REQUEST_PREFIX + id, null)
    this.#forget(id)
  }

  #fail({ id }: Run, cause: string): void {
    this.#context.warn(`The snapshot of ${id} has failed. ${cause}`)
    this.notes.set(REQUEST_PREFIX + id, null)
    this.#forget(id)
  }

  /** If the table is still requested, it is read from its start. */
  #forget(id: string): void {
    this.#runs.delete(id)
    this.notes.set(PROGRESS_PREFIX + id, null)
  }
}

function toRowId({ topic, key }: ConnectRecord): string {
  return `${topic} ${writeReadableJson(key.schema, key.value)}`
}
