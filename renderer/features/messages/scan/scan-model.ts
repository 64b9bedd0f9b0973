/**
 * The state of a scan: rows, progress and result. `scan-session.ts` applies the events from the back end to this state.
 * A scan consists of several runs if the user resumes it.
 */
import type { Caveat } from '#contract/caveat'
import type {
  PartitionProgress,
  RecordPlace,
  RecordPreview,
  ScanEvent,
  ScanInput,
  ScanRange,
  SkippedBatches,
  UndecodedRecords,
} from '#contract/kafka/messages'
import { toScanOrder } from '#logic/records/scan-order'

/** Maximum number of rows that a live tail keeps. The oldest rows are dropped first. */
export const MAX_LIVE_ROWS = 20_000
/** The same for the text of their values. */
const MAX_LIVE_CHARACTERS = 50_000_000

/** The totals of all previous runs of a scan. The counters of the current run are added to these totals. */
interface Totals {
  readonly rowCount: number
  readonly scannedRecords: number
  readonly matchedRecords: number
  readonly scannedBytes: number
  readonly fetchedBytes?: number | undefined
  readonly elapsedMs: number
  readonly skipped: readonly SkippedPartition[]
  readonly undecoded: UndecodedRecords | null
  readonly skippedLiveCount?: number | undefined
}

/** The batches of a partition that could not be decoded. */
export interface SkippedPartition extends SkippedBatches, Place {}

type Place = Pick<RecordPlace, 'topic' | 'partition'>

/** Identifies a partition, also in a scan of several topics. */
export function placeKey({ topic, partition }: Place): string | number {
  return topic === undefined ? partition : `${topic}/${partition}`
}

type Progress = Extract<ScanEvent, { type: 'progress' }>

export interface ScanModel {
  /** The rows in display order. */
  readonly rows: readonly RecordPreview[]
  readonly partitions: readonly PartitionProgress[]
  /** Those of several topics of which nothing could be read. */
  readonly failedTopics?: Progress['failedTopics']
  readonly scannedRecords: number
  readonly matchedRecords: number
  readonly scannedBytes: number
  /** Set in a search of a remote cluster: what it has sent. The other bytes were kept from earlier reads. */
  readonly fetchedBytes?: number | undefined
  readonly elapsedMs: number
  readonly end: 'end' | 'limit' | 'budget' | null
  /** The remaining offset ranges, which the next run must read. They include the rows since the last progress event. */
  readonly rest: readonly ScanRange[]
  /** True if records were read before their turn, so that those read are not only the newest or oldest. */
  readonly hasReadAhead?: boolean
  /** Number of scanned records that lie within `rest`, and will therefore be read again. */
  readonly restScannedRecords: number
  readonly undecoded: UndecodedRecords | null
  /** The first record with a value that a condition could not read as a time. */
  readonly unreadableTime?: RecordPlace | undefined
  /** Why the scan is waiting for the registry or for a broker. */
  readonly waitingFor?: string | undefined
  /** Set if an open transaction holds back records of the range. */
  readonly heldBack?: Caveat | undefined
  /** Set if followers have answered for a leader. */
  readonly bypass?: Caveat | undefined
  /** Set if retention has deleted records before the scan reached them, or a log was truncated. */
  readonly deleted?: Caveat | undefined
  /** The fields of the filter that older Avro records lack. Each run of the scan counts its own records. */
  readonly defaults?: readonly Caveat[] | undefined
  /** At most this many of the oldest records of a live tail are missing from `rows`. */
  readonly omittedLiveCount?: number | undefined
  /** The records that a live tail has jumped over to stay at the newest ones. */
  readonly skippedLiveCount?: number | undefined
  /** The rows of a live tail that were removed in this run, because their log was truncated. */
  readonly removedCount?: number | undefined
  /** The logs that `rest` belongs to. */
  readonly logs?: Progress['logs'] | undefined
  /** The highest end offset of each partition in all runs. */
  readonly endOffsets: ReadonlyMap<number, number>
  readonly previousTotals: Totals
}

const ZERO_TOTALS: Totals = {
  rowCount: 0,
  scannedRecords: 0,
  matchedRecords: 0,
  scannedBytes: 0,
  elapsedMs: 0,
  skipped: [],
  undecoded: null,
}

export const EMPTY_SCAN: ScanModel = {
  rows: [],
  partitions: [],
  scannedRecords: 0,
  matchedRecords: 0,
  scannedBytes: 0,
  elapsedMs: 0,
  end: null,
  rest: [],
  restScannedRecords: 0,
  undecoded: null,
  endOffsets: new Map(),
  previousTotals: ZERO_TOTALS,
}

type ScanKind = Pick<ScanInput, 'from'> & Partial<Pick<ScanInput, 'order' | 'likelyFirst' | 'readsTailLast'>>

