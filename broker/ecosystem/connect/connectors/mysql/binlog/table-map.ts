/** Reads the description of a table that precedes its rows in the binary log, and those rows. */
import { DataError } from '../../../../../data/serde/index.ts'
import type { MysqlValue } from '../mysql-client.ts'
import { formatBinaryJson } from './binary-json.ts'
import type { RowsEvent } from './binlog-events.ts'
import { ByteReader } from './byte-reader.ts'
import type { CharacterSets } from './character-sets.ts'
import { type ColumnDecoder, type ColumnFormat, readColumnFormat } from './column-formats.ts'

/** The ids of the optional metadata. A list with one collation for each column has the id after its default. */
const FIELDS = {
  signs: 1,
  textCollation: 2,
  names: 4,
  set: 5,
  enum: 6,
  shapes: 7,
  key: 8,
  prefixKey: 9,
  labelCollation: 10,
}
const POINT_SHAPE = 1

/** A column as it was at the time of a change. */
export interface LoggedColumn extends ColumnDecoder {
  readonly name: string
  readonly isNullable: boolean
}

/** Undefined stands for a column that the log leaves out. */
export type RowImage = (MysqlValue | undefined)[]

/** Returns the database and the name. It works even if the columns cannot be read. */
export function readTablePath(reader: ByteReader): readonly [string, string] {
  const readName = () => String(reader.bytes(reader.uint(1) + 1).subarray(0, -1))
  return [readName(), readName()]
}

/** The layout of the rows of a table. The constructor and all methods throw DataError. */
export class TableMap {
  readonly #formats: readonly ColumnFormat[]
  readonly #nullables: readonly boolean[]
  readonly #fields: ReadonlyMap<number, Buffer>

  /** `reader` is after the path. */
  constructor(reader: ByteReader) {
    const types = [...reader.field()]
    const metadata = new ByteReader(reader.field())
    this.#formats = types.map((type) => readColumnFormat(type, metadata))
    this.#nullables = reader.flags(types.length)
    this.#fields = new Map(reader.list(() => [reader.uint(1), reader.field()]))
  }

  async describe(
    characterSets: CharacterSets,
    isMariaDb: boolean,
  ): Promise<{ columns: LoggedColumn[]; keyNames: string[] }> {
    const names = this.#list(FIELDS.names, (reader) => String(reader.field()))
    if (names.length !== this.#formats.length)
      throw new DataError('The log has no column names. Set binlog_row_metadata=FULL on the server.')
    const signs = this.#list(FIELDS.signs, (reader) => reader.flags(8).reverse()).flat()
    const shapes = this.#numbers(FIELDS.shapes)
    const readLabels = (reader: ByteReader) => Array.from({ length: reader.packed() }, () => reader.field())
    const labelLists = { enum: this.#list(FIELDS.enum, readLabels), set: this.#list(FIELDS.set, readLabels) }
    const textCollations = this.#collations(FIELDS.textCollation)
    const labelCollations = this.#collations(FIELDS.labelCollation)
    const columns: LoggedColumn[] = []
    for (const [index, { family, describe }] of this.#formats.entries()) {
      const hasLabels = family === 'enum' || family === 'set'
      const isText = family === 'text' || (family === 'geometry' && isMariaDb)
      const collation = isText || hasLabels ? (isText ? textCollations : labelCollations).shift() : undefined
      const readText = collation === undefined ? null : await characterSets.readerOf(collation)
      const { type, decode } = describe({
        isUnsigned: family === 'number' && signs.shift() === true,
        readText,
        labels: hasLabels ? (labelLists[family].shift() ?? []).map(readText ?? String) : [],
      })
      columns.push({
        name: names[index] ?? '',
        type: family === 'geometry' && shapes.shift() === POINT_SHAPE ? 'point' : type,
        isNullable: this.#nullables[index] === true,
        decode,
      })
    }
    const keyIndexes = [
      ...this.#numbers(FIELDS.key),
      ...this.#numbers(FIELDS.prefixKey).filter((_, index) => index % 2 === 0),
    ]
    return { columns, keyNames: keyIndexes.map((index) => names[index] ?? '') }
  }

  /** A column without a decoder is read as null. */
  readRows(
    { bytes, beforeColumns, afterColumns, hasJsonDiffs }: RowsEvent,
    decoders: readonly ColumnDecoder[],
  ): { before: RowImage | null; after: RowImage | null }[] {
    const decode = (value: Buffer | null | undefined, index: number) =>
      value && (decoders[index]?.decode(value) ?? null)
    return new ByteReader(bytes).list((reader) => {
      const before = beforeColumns && this.#split(reader, beforeColumns)
      const diffFlags = hasJsonDiffs && reader.packed() === 1 ? this.#readDiffFlags(reader) : []
      const after =
        afterColumns &&
        this.#split(reader, afterColumns).map((value, index) => {
          const oldValue = before?.[index]
          if (value && diffFlags[index] === true) return oldValue && formatBinaryJson(oldValue, value)
          return decode(value === undefined ? oldValue : value, index)
        })
      return { before: before?.map(decode) ?? null, after }
    })
  }

  #split(reader: ByteReader, presentColumns: readonly boolean[]): (Buffer | null | undefined)[] {
    const nulls = reader.flags(presentColumns.filter(Boolean).length)
    return this.#formats.map(({ take }, index) => {
      if (presentColumns[index] !== true) return undefined
      return nulls.shift() === true ? null : take(reader)
    })
  }

  #readDiffFlags(reader: ByteReader): boolean[] {
    const flags = reader.flags(this.#formats.filter(({ family }) => family === 'json').length)
    return this.#formats.map(({ family }) => family === 'json' && flags.shift() === true)
  }

  #collations(defaultId: number): number[] {
    const [usual, ...exceptions] = this.#numbers(defaultId)
    if (usual === undefined) return this.#numbers(defaultId + 1)
    const collations = this.#formats.map(() => usual)
    for (let index = 0; index < exceptions.length; index += 2)
      collations[exceptions[index] ?? 0] = exceptions[index + 1] ?? usual
    return collations
  }

  #numbers(id: number): number[] {
    return this.#list(id, (reader) => reader.packed())
  }

  #list<Item>(id: number, read: (reader: ByteReader) => Item): Item[] {
    return new ByteReader(this.#fields.get(id) ?? Buffer.alloc(0)).list(read)
  }
}
