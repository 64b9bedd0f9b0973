/** Groups simultaneous events of a failure into timeline entries. */
import type { ClusterChange, ClusterEvent } from '#contract/cluster-map'
import { plural } from '../../lib/format-number.ts'
import type { StateTone } from '../../ui/badge.tsx'

/** Events within this time belong to the same entry. The cluster is checked every 100 ms after a failure. */
const SAME_ENTRY_MS = 50

/** A text with broker ids. The page shows the ids as chips. */
export type TextWithBrokers = readonly (string | number)[]

/** Partitions with the same change. */
export interface PartitionChange {
  readonly kind: 'leader' | 'inSync' | 'replicas'
  readonly from: readonly number[]
  readonly to: readonly number[]
  /** For example `orders-1, 4` */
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

type Change<Kind extends ClusterChange['kind']> = Extract<ClusterChange, { readonly kind: Kind }>

/** Returns the timeline entries, oldest first. `nodeNameOf` returns for example `Broker 3`. */
export function buildTimeline(
  events: readonly ClusterEvent[],
  nodeNameOf: (nodeId: number) => string,
): readonly TimelineEntry[] {
  return groupEvents(events).map((group) => describe(group, nodeNameOf))
}

function groupEvents(events: readonly ClusterEvent[]): readonly (readonly ClusterEvent[])[] {
  const groups: ClusterEvent[][] = []
  for (const event of events) {
    const group = groups.at(-1)
    const last = group?.at(-1)
    const isSameTime = last !== undefined && event.timeMs - last.timeMs <= SAME_ENTRY_MS
    // Each node event gets its own entry. Consecutive ISR shrinks, or expansions, share an entry even if they are
    // further apart.
    const isJoined =
      group !== undefined &&
      ((isSameTime && last?.what.kind !== 'node' && event.what.kind !== 'node') ||
        (isrDirection(event.what) !== 0 &&
          group.every(({ what }) => isrDirection(what) === isrDirection(event.what))))
    if (isJoined) group.push(event)
    else groups.push([event])
  }
  return groups
}

/** Returns 1 if the ISR expanded, -1 if it shrank, and 0 for other changes. */
function isrDirection(what: ClusterChange): number {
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

interface Part {
  readonly tone: StateTone
  readonly title: string
  /** The short form, for when this change is not the first one in the entry. */
  readonly text: TextWithBrokers
  readonly detail?: TextWithBrokers
  readonly isMajor?: boolean
}

function describe(events: readonly ClusterEvent[], nodeNameOf: (nodeId: number) => string): TimelineEntry {
  const changes = events.map(({ what }) => what)
  const [main, ...others] = [
    ...changes.flatMap((what) => (what.kind === 'node' ? [nodePart(what, nodeNameOf)] : [])),
    ...leaderParts(changes),
    ...changes.flatMap((what) => (what.kind === 'broker' ? [brokerPart(what)] : [])),
    ...coordinatorParts(changes),
    ...replicaParts(changes),
  ]
  const texts = [...(main?.detail === undefined ? [] : [main.detail]), ...others.map(({ text }) => text)]
  return {
    id: events[0]?.sequence ?? 0,
    timeMs: events[0]?.timeMs ?? 0,
    tone: main?.tone ?? 'unknown',
    title: main?.title ?? 'Loupe was not running',
    detail: texts.flatMap((text, index) => (index === 0 ? text : ['; ', ...text])),
    partitionChanges: partitionChangesOf(changes),
    isMajor: main === undefined || main.isMajor === true,
  }
}

function nodePart({ nodeId, change }: Change<'node'>, nodeNameOf: (nodeId: number) => string): Part {
  const title = `${nodeNameOf(nodeId)} ${change}`
  return { tone: NODE_TONES[change], title, text: [title], isMajor: true }
}

function brokerPart({ brokerId, change }: Change<'broker'>): Part {
  return {
    tone: change === 'fenced' ? 'bad' : 'good',
    title: `Broker ${brokerId} ${change}`,
    text: ['the controller ', change, ' ', brokerId],
    isMajor: true,
  }
}

function leaderParts(changes: readonly ClusterChange[]): readonly Part[] {
  const leaders = changes.filter((what) => what.kind === 'leader')
  const elections = leaders.filter(({ to }) => to >= 0)
  const leaderLosses = leaders.filter(({ to }) => to < 0)
  const available = changes.filter(({ kind }) => kind === 'available')
  const parts: Part[] = []
  if (elections.length > 0) {
    const title = `${plural(elections.length, 'leader')} elected`
    parts.push({ tone: 'good', title, text: [title], detail: countsByBroker(elections), isMajor: true })
  }
  if (available.length > 0) {
    const title = `${plural(available.length, 'partition has its', 'partitions have their')} leader again`
    parts.push({ tone: 'good', title, text: [title], isMajor: true })
  }
  if (leaderLosses.length > 0) {
    const title = `${plural(leaderLosses.length, 'partition has', 'partitions have')} no leader`
    parts.push({ tone: 'bad', title, text: [title], isMajor: true })
  }
  return parts
}

/** For example `8 on 1 and 6 on 2`. */
function countsByBroker(elected: readonly Change<'leader'>[]): TextWithBrokers {
  const counts = new Map<number, number>()
  for (const { to } of elected) counts.set(to, (counts.get(to) ?? 0) + 1)
  const sorted = [...counts].sort(([left], [right]) => left - right)
  return sorted.flatMap(([id, count], index) => {
    const separator = index === 0 ? '' : index === sorted.length - 1 ? ' and ' : ', '
    return [`${separator}${count} on `, id]
  })
}

/** The groups that have a new coordinator. */
function coordinatorParts(changes: readonly ClusterChange[]): readonly Part[] {
  const coordinatorMoves = changes.filter((what) => what.kind === 'coordinator')
  const [first] = coordinatorMoves
  if (first === undefined) return []
  if (coordinatorMoves.length > 1) {
    const title = `${plural(coordinatorMoves.length, 'group')} can commit offsets again`
    return [
      {
        tone: 'good',
        title,
        text: [title],
        detail: [coordinatorMoves.map(({ groupId }) => groupId).join(', ')],
      },
    ]
  }
  const title = `${first.groupId} can commit offsets again`
  const from = first.from < 0 ? [] : [' from ', first.from]
  return [
    { tone: 'good', title, text: [title], detail: ['its coordinator moved', ...from, ' to ', first.to] },
  ]
}

function replicaParts(changes: readonly ClusterChange[]): readonly Part[] {
  const parts: Part[] = []
  const add = (count: number, tone: StateTone, verb: string) => {
    if (count === 0) return
    const partitions = plural(count, 'partition')
    parts.push({ tone, title: `ISR of ${partitions} ${verb}`, text: [`the ISR of ${partitions} ${verb}`] })
  }
  add(changes.filter((what) => isrDirection(what) < 0).length, 'notice', 'shrank')
  add(changes.filter((what) => isrDirection(what) > 0).length, 'good', 'expanded')
  add(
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

function partitionChangesOf(changes: readonly ClusterChange[]): readonly PartitionChange[] {
  const groups = new Map<
    string,
    Omit<PartitionChange, 'partitions'> & { readonly names: Map<string, number[]> }
  >()
  for (const what of changes) {
    if (what.kind !== 'leader' && what.kind !== 'inSync' && what.kind !== 'replicas') continue
    const from = what.kind === 'leader' ? [what.from] : sorted(what.from)
    const to = what.kind === 'leader' ? [what.to] : sorted(what.to)
    const key = `${what.kind} ${from.join()} ${to.join()}`
    const group = groups.get(key) ?? { kind: what.kind, from, to, names: new Map<string, number[]>() }
    groups.set(key, group)
    const partitions = group.names.get(what.topic) ?? []
    partitions.push(what.partition)
    group.names.set(what.topic, partitions)
  }
  const order = ['leader', 'inSync', 'replicas']
  return [...groups.values()]
    .sort((left, right) => order.indexOf(left.kind) - order.indexOf(right.kind))
    .map(({ names, ...change }) => ({
      ...change,
      partitions: [...names].map(([topic, partitions]) => `${topic}-${partitions.join(', ')}`).join('; '),
    }))
}

function sorted(ids: readonly number[]): readonly number[] {
  return ids.toSorted((left, right) => left - right)
}
