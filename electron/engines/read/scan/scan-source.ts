/** Chooses how a scan fetches. */

import { assert, type Clock } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { ScanInput, TopicsScan } from '#contract/kafka/messages'
import { toTopicsScan } from '#logic/records/scan-topics'
import { type ClusterAddress, GatheredLookups, LongReadSource, PageSource } from '../../cluster/index.ts'
import type { ScanOptions } from './scan.ts'
import { isLongScan, isNewestFirst, isPage } from './scan-shape.ts'

/** A page sizes its own fetches, and a live tail waits in long polls. A forward read of a local cluster has nothing to gain. */
export function openScanSource(
  client: KafkaClient,
  { address, input, clock }: { address: ClusterAddress; input: ScanInput | TopicsScan; clock: Clock },
): Pick<ScanOptions, 'client' | 'countFetchedBytes'> {
  const { topics } = toTopicsScan(input)
  const isSearch = input.filters.length > 0 || input.predicate !== ''
  const isRemote = address.linkId !== undefined
  const hasGain =
    isRemote || address.store !== undefined || (isSearch && (isNewestFirst(input) || input.likelyFirst))
  const toSource = (methods: Omit<ScanOptions['client'], 'admin'>, admin: object) => ({
    ...methods,
    admin: { ...client.admin, ...admin },
    get linkPace() {
      return client.linkPace
    },
  })
  if (isLongScan(input) && hasGain) {
    const sources = new Map(
      topics.map(({ topic }) => [
        topic,
        new LongReadSource(client, { clock, store: address.store, isRemote }),
      ]),
    )
    const sourceOf = (topic = '') => {
      const source = sources.get(topic)
      assert(source !== undefined, 'a scan fetches only its own topics')
      return source
    }
    // All sources of a client share their lookups.
    const { metadata, combinesFetches, admin } = sourceOf(topics[0]?.topic)
    const fetchBatches: LongReadSource['fetchBatches'] = (query) =>
      sourceOf(query.partitions[0]?.topic).fetchBatches(query)
    const aheadOf = (topic: string) => sourceOf(topic).ahead
    const countFetchedBytes = () =>
      [...sources.values()].reduce((sum, { fetchedBytes }) => sum + fetchedBytes, 0)
    return {
      client: toSource({ metadata, fetchBatches, combinesFetches, aheadOf }, admin),
      countFetchedBytes: isRemote ? countFetchedBytes : undefined,
    }
  }
  const page = isRemote && isPage(input) ? new PageSource(client) : null
  const lookups = topics.length === 1 ? null : new GatheredLookups(client, clock)
  if (page === null && lookups === null) return { client }
  const metadata = lookups?.metadata ?? ((options) => client.metadata(options))
  const fetchBatches = page?.fetchBatches ?? ((query) => client.fetchBatches(query))
  return {
    client: toSource(
      { metadata, fetchBatches },
      lookups === null ? {} : { listOffsets: lookups.listOffsets },
    ),
    countFetchedBytes: page === null ? undefined : () => page.fetchedBytes,
  }
}
