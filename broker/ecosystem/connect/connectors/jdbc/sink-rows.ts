/** Turns the records of a JDBC sink into the changes of rows. */

import {
  ConnectError,
  type Data,
  DataError,
  type Field,
  findField,
  isPlaceholder,
  type Schema,
  STRING_SCHEMA,
  Struct,
  type TimeZone,
  type Value,
  writeReadableJson,
} from '../../../../data/serde/index.ts'
import type { SinkRecord } from '../../plugin.ts'
import type { SettingDefinition } from '../../settings.ts'
import { hasEnvelopeFields, isChangeRecord, type SchemaOutline } from '../debezium/change-records.ts'

/** The default keeps the behaviour of Java. A new sink that appends rows gets `true` from `completeConfig`. */
export const KEY_COLUMNS_SETTING = {
  name: 'loupe.key.columns',
  type: 'BOOLEAN',
  default: 'false',
  doc: 'Whether the fields of the key that the value lacks are written as ordinary columns.',
} as const satisfies SettingDefinition

/** The column for a key that is a single value, unless the fields of the primary key name another. */
export const UNNAMED_KEY = 'record_key'

const COORDINATE_NAMES = ['__connect_topic', '__connect_partition', '__connect_offset']
const COORDINATE_SCHEMAS: readonly Schema[] = [STRING_SCHEMA, { type: 'int32' }, { type: 'int64' }]

/** The settings that the three classes have under different names. */
export interface SinkOptions {
  readonly mode: string
  readonly keyMode: string
  readonly keyFields: readonly string[]
  readonly includesField: (name: string, topic: string) => boolean
  /** True for a field of the key that is written as an ordinary column. */
  readonly includesKeyField: (name: string) => boolean
  /** Null for a tombstone if the name comes from the event. */
  readonly tableOf: (record: SinkRecord) => string | null
  /** True if the name of a table comes from the event. */
  readonly hasTablesOfEvents: boolean
  readonly zone: TimeZone
  /** Receives each delete or truncate that the settings leave out. @throws DataError if they forbid that. */
  readonly onIgnored: (action: 'delete' | 'truncate', topic: string) => void
  /** The settings that would apply changes by key, if the sink appends only because its topics seemed to contain none. */
  readonly settingsByKey: string | null
  readonly deletesRows: boolean
  readonly truncatesTables: boolean
  /** True to fail instead of applying a truncate that can remove the wrong rows. */
  readonly refusesWrongTruncates: boolean
  /** True if one table can receive several topics. */
  readonly canShareTable: boolean
  readonly createsTables: boolean
  /** Also allows wider columns. */
  readonly addsColumns: boolean
  readonly allowsRounding: boolean
  /** True if a value can be one of Debezium's change events. */
  readonly readsEnvelopes: boolean
  /** False if PostgreSQL should see names in lower case, as it does without quotes. */
  readonly keepsLetterCase: boolean
}

/** One field with its value. */
export interface Cell extends Field {
  readonly value: Value
  /** Only for an ordinary column from the record's key. A key without a name is written only if the table has its column. */
  readonly origin?: 'key' | 'unnamed-key'
}

/** What one record does to its table. */
export interface RowChange {
  readonly record: SinkRecord
  readonly action: 'write' | 'delete' | 'truncate'
  readonly keys: readonly Cell[]
  /** The other fields. Without those that the database did not send, because they did not change. */
  readonly cells: readonly Cell[]
  readonly unavailableCells: readonly Cell[]
}

/** Returns null for a record that changes nothing. @throws DataError, or ConnectError if no record can be written. */
export function toRowChange(record: SinkRecord, options: SinkOptions): RowChange | null {
  if (options.settingsByKey !== null && isChangeRecord(toOutline(record.key), toOutline(record.value)))
    throw new ConnectError(
      `The topic ${record.origin.topic} contains the changes of a table, but the sink appends each record as a new row. To keep a copy of the table, set ${options.settingsByKey}. To keep a row for each change, set insert.mode=insert.`,
    )
  const { action, row } = readValue(record.value, options)
  if (
    options.readsEnvelopes &&
    action !== 'write' &&
    !(action === 'delete' ? options.deletesRows : options.truncatesTables)
  ) {
    options.onIgnored(action, record.topic)
    return null
  }
  if (action === 'truncate') return { record, action, keys: [], cells: [], unavailableCells: [] }
  if (action === 'delete' && !options.deletesRows) {
    throw new DataError(
      'The record is a tombstone. To delete its row, set delete.enabled=true and pk.mode=record_key.',
    )
  }
  const keys = readKeys(record, row, options)
  if (action === 'delete' || row === null) return { record, action, keys, cells: [], unavailableCells: [] }
  const valueCells = toCells(row)
  const allCells = [...readKeyCells(record, valueCells, options), ...valueCells].filter(
    ({ name }) => options.includesField(name, record.topic) && !keys.some((key) => key.name === name),
  )
  const unavailableCells = allCells.filter(({ schema, value }) => isPlaceholder(schema, value))
  return {
    record,
    action,
    keys,
    cells: allCells.filter((cell) => !unavailableCells.includes(cell)),
    unavailableCells,
  }
}

