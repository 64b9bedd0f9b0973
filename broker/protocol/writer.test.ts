import { describe, expect, it } from 'vitest'
import { KafkaError } from './kafka-error.ts'
import { Reader } from './reader.ts'
import { MIN_ZERO_COPY_BYTES, Writer } from './writer.ts'

describe('Writer', () => {
  it('does not copy large byte fields', () => {
    const writer = new Writer()
    const records = Buffer.alloc(MIN_ZERO_COPY_BYTES, 1)
    writer.int16(7)
    writer.compactRecords(records)
    writer.int16(8)
    const chunks = writer.finish()
    expect(chunks[1]).toBe(records)
    expect(Buffer.concat(chunks)).toHaveLength(2 + 2 + MIN_ZERO_COPY_BYTES + 2)
  })

  it('writes several buffers as one `records` field', () => {
    const writer = new Writer()
    writer.records([Buffer.from([1]), Buffer.alloc(MIN_ZERO_COPY_BYTES), Buffer.from([2, 3])])
    const reader = new Reader(writer.toBuffer())
    expect(reader.records()).toHaveLength(MIN_ZERO_COPY_BYTES + 3)
    expect(reader.remaining).toBe(0)
  })

  it('does not change a finished message when it writes the next message', () => {
    const writer = new Writer(64)
    writer.string('first')
    const firstMessage = Buffer.concat(writer.finish())
    const chunks = writer.finish()
    writer.string('second')
    const secondMessageChunks = writer.finish()
    expect(chunks).toEqual([])
    expect(new Reader(firstMessage).string()).toBe('first')
    expect(new Reader(Buffer.concat(secondMessageChunks)).string()).toBe('second')
  })

  it('continues in a second chunk when a chunk is full', () => {
    const writer = new Writer(16)
    for (let index = 0; index < 100; index++) writer.int64(index)
    writer.string('a string that is longer than a chunk')
    expect(writer.sizeBytes).toBe(800 + 38)
    const reader = new Reader(writer.toBuffer())
    for (let index = 0; index < 100; index++) expect(reader.int64()).toBe(index)
    expect(reader.string()).toBe('a string that is longer than a chunk')
  })

  it('writes the length prefix of a frame', () => {
    const writer = new Writer(16)
    writer.startFrame()
    writer.bytes(Buffer.alloc(MIN_ZERO_COPY_BYTES))
    writer.int64(-1)
    const frame = writer.toBuffer()
    expect(frame.readInt32BE(0)).toBe(frame.length - 4)
    writer.int8(1)
    expect(writer.toBuffer()).toEqual(Buffer.from([1]))
  })

  it('drops the bytes written so far when `discard` is called', () => {
    const writer = new Writer()
    writer.startFrame()
    writer.string('gone')
    writer.discard()
    writer.int16(1)
    expect(writer.toBuffer()).toEqual(Buffer.from([0, 1]))
  })

  it('rejects a string that is too long for the length field', () => {
    const writer = new Writer()
    expect(() => writer.string('x'.repeat(32_768))).toThrow(KafkaError)
    writer.compactString('x'.repeat(32_768))
    expect(writer.sizeBytes).toBe(32_768 + 3)
  })

  it.each(['', 'short', 'AAAAAAAAAAAAAAAAAAAA!!', 'AAAAAAAAAAAAAAAAAAAAAAA'])(
    'rejects the invalid UUID "%s"',
    (id) => {
      expect(() => new Writer().uuid(id)).toThrow(KafkaError)
    },
  )

  it('rejects an int64 that is a number but not a safe integer', () => {
    expect(() => new Writer().int64(2 ** 53)).toThrow(/safe integer/)
    expect(() => new Writer().int64(0.5)).toThrow(/safe integer/)
  })
})
