/** Prepares a run to a topic: creates the topic, opens the writer, and opens the source at the last commit. */

import { assert } from '#broker/base'
import { AppError } from '#contract/errors'
import { withPartitioner } from '#contract/types/write-plan'
import { withFurtherTombstones } from '../../write/index.ts'
import type { Checkpoint, CheckpointStore } from '../checkpoint.ts'
import { type Clients, describeRegistries, type openSource } from '../open-source.ts'
import { countFilePartitions } from '../plan/count-file-partitions.ts'
import { planEmptyWrite, planTargetWrite } from '../plan/plan-target-write.ts'
import { RecordConverter, type TargetRecord } from '../record-converter.ts'
import { FileSchemas } from '../schemas/source-schemas.ts'
import { registerSubjects } from '../schemas/target-subjects.ts'
import type { RunCall } from '../worker-contract.ts'
import { OwnProducers } from './own-producers.ts'
import { TargetTail } from './target-tail.ts'
import { createTopic, describeTopic, MAX_NEW_PARTITIONS, requireSameTopic } from './target-topic.ts'
import { TargetWatch } from './target-watch.ts'
import { openTopicWriter } from './topic-writer.ts'

/** Matches the current time and random numbers, but not `new Date(value.time)`. */
const UNREPEATABLE_CODE = /\bDate\b(?!\([^)]|\.(?:parse|UTC)\b)|\brandom/

interface TargetOptions {
  readonly clients: Clients
  readonly store: CheckpointStore
  readonly open: (checkpoint: Checkpoint, name?: string) => ReturnType<typeof openSource>
  readonly signal: AbortSignal
}

export async function prepareTopicTarget(call: RunCall, options: TargetOptions) {
  const { clients, store, open, signal } = options
  const {
    spec: { source, target, rules, allow = [] },
    decisions,
  } = call
  assert(target.type === 'topic', 'the target is a topic')
  assert(store.value !== null, 'the copy has a checkpoint')
  const { committed, pending, arrivedIds, unknownOffsets = [] } = store.value
  const client = clients.of(call.targetAddress)
  const name = target.topic
  // The source is opened last, but it can connect meanwhile. Its read reports a failure.
  if (source.type === 'topic' && !call.isCancelled)
    void clients
      .of(call.sourceAddress)
      .metadata({ topics: [source.topic], signal })
      .catch(() => {})
  let facts = await describeTopic(client, name, signal)
  const isFirstRun = committed.sequence === 0 && committed.targetTopicId === null
  if (facts === null && decisions.newTopic !== null && isFirstRun && !call.isCancelled) {
    const { configs, isCountOpen } = decisions.newTopic
    let { partitionCount } = decisions.newTopic
    if (isCountOpen)
      partitionCount = Math.max(partitionCount, await countPartitions(call, () => open(committed)))
    await createTopic(
      client,
      { name, partitionCount: Math.min(partitionCount, MAX_NEW_PARTITIONS), configs },
      signal,
    )
    facts = await describeTopic(client, name, signal)
    // Another broker may not know the topic yet.
    if (facts === null) throw new AppError('timeout', `${name} is not ready yet.`, { isRetriable: true })
  }
  const topic = requireSameTopic(facts, { name, topicId: committed.targetTopicId })
  const place = { client, topic: name, partitionCount: topic.partitionCount, signal }
  const { add: onProducerId, findAuthor } = new OwnProducers(store, call.checkpointFile)
  const tail =
    decisions.hasTransactions || call.isCancelled
      ? null
      : await TargetTail.open({
          ...place,
          findAuthor,
          configs: topic.configs,
          unknownOffsets: allow.includes('duplicates') ? [] : unknownOffsets,
          isRepeatable: !rules.some(
            (rule) => rule.action === 'script' && UNREPEATABLE_CODE.test(rule.source),
          ),
        })
  const { targetBefore } = decisions
  const watch =
    targetBefore === undefined || allow.includes('outdated') || call.isCancelled
      ? undefined
      : await TargetWatch.open({ ...place, mustRead: Object.keys(targetBefore.endOffsets).length > 0 })
  const sink = await openTopicWriter({
    tail,
    onSend: watch?.track,
    onProducerId,
    ...decisions,
    client,
    copyId: call.id,
    topic: name,
    configs: topic.configs,
    committed: { ...committed, targetTopicId: topic.topicId },
    pending,
    arrivedIds,
    signal,
  })
  const { reader, payloads } = await open(sink.start)
  const registries = await describeRegistries(call, signal)
  const needsPlan = source.type === 'file' && decisions.newTopic === null && !call.isCancelled
  const writePlan =
    decisions.writePlan ??
    (needsPlan
      ? await planTargetWrite(target, { ...registries, client, facts: topic, signal })
      : planEmptyWrite(target, topic))
  const converter = new RecordConverter({
    ...decisions,
    ...registries,
    findClusterId: async () => decisions.targetClusterId,
    spec: { ...call.spec, target },
    // The user can have changed the topic after a stop.
    writePlan: {
      ...writePlan,
      configs: topic.configs,
      placement: {
        ...withPartitioner(writePlan, target.partitioner).placement,
        partitionCount: topic.partitionCount,
      },
    },
    payloads,
    isDryRun: false,
    watch,
    findAuthor,
    client,
    signal,
  })
  if (converter.mapper !== null && decisions.valueSchemaIds.length > 0 && !call.isCancelled) {
    if (payloads.schemas instanceof FileSchemas)
      await readSchemasAhead(decisions.valueSchemaIds, payloads.schemas, () => open(committed, 'schemas'))
    for (const id of decisions.valueSchemaIds) await converter.mapper.mapAhead(id, 'value')
  }
  const subjects = await registerSubjects(call.isCancelled ? [] : (decisions.newSubjects ?? []), {
    ...registries,
    findClusterId: async () => decisions.targetClusterId,
    target,
    payloads,
  })
  return {
    reader,
    payloads,
    writer: {
      ...sink,
      convert: converter.convert,
      newerKeys: converter.newerKeys,
      write: async (records: readonly TargetRecord[], idOf: (index: number) => string) => {
        const { records: all, origins } = withFurtherTombstones(await converter.place(records))
        const idOfPlace = (index: number) => {
          const origin = origins?.[index] ?? index
          return `${idOf(origin)}${origins?.[index - 1] === origin ? `,${index - (origins?.indexOf(origin) ?? 0)}` : ''}`
        }
        await sink.write(all, idOfPlace)
      },
      mappings: () => [...converter.mappings, ...subjects.mappings],
      caveats: () => [...converter.caveats, ...subjects.caveats],
    },
  }
}

async function countPartitions(
  { spec: { source }, decisions }: RunCall,
  open: () => ReturnType<typeof openSource>,
): Promise<number> {
  const { reader } = await open() // it refuses a file that has changed
  let count = source.type === 'file' ? await countFilePartitions(source.path, decisions.fileLayout) : null
  if (count !== null) return count
  count = 0
  for await (const records of reader.chunks())
    for (const { partition } of records) count = Math.max(count, (partition ?? 0) + 1)
  return count
}

/** A file carries each schema in the first record that uses it. Reads until `schemas` has all of these. */
async function readSchemasAhead(
  ids: readonly number[],
  schemas: FileSchemas,
  open: () => ReturnType<typeof openSource>,
): Promise<void> {
  const { reader, payloads } = await open()
  for await (const _ of reader.chunks()) {
    const usedSchemas = payloads.schemas?.listUsed?.('value')
    for (const [id, schema] of usedSchemas ?? []) schemas.add(id, schema)
    if (ids.every((id) => usedSchemas?.has(id))) return
  }
}
