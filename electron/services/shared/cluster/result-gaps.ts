/** Turns the errors in the results of the client into gaps. */
import type { BrokerLogDirs, GroupListing, KafkaError } from '#broker'
import type { Gap } from '#contract/gaps'
import { formatInteger } from '#contract/logic/text/format-number'
import { isRefusal } from '../rights/refusals.ts'

/** Returns why the groups that were read are not all groups of the listing. `results` can end at a limit of Loupe's. */
export function listUnreadGroups(
  { groups, failedBrokers }: Pick<GroupListing, 'failedBrokers'> & { readonly groups: readonly unknown[] },
  results: readonly { readonly error: KafkaError | null }[],
): Gap[] {
  // A group that was deleted after the listing is not missing.
  const readCount = results.filter(
    ({ error }) => error === null || error.errorName === 'GROUP_ID_NOT_FOUND',
  ).length
  const refusal = results.map(({ error }) => error).find(isRefusal)
  const unreadText = `${results.length - readCount} of ${groups.length} groups could not be read.`
  const limitText = `Loupe reads only the first ${formatInteger(results.length)} of the ${formatInteger(groups.length)} groups here.`
  return [
    ...failedBrokers.map(({ brokerId }) => `The groups of broker ${brokerId} could not be listed.`),
    ...(readCount === results.length ? [] : [refusal ? `${unreadText} ${refusal.message}` : unreadText]),
    ...(results.length < groups.length ? [limitText] : []),
  ].map((reason) => ({ subject: 'groups', extent: 'partial', reason }))
}

/** Returns a gap if the login may not read the sizes of replicas. */
export function toSizeGaps(logDirs: readonly BrokerLogDirs[]): Gap[] {
  const refusal = logDirs.map(({ error }) => error).find(isRefusal)
  return refusal
    ? [{ subject: 'sizes', extent: 'unknown', reason: `Sizes on disk are unknown. ${refusal.message}` }]
    : []
}
