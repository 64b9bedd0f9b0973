/** Handles the heartbeats and descriptions of Streams groups. */

import type {
  StreamsGroupHeartbeatRequest,
  StreamsGroupHeartbeatResponseInput,
} from '../../../protocol/generated/streams-group-heartbeat.ts'
import type { StreamsGroupTopologyDescriptionUpdateRequest as DescriptionRequest } from '../../../protocol/generated/streams-group-topology-description-update.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { ClassicGroups } from '../classic/classic-groups.ts'
import { STATIC_LEAVE_EPOCH } from '../consumer/member.ts'
import { MAX_MEMBER_METADATA_BYTES } from '../limits.ts'
import { AssignmentInterval } from '../modern/assignment-interval.ts'
import { checkGroupSize, type GroupClient, JOIN_EPOCH, unknownMemberError } from '../modern/membership.ts'
import { hashOfTopics } from '../modern/topics.ts'
import { checkReportedTasks, checkSender } from './check-heartbeat.ts'
import { decideHeartbeat, decideLeave, decideStaticLeave } from './decide-heartbeat.ts'
import { listEndpoints } from './list-endpoints.ts'
import { NO_TOPOLOGY, StreamsGroup } from './streams-group.ts'
import type { StreamsGroups } from './streams-groups.ts'
import { areSameTasks, fromLists, toLists } from './tasks.ts'
import { planTopology, STATUS, type Status, type Topology, type TopologyPlan, topicsOf } from './topology.ts'

/** The fields that every heartbeat response has. */
export const BASE_RESPONSE = {
  errorCode: 0,
  memberId: '',
  memberEpoch: 0,
  status: [],
  heartbeatIntervalMs: 0,
  taskOffsetIntervalMs: 0,
  endpointInformationEpoch: 0,
} as const

/** The caller creates the topics, with the permissions of the member. */
export interface HeartbeatResult extends Pick<TopologyPlan, 'topicsToCreate'> {
  readonly response: StreamsGroupHeartbeatResponseInput
}

/** What a new coordinator computes again, or gets again from the members. */
interface TransientState {
  topics?: {
    readonly topology: Topology
    readonly metadataOffset: number
    readonly plan: TopologyPlan
    readonly metadataHash: number
  }
  delayEndMs: number
  /** The member that has asked all members to stop. */
  shutdownMemberId: string | null
  description: DescriptionRequest['topologyDescription'] | null
  needsDescription: boolean
  readonly offsetsByMember: Map<string, Pick<StreamsGroupHeartbeatRequest, 'taskOffsets' | 'taskEndOffsets'>>
}

/** Handles the requests to the Streams groups of one shard. Its methods throw KafkaError. */
export class StreamsRequestHandler {
  readonly #groups: StreamsGroups
  readonly #interval: AssignmentInterval
  readonly #classicGroups: ClassicGroups
  readonly #states = new WeakMap<StreamsGroup, TransientState>()

  constructor(groups: StreamsGroups, classicGroups: ClassicGroups) {
    this.#groups = groups
    this.#interval = new AssignmentInterval(groups.context, 'streams')
    this.#classicGroups = classicGroups
  }

