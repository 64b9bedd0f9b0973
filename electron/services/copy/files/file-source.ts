/** Reads the records of a file, and detects its format and columns. */
import { open } from 'node:fs/promises'
import path from 'node:path'
import { isJson } from '#broker/serde/text-decoder'
import type { ColumnMapping, FileSource, ImportFormat } from '#contract/copy'
import { AppError } from '#contract/errors'
import { normalizeColumnName } from '#contract/logic/text-table'
import type { Source, SourcePosition, SourceRecord } from '../source-record.ts'
import { FileSchemas } from '../source-schemas.ts'
import { CsvReader } from './csv-rows.ts'
import { toFileError } from './file-error.ts'
import type { FileRow, FileRows } from './file-rows.ts'
import { readJsonDocuments, readLines } from './json-rows.ts'
import { readParquet } from './parquet.ts'
import { reverseRows } from './reverse-rows.ts'
import { detectColumns, findCell, findDroppedColumns, toSourceRecord } from './row-record.ts'
import { TextReader } from './text-reader.ts'

/** The encoding, the format and the types of CSV columns are detected from this many bytes. */
const HEAD_BYTES = 1024 * 1024
/** The columns and the order are detected from this many rows. */
const DETECTION_ROWS = 1_000
const MAX_NAMED_COLUMNS = 20
const MAX_COLUMNS = 1_000

interface FileReaderOptions {
  /** Number of rows that an earlier run has read. */
  readonly rowCount: number
  /** A path for a temporary file. Without it, the rows are read in the order of the file, which suits a sample. */
  readonly temporaryPath: string | null
  readonly signal: AbortSignal
}

export interface FileReader extends Source {
  readonly layout: {
    readonly format: ImportFormat
    readonly columnNames: string[]
    readonly columns: ColumnMapping
  }
  readonly schemas: FileSchemas
  /** Changes when the file changes. */
  readonly fingerprint: string
}

/** @throws AppError with code `invalid-input` if the file cannot be read, or lacks a column of `source.columns`. */
export async function openFileReader(source: FileSource, options: FileReaderOptions): Promise<FileReader> {
  const { format, rows: rowsInFile, fingerprint } = await openRows(source)
  const sample = await readFirstRows(rowsInFile)
  const columnNames = [...new Set(sample.flatMap(({ cells }) => [...cells.keys()]))].slice(0, MAX_COLUMNS)
  const columns = chooseColumns(source, columnNames)
  const notes = new Set(rowsInFile.notes)
  const droppedNames = source.columns?.value === undefined ? findDroppedColumns(columnNames, columns) : []
  if (droppedNames.length > 0)
    notes.add(
      `The file looks like an export, so only the column ${columns.value} is the value. Left out: ${droppedNames.slice(0, MAX_NAMED_COLUMNS).join(', ')}. To keep all columns, choose the whole row as the value.`,
    )
  const isReversed = isNewestFirst(sample, columns)
  if (isReversed) notes.add('The file lists the newest records first, so Loupe reads it from its end.')
  const { temporaryPath, signal } = options
  const rows =
    isReversed && temporaryPath !== null ? reverseRows(rowsInFile, temporaryPath, signal) : rowsInFile
  const schemas = new FileSchemas()
  let { rowCount } = options
  /** The rows of the current chunk, and the fractions of the file before and after it. */
  let span = { firstRow: 0, endRow: 0, from: 0, to: 0 }
  return {
    layout: { format, columnNames, columns },
    schemas,
    fingerprint,
    notes,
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
        if (chunk.length > 0)
          span = {
            firstRow: span.endRow,
            endRow: span.endRow + chunk.length,
            from: span.to,
            to: rows.fraction(),
          }
        const records = chunk.map((row) => toSourceRecord(row, columns, schemas))
        if (schemas.hasUsedText)
          notes.add(
            'The line that carries a schema is missing, so the records with this schema are read from their text.',
          )
        yield records.slice(Math.max(0, options.rowCount - span.firstRow))
      }
    },
  }
}

async function openRows(
  source: FileSource,
): Promise<{ format: ImportFormat; rows: FileRows; fingerprint: string }> {
  if (!path.isAbsolute(source.path))
    throw new AppError('invalid-input', `“${source.path}” is not an absolute path.`)
  const { head, size, mtimeMs } = await readHead(source.path).catch((error: unknown) => {
    throw toFileError(error, source.path, 'read')
  })
  const fingerprint = `${size} ${mtimeMs}`
  if (
    source.format === 'parquet' ||
    (source.format === undefined && head.toString('latin1', 0, 4) === 'PAR1')
  )
    return { format: 'parquet', rows: readParquet(source.path), fingerprint }
  if (head[0] === 0x1f && head[1] === 0x8b)
    throw new AppError(
      'invalid-input',
      `${path.basename(source.path)} is compressed with gzip. Unpack it first.`,
    )
  const reader = new TextReader(source.path, head)
  const format = source.format ?? detectFormat(source.path, reader.head)
  const csv = format === 'csv' ? new CsvReader(reader) : null
  const rows: FileRows = {
    chunks: () =>
      csv?.chunks() ??
      (format === 'json'
        ? readJsonDocuments(reader)
        : readLines(reader, format === 'lines' ? 'lines' : 'ndjson')),
    fraction: () => reader.readBytes / (size || 1),
    notes: [...(reader.note === null ? [] : [reader.note]), ...(csv?.notes ?? [])],
  }
  return { format, rows, fingerprint }
}

async function readHead(filePath: string) {
  const file = await open(filePath)
  try {
    const stats = await file.stat()
    const { buffer, bytesRead } = await file.read(Buffer.alloc(HEAD_BYTES), 0, HEAD_BYTES, 0)
    return { head: buffer.subarray(0, bytesRead), size: stats.size, mtimeMs: stats.mtimeMs }
  } finally {
    await file.close()
  }
}

function detectFormat(filePath: string, head: string): ImportFormat {
  const extension = path.extname(filePath).toLowerCase()
  if (extension === '.csv' || extension === '.tsv' || /^\s*"?partition"?[,;\t]"?offset\b/i.test(head))
    return 'csv'
  if (extension === '.ndjson' || extension === '.jsonl')
    return /^\s*(\[\s*\{|\{\s*[\r\n])/.test(head) ? 'json' : 'ndjson'
  const lines = head.trimStart().split(/[\r\n]+/, 10)
  if (lines[0]?.startsWith('{') && lines.some((line) => line.startsWith('{') && isJson(line))) return 'ndjson'
  return extension === '.json' || /^\s*(\[\s*\{|\{\s*")/.test(head) ? 'json' : 'lines'
}

type GoodRow = Exclude<FileRow, { readonly problem: string }>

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
    if (wanted === null || names.includes(wanted)) return wanted
    const name = names.find((candidate) => normalizeColumnName(candidate) === normalizeColumnName(wanted))
    if (name !== undefined) return name
    const known =
      names.length === 0 ? 'It has no columns.' : `It has ${names.slice(0, MAX_NAMED_COLUMNS).join(', ')}.`
    throw new AppError('invalid-input', `${path.basename(source.path)} has no column “${wanted}”. ${known}`)
  }
  return {
    key: choose('key'),
    value: choose('value'),
    headers: choose('headers'),
    timestamp: choose('timestamp'),
    partition: choose('partition'),
  }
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
