import { advice, type Caveat } from '#contract/caveat'
import type { TraceEvent } from '#contract/kafka/flow'
import { type ClusterContext, checkHidden, listTopics } from '../read-cluster.ts'
import { parseTimeText } from './read-records.ts'

interface TraceRequest {
  readonly value: string
  /** Empty for all topics. */
  readonly topics: readonly string[]
  readonly from?: string | undefined
  readonly allowsLarge: boolean
  readonly onEvent?: (event: TraceEvent) => void
}

/** Finds a key, header or field value across topics, oldest first, for the command and for assistants. */
export async function traceValue(
  { client, connectionId, options }: ClusterContext,
  { from, topics, onEvent, ...request }: TraceRequest,
) {
  const fromMs = from === undefined ? null : Number(parseTimeText(from))
  const names =
    topics.length > 0
      ? [...topics]
      : (await listTopics({ client, connectionId, options }, false))
          .filter(({ isServiceState }) => !isServiceState)
          .map(({ name }) => name)
  await checkHidden(
    { client, connectionId, options },
    'groups',
    ...(topics.length > 0 ? [] : ['topics' as const]),
  )
  const records = []

  const unknownReaders: Caveat[] = []

  for await (const event of client.flow.trace({ connectionId, ...request, topics: names, fromMs }, options)) {
    onEvent?.(event)

    if (event.type !== 'topic') continue
    const { topic, readers } = event
    const groupIds = readers
      .filter(({ aheadCounts }) => aheadCounts.includes('unknown'))
      .map(({ groupId }) => groupId)
    if (groupIds.length > 0)
      unknownReaders.push(
        advice(
          `${topic}: Without a committed offset in a record's partition, it is unknown whether these groups have read the record: ${groupIds.join(', ')}.`,
          'unknown',
        ),
      )
    for (const [index, record] of event.records.entries()) {
      const groupsWith = (test: (aheadCount: unknown) => boolean) =>
        readers.filter(({ aheadCounts }) => test(aheadCounts[index])).map(({ groupId }) => groupId)
      records.push({
        topic,
        ...record,
        // The service leaves out a key that is the traced value, which here would read as a null key.
        key: record.key ?? (record.place === 'As the key' ? request.value : null),
        passedBy: groupsWith((count) => count === null),
        awaitedBy: groupsWith((count) => typeof count === 'number'),
      })
    }
  }
  return {
    caveats: unknownReaders,
    records: records.toSorted((a, b) => Number(a.timestampMs) - Number(b.timestampMs)),
  }
}
