/** Reads the records of a file, and detects its format and columns. */

import path from 'node:path'
import { approximate } from '#contract/caveat'
import { AppError, refusal } from '#contract/errors'
import type { ColumnMapping, FileLayout, FileSource } from '#contract/kafka/copy'
import { allowChoice } from '#contract/types/write-plan'
import { FORMAT_LABELS } from '#logic/copies/file-layout'
import { normalizeColumnName } from '#logic/files/text-table'
import { toFileError } from '../../../runtime/file-error.ts'
import { FileSchemas } from '../schemas/source-schemas.ts'
import type { Source, SourcePosition, SourceRecord } from '../source-record.ts'
import { ColumnTracker, MAX_COLUMNS, MAX_NAMED_COLUMNS } from './columns/column-tracker.ts'
import { applyTypes, detectType } from './columns/column-types.ts'
import type { FileRow, FileRows, GoodRow } from './file-rows.ts'
import type { ImportFormat } from './import-format.ts'
import { openInputFile } from './input-file.ts'
import { openRows } from './open-rows.ts'
import { PartBytes } from './part-bytes.ts'
import { reverseRows } from './reverse-rows.ts'
import { detectColumns, findCell, findUnusedSqlColumns, toSourceRecord } from './row-record.ts'
import { describeEmptyRows, describeSqlLosses } from './sql-result-notes.ts'
import { adaptRow, detectTool, unwrapRecords } from './tool-exports.ts'

/** The columns and the order are detected from this many rows. */
const DETECTION_ROWS = 1_000

interface FileReaderOptions {
  /** Number of rows that an earlier run has read. */
  readonly rowCount: number
  /** A path for a temporary file. Without it, the rows are read in the order of the file, which suits a sample. */
  readonly temporaryPath: string | null
  /** See `Decisions`. The default is the newest. */
  readonly layoutVersion?: number | undefined
  /** Such a script may convert the unit itself, as in `timestamp *= 1000`, so it gets the number as it is. */
  readonly scriptUsesTimestamp?: boolean
  /** Those of the target. They help to find the format of an exported record that was edited. */
  readonly formats?: Readonly<Partial<Record<'key' | 'value', ImportFormat | null>>>
  /** If true, rows that have lost bytes of their records are refused. Otherwise a note describes the loss. */
  readonly refusesLosses?: boolean
  readonly signal: AbortSignal
}

export interface FileReader extends Source {
  readonly layout: FileLayout
  /** True if the file has no bytes, or can itself say that it has no records, as an empty export does. */
  readonly mayBeEmpty: boolean
  readonly schemas: FileSchemas
  /** Changes when the file changes. */
  readonly fingerprint: string
}

