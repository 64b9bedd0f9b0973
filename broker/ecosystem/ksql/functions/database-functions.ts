/** Common functions of PostgreSQL and MySQL that ksqlDB lacks. Only queries on captured tables have them. Times are in UTC. */
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import { toDate, toEpochDay } from '../../../data/serde/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { defineScalars, type ScalarVariant, strict } from './define.ts'
import { BUILT_IN_FUNCTIONS } from './function-registry.ts'
import type { SqlFunction } from './function-types.ts'

const ALIASES = { UPPER: 'UCASE', LOWER: 'LCASE', SUBSTR: 'SUBSTRING', CEILING: 'CEIL' }

type Units = Readonly<Record<string, (time: Date) => number>>

const PARTS: Units = {
  YEAR: (time) => time.getUTCFullYear(),
  QUARTER: (time) => Math.floor(time.getUTCMonth() / 3) + 1,
  MONTH: (time) => time.getUTCMonth() + 1,
  DAY: (time) => time.getUTCDate(),
  HOUR: (time) => time.getUTCHours(),
  MINUTE: (time) => time.getUTCMinutes(),
}

const floorTo = (stepMs: number) => (time: Date) => Math.floor(time.getTime() / stepMs) * stepMs
const floorToMonths = (count: number) => (time: Date) =>
  toEpochDay(time.getUTCFullYear(), time.getUTCMonth() - (time.getUTCMonth() % count) + 1, 1) * DAY_MS
const isoWeekdayOf = (time: Date) => time.getUTCDay() || 7

const STARTS: Units = {
  YEAR: floorToMonths(12),
  QUARTER: floorToMonths(3),
  MONTH: floorToMonths(1),
  WEEK: (time) => floorTo(DAY_MS)(time) - (isoWeekdayOf(time) - 1) * DAY_MS,
  DAY: floorTo(DAY_MS),
  HOUR: floorTo(HOUR_MS),
  MINUTE: floorTo(MINUTE_MS),
  SECOND: floorTo(SECOND_MS),
}

/** The types of times, with the milliseconds in one unit of their values. */
const TIME_TYPES = Object.entries({ TIMESTAMP: 1, DATE: DAY_MS })

const ofTime = (returns: string, compute: (time: Date) => number) =>
  TIME_TYPES.map(([type, unitMs]) =>
    strict(`time ${type}`, returns, (value: number) => compute(new Date(value * unitMs))),
  )

const byUnit = (returns: string, units: Units) =>
  TIME_TYPES.map(
    ([type, unitMs]): ScalarVariant => ({
      parameters: `unit STRING, time ${type}`,
      returns,
      create({ constants: [unit] }) {
        const compute = typeof unit === 'string' ? units[unit.toUpperCase()] : undefined
        if (compute === undefined)
          throw new KsqlError(`The unit must be one of ${Object.keys(units).join(', ')}.`)
        return (_unit: string, value: number) => compute(new Date(value * unitMs))
      },
    }),
  )

/** The usual fields in the patterns of PostgreSQL and of MySQL, each with its range in an ISO 8601 text. */
const PATTERN_FIELDS = [
  ['YYYY', '%Y', 0, 4],
  ['MM', '%m', 5, 7],
  ['DD', '%d', 8, 10],
  ['HH24', '%H', 11, 13],
  ['MI', '%i', 14, 16],
  ['SS', '%s', 17, 19],
] as const

const formatWith = (dialect: 0 | 1) =>
  TIME_TYPES.map(
    ([type, unitMs]): ScalarVariant => ({
      parameters: `time ${type}, pattern STRING`,
      returns: 'STRING',
      create({ constants: [, pattern] }) {
        const words = typeof pattern === 'string' ? pattern.match(/HH24|YYYY|MM|DD|MI|SS|%.|./gis) : null
        const parts = (words ?? ['%']).map((word) => {
          const field = PATTERN_FIELDS.find(
            (each) => each[dialect] === (dialect === 0 ? word.toUpperCase() : word),
          )
          if (field === undefined && !/^[-/:. _\d]$/.test(word))
            throw new KsqlError(
              `The pattern must be a literal of ${PATTERN_FIELDS.map((each) => each[dialect]).join(', ')} and separators. For others, use FORMAT_TIMESTAMP.`,
            )
          return (text: string) => (field === undefined ? word : text.slice(field[2], field[3]))
        })
        return (value: number) => {
          const text = toDate(value * unitMs).toISOString()
          return parts.map((part) => part(text)).join('')
        }
      },
    }),
  )

const dayOf = (value: number, unitMs: number) => Math.floor((value * unitMs) / DAY_MS)
const countCharacters = (text: string) => Array.from(text).length

/** Returns the functions. MySQL's LENGTH counts bytes, and PostgreSQL's counts characters. */
export function createDatabaseFunctions(isMysql: boolean): SqlFunction[] {
  const aliases = Object.entries(ALIASES).flatMap(([name, target]) => {
    const found = BUILT_IN_FUNCTIONS.get(target)
    return found === undefined ? [] : { ...found, name }
  })
  const parts = Object.entries(PARTS).map(
    ([name, part]) => [name, ['A part of a time.', ...ofTime('INTEGER', part)]] as const,
  )
  return [
    ...aliases,
    ...defineScalars('Captured tables', {
      ...Object.fromEntries(parts),
      CHAR_LENGTH: ['The number of characters.', strict('text STRING', 'INTEGER', countCharacters)],
      LENGTH: [
        'The length of a text.',
        strict('text STRING', 'INTEGER', (text: string) =>
          isMysql ? Buffer.byteLength(text) : countCharacters(text),
        ),
      ],
      DATE: ['The date of a time.', ...ofTime('DATE', (time) => dayOf(time.getTime(), 1))],
      DATE_PART: [
        'A part of a time.',
        ...byUnit('INTEGER', { ...PARTS, DOW: (time) => time.getUTCDay(), ISODOW: isoWeekdayOf }),
      ],
      DATE_TRUNC: ['The start of the unit that contains a time.', ...byUnit('TIMESTAMP', STARTS)],
      DATEDIFF: [
        'The days from the date of the second time to that of the first.',
        ...TIME_TYPES.flatMap(([endType, endUnitMs]) =>
          TIME_TYPES.map(([startType, startUnitMs]) =>
            strict(
              `end ${endType}, start ${startType}`,
              'INTEGER',
              (end: number, start: number) => dayOf(end, endUnitMs) - dayOf(start, startUnitMs),
            ),
          ),
        ),
      ],
      TO_CHAR: ['Formats a time with a pattern of PostgreSQL.', ...formatWith(0)],
      DATE_FORMAT: ['Formats a time with a pattern of MySQL.', ...formatWith(1)],
      TIMESTAMPDIFF: [
        'The whole units between two times.',
        strict(
          'unit UNIT, start TIMESTAMP, end TIMESTAMP',
          'BIGINT',
          (unitMs: number, start: number, end: number) => Math.trunc((end - start) / unitMs) + 0,
        ),
      ],
    }),
  ]
}
