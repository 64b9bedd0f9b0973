import { useMemo, useState } from 'react'
import { formatInteger, matchesFilter } from '#broker/data'
import { type ClusterEvent, MAX_RETAINED_EVENTS } from '#contract/types/cluster-map'
import type { ConnectionId } from '#contract/values'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useStream } from '../../bridge/use-stream.ts'
import { StateDot } from '../../ui/badge.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { Name } from '../../ui/name/name.tsx'
import { VirtualList } from '../../ui/virtual-list.tsx'
import { Timestamp } from '../values/values.tsx'
import { describeEvent, type EventCategory } from './event-text.ts'
import { UnavailabilityBanner } from './unavailability-banner.tsx'
import { useClusterMap } from './use-cluster-map.ts'
import './cluster-events.css'

const ROW_HEIGHT = 22

const EVENT_CATEGORIES: readonly { readonly value: EventCategory | 'all'; readonly label: string }[] = [
  { value: 'all', label: 'All' },
  { value: 'leaders', label: 'Leaders' },
  { value: 'replicas', label: 'Replicas' },
  { value: 'brokers', label: 'Brokers' },
]

const eventKey = ({ sequence }: ClusterEvent): number => sequence

/** Lists leader elections, ISR changes, and state changes of brokers and nodes, newest first. */
export function EventFeed({ connectionId }: { readonly connectionId: ConnectionId }) {
  const [category, setCategory] = useState<EventCategory | 'all'>('all')
  const [filterText, setFilterText] = useState('')
  const openStream = useContractStream('brokers.events', { connectionId })
  const { items, state } = useStream(openStream, {
    capacity: MAX_RETAINED_EVENTS,
    shouldReopen: true,
  })
  const { latest: clusterMap } = useClusterMap(connectionId)
  const visibleEvents = useMemo(
    () => filterEvents(items, category, filterText),
    [items, category, filterText],
  )
  return (
    <section className="events" aria-label="Events">
      <div className="page-toolbar">
        <Segmented label="Kind" value={category} onChange={setCategory} options={EVENT_CATEGORIES} />
        <FilterBox
          label="Filter events"
          placeholder="Filter"
          width={200}
          value={filterText}
          onChange={setFilterText}
        />
        <span className="fill" />
        <span className="muted truncate">
          Loupe checks the cluster about twice a second. Several changes between two checks appear as one
          event.
        </span>
      </div>
      {clusterMap !== undefined && <UnavailabilityBanner map={clusterMap} />}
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
          getKey={eventKey}
          render={(event) => <EventRow event={event} />}
        />
      )}
      <StatusBarText>
        <span>
          {formatInteger(visibleEvents.length)} of {formatInteger(items.length)} events. Loupe keeps at most{' '}
          {formatInteger(MAX_RETAINED_EVENTS)}.
        </span>
        {state === 'failed' && <span>The event feed failed; retrying</span>}
      </StatusBarText>
    </section>
  )
}

function EventRow({ event }: { readonly event: ClusterEvent }) {
  const description = describeEvent(event.what)
  return (
    <div className="event-line">
      <Timestamp ms={event.timeMs} />
      <StateDot tone={description.tone} label={description.label} />
      <Name text={description.subject} />
      <span className="truncate" title={description.text}>
        {description.text}
      </span>
    </div>
  )
}

/** Returns the matching events, newest first. */
function filterEvents(
  events: readonly ClusterEvent[],
  category: EventCategory | 'all',
  text: string,
): readonly ClusterEvent[] {
  const searchText = text.trim().toLowerCase()
  return events
    .filter(({ what }) => {
      const description = describeEvent(what)
      if (category !== 'all' && description.category !== category) return false
      return (
        searchText === '' ||
        matchesFilter(`${description.label} ${description.subject} ${description.text}`, searchText)
      )
    })
    .toReversed()
}
