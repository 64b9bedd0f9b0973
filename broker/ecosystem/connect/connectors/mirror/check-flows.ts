/** Checks the flows of a MirrorMaker 2 file as the app checks a mirror, before one of them writes. */
import { type Clock, partitionKey, type Random } from '../../../../base/index.ts'
import type { Network } from '../../../../base/runtime/index.ts'
import {
  type ClusterMetadata,
  type KafkaClient,
  RegistryClient,
  type TopicPartition,
} from '../../../../client/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import type { Config } from '../../settings.ts'
import { findTargetProblems, toRetention } from './check-targets.ts'
import { CheckedSide } from './checked-sides.ts'
import type { MirrorNames } from './mirror-names.ts'
import { type MirrorProblem, MirrorRefusal, withoutAllowed } from './mirror-problem.ts'
import { compareSchemaIds, readRegistrySettings, sampleSchemaIds } from './schema-ids.ts'
import { checkSharedTopic } from './shared-topics.ts'

/** An enabled flow, with open clients. */
export interface CheckedFlow {
  readonly name: string
  readonly names: MirrorNames
  readonly config: Config
  readonly clients: Readonly<Record<'source' | 'target', KafkaClient>>
  readonly sourceTopics: ClusterMetadata['topics']
  /** Where its worker stores the positions, on the target. */
  readonly offsetTopic: string
}

interface Runtime {
  readonly clock: Clock
  readonly network: Network
  readonly random: Random
  readonly signal: AbortSignal
}

/** @throws MirrorRefusal; ConnectError if a new flow would leave out a selected topic. */
export async function checkFlows(flows: readonly CheckedFlow[], runtime: Runtime): Promise<void> {
  const problems = await Promise.all([
    ...flows.map(async (flow) =>
      (await checkFlow(flow, runtime)).map((each) => ({ ...each, text: `${flow.name}: ${each.text}` })),
    ),
    checkSharedTopics(flows, runtime),
  ])
  if (problems.flat().length > 0) throw new MirrorRefusal(problems.flat())
}

async function checkFlow(flow: CheckedFlow, runtime: Runtime): Promise<MirrorProblem[]> {
  const { names, config, clients } = flow
  const [source, target] = [
    new CheckedSide(clients.source, runtime),
    new CheckedSide(clients.target, runtime),
  ]
  const topics = listTopics(flow)
  const targetMetadata = await clients.target.metadata({ fresh: true, signal: runtime.signal })
  const positions = await readPositions(flow, runtime.signal)
  // A flow that has begun must be able to restart, and another alias would cost it its offset syncs.
  const mistaken =
    positions.size > 0 ? [] : names.findMistakenCopies(flow.sourceTopics, targetMetadata.topics)
  const [first] = mistaken
  if (first !== undefined) {
    const rest = mistaken.length > 1 ? ` Further such topics: ${mistaken.length - 1}.` : ''
    // As in Java, a value in the file replaces the default. Its other patterns match internal topics, which are never copied.
    const hint =
      'topics.exclude' in config ? '' : ' That setting replaces its default, so also list .*[.]replica.'
    throw new ConnectError(`${flow.name}: ${first.text} ${first.fix}${hint}${rest}`)
  }
  const problems = await findTargetProblems(
    { names, config, source, target },
    {
      topics: topics.map(({ name, partitions }) => ({ topic: name, partitionCount: partitions.length })),
      sourceTopics: flow.sourceTopics,
      targetMetadata,
      hasPosition: (partition: TopicPartition) => positions.has(partitionKey(partition)),
    },
  )
  const [from, to] = [readRegistrySettings(config, 'source'), readRegistrySettings(config, 'target')]
  if (from !== null && from.url === to?.url) return problems
  const partitions = topics.flatMap(({ name, partitions: own }) =>
    own.map(({ partition }) => ({ topic: name, partition })),
  )
  const registries = {
    source: from && new RegistryClient(runtime, from),
    target: to && new RegistryClient(runtime, to),
  }
  const findings = await compareSchemaIds(registries, await sampleSchemaIds(source, partitions))
  return [...problems, ...withoutAllowed(config, findings.problems)]
}

async function checkSharedTopics(flows: readonly CheckedFlow[], runtime: Runtime): Promise<MirrorProblem[]> {
  const copies = flows.flatMap((flow) => listTopics(flow).map(({ name }) => ({ flow, topic: name })))
  const byTarget = Map.groupBy(
    copies,
    ({ flow: { names }, topic }) => `${names.toRemoteTopic(topic)} on ${names.targetAlias}`,
  )
  const problems: MirrorProblem[] = []
  for (const [remoteTopic, writers] of byTarget) {
    const [first, second] = writers
    if (first === undefined || second === undefined) continue
    const retentions = await Promise.all(
      writers.map(async ({ flow, topic }) =>
        toRetention((await new CheckedSide(flow.clients.source, runtime).readConfigs([topic])).get(topic)),
      ),
    )
    const found = checkSharedTopic({
      remoteTopic,
      sourceAliases: [first.flow.names.sourceAlias, second.flow.names.sourceAlias],
      syncsGroups: writers.some(
        ({ flow }) => flow.config['sync.group.offsets.enabled']?.toLowerCase() === 'true',
      ),
      isCompacted: retentions.some(({ isCompacted }) => isCompacted),
    })
    if (writers.every(({ flow }) => withoutAllowed(flow.config, found).length > 0)) problems.push(...found)
  }
  return problems
}

function listTopics({ names, sourceTopics }: CheckedFlow) {
  return [...sourceTopics.values()].filter(({ name, isInternal }) => !isInternal && names.selectsTopic(name))
}

/** The key of an offset is `[CONNECTOR, {cluster, partition, topic}]`. */
async function readPositions({ clients, offsetTopic, names }: CheckedFlow, signal: AbortSignal) {
  const keys = new Set<string>()
  const reader = clients.target.compactedTopicReader({
    topic: offsetTopic,
    isFollowing: false,
    onRecord: ({ key, value }) => {
      try {
        const [, partition] = JSON.parse(String(key))
        if (partition.cluster !== names.sourceAlias) return
        if (value === null) keys.delete(partitionKey(partition))
        else keys.add(partitionKey(partition))
      } catch {
        // It is the record of another program.
      }
    },
  })
  await reader.catchUp({ signal }).finally(() => reader.close())
  return keys
}
