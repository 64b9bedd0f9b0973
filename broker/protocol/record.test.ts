import { describe, expect, it } from 'vitest'
import { KafkaError } from './kafka-error.ts'
import { RecordCursor, varintSize, writeVarint } from './record.ts'
import type { Int64 } from './values/int64.ts'

describe('varints in records', () => {
  const numbers = [
    0,
    -1,
    1,
    63,
    -64,
    64,
    -65,
    300,
    2 ** 31 - 1,
    -(2 ** 31),
    2 ** 40,
    2 ** 52,
    -(2 ** 52),
    2 ** 53 - 1,
  ]
  const values: readonly Int64[] = [...numbers, 2n ** 53n, -(2n ** 53n), 2n ** 63n - 1n, -(2n ** 63n)]

  it('round-trip positive and negative int64 values, and have the size that `varintSize` returns', () => {
    for (const value of values) {
      const bytes = Buffer.alloc(12)
      const end = writeVarint(bytes, 0, value)
      expect(end, `size of ${value}`).toBe(varintSize(value))
      expect(new RecordCursor(bytes, 0, end).readVarlong()).toBe(value)
    }
  })

  it('round-trip positive and negative int32 values', () => {
    for (const value of numbers.filter((number) => (number | 0) === number)) {
      const bytes = Buffer.alloc(12)
      const end = writeVarint(bytes, 0, value)
      expect(new RecordCursor(bytes, 0, end).readVarint()).toBe(value)
    }
  })

  it('use the zigzag encoding of the specification', () => {
    const encodeVarintAsHex = (value: number) => {
      const bytes = Buffer.alloc(12)
      return bytes.subarray(0, writeVarint(bytes, 0, value)).toString('hex')
    }
    expect([0, -1, 1, -2, 64, -65, 8192].map(encodeVarintAsHex)).toEqual([
      '00',
      '01',
      '02',
      '03',
      '8001',
      '8101',
      '808001',
    ])
  })

  it('are rejected if they are too long or incomplete', () => {
    const invalidVarint = Buffer.alloc(12, 0xff)
    expect(() => new RecordCursor(invalidVarint, 0, 12).readVarint()).toThrow(KafkaError)
    expect(() => new RecordCursor(invalidVarint, 0, 12).readVarlong()).toThrow(KafkaError)
    expect(() => new RecordCursor(invalidVarint, 0, 2).readVarint()).toThrow(KafkaError)
    expect(() => new RecordCursor(invalidVarint, 0, 2).skip(3)).toThrow(KafkaError)
  })
})
