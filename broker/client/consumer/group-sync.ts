/**
 * SyncGroup, the second step of joining a group: the leader assigns partitions, and every member receives its
 * assignment.
 */
import {
  decodeConsumerAssignment,
  decodeConsumerSubscription,
  encodeConsumerAssignment,
} from '../../wire/consumer-protocol.ts'
import type { JoinGroupResponse } from '../../wire/generated/join-group.ts'
import { syncGroup } from '../../wire/generated/sync-group.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { Assignment, GroupMember } from '../assignors/assignor.ts'
import { ASSIGNORS } from '../assignors/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import { throwIfError } from '../failures.ts'
import type { CommittingMember } from './commit-offsets.ts'

/** Version of ConsumerProtocolAssignment. All clients can read version 0. */
const ASSIGNMENT_VERSION = 0

/** The input of `syncMember`. `broker` is the id of the group coordinator. */
export interface SyncInput {
  readonly groupId: string
  readonly member: CommittingMember
  readonly joinResponse: JoinGroupResponse
  readonly broker: number
  readonly connectionName: string
  readonly waitMs: number
  readonly scope: CallScope
}

/**
 * Sends SyncGroup and returns the assignment of this member. The group leader first computes the assignments of all
 * members, and includes them in the request. `partitionCounts` is null if this member is not the leader.
 */
export async function syncMember(
  core: ClientCore,
  input: SyncInput,
): Promise<{
  readonly assignment: Assignment
  readonly partitionCounts: ReadonlyMap<string, number> | null
}> {
  const { joinResponse, member, scope } = input
  const isLeader = joinResponse.leader === member.memberId && !joinResponse.skipAssignment
  const groupAssignment = isLeader ? await createAssignments(core, joinResponse, scope) : null
  const response = await core.request(
    syncGroup,
    () => ({
      groupId: input.groupId,
      ...member,
      protocolType: joinResponse.protocolType,
      protocolName: joinResponse.protocolName,
      assignments: groupAssignment?.assignments ?? [],
    }),
    { broker: input.broker, scope, connectionName: input.connectionName, waitMs: input.waitMs },
  )
  throwIfError(response.errorCode)
  return {
    assignment: decodeAssignment(response.assignment),
    partitionCounts: groupAssignment?.partitionCounts ?? null,
  }
}

async function createAssignments(
  core: ClientCore,
  response: JoinGroupResponse,
  scope: CallScope,
): Promise<{
  readonly assignments: readonly { readonly memberId: string; readonly assignment: Buffer }[]
  readonly partitionCounts: ReadonlyMap<string, number>
}> {
  const assignor = Object.values(ASSIGNORS).find(({ name }) => name === response.protocolName)
  if (assignor === undefined) {
    throw new KafkaError(
      'INCONSISTENT_GROUP_PROTOCOL',
      `The group selected the assignor "${response.protocolName}", which this client does not support`,
    )
  }
  const members: GroupMember[] = response.members.map(({ memberId, groupInstanceId, metadata }) => ({
    memberId,
    groupInstanceId,
    topics: decodeConsumerSubscription(metadata).topics,
  }))
  const topics = [...new Set(members.flatMap((member) => member.topics))]
  const metadata = await core.metadata({ topics, fresh: true }, scope)
  const partitionCounts = new Map(
    topics.map((name) => [name, metadata.topics.get(name)?.partitions.length ?? 0]),
  )
  const assignments = assignor.assign(members, partitionCounts)
  return {
    partitionCounts,
    assignments: members.map(({ memberId }) => ({
      memberId,
      assignment: encodeConsumerAssignment(
        {
          assignedPartitions: [...(assignments.get(memberId) ?? [])].map(([topic, partitions]) => ({
            topic,
            partitions,
          })),
        },
        ASSIGNMENT_VERSION,
      ),
    })),
  }
}

/** Decodes a member's assignment. Accepts an empty buffer, which some clients send for an empty assignment. */
function decodeAssignment(bytes: Buffer): Assignment {
  if (bytes.length === 0) return new Map()
  return new Map(
    decodeConsumerAssignment(bytes).assignedPartitions.map(({ topic, partitions }) => [topic, partitions]),
  )
}
