/** Chooses how a scan fetches. */
import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import type { ScanInput } from '#contract/messages'
import type { ClusterAddress } from '../shared/cluster/cluster-access.ts'
import { LongReadSource } from '../shared/fetching/long-read-source.ts'
import type { ScanOptions } from './scan.ts'
import { isLongScan, isNewestFirst } from './scan-shape.ts'

/** A page sizes its own fetches, and a live tail waits in long polls. A forward read that keeps nothing has nothing to gain. */
export function openScanSource(
  client: KafkaClient,
  { address, input, clock }: { address: ClusterAddress; input: ScanInput; clock: Clock },
): Pick<ScanOptions, 'client' | 'countFetchedBytes'> {
  const isSearch = input.filters.length > 0 || input.predicate !== ''
  if (!isLongScan(input) || (address.store === undefined && !(isSearch && isNewestFirst(input))))
    return { client }
  const source = new LongReadSource(client, { clock, store: address.store })
  const { metadata, fetchBatches, combinesFetches } = source
  return {
    client: {
      metadata,
      fetchBatches,
      combinesFetches,
      admin: { ...client.admin, ...source.admin },
      get linkPace() {
        return client.linkPace
      },
    },
    countFetchedBytes: address.linkId === undefined ? undefined : () => source.fetchedBytes,
  }
}
