/** Finds out whether an application continues in each partition in which it has read or committed before a fault. */
import type { KafkaClient } from '../../../client/index.ts'
import { LATEST_TIMESTAMP } from '../../../protocol/index.ts'
import type { ApplicationRecord } from '../ledger/application-record.ts'
import { listGroups } from '../ledger/deliveries.ts'
import type { ProgressEvent } from '../ledger/progress.ts'
import type { Observers } from './observers.ts'

/** A commit is overdue after this many of the application's own intervals. */
const OVERDUE_INTERVALS = 3

interface Options {
  readonly observers: Observers
  readonly openClient: () => KafkaClient
  /** Partitions without traffic since this time are not watched. */
  readonly sinceMs: number
  readonly faultAtMs: number
  readonly signal: AbortSignal
}

/** Call it after the first success. Only what the application does from then on shows that it continues. */
export async function watchPartitions(application: ApplicationRecord, options: Options) {
  const { observers, sinceMs } = options
  const moving = [...application.progress.partitions].filter(
    ([, { read, commit }]) => read !== null && Math.max(read.atMs, commit?.atMs ?? 0) >= sinceMs,
  )
  const commitIntervalMs = findCommitInterval(application.progress.events)
  const ends = await readEnds(
    moving.map(([, progress]) => progress),
    options,
  )
  await observers.sync()
  // A rebalance can give a partition to another application of the group.
  const groups = listGroups(application)
  const peers = observers.ledger.applications.all.filter(
    (each) => each !== application && listGroups(each).some((group) => groups.includes(group)),
  )
  const readPosition = (key: string) => {
    const states = [application, ...peers].flatMap(({ progress }) => progress.partitions.get(key) ?? [])
    const [reader] = states.toSorted((a, b) => (b.read?.atMs ?? 0) - (a.read?.atMs ?? 0))
    const [committer] = states.toSorted((a, b) => (b.commit?.atMs ?? 0) - (a.commit?.atMs ?? 0))
    return {
      fetched: reader?.fetchedOffset ?? -1,
      lastRecord: reader?.read?.lastRecordOffset ?? -1,
      readAtMs: reader?.read?.atMs ?? 0,
      committed: committer?.commit?.offset ?? null,
    }
  }
  const watched = moving.flatMap(([key, { topic, partition }], index) => {
    const end = ends[index] ?? -1
    return end < 0 ? [] : { key, name: `${topic}-${partition}`, end, first: readPosition(key) }
  })
  const listStates = () =>
    watched.map(({ key, name, end, first }) => {
      const { fetched, lastRecord, readAtMs, committed } = readPosition(key)
      const hasCommitted = committed !== first.committed
      // Some applications commit the offset of the last record, and not the next one.
      const isCommitDue = committed !== null && committed < lastRecord && !hasCommitted
      const isReadDue = fetched < end && fetched <= first.fetched && !hasCommitted
      const isIdle = !hasCommitted && readAtMs < options.faultAtMs
      return { name, hasCommitted, isCommitDue, isReadDue, isIdle }
    })
  return {
    isDone: () => listStates().every(({ isCommitDue, isReadDue }) => !isCommitDue && !isReadDue),
    /** A client can fetch a partition that nobody processes. That shows if it commits in the others, or if it should have. */
    result: (waitedMs: number) => {
      const states = listStates()
      const commits =
        states.some(({ hasCommitted }) => hasCommitted) || waitedMs > OVERDUE_INTERVALS * commitIntervalMs
      const stalled = states.filter(({ isReadDue, isCommitDue }) => isReadDue || (isCommitDue && commits))
      const idle = states.filter((state) => state.isIdle && !stalled.includes(state))
      return { stalled: stalled.map(({ name }) => name), idle: idle.map(({ name }) => name) }
    },
  }
}

/** Returns the longest time between the last two commits that have moved a partition. Without two, it is infinite. */
function findCommitInterval(events: readonly ProgressEvent[]): number {
  const commits = events.filter(({ kind }) => kind === 'commit')
  const intervalsMs = [
    ...Map.groupBy(commits, ({ topic, partition }) => `${partition} ${topic}`).values(),
  ].flatMap((own) => {
    const [before, last] = own.filter(({ offset }, index) => offset !== own[index - 1]?.offset).slice(-2)
    return before === undefined || last === undefined ? [] : last.atMs - before.atMs
  })
  return intervalsMs.length === 0 ? Number.POSITIVE_INFINITY : Math.max(...intervalsMs)
}

/** A partition whose topic is gone has -1. */
async function readEnds(
  partitions: readonly { readonly topic: string; readonly partition: number }[],
  { openClient, signal }: Options,
): Promise<number[]> {
  if (partitions.length === 0) return []
  const client = openClient()
  try {
    const queries = partitions.map(({ topic, partition }) => ({
      topic,
      partition,
      timestampMs: LATEST_TIMESTAMP,
    }))
    const results = await client.admin.listOffsets(queries, { signal, isolation: 'readCommitted' })
    return results.map(({ error, offset }) => {
      if (error === null) return offset
      // Without the end, only a move shows that the partition is not stalled.
      return error.errorName.startsWith('UNKNOWN_TOPIC') ? -1 : Number.POSITIVE_INFINITY
    })
  } finally {
    await client.close()
  }
}