  /** The request must have passed `checkHeartbeat`. */
  async heartbeat(request: StreamsGroupHeartbeatRequest, client: GroupClient): Promise<HeartbeatResult> {
    const { groupId, memberId, memberEpoch } = request
    const { context } = this.#groups
    const holder = context.groupsContaining(groupId)
    // An application that has stopped can change its protocol, and keeps its offsets.
    const replacesClassic = holder === this.#classicGroups && holder.isUnused(groupId)
    const original =
      memberEpoch === JOIN_EPOCH && (holder === undefined || replacesClassic)
        ? new StreamsGroup(groupId)
        : this.#require(groupId)
    checkSender(original, request)
    checkGroupSize(original.members, original.findInstance(request.instanceId) ?? memberId, {
      kind: 'streams',
      maxSize: context.settings().streamsMaxSize,
    })
    const state = this.#noteHeartbeat(original, request)
    if (memberEpoch < JOIN_EPOCH) return this.#leave(original, request)

    const settings = context.groupSettings(groupId)
    const topology = original.topology === NO_TOPOLOGY ? (request.topology ?? NO_TOPOLOGY) : original.topology
    const { plan, metadataHash } = this.#readTopics(state, topology)
    checkReportedTasks(request, topology, plan)
    const awaitsMembers = context.clock.monotonicMs() < state.delayEndMs
    const { records, group } = decideHeartbeat(original, request, {
      client,
      plan,
      metadataHash,
      isDelayed: awaitsMembers || this.#interval.isRunning(original),
      standbyCount: settings.streamsStandbyCount,
    })
    const isDelayed = awaitsMembers || group.metadata.epoch > group.targetEpoch
    const tags = group.members.get(memberId)?.clientTags ?? []
    const missingTags = settings.streamsRequiredTags.filter((tag) => !tags.some(({ key }) => key === tag))
    const progress = group.progressOf(memberId)
    const hasAdvanced = progress !== original.progressOf(memberId)
    // Kafka sends tasks only when they change. Loupe also corrects a wrong report, which follows a lost response.
    const needsTasks =
      memberEpoch === JOIN_EPOCH ||
      !areSameTasks(progress.assigned, original.progressOf(memberId).assigned) ||
      (request.activeTasks !== null && !areSameTasks(progress.assigned, fromLists(request)))
    const pendingCommit = context.write([
      ...(replacesClassic ? holder.decideRemoval(groupId) : []),
      ...records,
    ])
    const storedGroup = this.#groups.find(groupId)
    if (storedGroup !== undefined) {
      this.#states.set(storedGroup, state)
      this.#interval.noteRecords(storedGroup, records)
      if (replacesClassic) this.#classicGroups.removeConverted(groupId)
      this.#groups.renewTimers({ groupId, memberId }, hasAdvanced)
    }
    await pendingCommit

    const { endpoints, epoch } = listEndpoints(group, plan)
    const isStale = group.members.get(memberId)?.topologyEpoch !== group.topology.epoch
    const response = {
      ...BASE_RESPONSE,
      acceptableRecoveryLag: settings.streamsRecoveryLag,
      taskOffsetIntervalMs: settings.streamsTaskOffsetIntervalMs,
      memberId,
      memberEpoch: progress.memberEpoch,
      heartbeatIntervalMs: settings.streamsHeartbeatIntervalMs,
      status: listStatuses(plan, state, { isStale, isDelayed, missingTags }),
      ...(needsTasks && toLists(progress.assigned)),
      topologyDescriptionRequired: state.needsDescription && !isStale,
      endpointInformationEpoch: epoch,
      partitionsByUserEndpoint: epoch === request.endpointInformationEpoch ? null : endpoints,
    }
    return { response, topicsToCreate: plan.topicsToCreate }
  }

  /** Keeps the steps of the topology in memory (KIP-1331). */
  setDescription({ groupId, memberId, topologyEpoch, topologyDescription }: DescriptionRequest): void {
    if (memberId.trim() === '') throw new KafkaError('INVALID_REQUEST', 'The member id is empty.')
    const group = this.#require(groupId)
    if (!group.members.has(memberId)) throw unknownMemberError(groupId, memberId)
    if (topologyEpoch !== group.topology.epoch)
      throw new KafkaError(
        'INVALID_REQUEST',
        `The topology has the epoch ${group.topology.epoch}, not ${topologyEpoch}.`,
      )
    const state = this.#stateOf(group)
    state.needsDescription = false
    if (JSON.stringify(topologyDescription).length > MAX_MEMBER_METADATA_BYTES)
      throw new KafkaError(
        'STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED',
        `The description exceeds ${MAX_MEMBER_METADATA_BYTES} bytes.`,
      )
    state.description = topologyDescription
  }

  describe(groupId: string) {
    const group = this.#require(groupId)
    const state = this.#stateOf(group)
    const { partitionCounts } = this.#readTopics(state, group.topology).plan
    const withSize = <Topic extends { name: string; partitions: number }>(topic: Topic) => ({
      ...topic,
      partitions: partitionCounts.get(topic.name) ?? topic.partitions,
    })
    return {
      errorCode: 0,
      groupId,
      groupState: group.state,
      groupEpoch: group.metadata.epoch,
      assignmentEpoch: group.targetEpoch,
      assignorName: 'sticky',
      topology: {
        epoch: group.topology.epoch,
        subtopologies: group.topology.subtopologies.map((part) => ({
          ...part,
          stateChangelogTopics: part.stateChangelogTopics.map(withSize),
          repartitionSourceTopics: part.repartitionSourceTopics.map(withSize),
        })),
      },
      topologyDescription: state.description,
      members: [...group.members].map(([memberId, member]) => ({
        ...member,
        memberId,
        memberEpoch: group.progressOf(memberId).memberEpoch,
        taskOffsets: state.offsetsByMember.get(memberId)?.taskOffsets ?? [],
        taskEndOffsets: state.offsetsByMember.get(memberId)?.taskEndOffsets ?? [],
        assignment: toLists(group.progressOf(memberId).assigned),
        targetAssignment: toLists(group.targetOf(memberId)),
        isClassic: false,
      })),
    }
  }

