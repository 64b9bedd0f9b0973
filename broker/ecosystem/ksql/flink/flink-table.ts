/** Describes a stream or table as a Flink table on the same bytes. */

import { MINUTE_MS } from '../../../base/index.ts'
import type { Span } from '../language/ast.ts'
import { quoteName, quoteText } from '../language/suggest-name.ts'
import { columnsOf, type DataSource, type Part } from '../plan/data-source.ts'
import { BIGINT, INTEGER, type SqlField, type SqlType, STRING } from '../types/sql-type.ts'
import { respell, type Spellings } from './field-spellings.ts'
import type { FlinkReport } from './flink-report.ts'
import type { FlinkTarget } from './flink-target.ts'
import { fromDays, fromMillis, quote, toDays, toMillis, writeInterval, writeType } from './flink-text.ts'

/** Flink's default of one hour is more than brokers allow. */
const TRANSACTION_TIMEOUT_MS = 15 * MINUTE_MS
const DELIMITERS: Readonly<Record<string, string>> = { SPACE: ' ', TAB: '\\t' }
const METADATA_COLUMNS = {
  ROWPARTITION: "INT METADATA FROM 'partition'",
  ROWOFFSET: "BIGINT METADATA FROM 'offset'",
}

type Options = Record<string, string>

/** A column as Flink stores it. `isJsonText` marks a single JSON value, which Flink reads as raw text. */
export interface StoredColumn extends SqlField {
  readonly isJsonText: boolean
}

/** What the translation of a table depends on. */
export interface TableContext {
  readonly target: FlinkTarget
  readonly report: FlinkReport
  readonly span: Span
  /** Null for a sink, which spells its fields like its columns. */
  readonly spellings: Readonly<Record<Part, Spellings>> | null
  readonly usesColumn: (name: string) => boolean
}

/** How a job reads a table. */
export interface ReadOptions {
  readonly startsAtLatest: boolean
  readonly isBounded: boolean
  /** How far the watermark stays behind. Null if the query needs none. */
  readonly watermarkDelayMs: number | null
  readonly groupId: string | null
}

/** A source or a sink. */
export class FlinkTable {
  readonly source: DataSource
  /** By the name in streaming SQL. */
  readonly columns = new Map<string, StoredColumn>()
  readonly #context: TableContext
  readonly #options: Options = {}

