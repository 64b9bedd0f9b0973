/** Builds the timeline of a broker failure. Simultaneous cluster events are grouped into one entry. */

import { plural } from '#broker/data'
import type { ClusterEvent, ClusterEventDetail } from '#contract/types/cluster-map'
import { describeEvent } from '../../../domain/cluster/event-text.ts'
import type { StateTone } from '../../../ui/badge.tsx'

/**
 * Events that are at most this far apart belong to the same timeline entry. After a failure, Loupe polls the cluster
 * every 100 ms, so such events come from the same poll.
 */
const SAME_ENTRY_WINDOW_MS = 50

/** Text fragments mixed with broker ids (the numbers). The UI renders the ids as chips. */
export type TextWithBrokers = readonly (string | number)[]

/** A leader, ISR or replica change, and all partitions that it applies to. */
export interface PartitionChange {
  readonly kind: 'leader' | 'inSync' | 'replicas'
  readonly from: readonly number[]
  readonly to: readonly number[]
  /** The partitions as text, for example `orders-1, 4` for partitions 1 and 4 of `orders`. */
  readonly partitions: string
}

export interface TimelineEntry {
  /** Sequence number of the first event. */
  readonly id: number
  readonly timeMs: number
  readonly tone: StateTone
  readonly title: string
  readonly detail: TextWithBrokers
  readonly partitionChanges: readonly PartitionChange[]
  /** True if a leader or a node changed. False for ISR and replica changes. */
  readonly isMajor: boolean
}

type Change<Kind extends ClusterEventDetail['kind']> = Extract<ClusterEventDetail, { readonly kind: Kind }>

/**
 * Returns the timeline entries, oldest first. The callback `nodeNameOf` returns the display name of a node, such as
 * `Broker 3`.
 */
export function buildTimeline(
  events: readonly ClusterEvent[],
  nodeNameOf: (nodeId: number) => string,
): readonly TimelineEntry[] {
  return groupSimultaneousEvents(events).map((group) => toTimelineEntry(group, nodeNameOf))
}

function groupSimultaneousEvents(events: readonly ClusterEvent[]): readonly (readonly ClusterEvent[])[] {
  const groups: ClusterEvent[][] = []
  for (const event of events) {
    const group = groups.at(-1)
    const previousEvent = group?.at(-1)
    const isSameTime =
      previousEvent !== undefined && event.timeMs - previousEvent.timeMs <= SAME_ENTRY_WINDOW_MS
    // Each node event gets its own entry. Consecutive ISR changes in the same direction share an entry, even if they
    // are not simultaneous.
    const belongsToGroup =
      group !== undefined &&
      ((isSameTime && previousEvent?.what.kind !== 'node' && event.what.kind !== 'node') ||
        (isrDirection(event.what) !== 0 &&
          group.every(({ what }) => isrDirection(what) === isrDirection(event.what))))
    if (belongsToGroup) group.push(event)
    else groups.push([event])
  }
  return groups
}

/** Returns 1 if the ISR expanded, -1 if it shrank, and 0 for other changes. */
function isrDirection(what: ClusterEventDetail): number {
  return what.kind === 'inSync' ? Math.sign(what.to.length - what.from.length) : 0
}

const NODE_TONES: Readonly<Record<Change<'node'>['change'], StateTone>> = {
  started: 'good',
  unfrozen: 'good',
  stopped: 'unknown',
  killed: 'bad',
  failed: 'bad',
  frozen: 'notice',
}

interface EntryPart {
  readonly tone: StateTone
  readonly title: string
  /** Short description, used if this change is not the first one in its timeline entry. */
  readonly text: TextWithBrokers
  readonly detail?: TextWithBrokers
  readonly isMajor?: boolean
}

function toTimelineEntry(
  events: readonly ClusterEvent[],
  nodeNameOf: (nodeId: number) => string,
): TimelineEntry {
  const changes = events.map(({ what }) => what)
  const [mainPart, ...otherParts] = [
    ...changes.flatMap((what) => (what.kind === 'node' ? [nodePart(what, nodeNameOf)] : [])),
    ...leaderParts(changes),
    ...changes.flatMap((what) => (what.kind === 'broker' ? [brokerPart(what)] : [])),
    ...coordinatorParts(changes),
    ...replicaParts(changes),
    ...changes.flatMap((what) => (what.kind === 'stall' ? [stallPart(what)] : [])),
  ]
  const texts = [
    ...(mainPart?.detail === undefined ? [] : [mainPart.detail]),
    ...otherParts.map(({ text }) => text),
  ]
  return {
    id: events[0]?.sequence ?? 0,
    timeMs: events[0]?.timeMs ?? 0,
    tone: mainPart?.tone ?? 'unknown',
    title: mainPart?.title ?? 'Loupe was not running',
    detail: texts.flatMap((text, index) => (index === 0 ? text : ['; ', ...text])),
    partitionChanges: partitionChangesOf(changes),
    isMajor: mainPart === undefined || mainPart.isMajor === true,
  }
}

function nodePart({ nodeId, change }: Change<'node'>, nodeNameOf: (nodeId: number) => string): EntryPart {
  const title = `${nodeNameOf(nodeId)} ${change}`
  return { tone: NODE_TONES[change], title, text: [title], isMajor: true }
}

function brokerPart({ brokerId, change }: Change<'broker'>): EntryPart {
  return {
    tone: change === 'fenced' ? 'bad' : 'good',
    title: `Broker ${brokerId} ${change}`,
    text: ['the controller ', change, ' ', brokerId],
    isMajor: true,
  }
}

