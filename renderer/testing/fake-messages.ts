import type { AppClient } from '#contract'
import { findJsonValue, readJsonScalar } from '#contract/logic/json-outline'
import type { Payload, RecordFilter, RecordPreview, ScanEvent } from '#contract/messages'
import { nowMs } from '../lib/now.ts'
import type { FakeCluster, FakeTopic } from './fake-cluster.ts'
import type { FakeContext } from './fake-context.ts'
import { sleep } from './fake-stream.ts'
import { requireTopic } from './fake-topics.ts'

const BATCH_SIZE = 50
const WEEK_MS = 7 * 86_400_000

export function fakeMessages({ cluster, simulateRequest }: FakeContext): AppClient['messages'] {
  return {
    scan: async function* (input, options) {
      await simulateRequest(options?.signal)
      if (input.from.type === 'live') yield* streamLiveRecords(cluster, input, options?.signal)
      else yield* streamStoredRecords(cluster, input, options?.signal)
    },
    histogram: async ({ topic, partitions, bucketCount }) => {
      await simulateRequest()
      const scannedPartitions = requireTopic(cluster, topic).partitions.filter(
        ({ partition }) => partitions.length === 0 || partitions.includes(partition),
      )
      const recordCount = scannedPartitions.reduce(
        (sum, { startOffset, endOffset }) => sum + endOffset - startOffset,
        0,
      )
      const weights = Array.from(
        { length: bucketCount },
        (_, bucketIndex) => 1.3 + Math.sin((bucketIndex / bucketCount) * 44),
      )
      const totalWeight = weights.reduce((sum, weight) => sum + weight, 0)
      return {
        fromMs: nowMs() - WEEK_MS,
        toMs: nowMs(),
        counts: weights.map((weight) => Math.round((weight / totalWeight) * recordCount)),
        recordCount,
        missingPartitions: [],
      }
    },
    export: async () => ({ jobId: 'export', filePath: '/home/user/Downloads/orders.ndjson' }),
    partitionOfKey: async () => ({ partition: null, partitioner: null }),
    readValue: async function* ({ topic, partition, offset }) {
      const { value } = createRecordPreview(topic, partition, offset, nowMs())
      yield { ...createPayload(value.kind, value.text), base64: btoa(value.text) }
    },
    get: async ({ topic, partition, offset }) => {
      await simulateRequest()
      const preview = createRecordPreview(topic, partition, offset, nowMs() - 60_000)
      return {
        topic,
        topicId: preview.topicId,
        partition,
        offset,
        timestampMs: preview.timestampMs,
        timestampType: 'createTime',
        leaderEpoch: 4,
        compression: 'lz4',
        producerId: 4_001,
        isTransactional: false,
        sizeBytes: preview.sizeBytes,
        key: createPayload(preview.key.kind, preview.key.text),
        value: createPayload(preview.value.kind, preview.value.text),
        headers: [
          {
            key: 'traceparent',
            value: createPayload('text', '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01'),
          },
          { key: 'source', value: createPayload('text', 'web') },
          { key: 'retry', value: createPayload('null', '') },
          { key: 'note', value: createPayload('empty', '') },
          {
            key: 'digest',
            value: {
              kind: 'binary',
              sizeBytes: 4,
              text: null,
              base64: '3q2+7w==',
              undecodedReason: 'The bytes are not valid UTF-8.',
            },
          },
        ],
      }
    },
  }
}

type ScanInput = Parameters<AppClient['messages']['scan']>[0]
type FakePartition = FakeTopic['partitions'][number]

function partitionsToScan(cluster: FakeCluster, input: ScanInput): readonly FakePartition[] {
  return requireTopic(cluster, input.topic)
    .partitions.filter(
      ({ partition }) => input.partitions.length === 0 || input.partitions.includes(partition),
    )
    .flatMap((fakePartition) => {
      if (input.ranges === undefined) return [fakePartition]
      const range = input.ranges.find(({ partition }) => partition === fakePartition.partition)
      return range === undefined ? [] : [{ ...fakePartition, startOffset: range.from, endOffset: range.to }]
    })
}

async function* streamLiveRecords(
  cluster: FakeCluster,
  input: ScanInput,
  signal: AbortSignal | undefined,
): AsyncGenerator<ScanEvent> {
  const scannedPartitions = partitionsToScan(cluster, input)
  while (signal?.aborted !== true) {
    await sleep(180, signal)
    const partition = scannedPartitions[cluster.random.between(0, scannedPartitions.length - 1)]
    if (partition === undefined) continue
    const record = createRecordPreview(input.topic, partition.partition, partition.endOffset++, nowMs())
    yield { type: 'records', records: [record] }
  }
}

