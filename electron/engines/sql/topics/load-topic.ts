/**
 * Loads the records of a topic into Parquet files for a SQL query. The records come from the topic's snapshot (a local
 * copy), from Kafka, or from both.
 */

import { assert } from '#broker/base'
import type { OffsetRange } from '#broker/client'
import { formatNames, MASK } from '#broker/data'
import type { Masker } from '#broker/data/masking'
import type { ByteForm, Shape } from '#broker/data/serde'
import { systemRuntime } from '#broker/system'
import { advice, approximate, type Caveat, incomplete, listMessages } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { NEWEST_RECORD_COUNT, type SqlProgress, type SqlScope } from '#contract/kafka/sql'
import { quoteStringLiteral } from '#logic/sql/sql-text'
import { watchBypass } from '../../cluster/index.ts'
import { type LatestSchemas, SchemaPreloader } from '../../decode/index.ts'
import { checkHeldRanges, countOffsets, describeDeleted } from '../../read/index.ts'
import type { DuckDbSession } from '../duckdb-session.ts'
import type { SqlLimits, TopicSource } from '../engine-contract.ts'
import type { MaskedTable } from '../statements/check-masks.ts'
import { withItemLists } from '../statements/item-lists.ts'
import { readsMaskedPath } from '../statements/masked-paths.ts'
import type { ScanRequirements } from '../statements/parse-statement.ts'
import { isSnapshotCurrent } from './check-snapshot.ts'
import { ParquetWriter } from './parquet-writer.ts'
import { planScan, type ScanPlan, type TopicReadContext } from './plan-scan.ts'
import { findReadPaths, findSnapshot, forgetSelected, selectFields, toPartialKey } from './read-paths.ts'
import { ReadProgress } from './read-progress.ts'
import { chooseSampled, newestOffsetRanges, readRanges } from './read-ranges.ts'
import { RecordLineWriter } from './record-line-writer.ts'
import { addSubjectFields } from './schema-fields.ts'
import { containsField } from './shape.ts'
import type { Snapshot, SnapshotStore } from './snapshot-store.ts'

import {
  buildReadNdjsonSql,
  columnsOf,
  describeTypeConflicts,
  emptyContent,
  listContentCaveats,
  type ReadPaths,
  type TopicContent,
} from './topic-content.ts'

const SAMPLE_RECORD_COUNT = 200
/** Number of places in each partition that are sampled if the newest records lack a field of the statement. */
const OLDER_SAMPLE_COUNT = 4
/** A snapshot is rebuilt when it reaches this many files, because queries over many small files are slow. */
const MAX_SNAPSHOT_FILES = 200

export interface TopicReader extends TopicReadContext {
  readonly source: TopicSource
  readonly schemas: LatestSchemas | null
  /** For the check of a snapshot, which is not worth waiting for a registry that is away. */
  readonly impatientSchemas: LatestSchemas | null
  readonly masker: Masker | null
}

export interface LoadTopicOptions extends TopicReader {
  readonly scope: SqlScope
  readonly statementText: string
  readonly session: DuckDbSession
  readonly snapshots: SnapshotStore
  readonly workFolder: string
  readonly limits: SqlLimits
  /** Counters for the records and bytes that are read from Kafka. */
  readonly totals: { readRecords: number; readBytes: number }
  readonly report: (progress: SqlProgress) => void
}

export interface LoadedTable {
  readonly select: string
  readonly columnNames: readonly string[]
  /** Of the values of a topic. */
  readonly shape?: Shape
  /** True if a key has Connect's `{"schema": …, "payload": …}`. */
  readonly hasKeyEnvelope?: boolean
  readonly byteForms?: readonly ByteForm[] | undefined
  readonly files: readonly string[]
  readonly caveats: readonly Caveat[]
  readonly snapshotAtMs?: number
  readonly masks?: MaskedTable
}

