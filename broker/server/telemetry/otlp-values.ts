/**
 * Reads the gauges and sums of an OpenTelemetry `MetricsData` message. This file decodes the few required fields by
 * hand, because loading a Protobuf library would slow down broker startup.
 */
import { readInt64 } from '../../protocol/index.ts'

/**
 * Limits on the number of metrics and Protobuf fields that are read from one push. Anything beyond these limits is
 * ignored.
 */
const MAX_METRICS = 200
const MAX_FIELDS = 50_000
const METRIC_NAME_PATTERN = /^[\w.-]{1,200}$/

/**
 * Returns the value of each metric. For a Gauge, this is the maximum of its data points. For a Sum, it is their total.
 * Skips malformed data without an error, because Kafka does not reject such a push either.
 */
export function readOtlpValues(bytes: Buffer): ReadonlyMap<string, number> {
  const budget = { remainingFields: MAX_FIELDS }
  const fieldsAtPath = (message: Buffer, ...path: readonly number[]) =>
    path.reduce(
      (parents, fieldNumber) => parents.flatMap((parent) => readFieldValues(parent, fieldNumber, budget)),
      [message],
    )
  const readDataPointValues = (points: readonly Buffer[]) =>
    points
      .flatMap((point) => [
        ...fieldsAtPath(point, 4).flatMap((double) => (double.length === 8 ? [double.readDoubleLE()] : [])),
        ...fieldsAtPath(point, 6).flatMap((integer) =>
          integer.length === 8 ? [Number(readInt64(integer, 0))] : [],
        ),
      ])
      .filter(Number.isFinite)
  const values = new Map<string, number>()
  // The field path 1, 2, 2 is `resource_metrics.scope_metrics.metrics`.
  for (const metric of fieldsAtPath(bytes, 1, 2, 2)) {
    const name = fieldsAtPath(metric, 1)[0]?.toString() ?? ''
    if (!METRIC_NAME_PATTERN.test(name) || values.size === MAX_METRICS) continue
    for (const gauge of readDataPointValues(fieldsAtPath(metric, 5, 1)))
      values.set(name, Math.max(values.get(name) ?? gauge, gauge))
    for (const sum of readDataPointValues(fieldsAtPath(metric, 7, 1)))
      values.set(name, (values.get(name) ?? 0) + sum)
  }
  return values
}

function readFieldValues(
  message: Buffer,
  fieldNumber: number,
  budget: { remainingFields: number },
): Buffer[] {
  let position = 0
  const readVarint = () => {
    let value = 0
    for (let shift = 0; shift < 70; shift += 7) {
      const byte = message[position++] ?? 0
      value += (byte & 0x7f) * 2 ** shift
      if (byte < 0x80) break
    }
    return value
  }
  const fieldValues: Buffer[] = []
  while (position < message.length && budget.remainingFields-- > 0) {
    const tag = readVarint()
    const wireType = tag & 7
    if (wireType === 0) {
      readVarint()
      continue
    }
    const fixedBytes = wireType === 1 ? 8 : 4
    const sizeBytes = wireType === 2 ? readVarint() : fixedBytes
    if (position + sizeBytes > message.length) break
    if (tag >>> 3 === fieldNumber) fieldValues.push(message.subarray(position, position + sizeBytes))
    position += sizeBytes
  }
  return fieldValues
}
