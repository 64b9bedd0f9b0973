/** A Streams group (KIP-1071) with one member and no internal topics, which Kafka would create in the background. */
import { streamsGroupDescribe } from '#broker/protocol/generated/streams-group-describe'
import { streamsGroupHeartbeat } from '#broker/protocol/generated/streams-group-heartbeat'
import { streamsGroupTopologyDescriptionUpdate } from '#broker/protocol/generated/streams-group-topology-description-update'
import { createTopic } from '../fixtures.ts'
import type { Theme } from '../sequence.ts'
import { createGroupActions } from './group-actions.ts'

export const streamsGroups: Theme = async (s) => {
  const topics = [await createTopic(s, 'a'), await createTopic(s, 'b')] as const
  const member = { groupId: s.name('group'), memberId: 'm1' }
  const sourceTopics = [s.mostly(topics[0].name, s.name('missing'))]
  let memberEpoch = 0
  let activeTasks: unknown = []
  const beat = async () => {
    const noTasks = { activeTasks: [], standbyTasks: [], warmupTasks: [] }
    const topology = { epoch: 0, subtopologies: [{ subtopologyId: '0', sourceTopics }] }
    const draft =
      memberEpoch <= 0
        ? {
            ...noTasks,
            memberEpoch: 0,
            rebalanceTimeoutMs: 300_000,
            processId: 'process',
            topology,
            clientTags: [],
          }
        : s.pick([
            { memberEpoch },
            { ...noTasks, memberEpoch, activeTasks },
            { memberEpoch: s.mostly(memberEpoch, -1) },
          ])
    const keep = [
      'groupId',
      'memberId',
      'subtopologies',
      'instanceId',
      ...(memberEpoch <= 0 ? ['shutdownApplication'] : []),
    ]
    const { response } = await s.ask(streamsGroupHeartbeat, { ...member, ...draft }, { keep })
    if (response?.errorCode !== 0) return
    memberEpoch = response.memberEpoch
    activeTasks = response.activeTasks ?? activeTasks
  }
  return [
    { api: streamsGroupHeartbeat, weight: 10, run: beat },
    {
      api: streamsGroupDescribe,
      weight: 3,
      run: () =>
        s.ask(streamsGroupDescribe, {
          groupIds: [member.groupId],
          includeAuthorizedOperations: s.chance(0.5),
        }),
    },
    {
      api: streamsGroupTopologyDescriptionUpdate,
      run: () => {
        const subtopologies = [{ subtopologyId: '0', nodes: [{ name: 'source', nodeType: 1, sourceTopics }] }]
        return s.ask(
          streamsGroupTopologyDescriptionUpdate,
          { ...member, topologyDescription: { subtopologies } },
          { keep: ['topologyDescription'] },
        )
      },
    },
    ...createGroupActions(s, topics, () => ({ memberId: member.memberId, epoch: memberEpoch })),
  ]
}
