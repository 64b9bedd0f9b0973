import { plural } from '#contract/logic/text/format-number'
import type { OffsetsResult } from '#contract/offsets'
import { partitionKey } from './draft.ts'
import { joinNames } from './plan-text.ts'

/** Says how many partitions an undo has restored, and which it has not. Returns null if it has restored all. */
export function describePartialUndo({ partitions }: Pick<OffsetsResult, 'partitions'>) {
  const failures = partitions.filter(({ error }) => error !== null)
  if (failures.length === 0) return null
  return {
    title: `Restored ${partitions.length - failures.length} of ${plural(partitions.length, 'partition')}.`,
    text: [...Map.groupBy(failures, ({ error }) => error)]
      .map(([error, rows]) => `${joinNames(rows.map(partitionKey))}: ${error}`)
      .join(' '),
  }
}
