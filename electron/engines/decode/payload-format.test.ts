import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { PayloadError } from '#broker/data/payload-error'
import { pickSeed } from '#broker/testing/case-counts'
import type { FormatName } from '#contract/payload-formats'
import { decodeAs, decodeDetectedKey, decodeDetectedValue, encodeAs } from './payload-format.ts'

type Format = Exclude<Parameters<typeof decodeAs>[1], object>

const fromHex = (hex: string) => Buffer.from(hex, 'hex')
const START = '"windowStart":"2023-11-14T22:13:20.000Z"'

describe('a selected format', () => {
  // The windowed keys are from Kafka Streams 4.1, and the character sets from Java 17.
  it.each<readonly [Format, string, string]>([
    ['int16', 'ffff', '-1'],
    ['int32', '0000002a', '42'],
    ['int64', '000000000000002a', '42'],
    ['int64', '8000000000000000', '-9223372036854775808'],
    ['int64', '0020000000000001', '9007199254740993'],
    ['float32', '3dcccccd', '0.1'],
    ['float64', '3fb999999999999a', '0.1'],
    ['uuid', '00112233445566778899aabbccddeeff', '00112233-4455-6677-8899-aabbccddeeff'],
    ['messagepack', '82a371747903a3736b75a24142', '{"qty":3,"sku":"AB"}'],
    ['messagepack', '92cfffffffffffffffffd38000000000000000', '[18446744073709551615,-9223372036854775808]'],
    ['messagepack', '82a132cb3ff0000000000000a13101', '{"2":1.0,"1":1}'],
    ['messagepack', `dc0010${'c0'.repeat(16)}`, JSON.stringify(Array(16).fill(null))],
    ['cbor', '83f93c0001f98000', '[1.0,1,-0.0]'],
    ['cbor', 'a263736b756241426371747903', '{"sku":"AB","qty":3}'],
    ['cbor', '831bfffffffffffffffff6f93e00', '[18446744073709551615,null,1.5]'],
    ['time-window', '757365722d370000018bcfe56800', `{"key":"user-7",${START}}`],
    ['time-window', '000000000000002a0000018bcfe56800', `{"key":42,${START}}`],
    ['time-window', 'ff000000018bcfe56800', `{"keyHex":"ff00",${START}}`],
    [
      'session-window',
      '757365722d370000018bcfe652600000018bcfe56800',
      `{"key":"user-7",${START},"windowEnd":"2023-11-14T22:14:20.000Z"}`,
    ],
    ['window-store', '757365722d370000018bcfe5680000000003', `{"key":"user-7",${START},"sequence":3}`],
    ['iso-8859-1', '4bf66c6e', 'Köln'],
    ['windows-1252', '802035', '€ 5'],
    ['windows-1251', 'c4e0', 'Да'],
    ['utf-16', 'feff67714eac0061', '東京a'],
    ['utf-16le', '4b00f600', 'Kö'],
    ['shift_jis', '938c8b9e61', '東京a'],
    ['euc-kr', 'bcadbfef', '서울'],
    ['gbk', '967cbea961', '東京a'],
    ['big5', 'aa46a8ca61', '東京a'],
  ])('%s converts between %s and %s', (format, hex, text) => {
    expect(decodeAs(fromHex(hex), format)).toMatchObject({ format, text })
    expect(encodeAs(text, format).toString('hex')).toBe(hex)
  })

  it.each<readonly [Format, string, string]>([
    ['messagepack', '8201c40200ff02cb7ff8000000000000', '{"1":"AP8=","2":"NaN"}'],
    ['messagepack', 'd7ff000000046553f100', '"2023-11-14T22:13:20.000000001Z"'],
    ['messagepack', '92d40501ff', '[{"type":5,"data":"AQ=="},-1]'],
    ['messagepack', 'd6ff6553f100', '"2023-11-14T22:13:20Z"'],
    ['cbor', 'bf019f0102ff6161d9123441ffff', '{"1":[1,2],"a":"/w=="}'],
    [
      'cbor',
      '83c482211904d2c249010000000000000000c11a6553f100',
      '[12.34,18446744073709551616,"2023-11-14T22:13:20.000Z"]',
    ],
  ])('%s shows %s as %s', (format, hex, text) => {
    expect(decodeAs(fromHex(hex), format)).toMatchObject({ kind: 'json', text })
  })

  it.each<readonly [Format, string, string]>([
    ['int64', '0102', 'needs 8 bytes, but the payload has 2'],
    ['messagepack', 'dcffff'.repeat(100_000), 'not one complete MessagePack value'],
    ['messagepack', '0101', 'not one complete MessagePack value'],
    ['cbor', '81'.repeat(100_000), 'nested more than 200 levels'],
    ['cbor', '0101', 'extra bytes'],
    ['time-window', '61'.repeat(12), 'does not end with the time of a window'],
    ['utf-16le', '61'.repeat(16), 'UTF-8 text, not UTF-16'],
  ])('%s explains why it cannot decode case %#', (format, hex, reason) => {
    expect(decodeAs(fromHex(hex), format)).toMatchObject({ reason: expect.stringContaining(reason) })
  })

  it('returns a result for any bytes', async () => {
    const formats = fc.constantFrom<Format[]>(
      'messagepack',
      'cbor',
      'time-window',
      'session-window',
      'utf-16',
    )
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 24 }), formats, (bytes, format) => {
        const result = decodeAs(Buffer.from(bytes), format)
        if ('text' in result && result.kind === 'json') expect(() => JSON.parse(result.text)).not.toThrow()
      }),
      { seed: pickSeed(), numRuns: 2_000 },
    )
  })

  it.each<readonly [FormatName, string]>([
    ['int16', '32768'],
    ['int64', '9223372036854775808'],
    ['int64', '1.5'],
    ['int32', '0x10'],
    ['float32', '1e39'],
    ['float64', ''],
    ['uuid', '1234'],
    ['hex', 'abc'],
    ['iso-8859-1', '5 €'],
    ['messagepack', '18446744073709551616'],
    ['cbor', '0.12345678901234567891'],
    ['time-window', 'user-7'],
    ['consumer-offsets', '{}'],
  ])('%s refuses to encode “%s”', (format, text) => {
    expect(() => encodeAs(text, format)).toThrow(PayloadError)
  })
})

describe('automatic detection', () => {
  it.each([
    ['82a371747903a3736b75a24142', 'messagepack'],
    ['a263736b756241426371747903', 'cbor'],
    ['d9d9f701', 'cbor'],
    ['fffe4b00f600', 'utf-16'],
    ['810102', undefined],
    ['82a371747903', undefined],
    ['c3a4', undefined],
  ])('takes the value %s for %s', (hex, format) => {
    expect(decodeDetectedValue(fromHex(hex))?.format).toBe(format)
  })

  it.each([
    ['610000018bcfe56800', 'time-window'],
    ['610000018bcfe652600000018bcfe56800', 'session-window'],
    ['610000018bcfe5680000000003', 'window-store'],
    ['0000018bcfe56800', undefined],
    ['ff0000018bcfe56800', undefined],
    ['61000000000000002a', undefined],
  ])('takes the key %s for %s', (hex, format) => {
    expect(decodeDetectedKey(fromHex(hex))?.format).toBe(format)
  })
})
