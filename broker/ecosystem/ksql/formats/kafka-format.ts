/** The format KAFKA: one column, as the serializers of Kafka's Java client write it. */

import { readAnyText, writeAnyText } from '../../../data/serde/index.ts'
import { type Int64, readInt64, writeInt64 } from '../../../protocol/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { SqlType, SqlValue } from '../types/sql-type.ts'

interface Codec {
  readonly read: (bytes: Buffer) => SqlValue
  readonly write: (value: never) => Buffer
}

const INT32 = fixedSize(
  4,
  (bytes) => bytes.readInt32BE(),
  (bytes, value: number) => bytes.writeInt32BE(value),
)
const INT64 = fixedSize(
  8,
  (bytes) => readInt64(bytes, 0),
  (bytes, value: Int64) => writeInt64(bytes, 0, value),
)

/** The types that the format can hold. */
export const KAFKA_CODECS: Partial<Record<SqlType['kind'], Codec>> = {
  STRING: { read: readAnyText, write: writeAnyText },
  BYTES: { read: (bytes) => Buffer.from(bytes), write: (bytes: Buffer) => bytes },
  INTEGER: INT32,
  DATE: INT32,
  TIME: INT32,
  BIGINT: INT64,
  TIMESTAMP: INT64,
  DOUBLE: fixedSize(
    8,
    (bytes) => bytes.readDoubleBE(),
    (bytes, value: number) => bytes.writeDoubleBE(value),
  ),
}

function fixedSize<Value>(
  sizeBytes: number,
  read: Codec['read'],
  write: (bytes: Buffer, value: Value) => void,
): Codec {
  return {
    read: (bytes) => {
      if (bytes.length === sizeBytes) return read(bytes)
      throw new KsqlError(
        `The column's type needs ${sizeBytes} bytes in the format KAFKA, but the record has ${bytes.length}.`,
      )
    },
    write: (value: Value) => {
      const bytes = Buffer.allocUnsafe(sizeBytes)
      write(bytes, value)
      return bytes
    },
  }
}
