import { useQuery } from '@tanstack/react-query'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { Notice } from '../../ui/notice.tsx'
import { getDestinationLink } from '../health/destination-link.ts'
import { brokerQueries } from '../requests/queries.ts'

/** Kafka gives a new broker no existing partition. Says so if another broker has enough replicas to share. */
export function IdleBrokersNotice({ connectionId }: { readonly connectionId: ConnectionId }) {
  const brokers = useQuery(brokerQueries.summary(useClient(), connectionId)).data?.brokers ?? []
  const ids = brokers
    .filter(({ partitionCount, isFenced }) => partitionCount === 0 && !isFenced)
    .map(({ id }) => id)
  if (ids.length === 0 || brokers.every(({ partitionCount }) => partitionCount < 2)) return null
  return (
    <Notice tone="neutral">
      <span className="fill">
        Broker {ids.join(', ')} has no replicas. Kafka does not move partitions automatically.
      </span>
      <PageLink to={getDestinationLink({ page: 'balancer' }, connectionId).target}>
        Balance the cluster
      </PageLink>
    </Notice>
  )
}
