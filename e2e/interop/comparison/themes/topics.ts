/** Creates, grows, describes and deletes topics. Replicas never move, because a move ends at an unknown time. */
import { alterPartitionReassignments } from '#broker/protocol/generated/alter-partition-reassignments'
import { alterReplicaLogDirs } from '#broker/protocol/generated/alter-replica-log-dirs'
import { createPartitions } from '#broker/protocol/generated/create-partitions'
import { createTopics } from '#broker/protocol/generated/create-topics'
import { deleteTopics } from '#broker/protocol/generated/delete-topics'
import { describeLogDirs } from '#broker/protocol/generated/describe-log-dirs'
import { describeTopicPartitions } from '#broker/protocol/generated/describe-topic-partitions'
import { electLeaders } from '#broker/protocol/generated/elect-leaders'
import { listPartitionReassignments } from '#broker/protocol/generated/list-partition-reassignments'
import { metadata } from '#broker/protocol/generated/metadata'
import { createTopic, PARTITION_COUNT, TIMEOUT_MS } from '../fixtures.ts'
import type { Theme } from '../sequence.ts'
import { createMetadataActions } from './metadata-actions.ts'

export const topics: Theme = async (s) => {
  const [placed, doomed] = [await createTopic(s, 'a'), await createTopic(s, 'b')]
  const { read, change } = createMetadataActions(s)
  const { brokerIds } = s.peer
  const timeoutMs = TIMEOUT_MS
  const pickNewName = () =>
    s.name(s.mostly(s.pick(['new', 'new.1']), 'new_1', 'new!', `new${'x'.repeat(250)}`))
  const pickName = () => s.pick([placed.name, doomed.name, pickNewName()])
  const pickPartitions = () => s.some(() => s.mostly(0, 1, 99))
  const pickBrokers = () => s.mostly(brokerIds, [], [9], [1, 1], [-1])
  const createNewTopic = () => ({
    name: s.mostly(pickNewName(), placed.name),
    configs: s.mostly([], [{ name: 'retention.ms', value: s.pick(['1000000', 'soon']) }]),
    ...(s.chance(0.7)
      ? { numPartitions: s.mostly(2, -1, 0, -2), replicationFactor: s.mostly(1, -1, 0, 4) }
      : {
          numPartitions: s.mostly(-1, 1),
          replicationFactor: -1,
          assignments: [{ partitionIndex: 0, brokerIds: pickBrokers() }],
        }),
  })
  const growTopic = () => ({
    name: s.pick([pickNewName(), doomed.name]),
    count: s.pick([-1, 0, 2, 3, 3, 4]),
    assignments: s.mostly(null, [{ brokerIds: pickBrokers() }]),
  })
  const create = change(
    createTopics,
    () => ({ topics: s.some(createNewTopic), timeoutMs, validateOnly: s.chance(0.2) }),
    { keep: ['numPartitions'] },
  )
  return [
    { ...create, weight: 3 },
    change(createPartitions, () => ({ topics: s.some(growTopic), timeoutMs, validateOnly: s.chance(0.2) }), {
      keep: ['count'],
    }),
    // An existing topic is never created automatically, which would happen in the background.
    read(
      metadata,
      () => ({
        topics: s.some(() =>
          s.chance(0.7)
            ? { name: s.pick([placed.name, s.name('new!')]) }
            : { name: null, topicId: placed.topicId },
        ),
        allowAutoTopicCreation: s.chance(0.5),
        includeTopicAuthorizedOperations: s.chance(0.5),
        includeClusterAuthorizedOperations: s.chance(0.5),
      }),
      { keep: ['topics'] },
    ),
    read(
      describeTopicPartitions,
      () => ({
        topics: s.some(() => ({ name: pickName() })),
        responsePartitionLimit: s.mostly(100, 1, 3),
        cursor: s.mostly(null, { topicName: placed.name, partitionIndex: 1 }),
      }),
      { keep: ['topics'] },
    ),
    read(
      electLeaders,
      () => ({
        electionType: s.below(2),
        topicPartitions: [{ topic: placed.name, partitions: pickPartitions() }],
        timeoutMs,
      }),
      { keep: ['topicPartitions'] },
    ),
    change(
      alterPartitionReassignments,
      () => {
        const partitions = [
          { partitionIndex: s.mostly(0, PARTITION_COUNT), replicas: s.mostly(pickBrokers(), null) },
        ]
        return {
          topics: [{ name: placed.name, partitions }],
          allowReplicationFactorChange: s.chance(0.5),
          timeoutMs,
        }
      },
      { keep: ['replicas', 'partitionIndex'] },
    ),
    read(listPartitionReassignments, () => ({
      topics: [{ name: pickName(), partitionIndexes: pickPartitions() }],
      timeoutMs,
    })),
    read(describeLogDirs, () => ({ topics: [{ topic: placed.name, partitions: pickPartitions() }] }), {
      keep: ['topics'],
    }),
    read(alterReplicaLogDirs, () => ({
      dirs: [{ path: 'no-such-directory', topics: [{ name: placed.name, partitions: pickPartitions() }] }],
    })),
    change(deleteTopics, () => {
      const topicNames = s.some(() => s.mostly(pickNewName(), doomed.name))
      const topics = topicNames.map((name) =>
        name === doomed.name ? s.pick([{ name }, { name: null, topicId: doomed.topicId }, doomed]) : { name },
      )
      return { topicNames, topics, timeoutMs }
    }),
  ]
}
