import { countOf, MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import { formatNames } from '../../../data/index.ts'
import { type Draft, type View } from './draft.ts'

const MIN_SINGLE_COMMITS = 20
const MIN_RETURNS = 4
const LOOP_PERIOD_MS = 5 * MINUTE_MS
/** A member that comes back this soon after one of Loupe's faults has left because of it. */
const RETURN_AFTER_FAULT_MS = 10 * SECOND_MS
/** Kafka Connect commits once a minute. */
const MAX_COMMIT_WAIT_MS = 70 * SECOND_MS
const MAX_QUOTED_NAMES = 5

/** Finds what is wrong with the reads and the groups of an application. */
export function* findConsumerProblems(view: View): Iterable<Draft> {
  const { tallies } = view.application
  for (const source of tallies.list('aborted'))
    yield {
      kind: 'aborted-reads',
      severity: 'serious',
      label: 'Reads aborted records',
      source: { ...source, count: source.amount },
      predicate: `read ${countOf(source.amount, 'aborted record')} of ${source.subject}, because it reads uncommitted.`,
      evidence: `It received the records and the abort marker of ${countOf(source.count, 'transaction')}.`,
    }
  // Under slow traffic, each record comes alone, and a commit for each batch also advances by one record.
  const deliveryCount = tallies.total('delivery').count
  for (const source of tallies.list('commit'))
    if (
      source.amount >= MIN_SINGLE_COMMITS &&
      source.amount * 2 >= source.count &&
      source.amount >= deliveryCount * 2
    )
      yield {
        kind: 'commit-per-record',
        severity: 'hint',
        label: 'Commits each record',
        source,
        predicate: `commits after each record in ${source.subject}, which costs a request and a replicated write each time.`,
        evidence: `${source.amount} of ${source.count} commits advanced by one record.`,
      }
  for (const source of tallies.list('slowPoll'))
    yield {
      kind: 'poll-interval',
      severity: 'warning',
      label: 'Polls too slowly',
      source,
      predicate: `lost its place in ${source.subject} ${countOf(source.count, 'time')}, because it needs too long between two polls.`,
      evidence: source.detail,
    }
  for (const groupId of tallies.subjects('member')) {
    yield* checkMembers(view, groupId)
    yield* checkCommits(view, groupId)
  }
}

function* checkMembers({ application, ledger }: View, subject: string): Iterable<Draft> {
  const group = ledger.groups.get(subject)
  if (group === undefined) return
  const faults = [
    ...ledger.listDisturbances(application),
    ...application.events.flatMap(({ kind, atMs }) => (kind === 'fault' ? { fromMs: atMs, toMs: atMs } : [])),
  ]
  const returns = group.returns.filter(
    ({ identity, atMs }) =>
      application.parts.has(identity.part) &&
      !faults.some(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs + RETURN_AFTER_FAULT_MS),
  )
  const lastAtMs = returns.at(-1)?.atMs ?? 0
  const count = returns.filter(({ atMs }) => atMs > lastAtMs - LOOP_PERIOD_MS).length
  if (count >= MIN_RETURNS)
    yield {
      kind: 'rebalance-loop',
      severity: 'warning',
      label: 'Keeps rebalancing',
      source: { subject, count, lastAtMs },
      predicate: `keeps leaving and joining ${subject}, and each time the group rebalances.`,
      evidence: `It came back ${count} times within 5 minutes.`,
    }
  const members = [...group.members.values()].filter(({ topics }) => topics.length > 0)
  const own = members.findLast(({ identity }) => application.parts.has(identity.part))
  if (own === undefined) return
  const source = {
    subject,
    count: members.length,
    lastAtMs: application.tallies.total('member', subject).lastAtMs,
  }
  const other = members.find(({ topics }) => topics.join() !== own.topics.join())
  if (other !== undefined)
    yield {
      kind: 'mixed-subscriptions',
      severity: 'warning',
      label: 'Shares a group',
      source,
      predicate: `is in ${subject} with members that subscribe to other topics, so each of them rebalances the others.`,
      evidence: `${own.identity.clientId} subscribes to ${quote(own.topics)}, and ${other.identity.clientId} to ${quote(other.topics)}.`,
    }
  else if (own.partitionCount > 0 && members.length > own.partitionCount)
    yield {
      kind: 'idle-members',
      severity: 'hint',
      label: 'Has idle members',
      source,
      predicate: `has more members in ${subject} than partitions, so some of them read nothing.`,
      evidence: `${members.length} members share ${countOf(own.partitionCount, 'partition')}.`,
    }
}

function* checkCommits({ application, ledger, nowMs }: View, subject: string): Iterable<Draft> {
  const { tallies } = application
  // A transactional producer commits for its consumer, under another client id.
  if (ledger.applications.all.some((each) => each.tallies.list('commit', subject).length > 0)) return
  const deliveries = tallies
    .list('subscribed', subject)
    .flatMap(({ detail }) => tallies.list('delivered', detail))
  if (!deliveries.some(({ firstAtMs }) => !application.isConnected || nowMs - firstAtMs > MAX_COMMIT_WAIT_MS))
    return
  const count = deliveries.reduce((sum, { subject: topic }) => sum + tallies.total('read', topic).amount, 0)
  const starts = [...application.progress.partitions.values()]
    .filter(({ topic, read }) => read !== null && deliveries.some((each) => each.subject === topic))
    .map(({ topic, partition, first }) => `offset ${first.offset} of ${topic}-${partition}`)
  yield {
    kind: 'never-commits',
    severity: 'warning',
    label: 'Never commits',
    source: { subject, count, lastAtMs: tallies.total('member', subject).lastAtMs },
    predicate: `never commits in ${subject}, so after a restart it repeats or skips records.`,
    evidence: `It read ${countOf(count, 'record')} without one commit. It may fail at its first record: ${quote(starts)}.`,
  }
}

function quote(names: readonly string[]): string {
  return formatNames(names, { maxCount: MAX_QUOTED_NAMES })
}
