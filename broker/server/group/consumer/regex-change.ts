/** Decides how a changed regular expression affects the group. The functions are pure. */

import { isSameSet } from '../../../base/index.ts'
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { type ConsumerGroup, countSubscribersByTopic } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { decideEpoch } from './group-change.ts'
import type { ConsumerMember } from './member.ts'
import { compileTopicRegex } from './topic-regex.ts'

/** How a changed subscription affects the group. */
export interface RegexChange {
  readonly hasChanged: boolean
  /** True if the group epoch must increase immediately, because the matching topics are already known. */
  readonly increasesEpoch: boolean
  /** True if the regular expression is new to the group. The coordinator must then look up the matching topics. */
  readonly mustResolveRegex: boolean
  readonly records: readonly ConsumerRecord[]
}

const NO_CHANGE: RegexChange = {
  hasChanged: false,
  increasesEpoch: false,
  mustResolveRegex: false,
  records: [],
}

/** Compares the old and the new regular expression of a member. @throws KafkaError INVALID_REGULAR_EXPRESSION. */
export function decideRegexChange(
  group: ConsumerGroup,
  previousMember: ConsumerMember,
  updatedMember: ConsumerMember,
): RegexChange {
  const previousRegex = previousMember.subscribedTopicRegex
  const newRegex = updatedMember.subscribedTopicRegex
  if (previousRegex === newRegex) return NO_CHANGE
  const records: ConsumerRecord[] = []
  if (
    previousRegex !== null &&
    group.regexSubscriberCounts.get(previousRegex) === 1 &&
    group.regexes.has(previousRegex)
  ) {
    records.push(regexTombstone(group.groupId, previousRegex))
  }
  if (newRegex === null) return { hasChanged: true, increasesEpoch: true, mustResolveRegex: false, records }
  const hasOtherSubscribers = group.regexSubscriberCounts.has(newRegex)
  if (!hasOtherSubscribers) compileTopicRegex(newRegex)
  return {
    hasChanged: true,
    increasesEpoch: hasOtherSubscribers && group.regexes.has(newRegex),
    mustResolveRegex: !hasOtherSubscribers,
    records,
  }
}

/**
 * Returns the records that store the matching topics of each regular expression. If these topics have changed, the
 * records also increase the group epoch.
 */
export function decideRegexTopics(
  group: ConsumerGroup,
  topicsByRegex: ReadonlyMap<string, ReadonlySet<string>>,
  lookup: {
    readonly image: ClusterImage
    readonly version: number
    readonly nowMs: number
    readonly mustStore: boolean
  },
): ConsumerRecord[] {
  const { groupId } = group
  const records: ConsumerRecord[] = []
  const regexes = new Map(group.regexes)
  let increasesEpoch = false
  for (const [regularExpression, topics] of topicsByRegex) {
    if (!group.regexSubscriberCounts.has(regularExpression)) continue
    const storedRegex = group.regexes.get(regularExpression)
    const hasSameTopics = storedRegex !== undefined && isSameSet(storedRegex.topics, topics)
    if (hasSameTopics && !lookup.mustStore) continue
    increasesEpoch ||= !isSameSet(storedRegex?.topics ?? new Set(), topics)
    regexes.set(regularExpression, { topics, version: lookup.version, timestampMs: lookup.nowMs })
    records.push({
      type: 'consumerRegex',
      key: { groupId, regularExpression },
      value: { topics: [...topics].sort(), version: lookup.version, timestamp: lookup.nowMs },
    })
  }
  const subscribedTopics = () => countSubscribersByTopic(group.members.values(), regexes).keys()
  const context = { image: lookup.image, mustCheckTopics: true, increasesEpoch }
  return [...records, ...decideEpoch(group, subscribedTopics, context).records]
}

/** Returns the tombstone that deletes the stored topics of a regular expression. */
export function regexTombstone(groupId: string, regularExpression: string): ConsumerRecord {
  return { type: 'consumerRegex', key: { groupId, regularExpression }, value: null }
}
