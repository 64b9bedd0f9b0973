/**
 * Decodes only a selection of the fields of a message, straight from its bytes to JSON text. It does so for nested messages
 * and single scalars. A message with anything else among its selected fields, such as a map, is decoded whole by the usual
 * code, which is always allowed: a selection may keep more than it must.
 *
 * Of a field that is left out, only the length is checked. Damage inside it goes unnoticed, as it would for a consumer whose
 * schema lacks the field.
 */

import protobuf from 'protobufjs'
import { fieldsOf } from '../../../base/index.ts'
import { closeObject, type FieldSelection, type FieldUse } from '../field-selection.ts'
import { showBytes } from '../inner-bytes.ts'
import { stringifyExactly } from '../json-text/exact-json.ts'
import { shortestFloat } from '../shortest-float.ts'
import { fillMessageDefaults, isWellKnown } from './fill-message-defaults.ts'
import { describeBytesField, type InnerValues } from './inner-values.ts'
import { isExtension } from './protobuf-names.ts'

const LENGTH_DELIMITED = 2
/** That of protobufjs. */
const MAX_DEPTH = 100
/** One bit of a number says for each `oneof` whether a member has been read. */
const MAX_ONEOFS = 31

/** Returns the JSON text of the value at the reader's position, or null if only the usual code can read it. */
type ValueReader = (reader: protobuf.Reader, depth: number) => string | null

interface SelectedField {
  readonly prefix: string
  readonly isRepeated: boolean
  readonly marksWrapper: boolean
  readonly wireType: number
  readonly read: ValueReader
  /** The text if the payload lacks the field. Undefined if the field is then not shown. */
  readonly defaultText: string | undefined
}

interface MessagePlan {
  readonly selected: readonly SelectedField[]
  /** By the number of a field. `index` is its position in `selected`, or -1. */
  readonly fields: ReadonlyMap<number, { readonly index: number; readonly oneofBit: number }>
  /** True if a field that is left out is shown in every message. */
  readonly alwaysLosesField: boolean
}

/** The settings of a `ProtobufSelector`. */
export interface ProtobufSelection {
  readonly selection: FieldSelection
  /** See `SchemaCodec.fieldNames`. */
  readonly fieldNames: ReadonlyMap<string, readonly string[]>
  readonly hasDeclaredDefaults: boolean
  /** Null if bytes are shown in Base64. */
  readonly inner: InnerValues | null
  readonly decodeWhole: (type: protobuf.Type, bytes: Uint8Array) => string
}

/** Reads the selected fields of the messages of one schema. */
export class ProtobufSelector {
  readonly #options: ProtobufSelection
  readonly #plans = new Map<protobuf.Type, MessagePlan | null>()

  constructor(options: ProtobufSelection) {
    this.#options = options
  }

  /** Reads the message from `start` to the end of the bytes. Throws what protobufjs throws. */
  select(type: protobuf.Type, bytes: Buffer, start: number): string {
    const reader = protobuf.Reader.create(bytes)
    reader.pos = start
    return this.#selectMessage(type, reader, { end: bytes.length, depth: 0, isWhole: false })
  }

  #selectMessage(
    type: protobuf.Type,
    reader: protobuf.Reader,
    { end, depth, isWhole }: { readonly end: number; readonly depth: number; readonly isWhole: boolean },
  ): string {
    if (end > reader.len || depth > MAX_DEPTH) throw new RangeError('The message ends after its payload.')
    const start = reader.pos
    const plan = isWhole ? null : this.#planOf(type)
    const text = plan && readFields(plan, reader, { end, depth })
    reader.pos = end
    return text ?? this.#options.decodeWhole(type, reader.buf.subarray(start, end))
  }

  #planOf(type: protobuf.Type): MessagePlan | null {
    let plan = this.#plans.get(type)
    if (plan === undefined) {
      plan = this.#createPlan(type)
      this.#plans.set(type, plan)
    }
    return plan
  }

  #createPlan(type: protobuf.Type): MessagePlan | null {
    const { fieldsArray, oneofsArray } = type
    if (isWellKnown(type) || fieldsArray.some(isExtension) || oneofsArray.length > MAX_ONEOFS) return null
    const defaults = fieldsOf(fillMessageDefaults(type, {}, this.#options.hasDeclaredDefaults))
    const shownDefaults = fieldsOf(this.#options.inner?.show(type, defaults) ?? defaults)
    const selected: SelectedField[] = []
    const fields = new Map<number, { index: number; oneofBit: number }>()
    let alwaysLosesField = false
    for (const field of fieldsArray) {
      const { jsonName, partOf } = field
      const use = this.#useOf(jsonName)
      const hasDefault = Object.hasOwn(defaults, jsonName)
      fields.set(field.id, {
        index: use === null ? -1 : selected.length,
        oneofBit: partOf ? 1 << oneofsArray.indexOf(partOf) : 0,
      })
      alwaysLosesField ||= use === null && hasDefault
      if (use === null) continue
      selected.push({
        prefix: `${JSON.stringify(jsonName)}:`,
        isRepeated: field.repeated,
        marksWrapper: use.marksWrapper,
        wireType: Reflect.get(protobuf.types.basic, isEnum(field) ? 'int32' : field.type) ?? LENGTH_DELIMITED,
        read: this.#compileValue(field, use),
        defaultText: hasDefault ? stringifyExactly(shownDefaults[jsonName], true) : undefined,
      })
    }
    return { selected, fields, alwaysLosesField }
  }

  #useOf(jsonName: string): FieldUse | null {
    const { selection, fieldNames } = this.#options
    const uses = [jsonName, ...(fieldNames.get(jsonName) ?? [])].flatMap(
      (name) => selection.useOf(name) ?? [],
    )
    if (uses.length === 0) return null
    return { isWhole: uses.some((use) => use.isWhole), marksWrapper: uses.some((use) => use.marksWrapper) }
  }

  #compileValue(field: protobuf.Field, { isWhole }: FieldUse): ValueReader {
    const { resolvedType, type } = field
    if (field.map) return () => null
    if (resolvedType instanceof protobuf.Type)
      return (reader, depth) => {
        const length = reader.uint32()
        return this.#selectMessage(resolvedType, reader, {
          end: reader.pos + length,
          depth: depth + 1,
          isWhole,
        })
      }
    if (field.repeated) return () => null
    if (type === 'bytes' && this.#options.inner !== null) {
      const description = describeBytesField(field)
      return (reader) => JSON.stringify(showBytes(Buffer.from(reader.bytes()), description))
    }
    if (!(resolvedType instanceof protobuf.Enum)) return SCALAR_READERS[type] ?? (() => null)
    // An option can change the name in JSON, and Google's `NullValue` is `null`.
    if (resolvedType.valuesOptions !== undefined || resolvedType.name === 'NullValue') return () => null
    return (reader) => {
      const name = resolvedType.valuesById[reader.int32()]
      return name === undefined ? null : `"${name}"`
    }
  }
}

