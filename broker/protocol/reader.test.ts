import { describe, expect, it } from 'vitest'
import { metadata } from './generated/metadata.ts'
import { KafkaError } from './kafka-error.ts'
import { Reader, ZERO_UUID } from './reader.ts'

const errorNameWhenReading = (read: (reader: Reader) => unknown, hex: string): string => {
  try {
    read(new Reader(Buffer.from(hex, 'hex')))
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'read'
}

describe('Reader', () => {
  it('does not read beyond the end position in a longer buffer', () => {
    const reader = new Reader(Buffer.from('0000000100000002', 'hex'), 0, 6)
    expect(reader.int32()).toBe(1)
    expect(() => reader.int32()).toThrow(KafkaError)
    expect(reader.remaining).toBe(2)
  })

  it.each([
    ['ffffffffffffffff', -1, -1],
    ['001fffffffffffff', Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER],
    ['0020000000000000', 2n ** 53n, Number.MAX_SAFE_INTEGER],
    ['7fffffffffffffff', 2n ** 63n - 1n, Number.MAX_SAFE_INTEGER],
    ['8000000000000000', -(2n ** 63n), Number.MIN_SAFE_INTEGER],
  ])('reads int64 %s as an exact value or as the nearest safe integer', (hex, exactValue, nearestValue) => {
    expect(new Reader(Buffer.from(hex, 'hex')).int64()).toBe(exactValue)
    expect(new Reader(Buffer.from(hex, 'hex')).clampedInt64()).toBe(nearestValue)
  })

  it.each([
    ['ff', false],
    ['00', false],
    ['01', true],
  ])('reads the marker %s of a nullable struct', (hex, isPresent) => {
    expect(new Reader(Buffer.from(hex, 'hex')).structPresent()).toBe(isPresent)
  })

  it('returns `ZERO_UUID` for 16 zero bytes', () => {
    expect(new Reader(Buffer.alloc(16)).uuid()).toBe(ZERO_UUID)
  })

  it('returns a `bytes` field as a view of the buffer, without copying', () => {
    const buffer = Buffer.from('0000000301020304', 'hex')
    expect(new Reader(buffer).bytes().buffer).toBe(buffer.buffer)
  })

  it.each([
    ['a null string', (reader: Reader) => reader.string(), 'ffff'],
    ['a null compact string', (reader: Reader) => reader.compactString(), '00'],
    ['a string length below -1', (reader: Reader) => reader.nullableString(), 'fffe'],
    ['bytes longer than the message', (reader: Reader) => reader.bytes(), '7fffffff00'],
    ['bytes of length -2', (reader: Reader) => reader.nullableBytes(), 'fffffffe'],
    ['compact bytes longer than the message', (reader: Reader) => reader.compactBytes(), 'ffffffff0f'],
    ['an array longer than the message', (reader: Reader) => reader.arrayLength(), '00000002ff'],
    ['an array of length 2^31 - 1', (reader: Reader) => reader.arrayLength(), '7fffffff'],
    ['an array of length -2', (reader: Reader) => reader.nullableArrayLength(), 'fffffffe'],
    ['a null array', (reader: Reader) => reader.arrayLength(), 'ffffffff'],
    [
      'array elements that need more bytes than remain',
      (reader: Reader) => reader.arrayLength(4),
      '0000000200000000',
    ],
    ['too many tagged fields', (reader: Reader) => reader.skipTaggedFields(), '914e'],
    ['missing tagged fields', (reader: Reader) => reader.skipTaggedFields(), '0200'],
    ['a tagged field longer than the message', (reader: Reader) => reader.skipTaggedFields(), '010005'],
  ])('rejects %s', (_, read, hex) => {
    expect(errorNameWhenReading(read, hex)).toBe('INVALID_REQUEST')
  })

  it('rejects arrays with more than a million elements, even if the buffer contains them', () => {
    const bytes = Buffer.alloc(1_000_010)
    bytes.writeInt32BE(1_000_001)
    expect(() => new Reader(bytes).arrayLength()).toThrow(/too many elements/)
  })

  it('rejects ten thousand messages that declare two billion elements, without allocating memory for the elements', () => {
    const bytes = Buffer.from('7fffffff', 'hex')
    const heapBytesBefore = process.memoryUsage().heapUsed
    for (let round = 0; round < 10_000; round++) {
      expect(() => metadata.request.decode(new Reader(bytes), 1)).toThrow(KafkaError)
    }
    expect(process.memoryUsage().heapUsed - heapBytesBefore).toBeLessThan(200 * 1024 * 1024)
  })

  it('rejects a tagged field with a wrong size', () => {
    const reader = new Reader(Buffer.from('0300000000', 'hex'))
    const end = reader.taggedFieldEnd()
    reader.int16()
    expect(() => reader.expectOffset(end)).toThrow(KafkaError)
  })
})
