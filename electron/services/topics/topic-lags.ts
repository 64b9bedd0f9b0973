/** Finds the group that is furthest behind on each topic. */
import type { KafkaClient } from '#broker'
import type { TopicLag } from '#contract/topics'
import { lagAt, readOffsetsOfGroups, sumOfLags } from '../group-offsets.ts'
import { partitionKey, readEndOffsets } from '../read-offsets.ts'

/** Maximum number of groups to read. */
const MAX_GROUPS = 20_000

/** The lag of one group on one topic. Null if the lag is unknown. */
export interface GroupLag {
  readonly topic: string
  readonly groupId: string
  readonly lagRecords: number | null
}

/** Returns the highest lag of each topic. `isPartial` is true if some groups could not be read. */
export async function readTopicLags(
  client: KafkaClient,
  signal: AbortSignal,
): Promise<{ readonly lags: TopicLag[]; readonly isPartial: boolean }> {
  const { groups, failed } = await client.admin.listGroups({ signal })
  const checkedGroups = groups.slice(0, MAX_GROUPS)
  const idsOf = (isShare: boolean) =>
    checkedGroups.filter(({ groupType }) => isShareType(groupType) === isShare).map(({ groupId }) => groupId)
  const groupOffsets = await readOffsetsOfGroups(
    client,
    { committed: idsOf(false), shared: idsOf(true) },
    { signal },
  )
  const known = [...groupOffsets].flatMap(([groupId, { offsets }]) =>
    offsets.filter(({ offset }) => offset !== null).map((one) => ({ groupId, ...one })),
  )
  const endOf = await readEndOffsets(
    client,
    known.filter(({ reportedLag }) => reportedLag === null),
    signal,
  )
  const kinds = new Map(checkedGroups.map(({ groupId, groupType }) => [groupId, groupType]))
  const byGroupAndTopic = Map.groupBy(known, ({ groupId, topic }) => `${groupId}\n${topic}`)
  const lags = [...byGroupAndTopic.values()].flatMap((offsets): GroupLag[] => {
    const [first] = offsets
    if (first === undefined) return []
    const kind = isShareType(kinds.get(first.groupId) ?? '') ? 'share' : 'classic'
    const { lagRecords } = sumOfLags(
      offsets.map((one) => lagAt({ kind }, one, endOf.get(partitionKey(one)) ?? null)),
    )
    return [{ topic: first.topic, groupId: first.groupId, lagRecords }]
  })
  const hasFailed = [...groupOffsets.values()].some(({ error }) => error !== null)
  return {
    lags: worstLags(lags),
    isPartial: failed.length > 0 || hasFailed || groups.length > MAX_GROUPS,
  }
}

function isShareType(groupType: string): boolean {
  return groupType.toLowerCase() === 'share'
}

/** Returns one entry for each topic, with the highest known lag. */
export function worstLags(lags: readonly GroupLag[]): TopicLag[] {
  const highestLags = new Map<string, TopicLag>()
  for (const { topic, groupId, lagRecords } of lags) {
    const known = highestLags.get(topic)
    const isWorse = known === undefined || (lagRecords ?? -1) > (known.lagRecords ?? -1)
    highestLags.set(topic, {
      topic,
      groupCount: (known?.groupCount ?? 0) + 1,
      ...(isWorse ? { groupId, lagRecords } : { groupId: known.groupId, lagRecords: known.lagRecords }),
    })
  }
  return [...highestLags.values()]
}
