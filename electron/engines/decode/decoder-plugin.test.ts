import zlib from 'node:zlib'
import { expect, it } from 'vitest'
import { gzipCodec } from '#broker/data/serde/formats/gzip'
import { openDecoder } from './decoder-plugin.ts'
import { decodeDetectedValue } from './payload-format.ts'

const open = (source: string, showsErrors = false) =>
  openDecoder({ decoderVersion: 1, name: 'own.js', source, showsErrors })
const BYTES = Buffer.from('sécret')

it.each([
  'export const decode = READ',
  'module.exports = { decode: READ }',
  'export default { decode: READ }',
  'const decode = READ\nexport { decode }',
])('loads %s', (source) => {
  expect(open(source.replace('READ', '(bytes) => new TextDecoder().decode(bytes)')).decode(BYTES)).toBe(
    'sécret',
  )
})

it('keeps what JSON.stringify would lose, and passes the headers', () => {
  const decoder = open(
    'const decode = (_, { headers }) => [2n ** 63n - 1n, -0, NaN, new Map([["a", headers.h]]), typeof process]',
  )
  expect(
    decoder.decode(BYTES, { topic: 't', isKey: false, headers: [{ key: 'h', value: Buffer.of(255) }] }),
  ).toBe('[9223372036854775807,-0,"NaN",{"a":[255]},"undefined"]')
  expect(() => decoder.encode('1')).toThrow('encode of own.js failed: The file does not have this function.')
})

it.each([
  ['function decode( {', 'The decoder cannot be read'],
  ['import fs from "node:fs"', 'cannot use import'],
  [
    '\nfunction decode() { throw new RangeError("Bad magic") }',
    'decode of own.js failed in line 2: Bad magic.',
  ],
  ['function decode() { return Buffer.from([]) }', 'Buffer is not defined'],
  ['function decode() {}', 'returned nothing'],
  ['async function decode() { throw 1 }', 'must not be async'],
  ['const decode = () => Promise.reject(1)', 'must not be async'],
  ['const decode = () => "x".repeat(2e7)', ' MiB'],
])('names the cause of %s', (source, cause) => {
  expect(() => open(source).decode(BYTES)).toThrow(cause)
})

it('stops a decoder that loops', () => {
  const decoder = open('function decode(bytes) { while (bytes.length > 1); return 1 }')
  for (const bytes of [BYTES, Buffer.of(1)]) expect(() => decoder.decode(bytes)).toThrow('was stopped')
})

it('is not harmed by the promises of a decoder, and answers each call with its own result', () => {
  const decoder = open(
    'Promise.reject(1); Promise.resolve().then(() => { for (;;); }); const decode = (bytes) => bytes[0]',
  )
  for (let byte = 0; byte < 256; byte += 1) expect(decoder.decode(Buffer.of(byte))).toBe(String(byte))
})

it('quotes the payload in an error only for the preview', () => {
  const source = 'const decode = (bytes) => JSON.parse(new TextDecoder().decode(bytes))'
  expect(() => open(source).decode(BYTES)).toThrow(/^(?!.*sécret).*line 1/)
  expect(() => open(source, true).decode(BYTES)).toThrow('sécret')
})

it('says why gzip gives no text', () => {
  expect(
    [
      zlib.gzipSync(Buffer.alloc(2e7)),
      zlib.gzipSync(BYTES).subarray(0, 14),
      zlib.gzipSync(Buffer.of(255)),
      Buffer.concat([zlib.gzipSync(BYTES), Buffer.of(0, 1)]),
    ].map(decodeDetectedValue),
  ).toMatchObject(
    ['16 MiB', 'cannot be decompressed', 'not text', 'other bytes follow'].map((text) => ({
      reason: expect.stringContaining(text),
    })),
  )
})

it('reads all members of a large gzip payload with padding', () => {
  const text = 'ab'.repeat(100_000)
  expect(gzipCodec.decode(Buffer.concat([zlib.gzipSync(text), zlib.gzipSync('c'), Buffer.alloc(3)]))).toBe(
    `${text}c`,
  )
})

it('shows no buffer or promise as an empty object', () => {
  expect(
    open('const decode = ({ buffer }) => [buffer, new DataView(buffer, 1)]').decode(Buffer.of(1, 2)),
  ).toBe('[[1,2],[2]]')
  expect(() => open('const decode = () => [Promise.resolve(1)]').decode(BYTES)).toThrow('async')
})
