/** Derives the tasks and the internal topics of a topology from the partition counts of its source topics (KIP-1071). */
import type { CreateTopicsRequestTopicInput } from '../../../protocol/generated/create-topics.ts'
import type { StreamsGroupTopologyValue } from '../../../protocol/generated/streams-group-topology-value.ts'
import { KafkaError } from '../../../protocol/index.ts'

/** A topology as its members send it. */
export type Topology = StreamsGroupTopologyValue
type Subtopology = Topology['subtopologies'][number]

/** The conditions that a heartbeat response can report. */
export const STATUS = {
  staleTopology: 0,
  missingSourceTopics: 1,
  incorrectlyPartitioned: 2,
  missingInternalTopics: 3,
  shutdown: 4,
  assignmentDelayed: 5,
  missingClientTags: 6,
} as const

/** A condition with its explanation. */
export interface Status {
  readonly statusCode: number
  readonly statusDetail: string
}

/** What a topology needs in the current cluster. */
export interface TopologyPlan {
  /** Why no task can run, or null. */
  readonly problem: Status | null
  /** For source and internal topics. Empty if the counts cannot be derived. */
  readonly partitionCounts: ReadonlyMap<string, number>
  readonly topicsToCreate: readonly CreateTopicsRequestTopicInput[]
}

/** The source and repartition topics that a subtopology reads. */
export function inputsOf({
  sourceTopics,
  repartitionSourceTopics,
}: Pick<Subtopology, 'sourceTopics' | 'repartitionSourceTopics'>): string[] {
  return [...sourceTopics, ...repartitionSourceTopics.map(({ name }) => name)]
}

/** Every topic that the subtopologies name. */
export function topicsOf(
  subtopologies: readonly Omit<Subtopology, 'sourceTopicRegex' | 'copartitionGroups'>[],
): Set<string> {
  return new Set(
    subtopologies.flatMap((part) => [
      ...inputsOf(part),
      ...part.repartitionSinkTopics,
      ...part.stateChangelogTopics.map(({ name }) => name),
    ]),
  )
}

/** A subtopology has one task for each partition of its largest input. */
export function taskCountOf(part: Subtopology, counts: ReadonlyMap<string, number>): number {
  return Math.max(0, ...inputsOf(part).map((topic) => counts.get(topic) ?? 0))
}

/**
 * @param countPartitions returns undefined for a topic that does not exist.
 * @throws KafkaError STREAMS_INVALID_TOPOLOGY if no source topic determines the size of a repartition topic.
 */
export function planTopology(
  { subtopologies }: Topology,
  countPartitions: (topic: string) => number | undefined,
): TopologyPlan {
  const sources = new Set(subtopologies.flatMap(({ sourceTopics }) => sourceTopics))
  // The placeholder lets an invalid topology fail before its topics exist.
  const counts = new Map([...sources].map((topic) => [topic, countPartitions(topic) ?? 1]))
  sizeRepartitionTopics(subtopologies, counts)
  const missingSources = [...sources].filter((topic) => countPartitions(topic) === undefined)
  if (missingSources.length > 0)
    return refuse(
      STATUS.missingSourceTopics,
      `These source topics do not exist: ${missingSources.join(', ')}.`,
    )
  const mismatch = alignJoinedTopics(subtopologies, counts)
  if (mismatch !== null) return refuse(STATUS.incorrectlyPartitioned, mismatch)

  const topicsToCreate = new Map<string, CreateTopicsRequestTopicInput>()
  for (const part of subtopologies) {
    const changelogs = part.stateChangelogTopics.filter(({ name }) => !sources.has(name))
    const taskCount = taskCountOf(part, counts)
    for (const { name } of changelogs) counts.set(name, Math.max(taskCount, counts.get(name) ?? 0))
  }
  for (const { name, replicationFactor, topicConfigs } of subtopologies.flatMap((part) => [
    ...part.repartitionSourceTopics,
    ...part.stateChangelogTopics,
  ])) {
    const [numPartitions = 0, actualCount] = [counts.get(name), countPartitions(name)]
    if (actualCount === numPartitions) continue
    if (actualCount !== undefined)
      return refuse(
        STATUS.incorrectlyPartitioned,
        `The topic ${name} has ${actualCount} partitions, but the topology needs ${numPartitions}.`,
      )
    topicsToCreate.set(name, {
      name,
      numPartitions,
      replicationFactor: replicationFactor || -1,
      assignments: [],
      configs: topicConfigs.map(({ key, value }) => ({ name: key, value })),
    })
  }
  const statusDetail = `These internal topics do not exist yet: ${[...topicsToCreate.keys()].join(', ')}.`
  return {
    problem: topicsToCreate.size === 0 ? null : { statusCode: STATUS.missingInternalTopics, statusDetail },
    partitionCounts: counts,
    topicsToCreate: [...topicsToCreate.values()],
  }
}

function refuse(statusCode: number, statusDetail: string): TopologyPlan {
  return { problem: { statusCode, statusDetail }, partitionCounts: new Map(), topicsToCreate: [] }
}

/** A repartition topic without a fixed size gets as many partitions as its largest writer has tasks. */
function sizeRepartitionTopics(subtopologies: readonly Subtopology[], counts: Map<string, number>): void {
  const topics = subtopologies.flatMap(({ repartitionSourceTopics }) => repartitionSourceTopics)
  for (const { name, partitions } of topics) if (partitions > 0) counts.set(name, partitions)
  const fixedTopics = new Set(counts.keys())
  // Each round carries a count at least one subtopology further.
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false
    for (const part of subtopologies) {
      const taskCount = taskCountOf(part, counts)
      const smallTopics = part.repartitionSinkTopics.filter(
        (name) => !fixedTopics.has(name) && (counts.get(name) ?? 0) < taskCount,
      )
      for (const name of smallTopics) counts.set(name, taskCount)
      hasGrown ||= smallTopics.length > 0
    }
  }
  const unsizedTopic = topics.find(({ name }) => !counts.has(name))
  if (unsizedTopic !== undefined)
    throw new KafkaError(
      'STREAMS_INVALID_TOPOLOGY',
      `No source topic leads to the repartition topic ${unsizedTopic.name}.`,
    )
}

/** Gives the topics of each join the same size. Returns the reason if fixed sizes differ. */
function alignJoinedTopics(
  subtopologies: readonly Subtopology[],
  counts: Map<string, number>,
): string | null {
  for (const part of subtopologies) {
    for (const join of part.copartitionGroups) {
      const repartitions = join.repartitionSourceTopics.flatMap(
        (index) => part.repartitionSourceTopics[index] ?? [],
      )
      const fixedTopics = [
        ...join.sourceTopics.flatMap((index) => part.sourceTopics[index] ?? []),
        ...repartitions.filter(({ partitions }) => partitions > 0).map(({ name }) => name),
      ]
      const [fixedCount, otherCount] = new Set(fixedTopics.map((name) => counts.get(name)))
      if (otherCount !== undefined)
        return `Joined topics need the same number of partitions: ${fixedTopics.map((name) => `${name} has ${counts.get(name)}`).join(', ')}.`
      const count = fixedCount ?? Math.max(...repartitions.map(({ name }) => counts.get(name) ?? 0))
      for (const { name } of repartitions) counts.set(name, count)
    }
  }
  return null
}
