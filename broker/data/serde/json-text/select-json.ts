/**
 * Applies a selection of fields to JSON in bytes. The other fields are validated but not parsed, which is much faster than
 * `JSON.parse`. The kept parts are copied to one buffer, because each conversion to a string is a call into native code.
 */

import { MAX_JSON_DEPTH } from '../../json/json-node.ts'
import { type FieldSelection, type FieldUse, OMISSION } from '../field-selection.ts'
import {
  CODES,
  findStringEnd,
  findValueEnd,
  INVALID,
  type JsonBytes,
  openJsonBytes,
  skipWhitespace,
} from './json-bytes.ts'

/** A longer result is no great saving, so the caller then reads the whole text. */
const MAX_OUTPUT_BYTES = 64 * 1024
const output = Buffer.allocUnsafeSlow(MAX_OUTPUT_BYTES)
const OMISSION_BYTES = Buffer.from(`,${OMISSION}`)

/** The lower case of each byte. It is 0 for a dot, a backslash and beyond ASCII, with which only the decoded name can decide. */
const NAME_BYTES = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte >= 0x80 || byte === 0x2e || byte === 0x5c ? 0 : String.fromCharCode(byte).toLowerCase().charCodeAt(0),
)

/** Reads the selected fields of many texts. */
export class JsonSelector {
  readonly #selection: FieldSelection
  readonly #namesByLength: { readonly name: string; readonly use: FieldUse }[][] = []
  #outputSize = 0
  /** Of the name that was read last. */
  #use: FieldUse | null = null

  constructor(selection: FieldSelection) {
    this.#selection = selection
    for (const [name, use] of selection.uses) {
      while (this.#namesByLength.length <= name.length) this.#namesByLength.push([])
      this.#namesByLength[name.length]?.push({ name, use })
    }
  }

  /** Returns null unless the bytes from `start` to `end` are valid JSON, within the limits of depth and size. */
  select(bytes: Buffer, start: number, end: number): string | null {
    const json = openJsonBytes(bytes, end)
    this.#outputSize = 0
    const valueEnd = this.#selectValue(json, skipWhitespace(json, start), 0)
    const isValid = valueEnd !== INVALID && skipWhitespace(json, valueEnd) === end
    return isValid && this.#outputSize <= MAX_OUTPUT_BYTES
      ? output.toString('utf8', 0, this.#outputSize)
      : null
  }

  #selectValue(json: JsonBytes, start: number, depth: number): number {
    const firstByte = start < json.end && depth < MAX_JSON_DEPTH ? json.bytes[start] : 0
    if (firstByte === CODES.openObject) return this.#selectObject(json, start, depth + 1)
    if (firstByte === CODES.openArray) return this.#selectArray(json, start, depth + 1)
    return this.#copy(json.bytes, start, findValueEnd(json, start, depth))
  }

  #selectObject(json: JsonBytes, start: number, depth: number): number {
    const { bytes, end } = json
    let keptCount = 0
    let marksWrapper = false
    let hasLostField = false
    this.#write(CODES.openObject)
    let position = skipWhitespace(json, start + 1)
    for (let hasField = bytes[position] !== CODES.closeObject; hasField;) {
      const nameStart = position
      const nameEnd =
        position < end && bytes[position] === CODES.quote ? this.#readName(json, position) : INVALID
      if (nameEnd === INVALID) return INVALID
      const use = this.#use
      position = skipWhitespace(json, nameEnd)
      if (bytes[position] !== CODES.colon) return INVALID
      position = skipWhitespace(json, position + 1)
      if (use === null) {
        hasLostField = true
        position = findValueEnd(json, position, depth)
      } else {
        if (keptCount > 0) this.#write(CODES.comma)
        keptCount += 1
        marksWrapper ||= use.marksWrapper
        this.#copy(bytes, nameStart, position)
        position = use.isWhole
          ? this.#copy(bytes, position, findValueEnd(json, position, depth))
          : this.#selectValue(json, position, depth)
      }
      if (position === INVALID) return INVALID
      position = skipWhitespace(json, position)
      hasField = bytes[position] === CODES.comma
      if (hasField) position = skipWhitespace(json, position + 1)
    }
    if (position >= end || bytes[position] !== CODES.closeObject) return INVALID
    if (marksWrapper && hasLostField) this.#copy(OMISSION_BYTES, 0, OMISSION_BYTES.length)
    this.#write(CODES.closeObject)
    return position + 1
  }

  #selectArray(json: JsonBytes, start: number, depth: number): number {
    const { bytes, end } = json
    this.#write(CODES.openArray)
    let position = skipWhitespace(json, start + 1)
    for (let hasItem = bytes[position] !== CODES.closeArray; hasItem;) {
      position = this.#selectValue(json, position, depth)
      if (position === INVALID) return INVALID
      position = skipWhitespace(json, position)
      hasItem = bytes[position] === CODES.comma
      if (hasItem) position = skipWhitespace(json, this.#copy(bytes, position, position + 1))
    }
    if (position >= end || bytes[position] !== CODES.closeArray) return INVALID
    this.#write(CODES.closeArray)
    return position + 1
  }

  /** Sets `#use`, and returns the position after the name. */
  #readName(json: JsonBytes, start: number): number {
    const { bytes, end } = json
    let position = start + 1
    while (
      position < end &&
      bytes[position] !== CODES.quote &&
      (NAME_BYTES[bytes[position] ?? 0] ?? 0) >= 0x20
    )
      position += 1
    if (position >= end || bytes[position] !== CODES.quote) {
      const nameEnd = findStringEnd(json, start)
      if (nameEnd !== INVALID)
        this.#use = this.#selection.useOf(String(JSON.parse(bytes.toString('utf8', start, nameEnd))))
      return nameEnd
    }
    const length = position - start - 1
    this.#use = null
    if (length < this.#namesByLength.length)
      for (const { name, use } of this.#namesByLength[length] ?? []) {
        let index = 0
        while (index < length && NAME_BYTES[bytes[start + 1 + index] ?? 0] === name.charCodeAt(index))
          index += 1
        if (index === length) this.#use = use
      }
    return position + 1
  }

  /** A write beyond the end of a typed array has no effect, so `select` checks the size only once. */
  #write(byte: number): void {
    output[this.#outputSize] = byte
    this.#outputSize += 1
  }

  /** Returns `end`, which can be `INVALID`. */
  #copy(bytes: Buffer, start: number, end: number): number {
    let size = this.#outputSize
    for (let position = start; position < end; position += 1, size += 1) output[size] = bytes[position] ?? 0
    this.#outputSize = size
    return end
  }
}
