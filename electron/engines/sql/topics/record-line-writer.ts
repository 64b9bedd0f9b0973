/** Decodes records and converts them to lines of JSON for DuckDB. */

import { isUtf8 } from 'node:buffer'
import { isDeepStrictEqual } from 'node:util'
import { BoundedCache } from '#broker/base'
import { findEnvelope, openEnvelope, removeByteMarks, showsMask, ValueView } from '#broker/data'
import type { Masker } from '#broker/data/masking'
import {
  type ByteForm,
  type ConnectType,
  type InnerParts,
  observeParts,
  type SchemaText,
} from '#broker/data/serde'
import { type RecordView, readSchemaFrame } from '#broker/protocol'
import type { PayloadFormats } from '#contract/payload-formats'
import type { AvroSchema } from '#contract/types/avro-schema'
import { readInteger } from '#logic/records/hex-text'
import {
  type DecodedPayload,
  type PayloadPart,
  RecordDecoder,
  type SchemaLoader,
} from '../../decode/index.ts'
import { FieldReader, showsNumberKey } from '../../read/index.ts'
import { listHiddenNames, listMaskedPaths } from '../statements/masked-paths.ts'
import { hasOtherAsciiKey } from './has-other-ascii-key.ts'
import { JsonScanner } from './json-scanner.ts'
import { namesColumn, selectFields } from './read-paths.ts'
import {
  AvroTypes,
  addAnyFields,
  addConnectFields,
  addProtoFileFields,
  addSchemaFields,
} from './schema-fields.ts'
import type { TopicContent } from './topic-content.ts'

const BUFFER_BYTES = 1024 * 1024
const NO_SCHEMA_ID_FAILURE = {
  reason:
    'The value is binary and has no schema id. Select the value format on the Messages tab of the topic.',
}
const NO_REGISTRY_FAILURE = { reason: 'The value is binary, and the connection has no schema registry.' }

/** Schemas without an id can differ in each record. */
const MAX_OPEN_SCHEMAS = 1_000
/** More than a table can have. */
const MAX_MASKED_COLUMNS = 2_000
const MAX_MASKED_PATHS = 1_000

export interface RecordLineWriterOptions {
  /** Collects the inferred types of the values. */
  readonly content: TopicContent
  readonly schemas: SchemaLoader | null
  readonly topic: string
  readonly formats: PayloadFormats
  /** Masks records before DuckDB receives them, so that no SQL expression can reveal a hidden value. */
  readonly masker: Masker | null
  /** The record keys to include, or null for all keys. */
  readonly keys: readonly string[] | null
  readonly needsValues: boolean
  /** Receives a block of complete lines. `bytes` is reused, so it is valid only during the call. */
  readonly write: (bytes: Buffer, lineCount: number) => void
}

export class RecordLineWriter {
  readonly #options: RecordLineWriterOptions
  readonly #scanner: JsonScanner
  readonly #decoder: RecordDecoder
  readonly #fieldReader: FieldReader
  readonly #needsKeys: boolean
  readonly #needsHeaders: boolean
  /** The names of the messages whose types were added, by schema. Only Protobuf has such names. */
  readonly #addedMessages = new Map<number | string, Set<string | null>>()
  readonly #anyTypeLists = new BoundedCache<string, true>(MAX_OPEN_SCHEMAS)
  readonly #connectTypes = new Set<ConnectType>()
  /** By the id of a schema, or by a schema without an id. */
  readonly #avroTypes = new Map<number | string | AvroSchema, AvroTypes>()
  readonly #maskedPathIds: Set<string>
  #buffer = Buffer.allocUnsafe(BUFFER_BYTES)
  #bufferedBytes = 0
  #lineCount = 0
  /** The schema of the current value. */
  #schemaKey: number | string | undefined

