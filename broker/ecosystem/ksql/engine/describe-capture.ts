/** Recognises the topic of a captured database table by its newest records, and finds the table's columns in their schemas. */
import {
  type Data,
  isMap,
  Struct,
  VARIABLE_DECIMAL_NAME,
  writeReadableJson,
} from '../../../data/serde/index.ts'
import { readSchemaFrame } from '../../../protocol/index.ts'
import { DELETED_FIELD, isChangeEvent, readMember } from '../formats/change-events.ts'
import { hasFineTime, toDatabaseType } from '../formats/connect-data.ts'
import { createConnectDecoder } from '../formats/connect-decoder.ts'
import type { FormatName } from '../formats/format.ts'
import type { Part } from '../plan/data-source.ts'
import { SchemaCache, type SchemaRegistryAccess } from '../plan/schema-access.ts'
import { BIGINT, type SqlField } from '../types/sql-type.ts'
import type { SampledRecord } from './engine-environment.ts'
import { FORMATS_BY_SCHEMA, inferPart } from './infer-source.ts'

/** The lowest scale for a decimal column that has none in its database. */
const MIN_VARIABLE_SCALE = 10
const CONNECTOR_HEADER = '__debezium.context.connectorName'

/** The keys or the rows of a captured table. If the format is JSON, the records have no schema, and the columns are a guess. */
export interface CapturedPart {
  readonly format: FormatName
  readonly columns: readonly SqlField[]
}

/** What the records of a topic show. */
export interface CapturedTopic {
  /** False if nothing shows that Debezium has written the records. */
  readonly isRecognised: boolean
  /** True if each value is a row, under the primary key of its table. */
  readonly hasRowKeys: boolean
  readonly isMysql: boolean
  /** Null if there are no keys, or if they do not name their columns. */
  readonly key: CapturedPart | null
  readonly value: CapturedPart | null
}

/** Returns null unless a value is a struct or a JSON object. */
export async function describeCapture(
  records: readonly SampledRecord[],
  registry: SchemaRegistryAccess | null,
  topic: string,
): Promise<CapturedTopic | null> {
  const [keys, values] = [
    await decodePart(records, 'key', { registry, topic }),
    await decodePart(records, 'value', { registry, topic }),
  ]
  const newest = values.items.at(-1)
  if (newest === undefined) return null
  const hasEvents = isChangeEvent(newest)
  const rows = hasEvents ? values.items.flatMap((event) => readMember(event, 'after') ?? []) : values.items
  const hasHeader = (name: string) => records.some(({ headers }) => headers?.some(({ key }) => key === name))
  const hasTableKeys =
    keys.items.at(-1)?.schema?.name?.endsWith('.Key') === true ||
    records.some(({ key }) => key?.toString('latin1', 0, 7) === 'Struct{')
  // The events of an outbox have Debezium's headers too, and the header `id`.
  const hasContext = hasHeader(CONNECTOR_HEADER) && !hasHeader('id')
  const isRecognised =
    hasEvents || hasContext || (hasTableKeys && newest.schema?.name?.endsWith('.Value') === true)
  const source = readMember(newest, 'source')
  const connector =
    (source && readMember(source, 'connector')?.value) ??
    records.flatMap(({ headers = [] }) => headers).find(({ key }) => key === CONNECTOR_HEADER)?.value
  return {
    isRecognised,
    isMysql: /^(mysql|mariadb)$/.test(
      typeof connector === 'string' || Buffer.isBuffer(connector) ? connector.toString() : '',
    ),
    hasRowKeys: isRecognised && !hasEvents && (hasTableKeys || keys.format === 'JSON'),
    key: describePart(keys.items, { format: keys.format, part: 'key' }),
    value: describePart(rows, { format: values.format, part: 'value' }),
  }
}

async function decodePart(
  records: readonly SampledRecord[],
  part: Part,
  { registry, topic }: { readonly registry: SchemaRegistryAccess | null; readonly topic: string },
) {
  const payloads = records.flatMap((record) => record[part] ?? [])
  const cache = registry && new SchemaCache(registry, `${topic}-${part}`)
  // A topic whose format needs no registry can be declared while the registry is down.
  await cache?.load(payloads)?.catch(() => {})
  const decode = createConnectDecoder(cache?.find)
  const items: Data[] = []
  let format: FormatName | null = null
  for (const bytes of payloads) {
    try {
      const data = decode(bytes)
      if (!(data.value instanceof Struct) && !isMap(data.value)) continue
      const id = readSchemaFrame(bytes)?.key
      const text = id === undefined ? undefined : cache?.find(id)
      format =
        text === undefined ? (data.schema === null ? 'JSON' : 'CONNECT_JSON') : FORMATS_BY_SCHEMA[text.type]
      items.push(data)
    } catch {
      // No converter with a schema has written this record, so it says nothing about a table.
    }
  }
  return { items, format }
}

function describePart(
  rows: readonly Data[],
  { format, part }: { readonly format: FormatName | null; readonly part: Part },
): CapturedPart | null {
  const schema = rows.at(-1)?.schema
  if (format === null) return null
  if (schema?.type !== 'struct') {
    const texts = rows.flatMap(({ value }) =>
      value === null ? [] : Buffer.from(writeReadableJson(null, value)),
    )
    const columns = inferPart(texts, 'value')?.columns.filter(
      ({ name }) => name !== DELETED_FIELD.toUpperCase(),
    )
    return columns === undefined ? null : { format: 'JSON', columns }
  }
  const scaleOf = (name: string) =>
    rows.reduce((highest, row) => {
      const cell = readMember(row, name)
      return Math.max(highest, Number((cell && readMember(cell, 'scale')?.value) ?? 0))
    }, MIN_VARIABLE_SCALE)
  const columns = schema.fields
    .filter(({ name }) => name !== DELETED_FIELD)
    .map(({ name, schema: field }) => ({
      name: name.toUpperCase(),
      // Milliseconds would merge the keys of different rows.
      type:
        part === 'key' && hasFineTime(field)
          ? BIGINT
          : toDatabaseType(field, field.name === VARIABLE_DECIMAL_NAME ? scaleOf(name) : MIN_VARIABLE_SCALE),
    }))
  return { format, columns }
}
