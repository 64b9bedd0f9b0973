/** Connects the formats to the serdes of the streams library. */
import { assert, describeError } from '../../../base/index.ts'
import { findRuleRefusal, loadConditions } from '../../../client/index.ts'
import { readSchemaFrame } from '../../../protocol/index.ts'
import { type Serde, serdes, type Windowed } from '../../streams/index.ts'
import { CHANGED_COLUMN_SETTING, ROUND_SETTING } from '../formats/captured-columns.ts'
import { createChangeReader } from '../formats/change-events.ts'
import type { FormatSpec, RegisteredSchema, RowReader, RowWriter } from '../formats/format.ts'
import { createRowReader, createRowWriter, createSchema, FORMATS, inferColumns } from '../formats/formats.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { isSameType, type Row, type SqlField } from '../types/sql-type.ts'
import { type DataSource, formatSpecOf, type KeyWindow, type Part, readsChangeEvents } from './data-source.ts'
import { type Properties, readFlag } from './plan-context.ts'
import { SchemaCache, type SchemaRegistryAccess } from './schema-access.ts'

/** The key of a record in a query: the values of the key columns, with a window if the source has one. */
export type Key = Row | Windowed<Row | null> | null

/** Returns the window of a key, or null. */
export function windowOfKey(key: Key): Windowed<Row | null> | null {
  return key !== null && 'startMs' in key ? key : null
}

/** Returns the values of the key columns. */
export function rowOfKey(key: Key): Row | null {
  return key !== null && 'startMs' in key ? key.key : key
}

/** Lists the write rules, such as an ENCRYPT rule, without which records may be written. */
export const IGNORE_RULES_SETTING = 'loupe.ignore.rules'

const NO_COLUMNS: Row = []

/**
 * Returns the serde for the keys, without their window, or the values of a source's topic. If the format uses the registry, await `open`
 * before writing and `prepare` before reading.
 */
export function createSourceSerde(
  source: DataSource,
  part: Part,
  {
    registry,
    neededColumns,
    usedColumns = neededColumns,
    properties = {},
  }: {
    readonly properties?: Properties
    readonly registry: SchemaRegistryAccess
    readonly neededColumns?: readonly boolean[]
    /** Those of the needed columns that the query reads now. */
    readonly usedColumns?: readonly boolean[] | undefined
  },
): Serde<Row | null> {
  const spec = formatSpecOf(source, part)
  if (spec.columns.length === 0 && (part === 'key' || !readsChangeEvents(source)))
    return { serialize: () => null, deserialize: () => (part === 'key' ? null : NO_COLUMNS) }
  const cache = new SchemaCache(registry, `${source.topic}-${part}`)
  if (readsChangeEvents(source))
    return {
      // Only tests and dry runs write the rows of a captured table.
      ...createPlainSerde({ ...spec, format: 'CONNECT_JSON' }),
      deserialize: createChangeReader(
        { ...spec, format: 'CONNECT_JSON' },
        {
          findSchema: cache.find,
          rules: {
            knownNames:
              part === 'key'
                ? spec.columns.map(({ name }) => name.toUpperCase())
                : (source.capture?.columnNames ?? []),
            usedColumns,
            roundsDecimals: part === 'value' && readFlag(properties, ROUND_SETTING) === true,
            // A row cannot do without its key, so another name there can only be a new name.
            changedColumns: part === 'key' ? 'renamed' : properties[CHANGED_COLUMN_SETTING],
          },
        },
      ),
      prepare: (batch) => cache.load(batch),
    }
  if (FORMATS[spec.format].schemaType === null) return createPlainSerde(spec, neededColumns)
  let read: RowReader | undefined
  let write: RowWriter | undefined
  return {
    deserialize: (bytes) =>
      (read ??= createRowReader(spec, { findSchema: cache.find, neededColumns }))(bytes),
    prepare: (batch) => cache.load(batch),
    async open({ isWritten }) {
      if (!isWritten || write !== undefined) return
      const registered = await findWriterSchema(source, part, registry)
      const ignoredNames = checkWriteRules(registered.schema, properties)
      const check = await loadConditions(registered.schema)
      const writeRow = createRowWriter(spec, registered)
      write = (row) => {
        const bytes = writeRow(row)
        try {
          if (bytes !== null) check?.(bytes.subarray(readSchemaFrame(bytes)?.sizeBytes), ignoredNames)
        } catch (error) {
          throw new KsqlError(describeError(error))
        }
        return bytes
      }
    },
    serialize(row) {
      assert(write !== undefined, 'a serde is opened before it writes')
      return row === null ? null : write(row)
    },
  }
}

/** Returns the serde of a format that needs no registry. */
export function createPlainSerde(spec: FormatSpec, neededColumns?: readonly boolean[]): Serde<Row | null> {
  const write = createRowWriter(spec)
  return {
    deserialize: createRowReader(spec, { neededColumns }),
    serialize: (row) => (row === null ? null : write(row)),
  }
}

/** Adds the window to the serde of the key columns. */
export function withWindow(inner: Serde<Row | null>, window: KeyWindow | null): Serde<Key> {
  if (window === null) return inner
  return window.type === 'SESSION' ? serdes.sessionWindowed(inner) : serdes.timeWindowed(inner, window.sizeMs)
}

