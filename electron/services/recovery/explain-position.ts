/** Reads the records that wait from a commit on, and marks those that stand out. */

import { MIB } from '#broker/base'
import { formatBytes } from '#broker/data'
import { type Caveat, incomplete, type WithCaveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { PREVIEW_CHARACTERS, type RecordPreview } from '#contract/kafka/messages'
import { isMarked, WAITING_PAGE_RECORDS } from '#contract/kafka/recovery'
import { readTopicFormats } from '../../store/topic-formats.ts'
import { markRecords, type Outline, outlineRecord } from './mark-records.ts'
import {
  type InputOf,
  listProblems,
  type RecoveryContext,
  type RowSelection,
  scanRows,
} from './recovery-context.ts'
import { toPreview } from './to-preview.ts'

/** The records before the commit with which the waiting ones are compared. */
const PROCESSED_RECORDS = 200
const MAX_PROCESSED_BYTES = 4 * MIB
/** For each page of records. */
const MAX_WAITING_BYTES = 32 * MIB

export async function explainPosition(
  context: RecoveryContext,
  input: InputOf<'explainPosition'>,
  signal: AbortSignal,
) {
  const { connectionId, topic, partition, offset, limit = WAITING_PAGE_RECORDS, isBrief } = input
  const formats = await readTopicFormats(context.workspace, input)
  const selection = { connectionId, topic, formats, partitions: [partition], content: 'whole' as const }
  const position = { type: 'offset', offset } as const
  const maxBytes = MAX_WAITING_BYTES * Math.ceil(limit / WAITING_PAGE_RECORDS)
  const [processedRead, waitingRead] = await Promise.all([
    read(
      context,
      { ...selection, to: position, order: 'newest', limit: PROCESSED_RECORDS },
      { maxBytes: MAX_PROCESSED_BYTES, signal },
    ),
    read(context, { ...selection, from: position, limit, ignoresTransactions: false }, { maxBytes, signal }),
  ])
  // The processed records are only a sample to compare with.
  const [{ value: processed }, { value: waiting, caveats: cuts }] = [processedRead, waitingRead]
  if (waiting.problems[0] !== undefined && waiting.previews[0]?.offset !== offset)
    throw new AppError('broker-error', waiting.problems[0])
  const marks = markRecords(processed.outlines, waiting.outlines)
  const records = waiting.previews.map((row, index) => ({
    ...row,
    decodingProblem: null,
    differences: [],
    ...marks[index],
  }))
  const hasMore = cuts.length > 0 || records.length === limit
  // The marks say which records do not decode, and a transaction matters only where the table ends at it.
  const isShown = ({ code }: Caveat) =>
    code === 'undecoded' ? !records.some(isMarked) : code !== 'held-back' || !hasMore
  return {
    records: isBrief ? [] : records,
    recordCount: records.length,
    markedCount: records.filter(isMarked).length,
    hasMore,
    caveats: [...waiting.caveats.filter(isShown), ...cuts],
    previousOffset: processed.previews[0]?.offset ?? null,
    formats,
  }
}

interface ReadRecords {
  readonly previews: readonly RecordPreview[]
  readonly outlines: readonly Outline[]
  readonly problems: readonly string[]
  readonly caveats: readonly Caveat[]
}

async function read(
  context: RecoveryContext,
  selection: RowSelection,
  { maxBytes, signal }: { readonly maxBytes: number; readonly signal: AbortSignal },
): Promise<WithCaveats<ReadRecords>> {
  const previews: RecordPreview[] = []
  const outlines: Outline[] = []
  let [sizeBytes, problems, caveats]: [number, string[], readonly Caveat[]] = [0, [], []]
  let gap: string | null = null
  for await (const event of scanRows(context, selection, signal)) {
    if (event.type === 'progress') [problems, caveats] = [listProblems(event), event.caveats]
    // Only a progress event tells what was skipped between the rows before it.
    if (event.type === 'progress' && gap !== null) break
    for (const row of event.type === 'records' ? event.records : []) {
      if (sizeBytes >= maxBytes) {
        gap = `Loupe stopped after ${previews.length} records because it reached the ${formatBytes(maxBytes)} limit.`
        break
      }
      sizeBytes += row.sizeBytes
      previews.push(toPreview(row, PREVIEW_CHARACTERS))
      outlines.push(outlineRecord(row))
    }
  }
  signal.throwIfAborted()
  return {
    value: { previews, outlines, problems, caveats },
    caveats: gap === null ? [] : [incomplete('sampled', gap)],
  }
}
