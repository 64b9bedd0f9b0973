/**
 * Compiles a function that decodes only a selection of fields. It skips all other values, which is much faster than
 * converting them to text. Skipped values are still validated: it accepts exactly the payloads that the full decoder accepts.
 */
import { closeObject, type FieldSelection, type FieldUse } from '../field-selection.ts'
import type { AvroCursor } from './avro-cursor.ts'
import { type AvroType, type MapType, nameOfType, type RecordType } from './avro-type.ts'
import { type AvroReader, arrayReader, compileReader } from './compile-reader.ts'
import { unionWrapperPrefix } from './union-text.ts'

type Skipper = (cursor: AvroCursor) => unknown

/** Returns a reader for the JSON text of a value, without the fields that `selection` leaves out. */
export function selectAvro(type: AvroType, selection: FieldSelection): AvroReader {
  return new SelectionCompiler(selection).compile(type, null)
}

class SelectionCompiler {
  readonly #selection: FieldSelection
  /** Records can be recursive, so each is compiled once. */
  readonly #recordReaders = new Map<RecordType, AvroReader>()
  readonly #recordSkippers = new Map<RecordType, Skipper>()

  constructor(selection: FieldSelection) {
    this.#selection = selection
  }

  compile(type: AvroType, use: FieldUse | null): AvroReader {
    if (use?.isWhole) return compileReader(type)
    switch (type.kind) {
      case 'union':
        return chooseBranch(
          type.branches.map((branch): AvroReader => {
            const prefix = unionWrapperPrefix(type, branch)
            if (prefix === null) return this.compile(branch, null)
            const readValue = this.compile(branch, this.#selection.useOf(nameOfType(branch)))
            return (cursor) => `${prefix}${readValue(cursor)}}`
          }),
        )
      case 'record':
        return type.isVariableDecimal ? compileReader(type) : this.#compileRecord(type)
      case 'array':
        return arrayReader(this.compile(type.items, null))
      case 'map':
        return this.#compileMap(type)
      default:
        return compileReader(type)
    }
  }

  #compileRecord(record: RecordType): AvroReader {
    const cachedReader = this.#recordReaders.get(record)
    if (cachedReader !== undefined) return cachedReader
    const uses = record.fields.map(({ name }) => this.#selection.useOf(name))
    const hasOmission = uses.includes(null) && uses.some((use) => use?.marksWrapper)
    const steps: { readonly prefix: string | null; readonly read: Skipper }[] = []
    const readRecord: AvroReader = (cursor) => {
      cursor.enterRecord()
      let properties = ''
      for (const { prefix, read } of steps)
        if (prefix === null) read(cursor)
        else properties += prefix + String(read(cursor))
      cursor.leaveRecord()
      return closeObject(properties, hasOmission)
    }
    this.#recordReaders.set(record, readRecord)
    const firstIndex = uses.findIndex((use) => use !== null)
    for (const [index, { name, type }] of record.fields.entries()) {
      const use = uses[index] ?? null
      const prefix = use && `${index === firstIndex ? '' : ','}${JSON.stringify(name)}:`
      steps.push({ prefix, read: use === null ? this.#compileSkipper(type) : this.compile(type, use) })
    }
    return readRecord
  }

  #compileMap({ values }: MapType): AvroReader {
    const skip = this.#compileSkipper(values)
    const [readPart, readWhole] = [this.compile(values, null), compileReader(values)]
    return (cursor) => {
      let properties = ''
      let marksWrapper = false
      let hasLostField = false
      for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
        for (let index = 0; index < count; index += 1) {
          const name = cursor.decodeText(cursor.skipLengthPrefixed(), cursor.position)
          const use = this.#selection.useOf(name)
          marksWrapper ||= use?.marksWrapper === true
          hasLostField ||= use === null
          if (use === null) skip(cursor)
          else
            properties += `${properties && ','}${JSON.stringify(name)}:${(use.isWhole ? readWhole : readPart)(cursor)}`
        }
      return closeObject(properties, marksWrapper && hasLostField)
    }
  }

  #compileSkipper(type: AvroType): Skipper {
    switch (type.kind) {
      case 'union':
        return chooseBranch(type.branches.map((branch) => this.#compileSkipper(branch)))
      case 'record':
        return type.isVariableDecimal ? compileReader(type) : this.#compileRecordSkipper(type)
      case 'array':
      case 'map': {
        const skipItem = this.#compileSkipper(type.kind === 'map' ? type.values : type.items)
        return (cursor) => {
          for (let count = cursor.readBlockCount(); count > 0; count = cursor.readBlockCount())
            for (let index = 0; index < count; index += 1) {
              if (type.kind === 'map') cursor.skipLengthPrefixed()
              skipItem(cursor)
            }
        }
      }
      case 'enum':
        return (cursor) => cursor.readIndex(type.symbols.length)
      case 'fixed':
        return (cursor) => cursor.skip(type.sizeBytes)
      default:
        return PRIMITIVE_SKIPPERS[type.kind]
    }
  }

  #compileRecordSkipper(record: RecordType): Skipper {
    const cachedSkipper = this.#recordSkippers.get(record)
    if (cachedSkipper !== undefined) return cachedSkipper
    const skippers: Skipper[] = []
    const skipRecord: Skipper = (cursor) => {
      cursor.enterRecord()
      for (const skip of skippers) skip(cursor)
      cursor.leaveRecord()
    }
    this.#recordSkippers.set(record, skipRecord)
    for (const { type } of record.fields) skippers.push(this.#compileSkipper(type))
    return skipRecord
  }
}

function chooseBranch<Result>(branches: readonly ((cursor: AvroCursor) => Result)[]) {
  return (cursor: AvroCursor): Result => {
    const read = branches[cursor.readIndex(branches.length)] as (typeof branches)[number] // `readIndex` checks the bounds
    return read(cursor)
  }
}

const PRIMITIVE_SKIPPERS = {
  null: () => null,
  boolean: (cursor) => cursor.skip(1),
  int: (cursor) => cursor.readInt(),
  long: (cursor) => cursor.skipLong(),
  float: (cursor) => cursor.skip(4),
  double: (cursor) => cursor.skip(8),
  bytes: (cursor) => cursor.skipLengthPrefixed(),
  string: (cursor) => cursor.skipLengthPrefixed(),
} satisfies Record<string, Skipper>
