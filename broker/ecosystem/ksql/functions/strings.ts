/** The functions for text and bytes. */

import { hash, randomUUID } from 'node:crypto'
import { quoteValue } from '../../../data/index.ts'
import { readInt64 } from '../../../protocol/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlValue } from '../types/sql-type.ts'
import { untyped } from '../types/value-parts.ts'
import { parseBase64 } from '../types/value-text.ts'
import { defineScalars, MAX_RESULT_LENGTH, nullable, type ScalarVariant, strict } from './define.ts'

type Text = string | null

const MASKS = ', upper STRING, lower STRING, digit STRING, other STRING'

const text = (run: (value: string) => string) => strict('text STRING', 'STRING', run)

/** The functions. */
export const STRING_FUNCTIONS = [
  ...defineScalars('Text', {
    CHR: [
      'The character of a code point, given as a number or as `\\uXXXX`.',
      strict('code INTEGER', 'STRING', (code: number) =>
        code < 0 || code > 0x10ffff ? null : String.fromCodePoint(code),
      ),
      strict('code STRING', 'STRING', (code: string) =>
        /^(\\u[\da-fA-F]{4})+$/.test(code) ? JSON.parse(`"${code}"`) : null,
      ),
    ],
    CONCAT: [
      'Joins the values, and skips nulls.',
      ...forBytesToo(nullable('values STRING...', 'STRING', (...values: Text[]) => values.join(''))),
    ],
    CONCAT_WS: [
      'Joins the values with a separator, and skips nulls.',
      ...forBytesToo(
        nullable('separator STRING, values STRING...', 'STRING', (separator: Text, ...values: Text[]) =>
          separator === null ? null : values.filter((value) => value !== null).join(separator),
        ),
      ),
    ],
    ENCODE: [
      'Converts text between `hex`, `utf8`, `ascii` and `base64`.',
      strict('text STRING, from STRING, to STRING', 'STRING', encode),
    ],
    INITCAP: [
      'Converts the first letter of each word to upper case, and the other letters to lower case.',
      text((value) => value.toLowerCase().replace(/(?<=^|\s)\S/gu, (first) => first.toUpperCase())),
    ],
    INSTR: [
      'The position of a substring, counted from 1, or 0 if it is not found. A negative start searches backwards.',
      ...['', ', start INTEGER', ', start INTEGER, occurrence INTEGER'].map((more) =>
        nullable(`text STRING, part STRING${more}`, 'INTEGER', findPart),
      ),
    ],
    LCASE: ['The text in lower case.', text((value) => value.toLowerCase())],
    LEN: [
      'The number of characters or bytes.',
      ...forBytesToo(strict('value STRING', 'INTEGER', (value: string) => value.length)),
    ],
    LPAD: ['Pads on the left, or truncates, to the given length.', ...pad('padStart')],
    MASK: [
      'Replaces upper-case letters with X, lower-case letters with x, digits with n and other characters with -. A null mask leaves its class of characters unchanged.',
      ...mask('', (length) => [0, length]),
    ],
    MASK_KEEP_LEFT: [
      'Like MASK, but keeps the first characters.',
      ...mask(', count INTEGER', (length, count) => [count, length]),
    ],
    MASK_KEEP_RIGHT: [
      'Like MASK, but keeps the last characters.',
      ...mask(', count INTEGER', (length, count) => [0, length - count]),
    ],
    MASK_LEFT: [
      'Like MASK, for the first characters only.',
      ...mask(', count INTEGER', (_, count) => [0, count]),
    ],
    MASK_RIGHT: [
      'Like MASK, for the last characters only.',
      ...mask(', count INTEGER', (length, count) => [length - count, length]),
    ],
    MD5: ['The MD5 hash, in hexadecimal digits.', text((value) => hash('md5', value))],
    REPLACE: [
      'Replaces each occurrence of a substring.',
      strict(
        'text STRING, part STRING, replacement STRING',
        'STRING',
        (value: string, part: string, replacement: string) => value.replaceAll(part, () => replacement),
      ),
    ],
    RPAD: ['Pads on the right, or truncates, to the given length.', ...pad('padEnd')],
    SPLIT: [
      'The parts between the delimiters. An empty delimiter gives each character.',
      ...forBytesToo(
        strict('value STRING, delimiter STRING', 'ARRAY<STRING>', (value: string, delimiter: string) =>
          value === '' ? [''] : value.split(delimiter),
        ),
      ),
    ],
    SPLIT_TO_MAP: [
      'Reads text such as `a=1,b=2` as a map.',
      strict(
        'text STRING, entryDelimiter STRING, keyDelimiter STRING',
        'MAP<STRING, STRING>',
        (value: string, between: string, within: string) =>
          between === '' || within === '' || between === within
            ? null
            : new Map(
                value
                  .split(between)
                  .map((entry) => entry.split(within))
                  .flatMap(([key = '', item]) => (item === undefined ? [] : [[key, item] as const])),
              ),
      ),
    ],
    SUBSTRING: [
      'The substring that starts at a position, counted from 1. A negative position counts from the end.',
      ...['', ', length INTEGER'].flatMap((more) =>
        forBytesToo(
          strict(
            `value STRING, position INTEGER${more}`,
            'STRING',
            (value: string, position: number, length = value.length) => {
              const start = Math.max(0, position < 0 ? value.length + position : position - 1)
              return value.slice(start, start + Math.max(0, length))
            },
          ),
        ),
      ),
    ],
    TRIM: ['The text without leading and trailing white space.', text((value) => value.trim())],
    UCASE: ['The text in upper case.', text((value) => value.toUpperCase())],
    UUID: [
      'A random UUID, or the text form of a 16-byte UUID.',
      strict('', 'STRING', () => randomUUID()),
      strict('bytes BYTES', 'STRING', (bytes: Buffer) =>
        bytes.length === 16
          ? bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
          : null,
      ),
    ],
  }),
  ...defineScalars('Bytes', {
    BIGINT_FROM_BYTES: [
      'Reads 8 bytes, as `BIG_ENDIAN` (the default) or `LITTLE_ENDIAN`.',
      ...fromBytes('BIGINT', (bytes) => readInt64(bytes, 0)),
    ],
    DOUBLE_FROM_BYTES: [
      'Reads 8 bytes, as `BIG_ENDIAN` (the default) or `LITTLE_ENDIAN`.',
      ...fromBytes('DOUBLE', (bytes) => bytes.readDoubleBE()),
    ],
    INT_FROM_BYTES: [
      'Reads 4 bytes, as `BIG_ENDIAN` (the default) or `LITTLE_ENDIAN`.',
      ...fromBytes('INTEGER', (bytes) => bytes.readInt32BE()),
    ],
    FROM_BYTES: [
      'Writes bytes as `hex`, `utf8`, `ascii` or `base64`.',
      strict('bytes BYTES, encoding STRING', 'STRING', (bytes: Buffer, encoding: string) =>
        /^hex$/i.test(encoding) ? bytes.toString('hex').toUpperCase() : toText(bytes, encoding),
      ),
    ],
    TO_BYTES: [
      'Reads text in `hex`, `utf8`, `ascii` or `base64` as bytes.',
      strict('text STRING, encoding STRING', 'BYTES', toBytes),
    ],
  }),
]

