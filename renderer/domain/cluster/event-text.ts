import { formatDuration } from '#broker/data'
import type { ClusterEventDetail } from '#contract/types/cluster-map'
import type { StateTone } from '../../ui/badge.tsx'

export type EventCategory = 'leaders' | 'replicas' | 'brokers'

export interface EventDescription {
  readonly category: EventCategory
  readonly tone: StateTone
  /** The type of the event. */
  readonly label: string
  /** The affected partition, broker or node. */
  readonly subject: string
  readonly text: string
}

const NODE_EVENT_DESCRIPTIONS = {
  started: ['good', 'Started', 'accepts requests'],
  stopped: ['unknown', 'Stopped', 'was stopped cleanly'],
  killed: ['bad', 'Killed', 'was killed, as in a crash'],
  failed: ['bad', 'Failed', 'stopped unexpectedly'],
  frozen: ['notice', 'Frozen', 'is frozen: its connections are open, but it does not respond'],
  unfrozen: ['good', 'Unfrozen', 'is running again'],
} as const

export function describeEvent(event: ClusterEventDetail): EventDescription {
  switch (event.kind) {
    case 'leader':
      return {
        category: 'leaders',
        tone: event.to < 0 ? 'bad' : 'good',
        label: event.to < 0 ? 'No leader' : 'Elected',
        subject: `${event.topic}-${event.partition}`,
        text: `${leaderLabel(event.from)} → ${leaderLabel(event.to)}, epoch ${event.leaderEpoch}${event.afterMs === null ? '' : `, after ${formatDuration(event.afterMs)} without a leader`}`,
      }
    case 'available':
      return {
        category: 'leaders',
        tone: 'good',
        label: 'Available',
        subject: `${event.topic}-${event.partition}`,
        text: `has a leader again after ${formatDuration(event.afterMs)}`,
      }
    case 'inSync': {
      const hasShrunk = event.to.length < event.from.length
      return {
        category: 'replicas',
        tone: hasShrunk ? 'notice' : 'good',
        label: hasShrunk
          ? 'ISR shrunk'
          : event.to.length > event.from.length
            ? 'ISR expanded'
            : 'ISR changed',
        subject: `${event.topic}-${event.partition}`,
        text: `in sync ${formatIds(event.from)} → ${formatIds(event.to)}`,
      }
    }
    case 'replicas':
      return {
        category: 'replicas',
        tone: 'unknown',
        label: 'Reassigned',
        subject: `${event.topic}-${event.partition}`,
        text: `replicas ${formatIds(event.from)} → ${formatIds(event.to)}`,
      }
    case 'coordinator':
      return {
        category: 'leaders',
        tone: 'good',
        label: 'Coordinator',
        subject: event.groupId,
        text: `${leaderLabel(event.from)} → ${event.to}, the group can commit offsets again`,
      }
    case 'broker':
      return {
        category: 'brokers',
        tone: event.change === 'fenced' ? 'bad' : 'good',
        label: event.change === 'fenced' ? 'Fenced' : 'Unfenced',
        subject: `Broker ${event.brokerId}`,
        text: event.change === 'fenced' ? 'was fenced by the controller' : 'joined the cluster',
      }
    case 'node': {
      const [tone, label, text] = NODE_EVENT_DESCRIPTIONS[event.change]
      return { category: 'brokers', tone, label, subject: `Node ${event.nodeId}`, text }
    }
    case 'stall': {
      const duration = formatDuration(event.durationMs)
      const [label, text] =
        event.cause === 'pause'
          ? [
              'Did not run',
              `did not run for ${duration}, for example because the machine was asleep; this caused no timeouts`,
            ]
          : ['Busy machine', `is short of CPU time and was stalled for ${duration}`]
      return { category: 'brokers', tone: 'notice', label, subject: 'The cluster', text }
    }
    case 'gap':
      return {
        category: 'brokers',
        tone: 'unknown',
        label: 'Paused',
        subject: '',
        text: 'Loupe did not check the cluster for a while: several changes during this period appear as one event',
      }
  }
}

function leaderLabel(id: number): string {
  return id < 0 ? 'none' : String(id)
}

function formatIds(ids: readonly number[]): string {
  return ids.length === 0 ? 'none' : ids.join(', ')
}