/** Applies scan events to the model and returns the updated model. */
export function applyEvents(model: ScanModel, events: readonly ScanEvent[], input: ScanKind): ScanModel {
  // The rows before a truncation belong to another log than those after it.
  const index = events.findIndex(
    (event) => event.type === 'progress' && listNewTruncations(model, event).size > 0,
  )
  if (index < 0) return applyBatch(model, events, input)
  const before = applyBatch(model, events.slice(0, index), input)
  const truncations = listNewTruncations(before, events[index])
  const rows = before.rows.filter(
    (row) => row.offset < (truncations.get(placeKey(row)) ?? Number.POSITIVE_INFINITY),
  )
  const removedCount = (before.removedCount ?? 0) + before.rows.length - rows.length
  const after = applyBatch({ ...before, rows, removedCount }, events.slice(index, index + 1), input)
  return applyEvents(after, events.slice(index + 1), input)
}

/** Returns the offset from which the rows of each partition are gone, if the model does not know of that yet. */
function listNewTruncations(model: ScanModel, event: ScanEvent | undefined) {
  const truncated = event?.type === 'progress' ? event.partitions.filter(({ truncation }) => truncation) : []
  const counts = new Map(
    truncated.length === 0 ? [] : model.partitions.map((each) => [placeKey(each), each.truncation?.count]),
  )
  return new Map(
    truncated
      .filter((each) => each.truncation?.count !== counts.get(placeKey(each)))
      .map((each) => [placeKey(each), each.truncation?.offset]),
  )
}

function applyBatch(model: ScanModel, events: readonly ScanEvent[], input: ScanKind): ScanModel {
  const newRows = events.flatMap((event) => (event.type === 'records' ? event.records : []))
  let nextModel = newRows.length === 0 ? model : addRows(model, newRows, input)
  for (const event of events) {
    if (event.type === 'progress') {
      const { previousTotals } = nextModel
      const defaults = event.caveats.filter(({ code }) => code === 'default')
      const reportedPartitions = new Set(event.partitions.map(placeKey))
      nextModel = {
        ...nextModel,
        partitions: [
          ...nextModel.partitions.filter((each) => !reportedPartitions.has(placeKey(each))),
          ...event.partitions,
        ],
        ...(event.failedTopics && { failedTopics: mergeFailedTopics(nextModel, event) }),
        scannedRecords: previousTotals.scannedRecords + event.scannedRecords,
        matchedRecords: previousTotals.matchedRecords + event.matchedRecords - (nextModel.removedCount ?? 0),
        scannedBytes: previousTotals.scannedBytes + event.scannedBytes,
        fetchedBytes:
          event.fetchedBytes === undefined
            ? undefined
            : (previousTotals.fetchedBytes ?? 0) + event.fetchedBytes,
        elapsedMs: previousTotals.elapsedMs + event.elapsedMs,
        endOffsets: raiseEndOffsets(nextModel.endOffsets, event.partitions),
        rest: event.rest,
        waitingFor: event.waitingFor,
        unreadableTime: nextModel.unreadableTime ?? event.unreadableTime,
        // A further run reads older ranges, and does not see the transaction again. A live tail sees it end.
        heldBack:
          event.caveats.find(({ code }) => code === 'held-back') ??
          (input.from.type === 'live' ? undefined : nextModel.heldBack),
        bypass: event.caveats.find(({ code }) => code === 'bypassed') ?? nextModel.bypass,
        deleted: findDeleted(event) ?? nextModel.deleted,
        defaults: defaults.length > 0 ? defaults : nextModel.defaults,
        logs: event.logs,
        skippedLiveCount: (previousTotals.skippedLiveCount ?? 0) + (event.skippedOffsets ?? 0) || undefined,
        hasReadAhead: nextModel.hasReadAhead === true || (event.ahead?.scannedRecords ?? 0) > 0,
        restScannedRecords: event.restScannedRecords,
        undecoded:
          event.undecoded === null
            ? previousTotals.undecoded
            : { ...event.undecoded, count: event.undecoded.count + (previousTotals.undecoded?.count ?? 0) },
      }
    } else if (event.type === 'done') nextModel = { ...nextModel, end: event.reason, rest: event.rest }
  }
  return nextModel
}

/**
 * Returns the initial model for resuming a scan. Drops the rows received since the last progress event, and subtracts
 * `restScannedRecords` from the scanned count. The next run reads those records again.
 */
export function modelForResuming(model: ScanModel): ScanModel {
  const rest = Map.groupBy(model.rest, placeKey)
  const rows = model.rows.filter(
    (row) => !rest.get(placeKey(row))?.some(({ from, to }) => from <= row.offset && row.offset < to),
  )
  const { scannedBytes, fetchedBytes, elapsedMs } = model
  const counts = {
    scannedRecords: model.scannedRecords - model.restScannedRecords,
    matchedRecords: rows.length,
    undecoded: withoutRest(model.undecoded),
  }
  const skipped = getSkippedPartitions(model)
  const previousTotals = { rowCount: rows.length, ...counts, scannedBytes, fetchedBytes, elapsedMs, skipped }
  const partitions = model.partitions.map((partitionState) => ({ ...partitionState, skipped: null }))
  return {
    ...model,
    ...counts,
    rows,
    partitions,
    end: null,
    restScannedRecords: 0,
    previousTotals,
  }
}

