/**
 * Puts the content of a `.loupe` file into a running local cluster. Topics and offsets go through the admin API, and the
 * brokers read the records from the file themselves.
 */

import { MIB, MINUTE_MS, waitUntilSolved } from '../base/index.ts'
import { createClientRuntime, DEFAULT_CONTEXT, KafkaClient, throwFirstError } from '../client/index.ts'
import {
  createSchemasTopic,
  encodeChange,
  type RegistryChange,
  SCHEMAS_TOPIC,
} from '../ecosystem/registry/index.ts'
import { WRITTEN_DURING_LOAD } from '../model/index.ts'
import { metadata } from '../protocol/generated/metadata.ts'
import { int64FromJson, KafkaError } from '../protocol/index.ts'
import type { CopyFile, CopyManifest, CopyTask, LocalCluster } from '../server/index.ts'
import { systemClock } from '../system/index.ts'
import { internalAccessOf } from './internal-access.ts'

const MAX_REPLICATION_FACTOR = 3
/** A running application can create a topic, or join its group, between two steps. */
const MAX_ATTEMPTS = 5
const CHECK_INTERVAL_MS = 5
const MAX_WAIT_MS = 2 * MINUTE_MS

type Topic = CopyManifest['topics'][number]

type DeleteTopics = (names: readonly string[]) => Promise<void>

interface Load {
  readonly cluster: LocalCluster
  readonly kafka: KafkaClient
  readonly file: CopyFile
  /** Default: the admin API. */
  readonly deleteTopics?: DeleteTopics
}

/** Fills a cluster that has no schemas yet. Rejects with a KafkaError that names the cause. */
export function loadCopy(cluster: LocalCluster, file: CopyFile): Promise<void> {
  return withClient({ cluster, file }, async (load) => {
    checkDiskSpace(load)
    const { topics, group } = file.manifest
    // Asking for the offsets makes the cluster create their topic meanwhile.
    const results = await Promise.allSettled([
      replaceTopics(load, topics),
      writeSchemas(load),
      load.kafka.admin.listGroupOffsets(group === null ? [] : [group.id]),
    ])
    for (const result of results) if (result.status === 'rejected') throw result.reason
    await commitOffsets(load)
  })
}

/**
 * Returns the copied topics and the group to their state after `loadCopy`. A topic that has not changed stays. The
 * members of the group are removed, so that they join again and start at the copied position.
 */
export function restoreCopy(
  cluster: LocalCluster,
  file: CopyFile,
  deleteTopics: DeleteTopics,
): Promise<void> {
  return withClient({ cluster, file, deleteTopics }, async (load) => {
    const existing = (await load.kafka.metadata({ fresh: true })).topics
    const changed: Topic[] = []
    for (const topic of file.manifest.topics)
      if (
        existing.get(topic.name)?.partitions.length !== topic.partitions.length ||
        (await runOnBrokers(load, 'check-copy', topic)).length > 0
      )
        changed.push(topic)
    if (changed.length > 0) await replaceTopics(load, changed)
    await commitOffsets(load)
  })
}

async function withClient(parts: Omit<Load, 'kafka'>, run: (load: Load) => Promise<void>): Promise<void> {
  const { bootstrapServers, credentials } = internalAccessOf(parts.cluster)
  const runtime = createClientRuntime(credentials)
  const kafka = new KafkaClient({ bootstrapServers, clientId: 'loupe', runtime })
  try {
    await run({ ...parts, kafka })
  } catch (cause) {
    if (!(cause instanceof KafkaError)) throw cause
    throw new KafkaError(cause.errorName, `${parts.file.path} cannot be loaded. ${cause.message}`, { cause })
  } finally {
    await kafka.close()
  }
}

function checkDiskSpace({ cluster, file }: Load): void {
  const neededBytes = file.sizeBytes * Math.min(MAX_REPLICATION_FACTOR, cluster.brokers.length)
  const freeBytes = cluster.directory.freeBytes()
  if (freeBytes >= 0 && neededBytes > freeBytes)
    throw new KafkaError(
      'KAFKA_STORAGE_ERROR',
      `It needs ${Math.ceil(neededBytes / MIB)} MiB, and ${cluster.directory.path} has ${Math.floor(freeBytes / MIB)} MiB.`,
    )
}

