/**
 * Masks the records of one copy, and lists what happens to each of their fields. A part that nothing changes keeps its
 * bytes, and a changed one keeps its schema id.
 * Invariant: a piece that is listed as replaced is in a key, a value or a header that gets new bytes.
 */
import { randomBytes } from 'node:crypto'
import { assert } from '#broker/base'
import { MASK, ValueView } from '#broker/data'
import { isVendorKey, readText } from '#broker/data/serde'
import {
  type RecordHeader,
  type RecordView,
  readInt64,
  readSchemaFrame,
  SCHEMA_HEADERS,
} from '#broker/protocol'
import type { MaskingRules } from '#contract/app/settings'
import {
  type CopyPlace,
  type MaskingChoices,
  type MaskingReport,
  NO_FIELD_LABELS,
} from '#contract/kafka/exact-copy'
import { STREAMS_TOPIC } from '../../cluster/index.ts'
import type { Pseudonyms } from '../../mask/index.ts'
import { tryEncodeText } from '../../write/index.ts'
import { parseOrNull } from '../embedded-json.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { FieldLists, rootPathOf } from '../plan/field-lists.ts'
import { describeMergedKeys, KeyMerges } from '../plan/key-merges.ts'
import { hasUnknownBytes, type OpenPart, tryEncodePart, unknownBytesPath } from '../plan/unknown-bytes.ts'
import { PARTS } from '../source-record.ts'
import {
  createHashSubstitutes,
  describeUnknownTypes,
  fitValue,
  type Substitutes,
} from '../transform/fit-types.ts'
import type { RecordChange } from './edit-batch.ts'
import { applyEdits, encodeEdited, type JsonEdit } from './mask-json.ts'
import { NamedFields } from './named-fields.ts'
import { findFileCodec, findSchemaNames } from './schema-names.ts'
import { isConfigText, type Piece, type Scope, TextMasker } from './text-masker.ts'

const MAX_LISTED_RECORDS = 10_000
const MAX_REASON_CHARACTERS = 500
/** Binary headers of this size are numbers, such as the offset in a dead letter. */
const MAX_NUMBER_BYTES = 8
/** Its replacement is the secret of the substitutes, so no record may have these bytes. */
const SUBSTITUTES_SEED = randomBytes(32)
const MAX_MESSAGE_DEPTH = 15
const APICURIO_HEADER = /^apicurio\.((key|value)\.(globalId|contentId|encoding)|protobuf\.type)$/
const BINARY = '(binary)'

/** `bytes` is missing if the part stays. `problem` says why it cannot be decoded. */
interface MaskedPart {
  readonly bytes?: Buffer | undefined
  readonly pieces: readonly Piece[]
  readonly problem?: string
}

type PartContext = OpenPart & { readonly topic: string }

export class RecordMasker {
  readonly #texts: TextMasker
  readonly #named: NamedFields | null
  readonly #pseudonyms: Pseudonyms
  readonly #keepsUndecodable: boolean
  readonly #fields = new FieldLists()
  readonly #counts = { checkedCount: 0, maskedCount: 0, undecodableCount: 0 }
  readonly #undecodable: MaskingReport['undecodable'] = []
  readonly #notes = new Set<string>()
  readonly #unknownTypes = new Set<string>()
  readonly #keyMerges = new Map<string, KeyMerges>()
  readonly #substitutes: Substitutes

  /** @throws DataError for an invalid pattern. */
  constructor(rules: MaskingRules, options: MaskingChoices & { readonly pseudonyms: Pseudonyms }) {
    this.#pseudonyms = options.pseudonyms
    const substitutes = createHashSubstitutes(options.pseudonyms.bytes(SUBSTITUTES_SEED).toString('base64'))
    this.#substitutes = { ...substitutes, bytes: (bytes) => keepSign(bytes, substitutes.bytes(bytes)) }
    this.#keepsUndecodable = options.keepsUndecodable
    this.#named = options.exceptFields && new NamedFields(options.exceptFields)
    this.#texts = new TextMasker(rules, { ...options, named: this.#named })
  }

