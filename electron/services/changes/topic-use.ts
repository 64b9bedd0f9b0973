/** Finds the signs that topics are in use: groups that read them, and recent records. */

import { DAY_MS } from '#broker/base'
import type { TopicMetadata } from '#broker/client'
import { formatInteger, formatNames } from '#broker/data'
import { incomplete, listMessages, type WithCaveats } from '#contract/caveat'
import type { ChangeContext } from '../../engines/change/index.ts'
import {
  abortAfter,
  findTopicOwner,
  formatOwner,
  type GroupWithOffsets,
  listGroupsOfAllCoordinators,
  readGroupsWithOffsets,
  STATS_TIMEOUT_MS,
} from '../../engines/cluster/index.ts'

const MAX_GROUPS = 1_000
const UNREAD_GROUPS = incomplete('unknown', 'Some groups could not be read.', { subject: 'groups' })

/** Reads the first `MAX_GROUPS` groups with their offsets. A failure gives no group. */
export async function readGroups({
  client,
  signal,
}: Pick<ChangeContext, 'client' | 'signal'>): Promise<WithCaveats<readonly GroupWithOffsets[]>> {
  const options = { signal, timeoutMs: STATS_TIMEOUT_MS }
  try {
    const [{ groups, failedBrokers }, hidden] = await Promise.all([
      listGroupsOfAllCoordinators(client, options),
      client.findHidden(['groups'], signal),
    ])
    const groupIds = groups.slice(0, MAX_GROUPS).map(({ groupId }) => groupId)
    const readers = await readGroupsWithOffsets(client, groupIds, options)
    const isRead =
      hidden.length === 0 && failedBrokers.length === 0 && readers.every(({ error }) => error === null)
    const limit = `Loupe checks only the first ${formatInteger(MAX_GROUPS)} of the ${formatInteger(groups.length)} groups.`
    const caveats = [
      ...(isRead ? [] : [UNREAD_GROUPS]),
      ...(groups.length > MAX_GROUPS ? [incomplete('limited', limit)] : []),
    ]
    return { value: readers, caveats }
  } catch {
    return { value: [], caveats: [UNREAD_GROUPS] }
  }
}

/** Returns a sentence for each topic that is in use, or may be. */
export async function describeTopicUse(
  topics: readonly TopicMetadata[],
  { client, clock, signal }: ChangeContext,
): Promise<Map<string, string>> {
  const options = { signal, timeoutMs: STATS_TIMEOUT_MS }
  const timestampMs = Math.floor(clock.nowMs() - DAY_MS)
  const [groups, recentOffsets] = await Promise.all([
    readGroups({ client, signal }),
    client.admin.listOffsets(
      topics.flatMap(({ name, partitions }) =>
        partitions.map(({ partition }) => ({ topic: name, partition, timestampMs })),
      ),
      options,
    ),
  ])
  const writtenTopics = new Set(
    recentOffsets.filter(({ error, offset }) => error === null && offset >= 0).map(({ topic }) => topic),
  )
  const unreadTopics = new Set(recentOffsets.filter(({ error }) => error !== null).map(({ topic }) => topic))
  const subscriptions = groups.value.map(({ group, offsets }) => ({
    groupId: group.groupId,
    names: new Set(
      [...offsets, ...group.members.flatMap(({ assignment }) => assignment)].map(({ topic }) => topic),
    ),
  }))
  return new Map(
    topics.flatMap(({ name }): [string, string][] => {
      const groupIds = subscriptions.filter(({ names }) => names.has(name)).map(({ groupId }) => groupId)
      const signs = [
        ...(groupIds.length > 0 ? [`read by ${formatNames(groupIds)}`] : []),
        ...(writtenTopics.has(name) ? ['written in the last 24 hours'] : []),
      ]
      const reasons = [
        ...listMessages(groups.caveats),
        ...(unreadTopics.has(name) ? ['Some partitions could not be read.'] : []),
      ]
      if (signs.length + reasons.length === 0) return []
      return [
        [
          name,
          [signs.length === 0 ? 'It may be in use.' : `In use: ${signs.join('; ')}.`, ...reasons].join(' '),
        ],
      ]
    }),
  )
}

/** Returns a sentence for each topic that belongs to a service, or whose owner cannot be read. */
export async function describeOwners(
  names: readonly string[],
  { client, readOwners, connectionId, signal }: ChangeContext,
): Promise<Map<string, string>> {
  const facts = await readOwners?.(
    connectionId,
    AbortSignal.any([signal, abortAfter(client, STATS_TIMEOUT_MS)]),
  ).catch(() => null) // each topic then gets a warning
  return new Map(
    names.flatMap((name): [string, string][] => {
      const owner = facts && findTopicOwner(name, facts)
      if (owner)
        return [[name, `${name} ${owner.isGuess ? 'may belong' : 'belongs'} to ${formatOwner(owner)}.`]]
      return facts === null || facts?.caveats.length
        ? [[name, 'The topic may belong to a service that does not answer.']]
        : []
    }),
  )
}
