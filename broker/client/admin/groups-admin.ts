/** Lists, describes and deletes groups. */

import {
  type ConsumerGroupDescribeResponseAssignment,
  type ConsumerGroupDescribeResponseGroup,
  consumerGroupDescribe,
} from '../../protocol/generated/consumer-group-describe.ts'
import { deleteGroups as deleteGroupsApi } from '../../protocol/generated/delete-groups.ts'
import {
  type DescribeGroupsResponseGroup,
  describeGroups as describeGroupsApi,
} from '../../protocol/generated/describe-groups.ts'
import { leaveGroup } from '../../protocol/generated/leave-group.ts'
import { listGroups as listGroupsApi } from '../../protocol/generated/list-groups.ts'
import { decodeConsumerAssignment, decodeSubscribedTopics, KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import { toAuthorizedOperations } from '../metadata-cache.ts'
import { maxAttemptsForError, withRetries } from '../retry.ts'
import { coordinatorHandlers, sendItems } from '../send-items.ts'
import type { GroupAssignment, GroupDescription, GroupListing, GroupMemberDescription } from './admin.ts'
import { describeShareGroups } from './share-groups-admin.ts'
import { describeStreamsGroups, removeStreamsMember } from './streams-groups-admin.ts'

const CONSUMER_PROTOCOL = 'consumer'

/** State of a group that does not exist. */
const DEAD_STATE = 'Dead'

/** First DescribeGroups version that reports the authorized operations. */
const FIRST_VERSION_WITH_OPERATIONS = 3

/** First LeaveGroup version with a list of members (KIP-345). */
const FIRST_VERSION_WITH_MEMBER_LIST = 3

/** The `memberType` of a member that uses the classic protocol (ConsumerGroupDescribe v1). */
const CLASSIC_MEMBER_TYPE = 0

/** Returns the groups of all brokers, and an error for each broker that failed. */
export async function listGroups(core: ClientCore, scope: CallScope): Promise<GroupListing> {
  const { brokers } = await core.metadata({ topics: [], fresh: true }, scope)
  const listings = await Promise.all(
    brokers.map(async ({ brokerId }) => {
      const isSlow = () => core.monitor?.troubleOf(brokerId)?.kind === 'slow'
      const wasSlow = isSlow()
      try {
        const response = await withRetries(core.runtime, scope, {
          // A listing that has waited until the broker was found to be slow does not start over. The next listing waits.
          attemptLimit: (error) => (!wasSlow && isSlow() ? 1 : maxAttemptsForError(error)),
          attempt: async () => {
            const response = await core.request(
              listGroupsApi,
              () => ({ statesFilter: [], typesFilter: [] }),
              {
                broker: brokerId,
                scope,
              },
            )
            // Treat COORDINATOR_NOT_AVAILABLE as an empty list.
            if (errorFromCode(response.errorCode)?.errorName !== 'COORDINATOR_NOT_AVAILABLE')
              throwIfError(response.errorCode)
            return response
          },
        })
        for (const { groupId } of response.groups) core.coordinators.remember(groupId, brokerId)
        return { brokerId, groups: response.groups }
      } catch (error) {
        scope.signal.throwIfAborted()
        if (!(error instanceof KafkaError)) throw error
        return { brokerId, error }
      }
    }),
  )
  const failedBrokers = listings.flatMap(({ brokerId, error }) =>
    error === undefined ? [] : [{ brokerId, error }],
  )
  return {
    groups: listings.flatMap(({ brokerId, groups = [] }) =>
      groups.map((group) => ({
        groupId: group.groupId,
        state: group.groupState,
        protocolType: group.protocolType,
        groupType: group.groupType,
        coordinatorId: brokerId,
      })),
    ),
    failedBrokers,
  }
}

/** Describes groups of any type. Returns one result per group, in the requested order. */
export async function describeGroups(
  core: ClientCore,
  groupIds: readonly string[],
  scope: CallScope,
): Promise<GroupDescription[]> {
  const handlers = coordinatorHandlers<GroupDescription>(core, scope, async (broker, batchGroupIds) => {
    const response = await core.request(
      describeGroupsApi,
      (version) => ({
        groups: batchGroupIds,
        includeAuthorizedOperations:
          core.includesAuthorizedOperations && version >= FIRST_VERSION_WITH_OPERATIONS,
      }),
      {
        broker,
        scope,
      },
    )
    let outcomeById: ReadonlyMap<string, GroupDescription | KafkaError> = new Map(
      response.groups.map((group) => [
        group.groupId,
        errorFromCode(group.errorCode, group.errorMessage, 'Describe') ??
          toClassicGroupDescription(group, broker),
      ]),
    )
    // The rare types share a round trip.
    for (const describers of [
      [describeConsumerGroups],
      [describeShareGroups, describeStreamsGroups],
      [errorsForUnsupportedGroups],
    ]) {
      const remainingIds = [...outcomeById]
        .filter(([, outcome]) => mightNotBeClassic(outcome))
        .map(([groupId]) => groupId)
      if (remainingIds.length === 0) break
      const found = await Promise.all(
        describers.map((describe) => emptyIfUnsupported(describe(core, remainingIds, { broker, scope }))),
      )
      // The first describer that has found a group wins.
      outcomeById = new Map([...outcomeById, ...found.toReversed().flatMap((outcomes) => [...outcomes])])
    }
    return outcomeById
  })
  const outcomes = await sendItems(core, scope, { items: groupIds, handlers })
  return [...outcomes].map(([groupId, outcome]) =>
    outcome instanceof KafkaError
      ? {
          groupId,
          error: outcome,
          kind: 'classic',
          state: '',
          protocolType: '',
          protocolName: '',
          coordinatorId: -1,
          epochs: null,
          members: [],
        }
      : outcome,
  )
}

/**
 * For a group that is not classic, DescribeGroups v6 and later return GROUP_ID_NOT_FOUND. Older versions return the
 * state `Dead`.
 */
function mightNotBeClassic(outcome: GroupDescription | KafkaError): boolean {
  return outcome instanceof KafkaError
    ? outcome.errorName === 'GROUP_ID_NOT_FOUND'
    : outcome.state === DEAD_STATE && outcome.members.length === 0
}

/** Returns the result of `request`, or an empty map if the broker does not support the API. */
async function emptyIfUnsupported(
  request: Promise<ReadonlyMap<string, GroupDescription | KafkaError>>,
): Promise<ReadonlyMap<string, GroupDescription | KafkaError>> {
  try {
    return await request
  } catch (error) {
    if (!(error instanceof KafkaError) || error.errorName !== 'UNSUPPORTED_VERSION') throw error
    return new Map()
  }
}

/** Describes the groups that use the consumer protocol (KIP-848). */
async function describeConsumerGroups(
  core: ClientCore,
  groupIds: readonly string[],
  requestOptions: { readonly broker: number; readonly scope: CallScope },
): Promise<ReadonlyMap<string, GroupDescription | KafkaError>> {
  const { groups } = await core.request(
    consumerGroupDescribe,
    () => ({ groupIds, includeAuthorizedOperations: core.includesAuthorizedOperations }),
    requestOptions,
  )
  const outcomeById = new Map<string, GroupDescription | KafkaError>()
  for (const group of groups) {
    const error = errorFromCode(group.errorCode, group.errorMessage, 'Describe')
    // A cluster on which the protocol is turned off has no such group.
    if (error?.errorName === 'GROUP_ID_NOT_FOUND' || error?.errorName === 'UNSUPPORTED_VERSION') continue
    outcomeById.set(group.groupId, error ?? toConsumerGroupDescription(group, requestOptions.broker))
  }
  return outcomeById
}

/**
 * Returns an UNSUPPORTED_VERSION error for each of `groupIds` that ListGroups reports as a non-classic group. The
 * caller must pass only groups that none of the describe APIs found.
 */
async function errorsForUnsupportedGroups(
  core: ClientCore,
  groupIds: readonly string[],
  requestOptions: { readonly broker: number; readonly scope: CallScope },
): Promise<ReadonlyMap<string, KafkaError>> {
  const { groups } = await core.request(
    listGroupsApi,
    () => ({ statesFilter: [], typesFilter: [] }),
    requestOptions,
  )
  const requestedGroupIds = new Set(groupIds)
  return new Map(
    groups
      .filter(({ groupId, groupType }) => requestedGroupIds.has(groupId) && isNotClassic(groupType))
      .map(({ groupId, groupType }) => [
        groupId,
        new KafkaError('UNSUPPORTED_VERSION', unsupportedGroupMessage(groupType.toLowerCase())),
      ]),
  )
}

function isNotClassic(groupType: string): boolean {
  return groupType !== '' && groupType.toLowerCase() !== 'classic'
}

function unsupportedGroupMessage(kind: string): string {
  return kind === 'share'
    ? 'This is a share group. Only Kafka 4.1 and later can describe share groups'
    : `Groups of the type "${kind}" can be listed but not described`
}

/** Deletes groups. Returns one result per group, in the requested order. */
export async function deleteGroups(
  core: ClientCore,
  groupIds: readonly string[],
  scope: CallScope,
): Promise<{ readonly groupId: string; readonly error: KafkaError | null }[]> {
  const handlers = coordinatorHandlers<null>(core, scope, async (broker, batchGroupIds) => {
    const response = await core.request(deleteGroupsApi, () => ({ groupsNames: batchGroupIds }), {
      broker,
      scope,
    })
    return new Map(
      response.results.map((row) => [row.groupId, errorFromCode(row.errorCode, row.errorMessage, 'Delete')]),
    )
  })
  const outcomes = await sendItems(core, scope, { items: groupIds, handlers })
  return [...outcomes].map(([groupId, error]) => ({ groupId, error }))
}

/** Removes a member from a group. A static member is identified by its instance id. */
export async function removeGroupMember(
  core: ClientCore,
  change: {
    readonly groupId: string
    readonly member: Pick<GroupMemberDescription, 'memberId' | 'instanceId'>
  },
  scope: CallScope,
): Promise<void> {
  const { groupId, member } = change
  await core.coordinators.withCoordinator(groupId, scope, async (broker) => {
    const response = await core.request(
      leaveGroup,
      (version) =>
        version < FIRST_VERSION_WITH_MEMBER_LIST
          ? { groupId, memberId: member.memberId }
          : { groupId, members: [{ memberId: member.memberId, groupInstanceId: member.instanceId }] },
      { broker, scope },
    )
    const isUnknown = [response, ...response.members].some(
      ({ errorCode }) => errorFromCode(errorCode)?.errorName === 'UNKNOWN_MEMBER_ID',
    )
    if (
      isUnknown &&
      (await removeStreamsMember(core, { groupId, memberId: member.memberId }, { broker, scope }))
    )
      return
    throwIfError(response.errorCode, null, 'Read')
    for (const { errorCode } of response.members) throwIfError(errorCode)
  })
}

function toClassicGroupDescription(
  group: DescribeGroupsResponseGroup,
  coordinatorId: number,
): GroupDescription {
  return {
    groupId: group.groupId,
    error: null,
    kind: 'classic',
    ...toAuthorizedOperations(group.authorizedOperations),
    state: group.groupState,
    protocolType: group.protocolType,
    protocolName: group.protocolData,
    coordinatorId,
    epochs: null,
    members: group.members.map((member) => ({
      memberId: member.memberId,
      instanceId: member.groupInstanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      assignment:
        group.protocolType === CONSUMER_PROTOCOL ? decodeMemberAssignment(member.memberAssignment) : [],
      ...(group.protocolType === CONSUMER_PROTOCOL && decodeMemberSubscription(member.memberMetadata)),
      modern: null,
    })),
  }
}

function toConsumerGroupDescription(
  group: ConsumerGroupDescribeResponseGroup,
  coordinatorId: number,
): GroupDescription {
  const { groupEpoch, assignmentEpoch } = group
  return {
    groupId: group.groupId,
    error: null,
    kind: 'consumer',
    ...toAuthorizedOperations(group.authorizedOperations),
    state: group.groupState,
    protocolType: CONSUMER_PROTOCOL,
    protocolName: group.assignorName,
    coordinatorId,
    epochs: { groupEpoch, assignmentEpoch },
    members: group.members.map((member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      assignment: toGroupAssignment(member.assignment),
      modern: {
        memberEpoch: member.memberEpoch,
        targetAssignment: toGroupAssignment(member.targetAssignment),
        isClassic: member.memberType === CLASSIC_MEMBER_TYPE,
        subscribedTopics: member.subscribedTopicNames,
        subscribedRegex: member.subscribedTopicRegex === '' ? null : member.subscribedTopicRegex,
      },
    })),
  }
}

function toGroupAssignment({ topicPartitions }: ConsumerGroupDescribeResponseAssignment): GroupAssignment {
  return topicPartitions.map(({ topicName, partitions }) => ({ topic: topicName, partitions }))
}

/** Decodes the assignment of a member. Returns an empty list if the bytes are not a ConsumerProtocolAssignment. */
function decodeMemberAssignment(bytes: Buffer): GroupMemberDescription['assignment'] {
  if (bytes.length === 0) return []
  try {
    return decodeConsumerAssignment(bytes).assignedPartitions
  } catch (error) {
    if (error instanceof KafkaError) return []
    throw error
  }
}

/** Returns no field if the bytes are not a ConsumerProtocolSubscription. */
function decodeMemberSubscription(bytes: Buffer): Pick<GroupMemberDescription, 'subscribedTopics'> {
  if (bytes.length === 0) return {}
  try {
    return { subscribedTopics: decodeSubscribedTopics(bytes) }
  } catch (error) {
    if (error instanceof KafkaError) return {}
    throw error
  }
}
