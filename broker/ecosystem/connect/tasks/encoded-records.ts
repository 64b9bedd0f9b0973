/** Applies transforms to records that skip the converters. A transform sees their keys, values and headers as bytes. */
import type { BatchRecord } from '../../../client/index.ts'
import { type Data, formatJavaText, type Schema } from '../../../data/serde/index.ts'
import type { ConnectRecord, EncodedRecords } from '../plugin.ts'
import { type TaskContext, tolerate } from './task-context.ts'

const BYTES_SCHEMA: Schema = { type: 'bytes', optional: true }

/** Returns the records to send, by topic. The callbacks of `encoded` keep its indexes. */
export function transformEncoded(encoded: EncodedRecords, context: TaskContext): EncodedRecords[] {
  const { pipeline, counts } = context
  counts.readCount += encoded.records.length
  if (pipeline.transforms.length === 0) return [encoded]
  const originals = encoded.records.slice()
  const parts = new Map<string, { records: BatchRecord[]; indexes: number[] }>()
  for (const [index, record] of originals.entries()) {
    try {
      const result = pipeline.transform(toConnectRecord(encoded.topic, record))
      if (result === null) {
        counts.filteredCount += 1
        continue
      }
      const part = parts.get(result.topic) ?? { records: [], indexes: [] }
      part.records.push(toEncodedRecord(result))
      part.indexes.push(index)
      parts.set(result.topic, part)
    } catch (error) {
      tolerate(error, context)
    }
  }
  const allOffsets: (number | null)[] = originals.map(() => null)
  let unfinishedCount = parts.size
  if (unfinishedCount === 0) encoded.onWritten?.(allOffsets)
  return [...parts].map(([topic, { records, indexes }]) => ({
    topic,
    records,
    describeTooLarge: (index) => encoded.describeTooLarge?.(indexes[index] ?? 0) ?? 'It is too large.',
    onWritten: (offsets) => {
      for (const [position, index] of indexes.entries()) {
        const hasMoved =
          topic !== encoded.topic || records[position]?.partition !== originals[index]?.partition
        if (!hasMoved) allOffsets[index] = offsets[position] ?? null
      }
      unfinishedCount -= 1
      if (unfinishedCount === 0) encoded.onWritten?.(allOffsets)
    },
  }))
}

/** Wraps the bytes of a record. */
export function toConnectRecord(topic: string, record: BatchRecord): ConnectRecord {
  const toData = (value: Buffer | null) => ({ schema: BYTES_SCHEMA, value })
  return {
    topic,
    partition: record.partition ?? null,
    timestampMs: record.timestampMs ?? null,
    key: toData(record.key),
    value: toData(record.value),
    headers: (record.headers ?? []).map(({ key, value }) => ({ key, ...toData(value) })),
  }
}

/** What a transform has added, such as a header, becomes text. */
export function toEncodedRecord({ partition, timestampMs, key, value, headers }: ConnectRecord): BatchRecord {
  const toBytes = (data: Data) =>
    data.value === null || Buffer.isBuffer(data.value)
      ? data.value
      : Buffer.from(formatJavaText(data.schema, data.value))
  return {
    partition,
    key: toBytes(key),
    value: toBytes(value),
    headers: headers.map((header) => ({ key: header.key, value: toBytes(header) })),
    ...(timestampMs === null ? {} : { timestampMs }),
  }
}
