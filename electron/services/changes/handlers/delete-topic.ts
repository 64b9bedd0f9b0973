/** Deletes a topic with its records. */

import type { KafkaClient, TopicMetadata } from '#broker/client'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol'
import type { ClusterChange } from '#contract/kafka/changes'
import {
  type ChangeContext,
  type ChangeHandler,
  readSameTopic,
  sentOnce,
  toOutcome,
  toTopicKey,
} from '../../../engines/change/index.ts'
import {
  formatKafkaCommand,
  isRefusal,
  normalizeAll,
  STATS_TIMEOUT_MS,
  toTopicOverrides,
} from '../../../engines/cluster/index.ts'
import { describeOwners, describeTopicUse } from '../topic-use.ts'

export const deleteTopic: ChangeHandler<Extract<ClusterChange, { type: 'deleteTopic' }>> = {
  targetOf: ({ topic }) => `deleteTopic/${topic}`,
  describe: async (changes, context) => {
    const { client, address, signal } = context
    const names = [...new Set(changes.map(({ topic }) => topic))]
    // Except for a draft, these topics have just been read for their ids.
    const { topics } = await client.metadata({ topics: names, fresh: context.isDraft === true, signal })
    const existingTopics = [...topics.values()].filter(({ error }) => error === null)
    const [recordCounts, uses, owners, overrides] = await Promise.all([
      countRecords(client, existingTopics, signal),
      context.isPreview ? describeTopicUse(existingTopics, context) : null,
      context.isPreview ? describeOwners(names, context) : null,
      readOverrides(
        changes.filter(({ leftAs }) => leftAs !== undefined).map(({ topic }) => topic),
        context,
      ),
    ])
    return changes.map(({ topic, onlyIfEmpty = false }) => {
      const recordCount = recordCounts.get(topic)
      const error = topics.get(topic)?.error
      const configs = overrides.get(topic)
      const use = uses?.get(topic)
      const emptinessProblem =
        onlyIfEmpty && recordCount !== 0
          ? `Topic ${topic} may contain records, so Undo keeps it. Delete the topic if you do not need its records.`
          : null
      return {
        action: 'Delete topic',
        objectName: topic,
        property: 'records',
        before: recordCount === undefined ? null : String(recordCount),
        after: null,
        consequence: [owners?.get(topic), use, 'Deletes the topic, its records and its configuration.']
          .filter(Boolean)
          .join(' '),
        ...(use !== undefined && { use }),
        destroysData: !onlyIfEmpty,
        state: {
          object: `topic/${topic}`,
          before: { ...(configs instanceof Error ? {} : configs), ...toTopicIdentity(topics.get(topic)) },
          after: {},
        },
        isPermanent: true,
        command: formatKafkaCommand(address, ['kafka-topics.sh', '--delete', '--topic', topic]),
        undo: null,
        problem: existingTopics.some(({ name }) => name === topic)
          ? emptinessProblem
          : isRefusal(error)
            ? error.message
            : `Topic ${topic} does not exist.`,
      }
    })
  },
  applyTogether: async (changes, { client, signal }) => {
    const topicIds = new Map(
      changes.flatMap(({ topic, boundTo }) => {
        const topicId = boundTo?.[toTopicKey(topic)]
        return topicId === undefined ? [] : [[topic, topicId]]
      }),
    )
    const names = [...new Set(changes.map(({ topic }) => topic))]
    const results = await client.admin.deleteTopics(names, { ...sentOnce(signal), topicIds })
    const errors = new Map(results.map(({ name, error }) => [name, error]))
    return changes.map(({ topic }) => toOutcome(errors.get(topic)))
  },
  readBack: async ({ topic, boundTo: identity }, { client, signal }) =>
    (await readSameTopic(client, topic, { identity, signal })) === null ? 'applied' : 'unchanged',
}

/** Returns the configs that each topic sets itself, or the error that hides them. */
export async function readOverrides(topics: readonly string[], { client, signal }: ChangeContext) {
  const results = await client.admin.describeConfigs(
    topics.map((name) => ({ type: 'topic', name, omitsDetails: true })),
    { signal },
  )
  return new Map(
    results.map(({ name, error, configs }) => [name, error ?? normalizeAll(toTopicOverrides(configs))]),
  )
}

/** The id tells a topic from a later one with the same name. */
export function toTopicIdentity(topic: TopicMetadata | undefined): Record<string, string> {
  return { 'topic id': String(topic?.topicId), partitions: String(topic?.partitions.length) }
}

/**
 * Estimates the record count of each topic from its start and end offsets. Omits a topic if any of its offsets cannot
 * be read.
 */
async function countRecords(
  client: KafkaClient,
  topics: readonly TopicMetadata[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  const offsetQueries = (timestampMs: number) =>
    topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partition }) => ({ topic: name, partition, timestampMs })),
    )
  const options = { signal, timeoutMs: STATS_TIMEOUT_MS }
  const [startOffsets, endOffsets] = await Promise.all([
    client.admin.listOffsets(offsetQueries(EARLIEST_TIMESTAMP), options),
    client.admin.listOffsets(offsetQueries(LATEST_TIMESTAMP), options),
  ])
  const recordCounts = new Map<string, number>()
  for (const [index, end] of endOffsets.entries()) {
    const start = startOffsets[index]
    const recordCount =
      start === undefined || start.error !== null || end.error !== null
        ? Number.NaN
        : end.offset - start.offset
    recordCounts.set(end.topic, (recordCounts.get(end.topic) ?? 0) + recordCount)
  }
  return new Map([...recordCounts].filter(([, recordCount]) => !Number.isNaN(recordCount)))
}
