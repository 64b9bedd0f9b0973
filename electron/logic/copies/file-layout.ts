/** Says how a file was understood, in the same words for the app and the command. */
import type { FileLayout, ImportFormat } from '#contract/kafka/copy'

/** The names of the formats. */
export const FORMAT_LABELS: Readonly<Record<ImportFormat, string>> = {
  ndjson: 'JSON lines',
  json: 'JSON',
  csv: 'CSV',
  xlsx: 'Excel workbook',
  parquet: 'Parquet',
  avro: 'Avro container',
  console: 'Console consumer',
  lines: 'Plain lines',
}

/** A wide file has hundreds of columns. The preview shows the values of all. */
const MAX_NAMED_TYPES = 12

/** Returns a sentence without a full stop for each aspect, or null if the file does not have the aspect. */
export function describeLayout({
  format,
  isGzip,
  encoding,
  tool,
  headerLine,
  separator,
  sheet,
  columns,
  types,
}: FileLayout) {
  const facts = [
    FORMAT_LABELS[format],
    isGzip && 'compressed with gzip',
    encoding !== 'utf-8' && encoding && `encoded as ${encoding}`,
    tool && `as ${tool} writes it`,
    separator && `separated by ${separator === '\t' ? 'tabs' : `“${separator}”`}`,
    sheet && `sheet “${sheet}”`,
  ]
  const header = headerLine === null ? 'none, the first row is data' : `line ${headerLine} names the columns`
  const typesText = types
    .slice(0, MAX_NAMED_TYPES)
    .map(({ name, type }) => `${name}=${type}`)
    .join(', ')
  const otherCount = types.length - MAX_NAMED_TYPES
  const part = (name: string | null, fallback: string) => (name === null ? fallback : `“${name}”`)
  return {
    format: `Format: ${facts.filter(Boolean).join(', ')}`,
    header: headerLine === undefined ? null : `Header: ${header}`,
    parts: `Key: ${part(columns.key, 'none')}. Value: ${part(columns.value, format === 'lines' ? 'the whole line' : 'the whole row as JSON')}. Headers: ${part(columns.headers, 'none')}. Timestamp: ${part(columns.timestamp, 'the current time')}. Partition: ${part(columns.partition, 'by key')}`,
    types:
      types.length === 0 ? null : `Types: ${typesText}${otherCount > 0 ? ` and ${otherCount} more` : ''}`,
  }
}
