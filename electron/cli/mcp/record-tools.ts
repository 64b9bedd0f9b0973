/** The tools that read records. The back end masks them, because the connection id marks the caller as an assistant. */

import fs from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { z } from 'zod'
import { describeOffsets } from '#broker/model'
import { advice, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { AUDIT_FIELDS, AUDIT_RULE_FIELDS } from '#contract/kafka/audit'
import { withLogEnd } from '#logic/records/range'
import { runAudit } from '../lab/run-audit.ts'
import { parseCursor } from '../records/page-cursor.ts'
import {
  describeTextSearches,
  isReversedRange,
  parseEnd,
  parseFilters,
  parseStart,
  parseTimeText,
} from '../records/read-records.ts'
import { readRecords, toTextRecord } from '../records/text-records.ts'
import { traceValue } from '../records/trace-value.ts'
import { runSql } from '../sql/run-sql.ts'
import { MAX_RESULT_CHARACTERS } from './limit-result.ts'
import { clusterTool, type Tool } from './tool.ts'

const MAX_RECORDS = 200
/** For each outcome. */
const MAX_AUDITED_RECORDS = 10
const MAX_SQL_ROWS = 1_000
/** Clients of MCP commonly wait a minute for a call. */
const SQL_READ_TIMEOUT_MS = 40_000
/** Keeps a search of a large topic from running for minutes. */
const DEFAULT_READ_LIMIT = 200_000
/** Leaves room for the caveats that the server adds. */
const MAX_PAGE_CHARACTERS = MAX_RESULT_CHARACTERS - 2_000
/** In a list, each key, value and header is cut to this length. */
const LISTED_CHARACTERS = 2_000

export const RECORD_TOOLS: readonly Tool[] = [
  clusterTool({
    name: 'search_records',
    description:
      'Finds records in a topic, newest first, and decodes Avro, Protobuf and JSON. It does not join a group or commit offsets. Sensitive fields can be masked.',
    effect: 'read',
    input: {
      topic: z.string(),
      filters: z
        .array(z.string())
        .max(16)
        .default([])
        .describe(
          'All filters must match. A text to search for, or a condition: "key = c-1", "total > 100 and status != paid", "header source = web", "voucher exists", "note ~ ^A"',
        ),
      from: z
        .string()
        .optional()
        .describe('An offset, a time ("2h ago", ISO 8601), or group:ID for the offsets of a group'),
      to: z.string().optional().describe('An offset or a time, exclusive'),
      readToEnd: z
        .boolean()
        .default(false)
        .describe(
          'If "to" is a time, search the whole rest of the topic for late records in this call, whatever readLimit is',
        ),
      partitions: z.array(z.int().min(0)).default([]),
      order: z.enum(['newest', 'oldest']).default('newest'),
      limit: z.int().min(1).max(MAX_RECORDS).default(10),
      readLimit: z
        .int()
        .min(1)
        .default(DEFAULT_READ_LIMIT)
        .describe(
          'Maximum number of records to examine in order. Unless you lower it, a search for an id also examines up to the same number of records in the places where the id is likely to be',
        ),
      cursor: z
        .string()
        .optional()
        .describe('The nextCursor of the previous page. Leave the other arguments unchanged'),
    },
    run: async (
      { topic, filters, from, to, readToEnd, partitions, order, limit, readLimit, cursor },
      target,
    ) => {
      const range = {
        from: parseStart(from),
        to: withLogEnd(parseEnd(to, from), readToEnd),
        partitions,
        order,
        limit,
        readLimit,
      }
      if (isReversedRange(range.from, range.to))
        throw new AppError(
          'invalid-input',
          `from (${from}) is after to (${to}). from is the older end, in either order.`,
        )
      const { records, findUnknownFields, examinedCount, ...outcome } = await readRecords(target, {
        topic,
        ...range,
        ...(cursor !== undefined && parseCursor(cursor, topic)),
        filters: parseFilters(filters, false),
        // A lower limit asks for a small read.
        ...(readLimit >= DEFAULT_READ_LIMIT && { likelyFirst: {} }),
      })
      const caveats = [
        ...(await findUnknownFields()),
        ...(records.length === 0 ? describeTextSearches(filters).map((text) => advice(text)) : []),
        ...(outcome.caveats.some(({ code }) => code === 'late')
          ? [advice('nextCursor continues with these offsets after the time range.')]
          : []),
      ]
      // The page is cut here and not by `limitResult`, because its cursor must cover the records that do not fit.
      for (let count = records.length; ;) {
        const { nextCursor, ...page } = outcome.toPage(count)
        const isCut = count < records.length
        const result = {
          examinedCount,
          caveats: [
            ...caveats,
            ...page.caveats,
            ...(isCut
              ? [
                  incomplete(
                    'limited',
                    `Only the first ${count} of ${records.length} records fit. Use a filter, or nextCursor.`,
                  ),
                ]
              : []),
          ],
          isComplete: outcome.isAtEnd && !isCut,
          ...(nextCursor !== null && { nextCursor }),
          records: page.records.map((record) => toTextRecord(record, LISTED_CHARACTERS)),
        }
        const share = MAX_PAGE_CHARACTERS / JSON.stringify(result).length
        if (share >= 1 || count <= 1) return result
        count = Math.max(1, Math.floor(count * share))
      }
    },
  }),
  clusterTool({
    name: 'get_record',
    description: 'Returns one record with its full value. Use it when search_records has truncated a value.',
    effect: 'read',
    input: { topic: z.string(), partition: z.int().min(0), offset: z.int().min(0) },
    run: async ({ topic, partition, offset }, target) => {
      const range = { from: { type: 'offset', offset }, to: { type: 'offset', offset: offset + 1 } } as const
      const input = {
        topic,
        ...range,
        partitions: [partition],
        order: 'oldest' as const,
        limit: 1,
        readLimit: null,
        filters: [],
      }
      const { records, caveats } = await readRecords(target, input)
      const [record] = records
      if (record !== undefined) return toTextRecord(record, Number.POSITIVE_INFINITY)
      throw new AppError(
        'not-found',
        caveats[0]?.message ?? `${topic}-${partition} has no committed record at offset ${offset}.`,
      )
    },
  }),
  clusterTool({
    name: 'trace_key',
    description:
      'Follows one id through the topics: the records whose key, header or field equals it, oldest first, and the groups that have passed each. It reads the newest records, stops after 1 GiB or one minute, and has a caveat if records remain unread.',
    effect: 'read',
    input: {
      value: z.string(),
      topics: z.array(z.string()).default([]).describe('Default: all topics'),
      from: z.string().optional().describe('A time ("2h ago", ISO 8601)'),
    },
    run: ({ value, topics, from }, target) => traceValue(target, { value, topics, from, allowsLarge: false }),
  }),
  clusterTool({
    name: 'audit_topics',
    description:
      'Compares the committed input of an application with its committed output, and lists the inputs whose output is missing, duplicated, out of order or still pending. match is key, header:NAME, a field, or SQL such as in.id = out.orderId. where is a SQL condition for the inputs that should produce output. Specify the consumer group, so that an unread input is not confused with a lost input. It reads the whole topics, unless since is given. A masked field cannot be matched. Only the verdict accounted-for means that both sides were read completely; offsets classifies every offset of each topic.',
    effect: 'read',
    input: {
      ...AUDIT_RULE_FIELDS,
      since: z.string().optional().describe('For example "2h ago"'),
      waitMs: AUDIT_FIELDS.waitMs,
    },
    run: async ({ since, ...options }, target) => {
      const sinceMs = since === undefined ? undefined : Number(parseTimeText(since))
      const report = await runAudit(target, { ...options, sinceMs, limit: MAX_AUDITED_RECORDS })
      const offsets = describeOffsets(report.partitions)
      return { ...report, offsets, partitions: undefined, steps: undefined, stepMs: undefined }
    },
  }),
  clusterTool({
    name: 'run_sql',
    description:
      'Runs one DuckDB SELECT over topics, to count, group or join records. Each topic is a table (quote names with dots or dashes); its columns are the fields of the value, and _key, _partition, _offset, _timestamp and _headers. The tables kafka.topics, kafka.partitions, kafka.configs, kafka.groups, kafka.acls and kafka.subjects describe the cluster. kafka.metrics (time, metric, node, item, value) and kafka.lag_history (group_id, time, lag) contain what the app sampled in the last 24 hours. Masked fields are masked before the query sees them.',
    effect: 'read',
    input: {
      query: z.string(),
      scope: z
        .enum(['newest', 'all'])
        .optional()
        .describe(
          'By default, the answer covers whole topics, or is refused if reading them would take too long. all reads them however long it takes. newest uses only a sample of the newest 10,000 records per topic',
        ),
    },
    run: async ({ query, scope: chosenScope }, target) => {
      const scope = chosenScope ?? 'all'
      // An empty folder, so that the query cannot read the user's files, which are not masked.
      const filesFolder = await fs.mkdtemp(path.join(os.tmpdir(), 'loupe-no-files-'))
      try {
        const limits = {
          resultRows: MAX_SQL_ROWS,
          ...(chosenScope === undefined && { readTimeoutMs: SQL_READ_TIMEOUT_MS }),
        }
        const result = await runSql(target, { text: query, parameters: {}, scope, filesFolder, limits })
        const rows = await target.client.sql.rows({ runId: result.runId, offset: 0 }, target.options)
        const cut = incomplete('limited', `The result was truncated after ${rows.length} rows.`)
        const caveats = [...result.caveats, ...(rows.length < result.rowCount ? [cut] : [])]
        const { columns, readRecords: readCount } = result
        return { columns, readRecords: readCount, scope, caveats, rows }
      } finally {
        await fs.rm(filesFolder, { recursive: true, force: true })
      }
    },
  }),
]
