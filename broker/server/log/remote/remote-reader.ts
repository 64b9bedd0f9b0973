/** Reads the remote part of logs, by offset and by timestamp. Every object is checked against its checksum. */

import { assert, type Clock, MIB } from '../../../base/index.ts'
import {
  allocateUnpooled,
  crc32c,
  forEachRecord,
  type Int64,
  int64FromJson,
  KafkaError,
  maxInt64,
  readBatchHeader,
  splitBatches,
} from '../../../protocol/index.ts'
import type { ReadOptions, ReadResult, TimestampedOffset } from '../log-types.ts'
import type { PartitionLog } from '../partition-log.ts'
import { EMPTY_READ_RESULT } from '../segments/segment-reads.ts'
import type { RemoteSpan } from './log-tiers.ts'
import { type CacheEntry, ObjectCache } from './object-cache.ts'
import {
  type Chunk,
  chunkName,
  type Manifest,
  manifestName,
  type OffsetRange,
  partitionPrefix,
  type RemoteSegment,
} from './remote-segment.ts'
import type { RemoteStore } from './remote-store.ts'
import { unsealJson } from './sealed-json.ts'
import { listSegments, skipDeletedSegments } from './stored-segments.ts'

const CHUNK_CACHE_BYTES = 64 * MIB
const MANIFEST_CACHE_BYTES = 16 * MIB

/** The outcome of loading an object of the segment that ends at `endOffset`. */
export interface LoadOutcome {
  readonly key: string
  readonly endOffset: number
  readonly sizeBytes: number
  readonly error: KafkaError | null
}

interface RemoteReaderOptions {
  readonly clock: Clock
  readonly store: RemoteStore
  readonly onLoad: (log: PartitionLog, outcome: LoadOutcome) => void
  /** Called when a read that returned nothing is worth repeating. */
  readonly onReadable: (log: PartitionLog) => void
  readonly onFatal: (error: unknown) => void
}

interface RemoteObject<Value> {
  readonly log: PartitionLog
  readonly segment: RemoteSegment
  readonly key: string
  readonly cache: ObjectCache<Value>
  readonly decode: (bytes: Buffer) => Value
}

/** Methods fail with KAFKA_STORAGE_ERROR if the store fails, and CORRUPT_MESSAGE for a missing or damaged object. */
export class RemoteReader {
  readonly #options: RemoteReaderOptions
  readonly #manifests: ObjectCache<Manifest>
  readonly #chunks: ObjectCache<Buffer>
  readonly #watchedEntries = new WeakSet<object>()

  constructor(options: RemoteReaderOptions) {
    this.#options = options
    this.#manifests = new ObjectCache(options.clock, MANIFEST_CACHE_BYTES)
    this.#chunks = new ObjectCache(options.clock, CHUNK_CACHE_BYTES)
  }

