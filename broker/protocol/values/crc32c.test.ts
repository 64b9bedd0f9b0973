import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { crc32c, crc32cInJavaScript } from './crc32c.ts'

describe('crc32c', () => {
  it('returns the published checksum of "123456789"', () => {
    expect(crc32c(Buffer.from('123456789'))).toBe(0xe3069283)
  })

  it('returns zero for empty input', () => {
    expect(crc32c(Buffer.alloc(0))).toBe(0)
  })

  it('returns the checksums of the examples in RFC 3720', () => {
    expect(crc32c(Buffer.alloc(32))).toBe(0x8a9136aa)
    expect(crc32c(Buffer.alloc(32, 0xff))).toBe(0x62a8ab43)
  })

  it('includes only the bytes of the requested range', () => {
    const bytes = Buffer.from('xx123456789yy')
    expect(crc32c(bytes, 2, 11)).toBe(0xe3069283)
  })

  it('returns the same checksum as the JavaScript implementation for every length and alignment', () => {
    const random = new SeededRandom(1)
    const bytes = random.bytes(5000)
    for (let length = 0; length < 1200; length += 7) {
      const start = random.below(100)
      expect(crc32c(bytes, start, start + length), `length ${length}`).toBe(
        crc32cInJavaScript(bytes, start, start + length),
      )
    }
  })

  it('rejects a range outside the buffer', () => {
    expect(() => crc32c(Buffer.alloc(4), 2, 9)).toThrow('checksum range')
  })
})
