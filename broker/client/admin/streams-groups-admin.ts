/** Describes Streams groups (KIP-1071). Their offsets are read and changed like those of consumer groups. */

import {
  type StreamsGroupDescribeResponseGroup as DescribedGroup,
  streamsGroupDescribe,
  type StreamsGroupDescribeResponseTaskIds as TaskIds,
} from '../../protocol/generated/streams-group-describe.ts'
import { streamsGroupHeartbeat } from '../../protocol/generated/streams-group-heartbeat.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { ClusterMetadata } from '../client-types.ts'
import { errorFromCode } from '../failures.ts'
import { toAuthorizedOperations } from '../metadata-cache.ts'
import type { GroupAssignment, GroupDescription } from './admin.ts'
import type { Subtopology } from './streams-types.ts'

interface Coordinator {
  readonly broker: number
  readonly scope: CallScope
}

/** Skips ids that do not belong to a Streams group. Rejects with UNSUPPORTED_VERSION before Kafka 4.2. */
export async function describeStreamsGroups(
  core: ClientCore,
  groupIds: readonly string[],
  coordinator: Coordinator,
): Promise<ReadonlyMap<string, GroupDescription | KafkaError>> {
  const { groups } = await core.request(
    streamsGroupDescribe,
    () => ({
      groupIds,
      includeAuthorizedOperations: core.includesAuthorizedOperations,
      includeTopologyDescription: true,
    }),
    coordinator,
  )
  const topics = [...new Set(groups.flatMap(toSubtopologies).flatMap(inputsOf))]
  const metadata = await core.metadata({ topics, fresh: topics.length > 0 }, coordinator.scope)
  const outcomeById = new Map<string, GroupDescription | KafkaError>()
  for (const group of groups) {
    const error = errorFromCode(group.errorCode, group.errorMessage, 'Describe')
    if (error?.errorName === 'GROUP_ID_NOT_FOUND' || error?.errorName === 'UNSUPPORTED_VERSION') continue
    outcomeById.set(group.groupId, error ?? toDescription(group, metadata, coordinator.broker))
  }
  return outcomeById
}

/** Leaves in the member's name, because LeaveGroup does not know Streams groups. False if there is no such member. */
export async function removeStreamsMember(
  core: ClientCore,
  member: { readonly groupId: string; readonly memberId: string },
  coordinator: Coordinator,
): Promise<boolean> {
  try {
    const request = { ...member, memberEpoch: -1, endpointInformationEpoch: 0 }
    return (await core.request(streamsGroupHeartbeat, () => request, coordinator)).errorCode === 0
  } catch (error) {
    if (error instanceof KafkaError && error.errorName === 'UNSUPPORTED_VERSION') return false
    throw error
  }
}

function toDescription(
  group: DescribedGroup,
  metadata: ClusterMetadata,
  coordinatorId: number,
): GroupDescription {
  const { groupId, groupEpoch, assignmentEpoch } = group
  const subtopologies = toSubtopologies(group)
  const inputsById = new Map(subtopologies.map((each) => [each.id, inputsOf(each)]))
  const countPartitions = (topic: string) => metadata.topics.get(topic)?.partitions.length ?? 0
  // A subtopology has as many tasks as its largest input has partitions.
  const toAssignment = (tasks: readonly TaskIds[]): GroupAssignment =>
    tasks
      .flatMap(({ subtopologyId, partitions }) =>
        (inputsById.get(subtopologyId) ?? []).map((topic) => ({
          topic,
          partitions: partitions.filter((partition) => partition < countPartitions(topic)),
        })),
      )
      .filter(({ partitions }) => partitions.length > 0)
  return {
    groupId,
    error: null,
    kind: 'streams',
    ...toAuthorizedOperations(group.authorizedOperations),
    state: group.groupState,
    protocolType: 'streams',
    protocolName: group.assignorName ?? '',
    coordinatorId,
    epochs: { groupEpoch, assignmentEpoch },
    topology: {
      subtopologies,
      globalTopics:
        group.topologyDescription?.globalStores.flatMap(({ source }) => source.sourceTopics) ?? [],
      missingTopics: subtopologies
        .flatMap(({ sourceTopics }) => sourceTopics)
        .filter((topic) => countPartitions(topic) === 0),
    },
    members: group.members.map(
      ({ memberId, instanceId, clientId, clientHost, assignment, userEndpoint, ...member }) => {
        const target = toAssignment(member.targetAssignment.activeTasks)
        return {
          memberId,
          instanceId,
          clientId,
          clientHost,
          assignment: toAssignment(assignment.activeTasks),
          modern: {
            memberEpoch: member.memberEpoch,
            targetAssignment: target,
            isClassic: member.isClassic,
            subscribedTopics: subtopologies.flatMap(inputsOf),
            subscribedRegex: null,
          },
          tasks: {
            processId: member.processId,
            endpoint: userEndpoint && `${userEndpoint.host}:${userEndpoint.port}`,
            active: toTaskNames(assignment.activeTasks),
            standby: toTaskNames(assignment.standbyTasks),
            warmup: toTaskNames(assignment.warmupTasks),
          },
        }
      },
    ),
  }
}

function toSubtopologies({ groupId, topology, topologyDescription }: DescribedGroup): Subtopology[] {
  return (topology?.subtopologies ?? [])
    .map(({ subtopologyId: id, sourceTopics, repartitionSinkTopics, ...rest }) => {
      // A description names a repartition topic without the application id.
      const sinkTopics = topologyDescription?.subtopologies
        .find(({ subtopologyId }) => subtopologyId === id)
        ?.nodes.flatMap(({ sinkTopic }) => sinkTopic ?? [])
        .filter(
          (topic) => !repartitionSinkTopics.some((name) => name === topic || name === `${groupId}-${topic}`),
        )
      return {
        id,
        sourceTopics: [...sourceTopics],
        repartitionSourceTopics: rest.repartitionSourceTopics.map(({ name }) => name),
        repartitionSinkTopics: [...repartitionSinkTopics],
        // An optimized table restores its state from its source topic, and never writes to it.
        changelogTopics: rest.stateChangelogTopics
          .map(({ name }) => name)
          .filter((name) => !sourceTopics.includes(name)),
        sinkTopics: sinkTopics === undefined ? null : [...new Set(sinkTopics)],
      }
    })
    .sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }))
}

function inputsOf({ sourceTopics, repartitionSourceTopics }: Subtopology): string[] {
  return [...sourceTopics, ...repartitionSourceTopics]
}

function toTaskNames(tasks: readonly TaskIds[]): string[] {
  return tasks.flatMap(({ subtopologyId, partitions }) =>
    partitions.map((partition) => `${subtopologyId}_${partition}`),
  )
}
