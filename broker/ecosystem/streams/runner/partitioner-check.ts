import { partitionForKey } from '../../../client/index.ts'
import { canWrite } from '../dsl/graph.ts'
import type { InputRecord } from '../task/input-record.ts'
import { topicKey } from '../task/task.ts'
import type { TaskInput } from '../task/task-input.ts'
import { findSourceTopics } from '../topology.ts'
import type { RunContext } from './runner-types.ts'
import type { PlannedTopic } from './topic-plan.ts'

/** Another hash misplaces at least every second key, so a few keys of each read find it. */
const SAMPLE_RECORDS = 8
/** The search for a key that is in two partitions reads this many records of each, and then samples. */
const FIRST_RECORDS = 1_000
const MAX_REMEMBERED_KEYS = 10_000
const MAX_KEY_BYTES = 200

type Check = (records: readonly InputRecord[]) => void

const partitionsOfKeys = new WeakMap<PlannedTopic, Map<string, number>>()

/** Returns a function that warns if the keys of a topic are not where a join or a store needs them. */
export function createPartitionerCheck(
  run: RunContext,
  { topic, sources }: TaskInput,
  planned: PlannedTopic,
): Check {
  const { name, partitionCount } = planned
  if (topic.isInternal || partitionCount === 1) return () => {}
  const isJoined = run.layout.coPartitionedTopics.some(
    (topics) => topics.length > 1 && topics.some((other) => topicKey(other) === topicKey(topic)),
  )
  const hasStateByKey = run.layout.nodes
    .filter(({ kind, stores }) => stores.length > 0 && kind !== 'process')
    .flatMap(findSourceTopics)
    .some((other) => topicKey(other) === topicKey(topic))
  if (!isJoined) return hasStateByKey ? createSplitKeyCheck(run, planned) : () => {}
  const serde = sources.map(({ key }) => key).find(canWrite)
  const isMisplaced = ({ key, partition }: InputRecord) => {
    try {
      return (
        key !== null && partitionForKey(serde?.partitionBytes?.(key) ?? key, partitionCount) !== partition
      )
    } catch {
      return false // the source reports a key that it cannot read
    }
  }
  return (records) => {
    if (records.slice(0, SAMPLE_RECORDS).some(isMisplaced))
      run.warn(
        `partitioner ${name}`,
        `The keys of ${name} are not partitioned by murmur2, so the join misses partners that are. kcat and librdkafka use another hash, unless they have the setting partitioner=murmur2_random. Write the topic with it, or repartition it before the join.`,
      )
  }
}

/** Without a join, any partitioner will do, as long as a key stays in one partition. */
function createSplitKeyCheck(run: RunContext, topic: PlannedTopic): Check {
  const partitions = partitionsOfKeys.getOrInsert(topic, new Map<string, number>())
  let readCount = 0
  return (records) => {
    const sample = records.slice(0, Math.max(SAMPLE_RECORDS, FIRST_RECORDS - readCount))
    readCount += records.length
    for (const { key, partition } of sample) {
      if (key === null || key.length > MAX_KEY_BYTES) continue
      const id = key.toString('latin1')
      if ((partitions.get(id) ?? partition) !== partition)
        return run.warn(
          `partitioner ${topic.name}`,
          `The keys of ${topic.name} occur in several partitions, so a key gets a separate result in each. This happens after partitions were added, or if writers use different partitioners. Repartition the topic first.`,
        )
      if (partitions.size < MAX_REMEMBERED_KEYS) partitions.set(id, partition)
    }
  }
}
