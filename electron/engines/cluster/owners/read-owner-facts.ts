/** Reads what `owners.ts` needs. It contacts only the services that the caller passes. */

import { describeError } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { type Caveat, toFailureCaveat } from '#contract/caveat'
import type { KsqlQuery, KsqlSource } from '#contract/kafka/ksql'
import { type ConnectClient } from '../connect/connect-client.ts'
import { readWrittenTopics } from '../connect/read-written-topics.ts'
import { listGroupsOfAllCoordinators } from '../view/missing-coordinators.ts'
import type { OwnerFacts } from './owners.ts'

interface OwnerSources {
  readonly client: KafkaClient
  readonly connectClusters: readonly ConnectClient[]
  readonly readCatalog: () => Promise<{
    sources: KsqlSource[]
    queries: Pick<KsqlQuery, 'id' | 'sink'>[]
  } | null>
  readonly signal: AbortSignal
}

/** There is a caveat for each source that has failed. Owners may then be missing. */
export async function readOwnerFacts({
  client,
  connectClusters,
  readCatalog,
  signal,
}: OwnerSources): Promise<OwnerFacts & { readonly caveats: Caveat[] }> {
  const caveats: Caveat[] = []
  const noteGap = (noun: string) => (error: unknown) => {
    signal.throwIfAborted()
    caveats.push(toFailureCaveat(error, `The ${noun} cannot be read: ${describeError(error)}`))
    return null
  }
  const [listing, connectors, catalog] = await Promise.all([
    listGroupsOfAllCoordinators(client, { signal }).catch(noteGap('groups')),
    Promise.all(connectClusters.map((rest) => readWrittenTopics(rest).catch(noteGap('connectors')))),
    readCatalog().catch(noteGap('queries')),
  ])
  for (const { brokerId, error } of listing?.failedBrokers ?? [])
    noteGap(`groups of broker ${brokerId}`)(error)
  return {
    groups: listing?.groups ?? [],
    connectors: connectors.flatMap((each) => each ?? []),
    queries:
      catalog?.queries.map(({ id, sink }) => ({
        id,
        name: sink ?? id,
        topic: catalog.sources.find(({ name }) => name === sink)?.topic ?? null,
      })) ?? [],
    workers: [],
    caveats,
  }
}
