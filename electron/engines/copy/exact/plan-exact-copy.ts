/** Decides which offsets of which partitions a copy takes, and estimates their size from a small sample. */

import { randomUUID } from 'node:crypto'
import { GIB, KIB, MIB } from '#broker/base'
import { throwFirstError } from '#broker/client'
import { formatInteger } from '#broker/data'
import { clampInt64, int64FromJson } from '#broker/protocol'
import { MAX_COPY_BYTES } from '#broker/server'
import { advice, approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { CopyPlace, ExactCopyPlan, ExactCopySpec } from '#contract/kafka/exact-copy'
import { formatPlace } from '#logic/copies/describe-copy'
import { inParallel } from '../../../runtime/in-parallel.ts'
import { STREAMS_TOPIC } from '../../cluster/index.ts'
import { openRegistry } from '../../decode/index.ts'
import { Pseudonyms } from '../../mask/index.ts'
import { CopiedSchemas } from './copied-schemas.ts'
import { listRecords, type OffsetRange } from './edit-batch.ts'
import type { PlanCall } from './exact-copy-contract.ts'
import {
  type CopiedGroup,
  type ReadTopic,
  readGroup,
  readTopics,
  type SourcePartition,
} from './read-source.ts'
import { countOffsets, type SearchedRange, searchPeriod } from './search-period.ts'
import { MAX_PARALLEL_PARTITIONS, type Reading } from './source-log.ts'

/** A compacted topic that the group reads beside others is copied whole up to this many offsets. */
const MAX_LOOKUP_OFFSETS = 100_000
const SAMPLE_BYTES = 16 * KIB
const SAMPLED_PARTITIONS = 3
const MAX_EMPTY_SAMPLES = 4
/** Markers and emptied batches can come before the next record. */
const MAX_FETCHES_FOR_RECORD = 5
/** The plan searches this much for the late records of a period. The copy searches the rest. */
const PLAN_SEARCH_BYTES = 2 * MIB

export interface PlannedRange extends SourcePartition, SearchedRange {}

export interface Plan {
  readonly view: ExactCopyPlan
  readonly period: ExactCopySpec['period']
  /** Returns the group with its offsets in a copy of these ranges. */
  readonly placeGroup: (topics: Plan['topics'], notes: Set<string>) => CopiedGroup | null
  readonly topics: readonly (ReadTopic & { readonly ranges: readonly PlannedRange[] })[]
  readonly schemas: CopiedSchemas
  readonly pseudonyms: Pseudonyms
  readonly notes: Set<string>
}

/** @throws AppError, KafkaError. */
export async function planExactCopy({ spec, address }: PlanCall, reading: Reading): Promise<Plan> {
  const { notes, signal } = reading
  const source = spec.groupId === null ? null : await readGroup(reading, spec.groupId)
  const internalTopics = spec.groupId === null ? [] : await listInternalTopics(reading, spec.groupId)
  const readNames = source?.topics ?? []
  const named = [...(spec.record === null ? [] : [spec.record.topic]), ...spec.topics, ...spec.wholeTopics]
  const names = [...new Set([...readNames, ...named, ...(spec.hasInternalTopics ? internalTopics : [])])]
  const topics = await readTopics(reading, { names, optional: names.filter((name) => !named.includes(name)) })
  if (topics.length === 0)
    throw new AppError(
      'invalid-input',
      [
        source === null
          ? 'Specify a group, a record or a topic.'
          : `The group ${spec.groupId} has no topic that can be copied.`,
        ...notes,
      ].join(' '),
    )
  // Loupe is the super user of a local cluster.
  const mayBeHidden = source !== null && address.linkId !== undefined
  const hidden = (mayBeHidden ? await reading.client.rights.findHidden(['topics'], signal) : []).map(
    (caveat) => ({
      ...caveat,
      message: `The copy can lack topics that ${spec.groupId} reads. ${caveat.message}`,
    }),
  )
  if (address.glue !== undefined)
    notes.add('The schemas in AWS Glue are not copied. The application reads them from Glue.')
  const committed = new Map(
    source?.group.offsets.map((each) => [
      `${each.topic}-${each.partition}`,
      clampInt64(int64FromJson(each.offset)),
    ]),
  )
  const isWhole = (topic: ReadTopic) => isCopiedWhole(topic, { spec, topics, readNames, internalTopics })
  const ranged = topics.filter((topic) => !isWhole(topic)).flatMap(({ partitions }) => partitions)
  const focus = spec.record ?? (spec.period === null ? findFurthestBehind(ranged, committed) : null)
  const ranges = await findRanges(reading, { spec, focus, committed, partitions: ranged, topics, readNames })
  const planned = topics.map((topic) => ({
    ...topic,
    ranges: topic.partitions.map(
      (each): PlannedRange => ({
        ...each,
        ...(ranges.get(each) ?? {
          startOffset: each.logStartOffset,
          endOffset: each.highWatermark,
          position: null,
          unsearched: [],
        }),
      }),
    ),
  }))
  const place: Plan['placeGroup'] = (placed, groupNotes) =>
    source &&
    placeGroup(source.group, {
      spec,
      readNames,
      ranges: placed.flatMap((each) => each.ranges),
      notes: groupNotes,
    })
  const groupNotes = new Set<string>()
  const group = place(planned, groupNotes)
  const changelogs = planned.filter(
    ({ name }) => internalTopics.includes(name) && name.endsWith('-changelog'),
  )
  if (group !== null && changelogs.length > 0)
    await checkState(reading, {
      group,
      changelogs,
      topics,
      isRunning: (source?.description.members.length ?? 0) > 0,
    })
  const schemas = new CopiedSchemas(address.schemaRegistry && openRegistry(address.schemaRegistry), notes)
  const views = await inParallel(planned, MAX_PARALLEL_PARTITIONS, async (topic) => ({
    name: topic.name,
    isWhole: isWhole(topic),
    isCompacted: topic.isCompacted,
    isReadByGroup: readNames.includes(topic.name),
    ...(await estimate(reading, topic.ranges, schemas)),
    partitions: topic.ranges.map(
      ({ log, startOffset, endOffset, position, logStartOffset, highWatermark }) => ({
        partition: log.partition,
        startOffset,
        endOffset,
        position,
        hasEarlier: logStartOffset < startOffset,
        hasLater: endOffset < highWatermark,
      }),
    ),
  }))
  const { registry, missing } = await schemas.collect(
    topics.map(({ name }) => name),
    signal,
  )
  const sizeBytes = sum(views.map((each) => each.sizeBytes))
  const unsearchedCount = countOffsets([...ranges.values()].flatMap(({ unsearched }) => unsearched))
  const searchText = `Loupe also reads ${formatInteger(unsearchedCount)} offsets outside these ranges, and extends a range if it finds a late record of the period. You can skip this search.`
  const view = {
    id: randomUUID(),
    focus,
    topics: views,
    internalTopics,
    recordCount: sum(views.map((each) => each.recordCount)),
    sizeBytes,
    schemaCount: registry.schemas.length,
    caveats: [
      ...hidden,
      ...[
        ...(sizeBytes > MAX_COPY_BYTES
          ? [`The range seems too large: a copy contains at most ${MAX_COPY_BYTES / GIB} GiB.`]
          : []),
        ...notes,
        ...groupNotes,
        ...missing,
      ].map((note) => approximate('differs', note)),
      ...(unsearchedCount > 0 ? [advice(searchText)] : []),
    ],
  }
  for (const { message } of hidden) notes.add(message)
  const { period } = spec
  return { view, period, placeGroup: place, topics: planned, schemas, pseudonyms: new Pseudonyms(), notes }
}

async function listInternalTopics({ client, signal }: Reading, groupId: string): Promise<string[]> {
  const { topics } = await client.metadata({ signal })
  const names = [...topics.keys()].filter(
    (name) => name.startsWith(`${groupId}-`) && STREAMS_TOPIC.test(name),
  )
  if (names.length === 0) return []
  // The topics of the application `shop-stats` begin as those of `shop` do.
  const { groups } = await client.admin.listGroups({ signal })
  const others = groups.filter((group) => group.groupId.startsWith(`${groupId}-`))
  return names.filter((name) => !others.some((other) => name.startsWith(`${other.groupId}-`))).sort()
}

function isCopiedWhole(
  { name, isCompacted, partitions }: ReadTopic,
  context: {
    spec: ExactCopySpec
    topics: readonly ReadTopic[]
    readNames: readonly string[]
    internalTopics: readonly string[]
  },
): boolean {
  const { spec, topics, readNames, internalTopics } = context
  if (spec.wholeTopics.includes(name)) return true
  if (spec.partialTopics.includes(name) || name === spec.record?.topic) return false
  // The configs of a changelog can be hidden from this login.
  if (internalTopics.includes(name) && name.endsWith('-changelog')) return true
  if (!isCompacted) return false
  if (!readNames.includes(name) || spec.topics.includes(name)) return true
  const offsetCount = sum(partitions.map((each) => each.highWatermark - each.logStartOffset))
  return (
    offsetCount <= MAX_LOOKUP_OFFSETS &&
    topics.some((each) => readNames.includes(each.name) && !each.isCompacted)
  )
}

function findFurthestBehind(
  partitions: readonly SourcePartition[],
  committed: ReadonlyMap<string, number>,
): CopyPlace | null {
  const [furthest] = partitions
    .map(({ log, logStartOffset, highWatermark }) => {
      const offset = Math.max(logStartOffset, committed.get(log.name) ?? highWatermark)
      return {
        place: { topic: log.topic.name, partition: log.partition, offset },
        lag: highWatermark - offset,
      }
    })
    .sort((a, b) => b.lag - a.lag)
  return furthest !== undefined && furthest.lag > 0 ? furthest.place : null
}

interface RangeQuestion {
  readonly spec: ExactCopySpec
  readonly focus: CopyPlace | null
  readonly committed: ReadonlyMap<string, number>
  readonly partitions: readonly SourcePartition[]
  readonly topics: readonly ReadTopic[]
  readonly readNames: readonly string[]
}

/** A partition without a position of its own is taken around the time of the focus record, or else at its end. */
async function findRanges(
  reading: Reading,
  { spec, focus, committed, partitions, topics, readNames }: RangeQuestion,
) {
  const { period, record } = spec
  if (period !== null) return findPeriod(reading, partitions, { ...spec, period })
  const ranges = new Map<SourcePartition, Omit<SearchedRange, 'log'>>()
  const focused = topics.find(({ name }) => name === focus?.topic)?.partitions[focus?.partition ?? 0]
  if (
    record !== null &&
    (focused === undefined ||
      record.offset < focused.logStartOffset ||
      record.offset >= focused.highWatermark)
  )
    throw new AppError('not-found', `There is no record ${formatPlace(record)}. ${describeLog(focused)}`)
  const ownPosition = (each: SourcePartition) =>
    record === null ? committed.get(each.log.name) : each === focused ? record.offset : undefined
  const others = partitions.filter((each) => ownPosition(each) === undefined)
  const timeMs = focus && focused && others.length > 0 ? await readTime(reading, focused, focus.offset) : null
  const offsets = await findOffsets(reading, others, timeMs)
  for (const each of partitions) {
    const { logStartOffset, highWatermark, log } = each
    const wanted = ownPosition(each) ?? offsets[others.indexOf(each)]?.offset ?? highWatermark
    const position = Math.min(Math.max(wanted, logStartOffset), highWatermark)
    const startOffset = Math.max(logStartOffset, position - spec.beforeCount)
    ranges.set(each, {
      startOffset,
      endOffset: Math.min(highWatermark, position + spec.afterCount),
      position,
      unsearched: [],
    })
    if (
      record === null &&
      readNames.includes(log.topic.name) &&
      !committed.has(log.name) &&
      logStartOffset < startOffset
    )
      reading.notes.add(
        `The group has no offset in some partitions of ${log.topic.name}. With auto.offset.reset=earliest, it starts later in the copy than in the source.`,
      )
  }
  return ranges
}

async function findPeriod(
  reading: Reading,
  partitions: readonly SourcePartition[],
  { period, skipsLate }: ExactCopySpec & { readonly period: NonNullable<ExactCopySpec['period']> },
): Promise<Map<SourcePartition, SearchedRange>> {
  if (period.toMs !== null && period.toMs <= period.fromMs)
    throw new AppError('invalid-input', 'The period ends before it starts.')
  const starts = await findOffsets(reading, partitions, period.fromMs)
  const ends = await findOffsets(reading, partitions, period.toMs)
  const search = { period, budget: { sizeBytes: PLAN_SEARCH_BYTES } }
  const entries = await inParallel(
    [...partitions.entries()],
    MAX_PARALLEL_PARTITIONS,
    async ([index, each]) => {
      const { offset: startOffset = 0, earliestOffset = 0 } = starts[index] ?? {}
      const endOffset = Math.max(startOffset, ends[index]?.offset ?? 0)
      const unsearched = [
        { startOffset: earliestOffset, endOffset: startOffset },
        { startOffset: endOffset, endOffset: each.highWatermark },
      ].filter((span) => span.startOffset < span.endOffset)
      if (skipsLate && unsearched.length > 0)
        reading.notes.add(
          'Loupe has not searched for late records, so the copy can lack records of the period.',
        )
      const range = { log: each.log, startOffset, endOffset, position: startOffset }
      return [
        each,
        await searchPeriod(reading, { ...range, unsearched: skipsLate ? [] : unsearched }, search),
      ] as const
    },
  )
  return new Map(entries)
}

function describeLog(partition: SourcePartition | undefined): string {
  if (partition === undefined) return 'The topic has no such partition.'
  const { logStartOffset, highWatermark } = partition
  return logStartOffset === highWatermark
    ? 'The partition is empty.'
    : `The partition has the offsets ${logStartOffset} to ${highWatermark - 1}.`
}

/**
 * Returns the first offset from `timeMs` on in each partition, or its end. If timestamps are out of order, the true
 * offset can be as low as `earliestOffset`.
 */
async function findOffsets(
  reading: Reading,
  partitions: readonly SourcePartition[],
  timeMs: number | null,
): Promise<{ readonly offset: number; readonly earliestOffset: number }[]> {
  const toEnd = ({ highWatermark }: SourcePartition) => ({
    offset: highWatermark,
    earliestOffset: highWatermark,
  })
  if (timeMs === null) return partitions.map(toEnd)
  const { client, signal } = reading
  const queries = partitions.map(({ log }) => ({
    topic: log.topic.name,
    partition: log.partition,
    timestampMs: timeMs,
  }))
  const results = throwFirstError(await client.admin.listOffsets(queries, { signal }))
  return inParallel([...partitions.entries()], MAX_PARALLEL_PARTITIONS, async ([index, each]) => {
    const found = results[index]?.offset ?? -1
    if (found < 0) return toEnd(each)
    const offset = Math.min(Math.max(found, each.logStartOffset), each.highWatermark)
    return { offset: await searchPastMarker(reading, each, { offset, timeMs }), earliestOffset: offset }
  })
}

/**
 * A broker's search by time also stops at a transaction marker, which has the time of the commit. Where records carry
 * earlier times, as in the output of Kafka Streams, that is too early, and the rest of the log is bisected.
 */
async function searchPastMarker(
  reading: Reading,
  partition: SourcePartition,
  { offset, timeMs }: { offset: number; timeMs: number },
): Promise<number> {
  const isEarlier = async (at: number) => ((await readTime(reading, partition, at)) ?? timeMs) < timeMs
  if (!(await isEarlier(offset))) return offset
  let [low, high] = [offset + 1, partition.highWatermark]
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (await isEarlier(middle)) low = middle + 1
    else high = middle
  }
  return low
}

