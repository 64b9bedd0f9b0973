/**
 * Applies the masking rules to the records of one copy, and counts what it does. A part that no rule changes keeps its
 * bytes, and a changed one keeps its schema id.
 */
import { BoundedCache } from '#broker/base/bounded-cache'
import { readInt64 } from '#broker/base/int64'
import { getJsonProperty, type JsonNode, parseJsonNode } from '#broker/serde/json-text/json-node'
import { MASK, Masker } from '#broker/serde/masker'
import { PayloadError } from '#broker/serde/payload-error'
import { readText } from '#broker/serde/text-decoder'
import type { RecordView } from '#broker/wire/record'
import type { CopyPlace, MaskingReport } from '#contract/exact-copy'
import type { MaskingRules } from '#contract/settings'
import { STREAMS_TOPIC } from '../../shared/owners/owners.ts'
import { tryEncodeText } from '../../shared/payloads/encode-text.ts'
import type { PayloadPart } from '../../shared/payloads/schema-payload.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { BadRecordError, PARTS } from '../source-record.ts'
import { encodeLike } from '../source-schemas.ts'
import type { RecordChange } from './edit-batch.ts'
import { applyEdits, encodeEdited, findEdits, type JsonMasking, type SeenField } from './mask-json.ts'
import type { Pseudonyms } from './pseudonyms.ts'