/** @throws AppError with code `not-connected` if the statement needs columns and the schema registry is failing. */
export async function loadTopic(options: LoadTopicOptions): Promise<LoadedTable> {
  const { content, ...table } = await loadTable(options)
  const { fields } = options.source.requirements
  const needsOtherColumns = fields?.some((name) => !table.columnNames.includes(name)) === true
  // DuckDB would report that the column does not exist.
  if (content.wasRegistryFailing && content.shape.fields.length === 0 && needsOtherColumns)
    throw new AppError('not-connected', listMessages(table.caveats).join(' '), { isRetriable: true })
  const shape = withItemLists(content.shape)
  const maskedPaths = listReadMasks(options, table.columnNames, content)
  const hasPlaceholders = options.source.address.placeholderKey !== undefined
  return {
    ...table,
    shape,
    masks: { paths: maskedPaths, hiddenNames: content.hiddenNames, hasPlaceholders },
    hasKeyEnvelope: content.hasKeyEnvelope === true,
    byteForms: content.byteForms,
    caveats: [
      ...describeTypeConflicts(options, shape, fields),
      ...table.caveats,
      ...describeMasks(options.topic, maskedPaths, hasPlaceholders),
      ...describeIntegerKeys(options, content),
      ...(options.schemas?.caveats ?? []),
      ...(options.impatientSchemas?.caveats ?? []),
    ],
  }
}

/** A new version of a schema can give the records of a snapshot other defaults. */
async function hasCurrentDefaults(
  { impatientSchemas }: TopicReader,
  { content }: Snapshot,
): Promise<boolean> {
  const checks = content.usedSchemas.map(async ({ key, latestId }) => {
    const decoder = await impatientSchemas?.load(key)
    return decoder === undefined || 'reason' in decoder || (decoder.schema.latest?.id ?? null) === latestId
  })
  return (await Promise.all(checks)).every(Boolean)
}

/** `_key` keeps the bytes, so that a result can be produced again. A comparison with a number casts them by itself. */
function describeIntegerKeys({ topic, statementText }: LoadTopicOptions, content: TopicContent): Caveat[] {
  const hasCast = /_key"?\s*(?:::|AS\s+\w*INT)/i.test(statementText)
  if (content.integerCounts.key === 0 || hasCast || !/\b_key\b/i.test(statementText)) return []
  return [
    advice(`The keys of ${topic} are binary numbers. _key has their bytes, and _key::BIGINT the number.`),
  ]
}

/** Returns the masked fields that the statement names. */
function listReadMasks(
  { masker, source, statementText }: LoadTopicOptions,
  columnNames: readonly string[],
  { shape, maskedPaths }: TopicContent,
): MaskedTable['paths'] {
  if (masker === null) return []
  const { fields, paths = [] } = source.requirements
  const isRead = (path: readonly string[]) => {
    const [column = ''] = path
    if (!/^_(?:key|value|headers|bytes)$/.test(column) || path.length > 1)
      return fields === null || readsMaskedPath(path, paths, shape)
    return columnNames.includes(column) && (fields === null || statementText.toLowerCase().includes(column))
  }
  return maskedPaths.filter(isRead)
}

function describeMasks(topic: string, paths: MaskedTable['paths'], hasPlaceholders: boolean): Caveat[] {
  if (paths.length === 0) return []
  const start = `Masking hides values in ${formatNames(paths.map((path) => path.join('.')))} of ${topic}.`
  return hasPlaceholders
    ? [advice(`${start} Equal values have the same placeholder, but their order is meaningless.`, 'masked')]
    : [approximate('masked', `${start} All of them are ${MASK}, so different rows can look equal.`)]
}

type TableWithContent = LoadedTable & { readonly content: TopicContent }

async function loadTable(options: LoadTopicOptions): Promise<TableWithContent> {
  const { source, topic, scope } = options
  const snapshot = findSnapshot(options.snapshots, source)
  if (scope === 'snapshot' && snapshot !== null)
    return { ...tableFromSnapshot(topic, snapshot), snapshotAtMs: snapshot.takenAtMs }
  const listBypassCaveats = watchBypass(options.client, [topic], systemRuntime.clock)
  const plan = await planScan(options, source.requirements)
  const omissions = { deletedCount: 0 }
  const table = await loadPlannedTable({ ...options, omissions }, plan, snapshot)
  const { client, signal } = options
  const held = await checkHeldRanges(plan.heldRanges, {
    admin: client.admin,
    clock: systemRuntime.clock,
    signal,
  })
  return {
    ...table,
    caveats: [
      ...held,
      ...describeDeleted(topic, omissions.deletedCount),
      ...table.caveats,
      ...listBypassCaveats(),
    ],
  }
}

