import { expect, it } from 'vitest'
import { type Schema, STRING_SCHEMA } from '../../../../data/serde/model/schema.ts'
import { UTC } from '../../../../data/serde/values/time-zone.ts'
import { findLoss, isOutOfRange, roundForColumn } from './column-fit.ts'
import type { Column, Database } from './database.ts'

const MONEY = { kind: 'decimal', size: { precision: 8, scale: 2 } } as const
const INT64: Schema = { type: 'int64' }
const FLOAT64: Schema = { type: 'float64' }

it.each<[Database['dialect'], Omit<Column, 'name'>, string | null, string | null, Schema?]>([
  ['postgres', MONEY, '1.2500', null],
  ['postgres', MONEY, '1.251', 'digits after the point'],
  ['postgres', MONEY, '1e-7', 'digits after the point', FLOAT64],
  ['postgres', MONEY, '999999.99', null],
  ['postgres', MONEY, '1000000', 'too large'],
  ['mysql', { kind: 'int32' }, '1.5', 'digits after the point', FLOAT64],
  ['mysql', { kind: 'int32' }, '007', 'the zeros, sign or spaces around a number'],
  ['mysql', { kind: 'int32' }, '2147483648', 'too large', INT64],
  ['mysql', { kind: 'int64' }, '-9223372036854775808', null, INT64],
  ['mysql', { kind: 'int32', type: 'year' }, '24', 'the century of a year', INT64],
  ['postgres', { kind: 'float64' }, '9007199254740993', 'digits of a number', INT64],
  ['postgres', { kind: 'float32' }, '0.1', null, FLOAT64],
  ['postgres', { kind: 'float32' }, '0.123456789', 'digits of a number', FLOAT64],
  ['mysql', { kind: 'date' }, '2024-01-02 00:00:00.000', null],
  ['mysql', { kind: 'date' }, '2024-01-02 00:00:00.001', 'the time of day'],
  ['mysql', { kind: 'timestamp', type: 'timestamp' }, null, null],
  [
    'mysql',
    { kind: 'timestamp', type: 'timestamp', isRequired: true },
    null,
    'null, in place of which it can store the current time',
  ],
  ['mysql', { kind: 'time' }, '2024-01-02 03:04:05', 'the date'],
  ['mysql', { kind: 'timestamp', fractionDigits: 0 }, '2024-01-02 03:04:05.5', 'fractions of a second'],
  ['postgres', { kind: 'timestamp', type: 'timestamp' }, '2024-01-02T03:04:05+02:00', 'the time zone'],
  ['postgres', { kind: 'string', maxCharacters: 2 }, '😀😀', null],
  ['postgres', { kind: 'string', maxCharacters: 2 }, 'abc', 'too large'],
  ['mysql', { kind: 'string', type: 'char' }, 'a ', 'spaces at the end'],
  [
    'mysql',
    { kind: 'string', type: 'enum', declaredType: "enum('a','b')" },
    '2',
    'a label that it does not list',
  ],
  ['sqlite', { kind: 'int64', declaredType: 'INTEGER' }, '0.004999', null],
  ['sqlite', { kind: 'int64', declaredType: 'INTEGER' }, '1234567890.0123456789', 'digits of a number'],
  ['sqlite', { kind: 'string', declaredType: 'TEXT' }, '007', null],
])('in %s, a column %j given %j loses %s', (dialect, facts, text, expected, schema = STRING_SCHEMA) => {
  const column = { name: 'c', ...facts }
  const loss = findLoss({ name: 'c', schema, value: text, text }, column, { dialect, zone: UTC })
  expect(loss ?? (isOutOfRange(text, column) ? 'too large' : null)).toBe(expected)
})

it.each([
  ['postgres', 'int64', '835276.00', '835276'],
  ['postgres', 'int64', '9007199254740993.0', '9007199254740993'],
  ['mysql', 'int16', '-2.5', '-3'],
  ['postgres', 'decimal', '12.00', '12.00'],
  ['sqlite', 'int64', '2.5', '2.5'],
] as const)('in %s, a column of %s takes %s as %s', (dialect, kind, text, expected) => {
  expect(roundForColumn(text, { name: 'c', kind }, { dialect, zone: UTC })).toBe(expected)
})