/** Returns the serde for keys in stores and internal topics. A single column that is null counts as no key, unless `keepsNull` is set. */
export function createStateKeySerde(
  columns: readonly SqlField[],
  { keepsNull }: { readonly keepsNull?: boolean | undefined } = {},
): Serde<Row | null> {
  if (keepsNull) {
    const inner = serdes.structured<Row | null>()
    return {
      deserialize: (bytes) => inner.deserialize(bytes),
      serialize: (row) => row && inner.serialize(row),
    }
  }
  const kind = columns.length === 1 ? columns[0]?.type.kind : undefined
  if (kind === 'STRING' || kind === 'INTEGER' || kind === 'BIGINT')
    return createPlainSerde({ format: 'KAFKA', columns, isKey: true, isUnwrapped: true })
  const inner = serdes.structured<Row | null>()
  return {
    deserialize: (bytes) => inner.deserialize(bytes),
    serialize: (row) => (row === null || (row.length === 1 && row[0] === null) ? null : inner.serialize(row)),
  }
}

/** Returns the serde for rows in stores and internal topics. A row from before a column was added gets null for it. */
export function createStateRowSerde(columnCount: number): Serde<Row> {
  const inner = serdes.structured<Row>()
  return {
    serialize: (row) => inner.serialize(row),
    deserialize(bytes) {
      const row = inner.deserialize(bytes)
      return row.length >= columnCount
        ? row
        : Array.from({ length: columnCount }, (_, index) => row[index] ?? null)
    },
  }
}

/** Returns the schema with this id. @throws KsqlError if it is unknown, or belongs to another format. */
export async function fetchSchemaById(
  id: number,
  spec: Pick<FormatSpec, 'format'> & { readonly subject: string },
  registry: SchemaRegistryAccess,
): Promise<RegisteredSchema> {
  const schema = await registry.findById(id, spec.subject)
  if (schema === null) throw new KsqlError(`The schema registry has no schema with the id ${id}.`)
  if (schema.type !== FORMATS[spec.format].schemaType) {
    throw new KsqlError(
      `The schema with the id ${id} has the type ${schema.type}, which the format ${spec.format} cannot use.`,
    )
  }
  return { id, schema }
}

/** A topic that others own keeps its schema if the columns fit. Otherwise, the schema of the columns is registered. */
async function findWriterSchema(
  source: DataSource,
  part: Part,
  registry: SchemaRegistryAccess,
): Promise<RegisteredSchema> {
  const spec = formatSpecOf(source, part)
  const { schemaId } = source[part]
  const subject = `${source.topic}-${part}`
  if (schemaId !== undefined) return fetchSchemaById(schemaId, { ...spec, subject }, registry)
  const latest = source.isDerived ? null : await registry.findLatest(subject)
  if (latest !== null && fitsSchema(spec, latest)) return latest
  const schema = createSchema(spec)
  const id = await registry.register(subject, schema)
  // A new version inherits the rules of its subject.
  return { id, schema: { ...schema, ruleSet: (await registry.findById(id))?.ruleSet } }
}

/** Returns the names of the rules that the user ignores. */
function checkWriteRules(schema: RegisteredSchema['schema'], properties: Properties): string[] {
  const setting = properties[IGNORE_RULES_SETTING]
  const ignoredNames = typeof setting === 'string' ? setting.split(',').map((name) => name.trim()) : []
  const refusal = findRuleRefusal(schema, {
    ignoredNames,
    advise: (names) => `first run SET '${IGNORE_RULES_SETTING}' = '${names.join(',')}'`,
  })
  if (refusal !== null) throw new KsqlError(refusal)
  return ignoredNames
}

function fitsSchema(spec: FormatSpec, { schema }: RegisteredSchema): boolean {
  if (schema.type !== FORMATS[spec.format].schemaType) return false
  try {
    const fields = inferColumns(schema, spec)
    return spec.columns.every(({ name, type }) =>
      fields.some(
        (field) =>
          (spec.isUnwrapped || field.name.toUpperCase() === name.toUpperCase()) &&
          isSameType(field.type, upperCaseFields(type)),
      ),
    )
  } catch (error) {
    // A schema without columns of this shape does not fit.
    if (error instanceof KsqlError) return false
    throw error
  }
}

/** Returns a type whose field names, at all levels, are in upper case. */
function upperCaseFields(type: SqlField['type']): SqlField['type'] {
  if (type.kind === 'ARRAY') return { ...type, item: upperCaseFields(type.item) }
  if (type.kind === 'MAP') return { ...type, value: upperCaseFields(type.value) }
  if (type.kind !== 'STRUCT') return type
  return {
    ...type,
    fields: type.fields.map((field) => ({
      name: field.name.toUpperCase(),
      type: upperCaseFields(field.type),
    })),
  }
}

/** Returns a function that decodes the key and the value of one record, and loads their schemas first. */
export function createRecordReader(source: DataSource, context: Parameters<typeof createSourceSerde>[2]) {
  const keySerde = withWindow(createSourceSerde(source, 'key', context), source.window)
  const valueSerde = createSourceSerde(source, 'value', context)
  return async ({ key, value }: Readonly<Record<Part, Buffer | null>>) => {
    if (key !== null) await keySerde.prepare?.([key])
    if (value !== null) await valueSerde.prepare?.([value])
    return [key && keySerde.deserialize(key), value && valueSerde.deserialize(value)] as const
  }
}