/** Returns the number of offsets that a further run would read. */
export function countRest({ rest }: ScanModel): number {
  return rest.reduce((sum, { from, to }) => sum + to - from, 0)
}

/** Returns the number of records that a live tail has not read yet. */
export function calculateLag(
  partitions: readonly Pick<PartitionProgress, 'position' | 'toOffset'>[],
): number {
  return partitions.reduce((sum, { position, toOffset }) => sum + Math.max(0, toOffset - position), 0)
}

/** Returns the number of offsets after the end of a finished scan. `logEndOffsets` is indexed by partition. */
export function countNewerOffsets({ endOffsets }: ScanModel, logEndOffsets: readonly number[]): number {
  return calculateLag(
    [...endOffsets].map(([partition, position]) => ({ position, toOffset: logEndOffsets[partition] ?? 0 })),
  )
}

/** Returns the batches that could not be decoded, summed per partition over all runs of the scan. */
export function getSkippedPartitions({ partitions, previousTotals }: ScanModel): readonly SkippedPartition[] {
  const skippedByPartition = new Map(
    previousTotals.skipped.map((partitionState) => [placeKey(partitionState), partitionState]),
  )
  for (const { topic, partition, skipped } of partitions) {
    if (skipped === null) continue
    const key = placeKey({ topic, partition })
    const earlierSkips = skippedByPartition.get(key)
    skippedByPartition.set(key, {
      ...(topic !== undefined && { topic }),
      ...skipped,
      ...earlierSkips,
      partition,
      batchCount: skipped.batchCount + (earlierSkips?.batchCount ?? 0),
    })
  }
  return [...skippedByPartition.values()].sort((a, b) => a.partition - b.partition)
}

/** Returns the partitions that could not be read completely. */
export function failedPartitions({ partitions }: ScanModel): readonly PartitionProgress[] {
  return partitions.filter(({ error }) => error !== null).sort((a, b) => a.partition - b.partition)
}

/** True if the scan has left out records of its range that a further run would not read. */
export function hasOmissions(model: ScanModel): boolean {
  const hasFailures =
    Boolean(model.failedTopics?.length) ||
    failedPartitions(model).length > 0 ||
    getSkippedPartitions(model).length > 0
  return (
    hasFailures || (model.heldBack ?? model.deleted) !== undefined || model.bypass?.effect === 'incomplete'
  )
}

/** True if every partition failed before it delivered a record, so that the scan says nothing about the topic. */
export function hasReadNothing({ partitions, scannedRecords }: ScanModel): boolean {
  return scannedRecords === 0 && partitions.length > 0 && partitions.every(({ error }) => error !== null)
}

/** A further run has no ranges of a topic that has failed, so it does not report that topic again. */
function mergeFailedTopics({ failedTopics = [] }: ScanModel, event: Progress): Progress['failedTopics'] {
  const reported = event.failedTopics ?? []
  const names = new Set([...reported, ...event.partitions].map(({ topic }) => topic))
  return [...failedTopics.filter(({ topic }) => !names.has(topic)), ...reported]
}

/** A single topic that was created again has a note of its own. */
function findDeleted({ caveats, failedTopics }: Progress): Caveat | undefined {
  const found = caveats.filter(
    ({ code }) => code === 'deleted' || code === 'truncated' || (code === 'replaced' && failedTopics),
  )
  return found[0] && { ...found[0], message: found.map(({ message }) => message).join(' ') }
}

function raiseEndOffsets(endOffsets: ScanModel['endOffsets'], partitions: readonly PartitionProgress[]) {
  const raisedOffsets = new Map(endOffsets)
  for (const { partition, toOffset } of partitions)
    raisedOffsets.set(partition, Math.max(toOffset, endOffsets.get(partition) ?? 0))
  return raisedOffsets
}

function withoutRest(undecoded: UndecodedRecords | null): UndecodedRecords | null {
  if (undecoded === null || undecoded.count === undecoded.restCount) return null
  return { ...undecoded, count: undecoded.count - undecoded.restCount, restCount: 0 }
}

function addRows(
  model: ScanModel,
  newRows: readonly RecordPreview[],
  { from, order = 'newest', likelyFirst, readsTailLast }: ScanKind,
): ScanModel {
  // A run that ends at its budget also lists its matches although other partitions have not come as far.
  if (likelyFirst || readsTailLast)
    return { ...model, rows: toScanOrder([...model.rows, ...newRows], order, Date.now()) }
  if (from.type !== 'live') return { ...model, rows: [...model.rows, ...newRows] }
  const rows = [...[...newRows].reverse(), ...model.rows]
  let characterCount = 0
  const excessIndex = rows.findIndex(
    ({ value }) => (characterCount += value.text.length) > MAX_LIVE_CHARACTERS,
  )
  const keptCount = Math.min(MAX_LIVE_ROWS, excessIndex < 0 ? rows.length : excessIndex)
  const omittedLiveCount = (model.omittedLiveCount ?? 0) + rows.length - keptCount
  return { ...model, rows: rows.slice(0, keptCount), omittedLiveCount }
}