/** Every read for the table adds to `omissions`. */
type TableRead = LoadTopicOptions & { readonly omissions: { deletedCount: number } }

async function loadPlannedTable(
  options: TableRead,
  plan: ScanPlan,
  snapshot: Snapshot | null,
): Promise<TableWithContent> {
  const { source, topic, scope } = options
  const isLimitedToNewest = scope === 'newest' && countOffsets(plan.ranges) > NEWEST_RECORD_COUNT
  let strategy = chooseReadStrategy(source, plan, isLimitedToNewest ? null : snapshot)
  if (strategy.reusedSnapshot !== null) {
    const checks = [
      isSnapshotCurrent(options, strategy.reusedSnapshot, plan.logRanges),
      hasCurrentDefaults(options, strategy.reusedSnapshot),
    ]
    if ((await Promise.all(checks)).includes(false)) strategy = chooseReadStrategy(source, plan, null)
  }
  const { reusedSnapshot, recordCount } = strategy
  const needsValues = source.requirements.fields?.length !== 0
  const readsWholeTopic = recordCount >= countOffsets(plan.logRanges) && plan.keys === null && needsValues
  const canSaveSnapshot =
    options.limits.snapshotBytes > 0 && countOffsets(plan.logRanges) > 0 && !isLimitedToNewest
  const isLarge = countOffsets(plan.ranges) >= options.limits.partialReadOffsets
  const readPaths = (isLarge && findReadPaths(source)) || undefined
  if (canSaveSnapshot && (reusedSnapshot !== null || readsWholeTopic)) {
    // The first statement is answered soon. A second one with other fields shows that a whole snapshot is worth its time.
    const isFirst = snapshot === null && options.snapshots.find(toPartialKey(source)) === null
    const paths = isFirst ? readPaths : snapshot?.content.readPaths
    return tableFromSnapshot(
      topic,
      await refreshSnapshot(options, { logRanges: plan.logRanges, readPaths: paths }, reusedSnapshot),
    )
  }

  // The selected records may lack some fields, so also infer columns from the newest records.
  const sample = needsValues ? await sampleContent(options, plan.logRanges) : emptyContent()
  const content = startContent(source, { shape: sample.shape, readPaths })
  const ranges = isLimitedToNewest ? newestOffsetRanges(plan.ranges, NEWEST_RECORD_COUNT) : plan.ranges
  const { files } = await readToFiles(options, {
    ...source.requirements,
    ranges,
    content,
    keys: plan.keys,
    period: plan.period,
    sample,
  })
  const truncation = isLimitedToNewest
    ? [
        incomplete(
          'sampled',
          `Only the newest ${NEWEST_RECORD_COUNT.toLocaleString('en')} of ${countOffsets(plan.ranges).toLocaleString('en')} records of ${topic} were used.`,
        ),
      ]
    : []
  return {
    select: buildReadParquetSql(files),
    files,
    content,
    columnNames: columnsOf(content).map(({ name }) => name),
    caveats: [...truncation, ...listContentCaveats(topic, content)],
  }
}

/**
 * Chooses whether to refresh the snapshot or to scan the topic directly. If the snapshot is reusable, picks the
 * strategy that reads fewer records. `reusedSnapshot` is the snapshot to refresh, or null for a direct scan.
 */
export function chooseReadStrategy(
  source: TopicSource,
  plan: ScanPlan,
  snapshot: Snapshot | null,
): { readonly reusedSnapshot: Snapshot | null; readonly recordCount: number } {
  const directScan = {
    reusedSnapshot: null,
    recordCount: Math.min(countOffsets(plan.ranges), source.requirements.limit ?? Number.POSITIVE_INFINITY),
  }
  // Do not reuse a snapshot that may be outdated: compaction may have removed records, or a missing schema may have
  // become available.
  if (snapshot === null || source.mayBeCompacted || snapshot.mayBeCompacted) return directScan
  if (Object.values(snapshot.content.undecoded).some(({ count }) => count > 0)) return directScan
  const wasLogTruncated = snapshot.log.some(({ partition, to }) => to > (plan.logRanges[partition]?.to ?? -1))
  const recordCount = countOffsets(rangesAfterSnapshot(plan.logRanges, snapshot))
  return wasLogTruncated ||
    snapshot.files.length >= MAX_SNAPSHOT_FILES ||
    recordCount > directScan.recordCount
    ? directScan
    : { reusedSnapshot: snapshot, recordCount }
}

