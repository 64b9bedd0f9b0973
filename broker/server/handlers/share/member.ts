/** Extracts the member and the partitions from a ShareFetch or ShareAcknowledge request. */

import { KafkaError, type Uuid } from '../../../protocol/index.ts'
import type { AcknowledgementBatch } from '../../share/acknowledgements.ts'
import type { PartitionAcknowledgements } from '../../share/share-service.ts'
import { partitionKeyOf, type SessionMember } from '../../share/share-sessions.ts'
import type { Session } from '../session.ts'

/** Maximum length of a member id: the length of a UUID with dashes. */
const MAX_MEMBER_ID_LENGTH = 36

interface RequestTopic {
  readonly topicId: Uuid
  readonly partitions: readonly {
    readonly partitionIndex: number
    readonly acknowledgementBatches: readonly AcknowledgementBatch[]
  }[]
}

/**
 * Returns the member that sent the request. @throws KafkaError INVALID_REQUEST if the group id or the member id is
 * missing, or if the member id is too long; GROUP_AUTHORIZATION_FAILED.
 */
export function parseSessionMember(
  { groupId, memberId }: { readonly groupId: string | null; readonly memberId: string | null },
  session: Session,
): SessionMember {
  if (groupId !== null) session.require('READ', 'GROUP', groupId)
  if (groupId === null || groupId === '' || memberId === null) {
    throw new KafkaError('INVALID_REQUEST', 'A share session requires a group id and a member id')
  }
  checkShareMemberId(memberId)
  return { groupId, memberId }
}

/** @throws KafkaError INVALID_REQUEST if the id is empty or too long. */
export function checkShareMemberId(memberId: string): void {
  if (memberId === '' || memberId.length > MAX_MEMBER_ID_LENGTH)
    throw new KafkaError('INVALID_REQUEST', `The member id must have 1 to ${MAX_MEMBER_ID_LENGTH} characters`)
}

/** Returns all partitions of a request with their acknowledgements. If a partition is named twice, the last entry counts. */
export function parseRequestedPartitions(topics: readonly RequestTopic[]): PartitionAcknowledgements[] {
  const entries = topics.flatMap(({ topicId, partitions }) =>
    partitions.map(({ partitionIndex, acknowledgementBatches }) => ({
      topicId,
      partition: partitionIndex,
      batches: acknowledgementBatches,
    })),
  )
  return [...new Map(entries.map((entry) => [partitionKeyOf(entry), entry])).values()]
}
