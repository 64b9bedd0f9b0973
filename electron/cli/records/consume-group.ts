/** `loupe consume --group`: joins a group, prints its share of the records, and commits those that were written out. */
import { once } from 'node:events'
import { countOf, MINUTE_MS } from '#broker/base'
import { advice, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { UsageError } from '../../flags/options.ts'
import type { ClusterCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import type { CONSUME_FLAGS } from '../commands/consume-flags.ts'
import { EXIT_CODES } from '../terminal/terminal.ts'
import { TrackedOutput } from '../terminal/tracked-output.ts'
import type { TopicChoice } from './choose-topics.ts'
import { AssignmentReader, type GroupPrinter, type GroupRead } from './read-assignment.ts'

type ConsumeCall = ClusterCall<typeof CONSUME_FLAGS>

/** With these flags, the group would get past records that were not printed. */
const SELECTING_FLAGS = ['to', 'partition', 'last', 'filter', 'where', 'view'] as const

/** The time for which the reader of a pipe may pause at the end. It is a consumer's default of `max.poll.interval.ms`. */
const READER_TIMEOUT_MS = 5 * MINUTE_MS

/** The topics of the member. A member that follows joins again when it has found more. */
interface GroupTopics {
  readonly choice: TopicChoice
  readonly toPrinter: (topics: readonly string[]) => Promise<GroupPrinter>
}

/** Returns the exit code. */
export async function consumeInGroup(call: ConsumeCall, groupId: string, { choice, toPrinter }: GroupTopics) {
  const { flags, terminal } = call
  const start = chooseStart(flags, groupId)
  const { names, missingNames } = choice
  terminal.report(
    missingNames.map((name) =>
      incomplete('unreadable', `The topic ${name} does not exist, or you do not have permission to see it.`),
    ),
  )
  const findMore = async (signal: AbortSignal) => (await choice.waitForNew(signal)).map(({ name }) => name)
  let topics = names.filter((name) => !missingNames.includes(name))
  if (topics.length === 0 && !flags.follow) return 0
  if (topics.length === 0) topics.push(...(await findMore(terminal.signal)))
  const output = new TrackedOutput(terminal)
  const confirmation = await confirmJoin(call, { groupId, topics, start })
  if (confirmation === null) return 0
  const limit = { remainingCount: flags.limit ?? Number.POSITIVE_INFINITY }
  for (;;) {
    const printer = await toPrinter(topics)
    const [search, growth] = [new AbortController(), new AbortController()]
    if (choice.namesTopics && flags.follow)
      findMore(search.signal).then(
        (found) => {
          topics.push(...found)
          growth.abort()
        },
        () => {}, // the member has left
      )
    const member = { groupId, start, confirmation, printer, output, limit, growth: growth.signal }
    const exitCode = await readAsMember(call, member).finally(() => search.abort())
    if (!growth.signal.aborted || terminal.signal.aborted || limit.remainingCount === 0) return exitCode
    topics = await choice.dropDeleted(topics)
    if (topics.length === 0) topics.push(...(await findMore(terminal.signal)))
  }
}

interface Member extends Pick<GroupRead, 'printer' | 'output' | 'limit'> {
  readonly groupId: string
  readonly start: 'earliest' | 'latest'
  readonly confirmation: string
  /** Makes the member commit and leave. */
  readonly growth: AbortSignal
}

async function readAsMember(call: ConsumeCall, member: Member): Promise<number> {
  const { groupId, start, confirmation, printer, output, limit } = member
  const { flags, terminal, connectionId } = call
  const { client } = call.backend
  const topics = printer.input.topics.map(({ topic }) => topic)
  const stop = AbortSignal.any([terminal.signal, member.growth])
  const group = { connectionId, groupId, confirmation }
  const { memberKey } = await client.groups.join({ ...group, topics, start }, call.options)
  // The member stays after Ctrl-C, for its last commit.
  const membership = new AbortController()
  const stream = client.groups.assignments({ connectionId, memberKey }, membership)[Symbol.asyncIterator]()
  const whenStopped = once(stop, 'abort').then(() => null)
  let current: { readonly assignmentId: number; readonly reader: AssignmentReader } | undefined
  const commit = async (next: 'keep' | 'release' | 'leave') => {
    const [assignmentId, offsets] = [current?.assignmentId ?? 0, current?.reader.arrivedOffsets ?? []]
    const result = await client.groups.commit({ ...group, memberKey, assignmentId, offsets, next })
    const denials = result.deniedTopics.map((topic) =>
      incomplete(
        'unreadable',
        `${topic}: Nothing is committed, because you are not authorized to read this topic.`,
      ),
    )
    terminal.report(denials)
    return result
  }
  const readAssignments = async () => {
    for (let next = stream.next(); limit.remainingCount > 0 && !stop.aborted;) {
      terminal.progress(`Joining the group ${groupId}`)
      const result = await Promise.race([next, whenStopped])
      if (result === null || result.done) return
      const { assignmentId, starts, caveats } = result.value
      const revocation = new AbortController()
      const revoke = () => revocation.abort()
      next = stream.next()
      next.then(revoke, revoke)
      if (starts === null) {
        await current?.reader.settleIfCaughtUp()
        await commit('release')
        continue
      }
      terminal.progress('')
      terminal.report(caveats)
      const read = { call, printer, output, limit, isFollowing: flags.follow }
      const reader = new AssignmentReader(
        { ...read, stop: AbortSignal.any([stop, revocation.signal]) },
        starts,
      )
      current = { assignmentId, reader }
      await reader.run(() => commit('keep'))
      // A tail of some partitions ends by itself only if it can read none of them.
      if ((!flags.follow || starts.length > 0) && !revocation.signal.aborted) return
    }
  }
  const leave = async () => {
    await output.settle(READER_TIMEOUT_MS)
    return commit('leave').finally(() => membership.abort())
  }
  await readAssignments().catch(async (error: unknown) => {
    await leave().catch(() => {}) // the first error is the cause
    throw error
  })
  const { isCommitted } = await leave()
  terminal.report(current?.reader.caveats ?? [])
  if (isCommitted && (output.arrivedBytes === output.sentBytes || stop.aborted)) return 0
  const cause = isCommitted
    ? 'The next program has not read all records'
    : 'The group rebalanced before the last commit'
  terminal.note(`${cause}, so ${groupId} will read some records again.`)
  return EXIT_CODES.failed
}

/** Returns where the group starts in a partition without a committed offset. @throws UsageError. */
function chooseStart(flags: ConsumeCall['flags'], groupId: string): 'earliest' | 'latest' {
  if (groupId === '') throw new UsageError('--group needs a group id.')
  const name = SELECTING_FLAGS.find((each) => [flags[each] ?? []].flat().length > 0)
  if (name !== undefined)
    throw new UsageError(
      `--group prints all records of its partitions, so it cannot be combined with --${name}. To read from the offsets of a group without joining it, use --from group:ID.`,
    )
  if (flags.from === 'latest' || flags.from === 'end') return 'latest'
  if (['earliest', 'beginning', undefined].includes(flags.from)) return 'earliest'
  throw new UsageError(
    'With --group, --from is earliest or latest, for partitions without a committed offset. To move the group, use loupe groups reset.',
  )
}

async function confirmJoin(
  call: ConsumeCall,
  {
    groupId,
    topics,
    start,
  }: { readonly groupId: string; readonly topics: readonly string[]; readonly start: string },
) {
  const { backend, connectionId, options, flags } = call
  const detail = await backend.client.groups
    .get({ connectionId, groupId }, options)
    .catch((error: unknown) => {
      if (error instanceof AppError && error.code === 'not-found') return null
      throw error
    })
  const rows = topics.map((topic) => ({
    action: 'Join and commit',
    object: groupId,
    topic,
    from: detail?.partitions.some((row) => row.topic === topic && row.committedOffset !== null)
      ? 'committed offsets'
      : start,
  }))
  const memberCount = detail?.members.length ?? 0
  const risk = `The group ${groupId} has ${countOf(memberCount, 'member')}. Joining triggers a rebalance and takes partitions from these members, so they never receive the records that this command prints. To read without joining, use --from group:ID.`
  return confirmPlan(
    {
      ...call,
      flags: { ...flags, format: flags.format === 'json' || flags.format === 'csv' ? flags.format : 'table' },
    },
    { rows, caveats: memberCount > 0 ? [advice(risk, 'risk')] : [], objectName: groupId },
  )
}
