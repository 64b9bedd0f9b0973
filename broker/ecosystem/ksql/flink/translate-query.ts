/** Writes the whole Flink script for a query: its settings, its tables, and its SELECT or INSERT. */
import { SECOND_MS } from '../../../base/index.ts'
import type { Span } from '../language/ast.ts'
import { quoteText } from '../language/suggest-name.ts'
import { type DataSource, type Part, type SourceColumn } from '../plan/data-source.ts'
import type { QueryBody } from '../plan/plan-query.ts'
import { BIGINT, formatType } from '../types/sql-type.ts'
import type { Spellings } from './field-spellings.ts'
import type { FlinkReport } from './flink-report.ts'
import { type FlinkSelect, writeSelect } from './flink-select.ts'
import { FlinkTable, writeStored } from './flink-table.ts'
import type { FlinkTarget } from './flink-target.ts'
import { quote } from './flink-text.ts'

/** For a query without GRACE PERIOD. The default grace of 24 hours would hold back each result for a day. */
export const DEFAULT_WATERMARK_DELAY_MS = 5 * SECOND_MS
const IDLE_TIMEOUT_SECONDS = 30
const CHECKPOINT_SECONDS = 10
const WINDOW_COLUMN_NAMES = ['WINDOW_START', 'WINDOW_END']

/** What a translation depends on besides the query. */
export interface QueryTranslation {
  readonly target: FlinkTarget
  readonly report: FlinkReport
  /** Null for a SELECT. */
  readonly sink: DataSource | null
  readonly spellingsOf: (source: DataSource) => Readonly<Record<Part, Spellings>>
}

/** Returns the script. It is not valid if the report has problems. */
export function translateQuery(
  body: QueryBody,
  { target, report, sink, spellingsOf }: QueryTranslation,
): string {
  const { analyzed, planning } = body
  const { query, names } = analyzed
  const jobName = sink && `flink-${sink.name}`
  const watermarkDelayMs = chooseWatermarkDelay(body, report)
  const tables = new Map(
    names.sources.map(({ alias, source, span }) => {
      const usesColumn = (name: string) =>
        planning.usesColumn(alias, name) || name === source.timestamp?.column
      return [
        alias,
        new FlinkTable(source, { target, report, span, usesColumn, spellings: spellingsOf(source) }),
      ]
    }),
  )
  const isBounded = sink === null && query.emit === null
  const startsAtLatest = !isBounded && planning.context.properties['auto.offset.reset'] === 'latest'
  const sources = [...tables.values()].map((table) =>
    table.declareSource({ startsAtLatest, isBounded, watermarkDelayMs, groupId: jobName }),
  )
  const select = writeSelect(body, tables, report)
  const settings = {
    'table.local-time-zone': 'UTC',
    ...(watermarkDelayMs !== null && { 'table.exec.source.idle-timeout': `${IDLE_TIMEOUT_SECONDS} s` }),
    ...(jobName !== null && {
      'pipeline.name': jobName,
      'execution.checkpointing.interval': `${CHECKPOINT_SECONDS} s`,
    }),
  }
  const columns = body.outputs.map(({ name }, index) => ({ name, sql: select.columns[index] ?? '' }))
  return [
    Object.entries(settings)
      .map((pair) => `SET ${pair.map(quoteText).join(' = ')};`)
      .join('\n'),
    ...sources,
    ...select.views,
    sink === null
      ? writeQuery(columns, select)
      : writeInsert(body, select, { target, report, sink, jobName: jobName ?? '' }),
  ].join('\n\n')
}

