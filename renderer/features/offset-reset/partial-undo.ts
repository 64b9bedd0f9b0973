import { formatNames, plural } from '#broker/data'
import type { OffsetsResult } from '#contract/kafka/offsets'
import { partitionKey } from './draft.ts'

/** Says how many partitions an undo has restored, and which it has not. Returns null if it has restored all. */
export function describePartialUndo({ partitions }: Pick<OffsetsResult, 'partitions'>) {
  const failures = partitions.filter(({ error }) => error !== null)
  if (failures.length === 0) return null
  return {
    title: `Restored ${partitions.length - failures.length} of ${plural(partitions.length, 'partition')}.`,
    text: [...Map.groupBy(failures, ({ error }) => error)]
      .map(([error, rows]) => `${formatNames(rows.map(partitionKey), { maxCount: 3 })}: ${error}`)
      .join(' '),
  }
}
