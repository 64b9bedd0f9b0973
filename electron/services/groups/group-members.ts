/**
 * The members that commands have in consumer groups. A member only holds partitions and commits: its caller reads the
 * records, with the formats and masks of any other read. It leaves when its caller ends.
 */
import { randomUUID } from 'node:crypto'
import { type CancelTimer, ChangeNotifier, type Clock, partitionKey, partitionName } from '#broker/base'
import type { Consumer, TopicPartition } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import type { AppServices } from '#contract'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { MemberOffset } from '#contract/kafka/groups'
import { formatCommittedOffsets } from '../../engines/change/index.ts'
import {
  type ClusterAccess,
  readStartAndEndOffsets,
  toAppError,
  withAppErrors,
} from '../../engines/cluster/index.ts'
import { fetchTopicMetadata } from '../../engines/read/index.ts'

type Service = Pick<AppServices['groups'], 'join' | 'assignments' | 'commit'>
type AssignedPartition = TopicPartition & { readonly committed: { readonly offset: number } | null }

/** The time between `join` and `assignments`. */
const OPEN_TIMEOUT_MS = 60_000
/** A rebalance waits this long for the last commit of a caller, whose output can be blocked. */
const RELEASE_TIMEOUT_MS = 5_000
const REBALANCE_ERRORS = new Set(['REBALANCE_IN_PROGRESS', 'ILLEGAL_GENERATION', 'UNKNOWN_MEMBER_ID'])

interface Member {
  readonly key: string
  readonly input: Parameters<Service['join']>[0]
  readonly consumer: Consumer
  readonly cancelTimer: CancelTimer
  /** Lets a rebalance go on. */
  release: () => void
  /** Grows whenever the member gets or loses its partitions. */
  assignmentId: number
  /** By partition: the offset of the group as the member has last seen it, or null. */
  readonly groupOffsets: Map<string, number | null>
  /** By partition: what the commits of the member have changed. */
  readonly moves: Map<string, MemberOffset & { readonly before: number | null }>
  readonly deniedTopics: Set<string>
}

export function createGroupMembers(access: ClusterAccess, clock: Clock): Service {
  const members = new Map<string, Member>()
  const find = (connectionId: string, memberKey: string) => {
    const member = members.get(memberKey)
    if (member?.input.connectionId === connectionId) return member
    throw new AppError('not-found', 'The command is not a member of the group.')
  }
  const leave = async (member: Member) => {
    if (!members.delete(member.key)) return
    member.cancelTimer()
    member.release()
    if (member.assignmentId > 0) log(access, member)
    await member.consumer.close()
  }
  return {
    join: (input, { signal }) =>
      withAppErrors(`Joining group ${input.groupId}`, async () => {
        const client = access.client(input.connectionId)
        await Promise.all(input.topics.map((topic) => fetchTopicMetadata(client, topic, { signal })))
        const member: Member = {
          key: randomUUID(),
          input,
          // All members of a group need one assignor in common.
          consumer: client.consumer({
            groupId: input.groupId,
            assignors: ['range', 'roundrobin', 'cooperative-sticky'],
          }),
          cancelTimer: clock.after(OPEN_TIMEOUT_MS, () => void leave(member)),
          release: () => {},
          assignmentId: 0,
          groupOffsets: new Map(),
          moves: new Map(),
          deniedTopics: new Set(),
        }
        members.set(member.key, member)
        return { memberKey: member.key }
      }),
    async *assignments({ connectionId, memberKey }, { signal }) {
      const member = find(connectionId, memberKey)
      const { consumer, input } = member
      member.cancelTimer()
      const notifier = new ChangeNotifier()
      const changes: {
        readonly assignmentId: number
        readonly partitions: readonly AssignedPartition[] | null
      }[] = []
      const noteChange = (partitions: readonly AssignedPartition[] | null) => {
        changes.push({ assignmentId: member.assignmentId, partitions })
        notifier.notify()
      }
      const poll = async () => {
        await consumer.subscribe(input.topics, {
          onAssigned: (partitions) => {
            consumer.pause(partitions)
            for (const { topic, partition } of partitions) consumer.seek(topic, partition, 0) // saves a lookup
            member.assignmentId += 1
            noteChange(partitions)
          },
          onRevoked: async () => {
            if (!members.has(memberKey)) return
            const released = new ChangeNotifier()
            member.release = () => released.notify()
            noteChange(null)
            await released.wait(clock, RELEASE_TIMEOUT_MS)
            member.assignmentId += 1
          },
        })
        for (;;) await consumer.poll({ signal })
      }
      const polling = poll()
      try {
        for (;;) {
          await Promise.race([polling, notifier.wait(clock, Number.POSITIVE_INFINITY)])
          const { assignmentId, partitions } = changes.splice(0).at(-1) ?? {}
          if (assignmentId === undefined) continue
          log(access, member)
          const plan = partitions && (await findStarts(access, member, { partitions, signal }))
          yield { assignmentId, starts: null, caveats: [], ...plan }
        }
      } catch (error) {
        if (!signal.aborted && members.has(memberKey))
          throw toAppError(error, `Joining group ${input.groupId}`)
      } finally {
        await leave(member)
      }
    },
    commit: async ({ connectionId, groupId, memberKey, assignmentId, offsets, next }) => {
      const member = find(connectionId, memberKey)
      if (member.input.groupId !== groupId)
        throw new AppError('invalid-input', 'The member is in another group.')
      const moved = offsets.filter(
        (row) =>
          !member.deniedTopics.has(row.topic) && member.groupOffsets.get(partitionKey(row)) !== row.offset,
      )
      const toResult = (isCommitted: boolean) => ({ isCommitted, deniedTopics: [...member.deniedTopics] })
      try {
        if (moved.length === 0) return toResult(true)
        if (assignmentId !== member.assignmentId) return toResult(false)
        await commitReadableTopics(member, moved)
        return toResult(true)
      } catch (error) {
        if (error instanceof KafkaError && REBALANCE_ERRORS.has(error.errorName)) return toResult(false)
        throw toAppError(error, `Committing the offsets of ${groupId}`)
      } finally {
        if (next === 'release') member.release()
        if (next === 'leave') await leave(member)
      }
    },
  }
}