/** @throws AppError with code `invalid-input` if the file cannot be read, or lacks a column of `source.columns`. */
export async function openFileReader(source: FileSource, options: FileReaderOptions): Promise<FileReader> {
  const input = await openInputFile(source.path, options.signal).catch((error: unknown) => {
    throw toFileError(error, source.path, 'read')
  })
  const { format, rows: rawRows } = await openRows(input, source, options)
  const {
    tool,
    sample,
    rows: rowsInFile,
  } = await adaptRows(rawRows, source.columns?.value === null ? 1 : options.layoutVersion)
  const allNames = [...new Set(sample.flatMap(({ cells }) => [...cells.keys()]))]
  const columns = chooseColumns(source, allNames)
  const chosenTypes = new Map(
    source.types?.map(({ name, type }) => [findColumn(source, allNames, name), type]),
  )
  const usedNames = new Set([...Object.values(columns), ...chosenTypes.keys()])
  const columnNames = allNames.filter((name, index) => index < MAX_COLUMNS || usedNames.has(name))
  const types = columnNames
    .filter(
      (name) =>
        columns.value === null || name === columns.value || name === columns.key || chosenTypes.has(name),
    )
    .map((name) => ({ name, type: chosenTypes.get(name) ?? detectType(sample, name) }))
  const layout = { ...rawRows.layout, format, tool: tool?.name, columnNames, columns, types }
  const notes = new Set([...rawRows.notes, ...describeUnusedChoices(source, layout)])
  if (tool?.note !== undefined) notes.add(tool.note)
  // An export of records has Kafka's milliseconds, also those of a producer that has sent seconds by mistake.
  const isExport = format === 'console' || columns.partition !== null || columnNames.includes('offset')
  const isMilliseconds =
    isExport || options.scriptUsesTimestamp === true || /ms$/i.test(columns.timestamp ?? '')
  const times = sample.flatMap(({ cells }) => cells.get(columns.timestamp ?? '')?.text || [])
  if (
    options.refusesLosses &&
    !isMilliseconds &&
    times.length > 0 &&
    times.every((text) => DATE_AS_NUMBER.test(text))
  )
    throw refusal(
      `The column ${columns.timestamp} has numbers such as ${times[0]}, which look like dates, but would be times in 1970. Write a date as 2024-03-04.`,
      [allowChoice('unreadable')],
    )
  const tracker = new ColumnTracker(columnNames, { columns, choices: source.columns, tool, notes })
  const unusedNames =
    columns.value === null && sample[0]?.text === null ? findUnusedSqlColumns(columnNames, columns) : []
  if (unusedNames.length > 0)
    notes.add(
      `Left out: ${unusedNames.join(', ')}. In SQL these names describe a record. Rename a column to keep it in the value.`,
    )
  const isReversed = isNewestFirst(sample, columns)
  if (isReversed) notes.add('The file lists the newest records first, so Loupe reads it from the end.')
  const { temporaryPath, signal } = options
  const rows =
    isReversed && temporaryPath !== null ? reverseRows(rowsInFile, temporaryPath, signal) : rowsInFile
  const schemas = new FileSchemas()
  const parts = new PartBytes(schemas, options.formats)
  let { rowCount } = options
  /** The rows of the current chunk, and the fractions of the file before and after it. */
  let span = { firstRow: 0, endRow: 0, from: 0, to: 0 }
  return {
    layout,
    mayBeEmpty:
      input.sizeBytes === 0 ||
      format === 'parquet' ||
      format === 'avro' ||
      /^\s*\[\s*\]\s*$|^partition([,\t])offset\1timestamp\1/.test(input.head.toString()),
    schemas,
    fingerprint: input.fingerprint,
    get caveats() {
      return [...notes].map((note) => approximate('assumed', note))
    },
    advance: () => {
      rowCount += 1
    },
    position: (): SourcePosition => ({ partitions: [], rowCount }),
    fraction: () =>
      span.from +
      (span.to - span.from) * Math.min(1, (rowCount - span.firstRow) / (span.endRow - span.firstRow || 1)),
    async *chunks(): AsyncGenerator<readonly SourceRecord[]> {
      // The rows of earlier runs are converted again, because they carry schemas that later rows use.
      for await (const chunk of rows.chunks()) {
        signal.throwIfAborted()
        await input.checkUnchanged()
        if (chunk.length > 0)
          span = {
            firstRow: span.endRow,
            endRow: span.endRow + chunk.length,
            from: span.to,
            to: rows.fraction(),
          }
        const records = chunk.map((row) =>
          toSourceRecord(applyTypes(row, chosenTypes), tracker.follow(row), {
            schemas,
            parts,
            isMilliseconds,
          }),
        )
        const losses = [
          ...(rawRows.losses ?? []),
          ...(tool === undefined ? [] : describeLostBytes(records)),
          ...describeSqlLosses(chunk, columns),
        ]
        if (options.refusesLosses && losses.length > 0)
          throw refusal(losses.join(' '), [allowChoice('unreadable')])
        for (const note of [
          ...rawRows.notes,
          ...losses,
          ...describeEmptyRows(chunk, columns),
          ...parts.notes,
        ])
          notes.add(note)
        if (schemas.hasUsedText)
          notes.add(
            'The line that carries a schema is missing, so the records with this schema are read from their text.',
          )
        yield records.slice(Math.max(0, options.rowCount - span.firstRow))
      }
      await input.checkUnchanged() // a shortened file ends like a complete one
    },
  }
}

/** A date as in 20240304, or as a spreadsheet counts the days from 2009 to 2036. */
const DATE_AS_NUMBER = /^(?:(?:19|20)\d\d(?:0[1-9]|1[0-2])[0-3]\d|4\d{4}(?:[.,]\d+)?)$/

const LIST_NOTE =
  'The file is one list of records, so each item is imported. To import it as one record, take the whole row as the value.'

