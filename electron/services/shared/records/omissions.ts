/** The sentences for what a read has left out. Every reader uses them; `held-records.ts` has that of an open transaction. */
import { countOf } from '#broker/base/count-of'
import { groupBy } from '#broker/base/group-by'
import { type Caveat, incomplete } from '#contract/caveat'
import { formatNames } from '../runtime/sentence.ts'

/** `offsetCount` is an upper bound of the records, because markers and compacted records have offsets too. */
export function describeDeleted(topic: string, offsetCount: number): Caveat[] {
  if (offsetCount === 0) return []
  const message = `Retention or a user deleted up to ${countOf(offsetCount, 'record')} of ${topic} before Loupe could read that far.`
  return [incomplete('deleted', message)]
}

export function describeReplaced(topic: string): Caveat {
  return incomplete('replaced', `The topic ${topic} was deleted and created again during the read.`)
}

/** Returns one caveat for each cause. */
export function describeUnreadable(
  partitions: readonly { readonly partition: number; readonly error: string | null }[],
): Caveat[] {
  const failures = partitions.filter(({ error }) => error !== null)
  return [...groupBy(failures, ({ error }) => error)].map(([error, group]) => {
    const names = formatNames(group.map(({ partition }) => String(partition)))
    const subject = group.length === 1 ? `Partition ${names} was` : `Partitions ${names} were`
    return incomplete(
      'unreadable',
      `${subject} not read to ${group.length === 1 ? 'its' : 'the'} end: ${error}`,
    )
  })
}
