/** Reads the rows of one table or query that come after its offset. */
import type { Int64 } from '../../../../base/int64.ts'
import { formatTime, parseTime } from '../../../../serde/avro/logical-time.ts'
import { DataError } from '../../../../serde/model/data-error.ts'
import { parseInteger } from '../../../../serde/model/read-json.ts'
import { NULL_DATA, Struct, type StructSchema } from '../../../../serde/model/schema.ts'
import { ConfigError } from '../../errors.ts'
import type { OffsetFields, SourceBatch, SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { type Column, type Database, quoteTable, type SqlValue, type TableName } from './database.ts'
import { type FieldReader, toFieldReader } from './sql-values.ts'

const NANOS = { kind: 'timestamp', fractionDigits: 9 } as const
const NANOS_PER_MS = 1_000_000n
const NANOS_PER_SECOND = 1_000_000_000n

interface Source {
  readonly database: Database
  readonly settings: Settings
  readonly context: SourceContext
}

interface Position {
  readonly id: Int64
  /** Null until the first poll. */
  readonly timeNanos: bigint | null
}

/** Keeps the position between polls. `table` is null for the query. */
export class TablePoller {
  readonly #source: Source
  readonly #table: TableName | null
  readonly #partition: OffsetFields
  readonly #idNames: readonly string[]
  readonly #timeNames: readonly string[]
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
    const {
      incrementing = -1,
      timestamp = null,
      timestamp_nanos: nanos = 0,
    } = context.storedOffset(this.#partition) ?? {}
    // As in Java, `timestamp_nanos` is the whole fraction of the second.
    const seconds = BigInt(Math.floor(Number(timestamp) / 1_000))
    this.#position = {
      id: BigInt(incrementing ?? -1),
      timeNanos:
        timestamp === null
          ? null
          : seconds * NANOS_PER_SECOND +
            (BigInt(nanos ?? 0) || (BigInt(timestamp) - seconds * 1_000n) * NANOS_PER_MS),
    }
  }

  async *poll(): AsyncGenerator<SourceBatch> {
    const { database, settings } = this.#source
    const tableColumns = this.#table === null ? [] : await database.describeTable(this.#table)
    this.#checkColumns(tableColumns)
    const topic = settings.text('topic.prefix') + (this.#table?.at(-1) ?? '')
    const { sql, parameters } = await this.#buildQuery()
    const needsWholeTimes = this.#idNames.length === 0
    let latest = this.#position
    for await (const { columns, rows } of database.read(sql, parameters, settings.number('batch.max.rows'))) {
      const { schema, readers } = this.#describe(columns, tableColumns)
      const indexesOf = (names: readonly string[]) =>
        names.map((name) => columns.findIndex((column) => column.name === name))
      const [idIndexes, timeIndexes] = [indexesOf(this.#idNames), indexesOf(this.#timeNames)]
      const records = rows.map((row) => {
        const [id, time] = [idIndexes, timeIndexes].map((indexes) =>
          indexes.map((index) => row[index]).find((value) => value !== null),
        )
        const next = {
          id: id === undefined ? -1 : readId(id),
          timeNanos: time === undefined ? null : readTime(time),
        }
        // More rows can have the same time, so the offset passes a time only when a later one has come.
        if (!needsWholeTimes) this.#position = next
        else if (next.timeNanos !== latest.timeNanos) this.#position = latest
        latest = next
        const values = row.map((value, index) =>
          value === null ? null : (readers[index]?.read(value) ?? null),
        )
        const value = { schema, value: new Struct(schema, values) }
        return { topic, partition: null, timestampMs: null, key: NULL_DATA, value, headers: [] }
      })
      if (records.length > 0) yield { records, ...this.#toOffset() }
    }
    if (latest === this.#position) return
    this.#position = latest
    yield { records: [], ...this.#toOffset() }
  }

  #checkColumns(columns: readonly Column[]): void {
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
  }

  async #buildQuery(): Promise<{ sql: string; parameters: SqlValue[] }> {
    const { database, settings } = this.#source
    const from =
      this.#table === null
        ? `(${settings.text('query').replace(/;\s*$/, '')}\n) AS result`
        : quoteTable(database, this.#table)
    const parameters: SqlValue[] = []
    const parameter = (value: string) => database.placeholder(parameters.push(value))
    const [id] = this.#idNames.map((name) => database.quote(name))
    // The id is an integer from the offset, so it can be part of the text. SQLite would compare a parameter as text.
    const isNewId = `${id} > ${this.#position.id}`
    if (this.#timeNames.length === 0)
      return {
        sql: `SELECT * FROM ${from}${id === undefined ? '' : ` WHERE ${isNewId} ORDER BY ${id}`}`,
        parameters,
      }
    const nowNanos = readTime(await database.now())
    const initialMs = BigInt(settings.text('timestamp.initial'))
    const startNanos = this.#position.timeNanos ?? (initialMs === -1n ? nowNanos : initialMs * NANOS_PER_MS)
    this.#position = { ...this.#position, timeNanos: startNanos }
    const endNanos = nowNanos - BigInt(settings.text('timestamp.delay.interval.ms')) * NANOS_PER_MS
    const names = this.#timeNames.map((name) => database.quote(name)).join(', ')
    const time = database.comparableTime(this.#timeNames.length === 1 ? names : `COALESCE(${names})`)
    const at = (nanos: bigint) =>
      database.comparableTime(parameter(formatTime(nanos, NANOS)?.replace('T', ' ').slice(0, -4) ?? ''))
    const condition = `${time} < ${at(endNanos)} AND (${time} > ${at(startNanos)}${id === undefined ? '' : ` OR (${time} = ${at(startNanos)} AND ${isNewId})`})`
    return {
      sql: `SELECT * FROM ${from} WHERE ${condition} ORDER BY ${time}${id === undefined ? '' : `, ${id}`}`,
      parameters,
    }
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
    const readers = columns.map((column) =>
      toFieldReader(column, this.#source.settings.text('numeric.mapping')),
    )
    const fields = readers.map(({ schema }, index) => {
      const name = columns[index]?.name ?? ''
      const optional = tableColumns.find((column) => column.name === name)?.isRequired !== true
      return { name, schema: { ...schema, optional } }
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
      ...(timeNanos === null ? {} : { timestamp: Number(timeNanos / NANOS_PER_MS) }),
    }
    return { partition: this.#partition, offset }
  }
}

function readId(value: string | Buffer): Int64 {
  const id = parseInteger(String(value), 'int64')
  if (id === undefined) throw new DataError('The incrementing column must be an integer.')
  return id
}

function readTime(value: string | Buffer): bigint {
  const text = String(value)
  const nanos = parseTime(text.length === 10 ? `${text} 00:00` : text, NANOS)
  if (nanos === null)
    throw new DataError(`The timestamp column has the value ${text.slice(0, 40)}, which is no time.`)
  return BigInt(nanos)
}
