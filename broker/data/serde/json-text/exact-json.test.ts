import { expect, it } from 'vitest'
import { openAvroCodec } from '../avro/avro-codec.ts'
import { parseExactly, stringifyExactly } from './exact-json.ts'

it('keeps large integers, and takes no string for one', () => {
  const text = String.raw`{"0":[0,-9223372036854775808,1.5],"a":"\u00001","b":"\udbff1","__proto__":"0"}`
  expect(parseExactly(text)).toMatchObject({ 0: [0, -(2n ** 63n), 1.5], a: '\u00001', b: '\udbff1' })
  expect(stringifyExactly(parseExactly(text))).toBe(text)
})

it('reads Avro defaults that start with a zero byte or need 64 bits', () => {
  const text = String.raw`{"type":"record","name":"R","fields":[
    {"name":"price","type":{"type":"bytes","logicalType":"decimal","precision":4,"scale":2},"default":"\u0000"},
    {"name":"id","type":"long","default":9223372036854775807}]}`
  const codec = openAvroCodec({ text, references: [] })
  expect(codec.decode(codec.encode('{}'))).toBe('{"price":0.00,"id":9223372036854775807}')
})
