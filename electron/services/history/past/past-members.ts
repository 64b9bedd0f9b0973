/** Tells who was in a group, from stretches of `__consumer_offsets`. */
import { decodeSubscribedTopics, KafkaError } from '#broker/protocol'
import { type GroupEvent, listEvents } from '../../../engines/cluster/index.ts'
import type { GroupReading, SampledMember } from '../group-reading.ts'
import type { GroupLog } from './past-commits.ts'

interface PastMember extends SampledMember {
  readonly memberId: string
  /** Undefined if the log does not tell. */
  readonly topics: readonly string[] | undefined
}

/** A time in which the group had these members. */
export interface PastSpan {
  readonly fromMs: number
  readonly toMs: number
  readonly members: readonly PastMember[]
}

/** A member that left in the stretch, and whose own record is older. */
const UNNAMED = { clientId: 'unknown', host: '', topics: undefined }

/** Returns the spans that the log proves, oldest first. `group` is the state at `nowMs`. */
export function listPastSpans(log: GroupLog, group: GroupReading, nowMs: number): PastSpan[] {
  const current = group.members.map((member, index) => ({
    ...member,
    memberId: group.memberIds?.[index] ?? '',
    topics: group.subscriptions?.[index],
  }))
  const eventLists = log.stretches.map((stretch) => listEvents(stretch, group.groupId))
  const tailEvents = eventLists.at(-1) ?? []
  const tailFromMs = log.stretches.at(-1)?.fromMs ?? nowMs
  const isClassic = tailEvents.some(({ record }) => record.type === 'group' && record.value !== null)
  const states = [
    ...eventLists.flatMap((events, index) =>
      events.flatMap(({ timeMs, record }) => {
        if (record.type !== 'group' || record.value === null) return []
        const isConsumer = record.value.protocolType === 'consumer'
        const members = record.value.members.map(({ memberId, clientId, clientHost, subscription }) => ({
          memberId,
          clientId,
          host: clientHost,
          topics: isConsumer ? readTopics(subscription) : undefined,
        }))
        const isTail = index === eventLists.length - 1
        return { fromMs: timeMs, readUntilMs: isTail ? nowMs : (log.stretches[index]?.toMs ?? 0), members }
      }),
    ),
    ...(isClassic
      ? []
      : listModernStates(tailEvents, current, tailFromMs).map((state) => ({ ...state, readUntilMs: nowMs }))),
  ]
  const spans = states.map(({ fromMs, readUntilMs, members }, index): PastSpan => {
    const next = states[index + 1]
    // The id of a member is new at each join, so the same ones have stayed in between.
    const hasStayed = next !== undefined && members.length > 0 && haveSameIds(members, next.members)
    const toMs = Math.min(nowMs, next?.fromMs ?? nowMs, hasStayed ? Infinity : readUntilMs)
    return { fromMs: Math.max(fromMs, log.fromMs), toMs, members }
  })
  return spans.filter(({ fromMs, toMs }) => fromMs < toMs)
}

export function haveSameIds(a: readonly { memberId: string }[], b: readonly { memberId: string }[]): boolean {
  const ids = new Set(a.map(({ memberId }) => memberId))
  return a.length === b.length && b.every(({ memberId }) => ids.has(memberId))
}

/**
 * A classic group stores all its members at each rebalance. The other protocols store only changes, so their members are
 * known only at the end of the log, counted back from the current ones.
 */
function listModernStates(events: readonly GroupEvent[], current: readonly PastMember[], fromMs: number) {
  const changes = events.flatMap(({ timeMs, record }) => {
    if (record.type !== 'consumerMember' && record.type !== 'streamsMember') return []
    const { key, value } = record
    const names =
      value && 'subscribedTopicNames' in value && !value.subscribedTopicRegex
        ? value.subscribedTopicNames
        : undefined
    const member = value && {
      memberId: key.memberId,
      clientId: value.clientId,
      host: value.clientHost,
      topics: names,
    }
    return { timeMs, memberId: key.memberId, member }
  })
  const firstEpochs = new Map<string, number>()
  for (const { record } of events.toReversed())
    if ((record.type === 'consumerMemberCurrent' || record.type === 'streamsMemberCurrent') && record.value)
      firstEpochs.set(record.key.memberId, record.value.previousMemberEpoch)
  const members = new Map(current.map((member) => [member.memberId, member]))
  for (const { memberId, member } of changes.toReversed()) {
    const hasJoined = member !== null && (firstEpochs.get(memberId) ?? 1) <= 0
    if (hasJoined) members.delete(memberId)
    else members.set(memberId, member ?? { ...UNNAMED, memberId })
  }
  const states = [{ fromMs, members: [...members.values()] }]
  for (const { timeMs, memberId, member } of changes) {
    if (member === null) members.delete(memberId)
    else members.set(memberId, member)
    states.push({ fromMs: timeMs, members: [...members.values()] })
  }
  return states
}

function readTopics(subscription: Buffer): readonly string[] | undefined {
  try {
    return decodeSubscribedTopics(subscription)
  } catch (error) {
    // The broker stores any bytes that a client sends.
    if (error instanceof KafkaError) return undefined
    throw error
  }
}
