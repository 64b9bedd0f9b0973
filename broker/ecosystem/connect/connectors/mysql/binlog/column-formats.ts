/** How the binary log stores each type of column. Values are decoded to what a query returns. */
import { DataError } from '../../../../../data/serde/index.ts'
import type { MysqlValue } from '../mysql-client.ts'
import { formatBinaryJson } from './binary-json.ts'
import { inflateMariaDb } from './binlog-events.ts'
import type { ByteReader } from './byte-reader.ts'
import type { TextReader } from './character-sets.ts'
import {
  formatPackedDate,
  formatPackedDateTime,
  formatPackedTime,
  formatTimestamp,
  packedDecimal,
  readPackedTime,
} from './packed-values.ts'

/** What the full metadata of a table adds to the type of a column. */
export interface ColumnDetails {
  readonly isUnsigned: boolean
  readonly readText: TextReader
  readonly labels: readonly string[]
}

/** `type` is like `decimal(10,2)`. */
export interface ColumnDecoder {
  readonly type: string
  readonly decode: (bytes: Buffer) => MysqlValue
}

/** The format of a column. `family` selects the lists of the metadata in which it has an entry. */
export interface ColumnFormat {
  readonly family: 'number' | 'text' | 'enum' | 'set' | 'geometry' | 'json' | 'other'
  readonly take: (reader: ByteReader) => Buffer
  readonly describe: (details: ColumnDetails) => ColumnDecoder
}

const ENUM = 247
const SET = 248

const fixed = (sizeBytes: number) => (reader: ByteReader) => reader.bytes(sizeBytes)
const prefixed = (lengthBytes: number) => (reader: ByteReader) => reader.bytes(reader.uint(lengthBytes))
const upTo = (maxBytes: number) => prefixed(maxBytes > 255 ? 2 : 1)
const asBytes = (bytes: Buffer) => bytes
const ofFamily =
  (family: ColumnFormat['family']) =>
  (type: string, take: ColumnFormat['take'], decode: ColumnDecoder['decode']): ColumnFormat => ({
    family,
    take,
    describe: () => ({ type, decode }),
  })
const numeric = ofFamily('number')
const other = ofFamily('other')

/** By the type numbers of the protocol. Each function consumes the metadata of its column. */
const FORMATS: Readonly<Record<number, (metadata: ByteReader) => ColumnFormat>> = {
  1: () => integer('tinyint', 1),
  2: () => integer('smallint', 2),
  3: () => integer('int', 4),
  4: (metadata) => numeric('float', fixed(metadata.uint(1)), (bytes) => bytes.readFloatLE()),
  5: (metadata) => numeric('double', fixed(metadata.uint(1)), (bytes) => bytes.readDoubleLE()),
  7: () => other('timestamp', fixed(4), (bytes) => formatTimestamp(bytes.readUInt32LE(), 0)),
  8: () => integer('bigint', 8),
  9: () => integer('mediumint', 3),
  10: () => other('date', fixed(3), (bytes) => formatPackedDate(bytes.readUIntLE(0, 3), 16)),
  11: () =>
    other('time', fixed(3), (bytes) =>
      String(bytes.readIntLE(0, 3)).replace(/\d+/, (digits) =>
        digits.padStart(6, '0').replace(/(..)(..)$/, ':$1:$2'),
      ),
    ),
  12: () =>
    other('datetime', fixed(8), (bytes) =>
      String(bytes.readBigUInt64LE())
        .padStart(14, '0')
        .replace(/(..)(..)(..)(..)(..)$/, '-$1-$2 $3:$4:$5'),
    ),
  13: () => numeric('year', fixed(1), ([year = 0]) => (year === 0 ? 0 : 1900 + year)),
  15: (metadata) => text(upTo(metadata.uint(2))),
  16: (metadata) => {
    const bitCount = metadata.uint(1) + 8 * metadata.uint(1)
    return other(`bit(${bitCount})`, fixed(Math.ceil(bitCount / 8)), asBytes)
  },
  17: withFraction('timestamp', 4, (bytes, size) =>
    formatTimestamp(bytes.readUInt32BE(), size === 0 ? 0 : bytes.readUIntBE(4, size) * 100 ** (3 - size)),
  ),
  18: withFraction('datetime', 5, (bytes, size) => formatPackedDateTime(readPackedTime(bytes, size))),
  19: withFraction('time', 3, (bytes, size) => formatPackedTime(readPackedTime(bytes, size))),
  140: (metadata) => text(prefixed(metadata.uint(1)), inflateMariaDb),
  141: (metadata) => text(upTo(metadata.uint(2)), inflateMariaDb),
  242: (metadata) => ofFamily('text')('vector', prefixed(metadata.uint(1)), asBytes),
  245: (metadata) => ofFamily('json')('json', prefixed(metadata.uint(1)), formatBinaryJson),
  246: (metadata) => {
    const [precision = 0, scale = 0] = metadata.bytes(2)
    const { sizeBytes, format } = packedDecimal(precision, scale)
    return numeric(`decimal(${precision},${scale})`, fixed(sizeBytes), format)
  },
  252: (metadata) => text(prefixed(metadata.uint(1))),
  254: (metadata) => {
    const [realType = 0, size = 0] = metadata.bytes(2)
    if (realType === ENUM || realType === SET) return labelled(realType === ENUM ? 'enum' : 'set', size)
    // Two inverted bits of the type extend the size. The log omits the zeros that pad a binary value.
    const maxBytes = size + ((~realType & 0x30) << 4)
    return {
      family: 'text',
      take: upTo(maxBytes),
      describe: ({ readText }) => ({
        type: readText ? 'char' : 'binary',
        decode: readText ?? ((bytes) => Buffer.concat([bytes], maxBytes)),
      }),
    }
  },
  255: (metadata) => ofFamily('geometry')('geometry', prefixed(metadata.uint(1)), asBytes),
}

