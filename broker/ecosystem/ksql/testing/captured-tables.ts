/** An engine in memory with captured tables, whose change events any of Connect's converters can write. */
import { assert } from '../../../base/assert.ts'
import { avroFormat } from '../../../data/serde/model/avro-format.ts'
import { wrapInEnvelope } from '../../../data/serde/model/json-envelope.ts'
import { jsonSchemaFormat } from '../../../data/serde/model/json-schema-format.ts'
import { protobufFormat } from '../../../data/serde/model/protobuf-format.ts'
import { type Schema, Struct, type StructSchema, type Value } from '../../../data/serde/model/schema.ts'
import { createJsonWriter, writeReadableJson } from '../../../data/serde/model/write-json.ts'
import { withSchemaFrame } from '../../../protocol/schema-frame.ts'
import { type Execution, isCatalogStatement, KsqlEngine } from '../engine/ksql-engine.ts'
import { MemoryCluster } from '../engine/memory-cluster.ts'
import { parseStatement } from '../language/parse-statement.ts'
import type { Properties } from '../plan/plan-context.ts'
import { createRecordReader, rowOfKey, windowOfKey } from '../plan/row-serdes.ts'
import type { Row } from '../types/sql-type.ts'

const REGISTRY_FORMATS = { AVRO: avroFormat, PROTOBUF: protobufFormat, JSON: jsonSchemaFormat }
const writeJson = createJsonWriter({ hasNumericDecimals: false, replacesNull: false })

/** The converters with a schema. */
export const CONVERTERS = ['envelope', 'AVRO', 'PROTOBUF', 'JSON'] as const

/** How the connector is configured. */
export interface CaptureOptions {
  readonly converter?: (typeof CONVERTERS)[number] | 'schemaless'
  /** True for ExtractNewRecordState. */
  readonly isFlat?: boolean
  readonly connector?: 'mariadb'
}

/** Writes one change. A truncate has no row. */
export type WriteChange = (operation: 'r' | 'c' | 'u' | 'd' | 't', row?: readonly Value[]) => Promise<void>

/** The fixture. Each record is one millisecond after the one before. */
export class CapturedTables {
  readonly cluster = new MemoryCluster()
  readonly engine = new KsqlEngine(this.cluster)
  readonly #options: CaptureOptions
  #timeMs = 0

  constructor(options: CaptureOptions = {}) {
    this.#options = options
  }

  /** Creates the topic of a table whose first `keyCount` columns are its primary key. */
  async capture(
    topic: string,
    columns: Readonly<Record<string, Schema>>,
    keyCount = 1,
  ): Promise<WriteChange> {
    await this.cluster.createTopic({ name: topic, partitionCount: 1, replicationFactor: 1, configs: {} })
    const struct = (name: string, members: Readonly<Record<string, Schema>>): StructSchema => ({
      type: 'struct',
      name: `shop.${topic}.${name}`,
      fields: Object.entries(members).map(([field, schema]) => ({ name: field, schema })),
    })
    const key = struct('Key', Object.fromEntries(Object.entries(columns).slice(0, keyCount)))
    const row = { ...struct('Value', columns), optional: true }
    const source = struct('Source', { table: { type: 'string' } })
    const event = struct('Envelope', { before: row, after: row, source, op: { type: 'string' } })
    return async (operation, values) => {
      const after = values === undefined || operation === 'd' ? null : new Struct(row, values)
      const value = this.#options.isFlat
        ? after
        : new Struct(event, [null, after, new Struct(source, [topic]), operation])
      await this.cluster.produce({
        topic,
        key:
          values === undefined
            ? null
            : await this.#encode(`${topic}-key`, new Struct(key, values.slice(0, keyCount))),
        value: value && (await this.#encode(`${topic}-value`, value)),
        timestampMs: ++this.#timeMs,
        headers: [
          {
            key: '__debezium.context.connectorName',
            value: Buffer.from(this.#options.connector ?? 'postgresql'),
          },
        ],
      })
    }
  }

  /** Executes a statement that changes the catalog. */
  async run(sql: string, properties: Properties = {}): Promise<Execution> {
    const { statement, text } = parseStatement(sql)
    assert(isCatalogStatement(statement), 'the statement changes the catalog')
    return this.engine.execute({ statement, text }, properties)
  }

  /** Returns the rows of a stream, or the latest rows of a table, when the queries have processed all records. */
  async rowsOf(name: string): Promise<Row[]> {
    await this.cluster.settle()
    const source = this.engine.catalog.sources.get(name)
    assert(source !== undefined, 'the source exists')
    const read = createRecordReader(source, this.cluster)
    const rows = new Map<unknown, Row>()
    for (const [index, record] of this.cluster.recordsOf(source.topic).entries()) {
      const [key, values] = await read(record)
      const id = source.kind === 'STREAM' ? index : record.key?.toString('hex')
      const window = windowOfKey(key)
      if (values === null) rows.delete(id)
      else rows.set(id, [...(rowOfKey(key) ?? []), ...(window === null ? [] : [window.startMs]), ...values])
    }
    return [...rows.values()]
  }

  async #encode(subject: string, value: Struct): Promise<Buffer> {
    const { converter = 'envelope' } = this.#options
    if (converter === 'schemaless') return Buffer.from(writeReadableJson(value.schema, value))
    if (converter === 'envelope') return wrapInEnvelope(value.schema, writeJson(value.schema, value))
    const { text, write } = REGISTRY_FORMATS[converter].createWriter(value.schema)
    const id = await this.cluster.registry.register(subject, { type: converter, text, references: [] })
    return withSchemaFrame(id, write(value))
  }
}
