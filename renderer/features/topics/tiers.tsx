/** The parts of the topic page that only a topic with tiered storage shows. */

import { useQuery } from '@tanstack/react-query'
import { plural } from '#broker/data'
import { sumKnown } from '#contract/figure'
import type { PartitionDetail, TopicDetail } from '#contract/kafka/topics'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { Bytes, MissingValue } from '../../domain/values/values.tsx'
import { Stat } from '../../ui/layout/page.tsx'
import { countTiers } from './tier-counts.ts'
import './tiers.css'
import { Notice } from '../../ui/notice.tsx'

const REFRESH_INTERVAL_MS = 3_000

const PLACES = [
  ['remote', 'remote only'],
  ['both', 'in both tiers'],
  ['local', 'local only'],
] as const
/** For brokers that do not report which local records they have copied. */
const PLACES_WITHOUT_COPIES = [PLACES[0], ['local', 'local']] as const

function placesOf(partitions: readonly PartitionDetail[]) {
  return partitions.some(({ tiers }) => typeof tiers?.lastCopiedOffset === 'number')
    ? PLACES
    : PLACES_WITHOUT_COPIES
}

function useRemoteTier(topic: string) {
  const query = contractQuery(useClient(), 'metrics.remoteTier', { connectionId: useConnectionId(), topic })
  return useQuery({ ...query, refetchInterval: REFRESH_INTERVAL_MS }).data
}

export function RemoteSize({ topic }: { readonly topic: string }) {
  const sizeBytes = useRemoteTier(topic)?.sizeBytes ?? null
  return (
    sizeBytes !== null && (
      <Stat label="remote">
        <Bytes value={sizeBytes} />
      </Stat>
    )
  )
}

export function TierProblem({ topic }: { readonly topic: string }) {
  const problem = useRemoteTier(topic)?.problem ?? null
  return problem !== null && <Notice role="alert">{problem}</Notice>
}

/** The offsets of a partition from left to right. */
export function TierBar({ partition }: { readonly partition: PartitionDetail }) {
  const counts = countTiers(partition)
  if (counts === null) return <MissingValue reason={partition.error ?? partition.tiers?.error ?? 'unknown'} />
  const places = placesOf([partition]).filter(([place]) => counts[place] > 0)
  const text =
    places.map(([place, label]) => `${plural(counts[place], 'offset')} ${label}`).join(', ') || 'Empty'
  return (
    <span className="tier-bar" role="img" aria-label={text} title={text}>
      {places.map(([place]) => (
        <i key={place} data-tier={place} style={{ flexGrow: counts[place] }} />
      ))}
    </span>
  )
}

export function TierLegend({ detail: { partitions, tiering, readAtMs } }: { readonly detail: TopicDetail }) {
  const counts = partitions.map(countTiers)
  return (
    <ul className="tier-legend" aria-label="Offsets by tier">
      {tiering === 'read-only' && <li title="remote.log.copy.disable=true">Copying is off</li>}
      {placesOf(partitions).map(([place, label]) => (
        <li key={place}>
          <i data-tier={place} />
          <FigureValue
            figure={sumKnown(
              counts.map((count) => count?.[place] ?? null),
              'Some partitions could not be read.',
              readAtMs,
            )}
          />{' '}
          {label}
        </li>
      ))}
    </ul>
  )
}
