/** Writes values and sources as SQL that reads back exactly. */
import { quoteName } from '../language/suggest-name.ts'
import type { DataSource, Part } from '../plan/data-source.ts'
import { formatType, type SqlType, type SqlValue } from '../types/sql-type.ts'
import { type Entries, type List, untyped } from '../types/value-parts.ts'
import { createTextWriter } from '../types/value-text.ts'

/** Returns an expression for a column of this type. */
export function toLiteral(value: SqlValue, type: SqlType): string {
  return value === null ? 'NULL' : untyped(createLiteralWriter(type))(value)
}

/** Returns a statement that declares a source with the same columns, formats and times, and without a schema id. */
export function declareSource(source: DataSource): string {
  const { name, kind, topic, timestamp, window } = source
  const columns = source.columns.map(({ name: column, type, role, headerKey }) => {
    const roles = {
      key: kind === 'TABLE' ? ' PRIMARY KEY' : ' KEY',
      headers: headerKey === null ? ' HEADERS' : ` HEADER(${quoteText(headerKey)})`,
      value: '',
    }
    return `  ${quoteName(column)} ${formatType(type)}${roles[role]}`
  })
  const formatOf = (part: Part) => ({
    [`${part.toUpperCase()}_FORMAT`]: source[part].format,
    [`${part.toUpperCase()}_DELIMITER`]: source[part].delimiter,
  })
  const properties = Object.entries({
    KAFKA_TOPIC: topic,
    ...formatOf('key'),
    ...formatOf('value'),
    CAPTURED: source.capture?.isTyped ? 'true' : null,
    TIMESTAMP: timestamp && quoteName(timestamp.column),
    TIMESTAMP_FORMAT: timestamp?.format,
    WINDOW_TYPE: window?.type,
    WINDOW_SIZE: window?.sizeMs ? `${window.sizeMs} MILLISECONDS` : null,
  }).flatMap(([property, value]) => (value ? `${property} = ${quoteText(value)}` : []))
  return `CREATE ${kind} ${quoteName(name)} (\n${columns.join(',\n')}\n) WITH (${properties.join(', ')});`
}

/** A text stays a text: it starts no variable, and has no line of its own that could be read as a directive. */
export function quoteText(text: string): string {
  if (/[\p{Cc}\u2028\u2029]|\$\{/u.test(text))
    return `FROM_BYTES(TO_BYTES('${Buffer.from(text).toString('base64')}', 'base64'), 'utf8')`
  return `'${text.replaceAll("'", "''")}'`
}

function createLiteralWriter(type: SqlType): (value: never) => string {
  const write = createTextWriter(type)
  // An item has no column that gives NULL a type.
  const toItem = (value: SqlValue, itemType: SqlType) =>
    value === null ? `CAST(NULL AS ${formatType(itemType)})` : toLiteral(value, itemType)
  switch (type.kind) {
    case 'STRING':
      return quoteText
    case 'BYTES':
      return (value: Buffer) => `TO_BYTES('${write(value)}', 'base64')`
    case 'DOUBLE':
      return (value: number) =>
        /^-?\d{1,15}(\.\d+)?$/.test(String(value)) && !Object.is(value, -0)
          ? String(value)
          : `CAST('${write(value)}' AS DOUBLE)`
    case 'DECIMAL':
      return (value: bigint) => (type.scale === 0 ? `${write(value)}.` : write(value))
    case 'DATE':
    case 'TIMESTAMP':
      return (value: number) => `CAST('${write(value)}' AS ${type.kind})`
    case 'TIME':
      return (value: number) => `CAST(FROM_UNIXTIME(${value}) AS TIME)`
    case 'ARRAY':
      return (items: List) =>
        items.length === 0
          ? `FILTER(ARRAY[${toItem(null, type.item)}], x => false)`
          : `ARRAY[${items.map((item) => toItem(item, type.item)).join(', ')}]`
    case 'MAP':
      return (map: Entries) =>
        map.size === 0
          ? `FILTER(MAP('' := ${toItem(null, type.value)}), (k, v) => false)`
          : `MAP(${[...map].map(([key, value]) => `${toItem(key, type.key)} := ${toItem(value, type.value)}`).join(', ')})`
    case 'STRUCT':
      return (values: List) =>
        `STRUCT(${type.fields.map((field, index) => `${quoteName(field.name)} := ${toItem(values[index] ?? null, field.type)}`).join(', ')})`
    default:
      return write
  }
}
