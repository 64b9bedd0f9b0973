/** Turns the errors in the results of the client into caveats. */

import type { BrokerLogDirs, GroupListing } from '#broker/client'
import { formatInteger, formatNames } from '#broker/data'
import type { KafkaError } from '#broker/protocol'
import { type Caveat, incomplete, toFailureCaveat } from '#contract/caveat'
import { isRefusal } from '../rights/refusals.ts'
import { formatItemError } from './cluster-access.ts'

/** Returns one caveat for each topic and cause. `what` is a plural, such as `offsets`. */
export function describeUnreadPartitions(
  what: string,
  rows: readonly { readonly topic: string; readonly partition: number; readonly error: KafkaError | null }[],
): Caveat[] {
  const failures = rows.filter(({ error }) => error !== null)
  return [...Map.groupBy(failures, ({ topic, error }) => `${topic} ${error?.errorName}`).values()].map(
    (group) => {
      const { topic = '', error = null } = group[0] ?? {}
      const partitions = group.map(({ partition }) => partition).sort((a, b) => a - b)
      const message = `The ${what} of ${namePartitions(partitions)} of ${topic} are unknown: ${formatItemError(error)}`
      return toFailureCaveat(error, message, { subject: 'partitions', topic, partitions })
    },
  )
}

/** Returns, for example, `partitions 1 and 2`. */
export function namePartitions(partitions: readonly number[]): string {
  return `${partitions.length === 1 ? 'partition' : 'partitions'} ${formatNames(partitions.map(String))}`
}

/** Says that the groups of these brokers are missing from a list. */
export function describeSilentCoordinators(brokerIds: readonly number[]): Caveat[] {
  if (brokerIds.length === 0) return []
  const message =
    brokerIds.length === 1
      ? `Broker ${brokerIds[0]} is down or does not respond. Groups that it coordinates may be missing.`
      : `Brokers ${brokerIds.join(', ')} are down or do not respond. Groups that they coordinate may be missing.`
  return [incomplete('unreadable', message, { subject: 'groups', brokerIds })]
}

/** Returns why the groups that were read are not all groups of the listing. `results` can end at a limit of Loupe's. */
export function listUnreadGroups(
  { groups, failedBrokers }: Pick<GroupListing, 'failedBrokers'> & { readonly groups: readonly unknown[] },
  results: readonly { readonly error: KafkaError | null }[],
): Caveat[] {
  // A group that was deleted after the listing is not missing.
  const errors = results.flatMap(({ error }) =>
    error?.errorName === 'GROUP_ID_NOT_FOUND' ? [] : (error ?? []),
  )
  const refusal = errors.find(isRefusal)
  const unreadText = `${errors.length} of ${groups.length} groups could not be read.${refusal ? ` ${refusal.message}` : ''}`
  const limitText = `Loupe reads only the first ${formatInteger(results.length)} of the ${formatInteger(groups.length)} groups here.`
  const fields = { subject: 'groups' } as const
  return [
    ...describeSilentCoordinators(failedBrokers.map(({ brokerId }) => brokerId)),
    ...(errors.length === 0
      ? []
      : [incomplete(errors.every(isRefusal) ? 'hidden' : 'unreadable', unreadText, fields)]),
    ...(results.length < groups.length ? [incomplete('limited', limitText, fields)] : []),
  ]
}

/** Returns a caveat if the login may not read the sizes of replicas. */
export function describeHiddenSizes(logDirs: readonly BrokerLogDirs[]): Caveat[] {
  const refusal = logDirs.map(({ error }) => error).find(isRefusal)
  return refusal
    ? [incomplete('hidden', `Sizes on disk are unknown. ${refusal.message}`, { subject: 'sizes' })]
    : []
}