async function replaceTopics(load: Load, topics: readonly Topic[], attempt = 1): Promise<void> {
  const { cluster, kafka } = load
  const existing = (await kafka.metadata({ fresh: true })).topics
  const oldNames = topics.map(({ name }) => name).filter((name) => existing.has(name))
  if (oldNames.length > 0)
    await (load.deleteTopics?.(oldNames) ?? kafka.admin.deleteTopics(oldNames).then(throwFirstError))
  const created = await kafka.admin.createTopics(
    topics.map(({ name, partitions, replicationFactor, configs }) => ({
      name,
      partitionCount: partitions.length,
      replicationFactor: Math.min(replicationFactor, MAX_REPLICATION_FACTOR, cluster.brokers.length),
      configs: new Map([...Object.entries(configs), ['loupe.keep.records', 'true']]),
    })),
  )
  if (attempt < MAX_ATTEMPTS && created.some(({ error }) => error?.errorName === 'TOPIC_ALREADY_EXISTS'))
    return replaceTopics(load, topics, attempt + 1)
  throwFirstError(created)
  await waitForBrokers(load, created)
  for (const topic of topics) {
    const [problem] = await runOnBrokers(load, 'load-copy', topic)
    if (problem === undefined) continue
    if (attempt < MAX_ATTEMPTS && problem.includes(WRITTEN_DURING_LOAD))
      return replaceTopics(load, topics, attempt + 1)
    throw new KafkaError('CORRUPT_MESSAGE', problem)
  }
  for (const topic of topics) await waitOrFail(async () => (await runOnBrokers(load, 'await-copy', topic))[0])
}

/** Waits until each broker knows the topics. */
async function waitForBrokers(
  { cluster, kafka }: Load,
  created: readonly { readonly name: string; readonly topicId: string | null }[],
): Promise<void> {
  for (const { nodeId } of cluster.brokers)
    await waitOrFail(async () => {
      const { topics } = await kafka.send(metadata, { topics: null }, { broker: nodeId })
      const idsByName = new Map(topics.map(({ name, topicId }) => [name, topicId]))
      const missing = created.find(
        ({ name, topicId }) => idsByName.get(name) !== (topicId ?? idsByName.get(name) ?? ''),
      )
      return missing && `Broker ${nodeId} does not know the topic ${missing.name}.`
    })
}

async function waitOrFail(findProblem: () => Promise<string | undefined>): Promise<void> {
  const limits = { clock: systemClock, timeoutMs: MAX_WAIT_MS, intervalMs: CHECK_INTERVAL_MS }
  const problem = await waitUntilSolved(async () => (await findProblem()) ?? null, limits)
  if (problem !== null) throw new KafkaError('REQUEST_TIMED_OUT', problem)
}

async function runOnBrokers(
  { cluster, file }: Load,
  name: CopyTask['name'],
  topic: Topic,
): Promise<string[]> {
  const logs = topic.partitions.map((log) => (name === 'load-copy' ? log : { ...log, blocks: [] }))
  const stopped = cluster.brokers.find(({ state }) => state !== 'running')
  if (stopped !== undefined)
    throw new KafkaError('BROKER_NOT_AVAILABLE', `Broker ${stopped.nodeId} is not running.`)
  const results = await Promise.all(
    cluster.brokers.map((broker) => broker.runTask({ name, path: file.path, topic: topic.name, logs })),
  ) // at most 9 brokers
  return results.flatMap(({ problems }) => problems)
}

/** The registry follows its topic, and a record there keeps the id, the version and the text as they are. */
async function writeSchemas({ cluster, kafka, file }: Load): Promise<void> {
  const { schemas, configs, highestId } = file.manifest.registry
  if (schemas.length === 0 && highestId === 0) return
  const changes: RegistryChange[] = [
    ...schemas.map(
      (value) => ({ type: 'schema', subject: value.subject, version: value.version, value }) as const,
    ),
    ...configs.map(({ subject, config }) => ({ type: 'config', subject, value: config }) as const),
    { type: 'highestId', context: DEFAULT_CONTEXT, id: highestId },
  ]
  await createSchemasTopic(kafka)
  await waitForBrokers({ cluster, kafka, file }, [{ name: SCHEMAS_TOPIC, topicId: null }])
  const producer = kafka.producer({ lingerMs: 0 })
  await producer.sendBatch(SCHEMAS_TOPIC, changes.map(encodeChange)).finally(() => producer.close())
}

async function commitOffsets({ kafka: { admin }, file }: Load): Promise<void> {
  const { group } = file.manifest
  if (group === null || group.offsets.length === 0) return
  for (let attempt = 1; ; attempt += 1) {
    const [described] = await admin.describeGroups([group.id])
    // A member that has left by itself is no problem, and one that stays makes the commit fail.
    for (const member of described?.members ?? [])
      await admin.removeGroupMember(group.id, member).catch(() => {})
    const results = group.isShare
      ? await admin.alterShareGroupOffsets(
          group.id,
          group.offsets.map((each) => ({ ...each, offset: Number(each.offset) })),
        )
      : await admin.alterGroupOffsets(
          group.id,
          group.offsets.map((each) => ({ ...each, offset: int64FromJson(each.offset) })),
        )
    const error = results.find((result) => result.error !== null)?.error
    if (!error) return
    if (attempt === MAX_ATTEMPTS)
      throw new KafkaError(error.errorName, `The offsets of ${group.id} cannot be set: ${error.message}`)
  }
}