async function* streamStoredRecords(
  cluster: FakeCluster,
  input: ScanInput,
  signal: AbortSignal | undefined,
): AsyncGenerator<ScanEvent> {
  const scannedPartitions = partitionsToScan(cluster, input)
  const startMs = nowMs()
  const records = matchingRecords(scannedPartitions, input, startMs)
  for (let batchStart = 0; batchStart < records.length; batchStart += BATCH_SIZE) {
    await sleep(20, signal)
    yield { type: 'records', records: records.slice(batchStart, batchStart + BATCH_SIZE) }
    yield {
      type: 'progress',
      partitions: scannedPartitions.map(({ partition, startOffset, endOffset }) => ({
        partition,
        fromOffset: startOffset,
        toOffset: endOffset,
        position: endOffset,
        error: null,
        skipped: null,
      })),
      scannedRecords:
        input.filters.length > 0 ? input.limit : Math.min(records.length, batchStart + BATCH_SIZE),
      restScannedRecords: 0,
      undecoded: null,
      matchedRecords: Math.min(records.length, batchStart + BATCH_SIZE),
      scannedBytes: (batchStart + BATCH_SIZE) * 412,
      elapsedMs: nowMs() - startMs,
      rest: unreadRanges(scannedPartitions, input, records.slice(0, batchStart + BATCH_SIZE)),
    }
  }
  const rest = unreadRanges(scannedPartitions, input, records)
  yield { type: 'done', reason: rest.length > 0 ? 'limit' : 'end', rest }
}

function matchingRecords(
  scannedPartitions: readonly FakePartition[],
  input: ScanInput,
  startMs: number,
): readonly RecordPreview[] {
  const limitPerPartition = Math.ceil(input.limit / Math.max(1, scannedPartitions.length))
  return scannedPartitions
    .flatMap(({ partition, startOffset, endOffset }) => {
      const count = Math.min(limitPerPartition, endOffset - startOffset)
      const firstOffset = input.order === 'oldest' ? startOffset : endOffset - count
      return Array.from({ length: count }, (_, index) =>
        createRecordPreview(
          input.topic,
          partition,
          firstOffset + index,
          startMs - (endOffset - firstOffset - index) * 730,
        ),
      )
    })
    .filter((record) => input.filters.every((filter) => matchesFilter(record, filter) !== filter.isNegated))
    .sort((left, right) =>
      input.order === 'newest'
        ? Number(right.timestampMs) - Number(left.timestampMs)
        : Number(left.timestampMs) - Number(right.timestampMs),
    )
    .slice(0, input.limit)
}

/**
 * Returns whether a record matches a filter. Supports only text search and `field = value`, which is enough for page
 * previews.
 */
function matchesFilter(
  { key, value }: RecordPreview,
  { target, value: expectedValue }: RecordFilter,
): boolean {
  if (target.type !== 'field')
    return `${key.text} ${value.text}`.toLowerCase().includes(expectedValue.toLowerCase())
  const span = findJsonValue(value.text, target.path)
  return span !== null && readJsonScalar(value.text, span) === expectedValue
}

/** Returns the offset ranges that the scan has not read. */
function unreadRanges(
  scannedPartitions: readonly FakePartition[],
  input: ScanInput,
  records: readonly RecordPreview[],
): { partition: number; from: number; to: number }[] {
  return scannedPartitions.flatMap(({ partition, startOffset, endOffset }) => {
    const returnedOffsets = records
      .filter((record) => record.partition === partition)
      .map(({ offset }) => offset)
    const range =
      input.order === 'newest'
        ? { partition, from: startOffset, to: Math.min(endOffset, ...returnedOffsets) }
        : {
            partition,
            from: Math.max(startOffset, ...returnedOffsets.map((offset) => offset + 1)),
            to: endOffset,
          }
    return range.from < range.to ? [range] : []
  })
}

export function createRecordPreview(
  topic: string,
  partition: number,
  offset: number,
  timestampMs: number,
): RecordPreview {
  const id = offset * 31 + partition
  const isTombstone = topic.includes('customers') && id % 17 === 0
  const key = `c-${(id % 9_000) + 1_000}`
  const value = `{"orderId":${9_007_199_254_740_000 + id}${id % 10},"customer":"${key}","total":${(id % 400) + 0.1}0,"currency":"EUR","items":[{"sku":"B-${id % 97}","qty":${(id % 4) + 1}}],"gift":${id % 5 === 0},"note":null}`
  return {
    topicId: null,
    partition,
    offset,
    timestampMs,
    timestampType: 'createTime',
    key: { kind: 'text', sizeBytes: key.length, text: key, isTruncated: false },
    value: isTombstone
      ? { kind: 'null', sizeBytes: 0, text: '', isTruncated: false }
      : { kind: 'json', sizeBytes: value.length, text: value, isTruncated: false },
    headerCount: 5,
    sizeBytes: key.length + (isTombstone ? 0 : value.length) + 90,
  }
}

function createPayload(kind: Payload['kind'], text: string): Payload {
  if (kind === 'null') return { kind, sizeBytes: 0, text: null, base64: null, undecodedReason: null }
  return { kind, sizeBytes: text.length, text, base64: btoa(text), undecodedReason: null }
}
