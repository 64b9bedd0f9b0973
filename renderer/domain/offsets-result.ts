import { AppError } from '#contract/errors'
import type { OffsetsResult } from '#contract/offsets'
import { plural } from '../lib/format-number.ts'

/** @throws AppError if the offset change failed for any partition. The message includes the first error. */
export function assertAllChanged({ partitions }: Pick<OffsetsResult, 'partitions'>): void {
  const failed = partitions.filter(({ error }) => error !== null)
  const [first] = failed
  if (first === undefined) return
  const count = `${failed.length} of ${plural(partitions.length, 'partition')}`
  throw new AppError(
    'broker-error',
    `${count} ${failed.length === 1 ? 'was' : 'were'} not changed. ${first.topic}-${first.partition}: ${first.error}`,
  )
}