  constructor(source: DataSource, context: TableContext) {
    this.source = source
    this.#context = context
    if (source.capture?.isTyped) this.#refuse('comes from change events, which Loupe does not translate')
    if (source.window !== null)
      this.#refuse(
        'has windows in its keys, which Flink cannot read. Start from the stream that it is computed from',
      )
    if (source.columns.some(({ role, name }) => role === 'headers' && context.usesColumn(name)))
      this.#refuse('has a header column, which Loupe does not translate')
    const keys = columnsOf(source, 'key')
    const needsKey = source.kind === 'TABLE' || keys.some(({ name }) => context.usesColumn(name))
    if (needsKey) this.#addPart('key')
    if (needsKey && source.kind === 'STREAM')
      this.#options['key.fields'] = keys.map(({ name }) => this.columns.get(name)?.name).join(';')
    this.#addPart('value')
    if (needsKey) this.#options['value.fields-include'] = 'EXCEPT_KEY'
  }

  /** Returns the CREATE statement of a source. */
  declareSource({ startsAtLatest, isBounded, watermarkDelayMs, groupId }: ReadOptions): string {
    const { usesColumn } = this.#context
    const lines = Object.entries(METADATA_COLUMNS).flatMap(([name, type]) =>
      usesColumn(name) ? `${quote(name)} ${type} VIRTUAL` : [],
    )
    if (watermarkDelayMs !== null || usesColumn('ROWTIME'))
      lines.push(`\`ROWTIME\` ${this.#writeEventTime()}`)
    if (watermarkDelayMs !== null)
      lines.push(`WATERMARK FOR \`ROWTIME\` AS \`ROWTIME\` - ${writeInterval(watermarkDelayMs)}`)
    return this.#declare(lines, {
      ...(groupId !== null && { 'properties.group.id': groupId }),
      'properties.isolation.level': 'read_committed',
      ...(this.source.kind === 'STREAM' && {
        'scan.startup.mode': startsAtLatest ? 'latest-offset' : 'earliest-offset',
      }),
      ...(isBounded && { 'scan.bounded.mode': 'latest-offset' }),
    })
  }

  /** Returns the CREATE statement of a sink. */
  declareSink(jobName: string): string {
    return this.#declare([], {
      'sink.delivery-guarantee': 'exactly-once',
      'sink.transactional-id-prefix': jobName,
      'properties.transaction.timeout.ms': String(TRANSACTION_TIMEOUT_MS),
    })
  }

  #declare(extraLines: readonly string[], extraOptions: Options): string {
    const { name, kind, topic } = this.source
    const lines = [
      ...[...this.columns.values()].map((column) => `${quote(column.name)} ${writeType(column.type)}`),
      ...extraLines,
    ]
    const keys = columnsOf(this.source, 'key').map((key) => quote(this.columns.get(key.name)?.name ?? ''))
    if (kind === 'TABLE') lines.push(`PRIMARY KEY (${keys.join(', ')}) NOT ENFORCED`)
    const connector = kind === 'TABLE' ? 'upsert-kafka' : 'kafka'
    const options = Object.entries({
      connector,
      topic,
      ...this.#context.target.kafka,
      ...extraOptions,
      ...this.#options,
    })
    const pairs = options.map((pair) => pair.map(quoteText).join(' = '))
    return `CREATE TEMPORARY TABLE ${quote(name)} (\n  ${lines.join(',\n  ')}\n) WITH (\n  ${pairs.join(',\n  ')}\n);`
  }

  #addPart(part: Part): void {
    const { spellings, report, usesColumn } = this.#context
    const { format, isWrapped } = this.source[part]
    const columns = columnsOf(this.source, part)
    const isJsonText = format === 'JSON' && isWrapped === false
    if (
      isWrapped === false &&
      format !== 'KAFKA' &&
      !(isJsonText && columns.every(({ type }) => isScalar(type)))
    )
      this.#refuse(
        `has a ${part} of one ${format} column without an object around it, which Flink cannot read`,
      )
    const hasNames = spellings !== null && isWrapped !== false && (format === 'JSON' || format === 'AVRO')
    const onDoubt = (name: string, found: readonly string[]) => {
      if (found.length > 1)
        report.warnings.add(
          `The topic ${this.source.topic} has the fields ${found.join(' and ')}. Flink reads only ${name}.`,
        )
      else if (!this.source.isDerived && usesColumn(name.toUpperCase()))
        report.warnings.add(
          `Loupe found no field ${name} in the topic ${this.source.topic}. Check its letter case, which matters to Flink.`,
        )
    }
    const statement = this.source.isDerived ? '' : this.source.sql
    const spelled = hasNames ? respell(columns, spellings[part], { statement, onDoubt }) : columns
    for (const [index, { name }] of columns.entries()) {
      const { name: storedName, type } = spelled[index] ?? { name, type: STRING }
      const storedType = isJsonText ? STRING : format === 'AVRO' ? type : withoutTimes(type)
      this.columns.set(name, { name: storedName, type: storedType, isJsonText })
    }
    for (const [name, value] of Object.entries(this.#formatOptions(part, isJsonText)))
      this.#options[`${part}.${name}`] = value
  }

  #formatOptions(part: Part, isJsonText: boolean): Options {
    const { target, report, spellings } = this.#context
    const { format, delimiter = ',' } = this.source[part]
    const isSink = spellings === null
    if (format === 'KAFKA' || isJsonText) return { format: 'raw' }
    if (!isSink && (format === 'JSON' || format === 'DELIMITED'))
      report.differences.add(
        'Loupe skips and counts a record that it cannot read. On Flink, it fails the job. The option ignore-parse-errors would skip it, but also hides errors of the query.',
      )
    if (format === 'JSON')
      return {
        format: 'json',
        ...(isSink && { 'json.encode.decimal-as-plain-number': 'true' }),
      }
    if (format === 'DELIMITED')
      return {
        format: 'csv',
        'csv.field-delimiter': DELIMITERS[delimiter] ?? delimiter,
        'csv.null-literal': '',
        ...(isSink && { 'csv.write-bigdecimal-in-scientific-notation': 'false' }),
      }
    if (format !== 'AVRO')
      this.#refuse(`has the ${part} format ${format}, for which Flink has no format that needs only SQL`)
    else if (target.registry === null)
      this.#refuse('has the format AVRO, but the connection has no schema registry')
    report.warnings.add(
      'For Avro, Flink needs the jar flink-sql-avro-confluent-registry, and must reach the schema registry.',
    )
    const registry = Object.entries(target.registry ?? {}).map(([name, value]) => [
      `avro-confluent.${name}`,
      value,
    ])
    return { format: 'avro-confluent', ...Object.fromEntries(registry) }
  }

  #writeEventTime(): string {
    const { timestamp } = this.source
    const column = timestamp && this.columns.get(timestamp.column)
    if (timestamp === null) return "TIMESTAMP_LTZ(3) METADATA FROM 'timestamp' VIRTUAL"
    if (!column || column.isJsonText)
      return this.#refuse('takes its time from its key, which Loupe does not translate')
    const name = quote(column.name)
    const time =
      timestamp.format !== null
        ? `CAST(TO_TIMESTAMP(${name}, ${quoteText(timestamp.format)}) AS TIMESTAMP_LTZ(3))`
        : column.type.kind === 'BIGINT'
          ? `TO_TIMESTAMP_LTZ(${name}, 3)`
          : `CAST(${name} AS TIMESTAMP_LTZ(3))`
    if (/[XxZzVO]/.test(timestamp.format?.replaceAll(/'[^']*'/g, '') ?? ''))
      this.#refuse('has a time zone in its TIMESTAMP_FORMAT, which Flink ignores')
    this.#context.report.differences.add(
      `Loupe skips a record without a valid ${timestamp.column}. Flink gives it the time 1970, so it is late.`,
    )
    // A null time would fail the job.
    return `AS COALESCE(${time}, TO_TIMESTAMP_LTZ(0, 3))`
  }

  #refuse(reason: string): string {
    return this.#context.report.refuse(`${quoteName(this.source.name)} ${reason}.`, this.#context.span)
  }
}