/** A topic that the login may not read, or that was deleted, does not stop the others. @throws KafkaError if no other is left. */
async function commitReadableTopics(member: Member, rows: readonly MemberOffset[]): Promise<void> {
  try {
    await member.consumer.commit(rows)
  } catch (error) {
    const errorName = error instanceof KafkaError ? error.errorName : null
    const isDeleted = errorName === 'UNKNOWN_TOPIC_OR_PARTITION' || errorName === 'UNKNOWN_TOPIC_ID'
    if (!isDeleted && errorName !== 'TOPIC_AUTHORIZATION_FAILED') throw error
    const topics = Map.groupBy(rows, ({ topic }) => topic)
    for (const [topic, topicRows] of topics)
      if (topics.size > 1) await commitReadableTopics(member, topicRows)
      else if (!isDeleted) member.deniedTopics.add(topic)
    if (member.input.topics.every((topic) => member.deniedTopics.has(topic))) throw error
    return
  }
  for (const row of rows) {
    const key = partitionKey(row)
    const { before = null } = member.moves.get(key) ?? { before: member.groupOffsets.get(key) }
    member.moves.set(key, { ...row, before })
    member.groupOffsets.set(key, row.offset)
  }
}

/** As in Kafka's consumers, a partition without a valid offset starts where `auto.offset.reset` would put it. */
async function findStarts(
  access: ClusterAccess,
  { input, groupOffsets }: Member,
  { partitions, signal }: { readonly partitions: readonly AssignedPartition[]; readonly signal: AbortSignal },
) {
  const logs = await readStartAndEndOffsets(access.client(input.connectionId), partitions, signal)
  const caveats: Caveat[] = []
  if (partitions.length === 0)
    caveats.push(
      advice(
        `The other members of ${input.groupId} own all partitions, so this command receives no records.`,
      ),
    )
  const starts = partitions.map(({ committed, ...place }, index) => {
    const { start, end } = logs[index] ?? {}
    groupOffsets.set(partitionKey(place), committed?.offset ?? null)
    if (committed !== null && (end?.error !== null || committed.offset <= end.offset))
      return { ...place, offset: committed.offset }
    if (committed !== null)
      caveats.push(
        approximate(
          'assumed',
          `The committed offset ${committed.offset} is beyond the end of ${partitionName(place)}, so the group starts at the ${input.start} offset.`,
        ),
      )
    const bound = input.start === 'latest' ? end : start
    if (bound?.error !== null) throw bound?.error ?? new KafkaError('LEADER_NOT_AVAILABLE')
    return { ...place, offset: bound.offset }
  })
  return { starts, caveats }
}

/** Each call replaces the entry of the member in the activity log. */
function log(access: ClusterAccess, { key, input, moves }: Member): void {
  const rows = [...moves.values()]
  access.recordActivity({
    key,
    connectionId: input.connectionId,
    action: 'Consume in group',
    objectName: input.groupId,
    before: formatCommittedOffsets(rows.map((row) => ({ ...row, offset: row.before }))) || null,
    after: formatCommittedOffsets(rows) || null,
    error: null,
    command: null,
  })
}
