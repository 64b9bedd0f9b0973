/** Builds Debezium's records: change events, tombstones, transaction boundaries and heartbeats. */
import { randomUUID } from 'node:crypto'
import { BoundedCache, type Clock } from '../../../../base/index.ts'
import {
  ConnectError,
  type Data,
  Decimal,
  type Field,
  isPlaceholder,
  LOGICAL_NAMES,
  NULL_DATA,
  type Schema,
  STRING_SCHEMA,
  Struct,
  type StructSchema,
  type Value,
  writeReadableJson,
} from '../../../../data/serde/index.ts'
import { JAVA_DIFFERENCES, replacesNullOnJava } from '../../checks/java-differences.ts'
import type { ConnectRecord, Header, SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { structData } from '../../transforms/transform-parts.ts'
import { CaptureProblems } from './capture-problems.ts'
import { adjustName, createNameFilter, findCustomKey, isSignalTable } from './capture-settings.ts'
import { type MaskedColumn, readMaskRules } from './column-masks.ts'
import { semanticSchema } from './column-types.ts'

const MAX_REMEMBERED_TOPICS = 10_000
const INT64: Schema = { type: 'int64' }
const OPTIONAL_INT64: Schema = { type: 'int64', optional: true }

/** Returns a struct schema whose fields have the order of the object. */
export function structOf(
  properties: Omit<StructSchema, 'type' | 'fields'>,
  fields: Readonly<Record<string, Schema>>,
): StructSchema {
  return {
    type: 'struct',
    ...properties,
    fields: Object.entries(fields).map(([name, schema]) => ({ name, schema })),
  }
}

/** The first fields of the `source` block of every connector. */
export const SOURCE_FIELDS: Readonly<Record<string, Schema>> = {
  version: STRING_SCHEMA,
  connector: STRING_SCHEMA,
  name: STRING_SCHEMA,
  ts_ms: INT64,
  snapshot: {
    ...semanticSchema('string', 'data.Enum', {
      allowed: 'true,first,first_in_data_collection,last_in_data_collection,last,false,incremental',
    }),
    optional: true,
    defaultValue: 'false',
  },
  db: STRING_SCHEMA,
  sequence: { type: 'string', optional: true },
  ts_us: OPTIONAL_INT64,
  ts_ns: OPTIONAL_INT64,
}

/** The Debezium release whose events Loupe follows. */
export const DEBEZIUM_VERSION = '3.7.1-loupe'

const common = (name: string) => ({ name: `io.debezium.connector.common.${name}`, version: 1 })
const TRANSACTION_BLOCK = structOf(
  { name: 'event.block', version: 1, optional: true },
  { id: STRING_SCHEMA, total_order: INT64, data_collection_order: INT64 },
)
const TABLE_COUNT = structOf(
  { name: 'event.collection', version: 1, optional: true },
  { data_collection: STRING_SCHEMA, event_count: INT64 },
)
const TRANSACTION_KEY = structOf(common('TransactionMetadataKey'), { id: STRING_SCHEMA })
const TRANSACTION_VALUE = structOf(common('TransactionMetadataValue'), {
  status: STRING_SCHEMA,
  id: STRING_SCHEMA,
  event_count: OPTIONAL_INT64,
  data_collections: { type: 'array', items: TABLE_COUNT, optional: true },
  ts_ms: INT64,
})
const HEARTBEAT_KEY = structOf(common('ServerNameKey'), { serverName: STRING_SCHEMA })
const HEARTBEAT_VALUE = structOf(common('Heartbeat'), { ts_ms: INT64 })

/** The values of all columns of a table, including those that the settings leave out. */
export type Row = readonly Value[]

/** A table with the schemas of its events. */
export interface EventTable {
  /** `schema.table` */
  readonly id: string
  readonly topic: string
  readonly hasSignals: boolean
  readonly columns: readonly Field[]
  readonly key: Projection | null
  readonly value: Projection
  readonly envelope: StructSchema
  /** The columns in which Java would replace null, and Loupe does not. */
  readonly javaDefaultIndexes: readonly number[]
}

/** A column of a table. One whose schema is null is left out, with a warning. */
export interface TableColumn extends Pick<MaskedColumn, 'textLength'> {
  readonly name: string
  readonly typeName: string
  readonly schema: Schema | null
  /** True if only Debezium gives its schema a default. */
  readonly hasJavaDefault: boolean
}

interface Projection {
  readonly schema: StructSchema
  readonly indexes: readonly number[]
  /** The masks of the fields, in their order. */
  readonly masks?: readonly (((value: Value) => Value) | undefined)[]
}

/** One change of a table. `r` is a row of the snapshot, and `t` a truncate. */
export interface Change {
  readonly op: 'r' | 'c' | 'u' | 'd' | 't'
  readonly before: Row | null
  readonly after: Row | null
  readonly source: Struct
  /** True if `before` has only the key. The update event then has no `before`. */
  readonly isBeforePartial?: boolean
  /** The id of the transaction, if it is known. */
  readonly transactionId?: string
}

/** Returns the flag `source.snapshot` of a row. */
export function snapshotMarker(
  place: Readonly<Record<'isFirst' | 'isFirstOfTable' | 'isLastOfTable' | 'isLast', boolean>>,
): string {
  if (place.isLast) return 'last'
  if (place.isFirst) return 'first'
  if (place.isLastOfTable) return 'last_in_data_collection'
  return place.isFirstOfTable ? 'first_in_data_collection' : 'true'
}

/** Creates the records of one run of a task. */
export class ChangeEvents {
  readonly problems: CaptureProblems
  /** Receives each new row of the signal table. */
  onSignal: ((row: Row) => void) | null = null
  readonly #tablesByTopic = new BoundedCache<string, string>(MAX_REMEMBERED_TOPICS)
  readonly #settings: Settings
  readonly #clock: Clock
  readonly #sourceSchema: StructSchema
  readonly #headers: readonly Header[]
  readonly #skippedOperations: ReadonlySet<string>
  readonly #hasTombstones: boolean
  readonly #hasTransactions: boolean
  readonly #countByTable = new Map<string, number>()
  #transactionEventCount = 0
  #heartbeatAtMs = 0

  constructor(
    settings: Settings,
    options: {
      readonly context: SourceContext
      readonly connectorName: string
      readonly sourceSchema: StructSchema
    },
  ) {
    this.#settings = settings
    this.#clock = options.context.clock
    this.problems = new CaptureProblems(settings, options.context)
    this.#sourceSchema = options.sourceSchema
    this.#skippedOperations = new Set(settings.list('skipped.operations'))
    this.#hasTombstones = settings.flag('tombstones.on.delete')
    this.#hasTransactions = settings.flag('provide.transaction.metadata')
    const context = {
      connectorLogicalName: settings.text('topic.prefix'),
      taskId: '0',
      connectorName: options.connectorName,
      runId: randomUUID(),
    }
    this.#headers = settings.flag('extended.headers.enabled')
      ? Object.entries(context).map(([name, value]) => ({
          key: `__debezium.context.${name}`,
          schema: STRING_SCHEMA,
          value,
        }))
      : []
  }

  /** `path` is the schema or database, and the name of the table. */
  defineTable(
    path: readonly [string, string],
    allColumns: readonly TableColumn[],
    keyNames: readonly string[],
  ): EventTable {
    const settings = this.#settings
    const id = path.join('.')
    const name = adjustName(settings, 'schema', `${settings.text('topic.prefix')}.${id}`)
    const names = allColumns.map((column) => column.name)
    const columns = allColumns.map((column) => ({
      name: column.name,
      schema: column.schema ?? ({ type: 'string', optional: true } as const),
    }))
    const project = (
      properties: Omit<StructSchema, 'type' | 'fields'>,
      chosenNames: readonly string[],
    ): Projection => {
      const indexes = chosenNames
        .map((chosen) => names.indexOf(chosen))
        .filter((index) => allColumns[index]?.schema)
      const fields = indexes
        .flatMap((index) => columns[index] ?? [])
        .map((field) => ({ ...field, name: adjustName(settings, 'field', field.name) }))
      if (new Set(fields.map((field) => field.name)).size < new Set(indexes).size)
        throw new ConnectError(
          `Two columns of ${id} would get the same name. Set field.name.adjustment.mode=avro_unicode.`,
        )
      return { indexes, schema: { type: 'struct', ...properties, fields } }
    }
    const isCaptured = createNameFilter(settings, 'column')
    for (const column of allColumns)
      if (column.schema === null && isCaptured(`${id}.${column.name}`))
        this.problems.warn(
          `The column ${column.name} of ${id} is left out, because Debezium's events have no type for ${column.typeName}. Set include.unknown.datatypes=true, or add it to column.exclude.list.`,
        )
    const chosenKeyNames = findCustomKey(settings, id, names) ?? keyNames
    const key = project({ name: `${name}.Key` }, chosenKeyNames)
    // With a part of its key, the event of one row would replace others.
    const hasWholeKey = key.indexes.length === chosenKeyNames.length
    if (!hasWholeKey)
      this.problems.warn(
        `Events of ${id} have no key, because they lack one of the columns ${chosenKeyNames.join(', ')}.`,
      )
    const value = this.#mask(
      project(
        { name: `${name}.Value`, optional: true },
        names.filter((column) => isCaptured(`${id}.${column}`)),
      ),
      { id, columns: allColumns },
    )
    for (const index of hasWholeKey ? key.indexes : []) {
      const position = value.indexes.indexOf(index)
      if (position < 0 ? settings.text('column.exclude.list') !== '' : value.masks?.[position])
        this.problems.warn(
          `The column ${names[index]} of ${id} is hidden in values, but not in keys. message.key.columns can choose another key.`,
        )
    }
    const times = { ts_ms: OPTIONAL_INT64, ts_us: OPTIONAL_INT64, ts_ns: OPTIONAL_INT64 }
    const parts = {
      before: value.schema,
      after: value.schema,
      source: this.#sourceSchema,
      transaction: TRANSACTION_BLOCK,
      op: STRING_SCHEMA,
      ...times,
    }
    return {
      id,
      topic: this.#nameTopic(path),
      hasSignals: isSignalTable(settings, id),
      columns,
      key: hasWholeKey && key.indexes.length > 0 ? key : null,
      value,
      envelope: structOf({ name: `${name}.Envelope`, version: 2 }, parts),
      javaDefaultIndexes: replacesNullOnJava(settings.config)
        ? value.indexes.filter((index) => allColumns[index]?.hasJavaDefault)
        : [],
    }
  }

  /** As in Debezium, a column that its mask does not fit stays as it is, so that the user sees what Java would publish. */
  #mask(
    projection: Projection,
    { id, columns }: { id: string; columns: readonly TableColumn[] },
  ): Projection {
    const rules = readMaskRules(this.#settings)
    const { warn } = this.problems
    const results = projection.schema.fields.map((field, position) => {
      const { name, typeName, textLength = null } = columns[projection.indexes[position] ?? -1] ?? {}
      const [rule, otherRule] = rules.filter(({ matches }) => matches(`${id}.${name}`))
      if (rule === undefined) return { field }
      const { schema } = field
      const { parameters, hide } = rule.create({ schema, textLength })
      if (hide === null)
        warn(
          `${rule.setting} does not hide the column ${name} of ${id}, which has the type ${typeName}. Add it to column.exclude.list.`,
        )
      else if (otherRule !== undefined)
        warn(
          `${otherRule.setting} does not apply to the column ${name} of ${id}, because ${rule.setting} matches it too.${rule.rank === otherRule.rank ? ` ${JAVA_DIFFERENCES.overlappingMasks.text}` : ''}`,
        )
      const mask = (value: Value) => {
        const result = hide?.(value) ?? value
        if (result !== value && isPlaceholder(schema, value) && !rule.setting.startsWith('column.mask.with.'))
          warn(
            `${rule.setting} has changed the placeholder for an unchanged large value of ${name} in ${id}, so a sink takes it for a value. REPLICA IDENTITY FULL prevents this.`,
          )
        return result
      }
      const allParameters = { ...schema.parameters, ...parameters }
      return {
        field:
          Object.keys(parameters).length === 0
            ? field
            : { ...field, schema: { ...schema, parameters: allParameters } },
        mask: hide === null ? undefined : mask,
      }
    })
    const schema = { ...projection.schema, fields: results.map(({ field }) => field) }
    return { ...projection, schema, masks: results.map(({ mask }) => mask) }
  }

  /** Returns the reader of a column, which reads nothing if no event contains the column. */
  guardReader<Input>(
    { id, columns, key, value }: EventTable,
    index: number,
    read: ((input: Input) => Value) | undefined,
  ): (input: Input | null) => Value {
    const isUsed = value.indexes.includes(index) || key?.indexes.includes(index)
    return isUsed && read ? this.problems.guardReader(`${columns[index]?.name} of ${id}`, read) : () => null
  }

  /** A change of the key becomes a delete, a tombstone and a create. If `readChange` throws, the row is rejected. */
  toRecords(table: EventTable, readChange: () => Change): ConnectRecord[] {
    let change: Change
    try {
      change = readChange()
    } catch (error) {
      this.problems.rejectRow(error)
      return []
    }
    const { op, before, after } = change
    if (table.hasSignals && op === 'c' && after !== null) this.onSignal?.(after)
    if (op === 't' && this.#settings.config['skipped.operations'] === undefined)
      this.problems.reportSkippedTruncate(table.id)
    const key = readKey(table, after ?? before)
    const oldKey = op === 'u' && before !== null ? readKey(table, before) : key
    const hasSameKey =
      oldKey === key ||
      writeReadableJson(oldKey.schema, oldKey.value) === writeReadableJson(key.schema, key.value)
    if (!hasSameKey && ['c', 'u', 'd'].some((each) => this.#skippedOperations.has(each)))
      this.problems.warn(
        `The key of a row of ${table.id} has changed. ${JAVA_DIFFERENCES.skippedKeyChange.text}`,
      )
    if (this.#skippedOperations.has(op)) return []
    for (const index of table.javaDefaultIndexes)
      if (after?.[index] === null)
        this.problems.warn(
          `${table.id} has null in a column with a default. ${JAVA_DIFFERENCES.columnDefault.text}`,
        )
    if (op === 'd') return this.#toDeletion(table, change, { key, headers: this.#headers })
    if (hasSameKey)
      return [
        this.#toEvent(table, change.isBeforePartial ? { ...change, before: null } : change, {
          key,
          headers: this.#headers,
        }),
      ]
    return [
      ...this.#toDeletion(
        table,
        { ...change, op: 'd', after: null },
        { key: oldKey, headers: [{ key: '__debezium.newkey', ...key }, ...this.#headers] },
      ),
      this.#toEvent(
        table,
        { ...change, op: 'c', before: null },
        { key, headers: [{ key: '__debezium.oldkey', ...oldKey }, ...this.#headers] },
      ),
    ]
  }

  /** Returns the record for the start or end of a transaction, if the settings ask for it. */
  toBoundary(status: 'BEGIN' | 'END', id: string, timeMs: number): ConnectRecord[] {
    if (!this.#hasTransactions) return []
    const counts = [...this.#countByTable].map((entry) => new Struct(TABLE_COUNT, entry))
    const totals = status === 'END' ? [this.#transactionEventCount, counts] : [null, null]
    this.#countByTable.clear()
    this.#transactionEventCount = 0
    const topic = [this.#settings.text('topic.prefix'), 'transaction'].join(
      this.#settings.text('topic.delimiter'),
    )
    return [
      toRecord(topic, {
        key: structData(TRANSACTION_KEY, [id]),
        value: structData(TRANSACTION_VALUE, [status, id, ...totals, timeMs]),
        headers: [],
      }),
    ]
  }

  /** Returns a heartbeat if one is due. */
  toHeartbeat(): ConnectRecord[] {
    const settings = this.#settings
    const nowMs = this.#clock.nowMs()
    if (settings.number('heartbeat.interval.ms') === 0 || nowMs < this.#heartbeatAtMs) return []
    this.#heartbeatAtMs = nowMs + settings.number('heartbeat.interval.ms')
    const prefix = settings.text('topic.prefix')
    const topic = [settings.text('topic.heartbeat.prefix'), prefix].join(settings.text('topic.delimiter'))
    return [
      toRecord(topic, {
        key: structData(HEARTBEAT_KEY, [prefix]),
        value: structData(HEARTBEAT_VALUE, [nowMs]),
        headers: [],
      }),
    ]
  }

  #nameTopic(path: readonly string[]): string {
    const id = path.join('.')
    const topic = [this.#settings.text('topic.prefix'), ...path]
      .join(this.#settings.text('topic.delimiter'))
      .replace(/[^\w.-]/g, '_')
    const firstId = this.#tablesByTopic.get(topic) ?? id
    this.#tablesByTopic.set(topic, firstId)
    if (firstId !== id) this.problems.warn(`The tables ${firstId} and ${id} share the topic ${topic}.`)
    return topic
  }

  #toDeletion(
    table: EventTable,
    change: Change,
    parts: Pick<ConnectRecord, 'key' | 'headers'>,
  ): ConnectRecord[] {
    const event = this.#toEvent(table, change, parts)
    return this.#hasTombstones && parts.key.value !== null ? [event, { ...event, value: NULL_DATA }] : [event]
  }

  #toEvent(
    table: EventTable,
    { op, before, after, source, transactionId }: Change,
    { key, headers }: Pick<ConnectRecord, 'key' | 'headers'>,
  ): ConnectRecord {
    let transaction: Struct | null = null
    if (this.#hasTransactions && transactionId !== undefined) {
      const tableCount = (this.#countByTable.get(table.id) ?? 0) + 1
      this.#countByTable.set(table.id, tableCount)
      this.#transactionEventCount += 1
      transaction = new Struct(TRANSACTION_BLOCK, [transactionId, this.#transactionEventCount, tableCount])
    }
    const nowMs = this.#clock.nowMs()
    const rows = [before && project(table.value, before), after && project(table.value, after)]
    const value = structData(table.envelope, [
      ...rows,
      source,
      transaction,
      op,
      nowMs,
      nowMs * 1_000,
      BigInt(nowMs) * 1_000_000n,
    ])
    return toRecord(table.topic, { key, value, headers })
  }
}

function toRecord(
  topic: string,
  { key, value, headers }: Pick<ConnectRecord, 'key' | 'value' | 'headers'>,
): ConnectRecord {
  return { topic, partition: null, timestampMs: null, key, value, headers }
}

function readKey({ key }: EventTable, row: Row | null): Data {
  return key === null || row === null ? NULL_DATA : { schema: key.schema, value: project(key, row) }
}

function project({ schema, indexes, masks }: Projection, row: Row): Struct {
  return new Struct(
    schema,
    indexes.map((index, position) => {
      const value = row[index] ?? fallbackOf(schema.fields[position]?.schema)
      return masks?.[position]?.(value) ?? value
    }),
  )
}

/** The old row of a delete often has only its key. Debezium fills the other required columns with empty values. */
function fallbackOf(schema: Schema | undefined): Value {
  if (schema === undefined || schema.optional === true) return null
  if (schema.defaultValue !== undefined && schema.defaultValue !== null) return schema.defaultValue
  if (schema.type === 'struct')
    return new Struct(
      schema,
      schema.fields.map((field) => fallbackOf(field.schema)),
    )
  if (schema.name === LOGICAL_NAMES.decimal) return new Decimal(0n, 0)
  if (schema.name === 'io.debezium.time.ZonedTimestamp') return '1970-01-01T00:00:00Z'
  const emptyValues: Readonly<Record<string, Value>> = {
    string: '',
    boolean: false,
    bytes: Buffer.alloc(0),
    array: [],
    map: new Map(),
  }
  return emptyValues[schema.type] ?? 0
}