/** Returns null for a message that only the usual code can read, such as one whose fields overwrite each other. */
function readFields(
  { selected, fields, alwaysLosesField }: MessagePlan,
  reader: protobuf.Reader,
  { end, depth }: { readonly end: number; readonly depth: number },
): string | null {
  const texts: (string | undefined)[] = []
  let hasLostField = alwaysLosesField
  let oneofBits = 0
  while (reader.pos < end) {
    const tag = reader.uint32()
    const field = fields.get(tag >>> 3)
    if (tag < 8 || (oneofBits & (field?.oneofBit ?? 0)) !== 0) return null
    oneofBits |= field?.oneofBit ?? 0
    const selectedField = field === undefined || field.index < 0 ? undefined : selected[field.index]
    if (field === undefined || selectedField === undefined) {
      hasLostField ||= field !== undefined
      reader.skipType(tag & 7)
      continue
    }
    const earlierText = texts[field.index]
    const isUsual =
      (tag & 7) === selectedField.wireType && (earlierText === undefined || selectedField.isRepeated)
    const text = isUsual ? selectedField.read(reader, depth) : null
    if (text === null) return null
    texts[field.index] = earlierText === undefined ? text : `${earlierText},${text}`
  }
  if (reader.pos !== end) return null
  let properties = ''
  let marksWrapper = false
  for (const [index, field] of selected.entries()) {
    const readText = texts[index]
    const text = readText === undefined ? field.defaultText : field.isRepeated ? `[${readText}]` : readText
    if (text === undefined) continue
    properties += `${properties && ','}${field.prefix}${text}`
    marksWrapper ||= field.marksWrapper
  }
  return closeObject(properties, marksWrapper && hasLostField)
}

function isEnum({ resolvedType }: protobuf.Field): boolean {
  return resolvedType instanceof protobuf.Enum
}

/** Leaves zero, which has a sign, and what is no number in JSON, to the usual code. */
function formatFloat(value: number): string | null {
  return value !== 0 && Math.abs(value) < Number.MAX_SAFE_INTEGER ? String(value) : null
}

/** The 64-bit integers are objects of the package `long`, whose text has all digits. */
const quote = (value: { toString(): string }) => `"${value.toString()}"`

const SCALAR_READERS: Readonly<Record<string, ValueReader>> = {
  double: (reader) => formatFloat(reader.double()),
  float: (reader) => formatFloat(Number(shortestFloat(reader.float()))),
  bool: (reader) => String(reader.bool()),
  int32: (reader) => String(reader.int32()),
  uint32: (reader) => String(reader.uint32()),
  sint32: (reader) => String(reader.sint32()),
  fixed32: (reader) => String(reader.fixed32()),
  sfixed32: (reader) => String(reader.sfixed32()),
  int64: (reader) => quote(reader.int64()),
  uint64: (reader) => quote(reader.uint64()),
  sint64: (reader) => quote(reader.sint64()),
  fixed64: (reader) => quote(reader.fixed64()),
  sfixed64: (reader) => quote(reader.sfixed64()),
  bytes: (reader) => `"${Buffer.from(reader.bytes()).toString('base64')}"`,
  string: (reader) => {
    const text = reader.string()
    return text.includes('\ufffd') ? null : JSON.stringify(text) // proto3 refuses bytes that are not UTF-8
  },
}
