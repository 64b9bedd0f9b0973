import avsc from 'avsc'
import { describe, expect, it } from 'vitest'
import { FieldSelection } from '../field-selection.ts'
import { openAvroCodec } from './avro-codec.ts'

const open = (schema: unknown) => openAvroCodec({ text: JSON.stringify(schema), references: [] })

describe('the schema "bytes"', () => {
  it.each(['bytes', { type: 'bytes' }])('has no length, as in Confluent’s serializers: %j', (schema) => {
    expect(open(schema).decode(Buffer.from('hello'))).toBe('"hello"')
    expect(open(schema).decode(Buffer.alloc(0))).toBe('""')
    expect(open(schema).encode('"hi"').toString('hex')).toBe('6869')
    expect(open(schema).encode(`"${'a'.repeat(200)}"`)).toHaveLength(200)
  })

  it('has a length inside another type', () => {
    expect(open(['null', 'bytes']).encode('"hi"').toString('hex')).toBe('02046869')
  })
})

describe('the types of Connect and Debezium', () => {
  const variableDecimal = {
    type: 'record',
    name: 'VariableScaleDecimal',
    namespace: 'io.debezium.data',
    fields: [
      { name: 'scale', type: 'int' },
      { name: 'value', type: 'bytes' },
    ],
  }
  const decimal = {
    type: 'bytes',
    'connect.name': 'org.apache.kafka.connect.data.Decimal',
    'connect.parameters': { scale: '2' },
  }
  const time = (type: string, name: string) => ({ type, 'connect.name': `io.debezium.time.${name}` })

  it.each<readonly [object, unknown, string]>([
    [variableDecimal, { scale: 2, value: Buffer.of(4, 210) }, '12.34'],
    [variableDecimal, { scale: 5, value: Buffer.of(0xf4) }, '-0.00012'],
    [decimal, Buffer.of(4, 210), '12.34'],
    [time('int', 'Date'), 19_782, '"2024-02-29"'],
    [time('long', 'MicroTime'), 47_655_123_456, '"13:14:15.123456"'],
    [time('long', 'MicroTimestamp'), 1_709_212_455_123_456, '"2024-02-29T13:14:15.123456"'],
  ])('are decoded and encoded: %j', (type, value, text) => {
    const schema = { type: 'record', name: 'Row', fields: [{ name: 'a', type: ['null', type] }] }
    const bytes = avsc.Type.forSchema(JSON.parse(JSON.stringify(schema))).toBuffer({ a: value })
    const codec = open(schema)
    expect(codec.decode(bytes)).toBe(`{"a":${text}}`)
    const selection = new FieldSelection({ wholeNames: ['scale'], outerNames: ['a'], needsSchema: false })
    expect(codec.compileSelection?.(selection, false)(bytes)).toBe(codec.decode(bytes))
    expect(codec.encode(`{"a":${text}}`)).toEqual(bytes)
  })

  it('accept a variable decimal as a record, and show a negative scale', () => {
    const codec = open(['null', variableDecimal])
    expect(codec.decode(codec.encode('{"scale":-2,"value":"\\u0005"}'))).toBe('500')
  })
})
