/** Converts records for a topic: their schema ids, partitions and timestamps. Refuses records that the broker would. */

import { type BatchRecord, type KafkaClient, systemRuntime } from '#broker'
import type { RegistryEndpoint } from '#broker/registry-client/registry-client'
import { listWriteRules } from '#broker/registry-client/write-rules'
import { isInternalFormat } from '#broker/serde/formats/internal-records'
import { isWindowFormat } from '#broker/serde/formats/windowed-key'
import { readSchemaFrame, SCHEMA_HEADERS, withSchemaFrame } from '#broker/serde/schema-frame'
import { isVendorKey } from '#broker/serde/vendor-frame'
import type { CompressionName } from '#broker/wire/compression/codec'
import type { RecordHeader } from '#broker/wire/record'
import { encodeBatch } from '#broker/wire/record-batch-records'
import { advice, approximate, type Caveat } from '#contract/caveat'
import type { SchemaMapping, TopicTarget } from '#contract/copy'
import { describeFormat } from '#contract/payload-formats'
import { PARTITIONERS } from '../shared/cluster/key-partition.ts'
import { openRegistry } from '../shared/payloads/open-registry.ts'
import { decodeAs, isUtf8 } from '../shared/payloads/payload-format.ts'
import { SchemaDecoders } from '../shared/payloads/schema-decoders.ts'
import type { PayloadPart } from '../shared/payloads/schema-payload.ts'
import type { TopicFitter } from '../shared/payloads/topic-fitter.ts'
import type { Cell } from './files/file-rows.ts'
import { BINARY_VALUES_NOTE } from './files/file-source.ts'
import { fitSchema } from './files/fit-schema.ts'
import { chooseImportFormat, encodeInFormat, type ImportFormat, isPayload } from './files/import-format.ts'
import { type Encoding, loadEncodings } from './files/load-encodings.ts'
import type { PayloadReader } from './payload-reader.ts'
import { RowPlacer, type TargetRecord } from './row-placer.ts'
import { SchemaMapper } from './schema-mapper.ts'
import { BadRecordError, LoadNeeded, PARTS, type SourceRecord } from './source-record.ts'
import type { TopicFacts } from './target-topic.ts'

/** More than the size of a batch header and of a record without its key, value and headers. */
const BATCH_OVERHEAD_BYTES = 128
const INT64_BYTES = 8
const NO_HEADERS: readonly RecordHeader[] = []

export interface ConverterOptions {
  readonly plainParts?: readonly PayloadPart[] | undefined
  readonly target: TopicTarget
  readonly topic: Omit<TopicFacts, 'topicId'>
  readonly partitioning: 'same' | 'key'
  readonly compression: CompressionName
  readonly payloads: PayloadReader
  readonly registry: RegistryEndpoint | null
  /** If true, schema ids need no mapping. */
  readonly isSameRegistry: boolean
  /** Of the target, for its associations. */
  readonly findClusterId: () => Promise<string | null | undefined>
  readonly isDryRun: boolean
  /** Completes the rows of a file without partitions as the target's own producers would. An export stays as it is. */
  readonly fitter: TopicFitter | null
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
  /** True if a record had a schema that the target's registry cannot get, because the target has none. */
  hasUnmappedSchemas = false
  /** True if a record has kept an id of AWS Glue or Apicurio. */
  hasVendorIds = false
  readonly #options: ConverterOptions
  readonly #targetSchemas: SchemaDecoders | null
  readonly #mapper: SchemaMapper | null
  readonly #placer: RowPlacer | null
  readonly #readsSchemas: boolean
  readonly #encodings = new Map<PayloadPart, readonly Encoding[]>()
  /** Only in a dry run. */
  readonly #encodedTexts = new WeakMap<Uint8Array, () => string>()
  readonly #formats: Readonly<Record<PayloadPart, ImportFormat | null>>
  /** The parts whose text was encoded in the format of the topic, which the user may have selected long ago. */
  readonly #formatCaveats = new Map<PayloadPart, Caveat>()
  readonly #limits
  readonly #notes = new Set<string>()
  #hasExpiredRecords = false

