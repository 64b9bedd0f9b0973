/**
 * The one SQL statement of an audit. It pairs inputs and outputs by their id. If several inputs share an id, the oldest
 * gets the first outputs. Each row of the result is a kind and a JSON object.
 */
import { z } from 'zod'
import { MASK } from '#broker/data'
import { AUDIT_OUTCOMES, type AuditRole } from '#broker/model'
import type { SqlRow } from '#contract/kafka/sql'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import { SINCE_MARGIN_MS } from './audit-ranges.ts'
import { listReadFields, type Match } from './parse-match.ts'

const MAX_STEPS = 160
const MAX_TEXT_LENGTH = 500

/** Finds an expression that turns each element of a list into a row. */
export const UNNEST = /\bunnest\s*\(/i

/** A field of the elements of a list. Its own text shows whether it is masked, whatever the other fields are. */
const ELEMENT_FIELD = /^unnest\s*\([^()]*\)(\.(\w+|"[^"]*"))*$/i

/** Each list has one offset for each partition. */
export interface AuditSource {
  readonly topic: string
  readonly role: AuditRole
  /** Records before these offsets are paired, but not counted. */
  readonly starts: readonly number[]
  /** Inputs from these offsets on are paired, but not counted. Outputs from there on are ignored. */
  readonly ends: readonly number[]
  /** The application has had enough time for the inputs before these offsets. */
  readonly passed: readonly number[]
}

export interface AuditQuery {
  readonly sources: readonly AuditSource[]
  readonly match: Match
  readonly isMasked: boolean
  readonly outputsPerInput: number
  readonly sinceMs: number | undefined
  /** Retention may have removed the outputs of the inputs up to this time. */
  readonly removedUntilMs: number | null
  readonly listedOutcomes: readonly RawOutcome[]
  readonly limit: number
}

/** The last three are reasons for `unknown`. `undecided` means that the condition is NULL. */
export const RAW_OUTCOMES = [...AUDIT_OUTCOMES, 'no-id', 'undecided', 'output-removed'] as const
const RawOutcome = z.enum(RAW_OUTCOMES)
export type RawOutcome = z.infer<typeof RawOutcome>

/** What the statement can say about an offset, the worst first. */
const RAW_PARTS = [
  'lost',
  'twice',
  'without-input',
  'no-id',
  'undecided',
  'output-removed',
  'unknown-output',
  'not-yet',
  'dead-letter',
  'once',
  'paired',
  'skipped',
  'older',
] as const
export type RawPart = (typeof RAW_PARTS)[number]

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
  offsets: z.object({ ...Place, kind: z.enum(RAW_PARTS), n: z.int() }),
  total: z.object({
    skipped: z.int(),
    shared: z.int(),
    matched: z.int(),
    outputs: z.int(),
    unreadable: z.int(),
    maskedDisorder: z.int(),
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
    offsets: parse('offsets', ROW_KINDS.offsets),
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
  const rawParts = `[${RAW_PARTS.map(quoteStringLiteral).join(', ')}]`
  // An older input is counted too if a counted output repeats it.
  const isRepeated = `isOlder AND hasCountedOutput AND got > (2 * sharers - place) * ${each}`
  const recordColumns = `source, part, pos, ms, key, id`
  const overtaken = (keyCondition: string) => `FROM loupe_verdicts
  WHERE ${keyCondition} AND sharers = 1 AND outs > 0 AND outs = outputs AND outPart IS NOT NULL
  QUALIFY outPos > min(outPos) OVER (PARTITION BY source, part, key, outPart ORDER BY pos DESC RANGE BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING)`
  const hasMaskedKey = `contains(key, ${quoteStringLiteral(MASK)})`
  return `WITH loupe_inputs AS MATERIALIZED (${unite(true)}),
loupe_written AS MATERIALIZED (${unite(false)}),
loupe_outputs AS (FROM loupe_written WHERE isWanted),
loupe_found AS MATERIALIZED (
  SELECT id, count(*) FILTER (NOT isDead) AS outs, count(*) FILTER (isDead) AS deads, min(pos) AS outPos,
    bool_or(isCounted) AS hasCountedOutput,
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
  FROM loupe_ranks r LEFT JOIN loupe_found USING (id) WHERE isCounted OR (${isRepeated})),
loupe_verdicts AS MATERIALIZED (
  SELECT *, CASE
    WHEN id IS NULL OR (isRaw AND got = 0) THEN 'no-id'
    WHEN isUndecided AND got < place * ${each} THEN 'undecided'
    WHEN got < place * ${each} THEN CASE WHEN NOT isPassed THEN 'not-yet' WHEN ${isRemoved} THEN 'output-removed' ELSE 'lost' END
    WHEN got > (2 * sharers - place) * ${each} THEN 'twice'
    WHEN outs < place * ${each} THEN 'dead-letter'
    ELSE 'once' END AS outcome
  FROM loupe_pairs),
loupe_listed AS MATERIALIZED (
  SELECT outcome, ${recordColumns}, outputs FROM loupe_verdicts WHERE outcome <> 'once' OR ${listedOutcomes.includes('once')}
  UNION ALL
  SELECT 'out-of-order', ${recordColumns}, outputs ${overtaken(`NOT ${hasMaskedKey}`)}
  UNION ALL
  SELECT CASE WHEN isUnreadable THEN 'unknown-output' ELSE 'without-input' END, ${recordColumns}, 1
  FROM loupe_outputs ANTI JOIN loupe_sharers USING (id) WHERE isCounted),
loupe_offsets AS (
  SELECT source, part, ${rawParts}[min(list_position(${rawParts}, kind))] AS kind FROM (
    SELECT source, part, pos, outcome AS kind FROM loupe_verdicts WHERE isInRange
    UNION ALL SELECT source, part, pos, CASE WHEN isCounted THEN 'skipped' ELSE 'older' END
      FROM (FROM loupe_inputs UNION ALL FROM loupe_written) WHERE isInRange AND NOT (isCounted AND isWanted)
    UNION ALL SELECT source, part, pos, 'paired' FROM loupe_outputs SEMI JOIN loupe_sharers USING (id) WHERE isCounted
    UNION ALL SELECT source, part, pos, outcome FROM loupe_listed WHERE outcome IN ('unknown-output', 'without-input'))
  GROUP BY source, part, pos),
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
UNION ALL SELECT 'offsets', to_json({source: source, part: part, kind: kind, n: count(*)}) FROM loupe_offsets GROUP BY source, part, kind
UNION ALL SELECT 'total', to_json({
    skipped: (SELECT count(*) FROM loupe_inputs WHERE isCounted AND NOT isWanted),
    shared: (SELECT count(*) FROM loupe_verdicts WHERE sharers > 1),
    matched: (SELECT count(*) FROM loupe_found SEMI JOIN loupe_sharers USING (id)),
    outputs: (SELECT count(*) FROM loupe_outputs),
    maskedDisorder: ${query.isMasked ? `(SELECT count(*) FROM (SELECT pos ${overtaken(hasMaskedKey)}))` : 0},
    unreadable: (SELECT count(*) FROM loupe_outputs WHERE isUnreadable AND isCounted)})`
}

const ISO_TIME = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d(:?\d\d)?)?`

const EMPTY_SOURCE = `SELECT 0 AS source, 0 AS part, 0::BIGINT AS pos, 0::BIGINT AS ms, '' AS key, '' AS id, false AS isRaw,
  false AS isUnreadable, false AS isDead, false AS isWanted, false AS isCounted, false AS isPassed,
  false AS isUndecided, false AS isInRange, false AS isOlder WHERE false`

/**
 * A dead letter is a copy of an input, so the input side of the match applies to it.
 * If the match finds no id, two kinds of records still get one: a tombstone its key, and a value that is not a JSON
 * object its key and its bytes. That pairs a poison pill with its dead letter.
 * A record whose condition is NULL is not left out: an input is then audited, and an output is of unknown input.
 * A condition that reads a masked field counts as NULL, and an id that is computed from one is unknown.
 */
function selectSource({ match, sinceMs, isMasked }: AuditQuery, source: AuditSource, index: number): string {
  const { role } = source
  const isOutput = role === 'output'
  const expressions = match.pairs.map(({ input, output }) => (isOutput ? output : input))
  const parts = expressions.map((expression, place) => `(${expression}) AS part${place}`)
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
  const isBeforeEnd = `_offset < ${offsetIn(source.ends)}`
  const isInRange = `_offset >= ${offsetIn(source.starts)} AND ${isBeforeEnd}`
  const isCounted = `${isInRange}${sinceMs === undefined ? '' : ` AND _timestamp >= ${toTimestamp(sinceMs)}`}`
  const tombstone = `CASE WHEN _value_size IS NULL THEN 'tombstone of ' || _key END`
  const bytes = `coalesce(_key, '') || ' ' || coalesce(_bytes::VARCHAR, _value::VARCHAR)`
  const condition = ['true', ...conditions].map((each) => `(${each})`).join(' AND ')
  // Beside a list with one element, an empty list gives one row with NULL instead of no row.
  const hasList = UNNEST.test([...parts, condition].join())
  const readsMask = (sql: readonly string[]) =>
    `contains(concat(${["''", ...(isMasked ? listReadFields(sql) : [])].join(', ')}), ${quoteStringLiteral(MASK)})`
  const hasNoId = `((isIdMasked AND NOT isRaw) OR coalesce(contains(anyId, ${quoteStringLiteral(MASK)}), false)${isOutput ? ' OR (isWanted IS NULL AND NOT isRaw)' : ''})`
  return `SELECT ${index}, _partition, _offset, epoch_ms(_timestamp), _key, CASE WHEN NOT ${hasNoId} THEN anyId END, isRaw,
    ${hasNoId} OR (anyId IS NULL AND _bytes IS NOT NULL), ${role === 'dead-letter'},
    coalesce(isWanted, true)${role === 'input' ? '' : ` AND ${isBeforeEnd}`}, ${isCounted}, _offset < ${offsetIn(source.passed)},
    isWanted IS NULL, ${isInRange}, ${isBeforeEnd} AND NOT (${isCounted})
  FROM (SELECT *, CASE WHEN NOT isConditionMasked THEN isMet END AS isWanted,
    ${id} AS ruleId, coalesce(ruleId, raw) AS anyId, ruleId IS NULL AND raw IS NOT NULL AS isRaw FROM (
    SELECT _partition, _offset, _timestamp, _key, _bytes, coalesce(${tombstone}, ${isOutput ? 'NULL' : bytes})::VARCHAR AS raw,
      ${readsMask(conditions)} AS isConditionMasked,
      ${readsMask(expressions.filter((each) => !ELEMENT_FIELD.test(each)))} AS isIdMasked,
      ${condition} AS isMet, ${parts.join(', ')}${hasList ? ', unnest([1])' : ''}
    FROM ${table} AS ${isOutput ? 'out' : '"in"'}))`
}

/**
 * The number 42, the number 42.0 and the text "42" are the same id, also in a column of mixed types, which is text.
 * A time is the same id too, whether or not one invalid value has made its column text.
 * The order of the fields of an object does not matter. Sorting them would round a long decimal, so such an id stays as it is.
 */
function toComparableText(column: string): string {
  const text = `${column}::VARCHAR`
  const sort = (
    json: string,
  ) => `CASE WHEN regexp_matches(${json}, '[:,\\[]\\s*-?(\\d*\\.\\d{8}|\\d{8,}\\.\\d*[1-9]|\\d{16,}\\.)') THEN ${json}
    ELSE regexp_replace(json_normalize(json_strip_nulls(${json}))::VARCHAR, '("(?:[^"\\\\]|\\\\.)*")|(\\d)\\.0([,}\\]])', '\\1\\2\\3', 'g') END`
  return `CASE WHEN ${column} IS NULL THEN NULL
    WHEN typeof(${column}) SIMILAR TO 'DOUBLE|FLOAT|DECIMAL[^\\[]*' THEN regexp_replace(${text}, '(\\.\\d*[1-9])0+$|\\.0+$', '\\1')
    WHEN typeof(${column}) SIMILAR TO '(?s)STRUCT.*|MAP.*|.*\\]' THEN ${sort(`to_json(${column})::VARCHAR`)}
    WHEN typeof(${column}) LIKE 'TIMESTAMP%' THEN replace(${text}, '+00', '')
    WHEN ${text} LIKE '____-__-__%:%' AND regexp_full_match(${text}, '${ISO_TIME}')
      THEN coalesce(CASE WHEN regexp_matches(${text}, '\\.\\d{7,9}Z?$') THEN rtrim(rtrim(rtrim(replace(${text}, 'T', ' '), 'Z'), '0'), '.')
        WHEN NOT regexp_matches(${text}, '\\.\\d{7}') THEN replace(TRY_CAST(${text} AS TIMESTAMPTZ)::VARCHAR, '+00', '') END, ${text})
    WHEN starts_with(${text}, '{') AND json_valid(${text}) THEN ${sort(text)}
    WHEN ends_with(${text}, '0') THEN regexp_replace(${text}, '^(-?\\d+)\\.0+$', '\\1')
    ELSE ${text} END`
}

function toTimestamp(timeMs: number): string {
  return `TIMESTAMP '${new Date(Math.max(0, timeMs)).toISOString().slice(0, -1)}'`
}