export function rangesAfterSnapshot(
  logRanges: readonly OffsetRange[],
  snapshot: Snapshot | null,
): OffsetRange[] {
  return logRanges.map((range) => ({
    ...range,
    from: Math.max(range.from, snapshot?.log[range.partition]?.to ?? 0),
  }))
}

/**
 * Infers the columns from the newest records. If these records have no values, uses the registered schema of the topic
 * instead. If they lack a field that the statement names, also samples older records.
 */
export async function sampleContent(
  reader: TopicReader,
  allRanges: readonly OffsetRange[],
): Promise<TopicContent> {
  const logRanges = await chooseSampled(reader, allRanges)
  const content = emptyContent()
  const lineWriter = new RecordLineWriter({
    ...reader,
    content,
    keys: null,
    needsValues: true,
    write: () => {},
  })
  const readNewest = (ranges: readonly OffsetRange[]) =>
    readRanges({
      ...reader,
      ranges: newestOffsetRanges(ranges, Math.max(SAMPLE_RECORD_COUNT, 2 * ranges.length)),
      visit: (record, partition) => lineWriter.add(record, partition),
      preloader: createPreloader(reader),
    })
  await readNewest(logRanges)
  const lacksField = () =>
    countOffsets(allRanges) > SAMPLE_RECORD_COUNT &&
    reader.source.requirements.fields?.some(
      (name) => !name.startsWith('_') && !containsField(content.shape, name),
    )
  const rangeSize = Math.ceil(SAMPLE_RECORD_COUNT / logRanges.length)
  for (let index = 0; index < OLDER_SAMPLE_COUNT && lacksField(); index += 1)
    await readNewest(
      logRanges.map((range) => {
        const from = range.from + Math.floor(((range.to - range.from) * index) / OLDER_SAMPLE_COUNT)
        return { ...range, from, to: Math.min(range.to, from + rangeSize) }
      }),
    )
  lineWriter.completeTypes()
  if (content.shape.fields.length + content.textCount === 0 && reader.schemas !== null)
    await addSubjectFields(content.shape, `${reader.topic}-value`, reader.schemas)
  return content
}

async function refreshSnapshot(
  options: TableRead,
  {
    logRanges,
    readPaths,
  }: { readonly logRanges: readonly OffsetRange[]; readonly readPaths: ReadPaths | undefined },
  reusedSnapshot: Snapshot | null,
): Promise<Snapshot> {
  assert(
    logRanges.every(({ partition }, index) => partition === index),
    'a snapshot finds the range of a partition by its number',
  )
  const takenAtMs = systemRuntime.clock.nowMs()
  const { shape } =
    readPaths && reusedSnapshot === null ? await sampleContent(options, logRanges) : emptyContent()
  if (readPaths) forgetSelected(shape, selectFields(readPaths))
  const fields = readPaths?.flat() ?? null
  const content =
    reusedSnapshot === null
      ? startContent(options.source, { shape, readPaths })
      : structuredClone(reusedSnapshot.content)
  const ranges = rangesAfterSnapshot(logRanges, reusedSnapshot)
  const isUpToDate = reusedSnapshot !== null && countOffsets(ranges) === 0
  const { files, marks } = isUpToDate
    ? { files: [], marks: [] }
    : await readToFiles(options, { ranges, content, keys: null, period: null, fields, paths: readPaths })
  // All files of a snapshot must have the same columns.
  if (
    reusedSnapshot !== null &&
    JSON.stringify(columnsOf(content)) !== JSON.stringify(columnsOf(reusedSnapshot.content))
  )
    return refreshSnapshot(options, { logRanges, readPaths }, null)
  const markByPartition = new Map(
    [...(reusedSnapshot?.marks ?? []), ...marks].map((mark) => [mark.partition, mark]),
  )
  const { mayBeCompacted } = options.source
  return options.snapshots.save(
    readPaths ? toPartialKey(options.source) : options.source.key,
    {
      takenAtMs,
      log: logRanges,
      marks: [...markByPartition.values()],
      mayBeCompacted,
      content,
      files: reusedSnapshot?.files ?? [],
    },
    files,
  )
}