  constructor(options: RecordLineWriterOptions) {
    this.#options = options
    this.#maskedPathIds = new Set(options.content.maskedPaths.map((path) => JSON.stringify(path)))
    this.#scanner = new JsonScanner(options.content.shape)
    this.#decoder = new RecordDecoder({ ...options.formats, topic: options.topic }, options.schemas)
    const { readPaths } = options.content
    const selection = readPaths ? selectFields(readPaths) : null
    this.#fieldReader = new FieldReader({ part: 'value', selection, hasDefaults: true })
    this.#needsKeys = readPaths === undefined || namesColumn(readPaths, '_key') || options.keys !== null
    this.#needsHeaders = readPaths === undefined || namesColumn(readPaths, '_headers')
    const format = options.formats.value
    if (options.needsValues && typeof format === 'object' && 'files' in format)
      addProtoFileFields(options.content.shape, format)
    if (options.needsValues && typeof format === 'object' && 'avroFiles' in format)
      this.#findAvroTypes(format, format)
  }

  /**
   * Adds a record. Returns a promise if a schema must be loaded first. The caller must then add the record again after
   * the promise resolves.
   */
  add(record: RecordView, partition: number): Promise<unknown> | null {
    const { keys, needsValues, masker, schemas, content } = this.#options
    const missingId = this.#decoder.prepare(record, needsValues)
    if (missingId !== null) return schemas?.load(missingId) ?? null
    if (keys !== null && this.#hasOtherPlainKey(record, keys)) return null
    const key = this.#needsKeys ? this.#decodeKey(record, partition) : null
    if (masker !== null) this.#noteMasked('_key', key)
    if (content.hasKeyEnvelope !== true && key?.startsWith('{') && findEnvelope(key) !== null)
      content.hasKeyEnvelope = true
    if (keys !== null && (key === null || !this.#mayHaveKey(key, keys))) return null
    let linePrefix = `{"p":${partition},"o":${record.offset},"t":${record.timestampMs},"k":${JSON.stringify(key)}`
    if (record.headerCount > 0 && this.#needsHeaders) {
      const headers = headersJson(record, masker)
      if (masker !== null) this.#noteMasked('_headers', headers)
      linePrefix += `,"h":${headers}`
    }
    let value = needsValues ? this.#decodeValue(record) : null
    if (content.hasSizes === true) linePrefix += this.#sizesJson(record)
    if (masker !== null && Buffer.isBuffer(value)) value = this.#maskValue(value, masker)
    if (value === null) this.#append(linePrefix, null)
    else if ('reason' in value) {
      const hex = toHex(record.value(), masker)
      if (masker !== null) for (const column of ['_value', '_bytes']) this.#noteMasked(column, hex)
      const integer = this.#decoder.decode('value') === null ? this.#readInteger('value', hex) : null
      if (integer === null)
        this.#countFailure('value', `Partition ${partition}, offset ${record.offset}: ${value.reason}`)
      this.#append(`${linePrefix},"x":${JSON.stringify(integer)},"b":${JSON.stringify(hex)}`, null)
    } else {
      const jsonObjectBytes = this.#scanner.scan(value)
      if (jsonObjectBytes === null) content.textCount += 1
      if (jsonObjectBytes === null || this.#scanner.hasFieldWithoutColumn)
        linePrefix += `,"x":${JSON.stringify(value.toString())}`
      this.#append(jsonObjectBytes === null ? linePrefix : `${linePrefix},"v":`, jsonObjectBytes)
    }
    return null
  }

  flush(): void {
    this.#options.write(this.#buffer.subarray(0, this.#bufferedBytes), this.#lineCount)
    this.#lineCount = 0
    this.#bufferedBytes = 0
  }

  /** Call this method after the last record, before the types are used. */
  completeTypes(): void {
    for (const types of this.#avroTypes.values()) types.complete()
    for (const type of this.#connectTypes) addConnectFields(this.#options.content.shape, type)
  }

  /** Masking and decoding can turn any bytes into a wanted key. */
  #hasOtherPlainKey(record: RecordView, keys: readonly string[]): boolean {
    const { masker, formats } = this.#options
    const isPlain = masker === null && formats.key !== 'hex' && this.#decoder.decode('key') === null
    return isPlain && hasOtherAsciiKey(record, keys)
  }

  /** A statement also compares the payload of an envelope, which DuckDB writes without spaces and with its own escapes. */
  #mayHaveKey(key: string, keys: readonly string[]): boolean {
    if (keys.includes(key) || (this.#options.masker !== null && showsMask(key))) return true
    if (this.#options.content.hasKeyEnvelope !== true || findEnvelope(key) === null) return false
    const toLetters = (text: string) => text.replace(/\W/g, '')
    const payload = openEnvelope(key)
    return /[\\.]/.test(payload) || keys.some((each) => toLetters(each) === toLetters(payload))
  }

  #maskValue(value: Buffer, masker: Masker): Buffer {
    const text = masker.mask(value.toString(), this.#decoder.decode('value'))
    if (!showsMask(text)) return Buffer.from(text)
    for (const path of [['_value'], ...listMaskedPaths(text)]) this.#notePath(path)
    const { hiddenNames } = this.#options.content
    for (const name of listHiddenNames(text))
      if (hiddenNames.length < MAX_MASKED_PATHS && !hiddenNames.includes(name)) hiddenNames.push(name)
    return Buffer.from(text)
  }

  #noteMasked(column: string, text: string | null): void {
    if (text !== null && showsMask(text)) this.#notePath([column])
  }

  #notePath(path: readonly string[]): void {
    const paths = this.#options.content.maskedPaths
    // The keys of a map can give each record new paths. Beyond the limit, only columns are added.
    const listed = paths.length < MAX_MASKED_PATHS ? path : path.slice(0, 1)
    const id = JSON.stringify(listed)
    if (this.#maskedPathIds.has(id) || paths.length >= MAX_MASKED_PATHS + MAX_MASKED_COLUMNS) return
    this.#maskedPathIds.add(id)
    paths.push(listed)
  }

  #sizesJson({ keyStart, keyEnd, valueStart, valueEnd }: RecordView): string {
    const keySize = keyStart < 0 ? null : keyEnd - keyStart
    const valueSize = valueStart < 0 ? null : valueEnd - valueStart
    const schemaId = this.#schemaKey === undefined ? null : String(this.#schemaKey)
    return `,"ks":${keySize},"vs":${valueSize},"s":${JSON.stringify(schemaId)}`
  }

  /** Returns the number that the records table shows for these bytes, or null. */
  #readInteger(part: PayloadPart, hex: string | null): string | null {
    const { integerCounts } = this.#options.content
    const integer = hex?.startsWith('0x') ? readInteger(hex.slice(2)) : null
    if (integer !== null) integerCounts[part] += 1
    return integer
  }

  #countFailure(part: PayloadPart, description: string): void {
    const { content } = this.#options
    const failures = content.undecoded[part]
    failures.count += 1
    failures.first ??= description
    const decoder = this.#decoder.schemaOf(part)?.decoder
    content.wasRegistryFailing ||= decoder !== undefined && 'reason' in decoder && decoder.cause !== 'missing'
  }

  #decodeKey(record: RecordView, partition: number): string | null {
    const { masker, formats } = this.#options
    const decoded = this.#decoder.decode('key')
    if (decoded !== null && 'text' in decoded) {
      const json = this.#openInnerValues(decoded.text, undefined, 'key')
      const text = decoded.kind === 'json' && json.startsWith('"') ? String(JSON.parse(json)) : json
      return masker?.mask(text, decoded) ?? text
    }
    if (decoded !== null)
      this.#countFailure('key', `Partition ${partition}, offset ${record.offset}: ${decoded.reason}`)
    const bytes = record.key()
    if (formats.key === 'hex') return toHex(bytes, masker)
    const isShown =
      masker !== null && decoded === null && formats.key === 'auto' && showsNumberKey(bytes, masker)
    const text = toTextOrHex(
      formats.key === 'text' && bytes !== null ? toValidUtf8(bytes) : bytes,
      isShown ? null : masker,
    )
    if (bytes !== null && bytes.length <= 8) this.#readInteger('key', text)
    return text
  }

  #decodeValue(record: RecordView): Buffer | { readonly reason: string } | null {
    const { text, innerParts } = observeParts(this.#readEncoded)
    if (text !== null) {
      // The types of an envelope were added when its schema was new.
      this.#schemaKey = this.#decoder.schemaOf('value')?.payload.key
      this.#addSchemaTypes(this.#schemaKey, text)
      return Buffer.from(this.#openInnerValues(text, innerParts, 'value'))
    }
    const decoded = this.#decoder.decode('value')
    this.#schemaKey = decoded?.key
    if (decoded !== null) {
      if ('reason' in decoded) return decoded
      this.#addDeclaredTypes(decoded)
      return Buffer.from(this.#openInnerValues(decoded.text, decoded.innerParts, 'value'))
    }
    const bytes = record.value()
    const { formats, masker, schemas } = this.#options
    if (bytes === null) return null
    if (formats.value === 'hex') return Buffer.from(toHex(bytes, masker) ?? '')
    if (formats.value === 'text') return toValidUtf8(bytes)
    const startsLikeId = readSchemaFrame(bytes) !== null
    if (bytes[0] !== 0 && !startsLikeId && isUtf8(bytes)) {
      const selectedText = this.#fieldReader.readJson(bytes)
      return selectedText === null ? bytes : Buffer.from(selectedText)
    }
    return startsLikeId && schemas === null ? NO_REGISTRY_FAILURE : NO_SCHEMA_ID_FAILURE
  }

  readonly #readEncoded = () => this.#fieldReader.readEncoded(this.#decoder)

  /** Returns the text with a plain string for each field of bytes, and adds the types inside each `Any`. */
  #openInnerValues(text: string, parts: InnerParts | undefined, part: PayloadPart): string {
    const { content } = this.#options
    if (parts?.problem !== undefined) content.anyProblem ??= parts.problem
    const typeNames = parts?.anyTypes.map(({ name }) => name).join()
    if (parts && typeNames && this.#anyTypeLists.get(typeNames) === undefined) {
      this.#anyTypeLists.set(typeNames, true)
      addAnyFields(content.shape, ValueView.open(text), parts.anyTypes)
    }
    for (const form of parts?.forms ?? [])
      if (!content.byteForms?.some((known) => isSameForm(known, form)))
        content.byteForms = [...(content.byteForms ?? []), form]
    return this.#decoder.mayHaveByteMarks(part) ? removeByteMarks(text) : text
  }

  /** Adds the types that the schema of the current value declares, once for each schema. */
  #addDeclaredTypes({ key, text, connectType, avroSchema }: Extract<DecodedPayload, { text: string }>): void {
    if (connectType !== undefined && !this.#connectTypes.has(connectType)) {
      if (this.#connectTypes.size >= MAX_OPEN_SCHEMAS) this.#forgetSchemas()
      this.#connectTypes.add(connectType)
      addConnectFields(this.#options.content.shape, connectType)
    }
    if (avroSchema !== undefined) this.#findAvroTypes(avroSchema, avroSchema).prepare(text)
    this.#addSchemaTypes(key, text)
  }

  #addSchemaTypes(key: number | string | undefined, text: string): void {
    const schema = this.#decoder.schemaOf('value')
    if (key === undefined || schema === null || 'reason' in schema.decoder) return
    if (this.#decoder.mayBeWindowed('value')) return
    const { type, latest } = schema.decoder.schema
    const { usedSchemas, shape } = this.#options.content
    if (type !== 'JSON' && !usedSchemas.some((each) => each.key === key))
      usedSchemas.push({ key, latestId: latest?.id ?? null })
    if (type === 'AVRO') {
      this.#findAvroTypes(key, schema.decoder.schema).prepare(text)
      if (latest !== undefined) this.#findAvroTypes(latest.id, latest).prepare(text)
      return
    }
    const messageName = schema.decoder.codec.messageNameOf?.(schema.payload.bytes) ?? null
    const addedNames = this.#addedMessages.get(key)
    if (addedNames?.has(messageName)) return
    addSchemaFields(shape, schema.decoder.schema, messageName)
    if (latest !== undefined) addSchemaFields(shape, latest, messageName)
    this.#addedMessages.set(key, new Set(addedNames).add(messageName))
  }

  #findAvroTypes(key: number | string | AvroSchema, schema: SchemaText | AvroSchema): AvroTypes {
    const knownTypes = this.#avroTypes.get(key)
    if (knownTypes !== undefined) return knownTypes
    if (this.#avroTypes.size >= MAX_OPEN_SCHEMAS) this.#forgetSchemas()
    const types = new AvroTypes(this.#options.content.shape, schema)
    this.#avroTypes.set(key, types)
    return types
  }

  #forgetSchemas(): void {
    this.completeTypes()
    this.#avroTypes.clear()
    this.#connectTypes.clear()
  }

  #append(linePrefix: string, value: Buffer | null): void {
    const maxBytes = 3 * linePrefix.length + (value?.length ?? 0) + 2
    if (this.#bufferedBytes + maxBytes > this.#buffer.length) this.flush()
    if (maxBytes > this.#buffer.length) this.#buffer = Buffer.allocUnsafe(maxBytes)
    this.#bufferedBytes += this.#buffer.write(linePrefix, this.#bufferedBytes)
    if (value !== null) {
      this.#buffer.set(value, this.#bufferedBytes)
      this.#bufferedBytes += value.length
    }
    this.#bufferedBytes = this.#buffer.writeUInt16BE(0x7d0a, this.#bufferedBytes) // `}` and a line break
    this.#lineCount += 1
  }
}

/** A MAP has each key once. If a header name repeats, the last header has the name, and the others are `name#1`, … */
function headersJson(record: RecordView, masker: Masker | null): string {
  const values = new Map<string, string | null>()
  const repeatCounts = new Map<string, number>()
  for (const { key, value } of record.headers()) {
    const earlierValue = values.get(key)
    if (earlierValue !== undefined) {
      const count = (repeatCounts.get(key) ?? 0) + 1
      repeatCounts.set(key, count)
      values.set(`${key}#${count}`, earlierValue)
    }
    values.set(
      key,
      masker?.hidesHeader(key)
        ? value && masker.hideText(toTextOrHex(value, null) ?? '')
        : toTextOrHex(value, masker),
    )
  }
  return JSON.stringify(Object.fromEntries(values))
}

function toValidUtf8(bytes: Buffer): Buffer {
  return isUtf8(bytes) ? bytes : Buffer.from(bytes.toString())
}

function toTextOrHex(bytes: Buffer | null, masker: Masker | null): string | null {
  if (bytes === null) return null
  if (bytes[0] !== 0 && isUtf8(bytes)) return masker?.mask(bytes.toString()) ?? bytes.toString()
  return toHex(bytes, masker)
}

/**
 * Formats binary data as hex digits with the prefix `0x`, which SQL can cast to an integer. If masking is enabled, the
 * data is hidden completely.
 */
function toHex(bytes: Buffer | null, masker: Masker | null): string | null {
  if (bytes === null) return null
  const hex = `0x${bytes.toString('hex')}`
  return masker === null ? hex : masker.hideText(hex)
}

function isSameForm(left: ByteForm, right: ByteForm): boolean {
  return (
    left.kind === right.kind &&
    left.reading === right.reading &&
    (left.field === right.field ||
      (left.field.name === right.field.name && isDeepStrictEqual(left.field, right.field)))
  )
}