  /** Returns whole batches from the cache. If they are not there, starts to load them and returns no records. */
  read(log: PartitionLog, options: ReadOptions): ReadResult {
    const { fetchOffset } = options
    const span = remoteSpans(log).find(({ endOffset }) => fetchOffset < endOffset)
    if (span === undefined || span.baseOffset > fetchOffset) {
      const error = new KafkaError(
        'CORRUPT_MESSAGE',
        `The remote segment with offset ${fetchOffset} is missing`,
      )
      this.#options.onLoad(log, {
        key: '',
        endOffset: span?.baseOffset ?? log.tiers.localStartOffset,
        sizeBytes: 0,
        error,
      })
      throw error
    }
    const chunks = this.#request(this.#manifest(log, span.segment))?.().chunks
    if (chunks === undefined) return EMPTY_READ_RESULT
    const index = chunks.findIndex(({ endOffset }) => fetchOffset < endOffset)
    const [chunk, nextChunk] = [chunks[index], chunks[index + 1]]
    assert(chunk !== undefined, 'the chunks contain all offsets of their segment')
    const bytes = this.#request(this.#chunk(log, span.segment, [index, chunk]))?.()
    if (bytes === undefined) return EMPTY_READ_RESULT
    if (nextChunk !== undefined) this.#request(this.#chunk(log, span.segment, [index + 1, nextChunk]))
    const upperBoundOffset = Math.min(options.upperBoundOffset, span.endOffset)
    const { records, firstOffset, endOffset } = sliceBatches(bytes, { ...options, upperBoundOffset })
    const abortedTransactions = chunk.aborted
      .filter(([, first, last]) => last >= fetchOffset && first < endOffset)
      .map(([producerId, first]) => ({ producerId: int64FromJson(producerId), firstOffset: first }))
    return { records, firstOffset, abortedTransactions }
  }

  /** Returns the first record of the remote part whose timestamp is at least `timestampMs`, or null. */
  async findByTimestamp(log: PartitionLog, timestampMs: Int64): Promise<TimestampedOffset | null> {
    for (const span of remoteSpans(log)) {
      const { maxTimestampMs, maxTimestampOffset: offset } = span.segment
      if (maxTimestampMs < timestampMs) continue
      if (maxTimestampMs === timestampMs && containsNewestRecord(span))
        return { offset, timestampMs, leaderEpoch: log.leaderEpochOf(offset) }
      for (const entry of await this.#chunksOf(log, span)) {
        if (int64FromJson(entry[1].maxTimestampMs) < timestampMs) continue
        const bytes = await this.#load(this.#chunk(log, span.segment, entry))
        for (const record of recordsOf(bytes, span, timestampMs)) return record
      }
    }
    return null
  }

  /** Returns the first record with the largest timestamp in the remote part, or null if that is below `minMs`. */
  async findMaxTimestamp(log: PartitionLog, minMs: Int64): Promise<TimestampedOffset | null> {
    let maxMs: Int64 = -1
    for (const span of remoteSpans(log)) {
      if (span.segment.maxTimestampMs >= minMs) maxMs = maxInt64(maxMs, await this.#maxTimestampOf(log, span))
    }
    return maxMs < minMs ? null : this.findByTimestamp(log, maxMs)
  }

  loadManifest(log: PartitionLog, segment: RemoteSegment): Promise<Manifest> {
    return this.#load(this.#manifest(log, segment))
  }

  /** Releases the objects that nobody reads, and returns how many remain. */
  evict(): number {
    return this.#manifests.evict() + this.#chunks.evict()
  }

  async #maxTimestampOf(log: PartitionLog, span: RemoteSpan): Promise<Int64> {
    if (containsNewestRecord(span)) return span.segment.maxTimestampMs
    let maxMs: Int64 = -1
    for (const entry of await this.#chunksOf(log, span)) {
      if (contains(span, entry[1])) {
        maxMs = maxInt64(maxMs, int64FromJson(entry[1].maxTimestampMs))
        continue
      }
      const bytes = await this.#load(this.#chunk(log, span.segment, entry))
      for (const { timestampMs } of recordsOf(bytes, span, maxMs)) maxMs = maxInt64(maxMs, timestampMs)
    }
    return maxMs
  }

  async #chunksOf(log: PartitionLog, span: RemoteSpan): Promise<[number, Chunk][]> {
    const { chunks } = await this.loadManifest(log, span.segment)
    return [...chunks.entries()].filter(
      ([, chunk]) => chunk.endOffset > span.baseOffset && chunk.baseOffset < span.endOffset,
    )
  }

  #manifest(log: PartitionLog, segment: RemoteSegment): RemoteObject<Manifest> {
    const key = partitionPrefix(log, 'manifests') + manifestName(segment)
    // The cast is safe, because the version and the checksum match.
    const decode = (bytes: Buffer) => unsealJson(bytes, this.#options.store.describe(key)) as Manifest
    return { log, segment, key, cache: this.#manifests, decode }
  }

  #chunk(log: PartitionLog, segment: RemoteSegment, [index, chunk]: [number, Chunk]): RemoteObject<Buffer> {
    const key = partitionPrefix(log, 'chunks') + chunkName(segment, index)
    const decode = (bytes: Buffer) => {
      if (crc32c(bytes) === chunk.crc) return bytes
      throw new KafkaError('CORRUPT_MESSAGE', `${this.#options.store.describe(key)} is damaged`)
    }
    return { log, segment, key, cache: this.#chunks, decode }
  }

  /** Does not queue a load, because a fetch of many partitions would evict its own chunks before it reads them. */
  #request<Value>(object: RemoteObject<Value>): CacheEntry<Value>['result'] {
    if (object.cache.isBusy && !object.cache.has(object.key)) return null
    const entry = this.#entryOf(object)
    if (entry.result === null && !this.#watchedEntries.has(entry)) {
      this.#watchedEntries.add(entry)
      entry.settled.then(() => this.#options.onReadable(object.log)).catch(this.#options.onFatal)
    }
    return entry.result
  }

  async #load<Value>(object: RemoteObject<Value>): Promise<Value> {
    const entry = this.#entryOf(object)
    await entry.settled
    assert(entry.result !== null, 'a settled entry has a result')
    return entry.result()
  }

  #entryOf<Value>({
    log,
    segment: { endOffset },
    key,
    cache,
    decode,
  }: RemoteObject<Value>): CacheEntry<Value> {
    const { store, onLoad } = this.#options
    return cache.get(key, async () => {
      try {
        const bytes = await store.get(key)
        const value = decode(bytes)
        onLoad(log, { key, endOffset, sizeBytes: bytes.length, error: null })
        return { value, sizeBytes: bytes.length }
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        // Retention on another broker may have deleted the object. The client then retries, and is out of range.
        if (error.errorName === 'CORRUPT_MESSAGE') skipDeletedSegments(log, await listSegments(store, log))
        if (endOffset <= log.logStartOffset)
          throw new KafkaError('KAFKA_STORAGE_ERROR', 'The segment has expired', { cause: error })
        onLoad(log, { key, endOffset, sizeBytes: 0, error })
        throw error
      }
    })
  }
}

