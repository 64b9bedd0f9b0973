import { partitionKey } from '../../base/index.ts'
import { decodeConsumerAssignment, encodeConsumerAssignment, KafkaError } from '../../protocol/index.ts'
import type { TopicPartition } from '../client-types.ts'
import { type Assignment, type Assignor, type GroupMember, toPartitions } from './assignor.ts'
import { assignStickily } from './cooperative-sticky.ts'

/** The options of `createTaskAssignor`. All members of a group must use the same `coPartitionedTopics`. */
export interface TaskAssignorOptions {
  /** Disjoint sets of topics. The partitions with the same number in the topics of one set form a task. */
  readonly coPartitionedTopics: readonly (readonly string[])[]
  /** Returns the partitions for which this member has local state, such as a checkpoint. Called before each join. */
  readonly partitionsWithState?: () => readonly TopicPartition[]
}

/**
 * Creates a cooperative assignor for stateful processing. It keeps the partitions of a task together and balances the
 * number of tasks. A task stays with its owner, or else goes to a member that has its state.
 * @throws KafkaError INVALID_CONFIG if a topic is in several sets.
 */
export function createTaskAssignor({
  coPartitionedTopics,
  partitionsWithState,
}: TaskAssignorOptions): Assignor {
  // The first topic of a set stands for the whole set.
  const setByTopic = new Map(coPartitionedTopics.flatMap((topics) => topics.map((topic) => [topic, topics])))
  if (setByTopic.size < coPartitionedTopics.flat().length)
    throw new KafkaError('INVALID_CONFIG', 'A topic occurs more than once in coPartitionedTopics')
  const setOf = (topic: string) => setByTopic.get(topic) ?? [topic]
  const taskTopicOf = (topic: string) => setOf(topic)[0] ?? topic
  const toTasks = (partitions: readonly TopicPartition[]): Assignment => {
    const tasks = new Map<string, Set<number>>()
    for (const { topic, partition } of partitions)
      tasks.set(taskTopicOf(topic), (tasks.get(taskTopicOf(topic)) ?? new Set<number>()).add(partition))
    return new Map([...tasks].map(([topic, numbers]) => [topic, [...numbers]]))
  }
  return {
    name: 'loupe-tasks',
    isCooperative: true,
    // The user data has the format of an assignment, which starts with a version.
    subscriptionUserData() {
      const tasks = [...toTasks(partitionsWithState?.() ?? [])]
      return encodeConsumerAssignment(
        { assignedPartitions: tasks.map(([topic, partitions]) => ({ topic, partitions })) },
        0,
      )
    },
    assign(members, partitionCounts) {
      const taskCounts = new Map<string, number>()
      for (const [topic, count] of partitionCounts)
        taskCounts.set(taskTopicOf(topic), Math.max(count, taskCounts.get(taskTopicOf(topic)) ?? 0))
      const taskMembers = members.map((member) => ({
        ...member,
        topics: member.topics.filter((topic) => setOf(topic).every((name) => member.topics.includes(name))),
        ownedPartitions: toTasks(toPartitions(member.ownedPartitions ?? new Map())),
      }))
      const stateByMemberId = new Map(members.map((member) => [member.memberId, readTasksWithState(member)]))
      const tasksByMemberId = assignStickily(
        taskMembers,
        taskCounts,
        ({ memberId }, key) => stateByMemberId.get(memberId)?.has(key) === true,
      )
      const expandTask = ([taskTopic, numbers]: [string, readonly number[]]) =>
        setOf(taskTopic).map(
          (topic) => [topic, numbers.filter((number) => number < (partitionCounts.get(topic) ?? 0))] as const,
        )
      return new Map(
        [...tasksByMemberId].map(([memberId, tasks]) => [memberId, new Map([...tasks].flatMap(expandTask))]),
      )
    },
  }
}

function readTasksWithState({ userData = null }: GroupMember): Set<string> {
  const tasks = userData === null ? [] : decodeConsumerAssignment(userData).assignedPartitions
  return new Set(
    tasks.flatMap(({ topic, partitions }) =>
      partitions.map((partition) => partitionKey({ topic, partition })),
    ),
  )
}