  async #leave(
    group: StreamsGroup,
    { groupId, memberId, memberEpoch }: StreamsGroupHeartbeatRequest,
  ): Promise<HeartbeatResult> {
    const decide = memberEpoch === STATIC_LEAVE_EPOCH ? decideStaticLeave : decideLeave
    const pendingCommit = this.#groups.context.write(decide(group, memberId))
    this.#groups.renewTimers({ groupId, memberId })
    await pendingCommit
    return { response: { ...BASE_RESPONSE, memberId, memberEpoch }, topicsToCreate: [] }
  }

  #noteHeartbeat(
    group: StreamsGroup,
    { groupId, memberId, ...request }: StreamsGroupHeartbeatRequest,
  ): TransientState {
    const { clock, groupSettings } = this.#groups.context
    const state = this.#stateOf(group)
    if (group.members.size === 0)
      state.delayEndMs = clock.monotonicMs() + groupSettings(groupId).streamsInitialDelayMs
    if (request.memberEpoch === JOIN_EPOCH) {
      // A new version of the application can have other steps and outputs with the same topology.
      state.needsDescription = true
      const hasStopped = [...group.members.keys()].every(
        (id) => group.progressOf(id).memberEpoch === STATIC_LEAVE_EPOCH,
      )
      if (hasStopped) state.shutdownMemberId = null
      for (const id of state.offsetsByMember.keys())
        if (!group.members.has(id)) state.offsetsByMember.delete(id)
    }
    if (request.shutdownApplication) state.shutdownMemberId ??= memberId
    const known = state.offsetsByMember.get(memberId)
    state.offsetsByMember.set(memberId, {
      taskOffsets: request.taskOffsets ?? known?.taskOffsets ?? null,
      taskEndOffsets: request.taskEndOffsets ?? known?.taskEndOffsets ?? null,
    })
    return state
  }

  #readTopics(state: TransientState, topology: Topology) {
    const { image } = this.#groups.context
    if (state.topics?.metadataOffset !== image.lastOffset || state.topics.topology !== topology)
      state.topics = {
        topology,
        metadataOffset: image.lastOffset,
        plan: planTopology(topology, (topic) => image.topics.get(topic)?.partitions.length),
        metadataHash: hashOfTopics(topicsOf(topology.subtopologies), image),
      }
    return state.topics
  }

  #stateOf(group: StreamsGroup): TransientState {
    const state = this.#states.get(group) ?? {
      delayEndMs: -Infinity,
      shutdownMemberId: null,
      description: null,
      needsDescription: true,
      offsetsByMember: new Map(),
    }
    this.#states.set(group, state)
    return state
  }

  #require(groupId: string): StreamsGroup {
    const group = this.#groups.find(groupId)
    if (group !== undefined) return group
    const isOtherType = this.#groups.context.groupsContaining(groupId) !== undefined
    throw new KafkaError(
      'GROUP_ID_NOT_FOUND',
      `Group ${groupId} ${isOtherType ? 'is not a streams group' : 'not found'}.`,
    )
  }
}

function listStatuses(
  { problem }: TopologyPlan,
  { shutdownMemberId }: TransientState,
  {
    isStale,
    isDelayed,
    missingTags,
  }: Record<'isStale' | 'isDelayed', boolean> & { readonly missingTags: readonly string[] },
): Status[] {
  const statuses = problem === null ? [] : [problem]
  if (isStale)
    statuses.push({ statusCode: STATUS.staleTopology, statusDetail: 'The group has a newer topology.' })
  if (isDelayed)
    statuses.push({
      statusCode: STATUS.assignmentDelayed,
      statusDetail: 'The coordinator waits for more members before it assigns tasks.',
    })
  if (shutdownMemberId !== null)
    statuses.push({
      statusCode: STATUS.shutdown,
      statusDetail: `The member ${shutdownMemberId} has asked the application to stop.`,
    })
  if (missingTags.length > 0)
    statuses.push({
      statusCode: STATUS.missingClientTags,
      statusDetail: `The member lacks the client tags ${missingTags.join(', ')}.`,
    })
  return statuses
}
