import { partitionForKey } from '../../../client/index.ts'
import { canWrite } from '../dsl/graph.ts'
import type { InputRecord } from '../task/input-record.ts'
import { topicKey } from '../task/task.ts'
import type { TaskInput } from '../task/task-input.ts'
import type { RunContext } from './runner-types.ts'
import type { PlannedTopic } from './topic-plan.ts'

/** Another hash misplaces at least every second key, so a few keys of each read find it. */
const SAMPLE_RECORDS = 8

/** Returns a function that warns if the keys of a joined topic are not where Java's partitioner puts them. */
export function createPartitionerCheck(
  run: RunContext,
  { topic, sources }: TaskInput,
  { name, partitionCount }: PlannedTopic,
): (records: readonly InputRecord[]) => void {
  const isJoined = run.layout.coPartitionedTopics.some(
    (topics) => topics.length > 1 && topics.some((other) => topicKey(other) === topicKey(topic)),
  )
  if (!isJoined || topic.isInternal) return () => {}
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
        name,
        `The keys of ${name} are not partitioned by murmur2, so the join misses partners that are. kcat and librdkafka use another hash, unless they have the setting partitioner=murmur2_random. Write the topic with it, or repartition it before the join.`,
      )
  }
}
