/** Detects the format of a file, and opens its rows. */
import path from 'node:path'
import { isJson } from '#broker/data/serde'
import { AppError, listChoices } from '#contract/errors'
import type { FileSource, ImportFormat } from '#contract/kafka/copy'
import { FORMAT_LABELS } from '#logic/copies/file-layout'
import { judgeFirstRow } from '#logic/files/table-header'
import { openAvroRows } from './avro-rows.ts'
import type { TableChoices } from './columns/table-columns.ts'
import { isConsoleOutput, openConsoleRows } from './console-rows.ts'
import { CsvReader, sampleTable } from './csv-rows.ts'
import type { FileRows } from './file-rows.ts'
import type { InputFile } from './input-file.ts'
import { readJsonDocuments, readLines } from './json-rows.ts'
import { readParquet } from './parquet.ts'
import { TextReader } from './text-reader.ts'

/** The first bytes of the binary formats, as hex digits. */
const SIGNATURES = new Map<string, ImportFormat>([
  ['50415231', 'parquet'],
  ['4f626a01', 'avro'],
  ['504b0304', 'xlsx'],
])
const REFUSALS = [
  [/^d0cf11e0/, 'an .xls workbook, or a workbook with a password. Save it as .xlsx without a password'],
  [/^28b52ffd/, 'compressed with zstd. Unpack it first'],
  [/^425a683.314159/, 'compressed with bzip2. Unpack it first'],
  [/^fd377a585a/, 'compressed with xz. Unpack it first'],
  [/^1f8b/, 'compressed twice. Unpack it first'],
  [/^.{514}7573746172(00|202000)/, 'a tar archive. Unpack it first'],
] as const

/** A text is taken for a table if this share of its rows has the same number of cells. */
const MIN_REGULAR_SHARE = 0.75

/** @throws AppError with code `invalid-input`. */
export async function openRows(
  input: InputFile,
  source: FileSource,
  { signal, layoutVersion }: { readonly signal: AbortSignal; readonly layoutVersion?: number | undefined },
): Promise<{ format: ImportFormat; rows: FileRows }> {
  const reject = (what: string) => new AppError('invalid-input', `${input.name} is ${what}.`)
  const start = input.head.toString('hex', 0, 512)
  for (const [pattern, what] of REFUSALS) if (pattern.test(start)) throw reject(what)
  const isStartedEarlier = layoutVersion !== undefined && layoutVersion < 5
  const signed = SIGNATURES.get(start.slice(0, 8))
  const known = source.format ?? signed
  if (known === 'parquet' || known === 'avro' || known === 'xlsx') {
    if (known !== signed) throw reject(`not in the format ${FORMAT_LABELS[known]}`)
    if (input.isGzip) throw reject('a binary file inside gzip. Unpack it first')
    if (known !== 'xlsx')
      return { format: known, rows: known === 'avro' ? openAvroRows(input) : readParquet(input.path) }
    const { openXlsxRows } = await import('./xlsx/xlsx-rows.ts')
    return { format: known, rows: await openXlsxRows(input, { ...source, isStartedEarlier }, signal) }
  }
  const reader = openReader(input, source, layoutVersion)
  const choices = {
    ...source,
    isStartedEarlier,
    separator: source.separator?.replaceAll('\\t', '\t'),
    hasHeader: layoutVersion === 1 || source.hasHeader,
    ...((layoutVersion ?? 6) < 6 && { apostrophes: 'remove' as const, keepsNames: true }),
  }
  const plainFormat =
    known ??
    (reader.hasRawBytes
      ? 'ndjson'
      : detectFormat(input.name.replace(/\.gz(ip)?$/i, ''), reader.head, layoutVersion))
  const { format, note } =
    known !== undefined || layoutVersion === 1
      ? { format: plainFormat, note: null }
      : detectColumnFormat(plainFormat, { input, head: reader.head, choices })
  const text = openText(reader, format, { ...choices, layoutVersion })
  const rows: FileRows = {
    layout: { ...text.layout, isGzip: input.isGzip, encoding: reader.encoding },
    chunks: () => text.chunks(),
    fraction: () => reader.readBytes / (input.sizeBytes || 1),
    get notes() {
      return [note ?? [], text.notes].flat()
    },
  }
  return { format, rows }
}