/** @throws DataError for an unknown type. */
export function readColumnFormat(type: number, metadata: ByteReader): ColumnFormat {
  const format = FORMATS[type]?.(metadata)
  if (format === undefined) throw new DataError(`A column has the unknown type ${type}.`)
  return format
}

function integer(name: string, sizeBytes: number): ColumnFormat {
  return {
    family: 'number',
    take: fixed(sizeBytes),
    describe: ({ isUnsigned }) => ({
      type: isUnsigned ? `${name} unsigned` : name,
      decode: (bytes) => {
        if (sizeBytes === 8) return String(isUnsigned ? bytes.readBigUInt64LE() : bytes.readBigInt64LE())
        return isUnsigned ? bytes.readUIntLE(0, sizeBytes) : bytes.readIntLE(0, sizeBytes)
      },
    }),
  }
}

function text(take: ColumnFormat['take'], unpack = asBytes): ColumnFormat {
  return {
    family: 'text',
    take,
    describe: ({ readText }) => ({
      type: readText ? 'text' : 'blob',
      decode: (bytes) => (readText ?? asBytes)(unpack(bytes)),
    }),
  }
}

function withFraction(
  name: string,
  wholeBytes: number,
  format: (bytes: Buffer, fractionBytes: number) => string,
) {
  return (metadata: ByteReader) => {
    const digitCount = metadata.uint(1)
    const fractionBytes = Math.ceil(digitCount / 2)
    return other(`${name}(${digitCount})`, fixed(wholeBytes + fractionBytes), (bytes) =>
      format(bytes, fractionBytes),
    )
  }
}

function labelled(family: 'enum' | 'set', sizeBytes: number): ColumnFormat {
  return {
    family,
    take: fixed(sizeBytes),
    describe: ({ labels }) => ({
      type: `${family}(${labels.map((label) => `'${label.replaceAll("'", "''")}'`).join(',')})`,
      decode: (bytes) =>
        family === 'enum'
          ? (labels[bytes.readUIntLE(0, sizeBytes) - 1] ?? '')
          : labels.filter((_, index) => bytes.readUInt8(index >> 3) & (1 << (index & 7))).join(','),
    }),
  }
}
