import { plural } from '#broker/data'
import { AppError } from '#contract/errors'
import type { OffsetsResult } from '#contract/kafka/offsets'

/** @throws AppError if the offset change failed for any partition. The message includes the first error. */
export function assertAllChanged({ partitions }: Pick<OffsetsResult, 'partitions'>): void {
  const failedPartitions = partitions.filter(({ error }) => error !== null)
  const [firstFailure] = failedPartitions
  if (firstFailure === undefined) return
  const countText = `${failedPartitions.length} of ${plural(partitions.length, 'partition')}`
  throw new AppError(
    'broker-error',
    `${countText} ${failedPartitions.length === 1 ? 'was' : 'were'} not changed. ${firstFailure.topic}-${firstFailure.partition}: ${firstFailure.error}`,
  )
}
