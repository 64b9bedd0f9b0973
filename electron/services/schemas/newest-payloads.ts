/** Reads the keys or values of the newest records of a topic. */

import { type Clock, MIB, type Random } from '#broker/base'
import { type KafkaClient, type PartitionReader, planRanges, pollRanges } from '#broker/client'
import type { RecordView, SchemaIdOrGuid } from '#broker/protocol'
import { AppError } from '#contract/errors'
import { isRefusal } from '../../engines/cluster/index.ts'
import { findSchemaPayload, type PayloadPart } from '../../engines/decode/index.ts'

/** The `maxWaitMs` of each fetch request. */
const FETCH_WAIT_MS = 100

/** A partition that cannot be read for this long is skipped. */
const MAX_FAILURE_MS = 5_000

/** A chunk is complete when its payloads reach this total size. The last payload can exceed the limit. */
const MAX_CHUNK_BYTES = 8 * MIB

/** The key or value of a record. */
export interface RecordPayload {
  /** The schema id or GUID, or null if the payload has no schema. */
  readonly schemaIdOrGuid: SchemaIdOrGuid | null
  /** The payload without the schema id prefix. */
  readonly bytes: Buffer
}

export interface NewestPayloadsOptions {
  readonly client: KafkaClient
  readonly runtime: { readonly clock: Clock; readonly random: Random }
  readonly topic: string
  /** Whether to read keys or values. If null, both are read. */
  readonly part: PayloadPart | null
  /** Maximum number of records, divided evenly among the partitions. */
  readonly recordCount: number
  readonly signal: AbortSignal
}

/**
 * Yields the payloads in chunks, as they arrive. Null keys and values are skipped.
 * @throws AppError with code `not-found` if the topic does not exist.
 */
export async function* readNewestPayloads(
  options: NewestPayloadsOptions,
): AsyncGenerator<readonly RecordPayload[]> {
  const { client, runtime, topic, recordCount, signal } = options
  const { topics } = await client.metadata({ topics: [topic], fresh: true, signal })
  const { error, partitions = [] } = topics.get(topic) ?? {}
  if (isRefusal(error)) throw error
  if (partitions.length === 0) throw new AppError('not-found', `The topic ${topic} does not exist.`)
  const plan = await planRanges(
    client,
    { topic, partitions, start: { type: 'earliest' }, end: { type: 'latest' }, isolation: 'readCommitted' },
    { signal },
  )
  const nonEmptyRanges = plan.ranges.filter(({ from, to }) => to > from)
  const recordsPerPartition = Math.max(1, Math.floor(recordCount / Math.max(1, nonEmptyRanges.length)))
  const ranges = nonEmptyRanges.slice(0, recordCount).map(({ partition, from, to }) => ({
    topic,
    partition,
    from: Math.max(from, to - recordsPerPartition),
    to,
  }))
  const polls = pollRanges(client, ranges, {
    runtime,
    signal,
    isolation: 'readCommitted',
    maxWaitMs: FETCH_WAIT_MS,
    maxFailureMs: MAX_FAILURE_MS,
    outOfRange: 'continue',
    onFailure: (_partition, { isPermanent }) => (isPermanent ? 'skip' : 'retry'),
  })
  for await (const readers of polls) {
    const chunk = readChunk(readers, options.part)
    if (chunk.length > 0) yield chunk
  }
}

/** Reads the records that have arrived. */
function readChunk(readers: readonly PartitionReader[], part: PayloadPart | null): readonly RecordPayload[] {
  const payloads: RecordPayload[] = []
  let sizeBytes = 0
  for (const partitionReader of readers) {
    partitionReader.read((record) => {
      for (const payload of payloadsOf(record, part)) {
        payloads.push(payload)
        sizeBytes += payload.bytes.length
      }
      return sizeBytes < MAX_CHUNK_BYTES
    })
    if (sizeBytes >= MAX_CHUNK_BYTES) break
  }
  return payloads
}

/** Returns the key or the value of a record, or both if `part` is null. Leaves out a null key or value. */
export function payloadsOf(record: RecordView, part: PayloadPart | null): readonly RecordPayload[] {
  const parts: readonly PayloadPart[] = part === null ? ['value', 'key'] : [part]
  return parts.flatMap((payloadPart) => payloadOf(record, payloadPart) ?? [])
}

function payloadOf(record: RecordView, part: PayloadPart): RecordPayload | null {
  const schemaPayload = findSchemaPayload(record, part)
  if (schemaPayload !== null) return { schemaIdOrGuid: schemaPayload.key, bytes: schemaPayload.bytes }
  const bytes = part === 'key' ? record.key() : record.value()
  return bytes === null ? null : { schemaIdOrGuid: null, bytes }
}
