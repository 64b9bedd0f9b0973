/** Runs a copy on a sample without writing anything, and estimates the whole from it. */

import type { OffsetRange } from '#broker/client'
import { openEnvelope } from '#broker/data'
import { Masker } from '#broker/data/masking'
import { systemRuntime } from '#broker/system'
import { approximate, mergeCaveats } from '#contract/caveat'
import { AppError, refusal } from '#contract/errors'
import { exactFigure, withDoubt } from '#contract/figure'
import type { CopyPlan, CopySpeed, FileLayout, SampleRecord, TopicTarget } from '#contract/kafka/copy'
import { PREVIEW_CHARACTERS, WIDE_PREVIEW_CHARACTERS } from '#contract/kafka/messages'
import { describeLayout } from '#logic/copies/file-layout'
import { readInteger } from '#logic/records/hex-text'
import type { TextPayload } from '#logic/records/record-text'
import { formatHex, type PayloadPart } from '../../decode/index.ts'
import {
  addMargin,
  countOffsets,
  describeHeldRanges,
  limitRanges,
  narrowSample,
  waitForTransactions,
} from '../../read/index.ts'
import { createLineConverter, toTextRecord } from '../files/export-line.ts'
import { requireDuckDb } from '../files/parquet.ts'
import { type Clients, describeRegistries, openSource } from '../open-source.ts'
import type { PayloadReader } from '../payload-reader.ts'
import { Pipeline } from '../pipeline.ts'
import { RecordConverter, sizeOf } from '../record-converter.ts'
import { NO_SUBJECTS, planSubjects } from '../schemas/target-subjects.ts'
import { describePlace, toSkippedRecord } from '../skipped-record.ts'
import { BadRecordError, PARTS, type SourceRecord } from '../source-record.ts'
import { describeTopic } from '../target/target-topic.ts'
import { planSourceRanges, rangesOfSelection } from '../topic-source.ts'
import type { Decisions, PlanCall } from '../worker-contract.ts'
import { maskBeforeScripts } from './mask-before-scripts.ts'
import { planHiddenCopies } from './plan-hidden-copies.ts'
import { planRules } from './plan-rules.ts'
import { type InspectedTarget, inspectTarget, planTopicTarget } from './plan-target.ts'
import { isKeyPlace } from './rule-plan.ts'

const SAMPLE_RECORDS = 10_000
/** A copy waits longer than a read, because it does not come back for the records behind a transaction. */
const TRANSACTION_WAIT_MS = 2_000
const SAMPLE_BYTES = 16 * 1024 * 1024
const PREVIEW_ROWS = 20
const PREVIEW_HEADERS = 50
const MAX_LISTED_SKIPPED = 20

interface PlanContext {
  readonly clients: Clients
  readonly signal: AbortSignal
}

