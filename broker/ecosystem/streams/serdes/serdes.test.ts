import { expect, it } from 'vitest'
import { serdes } from './serdes.ts'

const hex = (bytes: Buffer | null) => bytes?.toString('hex')

it('stores all kinds of values, and rejects every truncation', () => {
  const serde = serdes.structured()
  const value = [
    null,
    undefined,
    true,
    -0,
    7,
    2 ** 40,
    Number.NaN,
    -(10n ** 30n),
    'ascii',
    'ü😀',
    'x'.repeat(300),
    Buffer.of(0, 255),
    new Date(5),
    new Map([[[1], [2]]]),
    new Set('ab'),
    JSON.parse('{"__proto__":{"a":[]}}'),
  ]
  const bytes = serde.serialize(value) ?? Buffer.alloc(0)
  expect(serde.deserialize(bytes)).toStrictEqual(value)
  for (let length = 0; length < bytes.length; length += 1)
    expect(() => serde.deserialize(bytes.subarray(0, length))).toThrow('not written by')
})

it('names a value that it cannot store', () => {
  const cycle: unknown[] = []
  cycle.push(cycle)
  expect(() => serdes.structured().serialize(new URL('http://localhost'))).toThrow('an instance of URL')
  expect(() => serdes.structured().serialize({ run: () => {} })).toThrow('a function')
  expect(() => serdes.structured().serialize(cycle)).toThrow('nested more than')
})

it('keeps 64-bit integers in JSON exact', () => {
  const text =
    '{"id":-9223372036854775807,"safe":9007199254740991,"ratio":0.30000000000000004,"text":"12345678901234567890"}'
  const value = serdes.json().deserialize(Buffer.from(`\ufeff${text}`))
  expect(value).toEqual({
    id: -9223372036854775807n,
    safe: 9007199254740991,
    ratio: 0.1 + 0.2,
    text: '12345678901234567890',
  })
  expect(String(serdes.json().serialize(value))).toBe(text)
})

it('refuses numbers that it would change', () => {
  expect(() => serdes.long.deserialize(Buffer.from('7fffffffffffffff', 'hex'))).toThrow('Use serdes.bigint')
  expect(() => serdes.int32.serialize(1.5)).toThrow('not a safe integer')
  expect(() => serdes.double.deserialize(Buffer.of(1))).toThrow('Expected 8 bytes')
})

it('partitions a windowed key by its inner key', () => {
  const serde = serdes.sessionWindowed(serdes.string)
  const bytes = serde.serialize({ key: 'k', startMs: 1, endMs: 2 }) ?? Buffer.alloc(0)
  expect([hex(bytes), hex(serde.partitionBytes?.(bytes) ?? null)]).toEqual([
    '6b00000000000000020000000000000001',
    '6b',
  ])
})
