/** Source partitions and offsets as the JSON of the offsets topic. */

import type { JsonNode } from '../../../data/index.ts'
import { DataError, writeReadableJson } from '../../../data/serde/index.ts'
import { toInt64 } from '../../../protocol/index.ts'
import type { OffsetFields } from '../plugin.ts'

/** Keeps the order of the fields. */
export function writeOffsetFields(fields: OffsetFields): string {
  return writeReadableJson(null, new Map(Object.entries(fields)))
}

/** Returns a text that is equal for equal partitions, whatever the order of their fields. */
export function toPartitionId(partition: OffsetFields): string {
  return writeOffsetFields(Object.fromEntries(Object.entries(partition).sort(([a], [b]) => (a < b ? -1 : 1))))
}

/** Returns the key of a partition in the offsets topic. */
export function toOffsetKey(connectorName: string, partitionJson: string): string {
  return `[${writeReadableJson(null, connectorName)},${partitionJson}]`
}

/** @throws DataError unless the node is an object of strings, numbers, booleans and nulls. */
export function readOffsetFields(node: JsonNode | undefined): OffsetFields {
  if (node?.kind !== 'object') throw new DataError('A partition and an offset must be JSON objects.')
  const entries = node.entries.map(({ key, value }) => {
    if (value.kind === 'array' || value.kind === 'object')
      throw new DataError(`${key} must not be an array or an object.`)
    if (value.kind !== 'number') return [key, value.kind === 'null' ? null : value.value]
    return [key, /^-?\d{16,19}$/.test(value.text) ? toInt64(BigInt(value.text)) : Number(value.text)]
  })
  return Object.fromEntries(entries)
}