/** @throws AppError if the source or the target cannot be opened, or a filter or rule is invalid; KafkaError. */
export async function planCopy(request: PlanCall, context: PlanContext) {
  const { spec } = request
  const { target } = spec
  const registries = await describeRegistries(request, context.signal)
  const inspection =
    target.type === 'topic'
      ? inspectTarget(target, {
          ...request,
          ...context,
          ...registries,
          client: context.clients.of(request.targetAddress),
        })
      : null
  inspection?.catch(() => {}) // it is awaited after the source, whose problems come first
  const source = await readSample(request, context)
  const { sample, payloads, reader, sourceCount } = source
  const { rulePlan, places: copiedPlaces } = await planHiddenCopies(sample, { call: request, payloads })
  const call = { ...request, rulePlan }
  // A key that the plan hashes belongs in another partition, like one that a rule hashes.
  const keyRules = rulePlan.copies.some(isKeyPlace)
    ? [{ action: 'hash', target: { type: 'key' } } as const]
    : []
  const isExact = source.isWholeSource
  const masker = call.screenMasking === undefined ? null : new Masker(call.screenMasking)
  const compression = 'compression' in reader ? reader.compression : 'none'
  const openTarget = async (topicTarget: TopicTarget, inspected: InspectedTarget) => {
    const client = context.clients.of(call.targetAddress)
    const topicPlan = await planTopicTarget(topicTarget, {
      ...source,
      ...context,
      ...call,
      ...inspected,
      spec: { ...spec, rules: [...spec.rules, ...keyRules] },
      client,
    })
    const converter = new RecordConverter({
      ...registries,
      ...topicPlan.decisions,
      findClusterId: () => context.clients.readClusterId(call.targetAddress, context.signal),
      spec: { ...spec, target: topicTarget },
      compression,
      payloads,
      isDryRun: true,
      client,
      signal: context.signal,
    })
    return { topicPlan, converter }
  }
  const { topicPlan = null, converter = null } =
    target.type === 'topic' && inspection !== null ? await openTarget(target, await inspection) : {}
  if (target.type === 'file' && target.format === 'parquet') (await requireDuckDb()).close()
  const toLine = target.type === 'file' ? createLineConverter(target, { payloads, masker }) : null
  const convert = (after: SourceRecord, before: SourceRecord) => {
    const converted = converter?.convert(after, before)
    if (converted === null) return null
    return { after, converted, sizeBytes: converted ? sizeOf(converted) : (toLine?.(after).length ?? 0) }
  }
  const isCompacted = converter?.fitter.rules.isCompacted === true
  const pipeline = new Pipeline(spec, { ...call, payloads, convert, isCompacted, findsSuspects: true })
  const outcomes = await pipeline.process(sample)
  const results = sample.map((before, index) => ({ before, outcome: outcomes[index] ?? null }))
  for (const { before, outcome } of results)
    if (outcome instanceof BadRecordError && outcome.choices.length > 0) {
      const place = describePlace(toSkippedRecord(before, outcome, call))
      throw refusal(`${outcome.message} The first such record is at ${place}.`, outcome.choices)
    }
  const written = results.flatMap(({ before, outcome }) =>
    outcome === null || outcome instanceof BadRecordError ? [] : { before, ...outcome },
  )
  const skipped = results.flatMap(({ before, outcome }) =>
    outcome instanceof BadRecordError ? toSkippedRecord(before, outcome, call) : [],
  )
  const scale = sample.length === 0 ? 0 : sourceCount / sample.length
  const recordCount = Math.round(written.length * scale)
  const sizeBytes = Math.round(written.reduce((sum, record) => sum + record.sizeBytes, 0) * scale)
  await converter?.checkPlan(
    written.flatMap(({ converted }) => converted ?? []),
    sizeBytes,
  )
  const shown =
    spec.source.type === 'file'
      ? written
      : written.toReversed().sort((a, b) => Number(b.before.timestampMs) - Number(a.before.timestampMs))
  const ruleCaveats = await planRules(pipeline, {
    call,
    payloads,
    masker,
    sample,
    isExact,
    written,
    isCompacted,
    copiedPlaces,
  })
  const pairs = shown.slice(0, PREVIEW_ROWS).map(({ before, after, converted }) => ({
    before,
    after,
    readEncoded: (part: PayloadPart) => (converted && converter?.readEncoded(converted, part)) ?? null,
  }))
  const rows = await describeRows(pairs, { call, payloads, masker })
  const subjects =
    target.type === 'topic'
      ? await planSubjects(
          written.map(({ after }) => after),
          {
            ...registries,
            findClusterId: () => context.clients.readClusterId(call.targetAddress, context.signal),
            target,
            payloads,
          },
        )
      : NO_SUBJECTS
  const schemas = [...(converter?.mappings ?? []), ...subjects.mappings]
  const refused = schemas.find(({ reason }) => reason !== null)
  const emptyProblem =
    sample.length === 0 && 'layout' in reader && !reader.mayBeEmpty ? describeEmptyFile(reader.layout) : null
  const toFigure = (value: number) =>
    withDoubt(
      exactFigure(value, systemRuntime.clock.nowMs()),
      'estimate',
      isExact ? null : 'Loupe has read only a sample.',
    )
  const risks = [
    call.leavesProduction === true && 'These records leave a production cluster.',
    isExact &&
      emptyProblem === null &&
      sample.length === 0 &&
      (spec.source.type === 'file'
        ? 'The file contains no records.'
        : 'The range contains no records. Check its start and its end.'),
  ].filter((warning) => warning !== false)
  const plan: CopyPlan = {
    sourceRecordCount: toFigure(sourceCount),
    recordCount: toFigure(recordCount),
    sizeBytes: toFigure(sizeBytes),
    durationMs: estimateDuration(spec.speed, { recordCount, scale, sample }),
    sample: {
      read: sample.length,
      written: written.length,
      skipped: skipped.length,
      filtered: sample.length - written.length - skipped.length,
    },
    rows,
    skipped: skipped.slice(0, MAX_LISTED_SKIPPED),
    file: 'layout' in reader ? reader.layout : null,
    topic: topicPlan && {
      isNew: topicPlan.decisions.newTopic !== null,
      partitionCount: topicPlan.decisions.writePlan.placement.partitionCount,
      partitioning: topicPlan.decisions.partitioning,
      hasTransactions: topicPlan.decisions.hasTransactions,
      encodingSubjects: converter?.encodingSubjects ?? [],
      writePlan: topicPlan.decisions.newTopic === null ? topicPlan.decisions.writePlan : undefined,
    },
    schemas,
    caveats: mergeCaveats([
      ...source.caveats,
      ...reader.caveats,
      ...(converter?.caveats ?? []),
      ...subjects.caveats,
      ...(topicPlan?.caveats ?? []),
      ...ruleCaveats,
      ...risks.map((message) => approximate('risk', message)),
    ]),
    problem:
      refused === undefined
        ? emptyProblem
        : `${refused.targetSubject} refuses schema ${refused.sourceId}. ${refused.reason} Choose another subject, or write plain JSON.`,
  }
  const decisions: Decisions = {
    ...(topicPlan?.decisions ?? { partitioning: 'same', hasTransactions: false, newTopic: null }),
    partitions: toPositions(source.ranges),
    sourceId: 'fingerprint' in reader ? reader.fingerprint : (source.sourceTopic?.topicId ?? null),
    layoutVersion: 6,
    rulePlan,
    fileLayout: plan.file ?? undefined,
    newSubjects: subjects.schemas,
    caveats: source.caveats,
    sourceClusterId: await context.clients.readClusterId(call.sourceAddress, context.signal),
    targetClusterId: await context.clients.readClusterId(call.targetAddress, context.signal),
    compression,
    plainParts: call.spec.source.type === 'file' ? await converter?.listPlainParts() : undefined,
    valueSchemaIds: (spec.source.type === 'file' ? converter?.mapper?.isOutOfOrder : isExact)
      ? (converter?.mapper?.valueIds ?? [])
      : [],
  }
  return { plan, decisions, copyId: topicPlan?.copyId }
}