/** Returns the timestamp of the first record from `offset` on, or null. */
async function readTime(
  reading: Reading,
  { log, logStartOffset, highWatermark }: SourcePartition,
  offset: number,
) {
  let fromOffset = Math.max(offset, logStartOffset)
  for (let count = 0; count < MAX_FETCHES_FOR_RECORD && fromOffset < highWatermark; count += 1) {
    const chunk = await log.read(reading, { fromOffset, toOffset: fromOffset + 1 })
    const [record] = chunk.batches.flatMap((batch) =>
      listRecords(batch, { startOffset: offset, endOffset: highWatermark }),
    )
    if (record !== undefined) return record.timestampMs < 0 ? null : clampInt64(record.timestampMs)
    fromOffset = chunk.nextOffset
  }
  return null
}

function placeGroup(
  group: CopiedGroup,
  context: {
    spec: ExactCopySpec
    readNames: readonly string[]
    ranges: readonly PlannedRange[]
    notes: Set<string>
  },
): CopiedGroup {
  const { spec, readNames, ranges, notes } = context
  const isRewound = spec.rewindsGroup && (spec.record ?? spec.period) !== null
  if (isRewound)
    notes.add(
      `${group.id} starts at the ${spec.period === null ? 'record' : 'period'}, and not at its committed offsets.`,
    )
  const committed = new Map(group.offsets.map((each) => [`${each.topic}-${each.partition}`, each]))
  const offsets = ranges.flatMap(
    ({ log, position, startOffset, endOffset, logStartOffset, highWatermark }) => {
      const { name: topic } = log.topic
      if (isRewound && position !== null && (readNames.includes(topic) || topic === spec.record?.topic))
        return { topic, partition: log.partition, offset: position, metadata: '' }
      const own = committed.get(log.name)
      if (own === undefined) return []
      const offset = Number(own.offset)
      if (offset < logStartOffset || offset > highWatermark)
        notes.add(
          `The offset ${own.offset} of ${group.id} is outside the log of ${log.name}, in the source and in the copy.`,
        )
      else if (offset < startOffset || offset > endOffset)
        notes.add(
          `Offsets of ${group.id} in ${topic} are outside the copied range, so its auto.offset.reset decides where it starts.`,
        )
      return own
    },
  )
  return { ...group, offsets }
}

