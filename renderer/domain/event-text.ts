import type { ClusterChange } from '#contract/cluster-map'
import { formatDuration } from '../lib/format-duration.ts'
import type { StateTone } from '../ui/badge.tsx'

export type EventGroup = 'leaders' | 'replicas' | 'brokers'

export interface EventText {
  readonly group: EventGroup
  readonly tone: StateTone
  /** The type of the event. */
  readonly label: string
  /** The affected partition, broker or node. */
  readonly object: string
  readonly text: string
}

const NODE_LABELS = {
  started: ['good', 'Started', 'accepts requests'],
  stopped: ['unknown', 'Stopped', 'was stopped cleanly'],
  killed: ['bad', 'Killed', 'was killed, as in a crash'],
  failed: ['bad', 'Failed', 'ended unexpectedly'],
  frozen: ['notice', 'Frozen', 'is frozen: its connections are open, but it does not respond'],
  unfrozen: ['good', 'Unfrozen', 'is running again'],
} as const

export function eventText(event: ClusterChange): EventText {
  switch (event.kind) {
    case 'leader':
      return {
        group: 'leaders',
        tone: event.to < 0 ? 'bad' : 'good',
        label: event.to < 0 ? 'No leader' : 'Elected',
        object: `${event.topic}-${event.partition}`,
        text: `${leaderLabel(event.from)} → ${leaderLabel(event.to)}, epoch ${event.leaderEpoch}${event.afterMs === null ? '' : `, after ${formatDuration(event.afterMs)} without a leader`}`,
      }
    case 'available':
      return {
        group: 'leaders',
        tone: 'good',
        label: 'Available',
        object: `${event.topic}-${event.partition}`,
        text: `has a leader again after ${formatDuration(event.afterMs)}`,
      }
    case 'inSync': {
      const isShrunk = event.to.length < event.from.length
      return {
        group: 'replicas',
        tone: isShrunk ? 'notice' : 'good',
        label: isShrunk ? 'ISR shrunk' : event.to.length > event.from.length ? 'ISR expanded' : 'ISR changed',
        object: `${event.topic}-${event.partition}`,
        text: `in sync ${formatIds(event.from)} → ${formatIds(event.to)}`,
      }
    }
    case 'replicas':
      return {
        group: 'replicas',
        tone: 'unknown',
        label: 'Reassigned',
        object: `${event.topic}-${event.partition}`,
        text: `replicas ${formatIds(event.from)} → ${formatIds(event.to)}`,
      }
    case 'coordinator':
      return {
        group: 'leaders',
        tone: 'good',
        label: 'Coordinator',
        object: event.groupId,
        text: `${leaderLabel(event.from)} → ${event.to}, its members can commit offsets again`,
      }
    case 'broker':
      return {
        group: 'brokers',
        tone: event.change === 'fenced' ? 'bad' : 'good',
        label: event.change === 'fenced' ? 'Fenced' : 'Unfenced',
        object: `Broker ${event.brokerId}`,
        text: event.change === 'fenced' ? 'was fenced by the controller' : 'joined the cluster',
      }
    case 'node': {
      const [tone, label, text] = NODE_LABELS[event.change]
      return { group: 'brokers', tone, label, object: `Node ${event.nodeId}`, text }
    }
    case 'gap':
      return {
        group: 'brokers',
        tone: 'unknown',
        label: 'Paused',
        object: '',
        text: 'Loupe did not check the cluster for a while: several changes in this time appear as one event',
      }
  }
}

function leaderLabel(id: number): string {
  return id < 0 ? 'none' : String(id)
}

function formatIds(ids: readonly number[]): string {
  return ids.length === 0 ? 'none' : ids.join(', ')
}