/** Version 1 of the layout detects nothing, which is also right if the user takes whole rows as values. */
async function adaptRows(rawRows: FileRows, layoutVersion = 4) {
  const detectsTools = layoutVersion > 1
  const rawSample = await readFirstRows(rawRows)
  const wrapped =
    detectsTools && rawSample.length === 1 && rawSample[0]
      ? unwrapRecords(rawSample[0], layoutVersion >= 4)
      : null
  const [firstRows = rawSample] = wrapped ?? []
  const tool = detectsTools ? detectTool(firstRows) : undefined
  function* unwrap(chunk: readonly FileRow[]): Generator<readonly FileRow[]> {
    if (wrapped === null || chunk.length === 0) yield chunk
    else for (const row of chunk) yield* unwrapRecords(row, layoutVersion >= 4) ?? [[row]]
  }
  const rows: FileRows = {
    ...rawRows,
    get notes() {
      const isGuess = wrapped !== null && tool === undefined
      return [...rawRows.notes, ...(isGuess ? [LIST_NOTE] : [])]
    },
    async *chunks() {
      for await (const chunk of rawRows.chunks())
        for (const part of unwrap(chunk)) yield part.map((row) => adaptRow(row, tool))
    },
  }
  const sample = firstRows.map((row) => {
    const adapted = adaptRow(row, tool)
    return 'cells' in adapted ? adapted : row
  })
  return { tool, rows, sample }
}

function describeUnusedChoices(source: FileSource, layout: FileLayout): string[] {
  const choices = [
    ['first row', source.hasHeader, layout.headerLine],
    ['separator', source.separator, layout.separator],
    ['sheet', source.sheet, layout.sheet],
  ] as const
  return choices.flatMap(([name, chosen, used]) =>
    chosen !== undefined && used === undefined
      ? `The choice of the ${name} has no effect on the format ${FORMAT_LABELS[layout.format]}.`
      : [],
  )
}

/** A text can contain U+FFFD. Together with control characters, it shows that a program has decoded binary data as text. */
function describeLostBytes(records: readonly SourceRecord[]): string[] {
  const isDamaged = (bytes: Buffer | null) => bytes?.includes('\ufffd') && bytes.some((byte) => byte < 9)
  return records.some((record) => isDamaged(record.key()) || isDamaged(record.value()))
    ? [
        'Some binary records contain the replacement character U+FFFD, so the program that wrote the file has lost their bytes.',
      ]
    : []
}

async function readFirstRows(rows: FileRows): Promise<GoodRow[]> {
  const sample: GoodRow[] = []
  let chunkCount = 0
  for await (const chunk of rows.chunks()) {
    for (const row of chunk.slice(0, DETECTION_ROWS)) if ('cells' in row) sample.push(row)
    chunkCount += Math.sign(chunk.length)
    if (sample.length >= DETECTION_ROWS || chunkCount >= 20) break // large rows would need too much memory
  }
  return sample
}

function chooseColumns(source: FileSource, names: readonly string[]): ColumnMapping {
  const detected = detectColumns(names)
  const choose = (part: keyof ColumnMapping) => {
    const wanted = source.columns?.[part]
    if (wanted === undefined) return detected[part]
    return wanted === null ? null : findColumn(source, names, wanted)
  }
  return {
    key: choose('key'),
    value: choose('value'),
    headers: choose('headers'),
    timestamp: choose('timestamp'),
    partition: choose('partition'),
  }
}

function findColumn(source: FileSource, names: readonly string[], wanted: string): string {
  if (names.includes(wanted)) return wanted
  const name = names.find((candidate) => normalizeColumnName(candidate) === normalizeColumnName(wanted))
  if (name !== undefined) return name
  const known =
    names.length === 0
      ? 'It has no columns, or no row that can be read. A plan without this choice shows the cause.'
      : `It has ${names.slice(0, MAX_NAMED_COLUMNS).join(', ')}.`
  throw new AppError('invalid-input', `${path.basename(source.path)} has no column “${wanted}”. ${known}`)
}

/** True if the offsets of each partition fall. Earlier versions exported in the order of the message browser. */
function isNewestFirst(sample: readonly GoodRow[], { partition, value }: ColumnMapping): boolean {
  if (value === null) return false
  const lastOffsets = new Map<string | undefined, number>()
  for (const { cells } of sample) {
    const name = findCell(cells, partition ?? 'partition')?.text
    const offset = Number(findCell(cells, 'offset')?.text)
    if (!(offset < (lastOffsets.get(name) ?? Number.POSITIVE_INFINITY))) return false
    lastOffsets.set(name, offset)
  }
  return sample.length > lastOffsets.size
}
