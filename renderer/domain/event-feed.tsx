import { useCallback, useMemo, useState } from 'react'
import { type ClusterEvent, MAX_KEPT_EVENTS } from '#contract/cluster-map'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../bridge/client-context.tsx'
import { useStream } from '../bridge/use-stream.ts'
import { formatInteger } from '../lib/format-number.ts'
import { StateDot } from '../ui/badge.tsx'
import { EmptyState } from '../ui/empty-state.tsx'
import { FilterBox } from '../ui/filter-box.tsx'
import { Segmented } from '../ui/segmented.tsx'
import { StatusScope } from '../ui/slots.tsx'
import { VirtualList } from '../ui/virtual-list.tsx'
import { type EventGroup, eventText } from './event-text.ts'
import { UnavailabilityLine } from './unavailability-line.tsx'
import { useClusterMap } from './use-cluster-map.ts'
import { Timestamp } from './values.tsx'
import './cluster-events.css'

const ROW_HEIGHT = 22

const EVENT_CATEGORIES: readonly { readonly value: EventGroup | 'all'; readonly label: string }[] = [
  { value: 'all', label: 'All' },
  { value: 'leaders', label: 'Leaders' },
  { value: 'replicas', label: 'Replicas' },
  { value: 'brokers', label: 'Brokers' },
]

const eventKey = ({ sequence }: ClusterEvent): number => sequence

/** Elections, ISR changes, and state changes of brokers and nodes, newest first. */
export function EventFeed({ connectionId }: { readonly connectionId: ConnectionId }) {
  const client = useClient()
  const [group, setGroup] = useState<EventGroup | 'all'>('all')
  const [text, setText] = useState('')
  const openStream = useCallback(
    (signal: AbortSignal) => client.brokers.events({ connectionId }, { signal }),
    [client, connectionId],
  )
  const { items, state } = useStream(openStream, { capacity: MAX_KEPT_EVENTS, reopens: true })
  const { latest: map } = useClusterMap(connectionId)
  const visibleEvents = useMemo(() => filterEvents(items, group, text), [items, group, text])
  return (
    <section className="events" aria-label="Events">
      <div className="page-toolbar">
        <Segmented label="Kind" value={group} onChange={setGroup} options={EVENT_CATEGORIES} />
        <FilterBox label="Filter events" placeholder="Filter" width={200} value={text} onChange={setText} />
        <span className="fill" />
        <span className="muted truncate">
          Loupe checks the cluster about twice a second. Several changes between two checks appear as one
          event.
        </span>
      </div>
      {map !== undefined && <UnavailabilityLine map={map} />}
      {visibleEvents.length === 0 ? (
        <EmptyState title={items.length === 0 ? 'No events yet' : 'No event matches this filter'}>
          {items.length === 0 && 'Elections, ISR changes and brokers that start or stop appear here.'}
        </EmptyState>
      ) : (
        <VirtualList
          label="Cluster events"
          className="event-lines"
          items={visibleEvents}
          rowHeight={ROW_HEIGHT}
          keyOf={eventKey}
          render={(event) => <EventLine event={event} />}
        />
      )}
      <StatusScope>
        <span>
          {formatInteger(visibleEvents.length)} of {formatInteger(items.length)} events. Loupe keeps at most{' '}
          {formatInteger(MAX_KEPT_EVENTS)}.
        </span>
        {state === 'failed' && <span>The event feed failed; retrying</span>}
      </StatusScope>
    </section>
  )
}

function EventLine({ event }: { readonly event: ClusterEvent }) {
  const description = eventText(event.what)
  return (
    <div className="event-line">
      <Timestamp ms={event.timeMs} />
      <StateDot tone={description.tone} label={description.label} />
      <span className="mono truncate" title={description.object}>
        {description.object}
      </span>
      <span className="truncate" title={description.text}>
        {description.text}
      </span>
    </div>
  )
}

/** Returns the matching events, newest first. */
function filterEvents(
  events: readonly ClusterEvent[],
  group: EventGroup | 'all',
  text: string,
): readonly ClusterEvent[] {
  const searchText = text.trim().toLowerCase()
  return events
    .filter(({ what }) => {
      const description = eventText(what)
      if (group !== 'all' && description.group !== group) return false
      return (
        searchText === '' ||
        `${description.label} ${description.object} ${description.text}`.toLowerCase().includes(searchText)
      )
    })
    .toReversed()
}
