/**
 * Compiles a path, such as `['customer', 'name']`, to a function that reads only this value of a payload. The other
 * values are skipped without converting them to text, which is much faster. They are still checked: the function
 * accepts exactly the payloads that the full decoder accepts.
 */
import type { AvroCursor } from './avro-cursor.ts'
import {
  type ArrayType,
  type AvroType,
  type EnumType,
  type FixedType,
  type MapType,
  nameOfType,
  type Primitive,
  type PrimitiveType,
  type RecordType,
  type UnionType,
} from './avro-type.ts'
import { compileReader } from './compile-reader.ts'
import { wrapperOf } from './union-text.ts'

/** Consumes a whole value. Returns the JSON text at the path, or null if the value does not have this path. */
export type AvroFieldReader = (cursor: AvroCursor) => string | null

/** The path contains the keys and indexes of the decoded text. */
export function compileField(type: AvroType, path: readonly string[]): AvroFieldReader {
  return new FieldCompiler().compile(type, path)
}

/** The remaining steps to the requested value. Null if the current value is not on the path, and is skipped. */
type Path = readonly string[] | null

class FieldCompiler {
  /** Caches the skip function of each record type, because records can be recursive. */
  readonly #skippedRecords = new Map<RecordType, AvroFieldReader>()

  compile(type: AvroType, path: Path): AvroFieldReader {
    if (path?.length === 0) return compileReader(type)
    switch (type.kind) {
      case 'union':
        return this.#compileUnion(type, path)
      case 'record':
        return this.#compileRecord(type, path)
      case 'array':
        return this.#compileArray(type, path)
      case 'map':
        return this.#compileMap(type, path)
      default:
        return skipScalar(type)
    }
  }

  #compileUnion(union: UnionType, path: Path): AvroFieldReader {
    const branches = union.branches.map((branch) =>
      this.compile(branch, wrapperOf(union, branch) === null ? path : pathIn(path, nameOfType(branch))),
    )
    return (cursor) => {
      const read = branches[cursor.readIndex(branches.length)] as AvroFieldReader // the index was checked
      return read(cursor)
    }
  }

  #compileRecord(record: RecordType, path: Path): AvroFieldReader {
    const cachedSkipper = path === null ? this.#skippedRecords.get(record) : undefined
    if (cachedSkipper !== undefined) return cachedSkipper
    const fields: AvroFieldReader[] = []
    const read: AvroFieldReader = (cursor) => {
      cursor.enter()
      let found: string | null = null
      for (const field of fields) found = field(cursor) ?? found // only one field has the path
      cursor.leave()
      return found
    }
    if (path === null) this.#skippedRecords.set(record, read)
    for (const { name, type } of record.fields) fields.push(this.compile(type, pathIn(path, name)))
    return read
  }

  #compileArray({ items }: ArrayType, path: Path): AvroFieldReader {
    const [name = '', ...rest] = path ?? []
    const itemIndex = /^(?:0|[1-9]\d*)$/.test(name) ? Number(name) : -1
    const skip = this.compile(items, null)
    const read = itemIndex < 0 ? skip : this.compile(items, rest)
    return (cursor) => {
      let found: string | null = null
      let index = 0
      for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
        for (const end = index + count; index < end; index += 1)
          if (index === itemIndex) found = read(cursor)
          else skip(cursor)
      return found
    }
  }

  /** If a key is repeated, its last value is used, as in `JSON.parse`. */
  #compileMap({ values }: MapType, path: Path): AvroFieldReader {
    const [name = null, ...rest] = path ?? []
    const skip = this.compile(values, null)
    const read = name === null ? skip : this.compile(values, rest)
    return (cursor) => {
      let found: string | null = null
      for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
        for (let index = 0; index < count; index += 1) {
          const start = cursor.readLength()
          if (name !== null && cursor.bytes.toString('utf8', start, cursor.position) === name)
            found = read(cursor)
          else skip(cursor)
        }
      return found
    }
  }
}

/** Returns the rest of the path if its first step is `name`, and null otherwise. */
function pathIn(path: Path, name: string): Path {
  return path !== null && path[0] === name ? path.slice(1) : null
}

function skipScalar(type: PrimitiveType | FixedType | EnumType): AvroFieldReader {
  if (type.kind === 'fixed') return skipBytes(type.sizeBytes)
  if (type.kind !== 'enum') return PRIMITIVE_SKIPPERS[type.kind]
  const { length } = type.symbols
  return (cursor) => {
    cursor.readIndex(length)
    return null
  }
}

function skipBytes(count: number): AvroFieldReader {
  return (cursor) => {
    cursor.skip(count)
    return null
  }
}

const skipText: AvroFieldReader = (cursor) => {
  cursor.readLength()
  return null
}

const PRIMITIVE_SKIPPERS: Readonly<Record<Primitive, AvroFieldReader>> = {
  null: () => null,
  boolean: skipBytes(1),
  int: (cursor) => {
    cursor.readInt()
    return null
  },
  long: (cursor) => {
    cursor.readLong()
    return null
  },
  float: skipBytes(4),
  double: skipBytes(8),
  bytes: skipText,
  string: skipText,
}