function toOutline({ value }: Data): SchemaOutline | null {
  if (!(value instanceof Struct)) return value === null ? null : { name: '', fieldNames: [] }
  return { name: value.schema.name ?? '', fieldNames: value.schema.fields.map(({ name }) => name) }
}

function readValue(
  { schema, value }: Data,
  options: SinkOptions,
): { action: RowChange['action']; row: Struct | null } {
  if (value === null) return { action: 'delete', row: null }
  if (!(value instanceof Struct))
    throw new DataError(
      `The JDBC sink needs values with the schema of a struct, but this one ${schema === null ? 'has no schema' : `is of type ${schema.type}`}. Use Avro, or JSON with schemas.enable=true.`,
    )
  if (!hasEnvelopeFields(value.schema.fields.map(({ name }) => name))) return { action: 'write', row: value }
  if (!options.readsEnvelopes)
    throw new DataError(
      'The value is a change event of Debezium. Add the transform io.debezium.transforms.ExtractNewRecordState, or use io.debezium.connector.jdbc.JdbcSinkConnector.',
    )
  const [operation, row] = [value.get('op'), value.get('after') ?? value.get('before')]
  const action = operation === 't' ? 'truncate' : operation === 'd' ? 'delete' : 'write'
  return { action, row: row instanceof Struct ? row : null }
}

function readKeys(record: SinkRecord, row: Struct | null, { keyMode, keyFields }: SinkOptions): Cell[] {
  if (keyMode === 'none') return []
  if (keyMode === 'kafka') {
    const { topic, partition, offset } = record.origin
    return [topic, partition, offset].map((value, index) => ({
      name: keyFields[index] ?? COORDINATE_NAMES[index] ?? '',
      schema: COORDINATE_SCHEMAS[index] ?? STRING_SCHEMA,
      value,
    }))
  }
  const { schema, value } =
    keyMode === 'record_key' ? record.key : { schema: row?.schema ?? null, value: row }
  if (schema === null || value === null)
    throw new DataError(
      `The primary key comes from the ${keyMode.replace('_', ' ')}, which is null or has no schema.`,
    )
  if (!(value instanceof Struct)) {
    const [name, otherName] = keyFields
    if (name !== undefined && otherName === undefined) return [{ name, schema, value }]
    throw new DataError(
      'The key is a single value, so the fields of the primary key must name exactly one column.',
    )
  }
  const cells = toCells(value)
  if (keyFields.length === 0) return cells
  return keyFields.map((name) => {
    const cell = cells[findField(value.schema, name)]
    if (cell === undefined) throw new DataError(`The ${keyMode.replace('_', ' ')} has no field ${name}.`)
    return cell
  })
}

/** Streaming SQL stores a key column only in the key, and the rows of a stream can share it. */
function readKeyCells({ key }: SinkRecord, valueCells: readonly Cell[], options: SinkOptions): Cell[] {
  const { schema, value } = key
  if (value === null || options.keyMode === 'record_key') return []
  const isWanted = ({ name }: Pick<Cell, 'name'>) =>
    options.includesKeyField(name) &&
    !valueCells.some((cell) => cell.name.toLowerCase() === name.toLowerCase())
  if (value instanceof Struct)
    return toCells(value)
      .filter(isWanted)
      .map((cell) => ({ ...cell, origin: 'key' }))
  const givenName = options.keyMode === 'none' ? options.keyFields[0] : undefined
  const name = givenName ?? UNNAMED_KEY
  if (!isWanted({ name })) return []
  const data =
    schema === null
      ? { schema: STRING_SCHEMA, value: typeof value === 'string' ? value : writeReadableJson(null, value) }
      : { schema, value }
  return [{ name, ...data, origin: givenName === undefined ? 'unnamed-key' : 'key' }]
}

function toCells({ schema, values }: Struct): Cell[] {
  return schema.fields.map((field, index) => ({
    name: field.name,
    schema: field.schema,
    value: values[index] ?? null,
  }))
}
