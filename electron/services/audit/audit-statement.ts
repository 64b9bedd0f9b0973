/**
 * The one SQL statement of an audit. It pairs inputs and outputs by their id. If several inputs share an id, the oldest
 * gets the first outputs. Each row of the result is a kind and a JSON object.
 */
import { z } from 'zod'
import { AUDIT_OUTCOMES } from '#broker/applications/model/audit'
import { MINUTE_MS } from '#broker/base/units'
import { MASK } from '#broker/serde/masker'
import { quoteIdentifier, quoteStringLiteral } from '#contract/logic/sql-text'
import type { SqlRow } from '#contract/sql'
import type { Match } from './parse-match.ts'

/** Records before `sinceMs` are paired but not counted, because the clocks of two producers differ. */
export const SINCE_MARGIN_MS = 5 * MINUTE_MS
const MAX_STEPS = 160
const MAX_TEXT_LENGTH = 500

/** Each list has one offset for each partition. */
export interface AuditSource {
  readonly topic: string
  readonly role: 'input' | 'output' | 'dead-letter'
  /** Inputs outside this range are paired but not counted. Outputs from `ends` on are ignored. */
  readonly starts: readonly number[]
  readonly ends: readonly number[]
  /** The application has had enough time for the inputs before these offsets. */
  readonly passed: readonly number[]
}

export interface AuditQuery {
  readonly sources: readonly AuditSource[]
  readonly match: Match
  readonly outputsPerInput: number
  readonly sinceMs: number | undefined
  /** Retention may have removed the outputs of the inputs up to this time. */
  readonly removedUntilMs: number | null
  readonly listedOutcomes: readonly RawOutcome[]
  readonly limit: number
}

/** `no-id` and `output-removed` are reasons for `unknown`. */
const RawOutcome = z.enum([...AUDIT_OUTCOMES, 'no-id', 'output-removed'])
export type RawOutcome = z.infer<typeof RawOutcome>

const Place = { source: z.int(), part: z.int() }
const ROW_KINDS = {
  count: z.object({ outcome: RawOutcome, n: z.int() }),
  step: z.object({ outcome: RawOutcome, n: z.int(), ms: z.number(), width: z.int() }),
  record: z.object({
    ...Place,
    outcome: RawOutcome,
    pos: z.int(),
    ms: z.number().nullable(),
    key: z.string().nullable(),
    id: z.string().nullable(),
    outputs: z.int(),
  }),
  partition: z.object({ ...Place, lastOut: z.int().nullable(), firstWaiting: z.int().nullable() }),
  total: z.object({
    skipped: z.int(),
    shared: z.int(),
    matched: z.int(),
    outputs: z.int(),
    unreadable: z.int(),
  }),
}

export type AuditRows = { readonly [Kind in keyof typeof ROW_KINDS]: z.infer<(typeof ROW_KINDS)[Kind]>[] }

export function parseAuditRows(rows: readonly SqlRow[]): AuditRows {
  const parse = <Row>(kind: keyof AuditRows, schema: z.ZodType<Row>) =>
    rows.filter((row) => row[0] === kind).map((row) => schema.parse(JSON.parse(row[1] ?? '')))
  return {
    count: parse('count', ROW_KINDS.count),
    step: parse('step', ROW_KINDS.step),
    record: parse('record', ROW_KINDS.record),
    partition: parse('partition', ROW_KINDS.partition),
    total: parse('total', ROW_KINDS.total),
  }
}

