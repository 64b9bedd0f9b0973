/** The functions for dates and times. Without a zone they use UTC, so that a query gives the same result on every machine. */

import { DAY_MS } from '../../../base/index.ts'
import { toInstantMs } from '../../../data/index.ts'
import { compileTimePattern, findTimeZone, toTimeOfDay, UTC } from '../../../data/serde/index.ts'
import type { Int64 } from '../../../protocol/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { cachePatterns } from './cache-patterns.ts'
import { defineScalars, strict } from './define.ts'

const findPattern = cachePatterns(compileTimePattern)
const ZONES = ['', ', zone STRING']

/** `%m`, or a week's year or a day of the year beside a month. Java accepts them, with another meaning than a database. */
const DATABASE_PATTERN = /%[a-zA-Z]|YY[^a-zA-Z]{0,3}M|M[^a-zA-Z]{0,3}(YY|DD)|DD[^a-zA-Z]{0,3}M/

/** Like `strict`, for a function whose second argument is a pattern. */
const withPattern: typeof strict = (parameters, returns, run) => ({
  parameters,
  returns,
  create({ constants: [, pattern], followsSql }) {
    if (followsSql && typeof pattern === 'string' && DATABASE_PATTERN.test(pattern))
      throw new KsqlError(
        `This function needs a pattern of Java, such as 'yyyy-MM-dd HH:mm:ss', in which '${pattern}' has another meaning.`,
      )
    return run
  },
})
const formatTimestamp = (type: string) =>
  ZONES.map((zone) =>
    withPattern(
      `time ${type}, pattern STRING${zone}`,
      'STRING',
      (timeMs: Int64, pattern: string, id: string = 'UTC') =>
        findPattern(pattern).format(Number(timeMs), findTimeZone(id)),
    ),
  )
const parseTimestamp = (type: string) =>
  ZONES.map((zone) =>
    withPattern(
      `text STRING, pattern STRING${zone}`,
      type,
      (text: string, pattern: string, id: string = 'UTC') =>
        findPattern(pattern).parse(text, findTimeZone(id)),
    ),
  )
const formatDate = (type: string) =>
  withPattern(`date ${type}, pattern STRING`, 'STRING', (days: number, pattern: string) =>
    findPartPattern(pattern, 'hasTime').format(days * DAY_MS, UTC),
  )
const parseDate = (type: string) =>
  withPattern('text STRING, pattern STRING', type, (text: string, pattern: string) =>
    Math.floor(
      (type === 'DATE' ? findPartPattern(pattern, 'hasTime') : findPattern(pattern)).parse(
        text,
        UTC,
        type === 'DATE',
      ) / DAY_MS,
    ),
  )
const shift = (type: 'DATE' | 'TIME' | 'TIMESTAMP', sign: number) =>
  strict(`unit UNIT, count INTEGER, time ${type}`, type, (unitMs: number, count: number, value: number) => {
    const timeMs = value * (type === 'DATE' ? DAY_MS : 1) + sign * count * unitMs
    return type === 'DATE' ? Math.floor(timeMs / DAY_MS) : type === 'TIME' ? toTimeOfDay(timeMs) : timeMs
  })
const same = (value: Int64) => Number(value)

/** The functions. */
export const TIME_FUNCTIONS = defineScalars('Dates and times', {
  CONVERT_TZ: [
    'Converts a local time from one zone to another.',
    strict(
      'time TIMESTAMP, from STRING, to STRING',
      'TIMESTAMP',
      (localMs: number, from: string, to: string) => {
        const timeMs = toInstantMs(localMs, findTimeZone(from))
        return timeMs + findTimeZone(to).offsetMsAt(timeMs)
      },
    ),
  ],
  DATEADD: ['Adds units of time to a date.', shift('DATE', 1)],
  DATESUB: ['Subtracts units of time from a date.', shift('DATE', -1)],
  DATETOSTRING: ['Like FORMAT_DATE, for days since 1970.', formatDate('INTEGER')],
  FORMAT_DATE: ['Formats a date with a pattern.', formatDate('DATE')],
  FORMAT_TIME: [
    'Formats a time of day with a pattern.',
    strict('time TIME, pattern STRING', 'STRING', (timeMs: number, pattern: string) =>
      findPartPattern(pattern, 'hasDate').format(timeMs, UTC),
    ),
  ],
  FORMAT_TIMESTAMP: ['Formats a timestamp with a pattern.', ...formatTimestamp('TIMESTAMP')],
  FROM_DAYS: ['The date of a number of days since 1970.', strict('days INTEGER', 'DATE', same)],
  FROM_UNIXTIME: [
    'The timestamp of milliseconds since 1970.',
    strict('milliseconds BIGINT', 'TIMESTAMP', same),
  ],
  PARSE_DATE: ['Parses a date with a pattern.', parseDate('DATE')],
  PARSE_TIME: [
    'Parses a time of day with a pattern.',
    strict('text STRING, pattern STRING', 'TIME', (text: string, pattern: string) =>
      toTimeOfDay(findPartPattern(pattern, 'hasDate').parse(text, UTC)),
    ),
  ],
  PARSE_TIMESTAMP: ['Parses a timestamp with a pattern.', ...parseTimestamp('TIMESTAMP')],
  STRINGTODATE: ['Like PARSE_DATE, but gives days since 1970.', parseDate('INTEGER')],
  STRINGTOTIMESTAMP: [
    'Like PARSE_TIMESTAMP, but gives milliseconds since 1970.',
    ...parseTimestamp('BIGINT'),
  ],
  TIMEADD: ['Adds units of time to a time of day.', shift('TIME', 1)],
  TIMESUB: ['Subtracts units of time from a time of day.', shift('TIME', -1)],
  TIMESTAMPADD: ['Adds units of time to a timestamp.', shift('TIMESTAMP', 1)],
  TIMESTAMPSUB: ['Subtracts units of time from a timestamp.', shift('TIMESTAMP', -1)],
  TIMESTAMPTOSTRING: ['Like FORMAT_TIMESTAMP, for milliseconds since 1970.', ...formatTimestamp('BIGINT')],
  UNIX_DATE: [
    'The days since 1970 of a date, or of today.',
    {
      parameters: '',
      returns: 'INTEGER',
      create:
        ({ nowMs }) =>
        () =>
          Math.floor(nowMs() / DAY_MS),
    },
    strict('date DATE', 'INTEGER', same),
  ],
  UNIX_TIMESTAMP: [
    'The milliseconds since 1970 of a timestamp, or of the current time.',
    { parameters: '', returns: 'BIGINT', create: ({ nowMs }) => nowMs },
    strict('time TIMESTAMP', 'BIGINT', same),
  ],
})

function findPartPattern(text: string, forbidden: 'hasDate' | 'hasTime') {
  const pattern = findPattern(text)
  if (pattern[forbidden])
    throw new KsqlError(
      `The pattern ${text} has fields of a ${forbidden === 'hasDate' ? 'date' : 'time of day'}, which this type lacks.`,
    )
  return pattern
}