/** A changelog record has the timestamp of the input record that caused it. */
async function checkState(
  reading: Reading,
  context: {
    group: CopiedGroup
    changelogs: readonly ReadTopic[]
    topics: readonly ReadTopic[]
    isRunning: boolean
  },
): Promise<void> {
  const { group, changelogs, topics, isRunning } = context
  const newer = new Set<string>()
  await inParallel(group.offsets, MAX_PARALLEL_PARTITIONS, async ({ topic, partition, offset }) => {
    const input = topics.find(({ name }) => name === topic)?.partitions[partition]
    const timeMs = input === undefined ? null : await readTime(reading, input, Number(offset))
    const states = changelogs.flatMap(({ partitions }) => partitions[partition] ?? [])
    for (const [index, found] of (await findOffsets(reading, states, timeMs)).entries())
      if (found.offset < (states[index]?.highWatermark ?? 0)) newer.add(states[index]?.log.topic.name ?? '')
  })
  const effect = 'The application restores that state, and applies those records a second time.'
  if (newer.size > 0)
    reading.notes.add(
      `The state of ${group.id} is newer than its position: ${[...newer].sort().join(', ')} has updates from the time of records that it has yet to read. ${effect}`,
    )
  else if (isRunning)
    reading.notes.add(
      `${group.id} is running, so its state can be newer than its position by what it has not committed yet.`,
    )
}