function startContent(source: TopicSource, known: Pick<TopicContent, 'shape' | 'readPaths'>): TopicContent {
  return { ...emptyContent(), ...known, hasSizes: source.hasSizes === true }
}

function tableFromSnapshot(topic: string, snapshot: Snapshot): TableWithContent {
  const files = snapshot.files.map((file) => file.path)
  // Retention may have deleted records since the first file was written.
  const logStartOffsets = snapshot.log.map(({ from }) => from)
  const whereClause = logStartOffsets.some((from) => from > 0)
    ? ` WHERE _offset >= [${logStartOffsets.join(', ')}][_partition + 1]`
    : ''
  return {
    select: buildReadParquetSql(files) + whereClause,
    files,
    content: snapshot.content,
    columnNames: columnsOf(snapshot.content).map(({ name }) => name),
    caveats: listContentCaveats(topic, snapshot.content),
  }
}

function buildReadParquetSql(files: readonly string[]): string {
  return `FROM read_parquet([${files.map(quoteStringLiteral).join(', ')}], hive_partitioning = false)`
}

interface ReadToFilesOptions
  extends Pick<ScanPlan, 'ranges' | 'keys' | 'period'>,
    Pick<ScanRequirements, 'fields' | 'paths' | 'limit'> {
  readonly content: TopicContent
  /** If this sample of the topic has the column `_value` or `_bytes`, the table has it too. */
  readonly sample?: TopicContent
}

async function readToFiles(options: TableRead, readOptions: ReadToFilesOptions) {
  const { topic, totals } = options
  const { content, fields, paths, period } = readOptions
  const selection = fields === null || paths === undefined ? null : selectFields(paths)
  const progress = new ReadProgress({ ...options, ...readOptions, timeLimitMs: options.limits.readTimeoutMs })
  const parquetWriter = new ParquetWriter({
    ...options,
    buildSelectSql: (part) =>
      buildReadNdjsonSql(withSampleColumns(content, readOptions.sample), part, selection),
  })
  const lineWriter = new RecordLineWriter({
    ...options,
    ...readOptions,
    needsValues: fields?.length !== 0,
    write: (bytes, lineCount) => parquetWriter.write(bytes, lineCount),
  })
  let lineCount = 0
  try {
    options.omissions.deletedCount += await readRanges({
      ...options,
      ranges: readOptions.ranges,
      maxRecords: readOptions.limit,
      preloader: createPreloader(options, {
        needsValues: fields?.length !== 0,
        maxRecords: readOptions.limit,
      }),
      visit: (record, partition, batch) => {
        if (period === null || (record.timestampMs >= period.fromMs && record.timestampMs <= period.toMs)) {
          const pendingSchemaLoad = lineWriter.add(record, partition)
          if (pendingSchemaLoad !== null) return pendingSchemaLoad
          lineCount += 1
        }
        progress.count(partition, record.offset, batch)
        if (record.keyStart >= 0) totals.readBytes += record.keyEnd - record.keyStart
        if (record.valueStart >= 0) totals.readBytes += record.valueEnd - record.valueStart
        return null
      },
    })
    lineWriter.completeTypes()
    lineWriter.flush()
    if (readOptions.keys === null) assert(parquetWriter.lineCount === lineCount, 'each record is one line')
    totals.readRecords += progress.recordCount
    options.report({ step: `Converting ${topic} to columns`, doneRecords: 0, totalRecords: 0 })
    return { files: await parquetWriter.finish(), marks: progress.marks }
  } finally {
    await parquetWriter.close()
  }
}

function createPreloader(
  { schemas, formats, topic, signal }: TopicReader,
  needs: { readonly needsValues?: boolean; readonly maxRecords?: number | undefined } = {},
): SchemaPreloader | null {
  return schemas && new SchemaPreloader({ ...needs, schemas, formats: { ...formats, topic }, signal })
}

function withSampleColumns(content: TopicContent, sample: TopicContent = content): TopicContent {
  const { undecoded } = content.undecoded.value.count > 0 ? content : sample
  const integerCounts = { key: 0, value: content.integerCounts.value + sample.integerCounts.value }
  return { ...content, textCount: content.textCount + sample.textCount, integerCounts, undecoded }
}
