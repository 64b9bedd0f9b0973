import { describe, expect, it } from 'vitest'
import { toInt64 } from '../../../protocol/values/int64.ts'
import {
  arrayOf,
  BIGINT,
  BOOLEAN,
  BYTES,
  DATE,
  DOUBLE,
  decimalOf,
  INTEGER,
  mapOf,
  type Row,
  type SqlType,
  STRING,
  structOf,
  TIME,
  TIMESTAMP,
} from '../types/sql-type.ts'
import type { FormatName, FormatSpec } from './format.ts'
import { checkFormat, createRowReader, createRowWriter, createSchema, inferColumns } from './formats.ts'

const FLAT_TYPES = [STRING, BIGINT, INTEGER, DOUBLE, BOOLEAN, decimalOf(30, 2), BYTES, DATE, TIME, TIMESTAMP]
const FLAT_ROW: Row = [
  'ä, "b"\n',
  2n ** 63n - 1n,
  -5,
  0.1,
  true,
  -(10n ** 25n) - 10n,
  Buffer.from([0, 255]),
  -3,
  1_001,
  -1,
]
const TYPES = [...FLAT_TYPES, arrayOf(structOf([{ name: 'X', type: DATE }])), mapOf(STRING, decimalOf(4, 1))]
const ROW: Row = [...FLAT_ROW, [[1], [null]], new Map([['k', 15n]])]

function specOf(format: FormatName, types: readonly SqlType[], more: Partial<FormatSpec> = {}): FormatSpec {
  return {
    format,
    columns: types.map((type, index) => ({ name: `C${index}`, type })),
    isKey: false,
    isUnwrapped: false,
    ...more,
  }
}

function roundTrip(spec: FormatSpec, row: Row, schema = createSchema(spec)): Row | null {
  const bytes = createRowWriter(spec, { id: 7, schema })(row)
  return bytes && createRowReader(spec, { findSchema: () => schema })(bytes)
}

describe('formats', () => {
  it.each(['JSON', 'JSON_SR', 'AVRO', 'PROTOBUF', 'PROTOBUF_NOSR'] as const)(
    '%s keeps every type exactly',
    (format) => {
      const spec = specOf(format, TYPES)
      expect(roundTrip(spec, ROW)).toEqual(ROW)
      expect(inferColumns(createSchema(spec), spec)).toEqual(spec.columns)
    },
  )

  it('DELIMITED and KAFKA keep their types exactly', () => {
    expect(roundTrip(specOf('DELIMITED', FLAT_TYPES), FLAT_ROW)).toEqual(FLAT_ROW)
    expect(roundTrip(specOf('KAFKA', [BIGINT]), [-(2n ** 63n)])).toEqual([-(2n ** 63n)])
  })

  it.each([
    [undefined, 0],
    ['OPTIONAL', null],
    ['WRAPPER', null],
  ] as const)('Protobuf with the representation %s reads null as %s', (nullableRepresentation, expected) => {
    expect(roundTrip(specOf('PROTOBUF', [INTEGER, INTEGER], { nullableRepresentation }), [null, 0])).toEqual([
      expected,
      0,
    ])
  })

  it('writes by the Avro schema of another program, with its enums and defaults', () => {
    const fields = [
      { name: 'extra', type: 'int', default: 4 },
      { name: 'c0', type: { type: 'enum', name: 'E', symbols: ['A', 'B'] } },
    ]
    const schema = {
      type: 'AVRO',
      text: JSON.stringify({ type: 'record', name: 'R', fields }),
      references: [],
    } as const
    expect(roundTrip(specOf('AVRO', [STRING]), ['B'], schema)).toEqual(['B'])
    expect(() => roundTrip(specOf('AVRO', [STRING]), [null], schema)).toThrow(
      'c0: The Avro schema has no place for null',
    )
  })

  it.each([
    ['date', DATE, -3, -3n],
    ['time-millis', TIME, 1_001, 1_001n],
    ['time-micros', TIME, 1_001, 1_001_000n],
    ...['', 'local-'].flatMap((prefix) =>
      [1_700_000_000_123, -1].flatMap((ms) =>
        ['millis', 'micros', 'nanos'].map(
          (unit, index) =>
            [`${prefix}timestamp-${unit}`, TIMESTAMP, ms, BigInt(ms) * 1_000n ** BigInt(index)] as const,
        ),
      ),
    ),
  ] as const)('reads and writes the Avro type %s in its own unit (%#)', (logicalType, type, value, units) => {
    const base = logicalType === 'date' || logicalType === 'time-millis' ? 'int' : 'long'
    const fields = [{ name: 'c0', type: ['null', { type: base, logicalType }] }]
    const schema = {
      type: 'AVRO',
      text: JSON.stringify({ type: 'record', name: 'R', fields }),
      references: [],
    } as const
    const write = (sqlType: SqlType, row: Row) =>
      createRowWriter(specOf('AVRO', [sqlType]), { id: 7, schema })(row) ?? expect.fail()
    const read = createRowReader(specOf('AVRO', [type]), { findSchema: () => schema })
    const numberType = base === 'int' ? INTEGER : BIGINT
    expect(write(type, [value])).toEqual(write(numberType, [toInt64(units)]))
    expect(read(write(numberType, [toInt64(units + (logicalType.endsWith('os') ? 456n : 0n))]))).toEqual([
      value,
    ])
  })

  it('prefers the JSON field with the exact name, and skips unused columns', () => {
    const read = createRowReader(specOf('JSON', [INTEGER, STRING, INTEGER]), {
      neededColumns: [true, true, false],
    })
    expect(read(Buffer.from('\ufeff{"C0": 1, "c0": 2, "c1": {"a": [1.10]}, "C2": "x"}\r\n'))).toEqual([
      1,
      '{"a":[1.10]}',
      null,
    ])
  })

  it.each([
    ['JSON', '{"C0": 1', 'JSON does not fit'],
    ['JSON', `{"x": ${'['.repeat(10_000)}`, 'nesting'],
    ['JSON', '{"C0": "x"}', 'C0: ⟦x⟧ is not a whole number'],
    ['DELIMITED', '1,2', 'has 2 fields'],
    ['KAFKA', '1', 'needs 4 bytes'],
    ['AVRO', '{"C0": 1}', 'schema id'],
  ] as const)('%s names what is wrong with a record (%#)', (format, text, message) => {
    expect(() => createRowReader(specOf(format, [INTEGER]))(Buffer.from(text))).toThrow(message)
  })

  it('refuses columns that a format cannot hold', () => {
    expect(() => checkFormat(specOf('DELIMITED', [arrayOf(STRING)]))).toThrow('cannot hold')
    expect(() => checkFormat(specOf('JSON', [mapOf(STRING, STRING)], { isKey: true }))).toThrow(
      'cannot be keys',
    )
  })
})