/** Adds the same variant for bytes, which it sees as Latin-1 text. */
function forBytesToo(variant: ScalarVariant): ScalarVariant[] {
  const restore = (value: SqlValue): SqlValue =>
    typeof value === 'string'
      ? Buffer.from(value, 'latin1')
      : Array.isArray(value)
        ? value.map(restore)
        : value
  const create: ScalarVariant['create'] = (call) => {
    const run = untyped(variant.create(call))
    return (...values: SqlValue[]) =>
      restore(run(...values.map((value) => (Buffer.isBuffer(value) ? value.toString('latin1') : value))))
  }
  return [
    variant,
    {
      ...variant,
      parameters: variant.parameters.replaceAll('STRING', 'BYTES'),
      returns: variant.returns.replace('STRING', 'BYTES'),
      create,
    },
  ]
}

function pad(method: 'padStart' | 'padEnd'): ScalarVariant[] {
  return forBytesToo(
    strict(
      'value STRING, length INTEGER, padding STRING',
      'STRING',
      (value: string, length: number, padding: string) => {
        if (length > MAX_RESULT_LENGTH) throw new KsqlError(`The length is at most ${MAX_RESULT_LENGTH}.`)
        return length < 0 || padding === '' ? null : value[method](length, padding).slice(0, length)
      },
    ),
  )
}

