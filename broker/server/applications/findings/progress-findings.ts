import { countOf, MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import type { Draft, View } from './draft.ts'

const MIN_SHORT_COMMITS = 2
/** A correct consumer commits the next offset within this time, or is still at work on the record. */
const REST_MS = 15 * SECOND_MS
/** Spring's error handler gives up after 10 deliveries. */
const MIN_REWINDS = 15

/** Finds what is wrong with the way of an application through its partitions. */
export function* findProgressProblems(view: View): Iterable<Draft> {
  const { application, nowMs } = view
  const { tallies, progress, isConnected } = application
  const partitions = [...progress.partitions.values()]
  const reportedTopics = new Set(
    partitions.filter(({ hasCaughtUp }) => hasCaughtUp).map(({ topic }) => topic),
  )
  for (const { topic, partition, read, commit, shortCommitCount, rewind } of partitions) {
    if (read === null) continue
    const isAtRest = !isConnected || nowMs - read.atMs > REST_MS
    const isShort = commit?.offset === read.lastRecordOffset && shortCommitCount >= MIN_SHORT_COMMITS
    if (isShort && isAtRest && !reportedTopics.has(topic)) {
      reportedTopics.add(topic)
      yield {
        kind: 'commit-off-by-one',
        severity: 'warning',
        label: 'Commits one short',
        source: {
          subject: topic,
          count: shortCommitCount,
          lastAtMs: commit.atMs,
          records: [{ topic, partition, offset: commit.offset }],
        },
        predicate: `commits the offset of the last record of ${topic} instead of the next one, so each start repeats a record.`,
        evidence: `${countOf(shortCommitCount, 'commit')} named the last record that it had received, and none the offset after it.`,
      }
    }
    if (rewind === null || rewind.count < MIN_REWINDS || (commit?.offset ?? 0) > rewind.offset) continue
    if (
      application.lastAtMs - rewind.atMs < MINUTE_MS &&
      tallies.list('subscribed').some(({ detail }) => detail === topic)
    )
      yield {
        kind: 'stuck-record',
        severity: 'warning',
        label: 'Is stuck on a record',
        source: {
          subject: topic,
          count: rewind.count,
          lastAtMs: rewind.atMs,
          records: [{ topic, partition, offset: rewind.offset }],
        },
        predicate: `fetches ${topic}-${partition} from offset ${rewind.offset} again and again, so the records behind it wait.`,
        evidence: `It went back there ${rewind.count} times in a row, and has not committed beyond it.`,
      }
  }
  for (const source of tallies.list('skipped'))
    yield {
      kind: 'reset-skipped',
      severity: 'serious',
      label: 'Skipped records',
      source: { ...source, count: source.amount },
      predicate: `skipped up to ${countOf(source.amount, 'record')} of ${source.subject} that still existed, because it reset its offset to the end.`,
      evidence: 'Its offset was out of range, and its next fetch was beyond the start of the log.',
    }
  yield* findJumps(view)
}

function* findJumps({ application, ledger }: View): Iterable<Draft> {
  const jumps = ledger.deliveries
    .listJumps(application, ledger.completeUntilMs)
    // The finding `reset-skipped` names the same records, and their cause.
    .filter(({ topic }) => application.tallies.list('skipped', topic).length === 0)
  for (const own of Map.groupBy(
    jumps,
    ({ group, topic, isDeleted }) => `${topic} ${isDeleted} ${group}`,
  ).values()) {
    const [first] = own
    if (first === undefined) continue
    const { group, topic, partition, offset, endOffset, isDeleted } = first
    const count = own.reduce((sum, each) => sum + each.endOffset - each.offset, 0)
    yield {
      kind: 'skipped-records',
      severity: isDeleted ? 'warning' : 'serious',
      label: 'Skipped records',
      source: {
        subject: topic,
        count,
        lastAtMs: own.reduce((last, { atMs }) => Math.max(last, atMs), 0),
        records: isDeleted ? [] : [{ topic, partition, offset }],
      },
      predicate: `never fetched up to ${countOf(count, 'record')} of ${topic}, ${isDeleted ? 'which were deleted before it reached them' : `and ${group} has committed beyond them`}.`,
      evidence: `No member of ${group} received the offsets ${offset} to ${endOffset - 1} of partition ${partition}.`,
      fixes: [
        isDeleted
          ? {
              library: 'Config',
              setting: `Raise the retention of ${topic}, or let the group catch up sooner`,
            }
          : {
              library: 'Application',
              setting:
                'Commit the offset of the last processed record plus 1. Check each seek, and each reset of the group',
            },
      ],
    }
  }
}
