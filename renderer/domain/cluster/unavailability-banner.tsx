import { formatDuration, plural } from '#broker/data'
import type { ClusterMap } from '#contract/types/cluster-map'
import { StateDot } from '../../ui/badge.tsx'
import { Timestamp } from '../values/values.tsx'
import './cluster-events.css'
import { Notice } from '../../ui/notice.tsx'

/**
 * Shows the latest period in which partitions had no leader. If the cluster metadata could not be refreshed, also shows
 * the error.
 */
export function UnavailabilityBanner({ map }: { readonly map: ClusterMap }) {
  const { unavailability, error, atMs } = map
  const hasData = map.brokers.length > 0
  return (
    <>
      {error !== null && (
        <Notice tone="neutral" role="status">
          <StateDot tone="notice" label="Out of date" />
          <span className="truncate" title={error}>
            The cluster did not respond; retrying.{' '}
            {hasData && (
              <>
                The data was last updated at <Timestamp ms={atMs} />.{' '}
              </>
            )}
            {error}
          </span>
        </Notice>
      )}
      {unavailability !== null && (
        <Notice tone="neutral" role="status">
          {unavailability.openCount > 0 ? (
            <>
              <StateDot tone="bad" label="Unavailable" />
              <span>
                {plural(unavailability.openCount, 'partition')} without a leader since{' '}
                <Timestamp ms={unavailability.sinceMs} />
              </span>
            </>
          ) : (
            <>
              <StateDot tone="good" label="Available" />
              <span>
                At <Timestamp ms={unavailability.sinceMs} />{' '}
                {plural(unavailability.partitionCount, 'partition')} lost their leader; the longest time
                without a leader was {formatDuration(unavailability.longestMs)}
              </span>
            </>
          )}
        </Notice>
      )}
    </>
  )
}