function remoteSpans({ tiers }: PartitionLog): RemoteSpan[] {
  return tiers.spans(tiers.localStartOffset)
}

function containsNewestRecord({ segment, baseOffset, endOffset }: RemoteSpan): boolean {
  return baseOffset <= segment.maxTimestampOffset && segment.maxTimestampOffset < endOffset
}

function contains(outer: OffsetRange, inner: OffsetRange): boolean {
  return outer.baseOffset <= inner.baseOffset && inner.endOffset <= outer.endOffset
}

function sliceBatches(bytes: Buffer, options: ReadOptions): ReadResult & { readonly endOffset: number } {
  let [start, end, firstOffset, endOffset] = [0, 0, -1, -1]
  while (end < bytes.length) {
    const { baseOffset, lastOffset, sizeBytes } = readBatchHeader(bytes, end)
    if (lastOffset < options.fetchOffset) start += sizeBytes
    else {
      const fits = end + sizeBytes - start <= options.maxBytes || (end === start && options.minOneMessage)
      if (!fits || lastOffset >= options.upperBoundOffset) break
      if (end === start) firstOffset = baseOffset
      endOffset = lastOffset + 1
    }
    end += sizeBytes
  }
  // A copy, so that the limit on unsent responses counts these bytes.
  const records = (options.allocate ?? allocateUnpooled)(end - start)
  bytes.copy(records, 0, start, end)
  return { records, firstOffset, endOffset }
}

/** Yields the records of a chunk that are in `range` and have a timestamp of at least `minMs`. */
function* recordsOf(bytes: Buffer, range: OffsetRange, minMs: Int64): Generator<TimestampedOffset> {
  for (const header of splitBatches(bytes, 'strict')) {
    if (header.maxTimestampMs < minMs) continue
    const records: TimestampedOffset[] = []
    forEachRecord(bytes, header, ({ offset, timestampMs }) => {
      if (timestampMs >= minMs && offset >= range.baseOffset && offset < range.endOffset)
        records.push({ offset, timestampMs, leaderEpoch: header.partitionLeaderEpoch })
      return true
    })
    yield* records
  }
}
