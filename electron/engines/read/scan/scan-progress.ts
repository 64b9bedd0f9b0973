/** Measures how far a scan has come, in each topic and in all. */
import { type Caveat, incomplete, mergeCaveats, withSubject } from '#contract/caveat'
import type { ScanRange } from '#contract/kafka/messages'
import { spanAll } from '#logic/records/offset-set'
import { describeAwaited } from '../omissions.ts'
import { listScanCaveats, type ScanProgress } from './scan-caveats.ts'
import type { PartitionCursor } from './scan-cursor.ts'
import type { TopicRun } from './scan-runs.ts'
import { isNewestFirst } from './scan-shape.ts'

type Progress = Omit<ScanProgress, 'elapsedMs'> & { readonly caveats: readonly Caveat[] }
type TopicProgress = Omit<Progress, 'caveats' | 'logs'>

export function measureScan(
  topics: readonly TopicRun[],
  { earlyRowCount, hasMarks }: { readonly earlyRowCount: number; readonly hasMarks: boolean },
): Progress {
  const logs = topics.map(({ input: { topic }, run }) => ({
    topic,
    topicId: run.partitions.topicId,
    ...(hasMarks && {
      partitionCount: run.partitions.count,
      marks: run.cursors.flatMap(({ partition, reader }) =>
        reader.marks?.newest ? { ...reader.marks.newest, partition } : [],
      ),
    }),
  }))
  const waitingFor = describeWait(topics)
  const measures = topics.map((each) => ({ ...each, measure: measureTopic(each, earlyRowCount) }))
  const isBlind =
    measures.every(({ measure }) => measure.matchedRecords === 0) ||
    measures.every(({ measure }) => (measure.undecoded?.count ?? 0) === measure.scannedRecords)
  const parts = measures.map(({ input, run, measure }) => {
    const progress = {
      ...measure,
      logs,
      ...(waitingFor !== undefined && { waitingFor }),
    }
    const caveats = [
      ...listScanCaveats(input, { ...progress, isBlind }, run),
      ...(run.latestSchemas?.caveats ?? []),
    ]
    return { topic: input.topic, progress: { ...progress, caveats } }
  })
  const [first] = parts
  if (first !== undefined && topics[0]?.input.namesTopic !== true) return first.progress
  const sumOf = (countOf: (progress: Progress) => number | undefined) =>
    parts.reduce((sum, { progress }) => sum + (countOf(progress) ?? 0), 0)
  const findIn = (key: keyof Progress) => parts.find(({ progress }) => progress[key])
  const [undecoded, unreadable] = [findIn('undecoded'), findIn('unreadableTime')]
  const failedTopics = topics.flatMap(({ input: { topic }, failure }) =>
    failure === undefined ? [] : { topic, message: failure.message },
  )
  return {
    type: 'progress',
    logs,
    partitions: parts.flatMap(({ topic, progress }) =>
      progress.partitions.map((each) => ({ ...each, topic })),
    ),
    failedTopics,
    scannedRecords: sumOf(({ scannedRecords }) => scannedRecords),
    matchedRecords: sumOf(({ matchedRecords }) => matchedRecords),
    restScannedRecords: sumOf(({ restScannedRecords }) => restScannedRecords),
    ...(findIn('ahead') && {
      ahead: { scannedRecords: sumOf(({ ahead }) => ahead?.scannedRecords), rowCount: earlyRowCount },
    }),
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
    waitingFor,
    skippedOffsets: sumOf(({ skippedOffsets }) => skippedOffsets) || undefined,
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
  const openPartitions = new Map(cursors.map((cursor) => [cursor.partition, cursor]))
  const ranges = [...cursors.flatMap(({ remainingRange }) => remainingRange ?? []), ...plan.deferredRanges]
  // The unread part of a cursor and the part beyond `readLimit` are adjacent.
  const rest = [...Map.groupBy(ranges, ({ partition }) => partition)].flatMap(
    ([partition, parts]) =>
      openPartitions.get(partition)?.readAhead.listMissing({ partition, ...spanAll(parts) }) ?? parts,
  )
  return input.namesTopic ? rest.map((range) => ({ ...range, topic: input.topic })) : rest
}

/** Returns the offsets after a time range that the plan has left to `scanTailLast`. */
export function listTails({ input, plan }: TopicRun): ScanRange[] {
  return plan.tails.map((range) => ({
    ...range,
    isTail: true,
    ...(input.namesTopic && { topic: input.topic }),
  }))
}

/**
 * Returns the time from which unread matches can belong between the rows that were sent, null if that time is unknown, or undefined if
 * there is no such gap. The merge has waited for each partition that was still reading, but early rows have not.
 */
export function findGapsFrom(topics: readonly TopicRun[], hasEarlyRows: boolean): number | null | undefined {
  const frontsMs = topics.flatMap((topic) => {
    const unread = new Set(remainingRanges(topic).map(({ partition }) => partition))
    const sign = isNewestFirst(topic.input) ? 1 : -1
    return topic.run.cursors
      .filter(({ partition, hasFailed }) => unread.has(partition) && !hasFailed)
      .filter(({ isReading, rows }) => hasEarlyRows || (!isReading && rows.length === 0))
      .map(({ rows, lastReadTimestampMs, maxTimestampMs }) => {
        const timeMs =
          (sign > 0 ? rows.last : rows.first)?.row.timestampMs ?? lastReadTimestampMs ?? maxTimestampMs
        return { sign, rank: timeMs === undefined ? Number.POSITIVE_INFINITY : sign * Number(timeMs) }
      })
  })
  if (frontsMs.length === 0) return undefined
  const { sign, rank } = frontsMs.reduce((first, each) => (each.rank > first.rank ? each : first))
  return Number.isFinite(rank) ? sign * rank : null
}

function describeWait(topics: readonly TopicRun[]): string | undefined {
  const registryWait = topics.find(({ run }) => run.registryWait !== null)?.run.registryWait
  const awaited = topics.map(({ input: { topic }, run }) => ({
    topic,
    partitions: run.partitions.awaitedPartitions,
  }))
  return registryWait ?? describeAwaited(awaited, { isEndless: topics[0]?.input.from.type === 'live' })
}

function measureTopic(topicRun: TopicRun, earlyRowCount: number): TopicProgress {
  const { input, run, plan } = topicRun
  const isLive = input.from.type === 'live'
  const sumOf = (countOf: (cursor: PartitionCursor) => number) =>
    run.cursors.reduce((sum, cursor) => sum + countOf(cursor), 0)
  const skippedOffsets = sumOf((cursor) => cursor.skippedOffsets)
  const ahead = run.aheadCounts
  const undecodedCount = ahead.undecoded + sumOf(({ undecodedRecords }) => undecodedRecords)
  return {
    type: 'progress',
    topicId: run.partitions.topicId,
    partitions: [
      ...run.cursors.map((cursor) => ({
        partition: cursor.partition,
        fromOffset: cursor.from,
        toOffset: isLive ? cursor.liveEndOffset : cursor.to,
        // Rows that wait in the buffer are not on the screen yet, so a live tail counts them as lag.
        position:
          (isLive ? cursor.rows.first?.row.offset : undefined) ?? cursor.from + cursor.readOffsetCount,
        // A live tail continues to read a partition after an error.
        error: isLive && cursor.reader.failingSinceMs === null && !cursor.hasFailed ? null : cursor.error,
        skipped: cursor.reportSkipped(),
        ...(cursor.truncation && { truncation: cursor.truncation }),
      })),
      ...plan.unreadable.map(({ partition, error }) => ({
        partition,
        fromOffset: 0,
        toOffset: 0,
        position: 0,
        error,
        skipped: null,
      })),
    ].map((progress) =>
      run.partitions.hasPartition(progress.partition) ? progress : { ...progress, error: null },
    ),
    scannedRecords: ahead.scanned + sumOf(({ scannedRecords }) => scannedRecords),
    matchedRecords: ahead.matched + sumOf(({ matchedRecords }) => matchedRecords),
    restScannedRecords: sumOf(({ restCounts }) => restCounts.scanned),
    ...((ahead.scanned > 0 || earlyRowCount > 0) && {
      ahead: { scannedRecords: ahead.scanned, rowCount: earlyRowCount },
    }),
    undecoded:
      undecodedCount === 0
        ? null
        : {
            count: undecodedCount,
            restCount: sumOf(({ restCounts }) => restCounts.undecoded),
            reason: run.undecodedReason,
          },
    ...(run.unreadableTime !== null && { unreadableTime: run.unreadableTime }),
    ...(skippedOffsets > 0 && { skippedOffsets }),
    scannedBytes: run.scannedBytes,
    rest: [...remainingRanges(topicRun), ...listTails(topicRun)],
  }
}