  get report(): MaskingReport {
    return { ...this.#counts, ...this.#fields.lists, undecodable: this.#undecodable }
  }

  get notes(): string[] {
    const unused = this.#named?.unusedNames ?? []
    const reason = 'no checked record has such a field, or a masking rule of Settings hides it'
    return [
      ...this.#notes,
      ...describeUnknownTypes(this.#unknownTypes),
      ...(unused.length === 0 ? [] : [`Nothing is kept for ${unused.join(', ')}: ${reason}.`]),
    ]
  }

  /** `change` is null if the record keeps its bytes. @throws like `PayloadReader.open`, before it counts anything. */
  mask(record: RecordView, { payloads, ...place }: Omit<CopyPlace, 'offset'> & { payloads: PayloadReader }) {
    const { topic } = place
    payloads.open(record)
    const [key, value] = PARTS.map((part) => this.#maskPart(record[part](), { part, payloads, topic }))
    const headers = record.headers().map((header) => this.#maskHeader(header, { payloads, topic }))
    const parts = [key, value, ...headers].flatMap((part) => part ?? [])
    for (const { bytes, pieces } of parts)
      assert(
        bytes !== undefined || pieces.every(({ source, copy }) => source === copy),
        'a part with a changed piece gets new bytes',
      )
    const change: RecordChange = {
      ...(key?.bytes && { key: key.bytes }),
      ...(value?.bytes && { value: value.bytes }),
      ...(headers.some(({ bytes }) => bytes) && { headers: headers.map(({ header }) => header) }),
    }
    const keyMerges = this.#keyMerges.get(topic) ?? new KeyMerges()
    this.#keyMerges.set(topic, keyMerges)
    keyMerges.add(record.key(), key?.bytes ?? null)
    if (keyMerges.hasMerged) this.#notes.add(describeMergedKeys(topic))
    const isChanged = Object.keys(change).length > 0
    const pieces = parts.flatMap((part) => part.pieces)
    const problem = parts.find((part) => part.problem)?.problem
    this.#counts.checkedCount += 1
    this.#counts.maskedCount += Number(isChanged)
    this.#counts.undecodableCount += Number(problem !== undefined)
    for (const piece of pieces) this.#fields.add(topic, piece)
    if (problem !== undefined && this.#undecodable.length < MAX_LISTED_RECORDS)
      this.#undecodable.push({
        ...place,
        offset: record.offset,
        reason: problem.slice(0, MAX_REASON_CHARACTERS),
      })
    return { change: isChanged ? change : null, pieces }
  }

  /** Masks the text that a group has stored with an offset. */
  maskOffsetMetadata(topic: string, text: string): string {
    if (text === '') return text
    const scope = this.#texts.open({
      topic,
      pieces: [],
      path: NO_FIELD_LABELS.offsetMetadata,
      names: null,
    })
    const copy = this.#texts.maskText(text, scope)
    for (const piece of scope.pieces) this.#fields.add(topic, piece)
    return copy
  }

  #maskHeader(
    header: RecordHeader,
    { payloads, topic }: Omit<PartContext, 'part'>,
  ): MaskedPart & { readonly header: RecordHeader } {
    if (namesSchema(header, payloads)) return { header, pieces: [] }
    const { name, scope } = this.#texts.openHeader(header.key, { topic, pieces: [] })
    const { bytes, pieces, ...rest } = this.#maskHeaderValue(header.value, { ...scope, pieces: [] })
    const value = bytes ?? header.value
    return {
      ...rest,
      header: { key: name, value },
      bytes: name === header.key ? bytes : Buffer.from(name),
      pieces: [...scope.pieces, ...pieces],
    }
  }

