import { isDeepStrictEqual } from 'node:util'
import { type KafkaClient, type TopicMetadata, throwFirstError } from '#broker/client'
import { AppError } from '#contract/errors'
import { waitForMetadata } from '../engines/cluster/index.ts'
import type { ClusterState } from './cluster-state.ts'
import { type RecordBaseline, readRanges } from './record-baseline.ts'
import { runOnBrokers, type TestCluster, waitFor } from './test-cluster.ts'

/** An idle producer that refreshes its metadata can create a topic between its deletion and its creation. */
const MAX_CREATE_ATTEMPTS = 5

type States = Readonly<Record<'now' | 'baseline', ClusterState>>

/**
 * Deletes the topics that have changed, and creates those of the baseline again. A topic in `usedNames` is emptied
 * instead: its consumer would keep its position, and skip the first records of a new topic. Returns the kept topics,
 * and those that need the baseline's records.
 */
export async function resetTopics(
  test: TestCluster,
  { now, baseline }: States,
  { usedNames, records }: { readonly usedNames: ReadonlySet<string>; readonly records: RecordBaseline },
) {
  const { kafka } = test
  const ranges = await readRanges(kafka, now.topics)
  const keptNames = new Set<string>()
  const emptiedNames: string[] = []
  for (const topic of now.topics) {
    const { name } = topic
    const original = baseline.topics.find((each) => each.name === name)
    const isUsed = usedNames.has(name)
    const isClean = records.isClean(name, ranges, { isUsed })
    if (isUsed) {
      if ((original ?? topic).partitions.length !== topic.partitions.length)
        throw new AppError(
          'cluster-error',
          `${name} now has different partitions, and a consumer is still reading it. Close the consumer before the reset.`,
        )
      keptNames.add(name)
      if (isClean) continue
      await emptyTopic(kafka, topic, configsOf(now, name).get('cleanup.policy'))
      emptiedNames.push(name)
    } else if (isClean && original && isDeepStrictEqual(assignmentsOf(original), assignmentsOf(topic)))
      keptNames.add(name)
  }
  const isGone = ({ name }: TopicMetadata) => !keptNames.has(name)
  const missingTopics = baseline.topics.filter(isGone)
  await replaceTopics(test, { now, baseline }, { deleted: now.topics.filter(isGone), created: missingTopics })
  return { keptNames, clearedNames: [...emptiedNames, ...missingTopics.map(({ name }) => name)] }
}

async function replaceTopics(
  test: TestCluster,
  { now, baseline }: States,
  topics: Readonly<Record<'deleted' | 'created', readonly TopicMetadata[]>>,
): Promise<void> {
  const { kafka } = test
  let { deleted, created } = topics
  let seen = now
  for (let attempt = 1; deleted.length + created.length > 0; attempt += 1) {
    if (deleted.length > 0) await deleteTopics(test, deleted, seen)
    if (created.length === 0) return
    const results = await kafka.admin.createTopics(
      created.map((topic) => ({
        name: topic.name,
        partitionCount: -1,
        replicationFactor: -1,
        assignments: assignmentsOf(topic),
        configs: configsOf(baseline, topic.name),
      })),
    )
    const clashes = results.filter(({ error }) => error?.errorName === 'TOPIC_ALREADY_EXISTS')
    throwFirstError(results.filter((result) => !clashes.includes(result)))
    await waitForMetadata(
      test,
      created.map(({ name }) => name),
    )
    if (clashes.length === 0) return
    if (attempt === MAX_CREATE_ATTEMPTS)
      throw new AppError(
        'cluster-error',
        `A client created ${clashes[0]?.name} during the reset. Close the client before the reset.`,
      )
    created = created.filter(({ name }) => clashes.some((clash) => clash.name === name))
    const current = (await kafka.metadata({ fresh: true })).topics
    deleted = created.flatMap(({ name }) => current.get(name) ?? [])
    seen = { ...seen, topics: [...seen.topics, ...deleted] }
  }
}

/**
 * Some clients never follow a topic to a new id, and others ignore a leader epoch that goes back. So the controller gives
 * a topic that comes back its first id in `seen`, and a higher epoch. It learns them only when no broker has the old log.
 */
export async function deleteTopics(
  test: TestCluster,
  topics: readonly TopicMetadata[],
  seen: ClusterState,
): Promise<void> {
  const { cluster, kafka } = test
  throwFirstError(await kafka.admin.deleteTopics(topics.map(({ name }) => name)))
  await waitForMetadata(test, [], new Set(topics.map(({ topicId }) => topicId)))
  const { problems } = await runOnBrokers(cluster, {
    name: 'apply-metadata',
    resetTopics: topics.map(({ name }) => name),
  })
  const formerTopics = topics.flatMap(({ name }) => {
    const versions = seen.topics.filter((each) => each.name === name)
    const partitions = versions.flatMap((each) => each.partitions)
    const topicId = versions[0]?.topicId
    // A failed disk and the remote tier keep old records under the id.
    const hasRemains =
      partitions.some(({ offlineReplicas }) => offlineReplicas.length > 0) ||
      configsOf(seen, name).has('remote.storage.enable')
    const leaderEpoch = partitions.reduce((max, each) => Math.max(max, each.leaderEpoch), 0) + 1
    return !topicId || hasRemains || problems.length > 0 ? [] : [{ name, topicId, leaderEpoch }]
  })
  for (const node of cluster.controllers.filter(({ state }) => state === 'running'))
    await node.runTask({ name: 'keep-topic-ids', topics: formerTopics })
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
