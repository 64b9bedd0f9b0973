/** Reads the ranges of a plan: some megabytes for the preview of masking, or all of them into a file. */

import { assert, KIB, MIB } from '#broker/base'
import type { RecordView } from '#broker/protocol'
import { CopyFileWriter, type CopyManifest } from '#broker/server'
import { describeOutage, systemRuntime, waitOutOutage } from '#broker/system'
import { approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { CopySummary, MaskingPreview } from '#contract/kafka/exact-copy'
import { inParallel } from '../../../runtime/in-parallel.ts'
import { type ClusterAddress, summarizeCopy } from '../../cluster/index.ts'
import { PayloadReader } from '../payload-reader.ts'
import { openRegistrySchemas } from '../schemas/source-schemas.ts'
import { LoadNeeded } from '../source-record.ts'
import { RangeEdges } from './close-range.ts'
import { editBatch, listRecords, type RecordChange } from './edit-batch.ts'
import type { PreviewCall, RunCall, RunProgress } from './exact-copy-contract.ts'
import type { Plan, PlannedRange } from './plan-exact-copy.ts'
import type { CopiedGroup } from './read-source.ts'
import { RecordMasker } from './record-masker.ts'
import { countOffsets, searchPeriod } from './search-period.ts'
import { MAX_PARALLEL_PARTITIONS, type Reading, type SourceLog } from './source-log.ts'
import type { Piece } from './text-masker.ts'

const PREVIEW_BYTES = 8 * MIB
const PREVIEW_RECORDS = 20_000
const MIN_PREVIEW_SHARE_BYTES = 4 * KIB
const MAX_SAMPLE_FIELDS = 100
const MAX_SAMPLE_CHARACTERS = 200
/** A key and a value can each need a schema, its subjects, and the subject of their topic. */
const MAX_LOADS_PER_RECORD = 10

/** Starts at the positions, because the record that stops an application is there. */
export async function previewMasking(
  plan: Plan,
  call: PreviewCall,
  reading: Reading,
): Promise<MaskingPreview> {
  const masker = new RecordMasker(call.rules, { ...call.choices, pseudonyms: plan.pseudonyms })
  maskGroup(plan.placeGroup(plan.topics, new Set()), masker)
  const mask = createMask(masker, call)
  const { focus } = plan.view
  const isFocus = ({ topic, partition }: SourceLog) =>
    topic.name === focus?.topic && partition === focus.partition
  const ranges = plan.topics
    .flatMap((topic) => topic.ranges)
    .filter(({ startOffset, endOffset }) => startOffset < endOffset)
    .sort((a, b) => Number(isFocus(b.log)) - Number(isFocus(a.log)))
  let sample: MaskingPreview['sample'] | undefined
  let isComplete = true
  await inParallel(ranges, MAX_PARALLEL_PARTITIONS, async (range) => {
    const { log, startOffset, endOffset } = range
    const share = {
      sizeBytes: Math.max(MIN_PREVIEW_SHARE_BYTES, Math.floor(PREVIEW_BYTES / ranges.length)),
      recordCount: Math.ceil(PREVIEW_RECORDS / ranges.length),
    }
    const position = range.position ?? startOffset
    for (const span of [
      { startOffset: position, endOffset },
      { startOffset, endOffset: position },
    ])
      for (let fromOffset = span.startOffset; fromOffset < span.endOffset;) {
        if (share.sizeBytes <= 0 || share.recordCount <= 0) return void (isComplete = false)
        const toOffset = Math.min(span.endOffset, fromOffset + Math.max(share.recordCount, 1))
        const chunk = await log.read(reading, {
          fromOffset,
          toOffset: log.topic.isCompacted ? span.endOffset : toOffset,
          maxBytes: share.sizeBytes,
        })
        const records = chunk.batches.flatMap((batch) =>
          listRecords(batch, { ...span, startOffset: fromOffset }),
        )
        isComplete &&= records.length <= share.recordCount
        for (const record of records.slice(0, share.recordCount)) {
          const { pieces } = await mask(log, record)
          if (range === ranges[0]) sample ??= toSample(pieces, call.address)
        }
        share.sizeBytes -= chunk.sizeBytes
        share.recordCount -= records.length
        fromOffset = chunk.nextOffset
      }
  })
  const caveats = masker.notes.map((note) => approximate('converted', note))
  return { ...masker.report, caveats, isComplete, sample: sample ?? [] }
}

function maskGroup(group: CopiedGroup | null, masker: RecordMasker | null): CopiedGroup | null {
  if (group === null || masker === null) return group
  const offsets = group.offsets.map((each) => ({
    ...each,
    metadata: masker.maskOffsetMetadata(each.topic, each.metadata),
  }))
  return { ...group, offsets }
}

function toSample(pieces: readonly Piece[], { masking }: ClusterAddress) {
  return pieces
    .filter(({ fate }) => fate !== 'kept-name')
    .map(({ path, source, copy, fate }) => ({
      field: path || 'value',
      source: fate !== 'kept' && masking !== undefined ? null : source.slice(0, MAX_SAMPLE_CHARACTERS),
      copy: copy.slice(0, MAX_SAMPLE_CHARACTERS),
      isMasked: fate !== 'kept',
    }))
    .sort((a, b) => Number(b.isMasked) - Number(a.isMasked))
    .slice(0, MAX_SAMPLE_FIELDS)
}

function createMask(masker: RecordMasker, { address, formats }: Pick<PreviewCall, 'address' | 'formats'>) {
  const readers = new Map(
    formats.map(([topic, each]) => [
      topic,
      new PayloadReader(openRegistrySchemas(address, topic, { skipsDeniedSubjects: true }), {
        topic,
        formats: each,
      }),
    ]),
  )
  return async ({ topic: { name: topic }, partition }: SourceLog, record: RecordView) => {
    const payloads = readers.get(topic) ?? new PayloadReader(null, { topic })
    for (let loadCount = 0; ; loadCount += 1)
      try {
        return masker.mask(record, { topic, partition, payloads })
      } catch (error) {
        if (!(error instanceof LoadNeeded)) throw error
        if (loadCount === MAX_LOADS_PER_RECORD)
          throw new AppError('broker-error', `The schemas of ${topic} cannot be loaded.`)
        await error.load()
      }
  }
}

interface Run {
  readonly plan: Plan
  readonly reading: Reading
  readonly writer: CopyFileWriter
  readonly progress: RunProgress
  readonly mask: ((log: SourceLog, record: RecordView) => Promise<RecordChange | null>) | null
}

/** Leaves no file after a failure. `progress` is changed in place. */
export async function runExactCopy(
  planned: Plan,
  call: RunCall,
  { reading: outer, progress }: { readonly reading: Reading; readonly progress: RunProgress },
): Promise<CopySummary> {
  const { rules, choices } = call
  const plan = await completeRanges(planned, outer, progress)
  const failure = new AbortController()
  const reading = { ...outer, signal: AbortSignal.any([outer.signal, failure.signal]) }
  const outlast = <Result>(attempt: () => Promise<Result>) =>
    waitOutOutage(attempt, {
      ...systemRuntime,
      signal: reading.signal,
      onWait: (reason) => void (progress.wait = reason),
      describe: (error) =>
        describeOutage(error) ??
        (error instanceof AppError && error.detail['isRegistryOutage'] === true ? error.message : null),
    })
  const masker = rules && new RecordMasker(rules, { ...choices, pseudonyms: plan.pseudonyms })
  const maskOnce = masker && createMask(masker, call)
  const mask: Run['mask'] =
    maskOnce &&
    (async (log, record) =>
      (await maskOnce(log, record).catch(() => outlast(() => maskOnce(log, record)))).change)
  const writer = await CopyFileWriter.open(call.path)
  try {
    const logs = new Map<PlannedRange, CopyManifest['topics'][number]['partitions'][number]>()
    await inParallel(
      plan.topics.flatMap(({ ranges }) => ranges),
      MAX_PARALLEL_PARTITIONS,
      async (range) => {
        // The first failure stops the other partitions, and the file is discarded only after they have ended.
        if (reading.signal.aborted) return
        await copyRange(range, { plan, reading, writer, progress, mask }).then(
          (log) => logs.set(range, log),
          (error: unknown) => failure.abort(error),
        )
      },
    )
    reading.signal.throwIfAborted()
    const { registry, missing } = await outlast(() =>
      plan.schemas.collect(
        plan.topics.map(({ name }) => name),
        reading.signal,
      ),
    )
    const group = maskGroup(plan.placeGroup(plan.topics, reading.notes), masker)
    const recordCount = [...logs.values()].reduce((sum, log) => sum + log.recordCount, 0)
    assert(logs.size === plan.topics.flatMap(({ ranges }) => ranges).length, 'each planned range is copied')
    assert(
      masker === null || masker.report.checkedCount === recordCount,
      'each copied record has passed the masker',
    )
    const file = await writer.finish({
      createdAtMs: systemRuntime.clock.nowMs(),
      sourceName: call.sourceName,
      focus: plan.view.focus,
      group,
      topics: plan.topics.map(({ name, replicationFactor, configs, ranges }) => ({
        name,
        replicationFactor,
        configs,
        partitions: ranges.flatMap((range) => logs.get(range) ?? []),
      })),
      registry,
      masking: rules &&
        masker && {
          ...masker.report,
          ...choices,
          fieldRules: rules.fields,
          patternCount: rules.patterns.length,
        },
      notes: [...new Set([...plan.notes, ...reading.notes, ...missing, ...(masker?.notes ?? [])])],
    })
    return summarizeCopy(file)
  } finally {
    await writer.discard()
  }
}

/** Searches the offsets that the plan has left, and widens the ranges of a period to the records that it finds. */
async function completeRanges(plan: Plan, reading: Reading, progress: RunProgress): Promise<Plan> {
  const { period } = plan
  if (period === null) return plan
  const ranges = plan.topics.flatMap((topic) => topic.ranges)
  progress.total += countOffsets(ranges.flatMap(({ unsearched }) => unsearched))
  const search = {
    period,
    budget: { sizeBytes: Number.POSITIVE_INFINITY },
    onSearched: (offsetCount: number) => void (progress.done += offsetCount),
  }
  const widened = await inParallel(ranges, MAX_PARALLEL_PARTITIONS, (range) =>
    searchPeriod(reading, range, search),
  )
  progress.total += countOffsets(widened) - countOffsets(ranges)
  const topics = plan.topics.map((topic) => ({
    ...topic,
    ranges: widened.filter(({ log }) => log.topic.name === topic.name),
  }))
  return { ...plan, topics }
}

async function copyRange(planned: PlannedRange, run: Run) {
  const { reading, writer, progress } = run
  const { log, endOffset } = planned
  const range = { startOffset: planned.startOffset, endOffset }
  const edges = new RangeEdges(log, range)
  const blocks = []
  let recordCount = 0
  for (let fromOffset = range.startOffset; fromOffset < endOffset;) {
    const chunk = await log.readRetained(reading, { fromOffset, toOffset: endOffset })
    assert(chunk.nextOffset > fromOffset, 'each read of a range moves forward', { fromOffset })
    const batches: Buffer[] = []
    for (const batch of chunk.batches.filter(({ header }) => header.baseOffset < endOffset)) {
      const records = listRecords(batch, range)
      const changes = new Map<RecordView, RecordChange>()
      for (const record of records) {
        run.plan.schemas.see(record, log.topic.name)
        const change = run.mask && (await run.mask(log, record))
        if (change !== null) changes.set(record, change)
      }
      recordCount += records.length
      batches.push(editBatch(batch, range, { records, changes }))
      edges.add(batch)
    }
    if (batches.length > 0) blocks.push(await writer.addBlock(Buffer.concat(batches)))
    progress.done += Math.min(chunk.nextOffset, endOffset) - fromOffset
    fromOffset = chunk.nextOffset
    reading.signal.throwIfAborted()
  }
  assert(recordCount <= endOffset - range.startOffset, 'each offset of a range has at most one record', range)
  const { head, gap, markers } = await edges.close(reading)
  if (head.length > 0) blocks.unshift(await writer.addBlock(Buffer.concat(head)))
  if (gap.length + markers.length > 0) blocks.push(await writer.addBlock(Buffer.concat([...gap, ...markers])))
  return {
    startOffset: range.startOffset - head.length,
    endOffset: endOffset + markers.length,
    recordCount,
    blocks,
  }
}
