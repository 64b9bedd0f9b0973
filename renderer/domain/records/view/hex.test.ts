import { describe, expect, it } from 'vitest'
import { decodeBase64Range, hexRow, hexRowStarts } from './hex.ts'

const hexRows = (bytes: Uint8Array, bytesPerRow = 16) =>
  hexRowStarts(bytes.length, bytesPerRow).map((start) => hexRow(bytes.subarray(start), start, bytesPerRow))

describe('hex rows', () => {
  it('contain sixteen bytes as hex digits and as characters', () => {
    const rows = hexRows(Uint8Array.fromBase64(btoa('Kafka\u0000\u00ff0123456789')))
    expect(rows).toHaveLength(2)
    expect(rows[0]).toEqual({
      address: '00000000',
      hex: '4b 61 66 6b 61 00 ff 30  31 32 33 34 35 36 37 38'.padEnd(48),
      ascii: 'Kafka··012345678',
    })
    expect(rows[1]?.address).toBe('00000010')
    expect(rows[1]?.ascii).toBe('9')
  })

  it('are empty for an empty payload', () => {
    expect(hexRows(new Uint8Array())).toEqual([])
  })

  it('contain eight bytes in a narrow view', () => {
    const rows = hexRows(new TextEncoder().encode('abcdefghijkl'), 8)
    expect(rows.map(({ address, ascii }) => [address, ascii])).toEqual([
      ['00000000', 'abcdefgh'],
      ['00000008', 'ijkl'],
    ])
    expect(rows[0]?.hex.trim()).toBe('61 62 63 64 65 66 67 68')
    expect(rows.map(({ hex }) => hex.length)).toEqual([24, 24])
  })
})

it('decodeBase64Range returns the requested bytes for every start and length', () => {
  const bytes = Uint8Array.from({ length: 50 }, (_, index) => index * 5)
  const base64 = btoa(String.fromCharCode(...bytes))
  for (let start = 0; start < 50; start += 1) {
    for (const length of [1, 8, 16]) {
      expect(decodeBase64Range(base64, start, length)).toEqual(bytes.subarray(start, start + length))
    }
  }
})