/** A stored copy without an encoding continues with the guess of the version that started it. */
function openReader(
  input: InputFile,
  { encoding, format }: FileSource,
  layoutVersion: number | undefined,
): TextReader {
  try {
    return new TextReader(input, encoding, { mayUnwrap: format !== 'lines' && (layoutVersion ?? 5) >= 5 })
  } catch (error) {
    if (layoutVersion === undefined || listChoices(error).length === 0) throw error
    const head = input.head.toString()
    return new TextReader(
      input,
      /[\u0080-\ufffc]/.test(head) || !head.includes('\ufffd') ? 'utf-8' : 'windows-1252',
    )
  }
}

function openText(
  reader: TextReader,
  format: ImportFormat,
  { layoutVersion, ...choices }: TableChoices & { readonly layoutVersion: number | undefined },
): Omit<FileRows, 'fraction'> {
  if (format === 'csv') return new CsvReader(reader, choices)
  if (format === 'console') return openConsoleRows(reader, choices.separator)
  return {
    notes: [],
    chunks: () =>
      format === 'json'
        ? readJsonDocuments(reader, layoutVersion)
        : readLines(reader, format === 'lines' ? 'lines' : 'ndjson'),
  }
}

function detectFormat(filePath: string, head: string, layoutVersion = 4): ImportFormat {
  const extension = path.extname(filePath).toLowerCase()
  if (/^\{"partition":-?\d+,"offset":/.test(head)) return 'ndjson' // an export, whatever its name
  if (extension === '.csv' || extension === '.tsv' || /^\s*"?partition"?[,;\t]"?offset\b/i.test(head))
    return 'csv'
  const lines = head.trim().split(/[\r\n]+/, 10)
  if (extension === '.ndjson' || extension === '.jsonl') {
    const hasWholeLines = lines.length > 1 && isJson(lines[0] ?? '') && layoutVersion >= 3
    return !hasWholeLines && /^\s*(\[\s*\{|\{\s*[\r\n])/.test(head) ? 'json' : 'ndjson'
  }
  // The last item of a list has no comma, so its line alone looks like NDJSON.
  if (layoutVersion >= 4 && lines.length > 1 && lines[0]?.startsWith('{') && isJson(head)) return 'json'
  if (lines[0]?.startsWith('{') && lines.some((line) => line.startsWith('{') && isJson(line))) return 'ndjson'
  return extension === '.json' || /^\s*(\[\s*\{|\{\s*"|\[\s*\]\s*$)/.test(head) ? 'json' : 'lines'
}

/** Looks for keys or columns in a text whose name does not tell them. */
function detectColumnFormat(
  format: ImportFormat,
  {
    input,
    head,
    choices,
  }: { readonly input: InputFile; readonly head: string; readonly choices: FileSource },
): { format: ImportFormat; note?: string } {
  if (choices.hasHeader === undefined && isConsoleOutput(head)) return { format: 'console' }
  if (format !== 'lines') return { format }
  if (choices.hasHeader !== undefined || choices.separator !== undefined) return { format: 'csv' }
  const { rows, separator } = sampleTable(head)
  const names = rows[0]?.cells ?? []
  const regularRows = rows.filter(({ cells }) => cells.length === names.length)
  if (names.length < 2 || rows.length < 2 || regularRows.length < MIN_REGULAR_SHARE * rows.length)
    return { format }
  const isUnicodeText = separator === '\t' && input.head.toString('hex', 0, 2) === 'fffe'
  if (
    isUnicodeText ||
    (judgeFirstRow(regularRows) === 'names' && names.every((name) => /^[^[{:]{0,64}$/.test(name ?? '')))
  )
    return { format: 'csv' }
  return {
    format,
    note: `The lines have ${names.length} parts each, but are read as whole values. Set the format to csv for a table, or to console for keys and values.`,
  }
}
