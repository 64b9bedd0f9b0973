/** Records as the debugger shows them. `contract/kafka/stream-debug.ts` has the same types. */
import type { RecordOrigin } from '../../streams/index.ts'
import { createCellWriter } from '../formats/cell-writer.ts'
import type { Expression } from '../language/ast.ts'
import { fingerprintOf } from '../language/expression-tree.ts'
import { PSEUDO_COLUMNS } from '../plan/data-source.ts'
import { ORIGIN_COLUMNS, type Outline, type Shape } from '../plan/outline.ts'
import type { Layout } from '../plan/plan-context.ts'
import { type Key, rowOfKey, windowOfKey } from '../plan/row-serdes.ts'
import type { Row, SqlField } from '../types/sql-type.ts'

/** The link to the record leads to the rest. */
const MAX_VALUE_LENGTH = 500

/** A named value. Values of records leave the server only in this form, so that masking finds them. */
export interface Field {
  readonly name: string
  readonly value: string | null
}

/** The bounds of a window. */
export interface Bounds {
  readonly startMs: number
  readonly endMs: number
}

/** A record between two steps. */
export interface RecordView {
  readonly key: readonly Field[]
  readonly window: Bounds | null
  /** Null for a deletion, and for a record without a value. */
  readonly value: readonly Field[] | null
  readonly timestampMs: number
  /** The source records that the row was made from. */
  readonly origins: readonly RecordOrigin[]
}

/** A record as the streams library reports it. */
export interface RawRecord {
  readonly key: unknown
  readonly value: unknown
  readonly timestampMs: number
}

/** A column at its position in a row. */
export interface Column extends SqlField {
  readonly index: number
}

/** Returns a function that names and writes the values of rows. */
export function createFieldWriter(columns: readonly Column[], maxLength = MAX_VALUE_LENGTH) {
  const writers = columns.map((column) => ({ ...column, write: createCellWriter(column.type) }))
  return (row: Row | null): Field[] =>
    writers.map(({ name, index, write }) => {
      const value = row?.[index] ?? null
      const text = value === null ? null : write(value)
      return { name, value: text !== null && text.length > maxLength ? `${text.slice(0, maxLength)}…` : text }
    })
}

/** Returns a key as one text. */
export function textOfKey(key: readonly Field[]): string {
  return key.map(({ value }) => value ?? 'null').join(', ')
}

/** Shows the records of one shape. */
export class RecordViewer {
  readonly keyColumns: readonly Column[]
  readonly valueColumns: readonly Column[]
  readonly shape: Shape
  readonly #writeKey: (row: Row | null) => Field[]
  readonly #writeValue: (row: Row | null) => Field[]
  readonly #origins: readonly { readonly topic: string; readonly indexes: readonly number[] }[]

  /** `text` is the SQL that the spans of the outline refer to. */
  constructor(shape: Shape, { sources, select }: Outline, text: string) {
    const aliases = new Map(select.map(({ expression, name }) => [fingerprintOf(expression), name]))
    const nameOf = (expression: Expression) => {
      if (expression.kind === 'column')
        return sources.length > 1 && expression.source !== null
          ? `${expression.source}.${expression.name}`
          : expression.name
      const alias = aliases.get(fingerprintOf(expression))
      return alias?.startsWith('KSQL_COL_') === false
        ? alias
        : text.slice(expression.span.start, expression.span.end).replaceAll(/\s+/g, ' ')
    }
    const columnsOf = (layout: Layout) =>
      layout.map(({ expression, type }, index) => ({ name: nameOf(expression), type, index, expression }))
    this.shape = shape
    this.keyColumns = columnsOf(shape.key)
    const seenNames = new Set(this.keyColumns.map(({ name }) => name))
    this.valueColumns = columnsOf(shape.value).filter(
      ({ name, expression }) => !isPseudoColumn(expression) && !seenNames.has(name) && seenNames.add(name),
    )
    this.#writeKey = createFieldWriter(this.keyColumns)
    this.#writeValue = createFieldWriter(this.valueColumns)
    this.#origins = sources.map(({ alias, source: { topic } }) => ({
      topic,
      indexes: ORIGIN_COLUMNS.map((name) =>
        shape.value.findIndex(
          ({ expression }) =>
            expression.kind === 'column' && expression.source === alias && expression.name === name,
        ),
      ),
    }))
  }

  key(key: unknown): Field[] {
    // Every step of a plan has keys of this type.
    return this.#writeKey(rowOfKey(key as Key))
  }

  row(value: unknown): Row | null {
    return Array.isArray(value)
      ? this.shape.convert === undefined
        ? value
        : this.shape.convert(value)
      : null
  }

  origins(value: unknown): RecordOrigin[] {
    const row = this.row(value)
    return this.#origins.flatMap(({ topic, indexes }) => {
      const [partition, offset] = indexes.map((index) => row?.[index])
      return typeof partition === 'number' && typeof offset === 'number' ? { topic, partition, offset } : []
    })
  }

  view({ key, value, timestampMs }: RawRecord): RecordView {
    // Every step of a plan has keys of this type.
    const window = windowOfKey(key as Key)
    const row = this.row(value)
    return {
      key: this.key(key),
      window: window && { startMs: window.startMs, endMs: window.endMs },
      value: row && this.#writeValue(row),
      timestampMs,
      origins: this.origins(value),
    }
  }
}

function isPseudoColumn(expression: Expression): boolean {
  return expression.kind === 'column' && PSEUDO_COLUMNS.some(({ name }) => name === expression.name)
}
