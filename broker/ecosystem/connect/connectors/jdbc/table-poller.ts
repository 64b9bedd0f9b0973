/** Reads the rows of one table or query that come after its offset. */

import { quoteValue } from '../../../../data/index.ts'
import {
  DataError,
  NULL_DATA,
  parseInteger,
  Struct,
  type StructSchema,
  type TimeZone,
  UTC,
} from '../../../../data/serde/index.ts'
import type { Int64 } from '../../../../protocol/index.ts'
import { ConfigError } from '../../errors.ts'
import type { OffsetFields, SourceBatch, SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { warnOnce } from '../warn-once.ts'
import { type Column, type Database, quoteTable, type SqlValue, type TableName } from './database.ts'
import { type FieldReader, toFieldReader } from './field-readers.ts'
import { readParameters, readTimeZone } from './jdbc-url.ts'
import { noteTable } from './polled-tables.ts'
import {
  findJumpNanos,
  formatNanos,
  MS_NANOS,
  parseNanos,
  toInstantNanos,
  toLocalNanos,
} from './sql-times.ts'

const NANOS_PER_SECOND = 1_000_000_000n
const HOUR_NANOS = 3_600n * NANOS_PER_SECOND
/** A row that is further in the future is probably in another time zone. */
const MAX_CLOCK_SKEW_NANOS = HOUR_NANOS / 4n
const UNREAD_CHECK_INTERVAL_MS = 60_000

interface Source {
  readonly database: Database
  readonly settings: Settings
  readonly context: SourceContext
}

interface Position {
  readonly id: Int64
  /** Null until the first poll. */
  readonly timeNanos: bigint | null
  /** The time as the column shows it. Offsets do not contain it. */
  readonly localNanos?: bigint
}

/** Keeps the position between polls. `table` is null for the query. */
export class TablePoller {
  readonly #source: Source
  readonly #table: TableName | null
  readonly #partition: OffsetFields
  readonly #idNames: readonly string[]
  readonly #timeNames: readonly string[]
  /** The zone in which the timestamp column shows its times. Null until the first poll. */
  #timeZone: TimeZone | null = null
  #checkAtMs = 0
  #hasOffset: boolean
  #position: Position
  #shape: { readonly key: string; readonly schema: StructSchema; readonly readers: FieldReader[] } | null =
    null

  constructor(source: Source, table: TableName | null) {
    const { settings, context } = source
    const namesOf = (part: string) =>
      settings.text('mode').includes(part) ? settings.list(`${part}.column.name`) : []
    this.#source = source
    this.#table = table
    this.#partition = table === null ? { query: 'query' } : { protocol: '1', table: table.join('.') }
    this.#idNames = namesOf('incrementing')
    this.#timeNames = namesOf('timestamp')
    const offset = context.storedOffset(this.#partition)
    const { incrementing = -1, timestamp = null, timestamp_nanos: nanos = 0 } = offset ?? {}
    this.#hasOffset = offset !== null
    // As in Java, `timestamp_nanos` is the whole fraction of the second.
    const seconds = BigInt(Math.floor(Number(timestamp) / 1_000))
    this.#position = {
      id: BigInt(incrementing ?? -1),
      timeNanos:
        timestamp === null
          ? null
          : seconds * NANOS_PER_SECOND +
            (BigInt(nanos ?? 0) || (BigInt(timestamp) - seconds * 1_000n) * MS_NANOS),
    }
  }

  /** Returns the current time in nanoseconds, or the highest id if the mode has no time. See `open-transactions.ts`. */
  async readLimit(): Promise<bigint> {
    const { database } = this.#source
    if (this.#timeNames.length > 0) return readTime(await database.now())
    await this.#readColumns()
    const id = database.quote(this.#idNames[0] ?? '')
    const sql = `SELECT max(${id}) FROM ${this.#from} WHERE ${id} > ${this.#position.id}`
    let limit = this.#position.id
    // Unlike `query`, this cannot change the database, whatever the configured query calls.
    for await (const { rows } of database.read(sql, [], 2))
      for (const [highest = null] of rows) if (highest !== null) limit = readId(highest)
    return BigInt(limit)
  }

  /** True if a poll up to this limit can find rows. */
  canAdvanceTo(limit: bigint | null): boolean {
    return limit !== null && (this.#timeNames.length > 0 || limit > this.#position.id)
  }

  /** `limit` comes from `readLimit`. Without it, the poll reads all visible rows. */
  async *poll(limit: bigint | null = null): AsyncGenerator<SourceBatch> {
    const { database, settings } = this.#source
    const tableColumns = await this.#readColumns()
    await this.#checkTable()
    const topic = settings.text('topic.prefix') + (this.#table?.at(-1) ?? '')
    const from = this.#from
    const zone = (this.#timeZone ??= await this.#findTimeZone(from))
    const filter = await this.#buildFilter(from, zone, limit)
    // A list would lack a column that is added at this moment, but a star leaves out MySQL's invisible columns.
    const selection = tableColumns.some(({ isInvisible }) => isInvisible)
      ? tableColumns.map(({ name }) => database.quote(name)).join(', ')
      : '*'
    const sql = `SELECT ${selection} FROM ${from}${filter}`
    const needsWholeTimes = this.#idNames.length === 0
    let latest = this.#position
    for await (const { columns, rows } of database.read(sql, [], settings.number('batch.max.rows'))) {
      const { schema, readers } = this.#describe(columns, tableColumns)
      const indexesOf = (names: readonly string[]) =>
        names.map((name) => columns.findIndex((column) => column.name === name))
      const [idIndexes, timeIndexes] = [indexesOf(this.#idNames), indexesOf(this.#timeNames)]
      const records = rows.flatMap((row) => {
        const [id, time] = [idIndexes, timeIndexes].map((indexes) =>
          indexes.map((index) => row[index]).find((value) => value !== null),
        )
        const next: Position = {
          id: id === undefined ? -1 : readId(id),
          ...(time === undefined ? { timeNanos: null } : toTimes(readTime(time), zone)),
        }
        // More rows can have the same time, so the offset passes a time only when a later one has come.
        if (!needsWholeTimes) this.#position = next
        else if (next.localNanos !== latest.localNanos) this.#position = latest
        latest = next
        const values = this.#readRow(row, readers)
        if (values === null) return []
        const value = { schema, value: new Struct(schema, values) }
        return { topic, partition: null, timestampMs: null, key: NULL_DATA, value, headers: [] }
      })
      this.#hasOffset ||= rows.length > 0
      if (rows.length > 0) yield { records, ...this.#toOffset() }
    }
    if (latest === this.#position) return
    this.#position = latest
    yield { records: [], ...this.#toOffset() }
  }

  get #from(): string {
    const { database, settings } = this.#source
    return this.#table === null
      ? `(${settings.text('query').replace(/;\s*$/, '')}\n) AS result`
      : quoteTable(database, this.#table)
  }

  get #label(): string {
    return this.#table?.join('.') ?? 'the query'
  }

  /** Returns null for a row that `errors.tolerance` skips. */
  #readRow(row: readonly SqlValue[], readers: readonly FieldReader[]) {
    const { context } = this.#source
    try {
      return row.map((value, index) => (value === null ? null : (readers[index]?.read(value) ?? null)))
    } catch (error) {
      if (!(error instanceof DataError)) throw error
      const text = `A row of ${this.#label} cannot be read. ${error.message}`
      context.reject(new DataError(text))
      context.warn(text)
      return null
    }
  }

  async #findTimeZone(from: string): Promise<TimeZone> {
    const { database, settings } = this.#source
    let zone = readTimeZone(settings)
    if (zone === null) return UTC
    for await (const { columns } of database.read(`SELECT * FROM ${from} LIMIT 0`, [], 1))
      if (columns.some(({ name, isInstant }) => isInstant && this.#timeNames.includes(name))) zone = UTC
    return zone
  }

  /** Warns of rows that no poll reads. Each entry is a condition, and what it says about the rows. */
  async #warnOfUnreadRows(from: string, checks: readonly (readonly [string, string])[]): Promise<void> {
    const { database, context } = this.#source
    if (context.isPreview || context.clock.monotonicMs() < this.#checkAtMs) return
    this.#checkAtMs = context.clock.monotonicMs() + UNREAD_CHECK_INTERVAL_MS
    for (const [condition, text] of checks)
      for await (const { rows } of database.read(`SELECT 1 FROM ${from} WHERE ${condition} LIMIT 1`, [], 2))
        if (rows.length > 0) context.warn(`Rows of ${this.#label} are not read, because ${text}.`)
  }

  async #checkTable(): Promise<void> {
    const { database, settings, context } = this.#source
    if (this.#table === null || context.notes === undefined) return
    const state = await database.readTableState(this.#table)
    const hasOffset = this.#hasOffset && settings.text('mode') !== 'bulk'
    if (state !== null) noteTable(context, this.#table, { ...state, hasOffset })
  }

  /** Returns no columns for the query. @throws ConfigError if the columns do not fit the mode. */
  async #readColumns(): Promise<Column[]> {
    const columns = this.#table === null ? [] : await this.#source.database.describeTable(this.#table)
    for (const [part, names] of [
      ['incrementing', this.#idNames],
      ['timestamp', this.#timeNames],
    ] as const) {
      if (this.#table === null || names.length === 0) continue
      const table = this.#table.join('.')
      const missing = names.find((name) => !columns.some((column) => column.name === name))
      if (missing !== undefined)
        throw new ConfigError(`${part}.column.name`, `The table ${table} has no column ${missing}.`)
      const isRequired = columns.some((column) => names.includes(column.name) && column.isRequired === true)
      if (!isRequired && this.#source.settings.flag('validate.non.null'))
        throw new ConfigError(
          'validate.non.null',
          `The column ${names.join(', ')} of ${table} can be null, and such rows would never be read. Make it NOT NULL, or set validate.non.null=false.`,
        )
    }
    return columns
  }

  async #buildFilter(from: string, zone: TimeZone, limit: bigint | null): Promise<string> {
    const { database, settings } = this.#source
    const [id] = this.#idNames.map((name) => database.quote(name))
    // The id is an integer from the offset, so it can be part of the text. SQLite would compare a parameter as text.
    const isNewId = `${id} > ${this.#position.id}`
    if (this.#timeNames.length === 0) {
      if (id === undefined) return ''
      await this.#warnOfUnreadRows(from, [
        [`${id} IS NULL OR ${id} < 0`, `their ${id} is null or negative`],
        [
          this.#table === null
            ? '1 = 0'
            : `${id} >= 0 AND NOT EXISTS (SELECT 1 FROM ${from} WHERE ${id} >= ${this.#position.id})`,
          `their ${id} is below the stored offset. If the table was emptied or replaced, reset the offsets`,
        ],
      ])
      return ` WHERE ${isNewId}${limit === null ? '' : ` AND ${id} <= ${limit}`} ORDER BY ${id}`
    }
    const nowNanos = readTime(await database.now())
    const initialMs = BigInt(settings.text('timestamp.initial'))
    const startNanos =
      this.#position.timeNanos ?? (initialMs === -1n ? (limit ?? nowNanos) : initialMs * MS_NANOS)
    this.#position = { ...this.#position, timeNanos: startNanos }
    const delayedNanos = (limit ?? nowNanos) - BigInt(settings.text('timestamp.delay.interval.ms')) * MS_NANOS
    // In a column without fractions, the rows that the current second still brings have the time of its first row.
    const endNanos = limit === null ? delayedNanos : delayedNanos - (delayedNanos % NANOS_PER_SECOND)
    const names = this.#timeNames.map((name) => database.quote(name)).join(', ')
    const time = database.comparableTime(this.#timeNames.length === 1 ? names : `COALESCE(${names})`)
    const atLocal = (nanos: bigint) => database.comparableTime(`'${formatNanos(nanos, 6)}'`)
    const at = (nanos: bigint) => atLocal(toLocalNanos(nanos, zone))
    await this.#warnOfUnreadRows(from, [
      [
        `${time} IS NULL${initialMs === 0n || initialMs === -2n ? ` OR ${time} < ${at(0n)}` : ''}`,
        `their ${names} is null or before 1970`,
      ],
      [
        // With an id, the first poll also reads the rows at its start.
        id === undefined && initialMs === 0n ? `${time} = ${at(0n)}` : '1 = 0',
        `their ${names} is the start of 1970. To read them, set timestamp.initial=-2 and reset the offsets`,
      ],
      [
        `${time} > ${at(nowNanos + MAX_CLOCK_SKEW_NANOS)}`,
        `their ${names} is in the future. If it has local times, set db.timezone`,
      ],
    ])
    // Before the clocks go back, the rows of the hour that will repeat must wait, or the offset would pass its second run.
    const localEndNanos = toLocalNanos(endNanos, zone)
    const isFirstRun = toInstantNanos(localEndNanos, zone) === endNanos
    const end = atLocal(localEndNanos + (isFirstRun ? findJumpNanos(localEndNanos, zone) : 0n))
    const start = atLocal(this.#position.localNanos ?? toLocalNanos(startNanos, zone))
    const isNew = `${time} > ${start}${id === undefined ? '' : ` OR (${time} = ${start} AND ${isNewId})`}`
    return ` WHERE ${time} < ${end} AND (${isNew}) ORDER BY ${time}${id === undefined ? '' : `, ${id}`}`
  }

  /** Keeps the schema while the columns stay the same, because converters cache by its identity. */
  #describe(columns: readonly Column[], tableColumns: readonly Column[]) {
    const key = JSON.stringify([columns, tableColumns])
    if (this.#shape?.key === key) return this.#shape
    const missing = [...this.#idNames, ...this.#timeNames].find(
      (name) => !columns.some((column) => column.name === name),
    )
    if (missing !== undefined)
      throw new ConfigError('query', `The result has no column ${missing}. Letter case matters.`)
    const { settings, context } = this.#source
    const zone = readTimeZone(settings) ?? UTC
    const warn = warnOnce(context)
    const options = {
      onUnclearTime: (name: string) =>
        warn(
          `The column ${name} of ${this.#label} has a time that the clocks of ${zone.id} skip or repeat. It is read with the offset before the change, so it can be an hour off.`,
        ),
      numericMapping: settings.text('numeric.mapping'),
      granularity: settings.text('timestamp.granularity'),
      zone,
      zeroDateBehavior:
        readParameters(settings).get('zerodatetimebehavior')?.toLowerCase().replaceAll('_', '') ?? '',
    }
    const readers = columns.map((column) => toFieldReader(column, options))
    const fields = readers.map(({ schema }, index) => {
      const name = columns[index]?.name ?? ''
      const optional = tableColumns.find((column) => column.name === name)?.isRequired !== true
      return { name, schema: { optional, ...schema } }
    })
    this.#shape = { key, readers, schema: { type: 'struct', name: this.#table?.at(-1), fields } }
    return this.#shape
  }

  #toOffset(): Pick<SourceBatch, 'partition' | 'offset'> {
    const { id, timeNanos } = this.#position
    if (this.#idNames.length + this.#timeNames.length === 0) return {}
    const offset = {
      ...(timeNanos === null ? {} : { timestamp_nanos: Number(timeNanos % NANOS_PER_SECOND) }),
      ...(this.#idNames.length === 0 ? {} : { incrementing: id }),
      ...(timeNanos === null ? {} : { timestamp: Number(timeNanos / MS_NANOS) }),
    }
    return { partition: this.#partition, offset }
  }
}

/** A time that the clocks skip has no instant. Its offset is before the jump, so a restart repeats rows and loses none. */
function toTimes(localNanos: bigint, zone: TimeZone) {
  const jumpNanos = findJumpNanos(localNanos, zone)
  return { localNanos, timeNanos: toInstantNanos(localNanos - (jumpNanos > 0n ? jumpNanos : 0n), zone) }
}

function readId(value: string | Buffer): Int64 {
  const id = parseInteger(String(value), 'int64')
  if (id === undefined) throw new DataError('The incrementing column must be an integer.')
  return id
}

function readTime(value: string | Buffer): bigint {
  const text = String(value)
  const nanos = parseNanos(text)
  if (nanos === null)
    throw new DataError(`The timestamp column has the value ${quoteValue(text)}, which is no time.`)
  return nanos
}