function mask(
  count: string,
  findRange: (length: number, count: number) => readonly [number, number],
): ScalarVariant[] {
  const run = (value: Text, ...rest: (Text | number)[]) => {
    const characterCount = count === '' ? 0 : rest.shift()
    if (value === null || typeof characterCount !== 'number') return null
    if (characterCount < 0) throw new KsqlError('The count must not be negative.')
    const [start, end] = findRange(value.length, characterCount)
    const masks = rest.length === 0 ? ['X', 'x', 'n', '-'] : rest
    return value.replace(/(\p{Lu})|(\p{Ll})|(\p{Nd})|(.)/gsu, (character, ...groups) => {
      const replacement = masks[groups.findIndex((group) => group !== undefined)]
      return groups[4] >= start && groups[4] < end && typeof replacement === 'string'
        ? replacement.charAt(0)
        : character
    })
  }
  return ['', MASKS].map((masks) => nullable(`text STRING${count}${masks}`, 'STRING', run))
}

function findPart(value: Text, part: Text, ...[start = 1, occurrence = 1]: (number | null)[]): number {
  if (
    value === null ||
    part === null ||
    !start ||
    occurrence === null ||
    occurrence < 1 ||
    occurrence > value.length
  )
    return 0
  let index = start > 0 ? start - 2 : value.length + start - part.length + 2
  for (let count = 0; count < occurrence; count += 1) {
    index = start > 0 ? value.indexOf(part, index + 1) : index > 0 ? value.lastIndexOf(part, index - 1) : -1
    if (index < 0) return 0
  }
  return index + 1
}

function fromBytes(returns: string, read: (bytes: Buffer) => SqlValue): ScalarVariant[] {
  const sizeBytes = returns === 'INTEGER' ? 4 : 8
  return ['', ', order STRING'].map((more) =>
    strict(`bytes BYTES${more}`, returns, (bytes: Buffer, order: string = 'BIG_ENDIAN') => {
      if (bytes.length !== sizeBytes || !/^(BIG|LITTLE)_ENDIAN$/i.test(order))
        throw new KsqlError(`${returns} needs ${sizeBytes} bytes, in the order BIG_ENDIAN or LITTLE_ENDIAN.`)
      return read(/^B/i.test(order) ? bytes : Buffer.from(bytes).reverse())
    }),
  )
}

function encode(value: string, from: string, to: string): string {
  if (!/^hex$/i.test(from)) return toText(toBytes(value, from), to)
  const digits = value.startsWith('0x')
    ? value.slice(2).padStart(value.length - 2 + (value.length % 2), '0')
    : value.replace(/^[xX]'(.*)'$/, '$1')
  return toText(toBytes(digits, from), to)
}

function toBytes(value: string, encoding: string): Buffer {
  const name = checkEncoding(encoding)
  if (name === 'base64') return parseBase64(value)
  if (name === 'hex' && (value.length % 2 === 1 || /[^\da-f]/i.test(value)))
    throw new KsqlError(`${quoteValue(value)} is not pairs of hexadecimal digits.`)
  return Buffer.from(name === 'ascii' ? value.replace(/\P{ASCII}/gu, '?') : value, name)
}

function toText(bytes: Buffer, encoding: string): string {
  const name = checkEncoding(encoding)
  return name === 'ascii' ? bytes.toString('latin1').replace(/\P{ASCII}/gu, '\ufffd') : bytes.toString(name)
}

function checkEncoding(encoding: string): BufferEncoding {
  const name = (['hex', 'utf8', 'ascii', 'base64'] as const).find((known) => known === encoding.toLowerCase())
  if (name === undefined)
    throw new KsqlError(`The encoding must be hex, utf8, ascii or base64, not ${quoteValue(encoding)}.`)
  return name
}
