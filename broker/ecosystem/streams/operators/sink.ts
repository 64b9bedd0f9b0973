import { partitionForKey } from '../../../client/index.ts'
import { StreamsError } from '../streams-error.ts'
import type { Receiver, Step } from '../task/step.ts'
import type { SinkSpec } from '../task/step-node.ts'

/** Serializes records and hands them to the task's host. */
export function createSink(step: Step, spec: SinkSpec): Receiver {
  const { context } = step
  const output = context.host.output(spec.topic)
  const { partitionCount } = output
  const selectPartition = (key: unknown, value: unknown, keyBytes: Buffer | null) => {
    if (spec.partition === undefined)
      return keyBytes === null
        ? null
        : partitionForKey(spec.key.partitionBytes?.(keyBytes) ?? keyBytes, partitionCount)
    const partition = spec.partition(key, value, partitionCount)
    if (Number.isInteger(partition) && partition >= 0 && partition < partitionCount) return partition
    throw new StreamsError('invalid-value', `${spec.topic.name} has no partition ${partition}`)
  }
  return (key, value, inputTimestampMs) => {
    const timestampMs =
      spec.timestamp === undefined ? inputTimestampMs : spec.timestamp(key, value, step.at(inputTimestampMs))
    if (!(Number.isSafeInteger(timestampMs) && timestampMs >= 0))
      return step.drop({ type: 'invalid-timestamp' }, { key, value, timestampMs })
    let part: 'key' | 'value' = 'key'
    let keyBytes: Buffer | null
    let valueBytes: Buffer | null
    try {
      keyBytes = key === null ? null : spec.key.serialize(key)
      part = 'value'
      valueBytes = value === null ? null : spec.value.serialize(value)
    } catch (error) {
      return step.fail({ stage: 'serialize', error, part }, { key, value, timestampMs })
    }
    const partition = selectPartition(key, value, keyBytes)
    const refusal = output.write(
      { key: keyBytes, value: valueBytes, timestampMs, headers: context.headers, partition },
      context,
    )
    if (refusal !== undefined) return step.refuse(refusal, { key, value, timestampMs })
    step.forward(key, value, timestampMs, null)
  }
}
