import type { IsolationLevel, Partition } from '../replication/partition.ts'
import type { AutoOffsetReset } from './group-config.ts'

/**
 * Returns the offset at which a new share group starts to read a partition. Source: KIP-932, share.auto.offset.reset.
 */
export async function resolveStartOffset(
  autoOffsetReset: AutoOffsetReset,
  partition: Partition,
  options: { readonly isolation: IsolationLevel; readonly nowMs: number },
): Promise<number> {
  const endOffset = partition.visibleEndOffset(options.isolation)
  switch (autoOffsetReset.kind) {
    case 'earliest':
      return partition.log.logStartOffset
    case 'latest':
      return endOffset
    case 'by_duration':
      return (
        (
          await partition.findOffset(
            Math.max(0, options.nowMs - autoOffsetReset.durationMs),
            options.isolation,
          )
        )?.offset ?? endOffset
      )
  }
}
