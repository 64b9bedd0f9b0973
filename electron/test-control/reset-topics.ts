import { isDeepStrictEqual } from 'node:util'
import { throwFirstError } from '#broker/client/failures'
import type { KafkaClient, TopicMetadata } from '#broker/client/index'
import { metadata } from '#broker/wire/generated/metadata'
import { AppError } from '#contract/errors'
import type { ClusterState } from './cluster-state.ts'
import { listPartitions, readOffsets, type TestCluster, waitFor } from './test-cluster.ts'

/**
 * Deletes the topics that have changed, and creates those of the baseline again. A topic in `usedNames` is emptied
 * instead: its consumer would keep its position, and skip the first records of a new topic. Returns the kept topics.
 */
export async function resetTopics(
  test: TestCluster,
  { now, baseline }: Readonly<Record<'now' | 'baseline', ClusterState>>,
  usedNames: ReadonlySet<string>,
): Promise<ReadonlySet<string>> {
  const { kafka } = test
  const ends = await readOffsets(kafka, listPartitions(now.topics), {
    end: 'last',
    isolation: 'readUncommitted',
  })
  const writtenNames = new Set(ends.filter(({ offset }) => offset > 0).map(({ topic }) => topic))
  const keptNames = new Set<string>()
  for (const topic of now.topics) {
    const { name } = topic
    const original = baseline.topics.find((each) => each.name === name)
    if (usedNames.has(name)) {
      if ((original ?? topic).partitions.length !== topic.partitions.length)
        throw new AppError(
          'cluster-error',
          `${name} has got other partitions, and a consumer still reads it. Close the consumer before the reset.`,
        )
      if (writtenNames.has(name)) await emptyTopic(kafka, topic, configsOf(now, name).get('cleanup.policy'))
      keptNames.add(name)
    } else if (
      original !== undefined &&
      !writtenNames.has(name) &&
      isDeepStrictEqual(assignmentsOf(original), assignmentsOf(topic))
    )
      keptNames.add(name)
  }
  const deletedNames = now.topics.map(({ name }) => name).filter((name) => !keptNames.has(name))
  const missingTopics = baseline.topics.filter(({ name }) => !keptNames.has(name))
  if (deletedNames.length > 0) throwFirstError(await kafka.admin.deleteTopics(deletedNames))
  const created =
    missingTopics.length === 0
      ? []
      : await kafka.admin.createTopics(
          missingTopics.map((topic) => ({
            name: topic.name,
            partitionCount: -1,
            replicationFactor: -1,
            assignments: assignmentsOf(topic),
            configs: configsOf(baseline, topic.name),
          })),
        )
  const clash = created.find(({ error }) => error?.errorName === 'TOPIC_ALREADY_EXISTS')
  if (clash !== undefined)
    throw new AppError(
      'cluster-error',
      `A client has created ${clash.name} during the reset. Close it before the reset.`,
    )
  throwFirstError(created)
  const deletedIds = new Set(
    now.topics.filter(({ name }) => !keptNames.has(name)).map(({ topicId }) => topicId),
  )
  if (deletedIds.size + created.length > 0)
    await waitForMetadata(
      test,
      missingTopics.map(({ name }) => name),
      deletedIds,
    )
  return keptNames
}

/** Waits until every running broker knows the new topics and none of the deleted ones. */
export async function waitForMetadata(
  { cluster, kafka }: TestCluster,
  newNames: readonly string[],
  deletedIds: ReadonlySet<string | null> = new Set(),
): Promise<void> {
  for (const { nodeId } of cluster.brokers.filter(({ state }) => state === 'running'))
    await waitFor(`the metadata of broker ${nodeId}`, {}, async (signal) => {
      const { topics } = await kafka.send(metadata, { topics: null }, { broker: nodeId, signal })
      const isCurrent =
        topics.every(({ topicId }) => !deletedIds.has(topicId)) &&
        newNames.every((name) => topics.some((topic) => topic.name === name))
      return isCurrent ? null : 'It is behind the controller.'
    })
}

/** Kafka deletes no records of a topic that is only compacted, so such a topic changes its policy meanwhile. */
async function emptyTopic(
  { admin }: KafkaClient,
  { name, partitions }: TopicMetadata,
  policy: string | undefined,
): Promise<void> {
  const deleteAll = () =>
    admin.deleteRecords(
      name,
      partitions.map(({ partition }) => ({ partition, offset: -1 })),
    )
  const results = await deleteAll()
  if (results.every(({ error }) => error?.errorName !== 'POLICY_VIOLATION'))
    return void throwFirstError(results)
  const setPolicy = (value: string | null) =>
    admin.alterConfigs({ type: 'topic', name }, [
      { name: 'cleanup.policy', operation: value === null ? 'delete' : 'set', value },
    ])
  await setPolicy('compact,delete')
  await waitFor(
    `the deletion of the records of ${name}`,
    {},
    async () => (await deleteAll()).find(({ error }) => error !== null)?.error?.message ?? null,
  ).finally(() => setPolicy(policy ?? null))
}

function assignmentsOf({ partitions }: TopicMetadata) {
  return partitions.map(({ partition, replicas }) => ({ partition, brokerIds: replicas }))
}

function configsOf({ configs }: ClusterState, topic: string): Map<string, string> {
  return new Map(
    configs
      .filter(({ resource }) => resource.type === 'topic' && resource.name === topic)
      .map(({ name, value }) => [name, value ?? '']),
  )
}