/** `emptyTopics` have no committed record, and therefore no columns. */
export function buildAuditStatement(query: AuditQuery, emptyTopics: ReadonlySet<string>): string {
  const { outputsPerInput: each, removedUntilMs, listedOutcomes, limit } = query
  const unite = (isInput: boolean) =>
    [
      EMPTY_SOURCE,
      ...query.sources.flatMap((source, index) =>
        (source.role === 'input') === isInput && !emptyTopics.has(source.topic)
          ? selectSource(query, source, index)
          : [],
      ),
    ].join('\nUNION ALL ')
  const isRemoved = removedUntilMs === null ? 'false' : `coalesce(ms <= ${removedUntilMs}, true)`
  const recordColumns = `source, part, pos, ms, key, id`
  return `WITH loupe_inputs AS MATERIALIZED (${unite(true)}),
loupe_outputs AS MATERIALIZED (FROM (${unite(false)}) WHERE isWanted),
loupe_found AS MATERIALIZED (
  SELECT id, count(*) FILTER (NOT isDead) AS outs, count(*) FILTER (isDead) AS deads, min(pos) AS outPos,
    CASE WHEN min(source::BIGINT << 32 | part) = max(source::BIGINT << 32 | part) THEN min(source::BIGINT << 32 | part) END AS outPart
  FROM loupe_outputs WHERE id IS NOT NULL GROUP BY id),
loupe_sharers AS MATERIALIZED (
  SELECT id, count(*) AS sharers FROM loupe_inputs WHERE isWanted AND id IS NOT NULL GROUP BY id),
loupe_ranks AS (
  SELECT i.*, coalesce(sharers, 1) AS sharers, 1 AS place FROM loupe_inputs i LEFT JOIN loupe_sharers USING (id)
  WHERE isWanted AND coalesce(sharers, 1) = 1
  UNION ALL
  SELECT i.*, sharers, row_number() OVER (PARTITION BY id ORDER BY isPassed DESC, ms, source, part, pos)
  FROM loupe_inputs i JOIN loupe_sharers USING (id) WHERE isWanted AND sharers > 1),
loupe_pairs AS (
  SELECT r.*, outPos, outPart, coalesce(outs, 0) AS outs, coalesce(outs + deads, 0) AS outputs,
    coalesce(deads * ${each} + CASE WHEN deads > 0 AND sharers = 1 AND outs < ${each} THEN 0 ELSE outs END, 0) AS got
  FROM loupe_ranks r LEFT JOIN loupe_found USING (id) WHERE isCounted),
loupe_verdicts AS MATERIALIZED (
  SELECT *, CASE
    WHEN id IS NULL OR (isRaw AND got = 0) THEN 'no-id'
    WHEN got < place * ${each} THEN CASE WHEN NOT isPassed THEN 'not-yet' WHEN ${isRemoved} THEN 'output-removed' ELSE 'lost' END
    WHEN got > (2 * sharers - place) * ${each} THEN 'twice'
    WHEN outs < place * ${each} THEN 'dead-letter'
    ELSE 'once' END AS outcome
  FROM loupe_pairs),
loupe_listed AS MATERIALIZED (
  SELECT outcome, ${recordColumns}, outputs FROM loupe_verdicts WHERE outcome <> 'once' OR ${listedOutcomes.includes('once')}
  UNION ALL
  SELECT 'out-of-order', ${recordColumns}, outputs FROM loupe_verdicts
  WHERE key IS NOT NULL AND NOT contains(key, ${quoteStringLiteral(MASK)}) AND sharers = 1 AND outs > 0 AND outs = outputs AND outPart IS NOT NULL
  QUALIFY outPos > min(outPos) OVER (PARTITION BY source, part, key, outPart ORDER BY pos DESC RANGE BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING)
  UNION ALL
  SELECT CASE WHEN isUnreadable THEN 'unknown-output' ELSE 'without-input' END, ${recordColumns}, 1
  FROM loupe_outputs ANTI JOIN loupe_sharers USING (id) WHERE isCounted),
loupe_period AS (
  SELECT 1000 * (1 + (max(ms) - min(ms)) // ${MAX_STEPS * 1_000}) AS width FROM loupe_verdicts)
SELECT 'count', to_json({outcome: outcome, n: count(*)}) FROM loupe_listed WHERE outcome <> 'once' GROUP BY outcome
UNION ALL SELECT 'count', to_json({outcome: 'once', n: count(*)}) FROM loupe_verdicts WHERE outcome = 'once'
UNION ALL SELECT 'step', to_json({outcome: outcome, n: count(*), ms: stepMs, width: width})
  FROM (SELECT outcome, width, ms // width * width AS stepMs FROM loupe_verdicts, loupe_period WHERE ms IS NOT NULL)
  GROUP BY outcome, width, stepMs
UNION ALL SELECT 'record', to_json({outcome: outcome, source: source, part: part, pos: pos, ms: ms,
    key: left(key, ${MAX_TEXT_LENGTH}), id: left(id, ${MAX_TEXT_LENGTH}), outputs: outputs})
  FROM loupe_listed WHERE outcome IN (${['', ...listedOutcomes].map(quoteStringLiteral).join(', ')})
  QUALIFY row_number() OVER (PARTITION BY outcome ORDER BY source, part, pos) <= ${limit}
UNION ALL SELECT 'partition', to_json({source: source, part: part, lastOut: max(pos) FILTER (got >= place * ${each}),
    firstWaiting: min(pos) FILTER (outcome = 'not-yet')}) FROM loupe_verdicts GROUP BY source, part
UNION ALL SELECT 'total', to_json({
    skipped: (SELECT count(*) FROM loupe_inputs WHERE isCounted AND NOT isWanted),
    shared: (SELECT count(*) FROM loupe_verdicts WHERE sharers > 1),
    matched: (SELECT count(*) FROM loupe_found SEMI JOIN loupe_sharers USING (id)),
    outputs: (SELECT count(*) FROM loupe_outputs),
    unreadable: (SELECT count(*) FROM loupe_outputs WHERE isUnreadable AND isCounted)})`
}

