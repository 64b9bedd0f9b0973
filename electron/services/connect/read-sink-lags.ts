/** Reads the lag of sinks. A sink that has failed has no members, so only its config tells which topics it reads. */
import { RE2JS, RE2JSException } from 're2js'
import type { KafkaClient } from '#broker/client'
import { type Figure, sumKnown, withDoubt } from '#contract/figure'
import type { Connector } from '#contract/kafka/connect'
import { countLogOffsets, UNKNOWN_LAG_REASON } from '#logic/health/lag'
import { abortAfter, readGroupsWithOffsets, readLags, STATS_TIMEOUT_MS } from '../../engines/cluster/index.ts'

type Sink = Pick<Connector, 'name' | 'config'> & { readonly groupId: string }

/** Returns the lags by the name of the connector. */
export async function readSinkLags(
  client: KafkaClient,
  connectors: readonly Connector[],
  callSignal: AbortSignal,
): Promise<Map<string, Figure>> {
  const sinks = connectors.flatMap(({ name, config, groupId }) =>
    groupId === null ? [] : { name, config, groupId },
  )
  if (sinks.length === 0) return new Map()
  const signal = AbortSignal.any([callSignal, abortAfter(client, STATS_TIMEOUT_MS)])
  const [groups, metadata] = await Promise.all([
    readGroupsWithOffsets(client, [...new Set(sinks.map(({ groupId }) => groupId))], { signal }),
    sinks.some(({ config }) => config['topics.regex']?.trim()) ? client.metadata({ signal }) : null,
  ])
  const readers = sinks.flatMap((sink) => {
    const entry = groups.find(({ group, error }) => group.groupId === sink.groupId && error === null)
    const configuredTopics = listTopics(sink, [...(metadata?.topics.keys() ?? [])])
    return entry === undefined ? [] : { ...entry, sink, configuredTopics }
  })
  const results = await readLags(client, readers, { nowMs: Date.now, signal })
  return new Map(
    results.map(({ sink, lag, partitions, uncommitted }) => {
      // Without a commit, a sink starts at the beginning of the log, unless its config says otherwise.
      const startsAtEnd = sink.config['consumer.override.auto.offset.reset']?.trim() === 'latest'
      if (uncommitted.length === 0 || startsAtEnd) return [sink.name, lag]
      const counts = [...partitions.map(({ lagRecords }) => lagRecords), ...uncommitted.map(countLogOffsets)]
      const reason = 'The lag counts all records of the partitions in which the sink has no commit.'
      return [sink.name, withDoubt(sumKnown(counts, UNKNOWN_LAG_REASON, lag.readAtMs), 'atMost', reason)]
    }),
  )
}

function listTopics({ config }: Sink, allTopics: readonly string[]): string[] {
  const pattern = config['topics.regex']?.trim() ?? ''
  if (pattern === '') return (config['topics'] ?? '').split(',').flatMap((name) => name.trim() || [])
  try {
    const regex = RE2JS.compile(pattern)
    return allTopics.filter((topic) => !topic.startsWith('__') && regex.matches(topic))
  } catch (error) {
    // Java has patterns that RE2 lacks. The members and the offsets of the sink then tell its topics.
    if (error instanceof RE2JSException) return []
    throw error
  }
}
