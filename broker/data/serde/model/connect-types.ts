/** The logical types of Kafka Connect and Debezium, by the name of their schema. */

import { fieldsOf } from '../../../base/index.ts'
import type { TimeType } from '../avro/logical-time.ts'

/** A decimal whose scale is a parameter of the schema. */
export const DECIMAL_NAME = 'org.apache.kafka.connect.data.Decimal'

/** A struct of `scale` and `value`, for database columns that declare no scale. */
export const VARIABLE_DECIMAL_NAME = 'io.debezium.data.VariableScaleDecimal'

/** The dates and times that are stored as integers. Debezium's timestamps come from columns without a time zone. */
export const CONNECT_TIME_TYPES: ReadonlyMap<unknown, TimeType> = new Map<unknown, TimeType>([
  ['org.apache.kafka.connect.data.Date', { kind: 'date', fractionDigits: 0 }],
  ['org.apache.kafka.connect.data.Time', { kind: 'time', fractionDigits: 3 }],
  ['org.apache.kafka.connect.data.Timestamp', { kind: 'timestamp', fractionDigits: 3 }],
  ['io.debezium.time.Date', { kind: 'date', fractionDigits: 0 }],
  ['io.debezium.time.Time', { kind: 'time', fractionDigits: 3 }],
  ['io.debezium.time.MicroTime', { kind: 'time', fractionDigits: 6 }],
  ['io.debezium.time.NanoTime', { kind: 'time', fractionDigits: 9 }],
  ['io.debezium.time.Timestamp', { kind: 'local', fractionDigits: 3 }],
  ['io.debezium.time.MicroTimestamp', { kind: 'local', fractionDigits: 6 }],
  ['io.debezium.time.NanoTimestamp', { kind: 'local', fractionDigits: 9 }],
])

/** Reads `scale` and `precision` from the parameters of a decimal. Returns null if there is no valid scale. */
export function readDecimalParameters(
  parameters: unknown,
): { readonly scale: number; readonly precision: number | null } | null {
  const read = (name: string) => {
    const text = String(fieldsOf(parameters)[name])
    return /^-?\d{1,3}$/.test(text) ? Number(text) : null
  }
  const scale = read('scale')
  return scale === null ? null : { scale, precision: read('connect.decimal.precision') }
}
