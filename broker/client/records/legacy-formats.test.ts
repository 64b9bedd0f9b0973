import zlib from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { type CompressionName, compress, compressionIdByName } from '../../protocol/compression/codec.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import { pickSeed } from '../../testing/case-counts.ts'
import { FetchedBatches } from './fetched-batches.ts'

const LOG_APPEND_TIME = 0x08

interface MessageInput {
  readonly magic: 0 | 1
  readonly offset: number
  readonly attributes?: number
  readonly timestampMs?: number
  readonly value?: Buffer | null
}

function int(value: number, sizeBytes: 4 | 8): Buffer {
  const bytes = Buffer.alloc(8)
  bytes.writeBigInt64BE(BigInt(value))
  return bytes.subarray(8 - sizeBytes)
}

function frame(offset: number, body: Buffer): Buffer {
  return Buffer.concat([int(offset, 8), int(body.length + 4, 4), int(zlib.crc32(body), 4), body])
}

/** Encodes a message without a key. By default, its value is `x` and its timestamp is 1,000 plus its offset. */
function message({
  magic,
  offset,
  attributes = 0,
  timestampMs = 1_000 + offset,
  value = Buffer.from('x'),
}: MessageInput) {
  const timestamp = magic === 0 ? [] : [int(timestampMs, 8)]
  const valueField = value === null ? [int(-1, 4)] : [int(value.length, 4), value]
  return frame(
    offset,
    Buffer.concat([Buffer.from([magic, attributes]), ...timestamp, int(-1, 4), ...valueField]),
  )
}

function wrapper(input: MessageInput, innerOffsets: readonly number[], codec: CompressionName = 'gzip') {
  const inner = Buffer.concat(innerOffsets.map((offset) => message({ magic: input.magic, offset })))
  return message({
    ...input,
    attributes: (input.attributes ?? 0) | compressionIdByName(codec),
    value: compress(codec, inner),
  })
}

function fetchFrom(offset: number, entries: readonly Buffer[]): FetchedBatches {
  const offsets = { highWatermark: 100, lastStableOffset: 100, logStartOffset: 0 }
  return new FetchedBatches(
    {
      topic: 't',
      partition: 0,
      error: null,
      ...offsets,
      abortedTransactions: [],
      records: Buffer.concat(entries),
    },
    { offset, isolation: 'readCommitted' },
  )
}

/** Returns `offset@timestamp=value` for each record, and `skipped from-to` for each unreadable entry. */
function readAll(batches: FetchedBatches): string[] {
  const lines: string[] = []
  for (;;) {
    try {
      batches.read(
        Number.POSITIVE_INFINITY,
        (view) => lines.push(`${view.offset}@${view.timestampMs}=${String(view.value())}`) > 0,
      )
      return lines
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      const { offset, lastOffset } = batches.skipBatch()
      lines.push(`skipped ${offset}-${lastOffset}`)
    }
  }
}

describe('the message formats v0 and v1', () => {
  it('are read together with v2, up to an incomplete last message', () => {
    const batches = fetchFrom(0, [
      message({ magic: 0, offset: 0 }),
      message({ magic: 1, offset: 1, value: null }),
      encodeBatch({ baseOffset: 2, records: [{ timestampMs: 7, key: null, value: Buffer.from('y') }] }),
      message({ magic: 0, offset: 3, value: Buffer.alloc(0) }),
      message({ magic: 1, offset: 4 }).subarray(0, 20),
    ])
    expect(readAll(batches)).toEqual(['0@-1=x', '1@1001=null', '2@7=y', '3@-1='])
    expect(batches.endOffset).toBe(4)
  })

  it.each(['gzip', 'snappy', 'lz4'] as const)(
    'have absolute offsets in v0 and relative offsets in v1 with %s',
    (codec) => {
      // Compaction has left gaps, and the fetch starts inside the first wrapper.
      const entries = [
        wrapper({ magic: 0, offset: 13 }, [10, 11, 13], codec),
        wrapper({ magic: 1, offset: 23 }, [1, 3], codec),
      ]
      expect(readAll(fetchFrom(11, entries))).toEqual(['11@-1=x', '13@-1=x', '21@1001=x', '23@1003=x'])
    },
  )

  it('take the append time and the compression from the wrapper', () => {
    const entry = wrapper({ magic: 1, offset: 1, attributes: LOG_APPEND_TIME, timestampMs: 5 }, [0, 1])
    expect(readAll(fetchFrom(0, [entry]))).toEqual(['0@5=x', '1@5=x'])
    let header = {}
    fetchFrom(0, [entry]).read(1, (_view, batch) => Boolean((header = batch)))
    expect(header).toMatchObject({
      magic: 1,
      compression: 'gzip',
      timestampType: 'LogAppendTime',
      sizeBytes: entry.length,
    })
  })

  it.each([
    ['a wrong checksum', Buffer.concat([message({ magic: 1, offset: 2 }).subarray(0, -1), Buffer.from('y')])],
    ['invalid compressed data', message({ magic: 1, offset: 2, attributes: 1 })],
    ['an empty wrapper', wrapper({ magic: 1, offset: 2 }, [])],
    ['offsets out of order', wrapper({ magic: 1, offset: 2 }, [1, 0])],
    ['offsets beyond the wrapper', wrapper({ magic: 0, offset: 2 }, [2, 3])],
    [
      'nested compression',
      message({
        magic: 1,
        offset: 2,
        attributes: 1,
        value: compress('gzip', wrapper({ magic: 1, offset: 0 }, [0])),
      }),
    ],
  ])('lose only the entry with %s', (_name, entry) => {
    const entries = [message({ magic: 0, offset: 0 }), entry, message({ magic: 0, offset: 3 })]
    expect(readAll(fetchFrom(0, entries))).toEqual(['0@-1=x', 'skipped 1-2', '3@-1=x'])
  })

  it('report random content with a valid checksum as corrupt', () => {
    const random = new SeededRandom(pickSeed(5))
    for (let index = 0; index < 300; index += 1) {
      const body = Buffer.concat([
        Buffer.from([index % 2, random.below(8)]),
        random.bytes(8 + random.below(30)),
      ])
      expect(readAll(fetchFrom(0, [frame(0, body)]))).toHaveLength(1)
    }
  })
})
