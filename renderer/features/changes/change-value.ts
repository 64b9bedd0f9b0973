import type { ClusterChange } from '#contract/kafka/changes'
import { readConfigValue } from '#logic/changes/config-units'
import { readNumberEntry } from '../../ui/fields/number-field.tsx'

/** The maximum partition count. It equals the limit that the back-end API enforces. */
const MAX_PARTITIONS = 10_000

/** Returns the value of a change as text, or null if the change has no editable value. */
export function editableValue(change: ClusterChange): string | null {
  switch (change.type) {
    case 'topicConfig':
    case 'brokerConfig':
      return change.value ?? ''
    case 'addPartitions':
      return String(change.partitionCount)
    default:
      return null
  }
}

/** Parses `text` and returns a copy of the change with that value. Returns null if the text is not valid. */
export function withValue(change: ClusterChange, text: string): ClusterChange | null {
  if (change.type === 'topicConfig' || change.type === 'brokerConfig') {
    const { value } = readConfigValue(change.config, text)
    return value === undefined ? null : { ...change, value }
  }
  const partitionCount = readPartitionCount(text).value
  return change.type === 'addPartitions' && partitionCount ? { ...change, partitionCount } : null
}

export function readPartitionCount(text: string) {
  return readNumberEntry(text, { min: 1, max: MAX_PARTITIONS, isRequired: true })
}