/** Returns null if the query does not depend on event time. */
function chooseWatermarkDelay({ analyzed: { query, names } }: QueryBody, report: FlinkReport): number | null {
  if (query.window === null && !(names.isJoin && names.sources[0].source.kind === 'STREAM')) return null
  const timed = [query.window, ...query.joins.map(({ within }) => within)].filter((clause) => clause !== null)
  const graces = timed.flatMap(({ graceMs }) => graceMs ?? [])
  const delayMs = graces.length > 0 ? Math.max(...graces) : DEFAULT_WATERMARK_DELAY_MS
  const origin =
    graces.length > 0 ? ', the GRACE PERIOD' : timed.length > 0 ? '; a GRACE PERIOD changes that' : ''
  report.differences.add(
    `Flink measures time with a watermark, which stays ${delayMs / SECOND_MS} s behind the newest record${origin}. The slowest partition sets it, unless that has been idle for ${IDLE_TIMEOUT_SECONDS} s. Loupe keeps a stream time for each partition.`,
  )
  if (timed.length > 0)
    report.differences.add(
      `Flink drops a late record without a trace, once the watermark has passed its window. ${graces.length < timed.length && query.emit !== 'FINAL' ? 'Without GRACE PERIOD, Loupe accepts it for up to 24 hours.' : 'Near that limit, the engines can drop different records.'}`,
    )
  if (query.window !== null && query.emit !== 'FINAL')
    report.differences.add(
      'Flink writes one row for each window, when the watermark has passed its end. Loupe writes every update, so its rows come earlier.',
    )
  return delayMs
}

function writeQuery(
  columns: readonly { readonly name: string; readonly sql: string }[],
  { clauses }: FlinkSelect,
): string {
  const items = columns.map(({ name, sql }) => (sql === quote(name) ? sql : `${sql} AS ${quote(name)}`))
  return `SELECT\n  ${items.join(',\n  ')}\n${clauses};`
}

function writeInsert(
  { outputs, analyzed: { query } }: QueryBody,
  select: FlinkSelect,
  {
    target,
    report,
    sink,
    jobName,
  }: Pick<QueryTranslation, 'target' | 'report'> & { sink: DataSource; jobName: string },
): string {
  const boundNames =
    sink.window === null
      ? []
      : WINDOW_COLUMN_NAMES.filter((name) => !sink.columns.some((column) => column.name === name))
  const bounds = boundNames.map(
    (name): SourceColumn => ({ name, type: BIGINT, role: 'value', headerKey: null }),
  )
  if (sink.window !== null)
    report.warnings.add(
      `Flink cannot put a window into a key. It writes ${sink.topic} with plain keys, and with WINDOW_START and WINDOW_END in the value. So the topic must not be compacted, and readers of windowed keys cannot read it.`,
    )
  report.differences.add(
    `Flink commits its records every ${CHECKPOINT_SECONDS} s, and does not give them the time of the source record. The job starts without the state and the offsets of Loupe's query.`,
  )
  const kind = sink.window === null ? sink.kind : 'STREAM'
  const span: Span = query.span
  const table = new FlinkTable(
    { ...sink, kind, window: null, columns: [...sink.columns, ...bounds] },
    { target, report, span, spellings: null, usesColumn: () => true },
  )
  // The key of an existing sink can have another name than the query's.
  const keyNames = sink.columns.filter(({ role }) => role === 'key').map(({ name }) => name)
  const columns = [...table.columns].map(([name, stored]) => {
    if (boundNames.includes(name))
      return { name, sql: select.windowBounds[WINDOW_COLUMN_NAMES.indexOf(name)] ?? '' }
    const index = outputs.findIndex((output) =>
      keyNames.includes(name) ? output.keyIndex === keyNames.indexOf(name) : output.name === name,
    )
    const { type = BIGINT } = outputs[index] ?? {}
    const sql = writeStored(select.columns[index] ?? 'NULL', type, stored)
    return {
      name,
      sql:
        sql ??
        report.refuse(`Flink cannot write the times in a value of the type ${formatType(type)}.`, span),
    }
  })
  return `${table.declareSink(jobName)}\n\nINSERT INTO ${quote(sink.name)}\n${writeQuery(columns, select)}`
}
