/** Reads what became of the requests that are no `ClusterChange`. Those have their readers in their handlers. */

import { assertNever } from '#broker/base'
import { type KafkaClient, throwFirstError } from '#broker/client'
import { EARLIEST_TIMESTAMP, int64FromJson } from '#broker/protocol'
import {
  COORDINATOR_TIMEOUT_MS,
  formatOffsets,
  readGroupsWithOffsets,
  type SentRequest,
} from '../cluster/index.ts'
import { combineReadings, compareValue, type Reading } from './carry-out.ts'
import { readSameTopic } from './identity.ts'

export type DirectRequest = Exclude<SentRequest, { kind: 'change' }>

/** Rejects if the object cannot be read. */
export async function readBack(
  client: KafkaClient,
  request: DirectRequest,
  signal: AbortSignal,
): Promise<Reading> {
  switch (request.kind) {
    case 'deleteGroup': {
      const group = await readGroup(client, request.groupId, signal)
      if (group === null) return 'applied'
      return formatCommittedOffsets(group.offsets) === request.offsets ? 'unchanged' : 'unclear'
    }
    case 'electLeaders':
      return (await countElectable(client, signal)) === 0 ? 'applied' : 'hidden'
    case 'removeMember': {
      const members = (await readGroup(client, request.groupId, signal))?.members ?? []
      return members.some(({ memberId }) => memberId === request.memberId) ? 'unchanged' : 'applied'
    }
    case 'deleteRecords':
      return readRecordDeletion(client, request, signal)
    case 'abortTransaction': {
      const [result] = throwFirstError(await client.admin.describeProducers([request], { signal }))
      const producer = result?.producers.find(
        ({ producerId }) => producerId === int64FromJson(request.producerId),
      )
      // The producer's own commit would end the transaction too, but Loupe offers the abort for one that hangs.
      return producer?.transactionStartOffset === request.startOffset ? 'unchanged' : 'applied'
    }
    default:
      return assertNever(request)
  }
}

/** Reads whether the partitions start at the offsets before which records were to be deleted. */
export async function readRecordDeletion(
  client: KafkaClient,
  request: Omit<Extract<SentRequest, { kind: 'deleteRecords' }>, 'kind'>,
  signal: AbortSignal,
): Promise<Reading> {
  const { topic, identity } = request
  if ((await readSameTopic(client, topic, { identity, signal })) === null) return 'unclear'
  const partitions = request.partitions.filter((row) => row.startOffset < row.beforeOffset)
  const queries = partitions.map(({ partition }) => ({ topic, partition, timestampMs: EARLIEST_TIMESTAMP }))
  const starts = throwFirstError(await client.admin.listOffsets(queries, { signal }))
  return combineReadings(
    partitions.map(({ beforeOffset }, index) =>
      compareValue((starts[index]?.offset ?? -1) >= beforeOffset, { before: false, after: true }),
    ),
  )
}

/** Counts the partitions whose preferred replica is in sync, but does not lead. */
export async function countElectable(client: KafkaClient, signal: AbortSignal): Promise<number> {
  const { topics } = await client.metadata({ fresh: true, signal })
  return [...topics.values()]
    .flatMap(({ partitions }) => partitions)
    .filter(
      ({ replicas: [preferred = -1], leaderId, inSyncReplicas }) =>
        leaderId !== preferred && inSyncReplicas.includes(preferred),
    ).length
}

/** Returns the same text for the same offsets in any order. */
export function formatCommittedOffsets(offsets: Parameters<typeof formatOffsets>[0]): string {
  return offsets
    .flatMap((row) => (row.offset === null ? [] : formatOffsets([row])))
    .sort()
    .join(' ')
}

/** Null if the group does not exist. */
async function readGroup(client: KafkaClient, groupId: string, signal: AbortSignal) {
  const [result] = await readGroupsWithOffsets(client, [groupId], {
    signal,
    timeoutMs: COORDINATOR_TIMEOUT_MS,
  })
  if (result === undefined || result.error?.errorName === 'GROUP_ID_NOT_FOUND') return null
  if (result.error !== null) throw result.error
  return result.group.state === 'Dead' ? null : { members: result.group.members, offsets: result.offsets }
}
