import { BLIND } from '../describe-plan.ts'
import type { Fitted } from '../fitted.ts'
import type { TopicFitter } from '../topic-fitter.ts'

/**
 * Chooses a partition from the plan alone; `KeyFollower` also searches the topic. A partition that the user has chosen stays.
 * Returns null if the record has neither a partition nor a key. @throws AppError with code `refused`.
 */
export function placeRecord(
  { plan, placer, findings }: TopicFitter,
  {
    key,
    value,
    partition,
  }: Fitted & {
    readonly key: Buffer | null
    readonly value: Buffer | null
    readonly partition: number | null
  },
): number | null {
  if (partition !== null || key === null) return partition
  const { isBlind, placement } = plan
  if (isBlind && placement.partitionCount > 1 && placement.reason !== 'chosen') findings.report(BLIND)
  return placer.place(key, value === null)
}
