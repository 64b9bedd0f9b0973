/** Reads records of any cluster. In the app, this runs in the reader thread, because decoding and filtering are CPU-intensive. */

import type { Clock, Random } from '#broker/base'
import { type FoundRecord, type KafkaClient, type RecordAddress, readRecord } from '#broker/client'
import { Masker } from '#broker/data/masking'
import { int64ToJson } from '#broker/protocol'
import type { ImplementsArea } from '#contract/define'
import { AppError } from '#contract/errors'
import {
  MAX_LOADED_HEADERS,
  type RecordDetail,
  type ScanInput,
  type TopicsScan,
} from '#contract/kafka/messages'
import { type PayloadFormats } from '#contract/payload-formats'
import { toTopicsScan } from '#logic/records/scan-topics'
import { toValueLines } from '#logic/records/value-lines'
import {
  type ClusterAddress,
  logIn,
  toAppError,
  watchBypass,
  withAppErrors,
} from '../../engines/cluster/index.ts'
import type { SchemaDecoders } from '../../engines/decode/index.ts'
import { createPlaceholderMasker } from '../../engines/mask/index.ts'
import {
  createRowWithBytes,
  createValueRowMaker,
  HEADER_ROW_CREATORS,
  headersSizeBytes,
  isExportRow,
  limitWideValues,
  listFieldsOfMessage,
  maskHeader,
  openScanSource,
  readTopics,
  type ScanOptions,
  type SpareThreads,
  scan,
  scanTailLast,
  splitPayload,
  toExportRow,
  toPayload,
} from '../../engines/read/index.ts'
import type { GetCall, readerContract } from './reader-contract.ts'
import { createPayloadReader } from './record-payload.ts'
import { rehearseRead } from './rehearse-read.ts'

export interface RecordsServiceOptions {
  readonly clock: Clock
  readonly random: Random
  /** Returns the client for a cluster. Clients are cached by address. */
  readonly clientFor: (address: ClusterAddress) => KafkaClient
  /** Returns the schema decoders for a cluster, or null if it has no schema registry. */
  readonly schemasFor: (address: ClusterAddress, topic: string | undefined) => SchemaDecoders | null
  readonly spareThreads?: SpareThreads
}

export type RecordsService = ImplementsArea<typeof readerContract.records>

/** The screen shows one mask for all values, which is easier to read. */
function createMasker({ masking, isAssistant, placeholderKey }: ClusterAddress): Masker | null {
  if (masking === undefined) return null
  return isAssistant ? createPlaceholderMasker(masking, placeholderKey) : new Masker(masking)
}

export function createRecordsService(options: RecordsServiceOptions): RecordsService {
  const dependenciesFor = (address: ClusterAddress, topic?: string) => ({
    isRemote: address.linkId !== undefined,
    client: options.clientFor(address),
    schemas: options.schemasFor(address, topic),
    masker: createMasker(address),
    isAssistant: address.isAssistant === true,
    untaggedMasker: address.isAssistant
      ? address.masking && createPlaceholderMasker(address.masking, undefined)
      : undefined,
  })
  const scanOptionsFor = (address: ClusterAddress, input: ScanInput | TopicsScan, signal: AbortSignal) => ({
    ...options,
    ...dependenciesFor(address),
    ...openScanSource(options.clientFor(address), { address, input, clock: options.clock }),
    listBypassCaveats: watchBypass(
      options.clientFor(address),
      toTopicsScan(input).topics.map(({ topic }) => topic),
      options.clock,
    ),
    input,
    signal,
  })
  const scanWith = (
    address: ClusterAddress,
    input: ScanInput | TopicsScan,
    own: Pick<ScanOptions, 'signal' | 'toRow'>,
  ) => scanTailLast(input, (each) => scan({ ...scanOptionsFor(address, each, own.signal), ...own }))
  const read: RecordsService['read'] = async function* ({ input, ...address }, { signal }) {
    try {
      const toRow = input.includesBytes ? createRowWithBytes(address.masking !== undefined) : toExportRow
      for await (const event of scanWith(address, input, { signal, toRow }))
        yield event.type === 'records'
          ? {
              ...event,
              records: event.records
                .filter(isExportRow)
                .map((row) => ({ ...row, headers: [...row.headers] })),
            }
          : event
    } catch (error) {
      if (!signal.aborted) throw toAppError(error, describeRead(input))
    }
  }
  let hasRehearsed = false
  return {
    logIn: async (address, { signal }) => {
      if (!hasRehearsed) rehearseRead()
      hasRehearsed = true
      await logIn(options.clientFor(address), signal)
      return {}
    },
    scan: async function* ({ input, ...address }, { signal }) {
      try {
        const events = scanWith(address, input, { signal })
        yield* input.readsWideValues ? limitWideValues(events, input) : events
      } catch (error) {
        if (!signal.aborted) throw toAppError(error, describeRead(input))
      }
    },
    read,
    readTopics: ({ inputs, ...address }, context) =>
      readTopics(inputs, {
        ...context,
        clock: options.clock,
        read: (input, signal) => read({ ...address, input }, { ...context, signal }),
      }),
    readLines: async function* ({ input, ...address }, { signal }) {
      try {
        const toRow = createValueRowMaker(input, { isMasked: address.masking !== undefined })
        for await (const event of scanWith(address, input, { signal, toRow }))
          yield event.type === 'records' ? toValueLines(event.records) : event
      } catch (error) {
        if (!signal.aborted) throw toAppError(error, describeRead(input))
      }
    },
    readRows: async function* ({ input, content, ...address }, { signal }) {
      try {
        const cluster = content === 'bytes' ? { ...address, masking: undefined } : address
        const toRow = HEADER_ROW_CREATORS[content]
        for await (const event of scanWith(cluster, input, { signal, toRow }))
          yield event.type === 'records' ? { ...event, records: event.records.filter(isExportRow) } : event
      } catch (error) {
        if (!signal.aborted) throw toAppError(error, describeRead(input))
      }
    },
    fields: async ({ schemaKey, names, topic, ...address }) => {
      const decoder = await options.schemasFor(address, topic)?.load(schemaKey)
      if (decoder === undefined || 'reason' in decoder)
        throw new AppError('unsupported', decoder?.reason ?? 'The connection has no schema registry.')
      return listFieldsOfMessage(decoder, names)
    },
    get: ({ address, formats, ...cluster }, { signal }) =>
      withAppErrors(`Reading ${formatRecordAddress(address)}`, async () => {
        const { client, schemas, masker } = dependenciesFor(cluster, address.topic)
        return readDetail(client, address, { runtime: options, signal, formats, schemas, masker })
      }),
    readValue: async function* ({ address, formats, ...cluster }, { signal }) {
      const payload = await withAppErrors(`Reading ${formatRecordAddress(address)}`, async () => {
        const { record } = await findRecord(options.clientFor(cluster), address, { runtime: options, signal })
        const { schemas, masker } = dependenciesFor(cluster, address.topic)
        const payloadReader = await createPayloadReader(record, {
          topic: address.topic,
          formats,
          schemas,
          masker,
        })
        return payloadReader.readWhole('value')
      })
      yield* splitPayload(payload)
    },
  }
}

