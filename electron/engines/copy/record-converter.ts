/** Converts records for a topic: their schema ids, partitions and timestamps. Refuses records that the broker would. */

import { BoundedCache } from '#broker/base'
import { type BatchRecord, type KafkaClient, listWriteRules, type RegistryEndpoint } from '#broker/client'
import { isInternalFormat, isVendorKey, isWindowFormat, parseVendorKey, readText } from '#broker/data/serde'
import {
  type CompressionName,
  encodeBatch,
  type RecordHeader,
  readSchemaFrame,
  SCHEMA_HEADERS,
  withSchemaFrame,
} from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { AppError, type Choice } from '#contract/errors'
import type { SchemaMapping, TopicTarget } from '#contract/kafka/copy'
import { describeFormat } from '#contract/payload-formats'
import type { WritePlan } from '#contract/types/write-plan'
import { decodeAs, isUtf8, openRegistry, type PayloadPart, SchemaDecoders } from '../decode/index.ts'
import {
  CURRENT_TIME,
  checkWriteRules,
  describeHabit,
  hasSchemaId,
  KeyFollower,
  mayBeEnvelope,
  type PlacedRecord,
  placeRecord,
  SINGLE_KEY_NOTES,
  TopicFitter,
} from '../write/index.ts'
import type { Cell } from './files/file-rows.ts'
import { fitSchema } from './files/fit-schema.ts'
import { chooseImportFormat, encodeInFormat, type ImportFormat, isPayload } from './files/import-format.ts'
import { type Encoding, loadEncodings } from './files/load-encodings.ts'
import type { PayloadReader } from './payload-reader.ts'
import { SchemaMapper } from './schemas/schema-mapper.ts'
import { BadRecordError, LoadNeeded, PARTS, type SourceRecord } from './source-record.ts'
import { NewerKeys } from './target/newer-keys.ts'
import type { OwnProducers } from './target/own-producers.ts'
import type { TargetWatch } from './target/target-watch.ts'
import type { Writer } from './target/writer.ts'
import type { Decisions, ResolvedSpec } from './worker-contract.ts'

/** More than the size of a batch header and of a record without its key, value and headers. */
const BATCH_OVERHEAD_BYTES = 128
/** A registry counts its ids from 1, or from 100,000. */
const MAX_PLAUSIBLE_ID = 2 ** 24
const MAX_COMPRESSION_RATIO = 10
const TIME_CHOICES = [CURRENT_TIME]
const PLAIN_JSON: Choice = { label: 'Write plain JSON', option: 'schemas', value: 'json' }
const NO_HEADERS: readonly RecordHeader[] = []

export interface TargetRecord extends BatchRecord, PlacedRecord {
  key: Buffer | null
  value: Buffer | null
  partition: number | null
  /** The timestamp in the source, if a newer value in the target makes the record outdated. */
  sourceTimeMs?: number
}

export interface ConverterOptions
  extends Pick<Decisions, 'partitioning' | 'plainParts' | 'expiresInSource' | 'targetBefore'> {
  readonly spec: ResolvedSpec & { readonly target: TopicTarget }
  readonly writePlan: WritePlan
  readonly compression: CompressionName
  readonly payloads: PayloadReader
  readonly registry: RegistryEndpoint | null
  /** If true, schema ids need no mapping. */
  readonly isSameRegistry: boolean
  /** Of the target, for its associations. */
  readonly findClusterId: () => Promise<string | null | undefined>
  readonly isDryRun: boolean
  readonly watch?: TargetWatch | undefined
  readonly findAuthor?: OwnProducers['findAuthor']

  /** Of the target, in which a tombstone's key is searched. */
  readonly client: KafkaClient
  readonly signal: AbortSignal
}

interface Content {
  key: Buffer | null
  value: Buffer | null
  headers: readonly RecordHeader[]
}