const EMPTY_SOURCE = `SELECT 0 AS source, 0 AS part, 0::BIGINT AS pos, 0::BIGINT AS ms, '' AS key, '' AS id, false AS isRaw,
  false AS isUnreadable, false AS isDead, false AS isWanted, false AS isCounted, false AS isPassed WHERE false`

/**
 * A dead letter is a copy of an input, so the input side of the match applies. If the match finds no id in a value that
 * is no JSON object, the value itself is the id: that is how a poison pill meets its dead letter.
 */
function selectSource({ match, sinceMs }: AuditQuery, source: AuditSource, index: number): string {
  const { role } = source
  const isOutput = role === 'output'
  const parts = match.pairs.map(
    ({ input, output }, place) => `(${isOutput ? output : input}) AS part${place}`,
  )
  const conditions = { input: match.inputConditions, output: match.outputConditions, 'dead-letter': [] }[role]
  // If the topic has a column of the same name, that one comes first and wins.
  const optionalColumns = new Set(['_value', '_bytes', ...(role === 'dead-letter' ? match.inputColumns : [])])
  const table = `(SELECT *, ${[...optionalColumns].map((name) => `NULL AS ${name}`).join(', ')}
    FROM ${quoteIdentifier(source.topic)}${sinceMs === undefined ? '' : ` WHERE _timestamp >= ${toTimestamp(sinceMs - SINCE_MARGIN_MS)}`})`
  const offsetIn = (offsets: readonly number[]) =>
    `coalesce([${[...offsets, 0].join(', ')}][_partition + 1], 0)`
  const texts = match.pairs.map((_, place) => toComparableText(`part${place}`))
  const id =
    texts.length === 1
      ? texts.join()
      : `CASE WHEN ${texts.map((_, place) => `part${place} IS NOT NULL`).join(' AND ')} THEN to_json([${texts.join(', ')}])::VARCHAR END`
  const isInRange = `_offset < ${offsetIn(source.ends)}`
  const value = 'coalesce(_bytes::VARCHAR, _value::VARCHAR)'
  const isMasked = `coalesce(contains(anyId, ${quoteStringLiteral(MASK)}), false)`
  return `SELECT ${index}, _partition, _offset, epoch_ms(_timestamp), _key, CASE WHEN NOT ${isMasked} THEN anyId END, isRaw,
    ${isMasked} OR (anyId IS NULL AND _bytes IS NOT NULL), ${role === 'dead-letter'},
    (coalesce(isWanted, false) OR (isWanted IS NULL AND (isRaw OR _bytes IS NOT NULL)))${role === 'input' ? '' : ` AND ${isInRange}`},
    _offset >= ${offsetIn(source.starts)} AND ${isInRange}${sinceMs === undefined ? '' : ` AND _timestamp >= ${toTimestamp(sinceMs)}`},
    _offset < ${offsetIn(source.passed)}
  FROM (SELECT *, ${id} AS ruleId, coalesce(ruleId, raw) AS anyId, ruleId IS NULL AND raw IS NOT NULL AS isRaw FROM (
    SELECT _partition, _offset, _timestamp, _key, _bytes,
      ${isOutput ? 'NULL' : `coalesce(_key, '') || ' ' || ${value}`}::VARCHAR AS raw,
      ${['true', ...conditions].map((condition) => `(${condition})`).join(' AND ')} AS isWanted, ${parts.join(', ')}
    FROM ${table} AS ${isOutput ? 'out' : '"in"'}))`
}

/** The number 42, the number 42.0 and the text "42" are the same id. */
function toComparableText(column: string): string {
  return `CASE WHEN typeof(${column}) SIMILAR TO 'DOUBLE|FLOAT|DECIMAL.*'
    THEN regexp_replace(${column}::VARCHAR, '(\\.\\d*[1-9])0+$|\\.0+$', '\\1') ELSE ${column}::VARCHAR END`
}

function toTimestamp(timeMs: number): string {
  return `TIMESTAMP '${new Date(Math.max(0, timeMs)).toISOString().slice(0, -1)}'`
}