function describeRead(input: ScanInput | TopicsScan): string {
  const { topics } = toTopicsScan(input)
  return `Reading ${topics.length === 1 ? topics[0]?.topic : `${topics.length} topics`}`
}

const formatRecordAddress = ({ topic, partition, offset }: RecordAddress) => `${topic}-${partition}@${offset}`

interface ReadOptions {
  readonly runtime: Pick<RecordsServiceOptions, 'clock' | 'random'>
  readonly signal: AbortSignal
}

/** @throws AppError with code `not-found`, or KafkaError. */
async function findRecord(
  client: KafkaClient,
  address: GetCall['address'],
  options: ReadOptions,
): Promise<FoundRecord> {
  const foundRecord = await readConfirmedRecord(client, address, options)
  const { timestampMs } = address
  if (
    foundRecord !== null &&
    timestampMs !== undefined &&
    int64ToJson(foundRecord.record.timestampMs) !== timestampMs
  )
    throw new AppError(
      'not-found',
      `This record no longer exists. ${address.topic}-${address.partition} was restored or truncated, and now has a different record at offset ${address.offset}.`,
    )
  if (foundRecord !== null) return foundRecord
  throw new AppError(
    'not-found',
    `${address.topic}-${address.partition} has no record at offset ${address.offset}. The record was deleted or removed by compaction, or it does not exist yet.`,
  )
}

/** Each attempt waits a second for a record beyond the end, so together they outlast an election. */
const MAX_FOLLOWER_ATTEMPTS = 10

/** A follower hides the newest records until a leader confirms them, so its answer does not prove that a record is missing. */
async function readConfirmedRecord(
  client: KafkaClient,
  address: RecordAddress,
  options: ReadOptions,
): Promise<FoundRecord | null> {
  for (let attempt = 0; attempt < MAX_FOLLOWER_ATTEMPTS; attempt += 1) {
    const startMs = options.runtime.clock.nowMs()
    const foundRecord = await readRecord(client, address, options)
    if (foundRecord !== null || client.findBypass([address.topic], startMs).brokerIds.length === 0)
      return foundRecord
  }
  throw new AppError(
    'broker-error',
    `The leader of ${address.topic}-${address.partition} does not answer, and its follower has no confirmed record at offset ${address.offset}.`,
  )
}

/** @throws The same errors as `findRecord`. */
async function readDetail(
  client: KafkaClient,
  address: GetCall['address'],
  options: ReadOptions & {
    readonly formats: PayloadFormats
    readonly schemas: SchemaDecoders | null
    readonly masker: Masker | null
  },
): Promise<RecordDetail> {
  const { topic, partition, offset } = address
  const { record, batch, topicId } = await findRecord(client, address, options)
  const key = record.key()
  const value = record.value()
  const headers = record.headers()
  const omittedHeaderCount = headers.length - MAX_LOADED_HEADERS
  const payloadReader = await createPayloadReader(record, { topic, ...options })
  return {
    topic,
    topicId,
    partition,
    offset,
    timestampMs: int64ToJson(record.timestampMs),
    timestampType: batch.timestampType === 'LogAppendTime' ? 'logAppendTime' : 'createTime',
    leaderEpoch: batch.partitionLeaderEpoch,
    compression: batch.compression,
    producerId: int64ToJson(batch.producerId),
    isTransactional: batch.isTransactional,
    sizeBytes: (key?.length ?? 0) + (value?.length ?? 0) + headersSizeBytes(record),
    key: await payloadReader.readWhole('key'),
    value: await payloadReader.readPrefix('value'),
    headers: headers.slice(0, MAX_LOADED_HEADERS).map((header) => ({
      key: header.key,
      value: maskHeader(header.key, toPayload(header.value), options.masker),
    })),
    ...(omittedHeaderCount > 0 ? { omittedHeaderCount } : {}),
  }
}