  constructor(options: ConverterOptions) {
    const { target, payloads, isDryRun, isSameRegistry, topic } = options
    const registry = options.registry && target.schemas === 'map' ? openRegistry(options.registry) : null
    const source = payloads.schemas
    this.#options = options
    this.#formats = { key: chooseImportFormat(target, 'key'), value: chooseImportFormat(target, 'value') }
    this.#targetSchemas = registry && new SchemaDecoders(registry, systemRuntime.clock)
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
    const { fitter, client, signal } = options
    this.#placer =
      fitter && new RowPlacer(fitter, { client, signal, topic: target.topic, schemas: this.#targetSchemas })
    const warnsOfSchemas = isDryRun && target.schemas === 'map' && registry === null
    this.#readsSchemas =
      target.schemas === 'json' || (source !== null && (this.#mapper !== null || warnsOfSchemas))
    const checksTime = topic.configs['message.timestamp.type'] !== 'LogAppendTime'
    const limitOf = (name: string) => Number(topic.configs[name] ?? Number.POSITIVE_INFINITY)
    const timeLimitOf = (side: string) =>
      checksTime
        ? Math.min(
            limitOf(`message.timestamp.${side}.max.ms`),
            limitOf('message.timestamp.difference.max.ms'),
          )
        : Number.POSITIVE_INFINITY
    const expires = checksTime && topic.configs['cleanup.policy'] !== 'compact' && limitOf('retention.ms') > 0
    this.#limits = {
      retainedFromMs: expires ? systemRuntime.clock.nowMs() - limitOf('retention.ms') : 0,
      maxBytes: limitOf('max.message.bytes'),
      needsKey: topic.configs['cleanup.policy']?.includes('compact') === true,
      earliestMs: systemRuntime.clock.nowMs() - timeLimitOf('before'),
      afterMs: timeLimitOf('after'),
      startedAtMs: systemRuntime.clock.nowMs(),
    }
  }

  get mapper(): SchemaMapper | null {
    return this.#mapper
  }

  /** Describes all converted records, so a run also reports what the sample of its plan did not show. */
  get caveats(): Caveat[] {
    const caveats = [...(this.#mapper?.notes ?? []), ...this.#notes].map((note) =>
      approximate('converted', note),
    )
    caveats.push(...this.#formatCaveats.values(), ...(this.#options.fitter?.caveats ?? []))
    if (this.#hasExpiredRecords)
      caveats.push(
        approximate(
          'risk',
          `Some records are older than the retention of ${this.#options.target.topic}, so the broker can delete them at any time. Use the current time to keep them.`,
        ),
      )
    return caveats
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
    const parts: PayloadPart[] = []
    // After a failure, the run asks again if it needs the subject, and reports the error.
    for (const part of PARTS)
      if ((await this.#loadEncodings(part).catch(() => undefined))?.length === 0) parts.push(part)
    return parts
  }

  /** Warns of the target's write rules if records keep their own schemas, which nothing compares with them. */
  async listRuleWarnings(): Promise<string[]> {
    const { isSameRegistry, target } = this.#options
    if (!isSameRegistry) return []
    const subject = target.subject ?? `${target.topic}-value`
    // Such a copy needs no registry, so it does not fail with one.
    const latest = await this.#targetSchemas?.registry.version(subject, 'latest').catch(() => undefined)
    return listWriteRules(latest?.schema ?? {})
      .filter(({ name }) => !target.ignoreRules?.includes(name))
      .map(
        ({ name, type }) =>
          `${subject} has the write rule ${name} (${type}), which a copy does not execute. A field that is clear text in the source stays so.`,
      )
  }

  /** Returns what a consumer reads in a part that `convert` has encoded from text. Null for any other part. */
  readEncoded(record: TargetRecord, part: PayloadPart): string | null {
    const bytes = record[part]
    return (bytes && this.#encodedTexts.get(bytes)?.()) ?? null
  }

  /** Completes the results of `convert`, in the order in which they are written. */
  async place(records: readonly TargetRecord[]): Promise<void> {
    await this.#placer?.place(records)
  }

  /** @throws BadRecordError; LoadNeeded. */
  readonly convert = (record: SourceRecord): TargetRecord => {
    const headers = record.headerCount === 0 ? NO_HEADERS : record.headers()
    const content: Content = { key: record.key(), value: record.value(), headers }
    if (this.#readsSchemas || record.details !== null)
      for (const part of PARTS) this.#convertPart(record, part, content)
    const { key, value } = content
    const { target } = this.#options
    if (key === null && this.#limits.needsKey)
      throw new BadRecordError(`${target.topic} is compacted, so each record needs a key.`)
    const partition = this.#choosePartition(record, content)
    this.#checkSize(content)
    this.#noteForeignId(record, value)
    const keyInput = value === null ? this.#describeKey(record, key) : null
    if (target.timestamps === 'now' || record.details?.hasNoTimestamp === true)
      return { key, value, headers: content.headers, partition, ...keyInput }
    this.#checkTimestamp(Number(record.timestampMs))
    this.#hasExpiredRecords ||= record.timestampMs >= 0 && record.timestampMs < this.#limits.retainedFromMs
    return { key, value, headers: content.headers, partition, timestampMs: record.timestampMs, ...keyInput }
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

  /** An id that Loupe cannot map can name another schema in the target. A large Int64 only begins like an id. */
  #noteForeignId({ details }: SourceRecord, value: Buffer | null): void {
    if (this.#targetSchemas === null || value?.[0] !== 0 || value.length === INT64_BYTES) return
    const lacksRegistry = this.#options.payloads.schemas === null
    if (!(lacksRegistry || details?.cells?.value?.isBase64) || readSchemaFrame(value) === null) return
    this.#notes.add(
      lacksRegistry
        ? 'Some values seem to have schema ids, but the source has no schema registry. The ids stay as they are, and can name other schemas in the target. Add the registry to the source.'
        : BINARY_VALUES_NOTE,
    )
  }

  #convertPart(record: SourceRecord, part: PayloadPart, content: Content): void {
    const { payloads, target } = this.#options
    const bytes = content[part]
    if (bytes === null) return
    if (record.details?.isText?.[part] === true) {
      const cell = record.details.cells?.[part] ?? null
      const chosen = this.#formats[part]
      if (chosen !== null) {
        const keepsBytes = bytes.length === 0 || (record.partition !== null && isPayload(bytes, chosen))
        if (!keepsBytes) content[part] = this.#encodeInFormat(bytes, chosen, { part, cell })
        return
      }
      const encoded = this.#encodeText(bytes, part, cell)
      content[part] = encoded
      const { fitter } = this.#options
      if (fitter === null || record.partition !== null || encoded !== bytes || target.schemas !== 'map')
        return
      if (fitter.isPlain) return
      const text = bytes.toString()
      content.headers = fitter.completeHeaders(text, part, content.headers)
      const fitted = fitter.encodeText(text, part)
      if (Buffer.isBuffer(fitted)) content[part] = fitted
      else fitter.reportMisfit(part, fitted.message)
      return
    }
    if (!this.#readsSchemas) return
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
    if (isVendorKey(payload.key)) {
      this.hasVendorIds = true
      return
    }
    const id = this.#mapper?.targetId(payload.key, part)
    if (id === undefined) this.hasUnmappedSchemas = true
    else if (!payload.isInHeader) content[part] = withSchemaFrame(id, payload.bytes)
    else
      content.headers = content.headers.map(({ key, value }) => ({
        key,
        value:
          key === headerName && value !== null
            ? withSchemaFrame(id, value.subarray(readSchemaFrame(value)?.sizeBytes))
            : value,
      }))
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
        this.#notes.add(
          `The target has no subject ${subject}, so text is written without a schema. Check the name and the registry.`,
        )
      return bytes
    }
    const results = encodings.map((encoding) => fitSchema(bytes.toString(), cell, encoding))
    const [first, second] = results.filter((result) => Buffer.isBuffer(result))
    if (second !== undefined)
      this.#notes.add(
        `Some rows fit several types of ${this.#options.target.topic}. They get the one that it has had most recently.`,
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
    return schemas === null ? Promise.resolve([]) : loadEncodings(part, { ...this.#options, schemas })
  }

  #choosePartition({ partition, details }: SourceRecord, { key }: Content): number | null {
    const { partitioning, topic, target, fitter } = this.#options
    const { partitionCount } = topic
    const samePartition = details?.targetPartition ?? partition
    const chosen = target.partitioner ?? 'murmur2'
    if (partitioning === 'key' || samePartition === null) {
      // `place` chooses for the rows of a file.
      if (key !== null) return fitter === null ? PARTITIONERS[chosen](key, partitionCount) : null
      return samePartition === null ? null : samePartition % partitionCount // keeps the order of records without a key
    }
    if (samePartition < partitionCount) return samePartition
    throw new BadRecordError(
      `${target.topic} has no partition ${samePartition}. Partition by key, or add partitions.`,
    )
  }

  #checkSize(content: Content): void {
    const { maxBytes } = this.#limits
    if (sizeOf(content) + BATCH_OVERHEAD_BYTES <= maxBytes) return
    const { compression, target } = this.#options
    const sizeBytes = encodeBatch({ records: [{ ...content, timestampMs: 0 }], compression }).length
    if (sizeBytes > maxBytes)
      throw new BadRecordError(
        `The record needs ${sizeBytes} bytes, but max.message.bytes of ${target.topic} is ${maxBytes}.`,
      )
  }

  #checkTimestamp(timestampMs: number): void {
    const { earliestMs, afterMs, startedAtMs } = this.#limits
    const isLate = timestampMs > startedAtMs + afterMs && timestampMs > systemRuntime.clock.nowMs() + afterMs
    if (timestampMs === -1 || !(isLate || timestampMs < earliestMs)) return
    throw new BadRecordError(
      `The timestamp is outside message.timestamp.${isLate ? 'after' : 'before'}.max.ms of ${this.#options.target.topic}. Use the current time instead.`,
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
