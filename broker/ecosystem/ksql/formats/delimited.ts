/** The format DELIMITED: one line of CSV. An empty field is null. */

import { DAY_MS } from '../../../base/index.ts'
import { quoteValue } from '../../../data/index.ts'
import { fitDecimal, parseDecimal } from '../types/decimal.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlType, SqlValue } from '../types/sql-type.ts'
import { isTimeKind, parseTimeText } from '../types/time-text.ts'
import { createTextWriter, parseBase64, parseDouble, parseInteger } from '../types/value-text.ts'
import type { FormatSpec, RowReader, RowWriter } from './format.ts'

/** Returns the character that separates fields. @throws KsqlError. */
export function findDelimiter({ delimiter = ',' }: Pick<FormatSpec, 'delimiter'>): string {
  if (delimiter === 'SPACE' || delimiter === 'TAB') return delimiter === 'TAB' ? '\t' : ' '
  if (/^[^\s"]$/.test(delimiter)) return delimiter
  throw new KsqlError(`The delimiter must be one character, SPACE or TAB, not '${delimiter}'.`)
}

/** Returns the parser of a value without parts, as records hold it. It throws KsqlError. */
export function createFieldParser(type: SqlType): (text: string) => SqlValue {
  const { kind } = type
  if (kind === 'INTEGER' || kind === 'BIGINT') return (text) => parseInteger(text, kind)
  if (kind === 'DECIMAL') return (text) => fitDecimal(parseDecimal(text), type, 'exact')
  if (kind === 'BOOLEAN') return (text) => text.toLowerCase() === 'true'
  if (!isTimeKind(kind)) return kind === 'DOUBLE' ? parseDouble : kind === 'BYTES' ? parseBase64 : String
  return (text) => {
    const value = /\d[:-]/.test(text) ? parseTimeText(kind, text) : Number(parseInteger(text, 'BIGINT'))
    if (kind === 'TIME' && (value < 0 || value >= DAY_MS))
      throw new KsqlError(`${quoteValue(String(value))} is not a number of milliseconds within one day.`)
    return value
  }
}

/** Returns the reader. */
export function createDelimitedReader(spec: FormatSpec): RowReader {
  const delimiter = findDelimiter(spec)
  const parsers = spec.columns.map(({ type }) => createFieldParser(type))
  return (bytes) => {
    const fields = splitLine(bytes.toString().replace(/^\ufeff/, ''), delimiter)
    if (fields.length !== parsers.length)
      throw new KsqlError(`The record has ${fields.length} fields, but there are ${parsers.length} columns.`)
    return parsers.map((parse, index) => (fields[index] ? parse(fields[index]) : null))
  }
}

/** Returns the writer. It quotes the same fields as ksqlDB, because keys are compared as bytes. */
export function createDelimitedWriter(spec: FormatSpec): RowWriter {
  const delimiter = findDelimiter(spec)
  const writers = spec.columns.map(({ type }) => (isTimeKind(type.kind) ? String : createTextWriter(type)))
  return (row) => {
    const fields = writers.map((write, index) => {
      const value = row[index] ?? null
      if (value === null) return ''
      const text = write(value)
      const hasOddEnd = index === 0 ? !/^[\dA-Za-z]/.test(text) : text.charCodeAt(0) <= 35
      const needsQuotes =
        hasOddEnd ||
        text.charCodeAt(text.length - 1) <= 32 ||
        text.includes(delimiter) ||
        /["\r\n]/.test(text)
      return needsQuotes ? `"${text.replaceAll('"', '""')}"` : text
    })
    return Buffer.from(fields.join(delimiter))
  }
}

function splitLine(line: string, delimiter: string): string[] {
  if (!/["\r\n]/.test(line)) return line.split(delimiter)
  const fields: string[] = []
  let [field, isQuoted, start] = ['', false, 0]
  for (let index = 0; index < line.length; index += 1) {
    const character = line.charAt(index)
    if (character === '"' && isQuoted && line[index + 1] === '"') {
      field += character
      index += 1
    } else if (character === '"' && (isQuoted || index === start)) isQuoted = !isQuoted
    else if (!isQuoted && (character === '\r' || character === '\n')) break
    else if (!isQuoted && character === delimiter) {
      fields.push(field)
      field = ''
      start = index + 1
    } else field += character
  }
  if (isQuoted) throw new KsqlError('A quoted field of the record has no closing quote.')
  return [...fields, field]
}
