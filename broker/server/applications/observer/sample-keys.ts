import { crc32 } from 'node:zlib'
import { partitionForKey } from '../../../client/index.ts'
import type { Exchange } from './observed-client.ts'
import { digestOf, visitRecords, type WrittenBatch } from './written-batch.ts'

/** A client can have 1,000 keys read at once, and then 50 each second. */
const KEY_COST_MS = 20
const MAX_BUDGET_MS = 1_000 * KEY_COST_MS
/** A client that comes back has at least 100 keys, enough to show a corrected partitioner. */
const RETURN_BUDGET_MS = 100 * KEY_COST_MS
/** Decompressing this many bytes costs as much as one key. */
const BYTES_PER_KEY = 256
const MAX_KEYS_PER_BATCH = 50
const MAX_KEY_BYTES = 1_024

/** The default partitioners of Java, librdkafka and Sarama. */
const PARTITIONERS = Object.entries<(key: Buffer, partitionCount: number) => number>({
  murmur2: partitionForKey,
  CRC32: (key, count) => crc32(key) % count,
  'FNV-1a': (key, count) =>
    Math.abs(key.reduce((hash, byte) => Math.imul(hash ^ byte, 0x0100_0193), 0x811c_9dc5) % count),
})

/** Returns the budget of a client that connects again, from the one with which it has left. */
export function resumeKeyBudget(budgetAtMs: number, nowMs: number): number {
  return Math.min(budgetAtMs, nowMs - RETURN_BUDGET_MS)
}

/** Notes the partition of the first keys of a batch, while the budget of the client lasts. */
export function sampleKeys(
  { connection: { client }, tallies: { nowMs }, context }: Exchange,
  batch: WrittenBatch,
): void {
  if (client.keyBudgetAtMs > nowMs) return
  const { topic, partition, offset, header } = batch
  const partitionCount = context.services.image.topics.get(topic)?.partitions.length ?? 0
  if (partitionCount < 2) return
  const cost =
    Math.min(header.recordCount, MAX_KEYS_PER_BATCH) +
    (header.compression === 'none' ? 0 : header.sizeBytes / BYTES_PER_KEY)
  client.keyBudgetAtMs = Math.max(client.keyBudgetAtMs, nowMs - MAX_BUDGET_MS) + cost * KEY_COST_MS
  visitRecords(batch, MAX_KEYS_PER_BATCH, (view, index) => {
    const key = view.key()
    if (key === null || key.length === 0 || key.length > MAX_KEY_BYTES) return
    const hashes = PARTITIONERS.filter(([, select]) => select(key, partitionCount) === partition).map(
      ([name]) => name,
    )
    client.keys.push({
      topic,
      partition,
      offset: offset + index,
      partitionCount,
      digest: digestOf(key),
      hashes,
    })
  })
}
