/** The sentences for what a read has left out. Every reader uses them; `held-records.ts` has that of an open transaction. */
import { countOf, MINUTE_MS } from '#broker/base'
import { formatNames } from '#broker/data'
import { type Caveat, incomplete } from '#contract/caveat'
import { MAX_CLUSTER_OUTAGE_MS } from '../cluster/index.ts'

/** `offsetCount` is an upper bound of the records, because markers and compacted records have offsets too. */
export function describeDeleted(topic: string, offsetCount: number): Caveat[] {
  if (offsetCount === 0) return []
  const message = `Retention or a user deleted up to ${countOf(offsetCount, 'record')} of ${topic} before Loupe could read that far.`
  return [incomplete('deleted', message)]
}

export function describeReplaced(topic: string, count = 1): Caveat {
  const times = count > 1 ? ` ${count} times` : ''
  return incomplete('replaced', `The topic ${topic} was deleted and created again${times} during the read.`)
}

/** Says which partitions a read is waiting for. Returns undefined if there are none. */
export function describeAwaited(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
  { isEndless = false } = {},
): string | undefined {
  const awaited = topics.filter(({ partitions }) => partitions.length > 0)
  const [first] = awaited
  if (first === undefined) return undefined
  const count = awaited.reduce((sum, { partitions }) => sum + partitions.length, 0)
  const subject =
    awaited.length === 1
      ? `${count === 1 ? 'partition' : 'partitions'} ${formatNames(first.partitions.map(String))} of ${first.topic}`
      : `${countOf(count, 'partition')} of ${formatNames(awaited.map(({ topic }) => topic))}`
  const limit = isEndless ? '' : ` up to ${MAX_CLUSTER_OUTAGE_MS / MINUTE_MS} minutes`
  return `A broker does not answer. Waiting${limit} for ${subject}.`
}

/** Returns one caveat for each cause. */
export function describeUnreadable(
  partitions: readonly { readonly partition: number; readonly error: string | null }[],
): Caveat[] {
  const failures = partitions.filter(({ error }) => error !== null)
  return [...Map.groupBy(failures, ({ error }) => error)].map(([error, group]) => {
    const names = formatNames(group.map(({ partition }) => String(partition)))
    const subject = group.length === 1 ? `Partition ${names} was` : `Partitions ${names} were`
    return incomplete(
      'unreadable',
      `${subject} not read to ${group.length === 1 ? 'its' : 'the'} end: ${error}`,
    )
  })
}