/** Reads the newest records of a topic, or the first ones of a selection or a file. */
async function readSample(call: PlanCall, { clients, signal }: PlanContext) {
  const { source } = call.spec
  const whenPlanned = planSampleRanges(call, { clients, signal })
  whenPlanned.catch(() => {}) // it is awaited after the check of the topic
  const sourceTopic =
    source.type === 'topic' ? await describeTopic(clients.of(call.sourceAddress), source.topic, signal) : null
  if (source.type === 'topic' && sourceTopic === null)
    throw new AppError('not-found', `Topic ${source.topic} does not exist.`)
  const { ranges, sampleRanges, sampledShare, caveats } = await whenPlanned
  const partitions = toPositions(sampleRanges)
  const opened = await openSource(call, {
    clients,
    signal,
    partitions,
    rowCount: 0,
    topicId: null,
    isMerged: false,
    isJustPlanned: true,
    temporaryPath: null,
  })
  const sample: SourceRecord[] = []
  let sizeBytes = 0
  let isCut = false
  for await (const records of opened.reader.chunks()) {
    isCut = records.length > 0 && (sample.length >= SAMPLE_RECORDS || sizeBytes >= SAMPLE_BYTES)
    if (isCut) break
    for (const record of records) {
      sample.push(record)
      opened.reader.advance(record)
      sizeBytes += record.end - record.keyEnd
    }
  }
  const share = (isCut ? opened.reader.fraction() : 1) * sampledShare
  const selectedCount = source.type === 'topic' && isCut ? source.records?.length : undefined
  const sourceCount = selectedCount ?? Math.round(sample.length / (share || 1))
  const isWholeSource = !isCut && countOffsets(sampleRanges) === countOffsets(ranges)
  return { ...opened, sample, ranges, caveats, sourceTopic, sourceCount, isWholeSource }
}

/** Returns the offsets that the copy reads, and those of its sample. A file has none. */
async function planSampleRanges(
  { spec: { source }, sourceAddress }: PlanCall,
  { clients, signal }: PlanContext,
) {
  if (source.type === 'file' || source.records !== undefined) {
    const ranges = source.type === 'file' ? [] : rangesOfSelection(source.records ?? [])
    return { ranges, sampleRanges: ranges, sampledShare: 1, caveats: [] }
  }
  const client = clients.of(sourceAddress)
  const plan = async () => {
    const corePlan = await planSourceRanges(client, source, { signal })
    const input = { ...source, order: 'newest' } as const
    const widePlan = await addMargin(client, corePlan, { input, runtime: systemRuntime, signal })
    return { ...widePlan, coreRanges: corePlan.ranges }
  }
  const firstPlan = await plan()
  const held = { admin: client.admin, clock: systemRuntime.clock, signal }
  const heldRanges = await waitForTransactions(firstPlan.heldRanges, held, TRANSACTION_WAIT_MS)
  // A second plan includes the records behind the transactions that have ended.
  const { ranges, coreRanges } = firstPlan.heldRanges.length === 0 ? firstPlan : await plan()
  const caveats = await describeHeldRanges(heldRanges, held)
  if (countOffsets(ranges) <= SAMPLE_RECORDS)
    return { ranges, sampleRanges: ranges, sampledShare: 1, caveats }
  // The margin after a time range has few records of the range, so it would make a poor sample.
  const sample = limitRanges(
    await narrowSample(client, coreRanges, { topic: source.topic, runtime: systemRuntime, signal }),
    { readLimit: SAMPLE_RECORDS, order: 'newest' },
  )
  const sampledShare = (countOffsets(sample.ranges) || 1) / (countOffsets(coreRanges) || 1)
  return { ranges, sampleRanges: sample.ranges, sampledShare, caveats }
}