export class RecordConverter {
  readonly fitter: TopicFitter
  readonly #options: ConverterOptions & { readonly target: TopicTarget }
  readonly #targetSchemas: SchemaDecoders | null
  readonly #mapper: SchemaMapper | null
  /** Null for an empty target, in which no key can be found. */
  readonly #follower: KeyFollower | null
  readonly #newerKeys: NewerKeys | null
  /** The parts that must be compared with the records of the target. */
  readonly #checkedParts: readonly PayloadPart[]
  readonly #readsSchemas: boolean
  readonly #encodings = new Map<PayloadPart, readonly Encoding[]>()
  readonly #encodingLoads = new BoundedCache<PayloadPart, Promise<readonly Encoding[]>>(PARTS.length)
  /** Only in a dry run. */
  readonly #encodedTexts = new WeakMap<Uint8Array, () => string>()
  readonly #formats: Readonly<Record<PayloadPart, ImportFormat | null>>
  /** The parts whose text was encoded in the format of the topic, which the user may have selected long ago. */
  readonly #formatCaveats = new Map<PayloadPart, Caveat>()

  constructor(options: ConverterOptions) {
    const { spec, payloads, isDryRun, isSameRegistry, writePlan, targetBefore, client, signal } = options
    const { target, allow = [] } = spec
    const registry = options.registry && target.schemas === 'map' ? openRegistry(options.registry) : null
    const source = payloads.schemas
    this.#options = { ...options, target }
    this.fitter = new TopicFitter(writePlan, allow)
    this.#formats = { key: chooseImportFormat(target, 'key'), value: chooseImportFormat(target, 'value') }
    this.#targetSchemas =
      registry &&
      SchemaDecoders.open({ schemaRegistry: options.registry }, systemRuntime.clock).forTopic(target.topic)
    this.#mapper =
      registry && source && !isSameRegistry
        ? new SchemaMapper({
            source,
            registry,
            topic: target.topic,
            valueSubject: target.subject,
            findClusterId: options.findClusterId,
            ignoreRules: target.ignoreRules ?? [],
            isDryRun,
          })
        : null
    this.#follower = writePlan.isEmpty
      ? null
      : new KeyFollower(this.fitter, { client, signal, schemas: this.#targetSchemas })
    this.#newerKeys =
      targetBefore === undefined || allow.includes('outdated')
        ? null
        : new NewerKeys({
            client,
            signal,
            isDryRun,
            topic: target.topic,
            before: targetBefore,
            watch: options.watch,
            findAuthor: options.findAuthor,
            keepsTimestamps: target.timestamps === 'keep' && !this.fitter.rules.usesAppendTime,
          })
    this.#checkedParts = PARTS.filter(
      (part) =>
        target.schemas === 'map' &&
        this.#formats[part] === null &&
        describeHabit(writePlan[part], part) !== null,
    )
    const warnsOfSchemas = isDryRun && target.schemas === 'map' && registry === null
    this.#readsSchemas =
      target.schemas === 'json' || (source !== null && (this.#mapper !== null || warnsOfSchemas))
  }

  get mapper(): SchemaMapper | null {
    return this.#mapper
  }

  /** Describes all converted records, so a run also reports what the sample of its plan did not show. */
  get caveats(): Caveat[] {
    const caveats = [...(this.#mapper?.notes ?? [])].map((note) => approximate('converted', note))
    return [
      ...caveats,
      ...this.#formatCaveats.values(),
      ...this.fitter.findings.caveats.filter((caveat) => !SINGLE_KEY_NOTES.has(caveat)),
      ...(this.#newerKeys?.caveats ?? []),
    ]
  }

  get mappings(): SchemaMapping[] {
    return this.#mapper?.mappings ?? []
  }

  get encodingSubjects(): string[] {
    return [...new Set([...this.#encodings.values()].flat().map(({ subject }) => subject))]
  }

  /** Returns the parts without a subject in the target, of a source that has shown schemas or text. */
  async listPlainParts(): Promise<PayloadPart[]> {
    if (this.mappings.length + this.#encodings.size === 0) return []
    // After a failure, the run asks again if it needs the subject, and reports the error.
    const encodings = await Promise.all(
      PARTS.map(
        async (part) => this.#encodings.get(part) ?? this.#loadEncodings(part).catch(() => undefined),
      ),
    )
    return PARTS.filter((_, index) => encodings[index]?.length === 0)
  }

  /** Checks what only the whole sample shows. `sizeBytes` is the estimate for the copy. @throws AppError. */
  async checkPlan(records: readonly TargetRecord[], sizeBytes: number): Promise<void> {
    const { target, compression, writePlan } = this.#options
    if (target.skipOutdated !== true) this.#newerKeys?.checkChoice()
    const storedBytes = compression === 'none' ? sizeBytes : sizeBytes / MAX_COMPRESSION_RATIO
    this.fitter.rules.checkVolume(storedBytes, writePlan.placement.partitionCount)
    await Promise.all([this.place(records), this.#checkWriteRules()])
  }

  /** Within one registry, records keep their own schemas, so nothing else compares them with the rules of the target. */
  async #checkWriteRules(): Promise<void> {
    const { isSameRegistry, target, spec } = this.#options
    if (!isSameRegistry || spec.source.type !== 'topic') return
    // Such a copy needs no registry, so it does not fail with one.
    const readLatest = async (subject: string) =>
      (await this.#targetSchemas?.registry.version(subject, 'latest').catch(() => undefined))?.schema ?? {}
    const schema = await readLatest(target.subject ?? `${target.topic}-value`)
    if (listWriteRules(schema).length === 0) return
    const executedRules = listWriteRules(await readLatest(`${spec.source.topic}-value`))
    const ignoredNames = [...(target.ignoreRules ?? []), ...executedRules.map(({ name }) => name)]
    checkWriteRules(schema, ignoredNames, { keepsBytes: true })
  }

  /** Returns what a consumer reads in a part that `convert` has encoded from text. Null for any other part. */
  readEncoded(record: TargetRecord, part: PayloadPart): string | null {
    const bytes = record[part]
    return (bytes && this.#encodedTexts.get(bytes)?.()) ?? null
  }

  /** Completes the results of `convert`, in the order in which they are written. */
  async place(records: readonly TargetRecord[]): Promise<readonly TargetRecord[]> {
    const unplaced = records.filter(({ key, partition }) => key !== null && partition === null)
    if (this.#follower !== null) await this.#follower.place(unplaced)
    else for (const record of unplaced) record.partition = placeRecord(this.fitter, record)
    return records
  }

  /**
   * Returns null for a record that would replace a newer one. `original` is the record before the rules.
   * @throws BadRecordError; LoadNeeded; AppError with code `refused`.
   */
  readonly convert = (record: SourceRecord, original: SourceRecord): TargetRecord | null => {
    const { fitter } = this
    const { target, spec, expiresInSource } = this.#options
    const headers = record.headerCount === 0 ? NO_HEADERS : record.headers()
    const content: Content = { key: record.key(), value: record.value(), headers }
    if (spec.source.type === 'file') fitter.payloads.checkPlaceholder(original.bytes)
    if (this.#readsSchemas || record.details !== null || this.#checkedParts.length > 0)
      for (const part of PARTS) this.#fitPart(record, part, content)
    const { key, value } = content
    const ownTimeMs = record.details?.hasNoTimestamp === true ? null : Number(record.timestampMs)
    const timestampMs = target.timestamps === 'now' ? null : ownTimeMs
    const rejection = fitter.rules.findRejection(key !== null, timestampMs)
    if (rejection !== null) throw new BadRecordError(rejection)
    const partition = this.#choosePartition(record, content)
    this.#checkSize(content)
    this.#checkForeignId(record, value)
    const result: TargetRecord = fitter.fit(
      timestampMs === null
        ? { key, value, headers: content.headers, partition }
        : { key, value, headers: content.headers, partition, timestampMs: record.timestampMs },
      {
        origin: target.schemas === 'map' ? 'encoded' : 'kept',
        timestampMs: expiresInSource === true ? null : timestampMs,
        timeChoices: TIME_CHOICES,
      },
    )
    const isCompared = this.#newerKeys !== null && key !== null && ownTimeMs !== null && ownTimeMs >= 0
    if (isCompared && this.#newerKeys?.isOutdated(key, ownTimeMs)) return null
    if (value === null) Object.assign(result, this.#describeKey(record, key))
    if (isCompared) result.sourceTimeMs = ownTimeMs
    return result
  }

  /** See `Writer`. */
  get newerKeys(): Writer<TargetRecord>['newerKeys'] {
    const newerKeys = this.#newerKeys
    if (newerKeys === null) return undefined
    return {
      catchUp: () => newerKeys.catchUp(),
      isOvertaken: ({ key, sourceTimeMs }) =>
        key !== null && sourceTimeMs !== undefined && newerKeys.hasNewer(key, sourceTimeMs),
    }
  }

  /** A key that Loupe has encoded can get the bytes of a stored one. Any other keeps its own. */
  #describeKey(
    { details, partition }: SourceRecord,
    key: Buffer | null,
  ): Pick<TargetRecord, 'keyInput'> | null {
    const { schemas } = this.#options.target
    if (key === null || details?.isText?.key !== true || schemas !== 'map' || this.#formats.key !== null)
      return null
    const schema = readSchemaFrame(key)?.key
    return { keyInput: { type: 'text', format: partition === null ? 'auto' : 'text', schema } }
  }

  /** An id that Loupe cannot map can name another schema in the target. Other binary data rarely starts with a plausible id. */
  #checkForeignId({ details }: SourceRecord, value: Buffer | null): void {
    if (this.#targetSchemas === null || value === null || !hasSchemaId(value)) return
    const id = value.readUInt32BE(1)
    const lacksRegistry = this.#options.payloads.schemas === null
    const cell = details?.cells?.value // kcat writes the bytes as they are
    if (
      !(lacksRegistry || cell?.isBase64 || cell?.text.startsWith('\0')) ||
      id === 0 ||
      id > MAX_PLAUSIBLE_ID
    )
      return
    this.fitter.findings.refuseUnless(
      'unreadable',
      `A value has the schema id ${id}, but ${lacksRegistry ? 'the source has no schema registry' : 'the file does not contain that schema'}. In the registry of the target, the id may refer to a different schema.${lacksRegistry ? ' Add the registry to the source.' : ''}`,
    )
  }

  #fitPart(record: SourceRecord, part: PayloadPart, content: Content): void {
    const { fitter } = this
    const bytes = content[part]
    if (bytes === null) return
    const isText = record.details?.isText?.[part] === true
    const isChecked = this.#checkedParts.includes(part)
    const cell = record.details?.cells?.[part] ?? null
    const chosen = this.#formats[part]
    if (isText && chosen !== null) {
      const keepsBytes = bytes.length === 0 || (record.partition !== null && isPayload(bytes, chosen))
      if (!keepsBytes) content[part] = this.#encodeInFormat(bytes, chosen, { part, cell })
      return
    }
    const needsSchema =
      isChecked &&
      fitter.plan[part].kind === 'schema' &&
      bytes.length > 0 &&
      typeof readText(bytes) === 'string'
    if (isText || needsSchema) content[part] = this.#encodeText(bytes, part, cell)
    else if (this.#readsSchemas) this.#mapSchema(record, part, content)
    if (((isText || needsSchema) && content[part] !== bytes) || this.#options.target.schemas !== 'map') return
    if (isChecked) content.headers = fitter.payloads.completeHeaders(bytes, part, content.headers)
    // A record of an export keeps its form, but its envelope can be a printed one.
    const isRow =
      record.partition === null && !(fitter.payloads.isPlain && fitter.payloads.fitsAsItIs(bytes, part))
    if (isText && (isRow || mayBeEnvelope(bytes))) {
      const fitted = fitter.payloads.encodeText(bytes.toString(), part)
      if (Buffer.isBuffer(fitted)) content[part] = fitted
      else fitter.findings.refuseMisfit(part, fitted.message)
    } else if (isChecked && record.partition !== null)
      fitter.payloads.checkBytes(
        content[part] ?? bytes,
        part,
        bytes[0] === 0 && fitter.plan[part].kind === 'json' ? [PLAIN_JSON] : [],
      )
  }

  #mapSchema(record: SourceRecord, part: PayloadPart, content: Content): void {
    const { payloads, target } = this.#options
    const bytes = content[part]
    if (bytes === null) return
    payloads.open(record)
    const payload = payloads.schemaPayload(part)
    const headerName = SCHEMA_HEADERS[part]
    const hasOwnSchema = () =>
      typeof payloads.formats[part] === 'object' || payloads.decode(part)?.format === 'avro-container'
    if (target.schemas === 'json' && (payload !== null || hasOwnSchema())) {
      const text = payloads.text(part, bytes)
      if (typeof text !== 'string') throw new BadRecordError(text.reason)
      content[part] = Buffer.from(text)
      content.headers = content.headers.filter(
        ({ key }) => key !== headerName && !key.startsWith(`apicurio.${part}.`),
      )
      return
    }
    if (payload === null) return
    if (isVendorKey(payload.key) && this.#meansSameSchema(payload.key)) return
    const id = isVendorKey(payload.key) ? undefined : this.#mapper?.targetId(payload.key, part)
    if (id === undefined) {
      const reason = isVendorKey(payload.key)
        ? "Loupe cannot map Apicurio's schema ids"
        : 'The target has no schema registry'
      const message = `${reason}, so only consumers with the registry of the source could read the copy.`
      this.fitter.findings.refuseUnless('unreadable', message, [PLAIN_JSON])
    } else if (!payload.isInHeader) content[part] = withSchemaFrame(id, payload.bytes)
    else
      content.headers = content.headers.map(({ key, value }) => ({
        key,
        value:
          key === headerName && value !== null
            ? withSchemaFrame(id, value.subarray(readSchemaFrame(value)?.sizeBytes))
            : value,
      }))
  }

  /** An id of AWS Glue is a UUID, which names no other schema in any registry. @throws LoadNeeded. */
  #meansSameSchema(key: string): boolean {
    const { isSameRegistry, payloads } = this.#options
    if (isSameRegistry || parseVendorKey(key).kind === 'glue') return true
    const [own, target] = [payloads.schemas, this.#targetSchemas].map((schemas) => {
      const decoder = schemas?.find(key)
      if (schemas && decoder === undefined) throw new LoadNeeded(() => schemas.load(key))
      return decoder && 'schema' in decoder ? decoder.schema.text : null
    })
    return own !== null && own === target
  }

  #encodeInFormat(
    bytes: Buffer,
    chosen: ImportFormat,
    row: { readonly part: PayloadPart; readonly cell: Cell },
  ): Buffer {
    const { format, isOfTopic } = chosen
    const { part } = row
    const [schema] = isWindowFormat(format) ? this.#requireEncodings(part) : []
    const encoded = format === 'text' ? bytes : encodeInFormat(bytes.toString(), chosen, { ...row, schema })
    if (isOfTopic && !this.#formatCaveats.has(part)) {
      const message = `The ${part}s are written as ${describeFormat(format)}, the format that is selected for ${this.#options.target.topic}.`
      this.#formatCaveats.set(part, advice(message))
    }
    if (this.#options.isDryRun && !isUtf8(format) && format !== 'hex' && !isInternalFormat(format) && !schema)
      this.#encodedTexts.set(encoded, () => {
        const decoded = decodeAs(encoded, format)
        return 'text' in decoded ? decoded.text : bytes.toString()
      })
    return encoded
  }

  /** @throws LoadNeeded. */
  #requireEncodings(part: PayloadPart): readonly Encoding[] {
    if (this.#targetSchemas === null || this.#options.plainParts?.includes(part)) return []
    const encodings = this.#encodings.get(part)
    if (encodings !== undefined) return encodings
    throw new LoadNeeded(async () => this.#encodings.set(part, await this.#loadEncodings(part)))
  }

  /** Encodes the text of a file with the first type of the target that fits, if it has a schema. */
  #encodeText(bytes: Buffer, part: PayloadPart, cell: Cell): Buffer {
    const encodings = this.#requireEncodings(part)
    if (encodings.length === 0) {
      const { subject, schemas } = this.#options.target
      if (part === 'value' && subject !== undefined && schemas === 'map')
        throw new AppError(
          'not-found',
          `The target has no subject ${subject}. Check the name and the registry.`,
        )
      return bytes
    }
    const results = encodings.map((encoding) => fitSchema(bytes.toString(), cell, encoding))
    const [first, second] = results.filter((result) => Buffer.isBuffer(result))
    if (second !== undefined)
      this.fitter.findings.refuseSeveralTypes(
        part,
        encodings.flatMap(({ name }, index) => (Buffer.isBuffer(results[index]) ? name : [])),
      )
    if (first !== undefined) {
      const codec = this.#options.isDryRun ? encodings[results.indexOf(first)]?.codec : undefined
      if (codec)
        this.#encodedTexts.set(first, () => codec.decode(first.subarray(readSchemaFrame(first)?.sizeBytes)))
      return first
    }
    const problems = encodings.map(
      ({ subject }, index) => `The ${part} does not match the schema of ${subject} ${String(results[index])}`,
    )
    throw new BadRecordError(problems.join(' '))
  }

  #loadEncodings(part: PayloadPart): Promise<readonly Encoding[]> {
    const schemas = this.#targetSchemas
    if (schemas === null) return Promise.resolve([])
    const load = (each: PayloadPart) =>
      loadEncodings(each, { ...this.#options, fitter: this.fitter, schemas })
    // A plan needs both parts in the end.
    if (this.#options.isDryRun) for (const each of PARTS) void this.#encodingLoads.getOrCreate(each, load)
    return this.#encodingLoads.getOrCreate(part, load)
  }

  #choosePartition({ partition, details }: SourceRecord, { key }: Content): number | null {
    const { partitioning, writePlan, target } = this.#options
    const { partitionCount } = writePlan.placement
    const samePartition = details?.targetPartition ?? partition
    if (partitioning === 'key' || samePartition === null) {
      if (key !== null) return null // `place` chooses
      return samePartition === null ? null : samePartition % partitionCount // keeps the order of records without a key
    }
    if (samePartition < partitionCount) return samePartition
    throw new BadRecordError(
      `${target.topic} has no partition ${samePartition}. Partition by key, or add partitions.`,
    )
  }

  #checkSize(content: Content): void {
    const { maxBytes } = this.fitter.rules
    if (sizeOf(content) + BATCH_OVERHEAD_BYTES <= maxBytes) return
    const { compression, target } = this.#options
    const sizeBytes = encodeBatch({ records: [{ ...content, timestampMs: 0 }], compression }).length
    if (sizeBytes > maxBytes)
      throw new BadRecordError(
        `The record needs ${sizeBytes} bytes, but max.message.bytes of ${target.topic} is ${maxBytes}.`,
      )
  }
}

/** Returns at least the size of the key, the value and the headers. */
export function sizeOf({
  key,
  value,
  headers = NO_HEADERS,
}: Pick<BatchRecord, 'key' | 'value' | 'headers'>): number {
  let sizeBytes = (key?.length ?? 0) + (value?.length ?? 0)
  for (const header of headers) sizeBytes += Buffer.byteLength(header.key) + (header.value?.length ?? 0) + 8
  return sizeBytes
}
