/** Chooses how a scan fetches. */
import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import type { ScanInput } from '#contract/messages'
import type { ClusterAddress } from '../shared/cluster/cluster-access.ts'
import { LongReadSource } from '../shared/fetching/long-read-source.ts'
import { PageSource } from '../shared/fetching/page-source.ts'
import type { ScanOptions } from './scan.ts'
import { isLongScan, isNewestFirst, isPage } from './scan-shape.ts'

/** A page sizes its own fetches, and a live tail waits in long polls. A forward read that keeps nothing has nothing to gain. */
export function openScanSource(
  client: KafkaClient,
  { address, input, clock }: { address: ClusterAddress; input: ScanInput; clock: Clock },
): Pick<ScanOptions, 'client' | 'countFetchedBytes'> {
  const isSearch = input.filters.length > 0 || input.predicate !== ''
  const isRemote = address.linkId !== undefined
  if (isRemote && isPage(input)) {
    const page = new PageSource(client)
    return {
      client: {
        metadata: (options) => client.metadata(options),
        fetchBatches: page.fetchBatches,
        admin: client.admin,
        get linkPace() {
          return client.linkPace
        },
      },
      countFetchedBytes: () => page.fetchedBytes,
    }
  }
  const hasGain = address.store !== undefined || (isSearch && (isNewestFirst(input) || input.likelyFirst))
  if (!(isLongScan(input) && hasGain)) return { client }
  const source = new LongReadSource(client, { clock, store: address.store })
  const { metadata, fetchBatches, combinesFetches, ahead } = source
  return {
    client: {
      metadata,
      fetchBatches,
      combinesFetches,
      ahead,
      admin: { ...client.admin, ...source.admin },
      get linkPace() {
        return client.linkPace
      },
    },
    countFetchedBytes: isRemote ? () => source.fetchedBytes : undefined,
  }
}
