/** Measures how far a scan has come, in each topic and in all. */
import { groupBy } from '#broker/base/group-by'
import { type Caveat, incomplete, mergeCaveats, withSubject } from '#contract/caveat'
import type { ScanRange } from '#contract/messages'
import { spanAll } from '../shared/records/offset-set.ts'
import { countOffsets } from '../shared/records/scan-ranges.ts'
import { listScanCaveats, type ScanProgress } from './scan-caveats.ts'
import type { PartitionCursor } from './scan-cursor.ts'
import type { TopicRun } from './scan-runs.ts'
import { joinTopicIds } from './topic-plans.ts'

type Progress = Omit<ScanProgress, 'elapsedMs'> & { readonly caveats: readonly Caveat[] }

export function measureScan(topics: readonly TopicRun[], earlyRowCount: number): Progress {
  const parts = topics.map((each) => {
    const { input, run } = each
    const progress = measureTopic(each, earlyRowCount)
    const caveats = [...listScanCaveats(input, progress, run), ...(run.defaultsWatch?.caveats ?? [])]
    return { topic: input.topic, progress: { ...progress, caveats } }
  })
  const [first] = parts
  if (first !== undefined && topics[0]?.input.topics === undefined) return first.progress
  const sumOf = (countOf: (progress: Progress) => number | undefined) =>
    parts.reduce((sum, { progress }) => sum + (countOf(progress) ?? 0), 0)
  const findIn = (key: keyof Progress) => parts.find(({ progress }) => progress[key])
  const [undecoded, unreadable] = [findIn('undecoded'), findIn('unreadableTime')]
  const failedTopics = topics.flatMap(({ input: { topic }, failure }) =>
    failure === undefined ? [] : { topic, message: failure.message },
  )
  return {
    type: 'progress',
    topicId: joinTopicIds(topics.map(({ input: { topic }, run: { topicId } }) => ({ topic, topicId }))),
    partitions: parts.flatMap(({ topic, progress }) =>
      progress.partitions.map((each) => ({ ...each, topic })),
    ),
    failedTopics,
    scannedRecords: sumOf(({ scannedRecords }) => scannedRecords),
    matchedRecords: sumOf(({ matchedRecords }) => matchedRecords),
    restScannedRecords: sumOf(({ restScannedRecords }) => restScannedRecords),
    undecoded:
      undecoded === undefined
        ? null
        : {
            count: sumOf((progress) => progress.undecoded?.count),
            restCount: sumOf((progress) => progress.undecoded?.restCount),
            reason: `${undecoded.topic}: ${undecoded.progress.undecoded?.reason}`,
          },
    unreadableTime: unreadable?.progress.unreadableTime && {
      ...unreadable.progress.unreadableTime,
      topic: unreadable.topic,
    },
    waitingFor: findIn('waitingFor')?.progress.waitingFor,
    unreadTailOffsets: sumOf(({ unreadTailOffsets }) => unreadTailOffsets) || undefined,
    scannedBytes: sumOf(({ scannedBytes }) => scannedBytes),
    rest: parts.flatMap(({ progress }) => progress.rest),
    caveats: mergeCaveats([
      ...failedTopics.map(({ message }) => incomplete('unreadable', message)),
      ...parts.flatMap(({ topic, progress }) => progress.caveats.map((each) => withSubject(topic, each))),
    ]),
  }
}

/** Returns the offset ranges that a later scan must read to continue this one. */
export function remainingRanges({ input, run, plan }: TopicRun): ScanRange[] {
  const { cursors } = run
  // A partition that recovered during a live tail has a cursor, which replaces its deferred range.
  const openPartitions = new Map(cursors.map((cursor) => [cursor.partition, cursor]))
  const ranges = [
    ...cursors.flatMap(({ remainingRange }) => remainingRange ?? []),
    ...plan.deferredRanges.filter(({ partition }) => !openPartitions.has(partition) || plan.isLimited),
  ]
  // The unread part of a cursor and the part beyond `readLimit` are adjacent.
  const rest = [...groupBy(ranges, ({ partition }) => partition)].flatMap(
    ([partition, parts]) =>
      openPartitions.get(partition)?.readAhead.listMissing({ partition, ...spanAll(parts) }) ?? parts,
  )
  return input.topics === undefined ? rest : rest.map((range) => ({ ...range, topic: input.topic }))
}

function measureTopic(topicRun: TopicRun, earlyRowCount: number): Omit<Progress, 'caveats'> {
  const { input, run, plan } = topicRun
  const isLive = input.from.type === 'live'
  const sumOf = (countOf: (cursor: PartitionCursor) => number) =>
    run.cursors.reduce((sum, cursor) => sum + countOf(cursor), 0)
  const ahead = run.aheadCounts
  const undecodedCount = ahead.undecoded + sumOf(({ undecodedRecords }) => undecodedRecords)
  return {
    type: 'progress',
    topicId: run.topicId,
    partitions: [
      ...run.cursors.map((cursor) => ({
        partition: cursor.partition,
        fromOffset: cursor.from,
        toOffset: isLive ? cursor.liveEndOffset : cursor.to,
        // Rows that wait in the buffer are not on the screen yet, so a live tail counts them as lag.
        position:
          (isLive ? cursor.rows.first?.row.offset : undefined) ?? cursor.from + cursor.readOffsetCount,
        // A live tail continues to read a partition after an error.
        error: isLive && cursor.reader.failingSinceMs === null ? null : cursor.error,
        skipped: cursor.reportSkipped(),
      })),
      ...plan.unreadable
        .filter(({ partition }) => run.isStillUnreadable(partition))
        .map(({ partition, error }) => ({
          partition,
          fromOffset: 0,
          toOffset: 0,
          position: 0,
          error,
          skipped: null,
        })),
    ].map((progress) => (run.hasPartition(progress.partition) ? progress : { ...progress, error: null })),
    scannedRecords: ahead.scanned + sumOf(({ scannedRecords }) => scannedRecords),
    matchedRecords: ahead.matched + sumOf(({ matchedRecords }) => matchedRecords),
    restScannedRecords: sumOf(({ restCounts }) => restCounts.scanned),
    ...(ahead.scanned > 0 && { ahead: { scannedRecords: ahead.scanned, rowCount: earlyRowCount } }),
    undecoded:
      undecodedCount === 0
        ? null
        : {
            count: undecodedCount,
            restCount: sumOf(({ restCounts }) => restCounts.undecoded),
            reason: run.undecodedReason,
          },
    ...(run.unreadableTime !== null && { unreadableTime: run.unreadableTime }),
    ...(run.waitingFor !== null && { waitingFor: run.waitingFor }),
    ...(plan.tails.length > 0 && { unreadTailOffsets: countOffsets(plan.tails) }),
    scannedBytes: run.scannedBytes,
    rest: remainingRanges(topicRun),
  }
}