  #maskHeaderValue(bytes: Buffer | null, scope: Scope): MaskedPart {
    if (bytes === null) return { pieces: [] }
    const { path, pieces } = scope
    const text = readText(bytes)
    if (typeof text === 'string') {
      const copy = this.#texts.maskText(text, scope)
      return { bytes: copy === text ? undefined : Buffer.from(copy), pieces }
    }
    const isNumber = bytes.length > 0 && bytes.length <= MAX_NUMBER_BYTES
    if (scope.access === 'hidden' || (isNumber && scope.access === 'unnamed'))
      return {
        bytes: isNumber ? this.#pseudonyms.integer(bytes) : this.#pseudonyms.bytes(bytes),
        pieces: [replaced(path)],
      }
    if (isNumber) return { pieces: [kept(path, bytes.toString('hex'))] }
    return this.#toUndecodable(path, `The ${path} is binary.`, this.#pseudonyms.bytes(bytes))
  }

  #maskPart(bytes: Buffer | null, context: PartContext): MaskedPart {
    if (bytes === null || bytes.length === 0) return { pieces: [] }
    const { part, payloads, topic } = context
    const decoded = payloads.decode(part)
    // The decoded text of a Connect envelope has converted dates and decimals, which its schema does not accept.
    const text = decoded?.format === 'connect' ? bytes.toString() : payloads.text(part, bytes)
    const place = { topic, pieces: [], path: rootPathOf(part) }
    if (typeof text !== 'string')
      return this.#maskBinary(
        bytes,
        { ...context, reason: text.reason },
        this.#texts.open({ ...place, names: null }),
      )
    const isJsonText = decoded !== null && 'kind' in decoded && decoded.kind === 'json'
    const looksLikeJson = isJsonText || /^\s*(\{|\[\s*["[{])/.test(text)
    const root = looksLikeJson ? parseOrNull(text) : null
    const lacksSchema =
      decoded === null && part === 'value' && payloads.schemas?.expectsSchema(0, part) === true
    if (lacksSchema || (looksLikeJson && root === null))
      return this.#toUndecodable(
        part,
        lacksSchema
          ? 'The value has no schema id, although its topic has a subject.'
          : `The ${part} is not valid JSON.`,
        // The punctuation stays, so that a parser most likely fails at the same place.
        decoded === null ? Buffer.from(this.#pseudonyms.text(text)) : this.#replaceWhole(bytes, context),
      )
    const scope = this.#texts.open({ ...place, names: findSchemaNames(context) })
    const isPlain = root === null || (decoded === null && isConfigText(text, scope))
    const edits = isPlain
      ? this.#editWhole(text, scope)
      : this.#fitEdits(text, this.#texts.findEdits(text, root, scope), scope)
    return this.#encodePart({ bytes, text, edits }, { ...context, scope })
  }

  /** Gives a value whose logical type refuses its replacement another one. */
  #fitEdits(text: string, edits: readonly JsonEdit[], { names }: Scope): readonly JsonEdit[] {
    const root = ValueView.open(text)
    const fitting = {
      codec: names?.codec ?? null,
      substitutes: this.#substitutes,
      unknownTypes: this.#unknownTypes,
    }
    if (edits.length === 0 || (fitting.codec === null && root.wrappedPath[0] !== 'payload')) return edits
    const values = new Map(root.listScalars({ entersStrings: false }).map((value) => [value.start, value]))
    return edits.map((edit) => {
      const source = edit.node === null ? undefined : values.get(edit.start)
      return source === undefined
        ? edit
        : { ...edit, json: fitValue(source, ValueView.open(edit.json), fitting) }
    })
  }

  #editWhole(text: string, scope: Scope): JsonEdit[] {
    const copy = this.#texts.maskText(text, scope)
    return copy === text ? [] : [{ start: 0, end: text.length, json: copy, node: null }]
  }

  /** Encoding drops the bytes that the text does not show. They stay only if nothing asks for a change. */
  #encodePart(
    edited: { bytes: Buffer; text: string; edits: readonly JsonEdit[] },
    context: PartContext & { readonly scope: Scope },
  ): MaskedPart {
    const { bytes, text, edits } = edited
    const { part, topic, scope } = context
    const { pieces } = scope
    const hasUnknown = hasUnknownBytes(bytes, context)
    if (edits.length === 0 && !hasUnknown) return { pieces }
    if (edits.length === 0 && this.#named === null && !this.#texts.hasHit(bytes.toString()))
      return { pieces: [...pieces, kept(unknownBytesPath(part), BINARY)] }
    const encoded = this.#encodeEdited({ bytes, text, edits }, context)
    if (encoded === null) {
      this.#notes.add(
        `No masked text fits the format of a ${part} in ${topic}, so it is replaced as a whole.`,
      )
      return { bytes: this.#replaceWhole(bytes, context), pieces: [replaced(part)] }
    }
    if (!hasUnknown) return { bytes: encoded, pieces }
    this.#notes.add(
      `A masked ${part} in ${topic} loses the bytes that its schema or format does not describe, such as unknown fields of Protobuf.`,
    )
    return { bytes: encoded, pieces: [...pieces, replaced(unknownBytesPath(part))] }
  }

  #maskBinary(bytes: Buffer, context: PartContext & { readonly reason: string }, scope: Scope): MaskedPart {
    const { part, payloads, topic } = context
    // Kafka's serializers write an Integer or a Long like this, as in the counts of Kafka Streams.
    const isNumber =
      (bytes.length === 4 || bytes.length === 8) && (part === 'key' || STREAMS_TOPIC.test(topic))
    if (!isNumber || payloads.decode(part) !== null)
      return this.#toUndecodable(
        part,
        `Its ${part}: ${explainFailure(context)}`,
        this.#replaceWhole(bytes, context),
      )
    const source = String(bytes.length === 4 ? bytes.readInt32BE() : readInt64(bytes, 0))
    const copy = this.#texts.maskText(source, scope)
    if (copy === source) return { pieces: scope.pieces }
    const encoded = tryEncodeText(copy, { format: bytes.length === 4 ? 'int32' : 'int64' })
    return { bytes: Buffer.isBuffer(encoded) ? encoded : this.#pseudonyms.bytes(bytes), pieces: scope.pieces }
  }

  /** No rule can look into such a part, so it is either replaced whole or kept whole. */
  #toUndecodable(path: string, problem: string, replacement: Buffer): MaskedPart {
    return this.#keepsUndecodable
      ? { problem, pieces: [kept(`${path} ${NO_FIELD_LABELS.notDecoded}`, BINARY)] }
      : { problem, bytes: replacement, pieces: [replaced(`${path} ${NO_FIELD_LABELS.notDecoded}`)] }
  }

  /** Returns null if the format refuses each replacement. */
  #encodeEdited(
    { bytes, ...edited }: { bytes: Buffer } & Parameters<typeof encodeEdited>[0],
    context: PartContext,
  ): Buffer | null {
    const schema = context.payloads.schemaOf(context.part)
    const decoder = schema !== null && 'codec' in schema.decoder ? schema.decoder : null
    const encode = (text: string) => tryEncodePart(text, context)
    const fitted = encodeEdited(edited, {
      encode,
      codec: decoder?.codec ?? findFileCodec(context),
      pseudonyms: this.#pseudonyms,
    })
    if (fitted !== null || decoder?.schema.type !== 'JSON' || !bytes.toString().endsWith(edited.text))
      return fitted
    // A value that violates its JSON Schema can be the bug, so the violation stays.
    if (encode(edited.text) !== null)
      this.#notes.add(`After masking, a ${context.part} in ${context.topic} no longer fits its JSON Schema.`)
    const frame = bytes.subarray(0, bytes.length - Buffer.byteLength(edited.text))
    return Buffer.concat([frame, Buffer.from(applyEdits(edited.text, edited.edits))])
  }

  /** Keeps the schema id and the size, so that a deserializer most likely fails on it too. */
  #replaceWhole(bytes: Buffer, { part, payloads }: OpenPart): Buffer {
    const schema = payloads.schemaOf(part)
    // Sixteen bytes that only look like the GUID of a schema can be data.
    const hasId =
      schema?.isCertain === true && (typeof schema.payload.key === 'number' || 'codec' in schema.decoder)
    const frameBytes = hasId ? Math.max(0, bytes.length - schema.payload.bytes.length) : 0
    return Buffer.concat([bytes.subarray(0, frameBytes), this.#pseudonyms.bytes(bytes.subarray(frameBytes))])
  }
}