function stallPart(stall: Change<'stall'>): EntryPart {
  const { tone, label, subject, text } = describeEvent(stall)
  return { tone, title: label, text: [`${subject} ${text}`], detail: [`${subject} ${text}`] }
}

function leaderParts(changes: readonly ClusterEventDetail[]): readonly EntryPart[] {
  const leaderChanges = changes.filter((what) => what.kind === 'leader')
  const elections = leaderChanges.filter(({ to }) => to >= 0)
  const leaderLosses = leaderChanges.filter(({ to }) => to < 0)
  const recoveries = changes.filter(({ kind }) => kind === 'available')
  const parts: EntryPart[] = []
  if (elections.length > 0) {
    const title = `${plural(elections.length, 'leader')} elected`
    parts.push({ tone: 'good', title, text: [title], detail: electionCountsText(elections), isMajor: true })
  }
  if (recoveries.length > 0) {
    const title = `${plural(recoveries.length, 'partition has its', 'partitions have their')} leader again`
    parts.push({ tone: 'good', title, text: [title], isMajor: true })
  }
  if (leaderLosses.length > 0) {
    const title = `${plural(leaderLosses.length, 'partition has', 'partitions have')} no leader`
    parts.push({ tone: 'bad', title, text: [title], isMajor: true })
  }
  return parts
}

/** Describes how many leaders were elected on each broker, for example `8 on 1 and 6 on 2` (1 and 2 are broker ids). */
function electionCountsText(elections: readonly Change<'leader'>[]): TextWithBrokers {
  const counts = new Map<number, number>()
  for (const { to } of elections) counts.set(to, (counts.get(to) ?? 0) + 1)
  const sortedCounts = [...counts].sort(([left], [right]) => left - right)
  return sortedCounts.flatMap(([id, count], index) => {
    const separator = index === 0 ? '' : index === sortedCounts.length - 1 ? ' and ' : ', '
    return [`${separator}${count} on `, id]
  })
}

/** Describes the consumer groups that moved to a new coordinator. */
function coordinatorParts(changes: readonly ClusterEventDetail[]): readonly EntryPart[] {
  const coordinatorMoves = changes.filter((what) => what.kind === 'coordinator')
  const [firstMove] = coordinatorMoves
  if (firstMove === undefined) return []
  const title = `${plural(coordinatorMoves.length, 'group')} can commit offsets again`
  if (coordinatorMoves.length > 1) {
    return [
      {
        tone: 'good',
        title,
        text: [title],
        detail: [coordinatorMoves.map(({ groupId }) => groupId).join(', ')],
      },
    ]
  }
  const from = firstMove.from < 0 ? [] : [' from ', firstMove.from]
  const detail = [`the coordinator of ${firstMove.groupId} moved`, ...from, ' to ', firstMove.to]
  return [{ tone: 'good', title, text: [`${firstMove.groupId} can commit offsets again`], detail }]
}

function replicaParts(changes: readonly ClusterEventDetail[]): readonly EntryPart[] {
  const parts: EntryPart[] = []
  const addIsrPart = (count: number, tone: StateTone, verb: string) => {
    if (count === 0) return
    const partitions = plural(count, 'partition')
    parts.push({ tone, title: `ISR of ${partitions} ${verb}`, text: [`the ISR of ${partitions} ${verb}`] })
  }
  addIsrPart(changes.filter((what) => isrDirection(what) < 0).length, 'notice', 'shrank')
  addIsrPart(changes.filter((what) => isrDirection(what) > 0).length, 'good', 'expanded')
  addIsrPart(
    changes.filter((what) => what.kind === 'inSync' && isrDirection(what) === 0).length,
    'unknown',
    'changed',
  )
  const reassignedCount = changes.filter(({ kind }) => kind === 'replicas').length
  if (reassignedCount > 0) {
    const title = `${plural(reassignedCount, 'partition')} reassigned`
    parts.push({ tone: 'unknown', title, text: [title] })
  }
  return parts
}

function partitionChangesOf(changes: readonly ClusterEventDetail[]): readonly PartitionChange[] {
  const groups = new Map<
    string,
    Omit<PartitionChange, 'partitions'> & { readonly partitionsByTopic: Map<string, number[]> }
  >()
  for (const what of changes) {
    if (what.kind !== 'leader' && what.kind !== 'inSync' && what.kind !== 'replicas') continue
    const from = what.kind === 'leader' ? [what.from] : sortIds(what.from)
    const to = what.kind === 'leader' ? [what.to] : sortIds(what.to)
    const key = `${what.kind} ${from.join()} ${to.join()}`
    const group = groups.get(key) ?? {
      kind: what.kind,
      from,
      to,
      partitionsByTopic: new Map<string, number[]>(),
    }
    groups.set(key, group)
    const partitions = group.partitionsByTopic.get(what.topic) ?? []
    partitions.push(what.partition)
    group.partitionsByTopic.set(what.topic, partitions)
  }
  const kindOrder = ['leader', 'inSync', 'replicas']
  return [...groups.values()]
    .sort((left, right) => kindOrder.indexOf(left.kind) - kindOrder.indexOf(right.kind))
    .map(({ partitionsByTopic, ...change }) => ({
      ...change,
      partitions: [...partitionsByTopic]
        .map(([topic, partitions]) => `${topic}-${partitions.join(', ')}`)
        .join('; '),
    }))
}

function sortIds(ids: readonly number[]): readonly number[] {
  return ids.toSorted((left, right) => left - right)
}
