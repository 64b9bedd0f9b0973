import { describe, expect, it } from 'vitest'
import { type Random, SeededRandom } from '../../base/random.ts'
import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { produce } from '../../protocol/generated/produce.ts'
import { errorCode } from '../../protocol/kafka-error.ts'
import type { KafkaRecord } from '../../protocol/record.ts'
import { readBatchHeader } from '../../protocol/record-batch.ts'
import { BatchRecordReader, decodeRecords, encodeBatch } from '../../protocol/record-batch-records.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { CLOSE_CONNECTION, FakeBroker } from '../../testing/fake-broker.ts'
import { createTestClient, serveMetadata, topicIdFromName } from '../testing/client-fixture.ts'
import { BatchSendError } from './bulk-send.ts'
import { RecordPacker } from './record-packer.ts'

const OVERSIZED_BYTES = 9_000

describe('packed records', () => {
  it.each(listSeeds(30))(
    'reach the log once and in order, despite splits and retries: seed %i',
    async (seed) => {
      const random = new SeededRandom(seed)
      const hasOversized = seed % 3 === 0
      const leader = createLeader(random, {
        maxBytes: 1_000 << random.below(4),
        losesResponses: seed % 3 === 1,
      })
      const { client, runWithClock } = createTestClient([leader.broker])
      const batchBytes = 500 << random.below(7)
      const [producer, packer] = [client.producer({ batchBytes }), new RecordPacker(batchBytes)]
      const calls = Array.from({ length: 4 }, () => generateRecords(random, hasOversized))
      const sends = calls.map(async (records) => {
        addBatch(packer, encodeBatch({ records }))
        const sent = await producer.sendBatch('t', packer.take(0)).catch((error: unknown) => {
          if (error instanceof BatchSendError && error.errorName === 'MESSAGE_TOO_LARGE') return error.sent
          throw error
        })
        return sent.offsets
      })
      const offsets = (await runWithClock(Promise.all(sends))).flat()
      const fitting = calls.flat().filter(({ value }) => value?.length !== OVERSIZED_BYTES)
      expect(leader.log.map(toText)).toEqual(fitting.map(toText))
      expect(offsets).toEqual(calls.flat().map((record) => fitting.indexOf(record)))
      expect(leader.unusualBatches).toEqual([])
      // A transaction does not survive a change of the producer id.
      if (!hasOversized) expect(leader.producers).toHaveLength(1)
      await client.close()
    },
  )

  it.each([1, 2, 6])('are refused if the length of a header key is damaged to %i', (byte) => {
    const headers = [{ key: 'ab', value: null }]
    const batch = encodeBatch({ records: [{ timestampMs: 1, key: null, value: null, headers }] })
    batch[batch.length - 4] = byte
    expect(() => addBatch(new RecordPacker(), batch)).toThrow('Corrupt record')
  })
})

function addBatch(packer: RecordPacker, batch: Buffer): void {
  const reader = new BatchRecordReader(batch, readBatchHeader(batch, 0))
  while (reader.next()) packer.add(reader.view, reader.view.timestampMs)
}

/** The offsets have gaps, as after compaction. */
function generateRecords(random: Random, hasOversized: boolean): KafkaRecord[] {
  const bytes = (bound: number) =>
    random.below(8) === 0 ? null : Buffer.from(random.bytes(random.below(bound)))
  return Array.from({ length: 1 + random.below(120) }, (_, index) => ({
    offset: 3 * index + random.below(3),
    timestampMs: random.below(50) === 0 ? 2n ** 63n - 1n : random.below(2 ** random.below(42)),
    key: bytes(80),
    value: hasOversized && random.below(60) === 0 ? Buffer.alloc(OVERSIZED_BYTES) : bytes(200),
    headers: Array.from({ length: random.below(3) }, () => ({
      key: 'abcü'.slice(0, random.below(5)),
      value: bytes(4),
    })),
  }))
}

function toText({ timestampMs, key, value, headers }: KafkaRecord): string {
  return JSON.stringify([String(timestampMs), key?.toString('hex'), value?.toString('hex'), headers])
}

/** Checks sizes and sequence numbers like a broker, and fails at random. */
function createLeader(random: Random, options: { maxBytes: number; losesResponses: boolean }) {
  const broker = new FakeBroker({ brokerId: 1 })
  const log: KafkaRecord[] = []
  /** The base sequences of batches whose bytes differ from those that `encodeBatch` writes. */
  const unusualBatches: number[] = []
  const producers: { nextSequence: number; offsetBySequence: Map<number, number> }[] = []
  const append = (bytes: Buffer) => {
    const header = readBatchHeader(bytes, 0)
    const { baseSequence } = header
    const records = decodeRecords(bytes, header).map((record, offset) => ({ ...record, offset }))
    if (!encodeBatch({ ...header, records }).equals(bytes)) unusualBatches.push(baseSequence)
    const producer = producers[Number(header.producerId)]
    if (producer === undefined) return 'UNKNOWN_PRODUCER_ID'
    if (random.below(20) === 0) return 'NOT_ENOUGH_REPLICAS'
    if (bytes.length > options.maxBytes) return 'MESSAGE_TOO_LARGE'
    if (baseSequence === producer.nextSequence) {
      producer.offsetBySequence.set(baseSequence, log.length)
      producer.nextSequence += records.length
      log.push(...records)
    }
    return producer.offsetBySequence.get(baseSequence) ?? 'OUT_OF_ORDER_SEQUENCE_NUMBER'
  }
  serveMetadata([broker], { t: [1] })
  broker.on(initProducerId, () => {
    producers.push({ nextSequence: 0, offsetBySequence: new Map() })
    return { errorCode: 0, producerId: producers.length - 1, producerEpoch: 0 }
  })
  broker.on(produce, ({ topicData }) => {
    const result = append(Buffer.from(topicData[0]?.partitionData[0]?.records ?? []))
    if (options.losesResponses && random.below(15) === 0) return CLOSE_CONNECTION
    const outcome =
      typeof result === 'number'
        ? { errorCode: 0, baseOffset: result }
        : { errorCode: errorCode(result), baseOffset: -1 }
    return { responses: [{ topicId: topicIdFromName('t'), partitionResponses: [{ index: 0, ...outcome }] }] }
  })
  return { broker, log, producers, unusualBatches }
}