/** Samples the longest ranges. Compaction leaves more records at the end of a log, so a whole one is sampled twice. */
async function estimate(reading: Reading, ranges: readonly PlannedRange[], schemas: CopiedSchemas) {
  const lengthOf = ({ startOffset, endOffset }: OffsetRange) => endOffset - startOffset
  const sampled = ranges
    .filter((range) => lengthOf(range) > 0)
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, SAMPLED_PARTITIONS)
  const rates = await inParallel(sampled, SAMPLED_PARTITIONS, async (range) => {
    const { log, startOffset, endOffset, position } = range
    const sample = async (fromOffset: number) => {
      const { batches, nextOffset } = await log.read(reading, {
        fromOffset,
        toOffset: endOffset,
        maxBytes: SAMPLE_BYTES,
      })
      const [span, sizes] = [
        { startOffset: fromOffset, endOffset: Math.min(nextOffset, endOffset) },
        { records: 0, bytes: 0 },
      ]
      for (const batch of batches.filter(({ header }) => header.baseOffset < endOffset)) {
        const records = listRecords(batch, span)
        for (const record of records) schemas.see(record, log.topic.name)
        sizes.records += records.length
        sizes.bytes +=
          batch.bytes.length *
          (batch.header.isControl ? 1 : records.length / Math.max(1, batch.header.recordCount))
      }
      return {
        records: sizes.records / lengthOf(span),
        bytes: sizes.bytes / lengthOf(span),
        endOffset: span.endOffset,
      }
    }
    let first = await sample(position !== null && position < endOffset ? position : startOffset)
    // A sample can consist of a transaction's marker alone.
    for (
      let count = 1;
      first.records === 0 && first.endOffset < endOffset && count < MAX_EMPTY_SAMPLES;
      count += 1
    )
      first = await sample(first.endOffset)
    if (position !== null || first.endOffset === endOffset) return [first]
    return [first, await sample(Math.floor((first.endOffset + endOffset) / 2))]
  })
  const samples = rates.flat()
  const scale = countOffsets(ranges) / Math.max(1, samples.length)
  return {
    recordCount: Math.round(scale * sum(samples.map(({ records }) => records))),
    sizeBytes: Math.round(scale * sum(samples.map(({ bytes }) => bytes))),
  }
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