function toPositions(ranges: readonly OffsetRange[]): Decisions['partitions'] {
  return ranges.map(({ partition, from, to }) => ({ partition, from, position: from, to }))
}

async function describeRows(
  pairs: readonly (Record<'before' | 'after', SourceRecord> & {
    readonly readEncoded: (part: PayloadPart) => string | null
  })[],
  {
    call,
    payloads,
    masker,
  }: { readonly call: PlanCall; readonly payloads: PayloadReader; readonly masker: Masker | null },
): Promise<CopyPlan['rows']> {
  const show = ({ kind, text }: TextPayload, part?: PayloadPart) => {
    if (kind === 'null') return null
    const mayBeInteger = kind === 'binary' && part && payloads.formats[part] === 'auto'
    const integer = mayBeInteger ? readInteger(Buffer.from(text, 'base64').toString('hex')) : null
    if (integer !== null) return integer
    // The schema of an envelope would fill the preview.
    return (
      kind === 'binary'
        ? formatHex(Buffer.from(text.slice(0, PREVIEW_CHARACTERS), 'base64'))
        : openEnvelope(text)
    ).slice(0, kind === 'json' ? WIDE_PREVIEW_CHARACTERS : PREVIEW_CHARACTERS)
  }
  const convert = (record: SourceRecord): SampleRecord => {
    const { timestampMs, key, value, headers } = toTextRecord(record, payloads, masker)
    return {
      timestampMs: record.details?.hasNoTimestamp ? null : timestampMs,
      key: show(key, 'key'),
      value: show(value, 'value'),
      headers: headers
        .slice(0, PREVIEW_HEADERS)
        .map((header) => ({ key: header.key, value: show(header.value) })),
    }
  }
  const pipeline = new Pipeline({ filters: [], predicate: '', rules: [] }, { ...call, payloads, convert })
  const { target } = call.spec
  const rows: CopyPlan['rows'] = []
  const maskedSpec = maskBeforeScripts(call)
  const maskedPipeline =
    maskedSpec === call.spec
      ? null
      : new Pipeline(maskedSpec, { ...call, payloads, convert: (record) => record })
  for (const pair of pairs) {
    const [result] = (await maskedPipeline?.process([pair.before])) ?? [pair.after]
    if (!result || result instanceof BadRecordError) continue
    const unedited = [pair.before, result].map((record) =>
      Object.assign(record, { details: record.details && { ...record.details, editedValue: undefined } }),
    )
    // A registry that does not answer must not block a copy that needs no schemas.
    const [before, after] = await pipeline.process(unedited).catch(() => [])
    if (!before || !after || before instanceof BadRecordError || after instanceof BadRecordError) continue
    // A schema can change what a file has, such as an empty cell. The text of a masked function was not encoded.
    for (const part of maskedPipeline === null ? PARTS : []) {
      const text = pair.readEncoded(part)
      // A key that is one string has no quotation marks in the file.
      if (text !== null && text !== JSON.stringify(after[part]))
        after[part] = show({ kind: 'json', text: masker?.mask(text) ?? text })
    }
    rows.push({
      before,
      after: target.type === 'topic' && target.timestamps === 'now' ? { ...after, timestampMs: null } : after,
    })
  }
  return rows
}

function estimateDuration(
  speed: CopySpeed,
  {
    recordCount,
    scale,
    sample,
  }: { readonly recordCount: number; readonly scale: number; readonly sample: readonly SourceRecord[] },
): number | null {
  if (speed.type === 'rate') return (1_000 * recordCount) / speed.recordsPerSecond
  const times = sample
    .map(({ timestampMs }) => Number(timestampMs))
    .filter((time) => time >= 0)
    .sort((a, b) => a - b)
  return speed.type === 'full' ? null : ((times.at(-1) ?? 0) - (times[0] ?? 0)) * scale
}

function describeEmptyFile(layout: FileLayout): string {
  const { format, header } = describeLayout(layout)
  const others = (layout.sheetNames ?? []).filter((name) => name !== layout.sheet)
  return [
    `The input is not empty, but no record was found in it. ${format}.`,
    layout.headerLine && `${header}. If it is a record, set the first row to data.`,
    others.length > 0 && `Other sheets: ${others.join(', ')}.`,
  ]
    .filter(Boolean)
    .join(' ')
}
