/**
 * Compiles a function that reads a single value from a payload. A path such as `['customer', 'name']` selects the
 * value. The function skips all other values, which is much faster than converting them to text. Skipped values are
 * still validated: the function accepts exactly the payloads that the full decoder accepts.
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
import { unionWrapperPrefix } from './union-text.ts'

/** Consumes a whole value. Returns the JSON text at the path, or null if the path does not exist in the value. */
export type AvroFieldReader = (cursor: AvroCursor) => string | null

/**
 * Compiles a reader for the value at `path`. The path consists of the object keys and array indexes in the payload's
 * decoded JSON.
 */
export function compileField(type: AvroType, path: readonly string[]): AvroFieldReader {
  return new FieldCompiler().compile(type, path)
}

/**
 * The remaining steps to the requested value. Null means that the reader skips the current value, because it is not on
 * the path.
 */
type Path = readonly string[] | null

class FieldCompiler {
  /** Caches the skip function of each record type, because records can be recursive. */
  readonly #recordSkippers = new Map<RecordType, AvroFieldReader>()

  compile(type: AvroType, path: Path): AvroFieldReader {
    if (path?.length === 0) return compileReader(type)
    switch (type.kind) {
      case 'union':
        return this.#compileUnion(type, path)
      case 'record':
        return this.#compileRecord(type, type.isVariableDecimal ? null : path)
      case 'array':
        return this.#compileArray(type, path)
      case 'map':
        return this.#compileMap(type, path)
      default:
        return scalarSkipper(type)
    }
  }

  #compileUnion(union: UnionType, path: Path): AvroFieldReader {
    const branchReaders = union.branches.map((branch) =>
      this.compile(
        branch,
        unionWrapperPrefix(union, branch) === null ? path : remainingPath(path, nameOfType(branch)),
      ),
    )
    return (cursor) => {
      const readValue = branchReaders[cursor.readIndex(branchReaders.length)] as AvroFieldReader // `readIndex` checks the bounds
      return readValue(cursor)
    }
  }

  #compileRecord(record: RecordType, path: Path): AvroFieldReader {
    const cachedSkipper = path === null ? this.#recordSkippers.get(record) : undefined
    if (cachedSkipper !== undefined) return cachedSkipper
    const fieldReaders: AvroFieldReader[] = []
    const readValue: AvroFieldReader = (cursor) => {
      cursor.enterRecord()
      let fieldJson: string | null = null
      for (const readField of fieldReaders) fieldJson = readField(cursor) ?? fieldJson // at most one field matches the path
      cursor.leaveRecord()
      return fieldJson
    }
    if (path === null) this.#recordSkippers.set(record, readValue)
    for (const { name, type } of record.fields)
      fieldReaders.push(this.compile(type, remainingPath(path, name)))
    return readValue
  }

  #compileArray({ items }: ArrayType, path: Path): AvroFieldReader {
    const [name = '', ...rest] = path ?? []
    const itemIndex = /^(?:0|[1-9]\d*)$/.test(name) ? Number(name) : -1
    const skip = this.compile(items, null)
    const readValue = itemIndex < 0 ? skip : this.compile(items, rest)
    return (cursor) => {
      let fieldJson: string | null = null
      let index = 0
      for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
        for (const end = index + count; index < end; index += 1)
          if (index === itemIndex) fieldJson = readValue(cursor)
          else skip(cursor)
      return fieldJson
    }
  }

  /**
   * Compiles a reader for a map. If a key occurs more than once, the reader uses its last value, as `JSON.parse` does.
   */
  #compileMap({ values }: MapType, path: Path): AvroFieldReader {
    const [name = null, ...rest] = path ?? []
    const skip = this.compile(values, null)
    const readValue = name === null ? skip : this.compile(values, rest)
    return (cursor) => {
      let fieldJson: string | null = null
      for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
        for (let index = 0; index < count; index += 1) {
          const start = cursor.skipLengthPrefixed()
          if (name !== null && cursor.bytes.toString('utf8', start, cursor.position) === name)
            fieldJson = readValue(cursor)
          else skip(cursor)
        }
      return fieldJson
    }
  }
}

/** Returns the rest of the path if its first step is `name`, and null otherwise. */
function remainingPath(path: Path, name: string): Path {
  return path !== null && path[0] === name ? path.slice(1) : null
}

function scalarSkipper(type: PrimitiveType | FixedType | EnumType): AvroFieldReader {
  if (type.kind === 'fixed') return fixedSizeSkipper(type.sizeBytes)
  if (type.kind !== 'enum') return PRIMITIVE_SKIPPERS[type.kind]
  const { length } = type.symbols
  return (cursor) => {
    cursor.readIndex(length)
    return null
  }
}

function fixedSizeSkipper(count: number): AvroFieldReader {
  return (cursor) => {
    cursor.skip(count)
    return null
  }
}

const skipLengthPrefixed: AvroFieldReader = (cursor) => {
  cursor.skipLengthPrefixed()
  return null
}

const PRIMITIVE_SKIPPERS: Readonly<Record<Primitive, AvroFieldReader>> = {
  null: () => null,
  boolean: fixedSizeSkipper(1),
  int: (cursor) => {
    cursor.readInt()
    return null
  },
  long: (cursor) => {
    cursor.readLong()
    return null
  },
  float: fixedSizeSkipper(4),
  double: fixedSizeSkipper(8),
  bytes: skipLengthPrefixed,
  string: skipLengthPrefixed,
}
