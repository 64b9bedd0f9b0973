/** Plain names for the classes of connectors. Classes that do the same job are one kind. */

import {
  ArrowRightLeft,
  CloudUpload,
  DatabaseZap,
  Dices,
  FileText,
  Folder,
  Globe,
  type LucideIcon,
  Plug,
  Table2,
  TextSearch,
} from 'lucide-react'
import { matchesFilter } from '#broker/data'
import { shortClassName } from '../connector-state.tsx'

/** In the order of the catalogue. A pattern matches the start of the last part of a class name. */
const KINDS: readonly (readonly [RegExp, title: string, summary: string, LucideIcon])[] = [
  [
    /^Postgres(Connector)?$/,
    'PostgreSQL changes',
    'Every insert, update and delete, as it happens',
    DatabaseZap,
  ],
  [
    /^(MySql|MariaDb)(Connector)?$/,
    'MySQL and MariaDB changes',
    'Every change, read from the binary log',
    DatabaseZap,
  ],
  [/^SqlServerConnector/, 'SQL Server changes', 'Every change, read from the change tables', DatabaseZap],
  [/^OracleConnector/, 'Oracle changes', 'Every change, read from the redo log', DatabaseZap],
  [/^JdbcSource/, 'Database tables', 'Polls a table or a query for new rows', Table2],
  [/^JdbcSink/, 'Database tables', 'Rows in PostgreSQL, MySQL, MariaDB or SQLite', Table2],
  [
    /^(Elastic|Open)searchSink/,
    'Elasticsearch and OpenSearch',
    'One document for each record or key',
    TextSearch,
  ],
  [/^S3Sink/, 'S3 bucket', 'JSON, Avro or Parquet files, by time or field', CloudUpload],
  [/^FolderSink/, 'Folder', 'The same files as for S3, on this machine', Folder],
  [/^HttpSource/, 'HTTP API', 'Polls a URL and writes the responses', Globe],
  [/^HttpSink/, 'HTTP endpoint', 'Sends records to a URL, with retries', Globe],
  [/^FileStreamSource/, 'Text file', 'One record for each line, as the file grows', FileText],
  [/^FileStreamSink/, 'Text file', 'Appends one line for each record', FileText],
  [/^Datagen/, 'Test data', 'Sample orders, users or clicks, at any rate', Dices],
  [/^Mirror/, 'Another Kafka cluster', 'Mirrors topics and consumer group offsets', ArrowRightLeft],
  [/^Mongo/, 'MongoDB', 'The documents of a collection', DatabaseZap],
]

const PREFERRED_CLASS = /^loupe\.|^io\.confluent\.connect\.(jdbc|elastic)|MySql|MirrorSource/

export type ConnectorKind = ReturnType<typeof listKinds>[number]

export function describeClass(className = '') {
  const name = shortClassName(className.trim())
  const index = KINDS.findIndex(([pattern]) => pattern.test(name))
  const words = name.replace(/(?<=.)(Source|Sink)?Connector$/, '').replace(/([a-z])([A-Z])/g, '$1 $2')
  const [, title = words, summary = className, Icon = Plug] = KINDS[index] ?? []
  return { title, summary, Icon, order: index < 0 ? KINDS.length : index }
}

/** The first class of a kind is its default. */
export function listKinds(classNames: readonly string[]) {
  const sorted = [...new Set(classNames)].sort(
    (a, b) => Number(PREFERRED_CLASS.test(b)) - Number(PREFERRED_CLASS.test(a)),
  )
  return [...Map.groupBy(sorted, (name) => describeClass(name).title).values()]
    .map((classes) => ({ ...describeClass(classes[0]), classes }))
    .sort((a, b) => a.order - b.order)
}

export function matchesSearch(search: string, texts: readonly string[]): boolean {
  const text = texts.join(' ').toLowerCase().replace('debezium', 'debezium cdc')
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => matchesFilter(text, word))
}