const MAX_LISTED_FIELDS = 1_000
const MAX_LISTED_RECORDS = 100
const MAX_PATH_CHARACTERS = 200
const MAX_REASON_CHARACTERS = 500
const MAX_CACHED_TEXTS = 20_000
const MAX_CACHED_LENGTH = 200
/** Binary headers of this size are numbers, such as the offset in a dead letter. */
const MAX_NUMBER_BYTES = 8
const SCHEMA_ID_HEADER = /^__(key|value)_schema_id$/
/** The masker hides the passwords of a connector, whatever the rules are. */
const CONNECTOR_CONFIG = /^\{\s*"properties"\s*:\s*\{/

/** `bytes` is missing if the part stays. With a `problem`, the user decides whether it is used. */
interface MaskedPart {
  readonly bytes?: Buffer | undefined
  readonly fields: readonly SeenField[]
  readonly problem?: string
}

export class RecordMasker {
  readonly #masker: Masker
  readonly #json: JsonMasking
  readonly #pseudonyms: Pseudonyms
  readonly #keepsUndecodable: boolean
  readonly #fields = { masked: new Set<string>(), unmasked: new Set<string>() }
  readonly #counts = { checkedCount: 0, maskedCount: 0, undecodableCount: 0 }
  readonly #undecodable: MaskingReport['undecodable'] = []
  readonly notes = new Set<string>()

  /** @throws DataError for an invalid pattern. */
  constructor(rules: MaskingRules, options: { pseudonyms: Pseudonyms; keepsUndecodable: boolean }) {
    const { pseudonyms } = options
    this.#pseudonyms = pseudonyms
    this.#keepsUndecodable = options.keepsUndecodable
    const masker = new Masker(rules, {
      text: (text) => pseudonyms.text(text),
      json: (text) => this.#hideJson(text),
    })
    this.#masker = masker
    // Patterns are the slowest step, and names and many values repeat.
    const texts = new BoundedCache<string, string>(MAX_CACHED_TEXTS)
    const mask = (text: string) => masker.mask(text)
    this.#json = {
      pseudonyms,
      masker: {
        hidesField: (name) => masker.hidesField(name),
        mask: (text) => (text.length > MAX_CACHED_LENGTH ? mask(text) : texts.getOrCreate(text, mask)),
      },
    }
  }

  get report(): MaskingReport {
    return {
      ...this.#counts,
      maskedFields: [...this.#fields.masked],
      unmaskedFields: [...this.#fields.unmasked],
      undecodable: this.#undecodable,
    }
  }

  /** `change` is null if the record keeps its bytes. @throws like `PayloadReader.open`, before it counts anything. */
  mask(record: RecordView, { payloads, ...place }: Omit<CopyPlace, 'offset'> & { payloads: PayloadReader }) {
    payloads.open(record)
    const [key, value] = PARTS.map((part) => this.#maskPart(record[part](), { part, payloads, ...place }))
    const headers = record
      .headers()
      .map((header) => ({ header, ...this.#maskHeader(header.key, header.value) }))
    const parts = [key, value, ...headers].flatMap((part) => part ?? [])
    const bytesOf = (part?: MaskedPart) =>
      part?.problem !== undefined && this.#keepsUndecodable ? undefined : part?.bytes
    const [newKey, newValue] = [bytesOf(key), bytesOf(value)]
    const change: RecordChange = {
      ...(newKey && { key: newKey }),
      ...(newValue && { value: newValue }),
      ...(headers.some(bytesOf) && {
        headers: headers.map((each) => ({ key: each.header.key, value: bytesOf(each) ?? each.header.value })),
      }),
    }
    const isChanged = Object.keys(change).length > 0
    const fields = parts.flatMap((part) => part.fields)
    this.#count(
      { ...place, offset: record.offset },
      { fields, isChanged, problem: parts.find((part) => part.problem)?.problem },
    )
    return { change: isChanged ? change : null, fields }
  }

  #count(
    place: CopyPlace,
    result: { fields: readonly SeenField[]; isChanged: boolean; problem: string | undefined },
  ): void {
    this.#counts.checkedCount += 1
    this.#counts.maskedCount += Number(result.isChanged)
    for (const { path, copy } of result.fields) {
      const names = this.#fields[copy === null ? 'unmasked' : 'masked']
      if (names.size < MAX_LISTED_FIELDS)
        names.add(`${place.topic}:${path.slice(0, MAX_PATH_CHARACTERS) || 'value'}`)
      else
        this.notes.add(
          `The records have more than ${MAX_LISTED_FIELDS} fields. The lists of fields are incomplete.`,
        )
    }
    if (result.problem === undefined) return
    this.#counts.undecodableCount += 1
    if (this.#undecodable.length < MAX_LISTED_RECORDS)
      this.#undecodable.push({
        ...place,
        reason: this.#masker.mask(result.problem).slice(0, MAX_REASON_CHARACTERS),
      })
  }

  #maskHeader(name: string, bytes: Buffer | null): MaskedPart {
    if (bytes === null || SCHEMA_ID_HEADER.test(name)) return { fields: [] }
    const path = `header ${this.#json.masker.mask(name)}`
    const text = readText(bytes)
    const isHidden = this.#masker.hidesHeader(name)
    if (typeof text === 'string')
      return this.#toTextPart(
        path,
        text,
        isHidden ? this.#pseudonyms.text(text) : this.#json.masker.mask(text),
      )
    if (isHidden)
      return { bytes: this.#pseudonyms.bytes(bytes), fields: [{ path, source: '(binary)', copy: MASK }] }
    if (bytes.length <= MAX_NUMBER_BYTES)
      return { fields: [{ path, source: bytes.toString('hex'), copy: null }] }
    return { bytes: this.#pseudonyms.bytes(bytes), fields: [], problem: `The ${path} is binary.` }
  }

  #maskPart(
    bytes: Buffer | null,
    context: { part: PayloadPart; payloads: PayloadReader; topic: string },
  ): MaskedPart {
    if (bytes === null || bytes.length === 0) return { fields: [] }
    const { part, payloads } = context
    const decoded = payloads.decode(part)
    // The decoded text of a Connect envelope has converted dates and decimals, which its schema does not accept.
    const text = decoded?.format === 'connect' ? bytes.toString() : payloads.text(part, bytes)
    if (typeof text !== 'string') return this.#maskBinary(bytes, { ...context, reason: text.reason })
    const path = part === 'key' ? 'key' : ''
    const isJsonText = decoded !== null && 'kind' in decoded && decoded.kind === 'json'
    const looksLikeJson = isJsonText || /^\s*(\{|\[\s*["[{])/.test(text)
    const tree = looksLikeJson ? parseOrNull(text) : null
    const lacksSchema =
      decoded === null && part === 'value' && payloads.schemas?.expectsSchema(0, part) === true
    const problem = lacksSchema
      ? 'The value has no schema id, although its topic has a subject.'
      : looksLikeJson && tree === null
        ? `The ${part} is not valid JSON.`
        : undefined
    if (tree === null || (decoded === null && CONNECTOR_CONFIG.test(text))) {
      const copy = this.#json.masker.mask(text)
      const masked = this.#toTextPart(path, text, copy)
      const encoded = masked.bytes && (this.#encode(copy, context) ?? this.#pseudonyms.bytes(bytes))
      return { ...masked, bytes: encoded, ...(problem && { problem }) }
    }
    const root = findEnvelopePayload(tree) ?? tree
    const { edits, fields } = findEdits({ text, root, path, isHidden: false }, this.#json)
    if (edits.length === 0) return { fields, ...(problem && { problem }) }
    return { bytes: this.#encodeEdited({ bytes, text, edits }, context), fields, ...(problem && { problem }) }
  }

  #maskBinary(
    bytes: Buffer,
    {
      part,
      payloads,
      topic,
      reason,
    }: { part: PayloadPart; payloads: PayloadReader; topic: string; reason: string },
  ): MaskedPart {
    // Kafka's serializers write an Integer or a Long like this, as in the counts of Kafka Streams.
    const isNumber =
      (bytes.length === 4 || bytes.length === 8) && (part === 'key' || STREAMS_TOPIC.test(topic))
    if (!isNumber || payloads.decode(part) !== null)
      return {
        bytes: this.#replaceWhole(bytes, { part, payloads }),
        fields: [],
        problem: `Its ${part}: ${reason}`,
      }
    const source = String(bytes.length === 4 ? bytes.readInt32BE() : readInt64(bytes, 0))
    const copy = this.#json.masker.mask(source)
    if (copy === source) return { fields: [{ path: part, source, copy: null }] }
    const encoded = tryEncodeText(copy, { format: bytes.length === 4 ? 'int32' : 'int64' })
    return {
      bytes: Buffer.isBuffer(encoded) ? encoded : this.#pseudonyms.bytes(bytes),
      fields: [{ path: part, source, copy }],
    }
  }

  #encodeEdited(
    { bytes, ...edited }: { bytes: Buffer } & Parameters<typeof encodeEdited>[0],
    context: { part: PayloadPart; payloads: PayloadReader; topic: string },
  ): Buffer {
    const schema = context.payloads.schemaOf(context.part)
    const decoder = schema !== null && 'codec' in schema.decoder ? schema.decoder : null
    const encode = (text: string) => this.#encode(text, context)
    const fitted = encodeEdited(edited, {
      encode,
      codec: decoder?.codec ?? null,
      pseudonyms: this.#pseudonyms,
    })
    if (fitted !== null) return fitted
    const subject = `a ${context.part} in ${context.topic}`
    if (decoder?.schema.type !== 'JSON' || !bytes.toString().endsWith(edited.text)) {
      this.notes.add(`No masked text fits the format of ${subject}, so it is replaced as a whole.`)
      return this.#replaceWhole(bytes, context)
    }
    // A value that violates its JSON Schema can be the bug, and stays so.
    if (encode(edited.text) !== null)
      this.notes.add(`After masking, ${subject} no longer fits its JSON Schema.`)
    const frame = bytes.subarray(0, bytes.length - Buffer.byteLength(edited.text))
    return Buffer.concat([frame, Buffer.from(applyEdits(edited.text, edited.edits))])
  }

  /** Returns null if the schema or the format refuses the text. The rules of a data contract do not run. */
  #encode(text: string, { part, payloads }: { part: PayloadPart; payloads: PayloadReader }): Buffer | null {
    const [decoded, schema] = [payloads.decode(part), payloads.schemaOf(part)]
    try {
      if (decoded?.key === undefined || schema === null || 'reason' in schema.decoder)
        return payloads.encode(part, text)
      const { payload, decoder } = schema
      if (decoded.format === undefined)
        return encodeLike(
          { payload, decoder: { ...decoder, schema: { ...decoder.schema, ruleSet: undefined } } },
          text,
          [],
        )
      if (decoded.format === 'connect' || typeof payload.key !== 'number' || payload.isInHeader) return null
      const windowedKey = tryEncodeText(text, {
        format: decoded.format,
        schema: { codec: decoder.codec, id: payload.key },
      })
      return Buffer.isBuffer(windowedKey) ? windowedKey : null
    } catch (error) {
      if (error instanceof BadRecordError) return null
      throw error
    }
  }

  /** Keeps the schema id and the size, so that a deserializer most likely fails on it too. */
  #replaceWhole(bytes: Buffer, { part, payloads }: { part: PayloadPart; payloads: PayloadReader }): Buffer {
    const { payload, isCertain = false } = payloads.schemaOf(part) ?? {}
    const frameBytes = payload && isCertain ? Math.max(0, bytes.length - payload.bytes.length) : 0
    return Buffer.concat([bytes.subarray(0, frameBytes), this.#pseudonyms.bytes(bytes.subarray(frameBytes))])
  }

  #toTextPart(path: string, source: string, copy: string): MaskedPart {
    return copy === source
      ? { fields: [{ path, source, copy: null }] }
      : { bytes: Buffer.from(copy), fields: [{ path, source, copy }] }
  }

  /** Replaces the value of a hidden field in JSON that is embedded in text, or cut off. */
  #hideJson(text: string): string {
    const root = parseOrNull(text)
    if (root === null) return this.#pseudonyms.text(text)
    return applyEdits(text, findEdits({ text, root, path: '', isHidden: true }, this.#json).edits)
  }
}

/** The schema in an envelope of Connect's JsonConverter has fields such as `name`, which are no data. */
function findEnvelopePayload(root: JsonNode): JsonNode | undefined {
  const schema = root.kind === 'object' && root.entries.length === 2 && getJsonProperty(root, 'schema')
  const isConnectSchema = schema && (getJsonProperty(schema, 'fields') ?? getJsonProperty(schema, 'optional'))
  return isConnectSchema ? getJsonProperty(root, 'payload') : undefined
}

function parseOrNull(text: string): JsonNode | null {
  try {
    return parseJsonNode(text, { allowsDuplicateKeys: true })
  } catch (error) {
    if (error instanceof PayloadError) return null
    throw error
  }
}
