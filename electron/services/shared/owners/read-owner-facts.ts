/** Reads what `owners.ts` needs. It contacts only the services that the caller passes. */

import { z } from 'zod'
import type { KafkaClient } from '#broker'
import { describeError } from '#broker/base/logger'
import { type Caveat, toFailureCaveat } from '#contract/caveat'
import type { KsqlQuery, KsqlSource } from '#contract/ksql'
import { listGroupsOfAllCoordinators } from '../cluster/missing-coordinators.ts'
import { type ConnectClient, connectorPath } from '../connect/connect-client.ts'
import { inParallel } from '../runtime/in-parallel.ts'
import type { OwnerFacts } from './owners.ts'

const MAX_PARALLEL_REQUESTS = 32
const TopicsReply = z.record(z.string(), z.object({ topics: z.array(z.string()) }))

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
    Promise.all(connectClusters.map((rest) => readConnectors(rest).catch(noteGap('connectors')))),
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

async function readConnectors(rest: ConnectClient): Promise<OwnerFacts['connectors']> {
  const connectors = Object.entries(await rest.readAll(['topics']))
  return inParallel(connectors, MAX_PARALLEL_REQUESTS, async ([name, { info, topics }]) => {
    const config = info?.config ?? {}
    const isSink =
      ('topics' in config || 'topics.regex' in config) && !config['connector.class']?.includes('Source')
    if (isSink || topics !== undefined) return { name, config, writtenTopics: isSink ? [] : (topics ?? []) }
    // A worker can have topic tracking turned off.
    const reply = await rest.request(TopicsReply, { path: connectorPath(name, '/topics') }).catch(() => null)
    return { name, config, writtenTopics: reply?.[name]?.topics ?? [] }
  })
}