/** Converts a stored value to the type that the query sees. Returns null if Flink cannot. */
export function readStored(sql: string, stored: Omit<StoredColumn, 'name'>, type: SqlType): string | null {
  if (stored.isJsonText)
    return type.kind === 'STRING' ? `JSON_UNQUOTE(${sql})` : `TRY_CAST(${sql} AS ${writeType(type)})`
  if (writeType(stored.type) === writeType(type)) return sql
  if (type.kind === 'TIMESTAMP') return fromMillis(sql)
  if (type.kind === 'DATE') return fromDays(sql)
  return differsOnlyInNames(stored.type, type) ? `CAST(${sql} AS ${writeType(type)})` : null
}

/** The reverse of `readStored`. */
export function writeStored(sql: string, type: SqlType, stored: Omit<StoredColumn, 'name'>): string | null {
  if (stored.isJsonText)
    return type.kind === 'STRING' ? `JSON_QUOTE(${sql})` : `LOWER(CAST(${sql} AS STRING))`
  if (writeType(stored.type) === writeType(type)) return sql
  if (type.kind === 'TIMESTAMP') return toMillis(sql)
  if (type.kind === 'DATE') return toDays(sql)
  return /TIME|DATE/.test(shapeOf(type)) && !differsOnlyInNames(stored.type, type)
    ? null
    : `CAST(${sql} AS ${writeType(stored.type)})`
}

function differsOnlyInNames(left: SqlType, right: SqlType): boolean {
  return shapeOf(left) === shapeOf(right)
}

function shapeOf(type: SqlType): string {
  return writeType(type).replaceAll(/`[^`]*`/g, '')
}

function isScalar({ kind }: SqlType): boolean {
  return ['STRING', 'INTEGER', 'BIGINT', 'DOUBLE', 'BOOLEAN', 'DECIMAL'].includes(kind)
}

/** Streaming SQL writes times as numbers, and Flink's formats expect text. */
function withoutTimes(type: SqlType): SqlType {
  switch (type.kind) {
    case 'TIMESTAMP':
      return BIGINT
    case 'DATE':
    case 'TIME':
      return INTEGER
    case 'ARRAY':
      return { ...type, item: withoutTimes(type.item) }
    case 'MAP':
      return { ...type, value: withoutTimes(type.value) }
    case 'STRUCT':
      return {
        ...type,
        fields: type.fields.map((field) => ({ name: field.name, type: withoutTimes(field.type) })),
      }
    default:
      return type
  }
}
