/** The faults that happen once. They use the admin API, so a client sees exactly what Kafka would show it. */

import { type Clock, countOf, waitUntil } from '../../../base/index.ts'
import { type KafkaClient, throwFirstError } from '../../../client/index.ts'
import { type FaultAction, FaultError, toApplicationName } from '../../../model/index.ts'
import { EARLIEST_TIMESTAMP, KafkaError } from '../../../protocol/index.ts'

/** A member can join again before the offsets are moved. */
const MAX_REWIND_ATTEMPTS = 5
const LEADER_WAIT = { timeoutMs: 10_000, intervalMs: 50 }

/** Returns a sentence about what was done. A rebalance removes a member with one of the client `ids`, if they are given. */
export async function runAction(
  client: KafkaClient,
  action: FaultAction,
  { clock, ids }: { readonly clock: Clock; readonly ids?: ReadonlySet<string> | undefined },
): Promise<string> {
  const { admin } = client
  switch (action.action) {
    case 'rebalance': {
      const members = await listMembers(client, action.group)
      const member = members
        .toSorted((a, b) => b.assignment.length - a.assignment.length)
        .find(({ clientId }) => ids?.has(toApplicationName(clientId)) ?? true)
      if (member === undefined)
        throw new FaultError('not-found', `The group ${action.group} has no member to remove.`)
      await admin.removeGroupMember(action.group, member)
      return `Removed ${member.clientId} from ${action.group}.`
    }
    case 'fence': {
      const { transactions } = await admin.listTransactions()
      if (!transactions.some(({ transactionalId }) => transactionalId === action.transactionalId))
        throw new FaultError('not-found', `No producer has the transactional id ${action.transactionalId}.`)
      throwFirstError(await admin.fenceProducers([action.transactionalId]))
      return `Fenced the producer of ${action.transactionalId}.`
    }
    case 'redeliver':
      return redeliver(client, action)
    case 'move-leaders':
      return moveLeaders(client, action.topic, clock)
  }
}

async function listMembers({ admin }: KafkaClient, groupId: string) {
  const [group] = throwFirstError(await admin.describeGroups([groupId]))
  if (group?.kind === 'share')
    throw new FaultError('invalid-input', `${groupId} is a share group, whose members cannot be removed.`)
  return group?.members ?? []
}

async function redeliver(
  client: KafkaClient,
  { group, records }: { readonly group: string; readonly records: number },
): Promise<string> {
  const { admin } = client
  const committed = throwFirstError(await admin.listGroupOffsets([group]))
    .flatMap(({ partitions }) => partitions)
    .filter(({ offset }) => offset >= 0)
  const starts = throwFirstError(
    await admin.listOffsets(
      committed.map(({ topic, partition }) => ({ topic, partition, timestampMs: EARLIEST_TIMESTAMP })),
    ),
  )
  const offsets = committed.flatMap(({ topic, partition, offset, metadata }, index) => {
    const distance = Math.min(records, Number(offset) - (starts[index]?.offset ?? 0))
    return distance > 0 ? { topic, partition, metadata, offset: Number(offset) - distance, distance } : []
  })
  if (offsets.length === 0)
    throw new FaultError(
      'not-found',
      `The group ${group} has committed no record that can be delivered again.`,
    )
  for (let attempt = 1; ; attempt += 1) {
    try {
      for (const member of await listMembers(client, group)) await admin.removeGroupMember(group, member)
      throwFirstError(await admin.alterGroupOffsets(group, offsets))
      return `Moved the offsets of ${group} back by ${offsets.reduce((sum, { distance }) => sum + distance, 0)}.`
    } catch (error) {
      if (!(error instanceof KafkaError) || attempt === MAX_REWIND_ATTEMPTS) throw error
    }
  }
}

/** Makes another in-sync replica the preferred leader of each partition. No data moves. */
async function moveLeaders(client: KafkaClient, topic: string, clock: Clock): Promise<string> {
  const readPartitions = async () => (await client.metadata({ fresh: true })).topics.get(topic)?.partitions
  const partitions = await readPartitions()
  if (partitions === undefined) throw new FaultError('not-found', `The topic ${topic} does not exist.`)
  if ((await client.admin.listReassignments()).some((each) => each.topic === topic))
    throw new FaultError('cluster-error', `The replicas of ${topic} are being moved.`)
  const moves = partitions.flatMap(({ partition, leaderId, replicas, inSyncReplicas }) => {
    const index = replicas.findIndex((id) => id !== leaderId && inSyncReplicas.includes(id))
    return index < 0
      ? []
      : { topic, partition, replicas: [...replicas.slice(index), ...replicas.slice(0, index)] }
  })
  if (moves.length === 0)
    throw new FaultError('cluster-error', `${topic} has no second replica in sync that could lead.`)
  throwFirstError(await client.admin.alterReassignments(moves))
  throwFirstError(await client.admin.electPreferredLeaders(moves))
  const haveMoved = async () => {
    const current = await readPartitions()
    return moves.every(({ partition, replicas }) => current?.[partition]?.leaderId === replicas[0])
  }
  if (await waitUntil(haveMoved, { clock, ...LEADER_WAIT }))
    return `Moved ${countOf(moves.length, 'leader')} of ${topic}.`
  throw new FaultError('cluster-error', `The leaders of ${topic} did not move in time.`)
}