/** The first bit of a decimal is its sign. An application can refuse a negative amount. */
function keepSign(source: Buffer, replacement: Buffer): Buffer {
  if (source.length > 0) replacement[0] = (source.readUInt8() & 0x80) | (replacement.readUInt8() & 0x7f)
  return replacement
}

function kept(path: string, source: string): Piece {
  return { path, fate: 'kept', source, copy: source }
}

function replaced(path: string): Piece {
  return { path, fate: 'replaced', source: BINARY, copy: MASK }
}

/** True if the header contains only the id of a schema, which a deserializer needs. */
function namesSchema({ key, value }: RecordHeader, payloads: PayloadReader): boolean {
  if (APICURIO_HEADER.test(key)) return PARTS.some((part) => isVendorKey(payloads.decode(part)?.key))
  const part = PARTS.find((each) => SCHEMA_HEADERS[each] === key)
  const frame = part === undefined || value === null ? null : readSchemaFrame(value)
  if (part === undefined || value === null || frame === null) return false
  const isKnown = typeof frame.key === 'number' || payloads.decode(part)?.key === frame.key
  return isKnown && (value.length === frame.sizeBytes || isMessageIndexes(value.subarray(frame.sizeBytes)))
}

/** Protobuf adds the place of its message to the id: a count and that many indexes, each a zigzag varint. */
function isMessageIndexes(bytes: Buffer): boolean {
  const count = bytes.filter((byte) => byte < 0x80).length - 1
  return count <= MAX_MESSAGE_DEPTH && bytes[0] === 2 * count && bytes.length <= 1 + 2 * count
}

/** The reason goes into the file, and the message of a decoder can quote the bytes. */
function explainFailure({ part, payloads, reason }: OpenPart & { readonly reason: string }): string {
  const decoded = payloads.decode(part)
  const decoder = payloads.schemaOf(part)?.decoder
  if (decoded === null) return reason
  if (decoded.key === undefined || decoder === undefined) return 'Its format cannot decode the bytes.'
  if ('codec' in decoder) return `Schema ${decoded.key} cannot decode the bytes.`
  return typeof decoded.key === 'number' ? decoder.reason : 'Its schema is not available.'
}
